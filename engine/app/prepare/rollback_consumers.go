package prepare

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/release"
)

// UnreadSource is release.FindUnreadSource for a plan set, and returns nil unless that is a rollback. choose gets each
// stack as an unattended command with every approval would run it, and enters what the user has chosen instead.
func (r *PlanSet) UnreadSource(choose func(*Step, *release.StackChoice)) *release.UnreadSource {
	steps := r.Planned()
	if len(steps) == 0 || steps[0].Change.Plan.Verb != plan.VerbRollback {
		return nil
	}
	stacks := make([]release.StackChoice, len(steps))
	for i, e := range r.Selected() {
		isNarrowed := len(steps[i].Request.Only) > 0
		stacks[i] = release.StackChoice{
			Entry:    e,
			Approved: (*plan.Item).CanRun,
			Chosen:   func(*plan.Item) bool { return isNarrowed },
			HoldsUp:  steps[i].Change.IsHeldUpBy,
		}
		choose(steps[i], &stacks[i])
	}
	return release.FindUnreadSource(stacks, r.schemaOf)
}

// schemaOf looks a type up in the clouds of the open stacks. The stacks of a rollback that can run are always open.
func (r *PlanSet) schemaOf(typ string) (*resource.Schema, bool) {
	for _, s := range r.Planned() {
		if s.Change.Stack == nil {
			continue
		}
		if provider, isKnown := s.Change.Stack.Cloud.Provider(typ); isKnown {
			return provider.Schema(), true
		}
	}
	return nil, false
}
