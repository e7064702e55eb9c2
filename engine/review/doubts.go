package review

import (
	"slices"

	"reclaim/engine/input/cfn"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// Some changes fail or not by what a type's handler decides. A gate that let them pass would promise too much.

func (r *row) mayFail(why words.Fact) { r.Outlook.MayFail = append(r.Outlook.MayFail, why) }

// findDoubts gives each row the reasons for which it may fail, unless it fails anyway. The stack's tags must have been compared.
func (f *forecaster) findDoubts(rows []*row) {
	denied := cfn.Guards(f.deployed.Stacks())
	for _, r := range rows {
		if r.Outlook.WouldFail() {
			continue
		}
		if r.MayBeReplaced() && r.keepsName() && !f.env.Stacks.Replacing(r.Type).DeleteFirst {
			r.mayFail(words.ForecastMayFail.With())
		}
		if r.mayBeReplacedByAWS() && r.isDenied(denied, record.NeverReplace) {
			r.mayFail(words.ForecastMayBeDenied.With())
		}
		if f.isRetagged(r) && f.isGone(r.ID) {
			r.mayFail(words.ForecastTagsGone.With())
		}
		if f.isRetagged(r) && r.isDenied(denied, record.NeverUpdate) {
			r.mayFail(words.ForecastTagsDenied.With())
		}
	}
}

// isRetagged reports whether other tags of the stack reach an object that stays. That updates it without any edit.
func (f *forecaster) isRetagged(r *row) bool {
	keepsObject := r.Action == action.Noop || r.Action == action.Update
	takesTags := r.schema != nil && r.schema.TagParam != ""
	byFlags := takesTags && len(f.plan.Forecast.Tags) > 0
	byChangeSet := slices.Contains(f.changes[r.ID].Scope, "Tags")
	return keepsObject && (byFlags || byChangeSet)
}
