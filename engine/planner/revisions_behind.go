package planner

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/movecheck"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// noteRevisionsBehind warns of each revision that stays in use while what it was made of leaves a resource.
//
// If a function follows a new queue, its version keeps the old one, and so the alias fails once that is deleted. The CDK makes no
// new version then, because the function's text in the template is the same.
func (m *maker) noteRevisionsBehind(p *plan.Plan) {
	if m.opts.Stored != nil { // Going back returns to what the revision was published with.
		return
	}
	staying := lists.Where(p.Items, func(it *plan.Item) bool {
		keepsObject := it.Action == action.Noop || it.Action == action.Update
		staysInUse := keepsObject && !it.Removal && m.referenced[it.ID]
		return staysInUse && m.schemaOf(it.Type).Revision
	})
	if len(staying) == 0 {
		return
	}
	wanted := wantedByID(p.Items)
	outdated := m.outdatedImports()
	for _, revision := range staying {
		for _, id := range movecheck.SubjectsOfRevision(m.state, m.schemaOf(revision.Type), revision) {
			change := wanted[id]
			if change == nil || change.Intended() != action.Update {
				continue
			}
			left := slices.Concat(m.leftBy(change), importsLeftBy(change, outdated))
			names := lists.Map(left, func(ref record.Ref) string { return ref.ID })
			if len(names) > 0 {
				p.Note(words.RevisionStaysBehind.With(revision.ID, words.Some(names, maxNamed), id))
			}
		}
	}
}
