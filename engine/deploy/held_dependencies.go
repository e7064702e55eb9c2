package deploy

import (
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// This file runs a hotfix while one of its dependencies stays rolled back (S97). For example, the function Worker gets new
// code, and has the URL of the queue Work in a variable. The held edit of Work is left out, so the URL comes from Work's
// record. The planner has checked that the edit would not change it; see plan.Marks.RunsWithout.

// runsWithout reports whether an item runs although --only or the user has left out the held change of a dependency.
func (d *deployment) runsWithout(it *plan.Item, id string) bool {
	if !it.CanRunWithout(id) {
		return false
	}
	held := d.remover(record.Ref{ID: id})
	return held == nil || !d.approved(held)
}

// publishHeld gives the items the recorded values of the dependencies that they run without.
func (d *deployment) publishHeld() {
	for i := range d.part.Items {
		it := &d.part.Items[i]
		for _, id := range it.Marks.RunsWithout {
			if rec := d.records.Current(id); rec != nil && d.runsWithout(it, id) {
				d.known.SetRecorded(id, d.req.Graph.Resource(id).Schema, rec)
			}
		}
	}
}
