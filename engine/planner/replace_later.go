package planner

import (
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// foreseeReplacement finds the approvals for an update that may turn into a replacement. If an immutable field will point to another
// object, the plan asks for them, or the run would stop half way. The run still replaces only on evidence (S28).
func (m *maker) foreseeReplacement(it *plan.Item, s decide.Subject) {
	if it.Action != action.Update || len(it.MaybeReplace) == 0 || s.IsCustom() {
		return
	}
	replaced := s.AsReplacement(*it)
	it.MayNeed = replaced.Needs
	moves := func(f diff.Field) bool {
		return f.Immutable && slices.ContainsFunc(plan.Awaited(f.Desired), m.becomesAnother)
	}
	if !replaced.CanRun() || !slices.ContainsFunc(it.Fields, moves) {
		return
	}
	for _, g := range replaced.Needs {
		if !slices.Contains(it.Needs, g) {
			it.Needs = append(it.Needs, g)
		}
	}
	if len(replaced.Lost) > 0 {
		it.Lose(replaced.Lost...)
	}
}

// becomesAnother reports whether a recorded dependency gets a new object. One that returns under its name mostly has the same attributes.
func (m *maker) becomesAnother(id string) bool {
	it, old := m.items[id], m.state.Current(id)
	if it == nil || old == nil || it.Action != action.Create && !slices.Contains(it.Needs, plan.GrantReplace) {
		return false
	}
	schema := m.graph.Resource(id).Schema
	if schema.KeyByParams() {
		return old.Physical != it.Physical
	}
	return len(schema.Natural) == 0 || !it.Why.Has(words.DeletedOutside)
}
