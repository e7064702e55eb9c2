package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/names"
)

// An Allowance approves deletes, replacements and unguarded changes by pattern, so that a pipeline can use the same
// flags for every release. On its own, it never approves data loss, the loss of members that somebody else has added, or
// the delete of a resource that may only have moved (S25).
type Allowance struct {
	// Deletes, Replaces and Unguarded hold name or type patterns; see names.Table.Matcher. A pattern in Replaces may end
	// in =delete-first.
	Deletes, Replaces, Unguarded []string
	// IsOfFlags is false for reclaim.yaml, whose patterns never cover a resource with data.
	IsOfFlags bool
	// Losses has the logical IDs that --allow-data-loss names, so that a flag's pattern may remove those resources too.
	Losses []string
	// Redeploys has the runs in --allow-overwrite. EndHolds has those in --end-hold or reclaim.yaml. See Hold.
	Redeploys, EndHolds []string
}

// Allow adds the approvals that the allowance gives to the items of p.
func (given Approvals) Allow(p *Plan, a Allowance) {
	given.giveRedeploys(p, a)
	if len(a.Deletes)+len(a.Replaces)+len(a.Unguarded) == 0 {
		return
	}
	table := p.Names()
	var replaces, firsts []string
	for _, entry := range a.Replaces {
		pattern, first := strings.CutSuffix(entry, "="+string(DeleteFirst))
		replaces = append(replaces, pattern)
		if first {
			firsts = append(firsts, pattern)
		}
	}
	matches := map[Approval]func(*Item) bool{
		ApprovalDelete:      anyMatches(table, a.Deletes),
		ApprovalReplace:     anyMatches(table, replaces),
		ApprovalDeleteFirst: anyMatches(table, firsts),
		ApprovalUnguarded:   anyMatches(table, a.Unguarded),
	}
	find := p.Finder()
	given.giveWhere(p, slices.Collect(maps.Keys(matches)), func(it *Item, approval Approval) bool {
		removes := approval != ApprovalUnguarded
		// A flag may approve the delete of data in advance, because that delete still waits for --allow-data-loss.
		hasData := removes && it.Asks(ApprovalDataLoss) && !(a.IsOfFlags && approval == ApprovalDelete)
		needsName := hasData || it.ConsentFor(approval, ByFlags) > Pattern
		isNamed := removes && slices.Contains(a.Losses, it.ID)
		if needsName && !isNamed {
			return false
		}
		endsReplacement := approval == ApprovalDelete && !find(it.ID, 0).Removal // The resource stays, so this is its old generation.
		return matches[approval](it) || (endsReplacement && matches[ApprovalReplace](it))
	})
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

// GiveThrowaway adds the approvals for "destroy --throwaway": every delete, and data loss for Disposable items (S25). An
// approval applies to every generation of a logical ID, so data loss is approved only if all generations are
// Disposable.
func (given Approvals) GiveThrowaway(p *Plan) {
	given.GiveAll(p, ApprovalDelete)
	kept := map[string]bool{}
	for i := range p.Items {
		it := &p.Items[i]
		kept[it.ID] = kept[it.ID] || !it.Disposable
	}
	for i := range p.Items {
		if it := &p.Items[i]; !kept[it.ID] && slices.Contains(it.Needs, ApprovalDataLoss) {
			given.Give(it.ID, ApprovalDataLoss)
		}
	}
}
