package deploy

import (
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// AWS deletes a function's versions with the function, whatever their policies say. A run first retains such a version as it would any
// other resource, because the function's delete comes later and may fail. The commit that ends the function's delete drops the
// version's tombstone. The tombstone therefore tells which result is true.

// hasRecordedParent reports whether a record's object is a version of another object of the stack.
func (t *task) hasRecordedParent(version *record.Record) bool {
	if !t.provider.Schema().Revision || t.atStart.CloudFormationHas(version) {
		return false
	}
	return t.records.Any(func(parent *record.Record) bool { return state.IsVersionOf(version.Type, version.Key, parent) })
}

// settleRetainedVersions reports the results of the versions that the run has retained. It runs after the last delete.
func (d *deployment) settleRetainedVersions() {
	stays := map[record.Ref]bool{}
	for _, tomb := range d.records.Tombstones() {
		stays[record.Ref{ID: tomb.ID, Gen: tomb.Gen}] = true
	}
	for _, r := range lists.Where(d.items, func(r *ItemResult) bool { return r.AwaitsParent }) {
		r.AwaitsParent = false
		if !stays[record.Ref{ID: r.ID, Gen: r.Gen}] {
			r.Action = action.Delete
			r.Result = event.Done
			r.Reason = words.GoesWithParent.With().String()
		}
		*r = d.settle(*r, true)
	}
}
