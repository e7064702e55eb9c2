package plan

import (
	"cmp"
	"slices"

	"reclaim/engine/model/names"
	"reclaim/engine/support/lists"
)

// This file lets one name approve the parts of a construct that a plan removes as a whole (S25). For example, a release
// drops Reports, which has a topic, two log groups and a table:
//
//	--allow-delete Reports --allow-data-loss Reports,Reports/Table
//
// Of data, the construct's name covers only logs, so that no name can hide a table.

// unfiltered returns the plan of which p is a part, or else p. Only that plan shows whether a construct keeps a resource.
func (p *Plan) unfiltered() *Plan { return cmp.Or(p.whole, p) }

// RemovedConstructs maps the path of each construct or nested stack that the plan removes as a whole to its items. It
// omits a construct that consists of one resource.
func (p *Plan) RemovedConstructs() map[string][]*Item {
	whole := p.unfiltered()
	if !whole.Any(func(it *Item) bool { return it.Removal }) {
		return nil
	}
	table := whole.Names()
	removed := map[string][]*Item{}
	for i := range whole.Items {
		it := &whole.Items[i]
		for path := table.Path(it.ID); path != ""; path = names.Parent(path) {
			removed[path] = append(removed[path], it)
		}
	}
	for path, items := range removed {
		stays := slices.ContainsFunc(items, func(it *Item) bool { return !it.Removal })
		hasParts := slices.ContainsFunc(items, func(it *Item) bool { return table.Path(it.ID) != path })
		isLogicalID := slices.ContainsFunc(items, func(it *Item) bool { return it.ID == path }) // It means only its resource.
		if stays || !hasParts || isLogicalID {
			delete(removed, path)
		}
	}
	return removed
}

// A namer chooses the words for a plan's items in suggested flags.
type namer struct {
	table   *names.Table
	removed map[string][]*Item // see RemovedConstructs
	open    Approvals          // what the items of the plan need
}

func (p *Plan) namer() *namer {
	n := &namer{table: p.unfiltered().Names(), removed: p.RemovedConstructs(), open: Approvals{}}
	for _, it := range lists.Where(p.Items, (*Item).CanRun) {
		n.open.Give(it.ID, it.Needs...)
	}
	return n
}

// word returns the value of the flag that gives an item an approval: the outermost removed construct that approves it, or
// else its name. A suggestion for a part of a plan must not approve the rest, so it may have to use the logical ID.
func (n *namer) word(it *Item, approval Approval) string {
	word := n.table.Typed(it.ID)
	if approval != ApprovalDelete && approval != ApprovalDataLoss {
		return word
	}
	if n.approvesMore(word, approval) {
		word = it.ID
	}
	if !it.ConstructGives(approval) {
		return word
	}
	for path := n.table.Path(it.ID); path != ""; path = names.Parent(path) {
		covered := lists.Filter(n.removed[path], func(part *Item) bool { return part.ConstructGives(approval) })
		if len(covered) > 1 && names.IsPlain(path) && !n.approvesMore(path, approval) {
			word = path
		}
	}
	return word
}

// approvesMore reports whether a construct's name would give an approval to an item that the plan has been filtered to omit.
func (n *namer) approvesMore(path string, approval Approval) bool {
	return slices.ContainsFunc(n.removed[path], func(part *Item) bool {
		return part.ConstructGives(approval) && !part.YesGives(approval) && !n.open.Has(part.ID, approval)
	})
}

// ConstructGives reports whether the item needs an approval, and the name of a removed construct that contains it gives that.
func (i *Item) ConstructGives(approval Approval) bool {
	return slices.Contains(i.Needs, approval) && i.ConsentFor(approval, ByFlags) <= Construct
}
