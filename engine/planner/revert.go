package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file lets --yes delete what a reverted release has created, as it would in that release's rollback (S25). For
// example, a release adds a route and sets a bad value, and the team merges "git revert". If the route's delete needed a
// flag, an all-or-nothing pipeline would leave the bad value live.
//
// A repeated job of the commit before the release has the same files, so only git tells the two apart. Commit messages
// are never read.

// markRevert sets Marks.ImpliedByYes on the deletes of a plan that takes a release back. Call it after holdRolledBack.
func (m *maker) markRevert(ctx context.Context, p *plan.Plan) error {
	needsMark := func(it *plan.Item) bool { return it.RemovesWithoutLoss() && !it.NeedsOnlyYes() }
	if m.opts.Lineage == nil || m.opts.KeepsReleaseElsewhere || len(p.Selected) > 0 || !p.Any(needsMark) {
		return nil
	}
	var reverted *record.Execution
	err := m.env.Store.Read(ctx, func(v record.View) (err error) {
		reverted, err = RevertedBy(v, p, m.graph, m.env.Sealer)
		return err
	})
	if err != nil {
		return fmt.Errorf("read the last release of %s: %w", m.stack, err)
	}
	if reverted == nil || !m.opts.Lineage.IsCommittedAfter(ctx, reverted) {
		return m.markRevertedCommits(ctx, p, lists.Where(p.Items, needsMark))
	}
	p.Reverts = reverted
	return m.markCreatesOf(ctx, p.Items, reverted)
}

// markRevertedCommits marks the deletes of what a release has created, if git shows that every file which the release edited
// is as it was before. Other merges may have come between, because that proof does not depend on the plan.
func (m *maker) markRevertedCommits(ctx context.Context, p *plan.Plan, deletes []*plan.Item) error {
	makers := lists.Map(deletes, func(it *plan.Item) string { return m.state.Generation(it.Ref()).CreatedBy })
	for at := range m.runs {
		deployed := &m.runs[at]
		if deployed.Verb != record.VerbDeploy || !slices.Contains(makers, deployed.ID) {
			continue
		}
		before := record.TargetBefore(m.runs, at)
		if before < 0 || !m.opts.Lineage.HasReverted(ctx, release.OriginOf(&m.runs[before], m.runs), deployed) {
			continue
		}
		if err := m.markCreatesOf(ctx, p.Items, deployed); err != nil {
			return err
		}
	}
	return nil
}

// RevertedBy returns the deploy whose whole release a plan of the graph g takes back, or nil. The files must be exactly
// those from before the release. Only after a rollback may they have other edits too.
func RevertedBy(v record.View, p *plan.Plan, g *template.Graph, sealer value.Sealer) (*record.Execution, error) {
	rolledBack := lists.Filter(p.Holds, func(h plan.Hold) bool { return h.IsReverted })
	if len(rolledBack) > 0 {
		return revertedAfterRollback(v, rolledBack[len(rolledBack)-1].Rejected, g)
	}
	if !sealer.HasKey() { // No run has stored its source.
		return nil, nil
	}
	source, _ := g.Source(sealer).Pack(sealer)
	return release.RevertedTo(v, p.Stack, source)
}

// revertedAfterRollback returns the rejected deploy, unless the graph still declares something that it has created.
func revertedAfterRollback(v record.View, rejected *record.Execution, g *template.Graph) (*record.Execution, error) {
	records, err := record.UsableRecords(v, rejected.Stack)
	stays := func(r record.Record) bool {
		return r.CreatedBy == rejected.ID && r.Gen == 1 && g.Resource(r.ID) != nil
	}
	if err != nil || slices.ContainsFunc(records, stays) {
		return nil, err
	}
	return rejected, nil
}
