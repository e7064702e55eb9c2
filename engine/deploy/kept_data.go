package deploy

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file handles removed data that stays in AWS (S93). For example, a release removes the queue Jobs, with its KMS
// key and its queue policy:
//   - Without --allow-data-loss, the queue stays. So does its policy, a "part" of the queue, which may have a Deny that
//     protects the messages.
//   - With --decide Jobs=let-go, Reclaim stops managing the queue. It lets go of the key too, a "follower" that serves
//     the queue, because deleting the key would make the messages unreadable.
//
// The functions here order those removals, and add notes to the result.

// removalOf returns the item that removes a generation, or an empty item.
func (d *deployment) removalOf(ref record.Ref) *plan.Item {
	if it := d.remover(ref); it != nil && it.Removal {
		return it
	}
	return &plan.Item{}
}

// awaitedUsers returns the recorded dependents that a generation's removal must wait for. A part that stays with its
// data is not among them. Nor is there an order between a resource that is let go and another that is not deleted, except
// that of letGoBefore.
func (d *deployment) awaitedUsers(ref record.Ref) []record.Ref {
	used := d.removalOf(ref)
	return slices.DeleteFunc(d.records.Dependents(ref), func(user record.Ref) bool {
		it := d.removalOf(user)
		isEitherLetGo := used.LetsGo() || it.LetsGo()
		bothStay := isEitherLetGo && deletesNothing(used) && deletesNothing(it)
		return d.waitingParts[it] || bothStay
	})
}

func deletesNothing(it *plan.Item) bool { return it.Action == action.Retain || it.DropsOnlyRecord() }

// letGoBefore returns the generations that are let go because the item's resource is. They go first, even if the
// resource uses them. After a kill or a failure, the resource that the user named therefore still has its record, and the
// same answer lets go of the rest. Otherwise the next deploy would delete the key of a queue that has already been let go.
//
// A key that two tables share follows only one of them, so data that the user named also waits for all else that it uses.
func (d *deployment) letGoBefore(it *plan.Item) []record.Ref {
	if !it.LetsGo() {
		return nil
	}
	schema, isKnown := state.SchemasOf(d.env.Cloud)(it.Type)
	isNamedData := it.Serves == "" && isKnown && schema.ContainsAppData()
	followersOf := func(keeper *plan.Item) []*plan.Item {
		return lists.Where(d.part.Items, func(other *plan.Item) bool {
			isUsed := isNamedData && slices.Contains(other.DependsOn, keeper.ID) // A removal lists its dependents.
			isLetGoWithData := other.LetsGo() && other.Serves != ""
			return isLetGoWithData && (other.Serves == keeper.ID || isUsed)
		})
	}
	followers := followersOf(it)
	if isNamedData {
		followers = lists.Postorder(followers, followersOf)
	}
	return lists.Map(followers, (*plan.Item).Ref)
}

// awaitedFollower returns the ID of a resource that must be let go before the item's resource, and still has a record.
// It returns "" if there is none.
func (d *deployment) awaitedFollower(it *plan.Item) string {
	for _, ref := range d.letGoBefore(it) {
		if d.records.Has(ref) {
			return ref.ID
		}
	}
	return ""
}

// noteUnconsumed adds a note for each removed queue or stream that stays, and that nothing in the store uses any more.
func (d *deployment) noteUnconsumed(ctx context.Context, o *Outcome) {
	unconsumed := lists.Where(d.part.Items, d.staysWithoutConsumer)
	if len(unconsumed) == 0 {
		return
	}
	uses, err := state.ReadUses(context.WithoutCancel(ctx), d.env.Store, d.stack)
	if err != nil { // Another stack may read it, so the note could be untrue.
		return
	}
	for _, it := range unconsumed {
		r := d.atStart.Generation(it.Ref())
		if !slices.ContainsFunc(uses, func(u state.Use) bool { return u.Names(r) }) {
			p, _ := d.env.Cloud.Provider(it.Type)
			o.Notes = append(o.Notes, words.KeptUnconsumed.With(d.req.Plan.Names().Of(it.ID), p.Schema().Data).String())
		}
	}
}

// staysWithoutConsumer reports whether the item is the removal of a queue or stream that the run has left in AWS, and
// on which only parts still depend.
func (d *deployment) staysWithoutConsumer(it *plan.Item) bool {
	if !it.Removal || it.MovesTo.ID != "" || it.DropsOnlyRecord() {
		return false
	}
	p, isKnown := d.env.Cloud.Provider(it.Type)
	before := d.atStart.Generation(it.Ref())
	expiresUnread := isKnown && p.Schema().ExpiresUnread
	wasManaged := before != nil && !d.atStart.CloudFormationHas(before)
	if !expiresUnread || !wasManaged {
		return false
	}
	isRetained := func(t record.Tombstone) bool { return t.ID == it.ID && t.Gen == it.Gen && t.Why == record.WhyRetained }
	now := d.records.Generation(it.Ref())
	keepsRecord := now != nil && !now.Uncertain() && !now.DeleteBegun()
	stays := keepsRecord || slices.ContainsFunc(d.records.Tombstones(), isRetained)
	mayConsume := func(user record.Ref) bool { return !d.removalOf(user).IsPart() }
	return stays && !slices.ContainsFunc(d.records.Dependents(it.Ref()), mayConsume)
}

// demandedReplacement returns the replacement that AWS demanded instead of the planned update, if the task has ended
// for lack of its approval. Otherwise it returns nil.
func (t *task) demandedReplacement(e ending) *plan.Item {
	if t.demanded == nil || e.result != event.Blocked || t.replaced {
		return nil
	}
	// A retained object loses no data, but the app does. For a planned replacement, the planner adds this loss (S74).
	if schema := t.provider.Schema(); schema.ContainsAppData() && len(t.demanded.Lost) == 0 {
		t.demanded.LeavesData = true
		t.demanded.Lose(words.StartsEmpty.With(t.demanded.Old, schema.Data))
	}
	return t.demanded
}
