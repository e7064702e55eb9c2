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

// ApprovedItem holds the approvals for one item of a plan. The plan must have an item with that ID and Gen.
type ApprovedItem struct {
	ID        string
	Gen       int
	Approvals []Approval
}

// Approvals holds what the user has allowed, by logical ID. Each list is sorted and never changed in place, so it can be
// shared.
type Approvals map[string][]Approval

// ApprovalsOf is the reverse of Approvals.Items.
func ApprovalsOf(items []ApprovedItem) Approvals {
	given := make(Approvals, len(items))
	for _, a := range items {
		given.Give(a.ID, a.Approvals...)
	}
	return given
}

// Give adds approvals for one resource.
func (given Approvals) Give(id string, approvals ...Approval) {
	if len(approvals) == 0 {
		return
	}
	all := slices.Concat(given[id], approvals)
	slices.Sort(all)
	given[id] = slices.Compact(all)
}

// Has reports whether a resource has an approval.
func (given Approvals) Has(id string, approval Approval) bool {
	return slices.Contains(given[id], approval)
}

// GiveAll adds an approval for every item that can use it.
func (given Approvals) GiveAll(p *Plan, approval Approval) {
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() && it.MayUse(approval) {
			given.Give(it.ID, approval)
		}
	}
}

// GiveImplied adds the approvals that need no answer of their own in a channel, such as those of --yes.
func (given Approvals) GiveImplied(p *Plan, c Channel) {
	isImplied := func(it *Item, approval Approval) bool { return it.ConsentFor(approval, c) == Implied }
	given.giveWhere(p, []Approval{ApprovalChange, ApprovalDelete, ApprovalReplace, ApprovalDeleteFirst}, isImplied)
}

// giveWhere adds each of some approvals to the resources that can use it, and for which approves is true. An approval applies
// to every generation of a logical ID, so approves must be true for all that can use the approval.
func (given Approvals) giveWhere(p *Plan, approvals []Approval, approves func(*Item, Approval) bool) {
	for _, approval := range approvals {
		users := lists.Where(p.Items, func(it *Item) bool { return it.CanRun() && it.MayUse(approval) })
		withheld := map[string]bool{}
		for _, it := range users {
			if !approves(it, approval) {
				withheld[it.ID] = true
			}
		}
		for _, it := range users {
			if !withheld[it.ID] {
				given.Give(it.ID, approval)
			}
		}
	}
}

// Lacking returns the runnable items that still need an approval.
func (given Approvals) Lacking(p *Plan, approval Approval) []*Item {
	var out []*Item
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() && slices.Contains(it.Needs, approval) && !given.Has(it.ID, approval) {
			out = append(out, it)
		}
	}
	return out
}

// Covers reports whether an item can run and has every approval it needs.
func (given Approvals) Covers(it *Item) bool {
	return it.CanRun() && !slices.ContainsFunc(it.Needs, func(need Approval) bool { return !given.Has(it.ID, need) })
}

// CoversAny reports whether any item would run.
func (given Approvals) CoversAny(p *Plan) bool { return p.Any(given.Covers) }

// Subtract returns the plan with the given approvals removed from each item's Needs, without modifying p. Callers use the
// result to list the missing approvals.
func (given Approvals) Subtract(p *Plan) *Plan {
	if len(given) == 0 {
		return p
	}
	open := *p
	open.Items = slices.Clone(p.Items)
	for _, it := range lists.Where(open.Items, (*Item).CanRun) {
		it.Needs = lists.Filter(it.Needs, func(need Approval) bool { return !given.Has(it.ID, need) })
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

// Items lists the approvals by item, for a run. It includes approvals that the plan does not need,
// because the run may turn out to need them.
func (given Approvals) Items(p *Plan) []ApprovedItem {
	out := make([]ApprovedItem, 0, len(given))
	for i := range p.Items {
		if it := &p.Items[i]; it.CanRun() || (it.Action == action.Noop && len(given[it.ID]) > 0) {
			//seed:pass-approvals
			out = append(out, ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: given[it.ID]})
		}
	}
	return out
}

// FinishReplacements approves the delete of an old generation if the resource's replacement is approved. So
// --allow-replace also finishes a replacement that an earlier run started.
func (given Approvals) FinishReplacements(p *Plan) {
	remover := sync.OnceValue(p.Remover)
	for _, it := range given.Lacking(p, ApprovalDelete) {
		if hasSuccessor := remover()(record.Ref{ID: it.ID}) != nil; hasSuccessor && given.Has(it.ID, ApprovalReplace) {
			//seed:finish-replacement
			given.Give(it.ID, ApprovalDelete)
		}
	}
}

// MissingFlags returns the flags, ready to paste, that would let the rest of a plan run. It leaves out --yes, and the
// approval of a hold.
func (given Approvals) MissingFlags(p *Plan) string {
	values := map[string][]string{}
	var beyondPatterns []string // the values of --allow-delete that '*' does not cover
	namer := sync.OnceValue(p.namer)
	for _, it := range lists.Where(p.Items, (*Item).CanRun) {
		for _, approval := range it.missing(given[it.ID]) {
			rest := strings.TrimPrefix(it.FlagsFor(approval)[1], it.ID)
			value := command.Quote(namer().word(it, approval) + rest)
			values[approval.Flag()] = append(values[approval.Flag()], value)
			if approval == ApprovalDelete && it.ConsentFor(approval, ByFlags) > Pattern {
				beyondPatterns = append(beyondPatterns, value)
			}
		}
	}
	var repeated, joined []string
	for _, flag := range slices.Sorted(maps.Keys(values)) {
		switch ids := slices.Compact(slices.Sorted(slices.Values(values[flag]))); {
		case flag == ApprovalDelete.Flag() && len(ids) > maxNamedDeletes && !p.Any((*Item).IsSuspectedMove):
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
