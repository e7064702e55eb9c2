package planner

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file forecasts which aliases and stages will serve something other than the template. For example, a method gets
// AWS_IAM, but the stage prod is pinned to an older deployment, so it stays open. Every plan says so until the API is
// deployed again. The run makes the same comparison once it has made its changes, and reports its own result (S89).

// noteNotLive warns of each publication that will differ from the template, and marks the changes that its callers do not get.
func (m *maker) noteNotLive(ctx context.Context) {
	p := m.plan
	if m.opts.importing {
		return
	}
	for _, unpublished := range m.decisions.UnpublishedRoutes() {
		if !slices.Contains(m.opts.Others, unpublished.Stack.Name) {
			p.Note(unpublished.Caveat())
		}
	}
	publications := lists.Where(p.Items, func(it *plan.Item) bool {
		return !it.Removal && it.Action != action.Blocked && m.schemaOf(it.Type).Captures
	})
	if len(publications) == 0 {
		return
	}
	find := p.Finder()
	selected, _ := p.WithDependencies(p.Selected)
	isSelected := func(id string) bool { return len(p.Selected) == 0 || selected[id] }
	changes := func(id string) bool {
		it := find(id, 0)
		return it != nil && it.CanRun() && isSelected(id)
	}
	// A change that does not run is reported as such, and a new publication would not publish it.
	isLeftOut := func(id string) bool {
		it := find(id, 0)
		return it != nil && it.Action != action.Noop && !changes(id)
	}
	for _, publication := range publications {
		differing := m.decisions.Differences(publication.ID)
		if createsObject(publication) && isSelected(publication.ID) && m.isDeployment(publication) {
			differing = m.missedByNew(publication, p)
		}
		differing = slices.DeleteFunc(differing, isLeftOut)
		if len(differing) == 0 || !m.decisions.HasCallers(ctx, publication.ID, differing, changes) {
			continue
		}
		isMissed := func(it *plan.Item) bool { return it.CanRun() && !it.IsNotLive() && slices.Contains(differing, it.ID) }
		for _, it := range lists.Where(p.Items, isMissed) {
			it.Also(words.EditNotLive.With(publication.ID))
		}
		p.Note(m.decisions.NotLiveMessage(publication.ID, differing))
	}
}

// missedByNew returns the logical IDs of the changes that come too late for a new deployment; see orderDeployments.
func (m *maker) missedByNew(deployment *plan.Item, p *plan.Plan) []string {
	waiters := waitersOf(deployment, p.Items)
	missed := lists.Filter(m.decisions.PartsOf(deployment.ID), func(id string) bool {
		return waiters[id] && editsCopy(m.items[id], m.schemaOf(deployment.Type).Copies)
	})
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return m.deletesRouteOf(deployment, it) }) {
		if !slices.Contains(deployment.DeletesFirst, m.recordDeletedBy(it).Ref()) {
			missed = append(missed, it.ID)
		}
	}
	return lists.Unique(missed)
}

// editsCopy reports whether an item changes anything that a publication copies of its resource.
func editsCopy(it *plan.Item, copies resource.Copies) bool {
	isCopied := func(f diff.Field) bool { return f.Changes() && copies.Includes(f.Path) }
	return it.Action == action.Create || slices.ContainsFunc(it.Fields, isCopied)
}
