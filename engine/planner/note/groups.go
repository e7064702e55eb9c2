package note

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// WaitingGroups explains each group in which a change waits only because it is a member.
func WaitingGroups(d *pass.Draft) {
	p := d.Plan
	members := lists.Where(p.Items, func(it *plan.Item) bool {
		return it.Group != "" && it.Action != action.Noop && len(it.LooksMoved) == 0 && it.PublishesFor() == ""
	})
	if len(members) == 0 {
		return
	}
	held := p.Waiting(d.NeedsOnlyYes)
	for _, group := range lists.GroupBy(members, func(it *plan.Item) string { return it.Group }) {
		ids := lists.Map(group, func(it *plan.Item) string { return it.ID })
		waitsAsMember := func(it *plan.Item) bool {
			return slices.Contains(ids, held[it]) && !slices.Contains(it.RunsAfter(), held[it])
		}
		if slices.ContainsFunc(group, waitsAsMember) {
			p.Note(words.ChangeTogether.With(words.Some(ids, pass.MaxNamed)))
		}
	}
}
