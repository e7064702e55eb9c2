package guard

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/support/lists"
)

// This file connects the planner to package movecheck. A move gives an existing resource another logical ID or stack.
// For example, if the template renames the table Orders to Sales, the plan would create an empty table and delete the
// old one. movecheck suspects a move there, suggests --move, and delays the changes that would lose data (S67).

// MarkSuspectedMoves flags the items that may be moves. It also sets d.Confirmed and d.Implied to further moves that
// must be applied. If there are any, the planner discards this plan, and plans again with those moves.
func MarkSuspectedMoves(ctx context.Context, d *pass.Draft) error {
	items := d.Plan.Items
	in := MoveCheckInput(d)
	isRemovedFromTemplate := func(it plan.Item) bool { return it.Removal && !d.InTemplate(it.ID) }
	// An earlier run may have created Sales, but skipped ("withheld") the delete of Orders as a suspected move. This plan
	// has no create to pair with that delete, so the suspicion must come from the stored runs. It is not needed with
	// --move none or in a rollback.
	if !in.NothingMoved && !in.IsRollback && slices.ContainsFunc(items, isRemovedFromTemplate) {
		err := d.Env.Store.Read(ctx, func(v record.View) (err error) {
			in.Withheld, err = release.Withheld(v, d.Stack, d.Request.AppStacks)
			return err
		})
		if err != nil {
			return fmt.Errorf("read what earlier runs have withheld: %w", err)
		}
	}
	// The logical ID of a Lambda version may change although its function does not. Lambda would refuse to publish the
	// same version again, so the old version must move to the new ID. There are two ways to get such a move:
	//   - Tentative: a requested pattern matches it, but it was skipped until the items showed an unchanged function.
	//   - Implied: nobody asked for it. Those that an earlier pass has found are left out, so that replanning ends.
	d.Confirmed = in.ConfirmTentative(items)
	d.Implied = lists.Filter(impliedMoves(d, items), func(mv record.Move) bool { return !slices.Contains(d.Request.Move.Implied, mv) })
	in.MarkSuspectedMoves(items)
	return nil
}

func impliedMoves(d *pass.Draft, items []plan.Item) []record.Move {
	in := MoveCheckInput(d)
	if d.RestoresTemplate() { // Lambda may have refused a version to an earlier attempt.
		in.Runs = d.Rollback.Runs
	}
	return append(in.ImpliedMoves(items), keptVersions(d, items)...)
}

// MoveCheckInput returns what package movecheck needs of a draft.
func MoveCheckInput(d *pass.Draft) *movecheck.Input {
	return &movecheck.Input{
		Stack: d.Stack, Graph: d.Graph, Items: d.Decided, Referenced: d.Referenced, Provider: d.Env.Cloud.Provider, Flags: d.Env.Flags,
		State: d.State, History: d.History, Runs: d.Runs, AppStacks: d.Request.AppStacks, Earlier: d.Env.Earlier,
		Moves: &d.Moves, Orphans: d.Orphans, Stuck: lists.SortedKeys(d.Stuck),
		NothingMoved: d.Request.Move.None, IsEarlierSource: d.Request.Stored != nil, IsRollback: d.RestoresTemplate(), IsImport: d.Request.Importing,
		IsThrowaway: d.IsThrowaway(),
	}
}

// AddDepartures adds the items of the resources that move to other stacks. Of the earlier passes, only the guards see them.
func AddDepartures(d *pass.Draft) { d.Plan.Items = append(d.Plan.Items, d.Departures...) }
