package order

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file completes a rollback that creates again what the undone runs deleted (S24). Package
// decide marks those items. For example, a release swapped the schedule Daily for Hourly. If the rollback created Daily
// while Hourly's delete was not approved, both would run. So Daily waits for that approval, and Hourly is its "rival"
// (FitRecreated). Two roles do no harm, so a role waits for nothing.
//
// A recreated resource may also get a new ID. crossstack.WithRecreatedValues passes that on to the stacks that imported the old
// ID.

// FitRecreated completes the items that create a resource again.
func FitRecreated(d *pass.Draft) {
	items := d.Plan.Items
	deletes := lists.Where(items, func(it *plan.Item) bool { return isDeleteWithoutData(d, it) })
	for i := range items {
		it := &items[i]
		it.MarkRestoredAccess()
		addsObject := it.Action == action.Create || it.Action == action.Wait
		if addsObject && it.Marks.Recreates {
			it.Succeeds = lists.Map(deletesOfRivals(d, it, deletes), (*plan.Item).Ref)
		}
	}
}

// isDeleteWithoutData reports whether an item deletes a resource that is no revision and has no data, or would if it
// were not blocked.
func isDeleteWithoutData(d *pass.Draft, it *plan.Item) bool {
	p, isKnown := d.Env.Cloud.Provider(it.Type)
	switch {
	case !it.Removal, !isKnown, p.Schema().Revision:
		return false
	case it.Action == action.Blocked:
		r := d.State.Generation(it.Ref())
		return it.Intended() == action.Delete && r != nil && !p.Schema().DeleteLosesData(r.Params)
	}
	return it.Asks(plan.ApprovalDelete) && !it.Asks(plan.ApprovalDataLoss)
}

// deletesOfRivals returns the deletes of a recreated resource's rivals, and the deletes that those wait for. It omits a
// part, such as a bucket policy (planner/parts.go). A part may stay with its data, and the recreated data would then serve
// without its own policy.
func deletesOfRivals(d *pass.Draft, recreated *plan.Item, deletes []*plan.Item) []*plan.Item {
	deletes = lists.Filter(deletes, func(it *plan.Item) bool { return !it.IsPart() })
	rivals := lists.Filter(deletes, func(it *plan.Item) bool { return areRivals(d, recreated, it) })
	return lists.Postorder(rivals, func(used *plan.Item) []*plan.Item {
		return lists.Filter(deletes, func(user *plan.Item) bool { return user.ID != used.ID && slices.Contains(used.DependsOn, user.ID) })
	})
}

// areRivals reports whether a recreated resource and one that the rollback removes may do the same work twice.
func areRivals(d *pass.Draft, recreated, removal *plan.Item) bool {
	if removal.Type != recreated.Type || d.SchemaOf(recreated.Type).Passive {
		return false
	}
	return !readOtherSources(d, recreated, d.State.Generation(removal.Ref()))
}

// readOtherSources reports whether a recreated resource and a record, which may be nil, are consumers of different
// sources, so that no message reaches both.
func readOtherSources(d *pass.Draft, recreated *plan.Item, other *record.Record) bool {
	consumer := d.SchemaOf(recreated.Type).Consumer
	if other == nil || !consumer.Applies(recreated.Desired) || !consumer.Applies(state.SentParams(other)) {
		return false
	}
	wanted := recreated.Desired[consumer.Source]
	read := state.SentParams(other)[consumer.Source]
	if awaited := plan.Awaited(wanted); len(awaited) > 0 { // A source that is created again may get its old name.
		return !slices.ContainsFunc(other.DependsOn, func(used record.Ref) bool { return slices.Contains(awaited, used.ID) })
	}
	wantedID, isWantedPlain := wanted.Str()
	readID, isReadPlain := read.Str()
	return isWantedPlain && isReadPlain && state.OwnName(wantedID) != state.OwnName(readID) // One may be an ARN, and one a name.
}
