package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file warns that undoing drift does not reach a published version (S66). For example, somebody sets a function's
// MemorySize to 512, and a deploy that keeps drift publishes VersionTwo with that value. A later --undo-drift resets
// the function, but a version cannot change, so its alias still runs with 512.

// noteDriftInSnapshots adds a plan note for each snapshot that has copied drift which the plan undoes.
func (m *maker) noteDriftInSnapshots(ctx context.Context, p *plan.Plan) error {
	stays := func(it *plan.Item) bool {
		return !it.Removal && m.inTemplate(it.ID) && !it.MayCreate() && m.state.Peek(it.ID) != nil
	}
	for _, snapshot := range lists.Where(p.Items, stays) {
		for _, id := range m.decisions.CopiedBy(snapshot.ID) {
			paths, err := m.undoneDriftIn(ctx, snapshot, m.items[id])
			if err != nil {
				return fmt.Errorf("read the plan that published %s: %w", snapshot.ID, err)
			}
			if len(paths) > 0 {
				p.Note(words.RevisionKeepsDrift.With(snapshot.ID, id, plan.JoinPaths(paths)))
			}
		}
	}
	return nil
}

// undoneDriftIn returns the paths at which source undoes drift that a snapshot may have copied. No read returns a
// snapshot's configuration, so the answer comes from the plan that published the snapshot.
func (m *maker) undoneDriftIn(ctx context.Context, snapshot, source *plan.Item) ([]value.Path, error) {
	var undone []value.Path
	for _, f := range lists.Filter(source.Fields, source.Undoes) {
		hasOwnNote := source.UndoesOutsideCode() && m.schemaOf(source.Type).Witness.Covers(f.Path) // see noteUndoneCode
		if !hasOwnNote && m.schemaOf(snapshot.Type).Copies.Includes(f.Path) {
			undone = append(undone, f.Path)
		}
	}
	if len(undone) == 0 || !source.CanRun() {
		return nil, nil
	}
	then, err := m.plannedAtCreateOf(ctx, m.state.Peek(snapshot.ID), source.ID)
	switch {
	case err != nil:
		return nil, err
	case then != nil:
		wasKept := func(path value.Path) bool { return slices.ContainsFunc(then.KeptPaths(), path.Overlaps) }
		return lists.Filter(undone, wasKept), nil
	case m.env.Drift.Keeps(): // Without that plan, any of the values may have been copied.
		return undone, nil
	}
	return nil, nil
}

// plannedAtCreateOf returns the item for id in the plan that created a record's object, or nil if the store has none.
func (m *maker) plannedAtCreateOf(ctx context.Context, r *record.Record, id string) (it *plan.Item, err error) {
	made := r.Made()
	if made == nil {
		return nil, nil
	}
	err = m.env.Store.Read(ctx, func(v record.View) error {
		runs, err := v.Executions(m.stack)
		at := slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == made.Maker() })
		if err != nil || at < 0 {
			return record.SkipDamaged(err)
		}
		p, err := plan.LoadUsable(v, runs[at].Plan)
		if p != nil {
			it = p.Item(id, 0)
		}
		return err
	})
	return it, err
}
