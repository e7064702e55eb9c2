package prepare

import (
	"context"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// PlanRest plans the remaining work for a stack, based on its status: an unfinished destroy or rollback, a retry of a
// stopped deploy, or else a normal deploy.
func (pl *Planner) PlanRest(ctx context.Context, id record.StackID) (*PlanSet, error) {
	pl.ReloadProject()
	status, err := pl.stackInfo.Status(ctx, id)
	if err != nil {
		return nil, err
	}
	switch run := status.RemovalToResume(); {
	case run != nil && run.Release.IsRollback():
		return pl.Open(ctx, run.Release.Resumption())
	case run != nil && !status.IsRolledBack():
		stopped := &plan.Plan{Stack: id, Verb: plan.Verb(run.Verb), RolledBackRun: run.Of, Basis: run.Basis}
		c, err := pl.replanStored(ctx, &Change{Plan: stopped}, command.Once{})
		if err != nil {
			return nil, err
		}
		return Alone(c, command.Invocation{}), nil
	case pl.canRetry(ctx, &status):
		return pl.Open(ctx, pl.attended(*status.Retry))
	}
	return pl.PlanStack(ctx, id)
}

// canRetry reports whether the stack has a stopped deploy that this process can repeat exactly. That requires the same
// account and Region, and no secret parameters, whose values are not stored.
func (pl *Planner) canRetry(ctx context.Context, s *stackinfo.Status) bool {
	if !s.HasStoppedDeploy() || s.ID.Scope.IsLocal() || slices.ContainsFunc(s.Retry.Parameters, command.IsSecret) {
		return false
	}
	_, here, err := pl.Locate(ctx, s.ID.Name, "", pl.Types.AnyCloudType())
	return err == nil && here == s.ID
}

// attended removes the --on-failure and --all-or-nothing flags and tells the user, because an interactive user makes
// those decisions directly.
func (pl *Planner) attended(inv command.Invocation) command.Invocation {
	if inv.RollsBack() || inv.AllOrNothing != nil {
		pl.Tell(words.FlagsOfUnattended.With())
	}
	inv.OnFailure = ""
	inv.AllOrNothing = nil
	return inv
}
