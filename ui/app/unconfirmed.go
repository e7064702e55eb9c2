package app

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/text"
)

// confirmsDeletes reports whether a plan without changes should run all the same, to confirm earlier deletes (S21).
func (a *App) confirmsDeletes(ctx context.Context, c *Change) bool {
	if c.Plan.Verb == plan.VerbRollback || anyItem(c.Plan, func(it *plan.Item) bool { return it.Action != plan.Noop }) {
		return false
	}
	notes, err := read(ctx, a, func(v record.View) ([]record.Tombstone, error) { return v.Tombstones(c.Plan.Stack) })
	return err == nil && slices.ContainsFunc(notes, func(t record.Tombstone) bool { return deploy.Confirmable(c.workspace.cloud, &t, a.Now()) })
}

// ConfirmDeletes reads the list's unconfirmed deletes. What still exists joins the orphans.
// It does not write the store: the stack's next run drops the notes.
func (a *App) ConfirmDeletes(ctx context.Context, list *OrphanList) error {
	due, open := &OrphanList{query: list.query}, []text.Orphan(nil)
	clouds := map[record.StackID]*workspace{}
	for _, o := range list.Unconfirmed {
		if _, tried := clouds[o.Stack]; !tried {
			clouds[o.Stack], _ = a.connect(ctx, o.Stack) // deletes in an unreachable stack stay unconfirmed
		}
		if w := clouds[o.Stack]; w != nil && deploy.Confirmable(w.cloud, o.Tombstone, a.Now()) {
			due.Orphans = append(due.Orphans, o)
		} else {
			open = append(open, o)
		}
	}
	if err := a.CheckOrphans(ctx, due, nil); err != nil {
		return err
	}
	for _, o := range due.Orphans {
		switch o.Seen.State {
		case recovery.SightAbsent, recovery.SightClaimed:
			list.Confirmed++
		case recovery.SightUnknown, recovery.SightEarly:
			open = append(open, o)
		default:
			list.Orphans = append(list.Orphans, o)
		}
	}
	list.Unconfirmed = open
	return nil
}

// unconfirmed lists the unconfirmed deletes whose names no record has taken since.
func (a *App) unconfirmed(ctx context.Context, q *OrphanQuery, ids []record.StackID) ([]text.Orphan, error) {
	return read(ctx, a, func(v record.View) (all []text.Orphan, _ error) {
		for _, id := range ids {
			notes, err := v.Tombstones(id)
			if err != nil {
				return nil, err
			}
			for _, note := range notes {
				schema, known := a.Types.Lookup(note.Type)
				o := recovery.OrphanOf(&note)
				if !known || !note.Unconfirmed() || !q.matches(&o, a.Now()) {
					continue
				}
				if _, taken, _ := v.Claimant(schema.Claim(id.Scope, note.Key)); !taken { // "state check" reports an unreadable claim
					o.Physical = schema.Physical(note.Key)
					all = append(all, text.Orphan{Orphan: o})
				}
			}
		}
		return all, nil
	})
}
