package runner

import (
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// RunsWhole reports whether this command applies a plan all-or-nothing. The result is only for display.
func (rn *Runner) RunsWhole(p *plan.Plan) bool {
	return optional.Value(rn.planner.MustRunWhole(rn.Asked.Run, p))
}
