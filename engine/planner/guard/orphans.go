package guard

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// KeepInService blocks the delete of an orphan whose successor has not become healthy (S79).
func KeepInService(d *pass.Draft) {
	for i := range d.Plan.Items {
		it := &d.Plan.Items[i]
		deletesObject := it.Action == action.Delete && !it.DropsOnlyRecord()
		if deletesObject && record.AwaitsSuccessor(d.State.Records(), it.Ref()) {
			it.Block(verdict.StillUsed, words.SuccessorNotReady.With())
		}
	}
}
