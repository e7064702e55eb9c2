package cli

import (
	"context"
	"errors"

	"reclaim/engine/app"
	"reclaim/engine/deploy"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A stackRun is one stack of an approved rollout, and how its run has ended.
type stackRun struct {
	step       *app.Step
	*proposal  // nil if the stack has no plan yet
	unattended bool

	result   *app.Result // nil if it has none, as when the stack was left out
	outdated bool        // it did not run, because it needs a new plan
	err      error
}

// runRollout runs the stacks of an approved rollout, independent ones together. It returns those that need a new plan first, or nil.
// Only the runs themselves have goroutines. All that is printed on stdout or asked happens here, and only while no stack is under way.
func (s *session) runRollout(ctx context.Context, sel *selection, r *app.Rollout, proposals map[*app.Step]*proposal) (*app.Selection, error) {
	output, err := s.openRunOutput()
	if err != nil {
		return nil, err
	}
	stop := s.interrupt.graceful()
	defer s.interrupt.reset()

	stacks := s.app.Dispatch(r.Steps)
	report := &rolloutReport{session: s, sel: sel, unreported: r.Steps, ended: map[*app.Step]*stackRun{}, overlaps: stacks.Overlaps()}
	ended := make(chan *stackRun)
	var last *app.Result // of the latest run that has advice
	for {
		if s.interrupt.Code() != 0 {
			stacks.Stop()
		}
		for _, step := range stacks.Start() {
			run := &stackRun{step: step, proposal: proposals[step], unattended: s.opt.yes}
			ctl := app.Control{Sink: output.sink(report.label(step)), Stop: stop}
			go func() {
				run.do(ctx, s.app, ctl)
				ended <- run
			}()
		}
		if stacks.Running() == 0 {
			break
		}
		run := <-ended
		report.ended[run.step] = run
		if run.result != nil && len(run.result.Next) > 0 {
			last = run.result
		}
		if run.outdated {
			stacks.PutBack(run.step)
		} else {
			stacks.End(run.step, run.succeeded())
		}
		if stacks.Running() == 0 {
			report.printDue()
		}
	}
	report.printRest()

	outputErr := output.close()
	left := stacks.Left()
	exit := deploy.FirstExit(append(report.exits, s.interrupt.Code()))
	if exit != deploy.ExitDone {
		report.adviseOnApp(ctx, r, last)
	}
	switch {
	case len(left) == 0:
		return nil, outputErr
	case exit != deploy.ExitDone:
		return nil, errors.Join(notStarted(exit, lists.Map(left, func(step *app.Step) *app.Member { return step.Member })), outputErr)
	}
	return r.Rest(left), outputErr
}

// do runs the stack. If the user's answers leave nothing of it, the others go on without it.
func (r *stackRun) do(ctx context.Context, a *app.App, ctl app.Control) {
	r.outdated, r.err = a.NeedsNewPlan(ctx, r.step)
	switch {
	case r.outdated || r.err != nil:
	case r.step.OnlyPlanned:
		r.result, r.err = removeIfOnlyPlanned(ctx, a, r.part.Stack)
	case r.leftOut() && r.unattended:
		r.err = app.Blocked("none of the changes of %s is approved", r.step.Path)
	case !r.leftOut():
		result, err := r.apply(ctx, a, ctl)
		r.err = err
		if err == nil {
			r.result = &result
		}
	}
}

// leftOut reports whether the stack has changes, and nothing that is worth a run is approved.
func (p *proposal) leftOut() bool {
	return p.part.HasChanges() && (!p.grants.CoversAny(p.part) || p.grants.OnlyLetsGo(p.part))
}

func (r *stackRun) succeeded() bool {
	return r.err == nil && (r.result == nil || r.result.Exit == deploy.ExitDone)
}

// idle reports whether the stack had nothing to do.
func (r *stackRun) idle() bool { return r.succeeded() && r.result != nil && r.result.Execution == "" }

// A rolloutReport prints the outcomes of stacks in the order of their rollout, whichever ends first.
type rolloutReport struct {
	*session
	sel        *selection
	overlaps   bool // stacks run together, so their lines must name them
	unreported []*app.Step
	ended      map[*app.Step]*stackRun
	exits      []int
}

func (r *rolloutReport) label(step *app.Step) string {
	if r.overlaps {
		return step.Path
	}
	return ""
}

// printDue prints the outcomes up to the first stack that has none yet.
func (r *rolloutReport) printDue() {
	followsOther := false
	for len(r.unreported) > 0 && r.ended[r.unreported[0]] != nil {
		run := r.ended[r.unreported[0]]
		r.unreported = r.unreported[1:]
		if run.outdated {
			r.note("%s", words.StackReadsNew.With(run.step.Path))
			continue
		}
		if r.watching != nil && run.idle() { // most stacks are, after most saves
			continue
		}
		needsHeading := r.overlaps || followsOther // the lines right above are not only its own progress
		exit := r.forStack(r.sel, run.step.Member, func() error { return r.reportStack(run, needsHeading) })
		followsOther = true
		r.exits = append(r.exits, exit)
	}
}

// printRest passes over the stacks that never started.
func (r *rolloutReport) printRest() {
	r.unreported = lists.Filter(r.unreported, func(step *app.Step) bool { return r.ended[step] != nil })
	r.printDue()
}

// reportStack makes the reply of one stack from how its run has ended.
func (s *session) reportStack(run *stackRun, needsHeading bool) error {
	if run.proposal == nil { // it had no plan yet
		return run.err
	}
	s.rep.stack = run.part.Stack.String()
	s.names = run.change.Plan.Names()
	switch {
	case run.step.OnlyPlanned:
	case !run.part.HasChanges():
		s.rep.text += s.page().NotBegun(run.part)
	case run.leftOut():
		s.rep.result = run.change.Plan
		if run.err == nil {
			s.note("%s is left out: none of its changes is approved", run.step.Path)
		}
	case needsHeading && run.result != nil:
		s.rep.text += s.page().StackHeading(run.step.Path)
	}
	if run.result != nil {
		s.reportResult(run.result)
	}
	return run.err
}

// adviseOnApp gives the app the advice of its last run, which is for all stacks. If no run has any, it prints that of the plans.
func (r *rolloutReport) adviseOnApp(ctx context.Context, rollout *app.Rollout, last *app.Result) {
	if last != nil {
		r.sel.result.Advice = last.Advice
		return
	}
	r.sel.result.Advice = r.app.AdviseOnRollout(ctx, rollout, "")
	r.rep.text += r.page().Advice(r.sel.result.Advice)
}
