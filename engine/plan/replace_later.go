package plan

import (
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// foreseeReplacement finds the approvals for an update that may turn into a replacement. If an immutable field will point to another
// object, the plan asks for them, or the run would stop half way. The run still replaces only on evidence (S28).
func (m *maker) foreseeReplacement(it *Item, s Subject) {
	if it.Action != action.Update || len(it.MaybeReplace) == 0 || s.isCustom() {
		return
	}
	replaced := *it
	s.NewName = "" // the run keeps the name, since dependents were planned with it
	s.planReplace(&replaced, it.MaybeReplace)
	it.MayNeed = replaced.Needs
	moves := func(f diff.Field) bool {
		return f.Immutable && slices.ContainsFunc(awaited(f.Desired), m.becomesAnother)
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
		it.lose(replaced.Lost...)
	}
}

// becomesAnother reports whether a recorded dependency gets a new object. One that returns under its name mostly has the same attributes.
func (m *maker) becomesAnother(id string) bool {
	it, old := m.items[id], m.index.Current(id)
	if it == nil || old == nil || it.Action != action.Create && !slices.Contains(it.Needs, GrantReplace) {
		return false
	}
	schema := m.graph.Resource(id).Schema
	if schema.KeyByParams() {
		return old.Physical != it.Physical
	}
	return len(schema.Natural) == 0 || !it.Why.Has(words.DeletedOutside)
}

// awaited returns the resources that a value waits for.
func awaited(v value.Value) (ids []string) {
	for _, ref := range v.Waits() {
		id, _, _ := strings.Cut(ref, ".")
		ids = append(ids, id)
	}
	return ids
}

// ReplacementFlags returns the flags that let an update turn into a replacement. It is nil if the item already needs them.
func (i *Item) ReplacementFlags() []string {
	switch {
	case len(i.MaybeReplace) == 0 || !i.CanRun() || slices.Contains(i.Needs, GrantReplace):
		return nil
	case len(i.MayNeed) == 0:
		return i.Approval(GrantReplace)
	}
	return (&Item{ID: i.ID, Needs: i.MayNeed}).Approvals(nil)
}
