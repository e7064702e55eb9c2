package app

import (
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// lostGuards names what a plan goes without once --allow-unguarded consents, or is "".
func lostGuards(p *plan.Plan) string {
	unguarded := lists.Where(p.Items, func(it *plan.Item) bool { return slices.Contains(it.Needs, plan.GrantUnguarded) })
	if len(unguarded) == 0 {
		return ""
	}
	table := p.Names()
	return ShortList(lists.Map(unguarded, func(it *plan.Item) string { return table.Typed(it.ID) + " (" + it.GivesUp() + ")" }))
}
