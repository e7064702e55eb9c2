package note

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/planner/pass"
	"reclaim/engine/release"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A lastingChange is something that a run did to a resource, and that removing its creates does not undo.
type lastingChange int

const (
	lastingUpdate lastingChange = iota + 1
	lastingDelete
	lastingOfOtherRun
	lastingRetain
	lastingTakeOver
)

var stayingSentences = map[lastingChange]words.Code{
	lastingUpdate:     words.StaysChanged,
	lastingDelete:     words.StaysDeleted,
	lastingOfOtherRun: words.StaysOfOtherRun,
	lastingRetain:     words.StaysRetained,
	lastingTakeOver:   words.StaysTakenOver,
}

// WhatStays adds plan notes about the changes that a rollback without a template does not undo, including updates
// by the run's earlier attempts.
func WhatStays(ctx context.Context, d *pass.Draft) error {
	var earlier release.EarlierWork
	var deleted map[string]bool
	err := d.Env.Store.Read(ctx, func(v record.View) (err error) {
		earlier, err = release.EarlierWorkOf(v, d.Rollback.RolledBack)
		if err != nil {
			return err
		}
		deleted, err = release.DeletedBy(v, d.Stack, d.Rollback.UndoneIDs)
		return err
	})
	if err != nil {
		return fmt.Errorf("read what the release has changed in %s: %w", d.Stack, err)
	}
	noteLastingChanges(d, earlier.Updated, deleted)
	return nil
}

// noteLastingChanges implements WhatStays. deleted has the logical IDs whose objects the run has deleted.
func noteLastingChanges(d *pass.Draft, updatedEarlier []string, deleted map[string]bool) {
	p := d.Plan
	target := d.Rollback.RollbackTarget
	staying := notUndone(d.Rollback, d.State, d.History, p.Items)
	if len(updatedEarlier) > 0 {
		staying[lastingUpdate] = lists.Unique(slices.Concat(staying[lastingUpdate], updatedEarlier))
	}
	isUndone := release.AreUpdatesUndone(target.Runs, target.Run)
	if isUndone {
		delete(staying, lastingUpdate)
	}
	canUndoMore := target.HasSource() && !isUndone && target.SupersededBy() == nil
	leavesDelete := slices.ContainsFunc(staying[lastingDelete], func(id string) bool { return deleted[id] })
	leavesChange := len(staying[lastingUpdate])+len(staying[lastingRetain]) > 0 || leavesDelete
	p.LeavesUpdates = canUndoMore && leavesChange
	sentences := maps.Clone(stayingSentences)
	if canUndoMore && len(staying[lastingUpdate]) > 0 {
		sentences[lastingUpdate] = words.StaysWithoutFlag
		// Remove the advice to forget a record, because a full rollback is the better option.
		for i := range p.Items {
			p.Items[i].DropAdvice(words.RollbackByForgetting)
		}
	}
	if withdrawn := withdrawnOutputs(p, target); canUndoMore && len(withdrawn) > 0 {
		p.LeavesUpdates = true
		p.Note(words.OutputsStayWithdrawn.With(strings.Join(withdrawn, ", "), movecheck.RollbackLine(d.Env.Flags, target.Run)))
	}
	p.LeavesRelease = p.LeavesUpdates || (leavesChange && !isUndone)
	recorded := record.Names(d.State.Records()) // These resources have no items, so take their names from the records.
	for _, why := range slices.Sorted(maps.Keys(staying)) {
		p.Note(sentences[why].With(strings.Join(recorded.OfEach(staying[why]), ", "), target.Run))
	}
}

// withdrawnOutputs lists the target deploy's outputs that now refer to objects which the rollback removes. Restoring
// those outputs requires a template.
func withdrawnOutputs(p *plan.Plan, target pass.RollbackTarget) (names []string) {
	if !target.HasSource() {
		return nil
	}
	isUndone := func(source record.Ref) bool {
		return p.Any(func(it *plan.Item) bool { return it.ID == source.ID && it.CanRun() })
	}
	for _, o := range target.Target.Outputs {
		if slices.ContainsFunc(target.Target.OutputSources[o.Name], isUndone) {
			names = append(names, o.Name)
		}
	}
	return names
}

// notUndone returns the IDs of the resources whose changes the rollback does not undo, grouped by kind of change.
func notUndone(b *pass.Rollback, records *state.Stack, history *state.History, items []plan.Item) map[lastingChange][]string {
	ordersOnly := map[string]bool{}
	for i := range items {
		for _, user := range items[i].OnlyOrders {
			ordersOnly[user.ID] = true
		}
	}
	what := map[string]lastingChange{}
	recorded := map[record.Ref]bool{}
	ids := map[string]bool{}
	for i := range records.Records() {
		r := &records.Records()[i]
		recorded[r.Ref()] = true
		ids[r.ID] = true
		if in := r.Made(); r.CreatedBy == b.Run && in == nil {
			what[r.ID] = lastingTakeOver
		} else if r.CreatedBy == b.Run && !b.Made[r.Ref()] {
			what[r.ID] = lastingOfOtherRun
		}
	}
	writes := release.WritesIn(b.Steps)
	hasSuccessor := map[string]bool{} // From then on, a step of the old generation belongs to its delete, and updates nothing.
	for _, s := range b.Steps {
		hasSuccessor[s.ID] = hasSuccessor[s.ID] || s.IsCreate()
		isWrite := (s.Name == record.StepPersist(s.ID) || s.IsCall()) && !writes.WasRefused(s.ID)
		switch ref := (record.Ref{ID: s.ID, Gen: s.Gen}); {
		case what[s.ID] != 0 || b.Made[ref] || ordersOnly[s.ID]:
			continue
		case s.Name == record.StepDropped(s.ID) && !ids[s.ID]:
			what[s.ID] = lastingDelete
			if history.Fate(s.ID, state.AnyType).Kind == state.Retained {
				what[s.ID] = lastingRetain
			}
		case recorded[ref] && isWrite && !hasSuccessor[s.ID]:
			what[s.ID] = lastingUpdate
		}
	}
	by := map[lastingChange][]string{}
	for _, id := range slices.Sorted(maps.Keys(what)) {
		by[what[id]] = append(by[what[id]], id)
	}
	return by
}
