package runner

import (
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/plan"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// RunsWhole reports whether this command applies a plan all-or-nothing. The result is only for display.
func (rn *Runner) RunsWhole(p *plan.Plan) bool {
	return optional.Value(rn.planner.MustRunWhole(rn.Asked.Run, p))
}

// checkNoOtherStore refuses all changes if another store manages one of the stacks, unless the user has passed
// --all-or-nothing=false. The check also applies in the terminal UI, which selects creates by default.
func (p *Proposal) checkNoOtherStore() error {
	if !slices.ContainsFunc(p.Parts, func(part *Part) bool { return part.Plan.HasChanges() }) {
		return nil
	}
	for _, part := range p.Parts {
		store := part.Plan.ManagedByOtherStore()
		if store != "" && !p.isPartialRunRequested() {
			return workspace.BlockedBy(words.WholeOfOtherStore.With(part.Plan.Stack.Name, store))
		}
	}
	return nil
}

func (p *Proposal) isPartialRunRequested() bool {
	flag := p.PlanSet.Selection.Asked.AllOrNothing
	return flag != nil && !*flag
}
