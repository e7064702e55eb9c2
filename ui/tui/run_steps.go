package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/app"
	"reclaim/engine/app/repair"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
)

// When a run ends with work left, its screen stops relying on the run's events, and reads each step from the store.
// Events cannot say what is left, because a run announces the delete of a replaced resource only when it reaches that
// delete. With the steps, a replacement's row can become two:
//
//	>✓ -  Stock (old)  table deleted; all items lost                         0:07
//	 ✓ +  Stock (new)  table created                                         0:07
//	 · -  MailLogs     log group not deleted; it still has its log eve…  left out

// readSteps loads the steps for a result with work left, unless the recovery screen is about to replace that result.
func (r *runScreen) readSteps() {
	edits := r.edits
	if edits == nil || r.anyLive() || r.stoppedRun() != nil || !slices.ContainsFunc(r.siblings(), (*runScreen).hasWorkLeft) {
		return
	}
	runs := lists.Map(r.siblings(), func(run *runScreen) plannedRun { return plannedRun{run.plan.Plan, run.runID()} })
	read := func(ctx context.Context) ([]repair.Step, error) { return stepsOfRuns(ctx, r.app, runs) }
	r.background(read, func(steps []repair.Step, err error) {
		if err != nil {
			r.tell(capital(err.Error()))
			return
		}
		edits.stored = steps
		if shown := r.openScreen(); shown != nil {
			shown.arrange()
		}
	})
}

func (r *runScreen) hasWorkLeft() bool {
	return r.runID() == "" || !r.succeeded() || r.keptForOthers() || len(r.leftOut) > 0
}

// runID returns the ID of a run that is over, or "" if it never began.
func (r *runScreen) runID() string {
	if died, ok := errors.AsType[*runevents.DiedError](r.failure); ok {
		return died.RunID
	}
	return r.outcome.RunID
}

// plannedRun is a stack's plan with the ID of its run, which is "" if the run never began.
type plannedRun struct {
	plan *plan.Plan
	id   string
}

// stepsOfRuns returns the steps of some stacks of one release.
func stepsOfRuns(ctx context.Context, a *app.App, runs []plannedRun) (steps []repair.Step, err error) {
	if at := slices.IndexFunc(runs, func(run plannedRun) bool { return run.id != "" }); at >= 0 {
		steps, err = stepsOfRelease(ctx, a, runs[at])
	}
	steps = lists.Filter(steps, func(s repair.Step) bool {
		return slices.ContainsFunc(runs, func(run plannedRun) bool { return s.Concerns(run.plan.Stack) })
	})
	for _, run := range runs {
		if run.id == "" {
			steps = append(steps, a.Repair.StepsNotStarted(run.plan)...)
		}
	}
	sameSteps := lists.GroupBy(steps, func(s repair.Step) string { return stepKey(&s) }) // Two stacks plan each move.
	return lists.Map(sameSteps, func(same []repair.Step) repair.Step { return same[0] }), err
}

func stepsOfRelease(ctx context.Context, a *app.App, run plannedRun) ([]repair.Step, error) {
	stored, err := storedRun(ctx, a, run.plan.Stack, run.id)
	if err != nil {
		return nil, err
	}
	return a.Repair.StepStates(ctx, stored, false)
}

func storedRun(ctx context.Context, a *app.App, stack record.StackID, id string) (*record.Run, error) {
	runs, err := a.Runs(ctx, stack)
	at := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == id })
	if at < 0 {
		return nil, cmp.Or(err, fmt.Errorf("the store has no run %s of %s", id, stack.Name))
	}
	return &runs[at], nil
}
