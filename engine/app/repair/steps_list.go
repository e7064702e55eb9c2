package repair

import (
	"cmp"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// This file lists the steps of one stack's run. Most items of a plan are one step, but the replacement of a table is
// two: the create of the new generation, and the delete of the old one. A killed deploy may have done only the first.
//
// The steps come from the plan, and then from the journal. The journal adds what no item has announced, and is the only
// source once the store has pruned the plan. Start at stackHistory.steps.

// steps returns the run's steps with their states, except its moves.
func (h *stackHistory) steps() []*trackedStep {
	steps := h.plannedSteps()
	isListed := map[record.Ref]bool{}
	for _, s := range steps {
		isListed[s.Ref()] = true
	}
	for _, ref := range h.written {
		if act := h.actionInJournal(h.objects[ref]); act != "" && !isListed[ref] {
			steps = append(steps, h.newStep(ref, act))
		}
	}
	for _, s := range steps {
		s.planned = s.Action
		h.judge(s)
	}
	markReplacements(steps)
	clearUntouchedIfEmptied(steps)
	return steps
}

// plannedSteps returns the steps of the plan, as they were before the run.
func (h *stackHistory) plannedSteps() (steps []*trackedStep) {
	if h.plan == nil {
		return nil
	}
	selected, _ := h.plan.WithDependencies(h.run.Only)
	find := h.plan.Finder()
	for i := range h.plan.Items {
		it := &h.plan.Items[i]
		isSelected := len(h.run.Only) == 0 || selected[it.ID]
		for _, s := range h.stepsOfItem(it, find) {
			s.item = it
			s.shown = it
			s.ItemGen = it.Gen
			s.Type = cmp.Or(s.Type, it.Type)
			if it.Action == action.Blocked {
				s.set(StepLeftOut, it.Detail)
			} else if !isSelected {
				s.State = StepLeftOut
			}
			steps = append(steps, s)
		}
	}
	return steps
}

// stepsOfItem returns an item's steps in the order in which they run. find finds the plan's other items.
func (h *stackHistory) stepsOfItem(it *plan.Item, find func(id string, gen int) *plan.Item) []*trackedStep {
	if it.Action == action.Noop || it.MovesTo.ID != "" {
		return nil
	}
	own := h.newStep(it.Ref(), plannedAction(it))
	own.Physical = cmp.Or(own.Physical, it.Physical)
	switch successor := h.successorOf(it); {
	case it.Intended() == action.Replace:
		return h.plannedReplacement(it, own, h.replacedGeneration(it, find))
	case own.Action == StepUpdate && successor > 0: // The update has turned into a replacement.
		own.Action = h.fateOfReplaced(it.Ref(), it)
		return []*trackedStep{h.newStep(record.Ref{ID: it.ID, Gen: successor}, StepCreate), own}
	case own.Action == StepRestore && len(it.Calls) > 0:
		return []*trackedStep{own, h.newStep(it.Ref(), StepUpdate)}
	}
	return []*trackedStep{own}
}

// plannedAction returns what an item does to the generation that it names.
func plannedAction(it *plan.Item) StepAction {
	intended := it.Intended()
	finishesCreate := it.Status == record.Creating || it.Status == record.Acknowledged
	switch {
	case intended == action.Retain, it.Removal && it.IsRetainedUntilParentGoes():
		return StepRetain
	case it.DropsOnlyRecord():
		return StepForget
	case it.Removal:
		return StepDelete
	case it.Restores > 0, it.ReturnsTo > 0, it.ReclaimsRetained:
		return StepRestore
	case intended == action.Adopt:
		return StepTakeOver
	case intended == action.Create, intended == action.Replace, finishesCreate:
		return StepCreate
	case intended == action.Reclaim:
		return StepTakeOver
	}
	return StepUpdate
}

// plannedReplacement returns the step for the new object together with the step for the old object.
func (h *stackHistory) plannedReplacement(it *plan.Item, next *trackedStep, oldGen int) []*trackedStep {
	if oldGen == it.Gen { // The plan was blocked before it chose a new generation.
		next = h.newStep(record.Ref{ID: it.ID, Gen: it.Gen + 1}, next.Action)
	}
	oldRef := record.Ref{ID: it.ID, Gen: oldGen}
	old := h.newStep(oldRef, h.fateOfReplaced(oldRef, it))
	old.Physical = cmp.Or(old.Physical, it.Old)
	old.Type = cmp.Or(old.Type, it.OldType)
	successor := h.objects[next.Ref()]
	hasNoSuccessor := len(successor.own) == 0 || (successor.record == nil && successor.has(isDrop))
	if hasNoSuccessor && it.CanRun() && h.run.WentLive() { // The run has found the replacement unnecessary.
		old.Action = StepUpdate
		return []*trackedStep{old}
	}
	next.Side = NewObject
	old.Side = OldObject
	if it.Order == plan.DeleteFirst {
		return []*trackedStep{old, next}
	}
	return []*trackedStep{next, old}
}

// replacedGeneration returns the generation that an item replaces. A plan does not store it, and generations can have
// gaps. It is the newest earlier generation that had a record when the run began, and that has no item of its own.
func (h *stackHistory) replacedGeneration(it *plan.Item, find func(id string, gen int) *plan.Item) (replaced int) {
	if it.Order == "" {
		return it.Gen
	}
	for _, gen := range h.generations[it.ID] {
		o := h.objects[record.Ref{ID: it.ID, Gen: gen}]
		hadRecord := o.record != nil || o.wasDropped()
		hasOwnItem := gen == it.ReturnsTo || find(it.ID, gen) != nil
		if hadRecord && gen < it.Gen && !hasOwnItem {
			replaced = max(replaced, gen)
		}
	}
	return cmp.Or(replaced, it.Gen-1, it.Gen)
}

// successorOf returns the newer generation that the run has made for an item, or 0.
func (h *stackHistory) successorOf(it *plan.Item) int {
	wasRetired := h.objects[it.Ref()].has(isRetirement) // The handler of a custom resource needs no create.
	for _, gen := range h.generations[it.ID] {
		o := h.objects[record.Ref{ID: it.ID, Gen: gen}]
		isNew := o.has(record.Step.IsCreate) || (wasRetired && o.has(isPersist))
		if gen > it.Gen && isNew {
			return gen
		}
	}
	return 0
}

// fateOfReplaced says whether a replaced object is retained or deleted. The record's policy or the template's can retain it.
func (h *stackHistory) fateOfReplaced(ref record.Ref, it *plan.Item) StepAction {
	old := h.objects[ref].record
	if state.Keeps(it.PolicyReplace) || (old != nil && state.Keeps(old.UpdateReplacePolicy)) {
		return StepRetain
	}
	return StepDelete
}

// actionInJournal returns the action that an object's entries show, or "" if they only keep its record up to date.
func (h *stackHistory) actionInJournal(o objectHistory) StepAction {
	rec := cmp.Or(o.record, &record.Record{})
	isPruned := h.plan == nil
	switch {
	case o.has(record.Step.IsCreate):
		return StepCreate
	case o.has(isRetirement) && state.Keeps(rec.UpdateReplacePolicy):
		return StepRetain
	case o.has(isRetirement), o.has(record.Step.Deletes), isPruned && o.has(isDrop):
		return StepDelete
	case o.has(isWork) && rec.Status == record.Deleting:
		return StepDelete
	case o.has(isWork), isPruned && rec.Custom != nil:
		return StepUpdate
	}
	return ""
}

// markReplacements sets the sides of the replacements that no item shows, such as those that a rollback undoes.
func markReplacements(steps []*trackedStep) {
	byID := map[string][]*trackedStep{}
	for _, s := range steps {
		byID[s.ID] = append(byID[s.ID], s)
	}
	for _, s := range steps {
		isNewer := func(other *trackedStep) bool { return other.Gen > s.Gen }
		isOlder := func(other *trackedStep) bool { return other.Gen < s.Gen }
		switch {
		case s.Side != "":
		case s.Action.IsRemoval() && slices.ContainsFunc(byID[s.ID], isNewer):
			s.Side = OldObject
		case slices.ContainsFunc(byID[s.ID], isOlder):
			s.Side = NewObject
		}
	}
}

func (h *stackHistory) newStep(ref record.Ref, act StepAction) *trackedStep {
	s := Step{Stack: h.stack, ID: ref.ID, Name: h.names.IfOther(ref.ID), Gen: ref.Gen, Action: act, State: StepNotStarted}
	switch o := h.objects[ref]; {
	case o.record != nil:
		s.Type = o.record.Type
		s.Physical = o.record.Physical
		s.Rev = o.record.Rev
		s.RolledBack = o.record.RolledBack
	case o.tombstone != nil:
		s.Type = o.tombstone.Type
	}
	return &trackedStep{Step: s}
}

func (s *trackedStep) set(state StepState, reason string) {
	s.State = state
	s.Reason = reason
}
