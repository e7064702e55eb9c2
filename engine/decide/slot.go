package decide

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// A load balancer has one web ACL, and AssociateWebACL replaces it without an error. If a security team has attached its
// ACL, the create of another association would take that protection away. So the slot (resource.Slot) is read first (S5).

// findOccupant reads the slot that the subject is about to fill, and notes an object of somebody else. If the user can take
// that object over, it becomes the subject's read. A failed read blocks the create, unless AWS has rejected the
// request: the create then reports what is wrong with its values.
func (s *Subject) findOccupant(ctx context.Context) error {
	schema := s.Provider.Schema()
	reader, canRead := s.Provider.(resource.SlotReader)
	if schema.Slot == nil || !canRead || !s.mayFillSlot() || s.hasNewParent() {
		return nil
	}
	key, err := reader.Occupant(ctx, s.Desired)
	if err != nil && !resource.Is(err, resource.Rejected) {
		s.Look.Err = err
	}
	if key == nil || s.hasRecorded(key) {
		return nil
	}
	if s.Record == nil && !schema.Slot.IsAssociation {
		if l := At(ctx, s.shared.env.Cloud, s.Provider, s.Stack.Scope, key); l.Obs != nil {
			s.Look = l
			return s.explainUnrecorded(ctx)
		}
	}
	s.occupant = key
	return nil
}

// mayFillSlot reports whether the subject is about to get a new object.
func (s *Subject) mayFillSlot() bool {
	if !s.Wanted || s.Finding != nil || s.Look.Err != nil {
		return false
	}
	return s.Look.Obs == nil || (s.Record != nil && s.mustReplace())
}

// hasNewParent reports whether the slot's parent is still to be created, or this run has created it.
func (s *Subject) hasNewParent() bool {
	param := s.Provider.Schema().Slot.Parent
	if param == "" {
		return false
	}
	isNew := func(id string) bool {
		r := s.shared.records.Peek(id)
		return s.run != nil && r != nil && r.Made() != nil && r.CreatedBy == s.run.RunID && state.Mentions(s.Desired[param], r)
	}
	return s.Desired.Text(param) == "" || slices.ContainsFunc(s.DependsOn, isNew)
}

// hasRecorded reports whether the object in the slot is the stack's own, or was until a moment ago.
func (s *Subject) hasRecorded(key resource.Key) bool {
	schema := s.Provider.Schema()
	isIt := func(r *record.Record) bool {
		hasSameSlot := !schema.Slot.IsAssociation && schema.Contested(state.SentParams(r), s.Desired) != ""
		return r.Type == schema.Type && !r.Refused() && (r.Key.Equal(key) || hasSameSlot)
	}
	wasDeleted := func(t record.Tombstone) bool { return t.Type == schema.Type && t.Key.Equal(key) }
	return s.shared.atStart.Any(isIt) || s.shared.records.Any(isIt) || slices.ContainsFunc(s.shared.atStart.Unconfirmed, wasDeleted)
}

// blockIfOccupied blocks a create that would displace somebody else's object.
func (s *Subject) blockIfOccupied(it *plan.Item) {
	if s.occupant == nil || (it.Action != action.Create && it.Action != action.Replace) {
		return
	}
	it.Block(verdict.Foreign, words.SlotTaken.With(s.Provider.Schema().Physical(s.occupant)))
}
