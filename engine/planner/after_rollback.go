package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// maxNamedAfterRollback is the most resources that the warning after a rollback lists.
const maxNamedAfterRollback = 10

// noteRecentRollbacks warns if a deploy changes resources that the user has just rolled back, because the bad commit may
// not have been reverted. It compares resources instead of values, because code hashes change with every commit.
func (m *maker) noteRecentRollbacks(ctx context.Context, p *plan.Plan) error {
	var recent []release.RecentRollback
	err := m.env.Store.Read(ctx, func(v record.View) error {
		runs, err := m.state.Runs()
		if err != nil {
			return err
		}
		recent, err = release.RecentRollbacks(v, runs)
		return record.SkipDamaged(err) // The journal is only needed for a note.
	})
	if err != nil {
		return fmt.Errorf("read the last rollback of %s: %w", m.stack, err)
	}
	for _, attempts := range lists.GroupBy(recent, func(r release.RecentRollback) string { return r.Undone.ID }) {
		var ids []string
		for _, it := range lists.Where(p.Items, sendsTemplateValues) {
			if slices.ContainsFunc(attempts, func(r release.RecentRollback) bool { return r.Writes.Called(it.ID) }) {
				ids = append(ids, it.ID)
			}
		}
		if len(ids) > 0 {
			first := attempts[0]
			listed := words.Some(ids, maxNamedAfterRollback)
			p.Note(words.DeployAfterRollback.With(release.Label(first.Undone), words.Stamp(first.Run.Began), listed))
		}
	}
	return nil
}

// sendsTemplateValues reports whether an item may create or change an object, other than by removing it.
func sendsTemplateValues(it *plan.Item) bool {
	onlyUpdatesRecord := it.Action == action.Update && len(it.Calls) == 0 && !slices.ContainsFunc(it.Fields, diff.Field.Changes)
	return it.CanRun() && !it.Removal && !onlyUpdatesRecord
}
