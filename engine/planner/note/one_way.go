package note

import (
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// KeptOneWayValues adds a plan note for each value that is not rolled back because AWS would not lower it. The result
// repeats those notes. The item's own message is not enough, because a resource with nothing else to restore has no row.
func KeptOneWayValues(d *pass.Draft) {
	p := d.Plan
	for i := range p.Items {
		it := &p.Items[i]
		for _, kept := range it.KeptOneWayValues() {
			p.Note(words.RollbackLeavesOneWay.With(it.ID, kept))
		}
	}
}
