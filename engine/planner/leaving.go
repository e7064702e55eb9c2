package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// CheckNotLeaving refuses a stack with an unfinished export. CloudFormation may count on its resources as they are (S82).
func CheckNotLeaving(flags command.Flags, s *state.Stack) error {
	if s.Leaving == nil {
		return nil
	}
	export := s.Leaving.Basis.Leave
	stack := s.ID.String()
	return words.LeaveBegun.With(s.ID.Name, flags.Line(export.Args(stack, false)...), flags.Line(export.Args(stack, true)...)).AsRefusal()
}

// CheckNotHandedOver refuses to go back to the first of some runs if one of them has finished an export. It would create all again.
func CheckNotHandedOver(runs []record.Execution) error {
	if slices.ContainsFunc(runs, func(e record.Execution) bool { return e.HandsOver() }) {
		return words.LeaveSince.With(runs[0].ID).AsRefusal()
	}
	return nil
}

// CheckMadeSinceHandover refuses a plan that is older than the stack's export, or than the end of its trial.
// Its creates would fit the empty stack, which would pass for Reclaim's with their records.
func CheckMadeSinceHandover(ctx context.Context, env decide.Env, p *plan.Plan) error {
	return env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(p.Stack)
		if record.LeftSince(runs, p.MadeAt) {
			return words.LeaveSincePlan.With(p.Stack.Name).AsRefusal()
		}
		return err
	})
}
