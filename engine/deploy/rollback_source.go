package deploy

import (
	"context"
	"encoding/json"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file has what a run needs for a rollback to an earlier template. addSource stores a deploy's template and
// parameters (its source). mustRestore and restoreOld undo a replacement. For example, a failed deploy has replaced the
// queue jobs-a with jobs-b, and switched a parameter to the new URL. The rollback makes the record of jobs-a current
// again, updates the parameter, and deletes jobs-b in its clean-up.

// addSource stores the source of the run's graph in a lock, so that a later rollback can return to it. Nothing is
// stored without the key that encrypts the source.
func (e Env) addSource(lock *record.Lock, g *template.Graph) {
	if g != nil && e.Sealer.HasKey() {
		source := PackSource(g, e.Settings, e.Sealer)
		lock.Basis.Source, lock.Source = source.Digest, source.Packed
	}
}

// PackSource returns a graph's source as the store keeps it. A graph that was bound from a source keeps that source's
// settings. The sealer must have a key.
func PackSource(g *template.Graph, settings json.RawMessage, sealer value.Sealer) record.Source {
	source := g.Source(sealer)
	if !g.Stored() {
		source.Settings = settings
	}
	digest, packed := source.Pack(sealer)
	return record.Source{Digest: digest, Packed: packed}
}

// A rollback undoes a replacement in three steps: the old generation becomes current, its dependents are updated, and
// the clean-up removes the new generation (S23). Only the first step is specific to rollbacks.

// mustRestore reports whether a task has just found the replaced generation that its plan rolls back to, and that
// generation is not current yet.
func (t *task) mustRestore(it *plan.Item) bool {
	found := it.Action == action.Noop || it.Action == action.Update
	return t.planned.Restores > 0 && found && !t.records.IsCurrent(record.Ref{ID: it.ID, Gen: t.planned.Restores})
}

// restoreOld makes the subject's generation current, and marks all newer generations as rolled back, in one
// transaction.
func (t *task) restoreOld(ctx context.Context, s *decide.Subject) ending {
	old := s.Record
	why := words.RunRolledBack.With(old.Gen).String()
	var newer []change
	for _, r := range t.records.Generations(old.ID) {
		switch {
		case r.Gen <= old.Gen:
		// It is not newer.
		case t.deployment.createdNothing(&r): // If it stayed, the next create of the resource would seem to be its object.
			newer = append(newer, change{rec: &r, drop: true, step: record.StepDropped(r.ID), why: words.RunNothingCreated.With().String()})
		default:
			r.RollBack()
			newer = append(newer, change{rec: &r, step: record.StepRetired(r.ID, r.Gen), why: why})
		}
	}
	t.acted = true
	return t.save(ctx, old, why, newer...)
}

// createdNothing reports whether every create of a generation was refused, and the plan found no object for it (S23).
func (d *deployment) createdNothing(r *record.Record) bool {
	it := d.remover(r.Ref())
	if it == nil || !it.Removal || it.Rev != r.Rev {
		return false
	}
	foundNothing := it.Action == action.Delete && len(it.Calls) == 0
	return r.Refused() && foundNothing
}

// dropOrdering removes the generations that a rollback will delete from the dependencies of resources that depended on
// them only for ordering.
func (d *deployment) dropOrdering(ctx context.Context) error {
	users := map[record.Ref]*record.Record{}
	var changes []change
	for i := range d.part.Items {
		it := &d.part.Items[i]
		if !it.CanRun() || !d.approved(it) {
			continue
		}
		for _, ref := range it.OnlyOrders {
			if users[ref] == nil {
				users[ref] = d.records.Generation(ref)
				if users[ref] == nil {
					continue
				}
				changes = append(changes, change{rec: users[ref], step: record.StepPersist(ref.ID), why: words.RollbackOnlyOrders.With().String()})
			}
			users[ref].DependsOn = slices.DeleteFunc(users[ref].DependsOn, func(d record.Ref) bool { return d == it.Ref() })
		}
	}
	if len(changes) == 0 {
		return nil
	}
	return d.journal.commit(ctx, changes...)
}
