package release

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file finds the re-created resources that another stack's rollback depends on. For example, a release deleted a
// queue in the stack data, and api's earlier template imports that queue's ARN. api can be rolled back only after
// data's rollback has created the queue again.

// RecreatedIn returns the resources that a plan creates again, and that another stack's value refers to.
func RecreatedIn(p *plan.Plan, v value.Value) []*plan.Item {
	awaited := lists.Map(plan.Awaited(v), plan.AwaitedAddress)
	return lists.Where(p.Items, func(it *plan.Item) bool {
		if !it.MayCreateAgain() {
			return false
		}
		predicted := state.Identifiers{it.Name, it.Physical, state.OwnName(it.Physical)}
		if it.Action == action.Reclaim { // A killed run has created the object, and its Ref can be any part of its ID.
			predicted = append(predicted, strings.Split(it.Physical, "|")...)
		}
		return slices.Contains(awaited, record.Address{Stack: p.Stack.Name, ID: it.ID}) || predicted.In(v)
	})
}

// RecreatedFor returns the resources that a plan must create again before reader, another stack's rollback, may run.
func RecreatedFor(p, reader *plan.Plan) (needed []*plan.Item) {
	for _, a := range lists.Filter(reader.Basis.Answers, func(a resource.Answered) bool { return a.From == p.Stack.Name }) {
		needed = append(needed, RecreatedIn(p, a.Value)...)
		if a.Kind != resource.LookupParameter {
			continue
		}
		if writer := p.Item(p.WriterOf(reader.Stack.Scope, a.Name), 0); writer != nil && writer.MayCreateAgain() {
			needed = append(needed, writer)
		}
	}
	return needed
}
