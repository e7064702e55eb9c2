package order

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file groups the changes that must run together or not at all (S61). For example, a function and its policy both
// switch from the table Old to the table New. If only the policy's change ran, the function would lose access to its
// table. Both changes "leave" Old, so they get the same Item.Group. Start at GroupChanges.

// GroupChanges groups the changes that stop using the same object. Groups that share a change are merged.
func GroupChanges(d *pass.Draft) {
	items := d.Plan.Items
	// leavers maps each object to the changes that stop using it, and leaves is the reverse.
	leavers := map[record.Ref][]*plan.Item{}
	leaves := map[*plan.Item][]record.Ref{}
	outdated := outdatedImports(d)
	wholeOf := removedWholes(d, items)
	for i := range items {
		it := &items[i]
		left := lists.Unique(lists.Map(leftBy(d, it), wholeOf))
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
func removedWholes(d *pass.Draft, items []plan.Item) func(record.Ref) record.Ref {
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
		s := d.Subjects[ref]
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
func leftBy(d *pass.Draft, it *plan.Item) []record.Ref {
	if it.Removal {
		return nil
	}
	left := slices.Clone(it.DeletesFirst)
	s := d.Subjects[it.Ref()]
	onlyRecords := it.Action == action.Update && !slices.ContainsFunc(it.Fields, diff.Field.Changes)
	if s == nil || onlyRecords || it.Action == action.Create {
		return left
	}
	if it.Order == plan.DeleteFirst {
		left = append(left, s.Record.Ref())
	}
	isShared := func(used record.Ref) bool {
		p, isKnown := d.Env.Cloud.Provider(d.State.Generation(used).Type)
		return !isKnown || !p.Schema().CopiedByUsers
	}
	return lists.Unique(slices.Concat(left, lists.Filter(leftDependencies(d, it), isShared)))
}

// leftDependencies returns the existing objects that a resource was deployed with, and that it no longer refers to.
func leftDependencies(d *pass.Draft, it *plan.Item) []record.Ref {
	s := d.Subjects[it.Ref()]
	if s == nil {
		return nil
	}
	return lists.Filter(s.Record.DependsOn, func(used record.Ref) bool {
		gone := !d.State.Has(used) || (d.InTemplate(used.ID) && d.Decided[used.ID].Action == action.Create)
		return !gone && !slices.Contains(s.Refs, used)
	})
}

// outdatedImports returns the values from other stacks that the stack was deployed with, but that this plan no longer
// uses.
func outdatedImports(d *pass.Draft) []resource.Answered {
	before, _ := record.UsedApart(d.Runs)
	if len(before) == 0 {
		return nil
	}
	now := pass.BasisOf(d.Env, d.Graph).Answers
	return lists.Filter(before, func(a resource.Answered) bool { return a.IsFromStack() && !pass.HasValue(now, a.Value) })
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
func mayLackApproval(d *pass.Draft, it *plan.Item) bool {
	if d.RestoresTemplate() {
		return !d.NeedsOnlyYes(it)
	}
	return !it.IsOrdinary()
}
