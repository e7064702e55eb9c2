package cli

import (
	"context"
	"errors"
	"fmt"

	"reclaim/engine/deploy"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/project"
	"reclaim/engine/inspect"
	"reclaim/engine/redact"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui"
)

var inspectCommand = spec{
	use:   "inspect [STACK]",
	short: "Explain a stack that stays in CloudFormation",
	long: `Explains why a CloudFormation stack is stuck, which resources really exist, and
which command CloudFormation will accept. For a healthy stack, it shows drift.
Without a STACK, it lists the region's stacks that have problems.

It needs no store and is read-only: it prints commands, but never runs them.
STACK is a name, or the ID of a stack that may be deleted already.
On a terminal it opens a screen. Pipe it, or add --plain, for text.`,
	example: `  reclaim inspect
  reclaim inspect shop
  reclaim inspect --orphans --region eu-west-1`,
	flags:     "orphans all parallel detailed-exitcode theme",
	flagHelp:  flagHelp{"all": "also list what is healthy", "detailed-exitcode": "exit 2 for drift, a stack that cannot be updated, or orphans; 4 if a read failed"},
	completes: "NAME",
	run:       (*session).inspect,
}

type inspectionJSON struct {
	inspect.Diagnosis
	Findings *inspect.Findings `json:"findings"`
}

func (s *session) inspect(ctx context.Context) error {
	name := s.arg(0)
	if len(s.args) > 0 && !project.ValidStackName(cfn.NameOf(name)) {
		return fmt.Errorf("%q is not the name or ID of a CloudFormation stack. To list them: %s", name, s.app.Line("inspect", "--all"))
	}
	env, err := s.app.Inspector(ctx)
	if err != nil {
		return err
	}
	if name != "" { // It comes last, so that a slow team store does not hold up the diagnosis.
		defer s.app.Adviser.WarnIfExporting(ctx, cfn.NameOf(name))
	}
	if s.interactive() && !s.plain && !s.opt.detailedExit {
		err := s.openScreen(ctx, tui.Options{Inspect: &tui.Inspect{Env: env, Stack: name, Orphans: s.opt.inspectOrphans}})
		if !errors.Is(err, tui.ErrNoTerminal) {
			return err
		}
	}
	switch {
	case s.opt.inspectOrphans:
		return s.inspectOrphans(ctx, env, name)
	case name == "":
		return s.inspectRegion(ctx, env)
	}
	return s.inspectStack(ctx, env, name)
}

// noteTrouble gives --detailed-exitcode its answer.
func (s *session) noteTrouble(found bool) {
	if found && s.opt.detailedExit {
		s.rep.codes = append(s.rep.codes, deploy.ExitChanges)
	}
}

// noteFailedReads keeps --detailed-exitcode from passing what it has not seen.
func (s *session) noteFailedReads(failed []inspect.FailedRead) {
	if !s.opt.detailedExit {
		return
	}
	for _, read := range failed {
		s.rep.shown(deploy.ExitBlocked, read.ID, read.Why)
	}
}

// inspectStack prints the cause and the command at once, since the reads of the resources take longer.
func (s *session) inspectStack(ctx context.Context, env inspect.Env, name string) error {
	in, err := inspect.Diagnose(ctx, env, name)
	if err != nil {
		return err
	}
	in.AddTo(s.app.Mask)
	diagnosis := redact.Apply(s.app.Mask, &in.Diagnosis)
	s.rep.text = s.page().InspectHead(in.Stack, in.Status, in.Scope) + s.page().Chapters(describe.Diagnosis(diagnosis))
	s.flushText()
	found, err := in.Check(ctx)
	if err != nil {
		return err
	}
	s.rep.result = inspectionJSON{in.Diagnosis, found}
	s.noteTrouble(in.IsStuck() || found.HasDrift())
	s.noteFailedReads(in.FailedReads(found))
	shown := redact.Apply(s.app.Mask, found)
	s.rep.text = s.page().Chapters(describe.Findings(diagnosis, shown, s.app.Adviser.DryImportLine(in.Stack)))
	return nil
}

func (s *session) inspectRegion(ctx context.Context, env inspect.Env) error {
	overview, err := inspect.List(ctx, env)
	if err != nil {
		return err
	}
	s.rep.result = overview
	s.noteTrouble(len(overview.Troubled) > 0)
	s.rep.text = s.page().InspectHead("stacks", "", overview.Scope) + s.page().Chapters(describe.StackOverview(overview))
	if len(overview.Troubled) > 0 {
		s.rep.text += "\n"
		s.printf("next: %s", s.app.Line("inspect", overview.Troubled[0].Stack))
	}
	return nil
}

func (s *session) inspectOrphans(ctx context.Context, env inspect.Env, name string) error {
	search, err := inspect.Orphans(ctx, env, name)
	if err != nil {
		return err
	}
	s.rep.result = search
	s.noteTrouble(len(search.Orphans) > 0)
	s.noteFailedReads(search.FailedReads())
	s.rep.text = s.page().InspectHead("orphans", "", search.Scope) + s.page().Chapters(describe.OrphanSearch(search, env.Now()))
	return nil
}
