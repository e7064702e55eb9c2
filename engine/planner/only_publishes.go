package planner

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file makes --only publish what it deploys (S69). For example, callers reach the function Api through the alias
// Live, so "--only Api" also selects the new version and Live. But if a REST API's new deployment would take another
// edited method along, "--only Get" leaves the stage alone, and says that the edit is not live.

// addPublishers sets Plan.Publishers.
func (m *maker) addPublishers(p *plan.Plan) {
	if len(p.Selected) == 0 {
		return
	}
	selected, _ := p.WithDependencies(p.Selected)
	wanted := wantedByID(p.Items)
	isNewPublication := func(it *plan.Item) bool {
		return !it.Removal && m.schemaOf(it.Type).Captures && it.BringsNew() && m.decisions.MayHaveCallers(it.ID)
	}
	publishers := map[string][]string{}
	for _, publication := range lists.Where(p.Items, isNewPublication) {
		edited := lists.Filter(m.decisions.PartsOf(publication.ID), func(id string) bool {
			return selected[id] && wanted[id].CanRun() && editsCopy(wanted[id], m.schemaOf(publication.Type).Copies)
		})
		needed := lists.Filter(append(pointersTo(publication, p), publication.ID), func(id string) bool { return !selected[id] })
		if len(edited) == 0 || len(needed) == 0 {
			continue
		}
		if others := m.editsAlongWith(needed, selected, p); len(others) > 0 {
			table := p.Names()
			flags := "--only " + strings.Join(table.OfEach(lists.Or(pointersTo(publication, p), needed)), " --only ")
			p.Note(words.OnlyNotLive.With(words.Some(table.OfEach(edited), 5), words.Some(table.OfEach(others), 5), flags))
			continue
		}
		for _, id := range edited {
			publishers[id] = append(publishers[id], needed...)
		}
	}
	if len(publishers) > 0 {
		p.Publishers = publishers
	}
}

// pointersTo returns the existing resources, such as aliases and stages, that a plan updates to use a publication.
func pointersTo(publication *plan.Item, p *plan.Plan) []string {
	pointers := lists.Where(p.Items, func(it *plan.Item) bool {
		return it.Intended() == action.Update && slices.Contains(it.DependsOn, publication.ID)
	})
	return lists.Map(pointers, func(it *plan.Item) string { return it.ID })
}

// editsAlongWith returns the unselected resources whose own edits would be deployed together with some resources. An
// unread one does not count, because selecting it makes the planner read it and plan again.
func (m *maker) editsAlongWith(ids []string, selected map[string]bool, p *plan.Plan) []string {
	along, _ := p.WithDependencies(ids)
	edits := lists.Where(p.Items, func(it *plan.Item) bool {
		hasOwnEdit := it.Action != action.Noop && len(it.CausedBy) == 0 && !m.schemaOf(it.Type).Captures
		return along[it.ID] && !selected[it.ID] && hasOwnEdit && !it.Marks.HoldsRoutes && !it.Unread
	})
	return lists.Unique(lists.Map(edits, func(it *plan.Item) string { return it.ID }))
}
