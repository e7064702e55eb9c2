package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/forecast"
	"reclaim/engine/input/project"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/ui/text"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui"
)

var reviewCommand = spec{
	use:   "review [FILE|APP] [STACK...]",
	short: "Forecast what CloudFormation would do with a template",
	long: `Shows what an update of a stack that stays in CloudFormation would change: what
would fail, lose data or open access, and which drift stays or is overwritten.
It needs no store and only ReadOnlyAccess, and it changes nothing.

Pass a template and its stack, a CDK app, or a stack and one of its change sets.
SAM and other macros need a change set. On a terminal it opens a screen, unless
you pass --fail-on. Pipe it, or add --plain, for text.

Exits 4 if a row has a risk that is listed in --fail-on.`,
	example: `  reclaim review shop.yaml shop
  reclaim review cdk.out 'Prod/*' --markdown --fail-on failure,loss
  reclaim review shop --change-set samcli-deploy1767225600`,
	flags: "stack parameters tags config-env context exclusively change-set revert-drift fail-on allow parallel all markdown detailed-exitcode theme",
	flagHelp: flagHelp{
		"tags": "the stack's tags in that deploy: one or more `KEY=VALUE`",
		"all":  "also list what does not change",
	},
	anyArgs: true,
	run:     (*session).review,
}

func (s *session) review(ctx context.Context) error {
	request, err := s.reviewRequest()
	if err != nil {
		return err
	}
	gate, err := s.reviewGate()
	if err != nil {
		return err
	}
	isGate := s.cmd.Flags().Changed("fail-on") || s.opt.detailedExit
	if s.interactive() && !s.plain && !s.opt.markdown && !isGate {
		reviewed := func(shown *handover.Review, err error) { s.exitAsShown(shown, err, gate) }
		err := s.openScreen(ctx, tui.Options{Review: &request, Reviewed: reviewed})
		if !errors.Is(err, tui.ErrNoTerminal) {
			return err
		}
	}
	first, err := s.app.Handover.Review(ctx, request)
	if err != nil {
		return err
	}
	whole, err := first.Compare(ctx)
	if err != nil {
		return err
	}
	s.reportForecasts(whole, gate)
	return nil
}

func (s *session) reviewRequest() (r handover.ReviewRequest, err error) {
	if s.opt.markdown && s.json {
		return r, errors.New("use --markdown or --json, not both")
	}
	r = handover.ReviewRequest{ChangeSet: s.opt.changeSet, RevertDrift: s.opt.revertDrift}
	r.Invocation, err = s.appInvocation(command.Plan)
	if err != nil {
		return r, err
	}
	stackAt := -1 // among the arguments
	switch {
	case r.ChangeSet != "" && len(r.Targets) == 1:
		stackAt = 0
	case len(r.Targets) == 2 && isTemplateFile(r.Targets[0]):
		stackAt = 1
	}
	if stackAt >= 0 && r.Stack == "" {
		r.Stack = r.Targets[stackAt]
		r.Targets = r.Targets[:stackAt]
	}
	hasOwnInputs := len(r.Targets)+len(r.Parameters)+len(r.Tags)+len(r.Context) > 0 || r.ConfigEnv != ""
	switch {
	case r.ChangeSet == "":
		return r, nil
	case hasOwnInputs, r.Stack != "" && !project.ValidStackName(r.Stack):
		return r, errors.New("a change set has its own template and parameters. Pass only its stack: reclaim review STACK --change-set NAME")
	case r.Stack == "" && !strings.HasPrefix(r.ChangeSet, "arn:"):
		return r, errors.New("specify the change set's stack too, or pass the change set's ARN")
	}
	return r, nil
}

func isTemplateFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir() && filepath.Base(path) != project.FileName
}

func (s *session) reviewGate() (gate forecast.Gate, _ error) {
	known := lists.Map(plan.Risks(), func(r plan.Risk) string { return string(r) })
	for _, typed := range s.opt.failOn {
		if err := oneOf("--fail-on", typed, known...); err != nil {
			return gate, err
		}
		gate.Risks = append(gate.Risks, plan.Risk(typed))
	}
	gate.Allowed = s.opt.excused
	return gate, nil
}

func (s *session) reportForecasts(v *handover.Review, gate forecast.Gate) {
	sel := newSelection(v.Selection)
	var used, stops []string
	for _, step := range v.Steps {
		s.forStack(sel, func() error {
			if step.Err != nil {
				return step.Err
			}
			stopped, excused := gate.Check(step.Path, step.Plan)
			used = append(used, excused...)
			stops = append(stops, s.replyWithForecast(step, stopped, sel.OfApp && len(v.Steps) > 1)...)
			return nil
		})
	}
	s.endStacks(sel)
	if len(v.Forecasts()) == 0 {
		return
	}
	for _, name := range lists.Filter(gate.Allowed, func(name string) bool { return !slices.Contains(used, name) }) {
		s.note("--allow %s has no effect: the forecast has no such row", name)
	}
	s.reportReview(describe.NewReview(describe.PlanSetOfReview(v)), command.Advice{}, "the same command with --all and without --markdown")
	if s.opt.markdown {
		s.rep.text += text.MarkdownGate(stops, lists.Unique(used))
	}
	s.noteStops(stops)
}

// exitAsShown gives the screen the exit code that a pipe would have for the same rows. shown may be nil.
func (s *session) exitAsShown(shown *handover.Review, err error, gate forecast.Gate) {
	s.fail(err)
	if shown == nil {
		return
	}
	var stops []string
	for _, step := range shown.Steps {
		if step.Err != nil {
			s.fail(step.Err)
			continue
		}
		stopped, _ := gate.Check(step.Path, step.Plan)
		stops = append(stops, s.replyWithForecast(step, stopped, len(shown.Steps) > 1)...)
	}
	s.noteStops(stops)
}

func (s *session) noteStops(stops []string) {
	if len(stops) > 0 {
		s.flushText()
		s.note("--fail-on stops at %s. To exempt a row, add --allow with its name", workspace.ShortList(stops))
	}
}

// replyWithForecast sets all of a stack's reply except its text. It returns the rows that fail the gate, for people.
func (s *session) replyWithForecast(step handover.ReviewStep, stopped []forecast.Stopped, qualifies bool) (stops []string) {
	p := *step.Plan
	p.Items = slices.Clone(p.Items)
	for i := range p.Items {
		p.Items[i].Needs = nil // They only sort the rows. CloudFormation asks for no approval.
	}
	s.rep.stack = p.Stack.String()
	s.rep.result = &p
	table := p.Names()
	for _, stop := range stopped {
		risks := strings.Join(lists.Map(stop.Risks, func(r plan.Risk) string { return string(r) }), ", ")
		s.rep.shown(deploy.ExitBlocked, stop.ID, "fails the gate: "+risks)
		name := table.Typed(stop.ID)
		if qualifies && stop.ID != p.Stack.Name {
			name = plan.Qualified(step.Path, name)
		}
		stops = append(stops, fmt.Sprintf("%s (%s)", name, risks))
	}
	if s.opt.detailedExit && (p.HasChanges() || p.Forecast.OnlyOutputs) {
		s.rep.codes = append(s.rep.codes, deploy.ExitChanges)
	}
	return stops
}
