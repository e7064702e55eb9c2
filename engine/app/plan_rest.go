package app

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

// PlanRest plans what is left to do for a stack, as its status suggests: an unfinished destroy or rollback, the deploy of its app that
// has stopped, or else its template.
func (a *App) PlanRest(ctx context.Context, id record.StackID) (*Rollout, error) {
	status, err := a.Status(ctx, id)
	if err != nil {
		return nil, err
	}
	var c *Change
	switch e := status.Unfinished; {
	case e != nil:
		c, err = a.replan(ctx, &Change{Plan: &plan.Plan{Stack: id, Verb: plan.Verb(e.Verb), RolledBackRun: e.Of, Basis: e.Basis}}, command.Once{})
	case a.canRetryApp(ctx, &status):
		inv := *status.retry
		inv.Parameters = slices.DeleteFunc(slices.Clone(inv.Parameters), command.IsSecret) // The store has only their names.
		return a.Open(ctx, inv)
	default:
		c, err = a.PlanStack(ctx, id)
	}
	if err != nil {
		return nil, err
	}
	return Alone(c, command.Invocation{}), nil
}

// canRetryApp reports whether a deploy of several stacks has stopped, and would go to the same account and region from this process.
func (a *App) canRetryApp(ctx context.Context, s *Status) bool {
	if !s.retriesApp || s.Removed {
		return false
	}
	_, here, err := a.locate(ctx, s.ID.Name, "", a.Types.anyCloudType())
	return err == nil && here == s.ID
}
