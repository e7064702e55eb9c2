package plan

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/support/lists"
)

// An Allowance approves deletes, replacements and unguarded changes by their kind, so that one fixed line fits every release.
// It never covers a loss of data, or the delete of what may only have moved (S25).
type Allowance struct {
	Revisions bool // covers the items that are Superseded
	// These are patterns; see names.Table.Matcher. One of Replaces may end in =delete-first.
	Deletes, Replaces, Unguarded []string
}

// RevisionsFlag sets Allowance.Revisions.
const RevisionsFlag = "--allow-revisions"

// Grants returns the approvals that the allowance gives, by logical ID.
func (a Allowance) Grants(p *Plan) map[string][]Grant {
	if !a.Revisions && len(a.Deletes)+len(a.Replaces)+len(a.Unguarded) == 0 {
		return nil
	}
	offer := a.offers(p)
	given := map[string][]Grant{}
	withheld := map[string][]Grant{}
	for i := range p.Items {
		it := &p.Items[i]
		for _, g := range []Grant{GrantDelete, GrantReplace, GrantDeleteFirst, GrantUnguarded} {
			switch {
			case !it.CanRun() || !it.MayUse(g):
				// The approval would change nothing for this item.
			case offer(it, g):
				given[it.ID] = append(given[it.ID], g)
			default:
				withheld[it.ID] = append(withheld[it.ID], g)
			}
		}
	}
	// An approval counts for every version of a logical ID, so it must fit each of them.
	for id, grants := range given {
		given[id] = slices.DeleteFunc(grants, func(g Grant) bool { return slices.Contains(withheld[id], g) })
	}
	return given
}

// offers returns a test for whether the allowance has an approval for an item.
func (a Allowance) offers(p *Plan) func(*Item, Grant) bool {
	table := p.Names()
	var replaces, firsts []string
	for _, entry := range a.Replaces {
		pattern, first := strings.CutSuffix(entry, "="+string(DeleteFirst))
		replaces = append(replaces, pattern)
		if first {
			firsts = append(firsts, pattern)
		}
	}
	mayDelete := anyFits(table, a.Deletes)
	mayReplace := anyFits(table, replaces)
	mayDeleteFirst := anyFits(table, firsts)
	mayGoUnguarded := anyFits(table, a.Unguarded)
	find := p.Finder()
	return func(it *Item, g Grant) bool {
		if g == GrantUnguarded { // It removes nothing, and a loss still needs its own approvals.
			return len(it.Lifted) == 0 && mayGoUnguarded(it) // Only a name passes a lifted guard (S80).
		}
		losesData := it.Asks(GrantDataLoss) || it.LeavesData
		if losesData || it.hasDoubtfulMove() || it.InDoubt() {
			return false
		}
		revision := a.Revisions && it.Superseded
		switch g {
		case GrantDelete:
			endsReplacement := !find(it.ID, 0).Removal // The resource stays, so this is its replaced version.
			finishesAllowed := endsReplacement && mayReplace(it)
			return revision || mayDelete(it) || finishesAllowed
		case GrantReplace:
			return revision || mayReplace(it)
		}
		return mayDeleteFirst(it)
	}
}

// anyFits returns a test for whether one of the patterns fits the object that an item removes.
func anyFits(table *names.Table, patterns []string) func(*Item) bool {
	var matchers []func(id, typ string) bool
	for _, pattern := range patterns {
		matchers = append(matchers, table.Matcher(pattern))
	}
	return func(it *Item) bool {
		return slices.ContainsFunc(matchers, func(fits func(id, typ string) bool) bool { return fits(it.ID, cmp.Or(it.OldType, it.Type)) })
	}
}

// Routine reports whether a person approves the item without a question of its own: it is an ordinary change, or puts a superseded
// revision away. Without a person, the latter takes RevisionsFlag.
func (i *Item) Routine() bool {
	beyond := func(g Grant) bool { return g != GrantChange && g != GrantReplace && g != GrantDelete }
	onlySupersedes := i.CanRun() && i.Superseded && !slices.ContainsFunc(i.Needs, beyond)
	return i.NeedsOnlyYes() || onlySupersedes
}

// Allow adds what an allowance approves of a plan.
func (g Grants) Allow(p *Plan, a Allowance) {
	for id, grants := range a.Grants(p) {
		g.Give(id, grants...)
	}
}

// GiveEveryDelete adds what --allow-delete '*' stands for. Like any pattern, that covers nothing which may only have moved,
// unless the resource is named in the consent to its loss (S25).
func (g Grants) GiveEveryDelete(p *Plan) {
	inDoubt := map[string]bool{}
	for _, it := range lists.Where(p.Items, (*Item).InDoubt) {
		inDoubt[it.ID] = !g.Has(it.ID, GrantDataLoss)
	}
	g.GiveAll(p.Filter(func(it *Item) bool { return !inDoubt[it.ID] }), GrantDelete)
}

// GiveThrowaway adds what "destroy --throwaway" stands for: every delete, and the loss of what was declared throwaway (S25).
// An approval counts for every version of a logical ID, so one version that was taken over withholds it from all.
func (g Grants) GiveThrowaway(p *Plan) {
	g.GiveAll(p, GrantDelete)
	kept := map[string]bool{}
	for i := range p.Items {
		it := &p.Items[i]
		kept[it.ID] = kept[it.ID] || !it.Disposable
	}
	for i := range p.Items {
		if it := &p.Items[i]; !kept[it.ID] && slices.Contains(it.Needs, GrantDataLoss) {
			g.Give(it.ID, GrantDataLoss)
		}
	}
}
