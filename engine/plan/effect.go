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

// Asks reports whether the item needs the approval, either now or if its update turns into a replacement.
func (i *Item) Asks(approval Approval) bool {
	return slices.Contains(i.Needs, approval) || slices.Contains(i.MayNeed, approval) || (approval == ApprovalUnguarded && i.Marks.MayReboot)
}

// destroys reports whether the item deletes or replaces its object.
func (i *Item) destroys() bool { return i.Action == action.Replace || i.Action == action.Delete }

// Unshown compares the planned item with a later decision about the same resource. It returns the approvals that the later
// decision needs for effects that the plan did not show.
func (i *Item) Unshown(later *Item) []Approval {
	return lists.Filter(later.Needs, func(approval Approval) bool {
		switch approval {
		case ApprovalDataLoss:
			return !i.showsLossOf(later)
		case ApprovalPresumed:
			onlyOverwrites := i.Action == action.Update && slices.Contains(i.Needs, approval) && !slices.Contains(i.MayNeed, approval)
			return onlyOverwrites && later.destroys()
		case ApprovalUnguarded:
			// No plan can show how a wait ends, or that AWS will refuse an update in place.
			unforeseeable := i.Action == action.Wait || (later.destroys() && !i.destroys())
			return !i.Asks(approval) && !unforeseeable
		}
		return false
	})
}

func (i *Item) showsLossOf(later *Item) bool {
	switch {
	case later.destroys() && slices.Contains(i.MayNeed, ApprovalDataLoss):
		return true
	case !slices.Contains(i.Needs, ApprovalDataLoss):
		// A plan cannot predict that AWS will refuse an in-place update, or how a wait ends. The run then stops and asks
		// for the approval. The next run has an identical plan, so it must accept that approval (S63).
		return later.destroys() && !i.destroys()
	case len(i.Lost) == 0: // A plan of an older version has no codes to compare.
		return true
	}
	return !slices.ContainsFunc(later.Lost, func(lost words.Message) bool { return !i.shows(lost) })
}

// AskedForOther reports whether an approval given for p would mean something else for newer, an item of a later plan.
// That is the case if p asked for the approval on the same logical ID, but only for a different effect or physical resource.
func (p *Plan) AskedForOther(newer *Item, approval Approval) bool {
	asks := func(it *Item) bool { return it.ID == newer.ID && it.Asks(approval) }
	return p.Any(asks) && !p.Any(func(it *Item) bool {
		turnsIntoReplacement := newer.Action == action.Replace && slices.Contains(it.MayNeed, approval)
		finishesReplacement := it.Action == action.Replace && newer.Action == action.Delete && newer.Gen < it.Gen
		foreseen := it.Action == newer.Action || turnsIntoReplacement || finishesReplacement
		sameObject := it.ExistingID() == newer.ExistingID()
		return asks(it) && foreseen && sameObject && !slices.Contains(it.Unshown(newer), approval)
	})
}

// UnusedLosses returns the IDs passed to --allow-data-loss for which the plan shows no data loss. Only those approvals
// can have been intended for an automatic rollback.
func (p *Plan) UnusedLosses(ids []string) []string {
	return lists.Filter(ids, func(id string) bool {
		return !p.Any(func(it *Item) bool { return it.ID == id && it.Asks(ApprovalDataLoss) })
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
	return i.Marks.Publishes || slices.Contains(i.Needs, ApprovalReplace)
}

// WithdrawOutdated removes the approvals that the user gave for the reviewed plan, if the new plan p needs them for a
// different effect. It returns the flags of the removed approvals.
func (given Approvals) WithdrawOutdated(reviewed, p *Plan) (flags []string) {
	for i := range p.Items {
		it := &p.Items[i]
		for _, approval := range []Approval{ApprovalDataLoss, ApprovalPresumed} {
			if given.Has(it.ID, approval) && it.Asks(approval) && reviewed.AskedForOther(it, approval) {
				given[it.ID] = slices.DeleteFunc(slices.Clone(given[it.ID]), func(other Approval) bool { return other == approval })
				flags = append(flags, command.Shell(it.FlagsFor(approval)...))
			}
		}
	}
	return flags
}
