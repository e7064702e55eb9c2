package plan

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The same flag can approve different effects on a resource. For example, --allow-data-loss is needed both for a
// shorter retention period and for a delete. An approval covers only the effects that the plan showed, and this file
// determines which effects those are (S25).

// Asks reports whether the item needs the grant, either now or if its update turns into a replacement.
func (i *Item) Asks(g Grant) bool {
	return slices.Contains(i.Needs, g) || slices.Contains(i.MayNeed, g) || (g == GrantUnguarded && i.Marks.MayReboot)
}

// destroys reports whether the item deletes or replaces its object.
func (i *Item) destroys() bool { return i.Action == action.Replace || i.Action == action.Delete }

// Unshown compares the planned item with a later decision about the same resource. It returns the grants that the later
// decision needs for effects that the plan did not show.
func (i *Item) Unshown(later *Item) []Grant {
	return lists.Filter(later.Needs, func(g Grant) bool {
		switch g {
		case GrantDataLoss:
			return !i.showsLossOf(later)
		case GrantPresumed:
			onlyOverwrites := i.Action == action.Update && slices.Contains(i.Needs, g) && !slices.Contains(i.MayNeed, g)
			return onlyOverwrites && later.destroys()
		case GrantUnguarded:
			// No plan can show how a wait ends, or that AWS will refuse an update in place.
			unforeseeable := i.Action == action.Wait || (later.destroys() && !i.destroys())
			return !i.Asks(g) && !unforeseeable
		}
		return false
	})
}

func (i *Item) showsLossOf(later *Item) bool {
	switch {
	case later.destroys() && slices.Contains(i.MayNeed, GrantDataLoss):
		return true
	case !slices.Contains(i.Needs, GrantDataLoss):
		// A plan cannot predict that AWS will refuse an in-place update, or how a wait ends. The run then stops and asks
		// for the approval. The next run has an identical plan, so it must accept that approval (S63).
		return later.destroys() && !i.destroys()
	case len(i.Lost) == 0: // A plan of an older version has no codes to compare.
		return true
	}
	return !slices.ContainsFunc(later.Lost, func(lost words.Message) bool { return !i.shows(lost) })
}

// AskedForOther reports whether an approval given for p would mean something else for newer, an item of a later plan.
// That is the case if p asked for grant g on the same logical ID, but only for a different effect or physical resource.
func (p *Plan) AskedForOther(newer *Item, g Grant) bool {
	asks := func(it *Item) bool { return it.ID == newer.ID && it.Asks(g) }
	return p.Any(asks) && !p.Any(func(it *Item) bool {
		turnsIntoReplacement := newer.Action == action.Replace && slices.Contains(it.MayNeed, g)
		finishesReplacement := it.Action == action.Replace && newer.Action == action.Delete && newer.Gen < it.Gen
		foreseen := it.Action == newer.Action || turnsIntoReplacement || finishesReplacement
		sameObject := it.ExistingID() == newer.ExistingID()
		return asks(it) && foreseen && sameObject && !slices.Contains(it.Unshown(newer), g)
	})
}

// UnusedLosses returns the IDs passed to --allow-data-loss for which the plan shows no data loss. Only those approvals
// can have been intended for an automatic rollback.
func (p *Plan) UnusedLosses(ids []string) []string {
	return lists.Filter(ids, func(id string) bool {
		return !p.Any(func(it *Item) bool { return it.ID == id && it.Asks(GrantDataLoss) })
	})
}

// MayCreate reports whether the plan shows that the item may create a new object. An automatic rollback deletes only
// the objects of such items (S24).
func (i *Item) MayCreate() bool {
	switch {
	case i.Removal || i.ReturnsTo > 0 || i.ReclaimsRetained:
		return false
	case i.Action == action.Create || i.Action == action.Replace || i.Action == action.Wait:
		return true
	}
	return i.Marks.Publishes || slices.Contains(i.Needs, GrantReplace)
}

// WithdrawOutdated removes the grants that the user gave for the reviewed plan, if the new plan p needs them for a
// different effect. It returns the flags of the removed grants.
func (g Grants) WithdrawOutdated(reviewed, p *Plan) (flags []string) {
	for i := range p.Items {
		it := &p.Items[i]
		for _, grant := range []Grant{GrantDataLoss, GrantPresumed} {
			if g.Has(it.ID, grant) && it.Asks(grant) && reviewed.AskedForOther(it, grant) {
				g[it.ID] = slices.DeleteFunc(slices.Clone(g[it.ID]), func(other Grant) bool { return other == grant })
				flags = append(flags, command.Shell(it.Approval(grant)...))
			}
		}
	}
	return flags
}
