package plan

import (
	"slices"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// One approval can stand for several effects on a resource: --allow-data-loss for a shorter retention as well as for a delete.
// This file says which of them a plan has shown, since the approval covers no other (S25).

// Asks reports whether the item shows an effect that takes the approval, also as part of a replacement that it may turn into.
func (i *Item) Asks(g Grant) bool {
	return slices.Contains(i.Needs, g) || slices.Contains(i.MayNeed, g)
}

// destroys reports whether the item gives up its object, as opposed to changing it.
func (i *Item) destroys() bool { return i.Action == action.Replace || i.Action == action.Delete }

// Unshown returns the approvals that a later decision about the same resource needs for another effect than this item has shown.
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
		// No plan can show that AWS will refuse an update in place, or how a wait ends. The run asks for the approval then, and it must work
		// in the next one, whose plan is the same (S63).
		return later.destroys() && !i.destroys()
	case len(i.Lost) == 0: // A plan of an older version has no codes to compare.
		return true
	}
	return !slices.ContainsFunc(later.Lost, func(lost words.Message) bool { return !i.shows(lost) })
}

// shows reports whether a loss is among the item's, or a part of one.
func (i *Item) shows(lost words.Message) bool {
	return lost.Code == words.LosesAddress || slices.ContainsFunc(i.Lost, func(shown words.Message) bool {
		switch {
		case isWholeData(shown) && isWholeData(lost): // AWS's count may have moved.
			return shown.Args[0] == lost.Args[0]
		case isWholeData(shown): // An update may do for a replacement. One that returns to an earlier version updates another object.
			return lost.Code == words.LosesByUpdate && i.Action == action.Replace && i.ReturnsTo == 0
		case shown.Code == words.LosesInside && lost.Code == words.LosesInside: // A child is worded anew once it is retained.
			return childrenLost(lost) <= childrenLost(shown)
		}
		return shown.Code == lost.Code && slices.Equal(shown.Args, lost.Args)
	})
}

func isWholeData(lost words.Message) bool {
	return (lost.Code == words.LosesData || lost.Code == words.LosesCountedData) && len(lost.Args) > 0
}

func childrenLost(inside words.Message) int {
	if len(inside.Args) < 2 {
		return 0
	}
	n, err := strconv.Atoi(inside.Args[1])
	if err != nil { // What is no number shows no child.
		return 0
	}
	return n
}

// AskedForOther reports whether this plan asked for an approval of a resource, and for another effect than a newer plan's item does.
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

// UnusedLosses returns those of the resources named in --allow-data-loss for which the plan itself has no loss.
// Only there the approval can be meant for an automatic rollback.
func (p *Plan) UnusedLosses(ids []string) []string {
	return lists.Filter(ids, func(id string) bool {
		return !p.Any(func(it *Item) bool { return it.ID == id && it.Asks(GrantDataLoss) })
	})
}

// MayCreate reports whether the plan shows that the item can make a new object. An automatic rollback deletes no others (S24).
func (i *Item) MayCreate() bool {
	switch {
	case i.Removal || i.ReturnsTo > 0 || i.TakesBack:
		return false
	case i.Action == action.Create || i.Action == action.Replace || i.Action == action.Wait:
		return true
	}
	return slices.Contains(i.Needs, GrantReplace)
}

// WithdrawOutdated takes back the approvals that a stack's reviewed plan asked for, where its new plan needs them for another effect.
// It returns their flags.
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
