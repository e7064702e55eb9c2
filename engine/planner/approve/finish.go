package approve

import "reclaim/engine/planner/pass"

// RepeatUnfinishedMarks gives the items of a finish the marks that only git could tell the unfinished deploy.
func RepeatUnfinishedMarks(d *pass.Draft) {
	if d.Request.Finishes == nil {
		return
	}
	find := d.Request.Finishes.Plan.Finder()
	for i := range d.Plan.Items {
		it := &d.Plan.Items[i]
		planned := find(it.ID, it.Gen)
		if planned == nil || !it.CanRun() {
			continue
		}
		it.Overwrites = planned.Overwrites
		it.Marks.OfMissingDeploy = planned.Marks.OfMissingDeploy
		removesSameObject := it.Action == planned.Action && it.ExistingID() == planned.ExistingID()
		if planned.Marks.ImpliedByYes && removesSameObject && !it.Marks.LosesMembers {
			it.Marks.ImpliedByYes = true
		}
	}
}
