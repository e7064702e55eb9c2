package plan

import (
	"cmp"
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
)

// CheckedOrphan is an orphan with all that an answer for it depends on.
type CheckedOrphan struct {
	recovery.Orphan
	Seen    recovery.OrphanCheck
	Removal *Item         // what deleting it would do
	Users   []string      // live resources that still depend on it
	Allowed []action.Kind // the answers that it takes
}

// Name is its name or ID in AWS.
func (o *CheckedOrphan) Name() string { return cmp.Or(o.Seen.Physical, o.Physical) }

// InputHash returns a text that changes when an earlier answer must no longer count, because people approve what they saw (S17).
func (o *CheckedOrphan) InputHash() string {
	return fmt.Sprintln(o.Seen.State, o.Name(), cmp.Or(o.Record, &record.Record{}).Rev,
		cmp.Or(o.Seen.Finding, &recovery.Finding{}).InputHash, cmp.Or(o.Removal, &Item{}).Needs)
}

func (o *CheckedOrphan) ref() record.Ref { return record.Ref{ID: o.ID, Gen: o.Gen} }

// AllowAnswers narrows what each orphan offers by what the rest of its stack needs.
func AllowAnswers(orphans []*CheckedOrphan, records []record.Record) {
	orphaned := map[record.Ref]*CheckedOrphan{}
	noteStays := map[record.Ref]bool{}
	recorded := map[string]bool{}
	for _, o := range orphans {
		o.Allowed = append(o.Resolutions(&o.Seen), action.Noop, action.Later)
		if o.Record != nil {
			orphaned[o.ref()] = o
		} else if !slices.Contains(o.Allowed, action.Forget) {
			noteStays[o.ref()] = true
		}
	}
	for i := range records {
		r := &records[i]
		recorded[r.ID] = true
		for _, ref := range r.DependsOn {
			if o := orphaned[ref]; o != nil && orphaned[r.Ref()] == nil {
				o.Users = append(o.Users, r.ID)
			}
		}
	}
	for _, o := range orphans {
		refused := map[action.Kind]bool{
			action.Delete:  o.Removal == nil || !o.Removal.CanRun() || len(o.Users) > 0,
			action.Reclaim: o.Tombstone != nil && recorded[o.ID],
			action.Forget:  noteStays[o.ref()], // The notes of one version go together.
		}
		o.Allowed = slices.DeleteFunc(o.Allowed, func(to action.Kind) bool { return refused[to] })
	}
}
