package app

import (
	"context"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// CloudFormation does not know what an ended trial has added, so only the store can warn of a second one.

// trialOrphans returns what ended trials have added to a stack, and no deploy has taken back.
func (a *App) trialOrphans(ctx context.Context, id record.StackID) ([]recovery.Orphan, error) {
	orphans, err := read(ctx, a, func(v record.View) ([]recovery.Orphan, error) { return a.storedOrphans(v, id, nil) })
	return lists.Filter(orphans, func(o recovery.Orphan) bool { return o.AddedInTrial }), err
}

// noteOrphansBeside adds a note to a plan for each resource that is another object than a trial's orphan with its ID.
func (a *App) noteOrphansBeside(ctx context.Context, p *plan.Plan, concerns func(*plan.Item) bool, note words.Code) {
	if !p.Any(concerns) {
		return
	}
	orphans, _ := a.trialOrphans(ctx, p.Stack) // A review and a dry run need no store.
	for _, o := range orphans {
		schema, known := a.Types.Lookup(o.Type)
		isAnother := func(it *plan.Item) bool {
			isSameObject := !isCreate(it) && it.Key.Equal(o.Tombstone.Key)
			return it.ID == o.ID && it.Type == o.Type && !isSameObject && concerns(it)
		}
		if known && p.Any(isAnother) {
			p.Note(note.With(p.Names().Of(o.ID), schema.Physical(o.Tombstone.Key)))
		}
	}
}

func isCreate(it *plan.Item) bool { return it.Action == action.Create }

func isImported(it *plan.Item) bool { return it.Status == record.Created }
