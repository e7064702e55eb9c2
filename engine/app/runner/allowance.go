package runner

import (
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
)

// RunsWhole reports whether a plan is all or nothing for this command, in order to show that.
func (rn *Runner) RunsWhole(p *plan.Plan) bool {
	return optional.Value(rn.planner.MustRunWhole(rn.Asked.Run, p))
}
