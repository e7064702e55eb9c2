package planner

import (
	"context"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
)

// matchOrphans matches new resources with "orphans": objects that an earlier deploy retained and no longer manages. For
// example, the table Orders was removed with DeletionPolicy: Retain, and the template now adds a similar table as
// Sales. The match goes into the history, so that the plan can offer the old table instead of an empty one (S74).
func (m *maker) matchOrphans(ctx context.Context) (err error) {
	retained := m.History.Retained()
	mayMeanOne := func(r *template.Resource) bool {
		isNew := m.State.Peek(r.ID) == nil && move.KeepsItsObject(r.Schema)
		return isNew && slices.ContainsFunc(retained, func(tombstone *record.Tombstone) bool { return tombstone.Type == r.Type })
	}
	isEarlierTemplate := m.Request.Stored != nil // The history already knows that template's objects.
	if len(retained) == 0 || isEarlierTemplate || !slices.ContainsFunc(m.Graph.Resources, mayMeanOne) {
		return nil
	}
	var neighbours Neighbours
	if m.opts.Neighbours != nil {
		neighbours, err = m.opts.Neighbours(ctx, NeighbourQuery{Expand: true})
		if err != nil {
			return err
		}
	}
	stacks, err := m.movableStacks(ctx, neighbours)
	if err != nil {
		return err
	}
	m.Orphans = move.MatchOrphans(ctx, m.moveEnv(), m.Request.Move, stacks, retained)
	for id, match := range m.Orphans {
		tombstone := match.Tombstones[0]
		holder := slices.IndexFunc(stacks, func(s move.Stack) bool { return s.ID == tombstone.Stack })
		m.History.Assign(id, tombstone, stacks[holder].Runs)
	}
	return nil
}
