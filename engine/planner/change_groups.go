package planner

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file groups the changes that must run together or not at all (S61). For example, a function and its policy both
// switch from the table Old to the table New. If only the policy's change ran, the function would lose access to its
// table. Both changes "leave" Old, so they get the same Item.Group. Start at groupChanges.

// groupChanges groups the changes that stop using the same object. Groups that share a change are merged.
func (m *maker) groupChanges() {
	items := m.plan.Items
	// leavers maps each object to the changes that stop using it, and leaves is the reverse.
	leavers := map[record.Ref][]*plan.Item{}
	leaves := map[*plan.Item][]record.Ref{}
	outdated := m.outdatedImports()
	wholeOf := m.removedWholes(items)
	for i := range items {
		it := &items[i]
		left := lists.Unique(lists.Map(m.leftBy(it), wholeOf))
		for _, ref := range slices.Concat(left, importsLeftBy(it, outdated)) {
			leavers[ref] = append(leavers[ref], it)
			leaves[it] = append(leaves[it], ref)
		}
	}
	var join func(it *plan.Item, group string)
	join = func(it *plan.Item, group string) {
		for _, ref := range leaves[it] {
			members := leavers[ref]
			delete(leavers, ref)
			if len(members) < 2 {
				continue
			}
			for _, member := range members {
				member.Group = group
				join(member, group)
			}
		}
	}
	for i := range items {
		//seed:group
		join(&items[i], items[i].ID)
	}
}

// removedWholes returns a function that maps removed objects which depend on each other to one representative. Any
// other object maps to itself.
//
// For example, a subnet, its route table and their association form one unit. If only a VPC endpoint left the route
// table, a function that is still in the subnet would lose access to the endpoint.
func (m *maker) removedWholes(items []plan.Item) func(record.Ref) record.Ref {
	removed := map[record.Ref]bool{}
	for i := range items {
		if items[i].Removal {
			removed[items[i].Ref()] = true
		}
	}
	partOf := map[record.Ref]record.Ref{}
	wholeOf := func(ref record.Ref) record.Ref {
		for {
			larger, isPart := partOf[ref]
			if !isPart {
				return ref
			}
			ref = larger
		}
	}
	for ref := range removed {
		s := m.subjects[ref]
		if s == nil {
			continue
		}
		for _, used := range s.Record.DependsOn {
			if removed[used] && wholeOf(ref) != wholeOf(used) {
				partOf[wholeOf(ref)] = wholeOf(used)
			}
		}
	}
	return wholeOf
}

// leftBy returns the objects that a change stops using, or that it deletes first.
func (m *maker) leftBy(it *plan.Item) []record.Ref {
	if it.Removal {
		return nil
	}
	left := slices.Clone(it.DeletesFirst)
	s := m.subjects[it.Ref()]
	onlyRecords := it.Action == action.Update && !slices.ContainsFunc(it.Fields, diff.Field.Changes)
	if s == nil || onlyRecords || it.Action == action.Create {
		return left
	}
	if it.Order == plan.DeleteFirst {
		left = append(left, s.Record.Ref())
	}
	isShared := func(used record.Ref) bool {
		p, isKnown := m.env.Cloud.Provider(m.state.Generation(used).Type)
		return !isKnown || !p.Schema().CopiedByUsers
	}
	return lists.Unique(slices.Concat(left, lists.Filter(m.leftDependencies(it), isShared)))
}

// leftDependencies returns the existing objects that a resource was deployed with, and that it no longer refers to.
func (m *maker) leftDependencies(it *plan.Item) []record.Ref {
	s := m.subjects[it.Ref()]
	if s == nil {
		return nil
	}
	return lists.Filter(s.Record.DependsOn, func(used record.Ref) bool {
		gone := !m.state.Has(used) || (m.inTemplate(used.ID) && m.items[used.ID].Action == action.Create)
		return !gone && !slices.Contains(s.Refs, used)
	})
}

// outdatedImports returns the values from other stacks that the stack was deployed with, but that this plan no longer
// uses.
func (m *maker) outdatedImports() []resource.Answered {
	before, _ := record.UsedApart(m.runs)
	if len(before) == 0 {
		return nil
	}
	now := basis(m.env, m.graph).Answers
	return lists.Filter(before, func(a resource.Answered) bool { return a.IsFromStack() && !hasValue(now, a.Value) })
}

func hasValue(answers []resource.Answered, v value.Value) bool {
	return slices.ContainsFunc(answers, func(a resource.Answered) bool { return value.Equal(a.Value, v) })
}

// importsLeftBy is like leftBy, for objects in other stacks. It identifies each object by its name, so that its ARN and
// its URL are treated as the same object.
func importsLeftBy(it *plan.Item, outdated []resource.Answered) (left []record.Ref) {
	for _, a := range importsDroppedBy(it, outdated) {
		left = append(left, record.Ref{ID: plan.Qualified(a.From, state.OwnName(a.Value.Reveal()))})
	}
	return lists.Unique(left)
}

// importsDroppedBy returns the outdated imports that occur in the recorded values of an item's changed fields.
func importsDroppedBy(it *plan.Item, outdated []resource.Answered) []resource.Answered {
	return lists.Filter(outdated, func(a resource.Answered) bool {
		dropsIt := func(f diff.Field) bool {
			return f.Changes() && state.Identifiers{a.Value.Reveal()}.InDependent(f.Recorded)
		}
		return !it.Removal && slices.ContainsFunc(it.Fields, dropsIt)
	})
}

// mayLackApproval reports whether a run with --yes may leave an item out. In a deploy, that includes the removals which
// --yes usually approves, because the user's settings and checkout can withhold them.
func (m *maker) mayLackApproval(it *plan.Item) bool {
	if m.back != nil {
		return !it.NeedsOnlyYes()
	}
	return !it.IsOrdinary()
}

// noteGroups explains each group in which a change waits only because it is a member.
func (m *maker) noteGroups() {
	p := m.plan
	members := lists.Where(p.Items, func(it *plan.Item) bool {
		return it.Group != "" && it.Action != action.Noop && len(it.LooksMoved) == 0 && it.PublishesFor() == ""
	})
	if len(members) == 0 {
		return
	}
	held := p.HeldBack((*plan.Item).NeedsOnlyYes)
	for _, group := range lists.GroupBy(members, func(it *plan.Item) string { return it.Group }) {
		ids := lists.Map(group, func(it *plan.Item) string { return it.ID })
		waitsAsMember := func(it *plan.Item) bool {
			return slices.Contains(ids, held[it]) && !slices.Contains(it.RunsAfter(), held[it])
		}
		if slices.ContainsFunc(group, waitsAsMember) {
			p.Note(words.ChangeTogether.With(words.Some(ids, maxNamed)))
		}
	}
}

// maxNamed is the maximum number of names that a message lists.
const maxNamed = 10
