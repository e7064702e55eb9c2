package plan

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// Approval holds the grants for one item of a plan. The plan must have an item with that ID and Gen.
type Approval struct {
	ID     string
	Gen    int
	Grants []Grant
}

// Grants holds what the user has allowed, by logical ID. Each list is sorted and never changed in place, so it can be
// shared.
type Grants map[string][]Grant

// GrantsOf is the reverse of Grants.Approvals.
func GrantsOf(approvals []Approval) Grants {
	g := make(Grants, len(approvals))
	for _, a := range approvals {
		g.Give(a.ID, a.Grants...)
	}
	return g
}

// Give adds grants for one resource.
func (g Grants) Give(id string, grants ...Grant) {
	if len(grants) == 0 {
		return
	}
	all := slices.Concat(g[id], grants)
	slices.Sort(all)
	g[id] = slices.Compact(all)
}

// Has reports whether a resource has a grant.
func (g Grants) Has(id string, grant Grant) bool { return slices.Contains(g[id], grant) }

// GiveAll adds a grant for every item that can use it.
func (g Grants) GiveAll(p *Plan, grant Grant) {
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() && it.MayUse(grant) {
			g.Give(it.ID, grant)
		}
	}
}

// GiveImplied adds the grants that need no approval of their own in a channel, such as those of --yes.
func (g Grants) GiveImplied(p *Plan, c Channel) {
	isImplied := func(it *Item, grant Grant) bool { return it.ConsentFor(grant, c) == Implied }
	g.giveWhere(p, []Grant{GrantChange, GrantDelete, GrantReplace, GrantDeleteFirst}, isImplied)
}

// giveWhere adds each of some grants to the resources that can use it, and for which approves is true. A grant applies
// to every generation of a logical ID, so approves must be true for all that can use the grant.
func (g Grants) giveWhere(p *Plan, grants []Grant, approves func(*Item, Grant) bool) {
	for _, grant := range grants {
		users := lists.Where(p.Items, func(it *Item) bool { return it.CanRun() && it.MayUse(grant) })
		withheld := map[string]bool{}
		for _, it := range users {
			if !approves(it, grant) {
				withheld[it.ID] = true
			}
		}
		for _, it := range users {
			if !withheld[it.ID] {
				g.Give(it.ID, grant)
			}
		}
	}
}

// Lacking returns the runnable items that still need a grant.
func (g Grants) Lacking(p *Plan, grant Grant) []*Item {
	var out []*Item
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() && slices.Contains(it.Needs, grant) && !g.Has(it.ID, grant) {
			out = append(out, it)
		}
	}
	return out
}

// Covers reports whether an item can run and has every grant it needs.
func (g Grants) Covers(it *Item) bool {
	return it.CanRun() && !slices.ContainsFunc(it.Needs, func(need Grant) bool { return !g.Has(it.ID, need) })
}

// CoversAny reports whether any item would run.
func (g Grants) CoversAny(p *Plan) bool { return p.Any(g.Covers) }

// Subtract returns the plan with the grants in g removed from each item's Needs, without modifying p. Callers use the
// result to list the missing approvals.
func (g Grants) Subtract(p *Plan) *Plan {
	if len(g) == 0 {
		return p
	}
	open := *p
	open.Items = slices.Clone(p.Items)
	for _, it := range lists.Where(open.Items, (*Item).CanRun) {
		it.Needs = lists.Filter(it.Needs, func(need Grant) bool { return !g.Has(it.ID, need) })
	}
	return &open
}

// OnlyLetsGo reports whether a destroy or rollback would only stop managing its retained resources, and delete nothing.
// That is the case if the plan has both retained resources and deletes, and none of the deletes is approved.
func (p *Plan) OnlyLetsGo(approved []*Item) bool {
	deletes := func(it *Item) bool { return it.Action == action.Delete && len(it.Calls) > 0 }
	retains := func(it *Item) bool { return it.Action == action.Retain || it.IsRetainedUntilParentGoes() }
	noDeleteApproved := p.Any(deletes) && !slices.ContainsFunc(approved, deletes)
	onlyRemoves := !p.HasTemplate() && !p.Any(func(it *Item) bool { return !it.Removal }) // A merged plan has no template.
	return onlyRemoves && p.Any(retains) && noDeleteApproved
}

// Approvals converts the grants to the per-item approvals of a run. It includes grants that the plan does not need,
// because the run may turn out to need them.
func (g Grants) Approvals(p *Plan) []Approval {
	out := make([]Approval, 0, len(g))
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() || (it.Action == action.Noop && len(g[it.ID]) > 0) {
			//seed:pass-approvals
			out = append(out, Approval{ID: it.ID, Gen: it.Gen, Grants: g[it.ID]})
		}
	}
	return out
}

// FinishReplacements grants the delete of an old generation if the resource's replacement is approved. So
// --allow-replace also finishes a replacement that an earlier run started.
func (g Grants) FinishReplacements(p *Plan) {
	remover := sync.OnceValue(p.Remover)
	for _, it := range g.Lacking(p, GrantDelete) {
		if hasSuccessor := remover()(record.Ref{ID: it.ID}) != nil; hasSuccessor && g.Has(it.ID, GrantReplace) {
			//seed:finish-replacement
			g.Give(it.ID, GrantDelete)
		}
	}
}

// MissingFlags returns the flags, ready to paste, that would let the rest of a plan run. It leaves out --yes, and the
// approval of a hold.
func (g Grants) MissingFlags(p *Plan) string {
	values := map[string][]string{}
	var beyondPatterns []string // the values of --allow-delete that '*' does not cover
	namer := sync.OnceValue(p.namer)
	for _, it := range lists.Where(p.Items, (*Item).CanRun) {
		for _, grant := range it.missing(g[it.ID]) {
			rest := strings.TrimPrefix(it.Approval(grant)[1], it.ID)
			value := command.Quote(namer().word(it, grant) + rest)
			values[grant.Flag()] = append(values[grant.Flag()], value)
			if grant == GrantDelete && it.ConsentFor(grant, ByFlags) > Pattern {
				beyondPatterns = append(beyondPatterns, value)
			}
		}
	}
	var repeated, joined []string
	for _, flag := range slices.Sorted(maps.Keys(values)) {
		switch ids := slices.Compact(slices.Sorted(slices.Values(values[flag]))); {
		case flag == GrantDelete.Flag() && len(ids) > maxNamedDeletes && !p.Any((*Item).IsSuspectedMove):
			joined = append(joined, flag, strings.Join(append([]string{command.Quote("*")}, lists.Unique(beyondPatterns)...), ","))
		case strings.HasPrefix(flag, "--allow-"):
			joined = append(joined, flag, strings.Join(ids, ","))
		default:
			repeated = append(repeated, command.Each(flag, ids)...)
		}
	}
	return strings.Join(append(repeated, joined...), " ")
}

// maxNamedDeletes is the most resources that MissingFlags lists for --allow-delete. For more, it suggests '*'.
const maxNamedDeletes = 10
