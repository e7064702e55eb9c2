package plan

import (
	"reclaim/engine/action"
	"reclaim/engine/resource"
	"reclaim/engine/words"
)

// tagsLag reports whether only missing tags make the object look like a stranger's, while they may still appear (S12).
func (s Subject) tagsLag(obs *resource.Observation) bool {
	if obs == nil || !s.early() || !s.recorded().Untagged(obs) {
		return false
	}
	_, known := s.Record.Identity.Same(obs.Identity)
	return !known && s.isStranger(obs)
}

// failed shows a state that the service calls final, and offers the replacement (S41).
func (s Subject) failed(it *Item, obs *resource.Observation) {
	if !obs.Failed || it.Incomplete != "" {
		return
	}
	if it.Action == action.Noop {
		it.Action, it.Needs = action.Update, []Grant{GrantChange}
	}
	switch {
	case it.Action == action.Update:
		it.Incomplete = obs.NotReady
		it.explain(GaveUp(s.ID, obs))
	case it.Action == action.Replace && s.Remake:
		it.explain(words.HalfMade.With(obs.NotReady))
	}
}

// GaveUp gives the service's reason for a failed object, and the ways out.
func GaveUp(id string, obs *resource.Observation) words.Fact {
	return words.ServiceGaveUp.With(obs.NotReady, approvalLine(GrantDeleteFirst, id, ""))
}
