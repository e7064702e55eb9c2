package plan

import (
	"slices"

	"reclaim/engine/action"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// wantedElsewhere blocks the delete of an object that the template now has under another logical ID. That would destroy the renamed
// resource.
func (m *maker) wantedElsewhere(items []Item) {
	for i := range items {
		it := &items[i]
		p, ok := m.env.Cloud.Provider(it.Type)
		if !ok || !it.Removal || it.Action != action.Delete || len(it.Key) == 0 {
			continue
		}
		claim := p.Schema().Claim(m.stack.Scope, it.Key)
		j := slices.IndexFunc(items, func(o Item) bool {
			other, ok := m.env.Cloud.Provider(o.Type)
			return ok && !o.Removal && o.ID != it.ID && len(o.Key) > 0 && other.Schema().Claim(m.stack.Scope, o.Key) == claim
		})
		if j < 0 {
			continue
		}
		it.block(verdict.ClaimedTwice, words.Renamed.With(it.Physical, items[j].ID, it.ID, m.env.Flags.Line("state", "forget", m.stack.String(), it.ID)))
	}
}
