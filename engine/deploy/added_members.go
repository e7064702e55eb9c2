package deploy

import (
	"context"
	"strings"

	"reclaim/engine/decide"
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

// checksMembers reports whether the task has yet to send a delete whose plan showed no members of others.
func (t *task) checksMembers() bool {
	isPlannedRemoval := !t.unplanned() && t.planned.Removal
	hasBegun := t.acted || t.planned.Status == record.Deleting
	return isPlannedRemoval && !hasBegun && !t.planned.Marks.LosesMembers
}

// permitLostMembers blocks a delete if its object has gained members since the plan. It first reads again after the
// visibility delay, because a read may still show a member that another stack of the command has just deleted.
func (t *task) permitLostMembers(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	if !it.DeletesObject() {
		return proceed
	}
	added := strings.Join(planner.AddedMembers(s, t.declaringSiblings), ", ")
	switch {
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

// declaringSiblings returns the records that may declare a member, including those that this run has made or removed.
func (t *task) declaringSiblings() planner.Siblings {
	byText := t.atStart.ByText()
	for text, records := range t.records.ByText() {
		byText[text] = append(byText[text], records...)
	}
	return planner.Siblings{ByText: byText, Cloud: t.env.Cloud, Sealer: t.env.Sealer}
}
