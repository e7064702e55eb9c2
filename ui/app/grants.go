package app

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/command"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/ui/text"
)

// Grants holds what the user has allowed, by logical ID.
type Grants map[string]map[plan.Grant]bool

func grantsOf(approvals []deploy.Approval) Grants {
	g := Grants{}
	for _, a := range approvals {
		g.Give(a.ID, a.Grants...)
	}
	return g
}

// Give adds grants for one resource.
func (g Grants) Give(id string, grants ...plan.Grant) {
	if g[id] == nil {
		g[id] = map[plan.Grant]bool{}
	}
	for _, grant := range grants {
		g[id][grant] = true
	}
}

// GiveAll adds a grant for every item that needs it.
func (g Grants) GiveAll(p *plan.Plan, grant plan.Grant) {
	for _, it := range g.Lacking(p, grant) {
		g.Give(it.ID, grant)
	}
}

// Lacking returns the runnable items that still need a grant.
func (g Grants) Lacking(p *plan.Plan, grant plan.Grant) []*plan.Item {
	var out []*plan.Item
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() && slices.Contains(it.Needs, grant) && !g[it.ID][grant] {
			out = append(out, it)
		}
	}
	return out
}

// Covers reports whether an item can run and has every grant it needs.
func (g Grants) Covers(it *plan.Item) bool {
	return it.CanRun() && !slices.ContainsFunc(it.Needs, func(need plan.Grant) bool { return !g[it.ID][need] })
}

// CoversAny reports whether any item would run.
func (g Grants) CoversAny(p *plan.Plan) bool { return anyItem(p, g.Covers) }

// OnlyLetsGo reports whether a destroy would drop its retained resources although none of its deletes is approved.
func (g Grants) OnlyLetsGo(p *plan.Plan) bool {
	deletes := func(it *plan.Item) bool { return it.Action == plan.Delete && len(it.Calls) > 0 }
	return p.Verb == plan.VerbDestroy && anyItem(p, deletes) && anyItem(p, func(it *plan.Item) bool { return it.Action == plan.Retain }) &&
		!anyItem(p, func(it *plan.Item) bool { return deletes(it) && g.Covers(it) })
}

// Usable returns the grants that an item needs, or may turn out to need during the run.
func Usable(it *plan.Item) []plan.Grant {
	if !it.MayBeReplaced() {
		return it.Needs
	}
	return append(slices.Clone(it.Needs), plan.GrantReplace, plan.GrantDeleteFirst, plan.GrantDataLoss, plan.GrantPresumed)
}

// Approvals converts the grants for Apply.
func (g Grants) Approvals(p *plan.Plan) []deploy.Approval {
	var out []deploy.Approval
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() {
			given := slices.DeleteFunc(slices.Clone(Usable(it)), func(need plan.Grant) bool { return !g[it.ID][need] })
			out = append(out, deploy.Approval{ID: it.ID, Gen: it.Gen, Grants: given})
		}
	}
	return out
}

// MissingFlags returns the flags, ready to paste, that would let the rest of a plan run. It leaves out --yes.
func (g Grants) MissingFlags(p *plan.Plan) string {
	var flags []string
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() {
			flags = append(flags, text.NeedFlags(it, g[it.ID])...)
		}
	}
	return joinFlags(flags)
}

// joinFlags merges the IDs of each --allow-* flag. A long list of deletions becomes '*'.
func joinFlags(flags []string) string {
	slices.Sort(flags)
	var out []string
	ids := map[string][]string{}
	for _, f := range slices.Compact(flags) {
		if name, id, _ := strings.Cut(f, " "); strings.HasPrefix(name, "--allow-") {
			ids[name] = append(ids[name], id)
		} else {
			out = append(out, f)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(ids)) {
		list := strings.Join(ids[name], ",") // each ID is already quoted
		if name == "--allow-delete" && len(ids[name]) > maxListed {
			list = command.Quote("*")
		}
		out = append(out, name+" "+list)
	}
	return strings.Join(out, " ")
}
