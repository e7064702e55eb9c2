package planner

import (
	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

// foreseeReplacement finds the approvals that an update would need if it turned into a replacement.
func (m *maker) foreseeReplacement(it *plan.Item, s decide.Subject) {
	if it.Action != action.Update || len(it.MaybeReplace) == 0 || s.IsCustom() {
		return
	}
	it.MayNeed = s.AsReplacement(*it).Needs
}
