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

// CheckNotExporting refuses to change a stack during an unfinished export to CloudFormation, which may rely on the
// resources staying unchanged (S82).
func CheckNotExporting(flags command.Flags, s *state.Stack) error {
	if s.Exporting == nil {
		return nil
	}
	export := s.Exporting.Basis.CFNExport
	stack := s.ID.String()
	return words.CFNExportBegun.With(s.ID.Name, flags.Line(export.Args(stack, false)...), flags.Line(export.Args(stack, true)...)).AsRefusal()
}

// CheckNotHandedOver refuses to roll back or redeploy runs[0] if one of the runs finished an export to CloudFormation.
// Doing so would create every resource again.
func CheckNotHandedOver(runs []record.Run) error {
	if slices.ContainsFunc(runs, func(run record.Run) bool { return run.HandsOver() }) {
		return words.CFNExportSince.With(runs[0].ID).AsRefusal()
	}
	return nil
}

// CheckMadeSinceHandover refuses a plan that was made before the stack was exported to CloudFormation or its trial
// ended. The plan's creates would still look valid, and their records would make the stack appear to be managed by
// Reclaim.
func CheckMadeSinceHandover(ctx context.Context, env decide.Env, p *plan.Plan) error {
	return env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(p.Stack)
		if record.LeftSince(runs, p.MadeAt) {
			return words.CFNExportSincePlan.With(p.Stack.Name).AsRefusal()
		}
		return err
	})
}
