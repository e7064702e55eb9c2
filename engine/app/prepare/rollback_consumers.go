package prepare

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/release"
)

// A rollback must not point a sender back at an old queue unless that queue's event source mapping returns too, because
// nothing would read the messages (S24). release.FindUnreadSource finds such a queue, and this file collects its
// inputs.

// UnreadSource returns a source that the rollback would leave without its consumer, or nil. It is nil for any other
// verb. choose is called with each stack's defaults, which assume every approval, and enters the user's real choices.
func (r *PlanSet) UnreadSource(choose func(*Step, *release.StackChoice)) *release.UnreadSource {
	steps := r.Planned()
	if len(steps) == 0 || steps[0].Change.Plan.Verb != plan.VerbRollback {
		return nil
	}
	stacks := make([]release.StackChoice, len(steps))
	for i, e := range r.Selected() {
		stacks[i] = release.StackChoice{Entry: e, Approved: (*plan.Item).CanRun, Delays: steps[i].Change.IsDelayedBy}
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
