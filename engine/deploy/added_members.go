package deploy

import (
	"context"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file keeps a delete from taking along members that no plan has shown (S25). For example, a revert's saved plan
// deletes a topic with --yes alone. While that plan awaits its approval, another team subscribes a queue to the topic.
// AWS would delete the subscription with the topic.

// checksMembers reports whether the task has yet to send a delete whose plan showed no members of others. That includes
// the delete of a replacement's old object, whether it comes first or last.
func (t *task) checksMembers() bool {
	mayDelete := t.planned.Removal || t.planned.Order == plan.DeleteFirst
	hasBegun := t.acted || t.planned.Status == record.Deleting
	return mayDelete && t.mode != recovering && !hasBegun && !t.planned.Marks.LosesMembers
}

// permitLostMembers blocks a delete if its object has gained members since the plan. It first reads again after the
// visibility delay, because a read may still show a member that another stack of the command has just deleted.
func (t *task) permitLostMembers(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	deletesFirst := it.Action == action.Replace && it.Order == plan.DeleteFirst
	if !t.checksMembers() || (!it.DeletesObject() && !deletesFirst) {
		return proceed
	}
	var members []string
	var err error
	t.withSlot(func() { members, err = planner.AddedMembers(ctx, s, t.declaringSiblings) })
	added := strings.Join(members, ", ")
	switch {
	case err != nil:
		return failed(err)
	case added == "":
		return proceed
	case t.sawMembers:
		return ends(event.Blocked, words.MembersSincePlan.With(added))
	}
	t.sawMembers = true
	until := t.now().Add(crash.Scale(t.provider.Schema().Window))
	if end := t.sleepUntil(ctx, until, words.MembersAwaited.With(added)); end.ended() {
		return end
	}
	return replan
}

// parentGoesWithMembers reports whether the run will delete the subject's parent with what others have added to it. Such
// an addition can block the subject's delete, which comes first: a route that somebody has added may use our integration.
func (t *task) parentGoesWithMembers(s *decide.Subject) bool {
	parent := s.OwnParent()
	if parent == nil || t.deployment == nil {
		return false
	}
	it := t.deployment.remover(record.Ref{ID: parent.ID, Gen: parent.Gen})
	if it == nil {
		return false
	}
	takesMembersAlong := it.DeletesObject() && it.Marks.LosesMembers
	return takesMembersAlong && t.deployment.approved(it)
}

// declaringSiblings returns the records that may declare a member, including those that this run has made or removed.
func (t *task) declaringSiblings() planner.Siblings {
	byText := t.atStart.ByText()
	for text, records := range t.records.ByText() {
		byText[text] = append(byText[text], records...)
	}
	return planner.Siblings{ByText: byText, Cloud: t.env.Cloud, Sealer: t.env.Sealer}
}
