package planner

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// noteRevisionsBehind warns of each snapshot that stays in use while something that it has copied leaves a resource.
//
// If a function follows a new queue, its version keeps the old one, and so the alias fails once that is deleted. A stage fails in the
// same way if methods follow a new function. The CDK may create no new snapshot in either case, and CloudFormation has the same fault.
func (m *maker) noteRevisionsBehind(p *plan.Plan) {
	if m.opts.Stored != nil { // Going back returns to what the revision was published with.
		return
	}
	staying := lists.Where(p.Items, m.isServingSnapshot)
	if len(staying) == 0 {
		return
	}
	wanted := wantedByID(p.Items)
	outdated := m.outdatedImports()
	for _, snapshot := range staying {
		var leavers []*plan.Item
		var names []string
		for _, id := range m.decisions.CopiedBy(snapshot.ID) {
			change := wanted[id]
			if change == nil || change.Intended() != action.Update {
				continue
			}
			left := slices.Concat(m.leftBy(change), importsLeftBy(change, outdated))
			if len(left) > 0 {
				leavers = append(leavers, change)
				names = append(names, lists.Map(left, func(ref record.Ref) string { return ref.ID })...)
			}
		}
		if len(leavers) == 0 {
			continue
		}
		old := words.Some(lists.Unique(names), maxNamed)
		warning := words.RevisionStaysBehind.With(snapshot.ID, old, leavers[0].ID)
		if m.isDeployment(snapshot) {
			warning = words.StageStaysBehind.With(snapshot.ID, old)
		}
		leavers[0].Also(warning) // The result of that item repeats the warning.
		p.Note(warning)
	}
}

// isServingSnapshot reports whether an item keeps a snapshot that may receive traffic. Nothing needs to refer to an API's deployment,
// because it can create its own stage.
func (m *maker) isServingSnapshot(it *plan.Item) bool {
	keepsObject := !it.Removal && (it.Action == action.Noop || it.Action == action.Update)
	mayGetTraffic := m.referenced[it.ID] || m.isDeployment(it)
	return keepsObject && m.schemaOf(it.Type).Captures && mayGetTraffic
}

func (m *maker) isDeployment(it *plan.Item) bool { return m.schemaOf(it.Type).Copies.Route != "" }
