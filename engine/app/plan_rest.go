package app

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// PlanRest plans what is left to do for a stack, as its status suggests: an unfinished destroy or rollback, the deploy that
// has stopped, or else its template.
func (a *App) PlanRest(ctx context.Context, id record.StackID) (*Rollout, error) {
	status, err := a.Status(ctx, id)
	if err != nil {
		return nil, err
	}
	var c *Change
	switch e := status.Unfinished; {
	case e != nil && !status.IsRolledBack():
		c, err = a.replan(ctx, &Change{Plan: &plan.Plan{Stack: id, Verb: plan.Verb(e.Verb), RolledBackRun: e.Of, Basis: e.Basis}}, command.Once{})
	case a.canRetry(ctx, &status):
		return a.Open(ctx, a.attended(*status.retry))
	default:
		c, err = a.PlanStack(ctx, id)
	}
	if err != nil {
		return nil, err
	}
	return Alone(c, command.Invocation{}), nil
}

// canRetry reports whether a deploy has stopped, and would be the same from this process. The store has only the names of its secrets.
func (a *App) canRetry(ctx context.Context, s *Status) bool {
	if !s.HasStoppedDeploy() || s.ID.Scope.IsLocal() || slices.ContainsFunc(s.retry.Parameters, command.IsSecret) {
		return false
	}
	_, here, err := a.locate(ctx, s.ID.Name, "", a.Types.anyCloudType())
	return err == nil && here == s.ID
}

// attended drops the flags that decide what a person at the screen decides, and says so.
func (a *App) attended(inv command.Invocation) command.Invocation {
	if inv.RollsBack() || inv.AllOrNothing != nil {
		a.notify(words.FlagsOfUnattended.With())
	}
	inv.OnFailure = ""
	inv.AllOrNothing = nil
	return inv
}
