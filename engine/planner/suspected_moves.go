package planner

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// markSuspectedMoves runs package movecheck, which flags suspected moves and holds back the changes that would lose data. It
// also saves the revision moves that require planning again.
func (m *maker) markSuspectedMoves(ctx context.Context, items []plan.Item) error {
	in := m.moveCheckInput()
	isDropped := func(it plan.Item) bool { return it.Removal && !m.inTemplate(it.ID) }
	if !in.NothingMoved && !in.IsRollback && slices.ContainsFunc(items, isDropped) {
		err := m.env.Store.Read(ctx, func(v record.View) (err error) {
			in.Withheld, err = release.Withheld(v, m.stack, m.opts.AppStacks)
			return err
		})
		if err != nil {
			return fmt.Errorf("read what earlier runs have withheld: %w", err)
		}
	}
	m.confirmed = in.ConfirmTentative(items)
	m.implied = lists.Filter(in.ImpliedMoves(items), func(mv record.Move) bool { return !slices.Contains(m.opts.Move.Implied, mv) })
	in.MarkSuspectedMoves(items)
	return nil
}

func (m *maker) moveCheckInput() *movecheck.Input {
	return &movecheck.Input{
		Stack: m.stack, Graph: m.graph, Items: m.items, Referenced: m.referenced, Provider: m.env.Cloud.Provider, Flags: m.env.Flags,
		State: m.state, History: m.history, Runs: m.runs, AppStacks: m.opts.AppStacks, Earlier: m.env.Earlier,
		Moves: &m.moves, Orphans: m.orphans, Stuck: lists.SortedKeys(m.stuck),
		NothingMoved: m.opts.Move.None, IsEarlierSource: m.opts.Stored != nil, IsRollback: m.back != nil, IsImport: m.opts.importing,
	}
}
