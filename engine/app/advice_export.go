package app

import (
	"bytes"
	"cmp"
	"context"
	"os"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/leave"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// adviseOnLeaving offers both ways out of an export that has stopped. The first export is that one, and the others have not begun.
// Only the command that was typed has their consent, so with any of those it is the way on.
func (a *App) adviseOnLeaving(ctx context.Context, e deploy.Ending, exports []*Export) command.Suggestions {
	advice := a.adviseOnRun(ctx, e)
	if e.Exit == deploy.ExitDone || e.Exit == deploy.ExitStore {
		return advice
	}
	run := &e.Run
	stack := a.ShortName(ctx, run.Stack)
	exports[0].neededGap = e.NeededGap
	if len(exports) > 1 {
		advice.Add(adviseOnExports(exports[0].selection, exports)...)
	} else {
		advice.Add(command.Words(slices.Concat(run.ResumeArgs(stack), command.Optional(leave.GapFlag, e.NeededGap))...))
	}
	advice.Add(command.Words(run.Basis.Leave.Args(stack, run.Verb != record.VerbCancel)...))
	return advice
}

// cancelAndDeploy returns the commands after which an unfinished export can begin anew.
func (a *App) cancelAndDeploy(ctx context.Context, e *Export) command.Suggestions {
	return append(command.Suggestions{a.cancelCommand(ctx, e)}, a.deployAlone(ctx, e.Member.ID)...)
}

func (a *App) cancelCommand(ctx context.Context, e *Export) command.Suggestion {
	return command.Words(e.request.Leave.Args(a.ShortName(ctx, e.Member.ID), true)...)
}

// deployAlone returns the command that deploys only this stack, since the rest of its app may be in CloudFormation already.
// It returns nil if the stack's source is not known.
func (a *App) deployAlone(ctx context.Context, id record.StackID) command.Suggestions {
	status, err := a.Status(ctx, id)
	if err != nil || status.Replan == nil {
		return nil
	}
	return command.Suggestions{status.Replan.As(command.Deploy).Suggest()}
}

// AdviseOnExports returns the command that carries out some reviews, with the flags that their obstacles ask for.
// It is left out if a flag is not enough, except after the commands that get past the other obstacles.
func (a *App) AdviseOnExports(s *Selection, exports []*Export) command.Advice {
	return a.advice(adviseOnExports(s, exports)...)
}

func adviseOnExports(s *Selection, exports []*Export) (advice command.Suggestions) {
	inv := s.asked
	inv.Parameters = nil
	var flags []string
	for _, e := range lists.Filter(exports, func(e *Export) bool { return e.Route != nil }) {
		add := func(flag string, values ...string) {
			values = lists.Map(values, func(v string) string { return e.FlagPrefix + v })
			flags = append(flags, command.Each(flag, values)...)
		}
		add("--parameters", lists.Map(e.request.Leave.Secrets, command.Secret)...)
		add(leave.GapFlag, e.Member.request.Gaps...)
		if e.neededGap != "" {
			add(leave.GapFlag, e.neededGap)
		}
		add(leave.RecreateFlag, e.Member.request.Recreates...)
		add(leave.OverwriteFlag, e.Member.request.Overwrites...)
		advice.Add(e.remedy...)
		for _, o := range e.Obstacles {
			switch {
			case o.Flag == nil && e.remedy == nil:
				return advice
			case o.Flag != nil && o.ID != "":
				add(o.Flag[0], o.Flag[1])
			}
		}
	}
	advice.Add(command.Words(slices.Concat(inv.Args(), flags)...))
	return advice
}

// ProveExports returns the commands that show that CloudFormation has some exported stacks as their sources say.
func (a *App) ProveExports(s *Selection, exports []*Export) command.Advice {
	var advice command.Suggestions
	var inApp []string
	appContext := s.asked.Context
	for _, e := range lists.Filter(exports, func(e *Export) bool { return !e.Cancels }) {
		id := e.Member.ID
		region := command.Optional("--region", a.regionToName(id.Scope))
		switch source := e.source; {
		case e.Member.request.cdk != nil:
			inApp = append(inApp, e.Member.Path)
		case source != nil && source.run.Basis.CDK.Stack != "":
			inApp = append(inApp, source.run.Basis.CDK.Stack)
			appContext = lists.Or(appContext, cmp.Or(source.run.Request, &command.Invocation{}).Context)
		case source != nil && source.isOnDisk() && !source.isSAM():
			advice.Add(command.Words(slices.Concat([]string{"review", fileutil.Relative(source.file), id.Name}, region)...))
		default:
			advice.Add(command.Words(slices.Concat([]string{"inspect", id.Name}, region)...))
		}
	}
	if len(inApp) > 0 {
		comparing := slices.Concat([]string{"cdk", "diff"}, inApp, command.Each("-c", appContext), command.Optional("--profile", a.Profile))
		advice.Add(command.Verbatim(command.Shell(comparing...)))
	}
	return a.advice(advice...)
}

func (s *stored) isOnDisk() bool {
	_, err := os.Stat(s.file)
	return err == nil
}

// isSAM asks the user's file, since the stored template is expanded.
func (s *stored) isSAM() bool {
	text, _ := os.ReadFile(s.file) // Without the file, it counts as any other template.
	return bytes.Contains(text, []byte("AWS::Serverless-"))
}

// WarnIfExporting corrects the advice of an inspection, which knows only CloudFormation. For example, to create a failed stack again
// would double the resources of an export.
func (a *App) WarnIfExporting(ctx context.Context, name string) {
	for _, id := range a.named(ctx, name) {
		a.tellOfExport(ctx, id, a.notify)
	}
}

// tellOfExport says if a stack's export is unfinished.
func (a *App) tellOfExport(ctx context.Context, id record.StackID, say func(words.Fact)) {
	runs, _ := a.runs(ctx, id) // An inspection and a review need no store.
	if record.CustodyOf(runs).Holder == record.Leaving {
		say(words.LeaveInspected.With(id, a.Line("status", a.ShortName(ctx, id))))
	}
}
