package deploy

import (
	"context"
	"slices"

	"reclaim/engine/plan"
)

// This file runs an update a second time, after all creates and updates, for the revokes that it has postponed.
// A security group waits for its new rules (group_rules.go), and a role's policy for the role's users (kept_access.go).

// runAgainLater remembers a task that has postponed its revokes.
func (d *deployment) runAgainLater(t *task) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if !slices.Contains(d.postponing, t) {
		d.postponing = append(d.postponing, t)
	}
}

// sendPostponedRevokes gives each such task its second turn.
func (d *deployment) sendPostponedRevokes(ctx context.Context) {
	for _, t := range d.postponing {
		switch {
		case t.keepsAccess():
			d.replaceResult(t.planned, t.finishKeptAccess(ctx))
		case len(t.awaitedRules) > 0:
			t.revokeRules(ctx)
		}
	}
}

// revoke reads the resource again, and sends what the template asks for.
func (t *task) revoke(ctx context.Context) ItemResult {
	t.isRevoking = true
	t.lastRead = nil
	return t.reconcile(t.deployment.withWaitOptions(ctx, t.planned))
}

// replaceResult puts the result of an update's second turn in the place of the first.
func (d *deployment) replaceResult(it *plan.Item, result ItemResult) {
	d.mu.Lock()
	d.items = slices.DeleteFunc(d.items, func(r ItemResult) bool { return r.ID == it.ID })
	d.mu.Unlock()
	d.addResult(it, result)
}
