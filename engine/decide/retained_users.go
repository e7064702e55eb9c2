package decide

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file warns of deletes that affect a retained resource. For example, a destroy retains a queue, and deletes the
// KMS key that encrypts the queue's messages. Or it retains a subnet, so that AWS will refuse to delete the VPC. A
// "user" is a resource that refers to the deleted one.

// A retainedUser is a resource that stays in AWS without a record, and refers to an object of the stack.
type retainedUser struct{ id, typ string }

// maxUsersNamed is how many retained users a loss lists.
const maxUsersNamed = 3

// noteRetainedUser warns that a delete affects a retained resource. It does not block, because that resource may have
// been deleted since.
func (s *Subject) noteRetainedUser(it *plan.Item) {
	if it.DeletesObject() && s.recordedSchema().FreedLate {
		if users := s.retainedUsersOf(s.Record); len(users) > 0 {
			it.Also(words.UsedByRetained.With(users[0].id))
		}
	}
	// Only a plan adds this loss, because the run's own retains and deletes change the list.
	deletesOld := it.Action == action.Delete || it.Action == action.Replace
	destroysData := deletesOld && it.Asks(plan.ApprovalDataLoss) && !it.LeavesData
	if s.run != nil || !destroysData {
		return
	}
	if users := s.retainedUsersOfData(); len(users) > 0 {
		it.Lose(append(it.Lost, words.LosesNeededByRetained.With(words.Some(users, maxUsersNamed)))...)
	}
}

// retainedUsersOfData returns the IDs of the retained resources that need the subject's data, as a table needs its key
// (S93). A policy needs nothing that it mentions, and an old revision is out of service.
func (s *Subject) retainedUsersOfData() (ids []string) {
	users := s.retainedUsersOf(s.Record)
	if s.recordedSchema().EncryptsData { // A table may refer to its key by an alias.
		for _, ref := range s.shared.records.Dependents(s.Record.Ref()) {
			if alias := s.shared.records.Generation(ref); state.Service(alias.Type) == state.Service(s.Record.Type) {
				users = append(users, s.retainedUsersOf(alias)...)
			}
		}
	}
	for _, user := range users {
		schema, isKnown := state.SchemasOf(s.shared.env.Cloud)(user.typ)
		if isKnown && state.MayJoinGroup(schema) && !state.IsAttachment(schema) {
			ids = append(ids, user.id)
		}
	}
	return lists.Unique(ids)
}

// retainedUsersOf returns the resources that refer to a record's object, and that are retained already or by this plan.
func (s *Subject) retainedUsersOf(used *record.Record) []retainedUser {
	records := s.shared.records
	var leaving []retainedUser
	for _, ref := range records.Dependents(used.Ref()) {
		r := records.Generation(ref)
		isToBeRetained := r != nil && !s.shared.inTemplate(r.ID) && state.Keeps(r.DeletionPolicy) && !records.OverridesPolicy(r)
		if isToBeRetained && state.Mentions(value.OfMap(r.Params), used) {
			leaving = append(leaving, retainedUser{r.ID, r.Type})
		}
	}
	left := lists.Map(records.RetainedDependents(used), func(t record.Tombstone) retainedUser { return retainedUser{t.ID, t.Type} })
	return slices.Concat(leaving, left)
}
