package plan

import (
	"reclaim/engine/model/action"
	"reclaim/engine/words"
)

// ManagedByOtherStore returns the ID of another store that has deployed the plan's stack, if this store has no records
// of the stack and the plan takes nothing over. Otherwise it returns "". Such a plan typically comes from a second
// checkout. Its creates would duplicate the resources that cannot be found by name or by tags.
func (p *Plan) ManagedByOtherStore() string {
	if p.Any(func(it *Item) bool { return it.Action == action.Adopt }) {
		return ""
	}
	for i := range p.Items {
		if it := &p.Items[i]; it.OtherStore != "" && it.Why.Has(words.RebuildAdvised) {
			return it.OtherStore
		}
	}
	return ""
}
