package screen

import (
	"context"

	"reclaim/engine/plan"
	"reclaim/engine/record"
)

// Plans is the part of the port that says what was planned last, and what ran.
type Plans interface {
	// LastPlan returns the newest plan kept for the stack, nil when there is none.
	LastPlan(ctx context.Context, s record.StackID) (*plan.Plan, error)
	History(ctx context.Context, s record.StackID) (History, error)
}

// LastPlanned is the last plan of a stack, and the newest run that carried it out; each nil where there is none.
func LastPlanned(ctx context.Context, port Plans, s record.StackID) (*plan.Plan, *record.Execution, error) {
	p, err := port.LastPlan(ctx, s)
	if err != nil || p == nil {
		return p, nil, err
	}
	by, err := RunOf(ctx, port, p)
	return p, by, err
}

// RunOf is the newest run that carried a plan out, nil where none did.
func RunOf(ctx context.Context, port Plans, p *plan.Plan) (*record.Execution, error) {
	h, err := port.History(ctx, p.Stack)
	if err != nil {
		return nil, err
	}
	for i := range h.Runs { // a plan that was made again after a run has the same fingerprint where nothing has changed
		if e := &h.Runs[i]; e.Plan == p.Fingerprint && !e.Began.Before(p.MadeAt) {
			return e, nil
		}
	}
	return nil, nil
}
