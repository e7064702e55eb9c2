package cli

import (
	"context"
	"errors"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

var exportCommand = spec{
	use:   "export STACK|APP... --to-cloudformation",
	short: "Export a stack to CloudFormation",
	long: `Imports the stack's resources into CloudFormation, using the template and the
parameters of the last deploy. No resource is replaced. Reclaim removes its
records last. Until then, it refuses to deploy, destroy or roll back the stack.

--dry-run lists every obstacle, and exits 4 if there is one. If an export is
interrupted, run it again, or end it with --cancel.

For a CDK app, pass its folder or cdk.out, then stacks such as Api or 'Prod/*'.
Pass "reclaim.yaml" to select all stacks in that file. If an ID or a parameter
exists in several of the stacks, write it as STACK:ID in flags.`,
	example: `  reclaim export shop --to-cloudformation --dry-run
  reclaim export cdk.out --to-cloudformation --allow-recreate Api:Seed
  reclaim export shop --to-cloudformation --cancel`,
	flags: runFlags + "to-cloudformation dry-run cancel allow-gap allow-recreate allow-overwrite parameters context",
	flagHelp: flagHelp{
		"allow-overwrite": "allow the import of `ID` to remove values that are set outside the template",
		"dry-run":         "only show the review, with every obstacle",
		"parameters":      "NoEcho parameters, as last deployed: `NAME=VALUE`, or file://FILE",
		"yes":             "do not ask for confirmation",
	},
	completes: "STACK",
	anyArgs:   true,
	writes:    true,
	run:       (*session).export,
}

func (s *session) export(ctx context.Context) error {
	switch {
	case !s.opt.ToCloudFormation:
		return words.CFNExportWhichExport.With(s.app.Line("state", "export"))
	case s.arg(0) == "":
		return errors.New("export takes a STACK, or the folder of an app")
	}
	s.app.ReadOnly = s.opt.dryRun
	sel, err := s.selectStacks(ctx, command.Export, prepare.Use{})
	if err != nil {
		return err
	}
	if err := s.app.Handover.OrderExports(ctx, sel.Selection); err != nil || len(sel.Members) == 0 {
		return err
	}
	exports, ready := s.reviewExports(ctx, sel)
	if s.opt.dryRun || !ready {
		if len(exports) == len(sel.Members) {
			s.adviseOnExports(sel, s.app.Handover.AdviseOnExports(sel.Selection, exports))
		}
		s.endStacks(sel)
		return nil
	}
	if err := s.approveExports(ctx, sel); err != nil {
		s.endStacks(sel)
		return err
	}
	return s.runExports(ctx, newSelection(sel.Selection), exports)
}

// reviewExports shows all stacks before any of them runs. ready is set if none has an obstacle.
func (s *session) reviewExports(ctx context.Context, sel *selection) (exports []*handover.Export, ready bool) {
	ready = true
	for _, m := range sel.Members {
		exit := s.forStack(sel, func() error {
			s.rep.stack = m.ID.String()
			if err := s.checkScope(m.ID.Scope); err != nil {
				return err
			}
			e, err := withParameters(ctx, s, func() (*handover.Export, error) {
				return s.app.Handover.PlanExport(ctx, sel.Selection, m, s.opt.dryRun)
			})
			if err != nil {
				return err
			}
			exports = append(exports, e)
			s.rep.result = e
			s.rep.text += s.page().Export(e)
			return e.Refusal()
		})
		ready = ready && exit == deploy.ExitDone
	}
	return exports, ready
}

// approveExports asks one question. Its answer is the name of the only stack, as for an import.
func (s *session) approveExports(ctx context.Context, sel *selection) error {
	question := "Hand " + stackList(sel.Members) + " to CloudFormation?"
	if s.opt.Cancel {
		question = "Cancel the export of " + stackList(sel.Members) + "?"
	}
	answer := "yes"
	if len(sel.Members) == 1 {
		answer = sel.Members[0].Path
	}
	return s.requireYes(ctx, sel.Members[0].ID.Scope, question, answer)
}

// runExports stops at the first stack that does not get through, since the later ones may use its exports.
func (s *session) runExports(ctx context.Context, sel *selection, exports []*handover.Export) error {
	defer s.endStacks(sel)
	for i, e := range exports {
		isLast := i+1 == len(exports)
		exit := s.forStack(sel, func() error {
			s.rep.stack = e.Member.ID.String()
			_, err := s.execute(func(ctl prepare.Control) (runner.Result, error) {
				r, err := s.app.Handover.Export(ctx, e, ctl, exports[i+1:]...)
				if !sel.OfApp && r.Exit == deploy.ExitDone {
					r.Advice = s.app.Handover.SuggestVerification(sel.Selection, exports)
				}
				if r.Exit != deploy.ExitDone && !isLast {
					sel.result.Advice = r.Advice
				}
				return r, err
			})
			return err
		})
		if exit == deploy.ExitDone {
			continue
		}
		if isLast {
			return nil
		}
		if len(sel.result.Next) == 0 { // A run that could not begin has no advice.
			s.adviseOnExports(sel, s.app.Handover.AdviseOnExports(sel.Selection, exports[i:]))
		}
		return notStarted(exit, sel.Members[i+1:])
	}
	if sel.OfApp {
		s.adviseOnExports(sel, s.app.Handover.SuggestVerification(sel.Selection, exports))
	}
	return nil
}

func (s *session) adviseOnExports(sel *selection, advice command.Advice) {
	s.rep.text += s.page().Advice(advice)
	sel.result.Advice = advice
	if e, isReview := s.rep.result.(*handover.Export); isReview {
		e.Advice = advice
	}
}
