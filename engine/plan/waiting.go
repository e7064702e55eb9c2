package plan

import (
	"cmp"
	"slices"
	"sync"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Ref returns the item's logical ID and generation. For a replacement, that is the new generation.
func (i *Item) Ref() record.Ref { return record.Ref{ID: i.ID, Gen: i.Gen} }

// RunsAfter returns the resources whose changes must succeed before the item starts.
func (i *Item) RunsAfter() []string {
	if len(i.After) == 0 {
		return i.DependsOn
	}
	return slices.Concat(i.DependsOn, i.After)
}

// BringsNew reports whether the item adds a physical resource to the stack, or would if it were not blocked.
func (i *Item) BringsNew() bool {
	switch {
	case i.Removal:
		return false
	case i.Action == action.Blocked:
		exists := i.Status == record.Created || i.Status == record.Updating
		return !exists || i.Order != ""
	}
	return i.Action != action.Update && i.Action != action.Noop
}

// DelaysDeletes reports whether the plan's deletes must wait if this item does not run. That holds for a new object,
// which may be the successor of any deleted resource (S60). It also holds for an unguarded change, because the previous
// release stays in service and may still use those resources (S78).
func (i *Item) DelaysDeletes() bool {
	return i.BringsNew() || slices.Contains(i.Needs, ApprovalUnguarded)
}

// EarlyDeletes finds the items whose old object is deleted before the final clean-up. It maps each to the item that
// requires the early delete, which may be the same item. Item.Order is not enough to tell: a subnet that is replaced by
// creating first is still deleted early if another subnet needs its CIDR range.
func (p *Plan) EarlyDeletes() map[*Item]*Item {
	neededBy := map[*Item]*Item{}
	remover := p.Remover()
	for i := range p.Items {
		it := &p.Items[i]
		if it.Order == DeleteFirst && neededBy[it] == nil {
			neededBy[it] = it
		}
		for _, ref := range it.DeletesFirst {
			if holder := remover(ref); holder != nil && it.CanRun() {
				neededBy[holder] = it
			}
		}
	}
	return neededBy
}

// Remover returns a function that finds the item that removes a generation. If the generation has no removal item, the
// function returns the template's item for that logical ID, such as a replacement.
func (p *Plan) Remover() func(record.Ref) *Item {
	removals := map[record.Ref]*Item{}
	wanted := make(map[string]*Item, len(p.Items))
	for i := range p.Items {
		if it := &p.Items[i]; it.Removal {
			removals[it.Ref()] = it
		} else {
			wanted[it.ID] = it
		}
	}
	return func(ref record.Ref) *Item {
		if it := removals[ref]; it != nil {
			return it
		}
		return wanted[ref.ID]
	}
}

// Waiting returns the approved items of a deploy that must not run yet, each mapped to the logical ID that it waits
// for.
//
// A blocked or unapproved item delays its dependents, the rest of its Group, and the resources that exist only to
// support it. It may also delay deletes; see DelaysDeletes.
func (p *Plan) Waiting(approved func(*Item) bool) map[*Item]string {
	return p.waitingFor(p.leftOut(approved), approved)
}

// leftOut returns the changes that are blocked or not approved, in the plan's order.
func (p *Plan) leftOut(approved func(*Item) bool) []*Item {
	return lists.Where(p.Items, func(it *Item) bool { return it.Action != action.Noop && !(it.CanRun() && approved(it)) })
}

func (p *Plan) waitingFor(leftOut []*Item, approved func(*Item) bool) map[*Item]string {
	runs := func(it *Item) bool { return it.CanRun() && approved(it) }
	stopped := lists.Filter(leftOut, func(it *Item) bool { return !it.MayStayInPlace() })
	if len(stopped) == 0 || !p.HasTemplate() {
		return nil
	}
	waiting := map[*Item]string{}
	ties := p.ties()
	hold := func(it *Item, by string) {
		if runs(it) && waiting[it] == "" {
			waiting[it] = by
			stopped = append(stopped, it)
		}
	}
	// A stopped item delays the items that wait for it. Those items are appended to stopped, so that the loop also
	// delays their waiters.
	for i := 0; i < len(stopped); i++ {
		cause := stopped[i]
		by := cause.ID
		if cause.PublishesFor() != "" { // No row has its name.
			by = cmp.Or(waiting[cause], by)
		}
		for _, it := range slices.Concat(ties.waiters[cause], ties.groups[cause.Group]) {
			if !it.Passes(cause) {
				hold(it, by)
			}
		}
		delete(ties.groups, cause.Group)
		if cause.DelaysDeletes() {
			for _, it := range ties.needDeletes {
				hold(it, cause.ID)
			}
			ties.needDeletes = nil
		}
	}
	starts := func(it *Item) bool { return runs(it) && waiting[it] == "" }
	if i := slices.IndexFunc(stopped, (*Item).DelaysDeletes); i >= 0 {
		for _, it := range ties.lastDeletes(starts) {
			if runs(it) {
				waiting[it] = stopped[i].ID
			}
		}
	}
	ties.waitForRoutes(stopped, starts, waiting)
	// What --yes deletes is superseded only once the other changes that --yes approves are made too. If the user unticks
	// the rollback of a function, its code may still need the policy that its release has added (S25).
	implied := lists.Filter(ties.lastDeletes(starts), func(it *Item) bool { return it.Marks.ImpliedByYes && starts(it) })
	if len(implied) == 0 {
		return waiting
	}
	if declined := p.firstDeclined(stopped, approved); declined != nil {
		for _, it := range implied {
			waiting[it] = declined.ID
		}
	}
	return waiting
}

// firstDeclined returns a stopped change that --yes would have made, or nil. A change that would wait anyway does not
// count, because the terminal UI does not approve a waiting row.
func (p *Plan) firstDeclined(stopped []*Item, approved func(*Item) bool) *Item {
	isUnticked := func(it *Item) bool { return !it.Removal && it.NeedsOnlyYes() && !approved(it) }
	unticked := lists.Filter(stopped, isUnticked)
	if len(unticked) == 0 {
		return nil
	}
	waiting := p.Waiting(func(it *Item) bool { return approved(it) || isUnticked(it) })
	return cmp.Or(lists.Filter(unticked, func(it *Item) bool { return waiting[it] == "" })...)
}

// ties indexes the relationships through which one item can delay another.
type ties struct {
	waiters    map[*Item][]*Item  // for each item, the items that cannot run without it
	groups     map[string][]*Item // for each group, its members
	removals   []*Item
	deletedFor map[record.Ref][]*Item // for each generation, the items that need it deleted first
	// needDeletes has the recreated resources that must not run if the deletes are delayed; see Item.Succeeds.
	needDeletes []*Item
}

// ties builds the index in a single pass over the items, because the terminal UI calls it often.
func (p *Plan) ties() ties {
	t := ties{waiters: map[*Item][]*Item{}, groups: map[string][]*Item{}, deletedFor: map[record.Ref][]*Item{}}
	remover := sync.OnceValue(p.Remover)
	waitsFor := func(it *Item, ref record.Ref) {
		needed := remover()(ref)
		t.waiters[needed] = append(t.waiters[needed], it)
	}
	for i := range p.Items {
		it := &p.Items[i]
		for _, ref := range it.DeletesFirst {
			t.deletedFor[ref] = append(t.deletedFor[ref], it)
		}
		if it.Removal {
			t.removals = append(t.removals, it)
			continue
		}
		for _, id := range it.RunsAfter() {
			waitsFor(it, record.Ref{ID: id})
		}
		awaited := it.Succeeds
		if !p.MayKeepRoutes(it) {
			awaited = slices.Concat(it.DeletesFirst, awaited)
		}
		for _, ref := range awaited {
			waitsFor(it, ref)
		}
		if len(it.Succeeds) > 0 && it.MayCreateAgain() {
			t.needDeletes = append(t.needDeletes, it)
		}
		if it.Group != "" {
			t.groups[it.Group] = append(t.groups[it.Group], it)
		}
		if it.Serves != "" {
			waitsFor(it, record.Ref{ID: it.Serves})
		}
	}
	return t
}

// lastDeletes returns the removals that run at the end of a deploy. starts reports whether an item will run. A removal
// that such an item needs first (Item.DeletesFirst) runs early, and is omitted.
func (t ties) lastDeletes(starts func(*Item) bool) []*Item {
	return lists.Filter(t.removals, func(it *Item) bool { return !slices.ContainsFunc(t.deletedFor[it.Ref()], starts) })
}

// WhyWaiting explains why item i waits. by is the logical ID that Waiting returned for the item.
func (p *Plan) WhyWaiting(i *Item, by string) words.Message {
	succeeds := slices.ContainsFunc(i.Succeeds, func(ref record.Ref) bool { return ref.ID == by })
	switch {
	case i.IsPart() && i.Serves == by:
		return words.PartStays.With(by)
	case i.Removal && p.Any(func(it *Item) bool { return it.ID == by && it.RemovesRoute() }):
		return words.RunRouteStays.With(by)
	case i.Removal && i.MovesTo.ID == "":
		return words.RunDeletesComeLast.With(by)
	case succeeds && i.MayCreateAgain():
		return words.RollbackAwaitsDelete.With(by)
	case succeeds && p.Any(func(it *Item) bool { return it.ID == by && it.Forbidden() }):
		return words.RunAwaitsGuarded.With(by)
	case succeeds && p.Any(func(it *Item) bool { return it.ID == by && it.Action == action.Blocked }): // No approval would help.
		return words.RunAwaitsBlocked.With(by)
	case succeeds:
		return words.RunAwaitsData.With(by)
	case slices.ContainsFunc(i.LooksMoved, func(s Suggestion) bool { return s.From.ID == by }):
		return words.RunAwaitsRename.With(by)
	case i.Serves == by && i.BringsNew():
		return words.RunFollowsData.With(by)
	case i.Serves == by:
		return words.RunOnlyServes.With(by)
	case i.Group != "" && !slices.Contains(i.RunsAfter(), by):
		return words.RunWaitsWith.With(by)
	}
	return words.RunWaitsFor.With(by)
}
