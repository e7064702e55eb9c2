package plan

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/names"
	"reclaim/engine/support/lists"
)

// An Allowance approves deletes, replacements and unguarded changes by pattern, so that a pipeline can use the same
// flags for every release. It never approves data loss, the loss of members that somebody else has added, or the delete
// of a resource that may only have moved (S25).
type Allowance struct {
	Revisions bool // approves deleting or replacing superseded revisions; see Item.Superseded
	// Deletes, Replaces and Unguarded hold name or type patterns; see names.Table.Matcher. A pattern in Replaces may end
	// in =delete-first.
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
	// An approval applies to every generation of a logical ID, so drop it if it is withheld from any generation.
	for id, grants := range given {
		given[id] = slices.DeleteFunc(grants, func(g Grant) bool { return slices.Contains(withheld[id], g) })
	}
	return given
}

// offers returns a function that reports whether the allowance gives a certain grant to an item of p.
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
	mayDelete := anyMatches(table, a.Deletes)
	mayReplace := anyMatches(table, replaces)
	mayDeleteFirst := anyMatches(table, firsts)
	mayGoUnguarded := anyMatches(table, a.Unguarded)
	find := p.Finder()
	return func(it *Item, g Grant) bool {
		if g == GrantUnguarded { // This grant deletes nothing. Data loss still needs its own approval.
			return len(it.Lifted) == 0 && mayGoUnguarded(it) // A guard that was just removed needs an exact name (S80).
		}
		losesData := it.Asks(GrantDataLoss) || it.LeavesData
		if losesData || it.Marks.LosesMembers || it.hasSuspectedMove() || it.IsSuspectedMove() {
			return false
		}
		revision := a.Revisions && it.Superseded
		switch g {
		case GrantDelete:
			endsReplacement := !find(it.ID, 0).Removal // The resource stays, so this is its old generation.
			finishesAllowed := endsReplacement && mayReplace(it)
			return revision || mayDelete(it) || finishesAllowed
		case GrantReplace:
			return revision || mayReplace(it)
		}
		return mayDeleteFirst(it)
	}
}

// anyMatches returns a predicate that reports whether any pattern matches the object that an item removes.
func anyMatches(table *names.Table, patterns []string) func(*Item) bool {
	var matchers []func(id, typ string) bool
	for _, pattern := range patterns {
		matchers = append(matchers, table.Matcher(pattern))
	}
	return func(it *Item) bool {
		return slices.ContainsFunc(matchers, func(fits func(id, typ string) bool) bool { return fits(it.ID, cmp.Or(it.OldType, it.Type)) })
	}
}

// Routine reports whether an interactive user approves the item without a separate prompt. That applies to an ordinary
// change, and to deleting or replacing a superseded revision, for which an unattended run needs RevisionsFlag.
func (i *Item) Routine() bool {
	beyond := func(g Grant) bool { return g != GrantChange && g != GrantReplace && g != GrantDelete }
	onlySupersedes := i.CanRun() && i.Superseded && !slices.ContainsFunc(i.Needs, beyond)
	return i.NeedsOnlyYes() || onlySupersedes
}

// Allow adds to g the approvals for the items of p that the allowance covers, through one of its patterns or through
// --allow-revisions. See Allowance.Grants.
func (g Grants) Allow(p *Plan, a Allowance) {
	for id, grants := range a.Grants(p) {
		g.Give(id, grants...)
	}
}

// GiveEveryDelete adds the grants for --allow-delete '*'. It skips a resource that may only have moved, or that has members
// which somebody else has added, unless the user also named that resource in --allow-data-loss (S25).
func (g Grants) GiveEveryDelete(p *Plan) {
	suspectedMove := map[string]bool{}
	for _, it := range lists.Where(p.Items, (*Item).IsSuspectedMove) {
		suspectedMove[it.ID] = !g.Has(it.ID, GrantDataLoss)
	}
	needsName := func(it *Item) bool {
		return suspectedMove[it.ID] || (it.Marks.LosesMembers && !g.Has(it.ID, GrantDataLoss))
	}
	g.GiveAll(p.Filter(func(it *Item) bool { return !needsName(it) }), GrantDelete)
}

// GiveThrowaway adds the grants for "destroy --throwaway": every delete, and data loss for Disposable items (S25). An
// approval applies to every generation of a logical ID, so data loss is approved only if all generations are
// Disposable.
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
