package order

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/planner/past"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// A table is often in another stack than its functions. This file keeps an index for their hotfixes too, as
// rollback_hotfixes.go does within one stack (S98).

// KeepIndexesForOtherStacks fills in pass.Rollback.HotfixesElsewhere, on which MarkKept acts.
func KeepIndexesForOtherStacks(ctx context.Context, d *pass.Draft) error {
	d.Rollback.HotfixesElsewhere = map[string]string{}
	mayDropIndex := func(it *plan.Item) bool {
		if !editsInPlace(it) {
			return false
		}
		keeping := d.SchemaOf(it.Type).Keeping
		return keeping != nil && keeping.For == resource.WholeStack
	}
	for _, table := range lists.Where(d.Plan.Items, mayDropIndex) {
		hotfix, err := hotfixElsewhere(ctx, d, table)
		if err != nil {
			return err
		}
		if hotfix != "" {
			d.Rollback.HotfixesElsewhere[table.ID] = hotfix
			markIndexLeft(d, table, cmp.Or(table.Marks.Remains.ForHotfix, hotfix))
		}
	}
	return nil
}

// hotfixElsewhere returns STACK:ID of a function whose hotfix may query one of the indexes that a table would lose, or "".
func hotfixElsewhere(ctx context.Context, d *pass.Draft, table *plan.Item) (string, error) {
	released, err := earliestWithIndexes(ctx, d, table)
	if err != nil {
		return "", err
	}
	var hotfixed []release.HotfixedResource
	err = d.Env.Store.Read(ctx, func(v record.View) (err error) {
		hotfixed, err = release.HotfixesUsing(v, released, table.Physical)
		return err
	})
	for _, h := range hotfixed {
		if isFunction(d, h.Record.Type) && !isTakenBack(d.Env.Earlier, h) {
			return plan.Qualified(h.Record.Stack.Name, h.Record.ID), nil
		}
	}
	return "", err
}

// earliestWithIndexes returns the run after which a hotfix may have come to use the indexes that a table would lose. That
// is the first undone run, unless the table returns to a rollback which has itself kept an index for a hotfix.
func earliestWithIndexes(ctx context.Context, d *pass.Draft, table *plan.Item) (*record.Run, error) {
	released := d.Rollback.RolledBack
	if undone := d.Rollback.Undone; len(undone) > 0 {
		released = &undone[0]
	}
	for _, rollback := range rollbacksBehind(d, layerOf(d, table)) {
		plans, err := past.Read(ctx, d.Env.Store, []record.Run{rollback})
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(plans, past.Plan.IsLost) || plans.HaveItem(table.ID, mayLeaveForHotfix) {
			isItsRelease := func(run *record.Run) bool { return run.ID == rollback.Of }
			released = cmp.Or(append(lists.Where(d.Rollback.Runs, isItsRelease), released)...)
		}
	}
	return released, nil
}

// isTakenBack reports whether one of the rollbacks that run first replaces the code of a hotfix.
func isTakenBack(earlier plan.Earlier, h release.HotfixedResource) bool {
	changesIt := func(it *plan.Item) bool { return it.ID == h.Record.ID && it.CanRun() }
	return slices.ContainsFunc(earlier, func(p *plan.Plan) bool {
		return p.Stack == h.Record.Stack && p.Basis.Layers[h.Record.ID] != h.Hotfix.ID && p.Any(changesIt)
	})
}
