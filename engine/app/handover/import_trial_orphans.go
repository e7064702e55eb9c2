package handover

import (
	"context"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/forecast"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// CloudFormation does not know which resources Reclaim added or updated during a trial. After the trial has ended, this
// file finds those resources in the store, in order to warn the user.

// trialOrphans returns the resources that ended trials added to a stack or moved out of it, and that no deploy has
// reclaimed. Each has the logical ID that it last had in that stack.
func (ho *Handover) trialOrphans(ctx context.Context, id record.StackID) ([]recovery.Orphan, error) {
	stacks, err := ho.StackIDs(ctx)
	if err != nil {
		return nil, err
	}
	stacks = lists.Filter(stacks, func(other record.StackID) bool { return other.Scope == id.Scope })
	return ho.Read(ctx, func(v record.View) (found []recovery.Orphan, _ error) {
		for _, stack := range stacks {
			orphans, err := ho.repair.StoredOrphans(v, stack, nil)
			if err != nil && stack == id { // Damage in another stack must not block this stack.
				return nil, err
			}
			for _, o := range lists.Filter(orphans, func(o recovery.Orphan) bool { return o.AddedInTrial }) {
				o.ID = lastIDIn(id.Name, o.Tombstone)
				if o.ID != "" {
					found = append(found, o)
				}
			}
		}
		return found, nil
	})
}

// lastIDIn returns the logical ID that a tombstone's resource last had in a stack, or "" if it has never been there.
func lastIDIn(stack string, tombstone *record.Tombstone) string {
	if tombstone.Stack.Name == stack {
		return tombstone.ID
	}
	for _, d := range slices.Backward(tombstone.MovedFrom) {
		if d.From.Stack == stack {
			return d.From.ID
		}
	}
	return ""
}

// leftByTrial returns a stack's trial orphans for its forecast.
func (ho *Handover) leftByTrial(ctx context.Context, id record.StackID) (left []forecast.Leftover, _ error) {
	orphans, err := ho.trialOrphans(ctx, id)
	for _, o := range orphans {
		if schema, known := ho.Types.Lookup(o.Type); known {
			left = append(left, forecast.Leftover{ID: o.ID, Type: o.Type, Physical: schema.Physical(o.Tombstone.Key)})
		}
	}
	return left, record.SkipDamaged(err)
}

// noteOrphansBeside adds a warning to an import's plan for each logical ID under which an earlier trial left a different
// physical resource.
func (ho *Handover) noteOrphansBeside(ctx context.Context, p *plan.Plan) error {
	orphans, err := ho.trialOrphans(ctx, p.Stack)
	for _, o := range orphans {
		schema, known := ho.Types.Lookup(o.Type)
		isAnother := func(it *plan.Item) bool {
			isSameResource := it.ID == o.ID && it.Type == o.Type
			return isSameResource && it.Status == record.Created && !it.Key.Equal(o.Tombstone.Key)
		}
		if known && p.Any(isAnother) {
			p.Note(words.ImportBesideOrphan.With(p.Names().Of(o.ID), schema.Physical(o.Tombstone.Key)))
		}
	}
	return workspace.SkipNoStore(err) // A dry run needs no store.
}

// noteTrialUpdates adds notes to a forecast about the resources that ended trials updated or renamed. Reading the
// resources would miss some updates, such as a function's code.
func (ho *Handover) noteTrialUpdates(ctx context.Context, p *plan.Plan) {
	runs := optional.Value(ho.Runs(ctx, p.Stack)) // A review needs no store.
	if record.CustodyOf(runs).Holder != record.TrialEnded {
		return
	}
	tombstones := optional.Value(ho.Read(ctx, func(v record.View) ([]record.Tombstone, error) { return v.Tombstones(p.Stack) }))
	var updated, renamed []string
	for _, tombstone := range tombstones {
		id := (&record.Record{ID: tombstone.ID, MovedFrom: tombstone.MovedFrom}).IDAtImport()
		isOfTrial := tombstone.Why == record.WhyHandedOver && len(tombstone.Params) > 0
		if !isOfTrial || p.Item(id, 0) == nil || exportedSince(runs, tombstone.DroppedBy()) {
			continue
		}
		updated = append(updated, p.Names().Of(id))
		if id != tombstone.ID {
			renamed = append(renamed, id+" instead of "+tombstone.ID)
		}
	}
	if len(updated) > 0 {
		p.Note(words.ReviewAfterTrial.With(workspace.ShortList(lists.Unique(updated))))
	}
	if len(renamed) > 0 {
		p.Note(words.ReviewRenamedOnTrial.With(workspace.ShortList(lists.Unique(renamed))))
	}
}

// exportedSince reports whether the stack was exported to CloudFormation after the given run.
func exportedSince(runs []record.Run, run string) bool {
	i := slices.IndexFunc(runs, func(other record.Run) bool { return other.ID == run })
	return slices.ContainsFunc(runs[i+1:], func(run record.Run) bool { return run.HandsOver() })
}
