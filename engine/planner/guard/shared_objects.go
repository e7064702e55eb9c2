package guard

import (
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file corrects what a plan reports about a "shared member": an object that several resources may declare (S81).
// For example, the user moves an SSH rule from a security group's SecurityGroupIngress list into an
// AWS::EC2::SecurityGroupIngress. The group's item drops the rule, but the rule stays in AWS, so the plan must not say
// that port 22 closes. The new resource is the rule's "successor", and a deployed resource that also declares it is a
// "keeper".

// SettleSharedMembers calls settleShared for each item.
func SettleSharedMembers(d *pass.Draft) {
	for i := range d.Plan.Items {
		settleShared(d, &d.Plan.Items[i], d.Plan.Items)
	}
}

// settleShared keeps an item from reporting that it removes a member which another resource still declares. If several
// stacks drop the member in one deploy, the last one reports the removal, because only it sees all the plans.
func settleShared(d *pass.Draft, it *plan.Item, items []plan.Item) {
	s := d.Subjects[it.Ref()]
	if s == nil {
		return
	}
	itemsOf := d.ItemsByStack(items)
	var successors []string
	for _, member := range it.Leaves {
		if successor := s.SuccessorOfMember(member, items); successor != "" {
			successors = append(successors, successor)
		} else if !s.Stays(member, itemsOf) {
			continue
		}
		for _, keeper := range s.Keepers(member) {
			it.LeavesTo = append(it.LeavesTo, keeper.Stack.Name)
		}
		alone := exposure.Resource{ID: it.ID, Aliases: d.Aliases(it.ID, s.DependsOn), Old: s.Declaring(member)}
		kept := exposure.Compare(s.Provider.Schema().Exposure, alone)
		for i := range it.Access {
			if slices.ContainsFunc(kept, it.Access[i].SameAs) {
				it.Access[i].Effect = exposure.Same
			}
		}
	}
	if d.Rollback != nil && onlyKeepsForBlocked(*s, it, items) { // Otherwise the rollback would seem to have work left, however often it ran.
		it.Action = action.Noop
		it.Calls = nil
		it.Fields = nil
		it.Leaves = nil
		it.Marks = plan.Marks{}
		it.Explain()
	}
	if len(successors) > 0 {
		it.Also(words.StaysForSuccessors.With(strings.Join(successors, ", ")))
	}
}

// onlyKeepsForBlocked reports whether an update is complete, except for removing members that blocked items are to take
// over. It takes the subject by value because it modifies the subject.
func onlyKeepsForBlocked(s decide.Subject, it *plan.Item, items []plan.Item) bool {
	if it.Action != action.Update || len(it.Leaves) == 0 || s.Record.Status != record.Created {
		return false
	}
	isDeployed := value.Equal(value.OfMap(s.Record.Params), value.OfMap(s.Sealer.SealMap(s.Desired)))
	blocked := lists.Filter(items, func(other plan.Item) bool { return other.Action == action.Blocked })
	holds := s.KeepForSuccessors(blocked)
	return isDeployed && holds && len(decide.Decide(&s).Calls) == 0
}
