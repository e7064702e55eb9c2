package handover

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/cfnexport"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// adviseOnExport suggests both resuming and cancelling an export that has stopped. exports[0] is the stopped export, and
// the others have not begun. If there are others, it suggests the original command, because their approvals are not
// stored yet.
func (ho *Handover) adviseOnExport(ctx context.Context, e deploy.Ending, exports []*Export) command.Suggestions {
	advice := ho.adviser.OnRun(ctx, e)
	if e.Exit == deploy.ExitDone || e.Exit == deploy.ExitStore {
		return advice
	}
	run := &e.Run
	stack := ho.ShortName(ctx, run.Stack)
	exports[0].neededGap = e.NeededGap
	if len(exports) > 1 {
		advice.Add(adviseOnExports(exports[0].selection, exports)...)
	} else {
		advice.Add(command.Words(slices.Concat(run.ResumeArgs(stack), command.Optional(cfnexport.GapFlag, e.NeededGap))...))
	}
	advice.Add(command.Words(run.Basis.CFNExport.Args(stack, run.Verb != record.VerbCancel)...))
	return advice
}

// cancelAndDeploy returns the commands after which an unfinished export can begin anew.
func (ho *Handover) cancelAndDeploy(ctx context.Context, e *Export) command.Suggestions {
	return append(command.Suggestions{ho.cancelCommand(ctx, e)}, ho.adviser.DeployAlone(ctx, e.Member.ID)...)
}

func (ho *Handover) cancelCommand(ctx context.Context, e *Export) command.Suggestion {
	return command.Words(e.request.CFNExport.Args(ho.ShortName(ctx, e.Member.ID), true)...)
}

// AdviseOnExports suggests the command that runs the reviewed exports, with the flags that their obstacles require. If no
// flag overrides an obstacle, the commands that remove the obstacle come first. If there are no such commands, the export
// is not suggested.
func (ho *Handover) AdviseOnExports(s *prepare.Selection, exports []*Export) command.Advice {
	return ho.Advice(adviseOnExports(s, exports)...)
}

func adviseOnExports(s *prepare.Selection, exports []*Export) (advice command.Suggestions) {
	inv := s.Asked
	inv.Parameters = nil
	inv.Context = printableContext(inv.Context, exports)
	var flags []string
	for _, e := range lists.Filter(exports, func(e *Export) bool { return e.Route != nil }) {
		add := func(flag string, values ...string) {
			values = lists.Map(values, func(v string) string { return e.FlagPrefix + v })
			flags = append(flags, command.Each(flag, values)...)
		}
		add("--parameters", lists.Map(e.request.CFNExport.Secrets, command.Secret)...)
		add(cfnexport.GapFlag, e.Member.Request.Gaps...)
		if e.neededGap != "" {
			add(cfnexport.GapFlag, e.neededGap)
		}
		add(cfnexport.RecreateFlag, e.Member.Request.Recreates...)
		add(cfnexport.OverwriteFlag, e.Member.Request.Overwrites...)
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

// SuggestVerification suggests commands, such as "cdk diff", that verify that the exported CloudFormation stacks match their
// sources.
func (ho *Handover) SuggestVerification(s *prepare.Selection, exports []*Export) command.Advice {
	var advice command.Suggestions
	var inApp []string
	appContext := printableContext(s.Asked.Context, exports)
	for _, e := range lists.Filter(exports, func(e *Export) bool { return !e.Cancels }) {
		id := e.Member.ID
		region := command.Optional("--region", ho.RegionToName(id.Scope))
		switch source := e.source; {
		case e.Member.Request.CDK != nil:
			inApp = append(inApp, e.Member.Path)
		case source != nil && source.Run.Basis.CDK.Stack != "":
			inApp = append(inApp, source.Run.Basis.CDK.Stack)
			appContext = lists.Or(appContext, cmp.Or(source.Run.Request, &command.Invocation{}).Context)
		case source != nil && source.IsOnDisk() && !source.IsSAM():
			advice.Add(command.Words(slices.Concat([]string{"review", fileutil.Relative(source.File), id.Name}, region)...))
		default:
			advice.Add(command.Words(slices.Concat([]string{"inspect", id.Name}, region)...))
		}
	}
	if len(inApp) > 0 {
		comparing := slices.Concat([]string{"cdk", "diff"}, inApp, command.Each("-c", appContext), command.Optional("--profile", ho.Profile))
		advice.Add(command.Verbatim(command.Shell(comparing...)))
	}
	return ho.Advice(advice...)
}

// printableContext hides the values that are secrets of the exported stacks, or that look like secrets (S32).
func printableContext(typed []string, exports []*Export) []string {
	return stackinfo.PrintableContext(typed, func(text string) bool {
		return slices.ContainsFunc(exports, func(e *Export) bool {
			return e.opened != nil && e.opened.Graph != nil && e.opened.Graph.Conceals(text)
		})
	})
}
