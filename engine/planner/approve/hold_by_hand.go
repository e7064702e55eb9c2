package approve

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
)

// This file treats a pointer that somebody has moved back as a rollback (S24). For example, version 2 of a function is
// bad, and the person on call points the alias at version 1 in the console. A later edit of the timeout publishes
// version 3, which has the bad code too. The function's edit deploys, and the alias waits for an approval.

// holdsByHand returns a hold for each alias or stage that the plan would move away from an earlier revision.
func holdsByHand(d *pass.Draft, p *plan.Plan) (holds []plan.Hold) {
	movesKeptPointer := func(it *plan.Item) bool { return it.Action == action.Update && it.KeepsDrift() }
	for _, it := range lists.Where(p.Items, movesKeptPointer) {
		if revision := pointedBackTo(d, it); revision != "" {
			holds = append(holds, plan.Hold{Revision: revision, IDs: []string{it.ID}})
		}
	}
	return holds
}

// pointedBackTo returns the earlier revision that gets the callers of an item's resource, or "". After a failed write,
// AWS itself may have left the pointer there.
func pointedBackTo(d *pass.Draft, it *plan.Item) string {
	s := d.Subjects[it.Ref()]
	if s == nil || s.Look.Obs == nil || s.Record.Status != record.Created || s.Record.FailedUpdate != nil {
		return ""
	}
	for _, ref := range s.Record.DependsOn {
		served := d.State.Generation(ref)
		if served == nil || !d.SchemaOf(served.Type).Captures {
			continue
		}
		for _, f := range lists.Filter(it.Fields, diff.Field.Changes) {
			live := f.Observed
			if f.Path == value.Path(s.Provider.Schema().Released) && s.DivertedTo().IsSet() {
				live = s.DivertedTo()
			}
			if isEarlierRevision(d, served, f.Recorded.Reveal(), live.Reveal()) {
				return live.Reveal()
			}
		}
	}
	return ""
}

// isEarlierRevision reports whether live names a revision that the stack has made before served, which recorded names.
// Such a revision still has a record, or a policy has retained it.
func isEarlierRevision(d *pass.Draft, served *record.Record, recorded, live string) bool {
	if recorded == "" || live == "" || live == recorded {
		return false
	}
	key := maps.Clone(served.Key)
	for name, part := range key { // A version's number ends its ARN, and a deployment's ID is a part of its own.
		if part == recorded || strings.HasSuffix(part, ":"+recorded) {
			key[name] = strings.TrimSuffix(part, recorded) + live
		}
	}
	isRecorded := d.State.Any(func(r *record.Record) bool {
		return r.Type == served.Type && r.Key.Equal(key) && r.AckedAt.Before(served.AckedAt)
	})
	isRetained := slices.ContainsFunc(d.State.Tombstones(), func(t record.Tombstone) bool {
		return t.Type == served.Type && t.Key.Equal(key) && ranNoLater(d, t.CreatedBy, served.CreatedBy)
	})
	return !key.Equal(served.Key) && (isRecorded || isRetained)
}

// ranNoLater reports whether one run of the stack did not follow another. An unknown run is taken to be the oldest.
func ranNoLater(d *pass.Draft, run, other string) bool {
	indexOf := func(id string) int {
		return slices.IndexFunc(d.Runs, func(run record.Run) bool { return run.ID == id })
	}
	return indexOf(run) <= indexOf(other)
}
