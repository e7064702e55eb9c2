package guard

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// ShowVersionsOfDeleted shows a retained version as deleted if the plan deletes its parent, such as its function. AWS then deletes the
// version too, whatever its policy says. This changes only what the plan shows, so it comes after all rules that treat the version as
// retained, and adds no approval.
func ShowVersionsOfDeleted(d *pass.Draft) {
	p := d.Plan
	remover := p.Remover()
	losesParent := func(version *record.Record) bool {
		return version != nil && slices.ContainsFunc(d.State.Records(), func(parent record.Record) bool {
			return state.IsVersionOf(version.Type, version.Key, &parent) && leavesNoObject(d, remover(parent.Ref()))
		})
	}
	for i := range p.Items {
		it := &p.Items[i]
		provider, isKnown := d.Env.Cloud.Provider(it.Type)
		if !isKnown || !provider.Schema().Revision {
			continue
		}
		retainsIt := it.IsRetainedByPolicy() && it.Finding == nil
		retainsOld := it.Action == action.Replace && !deletesObject(d, it)
		switch {
		case retainsIt && losesParent(d.State.Generation(it.Ref())):
			it.Action = action.Delete
			it.Explain(words.GoesWithParent.With())
			it.Marks = plan.Marks{GoesWithParent: true}
		case retainsOld && losesParent(d.State.Peek(it.ID)):
			it.OldFate = words.OldGoesWithParent.With(it.Old).String()
		}
	}
}

// leavesNoObject reports whether the object that an item removes or replaces is gone after the item. The item may be nil.
func leavesNoObject(d *pass.Draft, it *plan.Item) bool {
	if it == nil {
		return false
	}
	if it.Removal {
		return it.Action == action.Delete || it.Action == action.Wait
	}
	return deletesObject(d, it)
}
