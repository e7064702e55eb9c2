package planner

import "reclaim/engine/words"

// noteKeptOneWayValues adds a plan note for each value that is not rolled back because AWS would not lower it. The result
// repeats those notes. The item's own message is not enough, because a resource with nothing else to restore has no row.
func (m *maker) noteKeptOneWayValues() {
	p := m.plan
	for i := range p.Items {
		it := &p.Items[i]
		for _, kept := range it.KeptOneWayValues() {
			p.Note(words.RollbackLeavesOneWay.With(it.ID, kept))
		}
	}
}
