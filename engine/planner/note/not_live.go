package note

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner/order"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file forecasts which aliases and stages will serve something other than the template. For example, a method gets
// AWS_IAM, but the stage prod is pinned to an older deployment, so it stays open. Every plan says so until the API is
// deployed again. The run makes the same comparison once it has made its changes, and reports its own result (S89).

// NotLive warns of each publication that will differ from the template, and marks the changes that its callers do not get.
func NotLive(ctx context.Context, d *pass.Draft) {
	p := d.Plan
	if d.Request.Importing {
		return
	}
	for _, unpublished := range d.Decisions.UnpublishedRoutes() {
		if !slices.Contains(d.Request.Others, unpublished.Stack.Name) {
			p.Note(unpublished.Caveat())
		}
	}
	publications := lists.Where(p.Items, func(it *plan.Item) bool {
		return !it.Removal && it.Action != action.Blocked && d.SchemaOf(it.Type).Captures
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
		differing := d.Decisions.Differences(publication.ID)
		if pass.CreatesObject(publication) && isSelected(publication.ID) && d.IsDeployment(publication) {
			differing = missedByNew(d, publication, p)
		}
		differing = slices.DeleteFunc(differing, isLeftOut)
		if len(differing) == 0 || !d.Decisions.HasCallers(ctx, publication.ID, differing, changes) {
			continue
		}
		isMissed := func(it *plan.Item) bool { return it.CanRun() && !it.IsNotLive() && slices.Contains(differing, it.ID) }
		for _, it := range lists.Where(p.Items, isMissed) {
			it.Also(words.EditNotLive.With(publication.ID))
		}
		p.Note(d.Decisions.NotLiveMessage(publication.ID, differing))
	}
}

// missedByNew returns the logical IDs of the changes that come too late for a new deployment; see order.DeploymentsAfterRoutes.
func missedByNew(d *pass.Draft, deployment *plan.Item, p *plan.Plan) []string {
	waiters := order.WaitersOf(deployment, p.Items)
	missed := lists.Filter(d.Decisions.PartsOf(deployment.ID), func(id string) bool {
		return waiters[id] && order.EditsCopy(d.Decided[id], d.SchemaOf(deployment.Type).Copies)
	})
	for _, it := range lists.Where(p.Items, func(it *plan.Item) bool { return order.DeletesRouteOf(d, deployment, it) }) {
		if !slices.Contains(deployment.DeletesFirst, order.RecordDeletedBy(d, it).Ref()) {
			missed = append(missed, it.ID)
		}
	}
	return lists.Unique(missed)
}
