package deploy

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file keeps a security group's traffic flowing while its rules change hands (S61, S81). There are two cases:
//   - The group gets several new rules. An update postpones its revokes, and runs again when those rules exist.
//   - A rule for port 5432 moves from the stack net to the stack app, its "heir". net keeps the rule, and waits for app
//     before its clean-up. By then app's record shares the rule, so net only lets go of it.

// postponeRevokes keeps an update from revoking rules while the run has yet to create others for the same group.
func (t *task) postponeRevokes(s *decide.Subject) {
	d := t.deployment
	t.awaitedRules = nil
	isGroupOrRule := len(t.provider.Schema().SharesWith) > 0 || t.provider.Schema().Sharing != nil
	if t.isRevoking || !isGroupOrRule {
		return
	}
	unfinished := lists.Where(d.part.Items, func(it *plan.Item) bool { return !it.Removal && !d.hasSucceeded(it.ID) })
	t.awaitedRules = s.PostponeRevokes(unfinished)
	if len(t.awaitedRules) > 0 {
		d.runAgainLater(t)
	}
}

// revokeRules finishes an update whose awaited rules exist. Any other stays unfinished in its record, and is
// not reported as done, because the group still has a rule that the template has dropped.
func (t *task) revokeRules(ctx context.Context) {
	d := t.deployment
	isMissing := func(id string) bool { return !d.hasSucceeded(id) }
	if isMissing(t.planned.ID) {
		return
	}
	if missing := slices.IndexFunc(t.awaitedRules, isMissing); missing >= 0 {
		d.replaceResult(t.planned, t.end(ends(event.Skipped, words.RunWaitsFor.With(t.awaitedRules[missing]))))
		return
	}
	t.acted = true
	result := t.revoke(ctx)
	if !result.Result.Succeeded() {
		d.replaceResult(t.planned, result)
	}
}

// plansOfHeirs returns the plans of the command's other stacks that may declare a rule of this stack.
func (d *deployment) plansOfHeirs() []*plan.Plan {
	if d.req.Plan.Verb != plan.VerbDeploy || d.req.Release.IsRollback() {
		return nil
	}
	return lists.Filter(d.req.OtherPlans, func(p *plan.Plan) bool { return p.Stack.Scope == d.stack.Scope })
}

// itemsOfCommand returns the items that may take over a rule which the subject drops.
func (d *deployment) itemsOfCommand(s *decide.Subject) []plan.Item {
	items := d.req.Plan.Items
	if len(s.DroppedMembers()) == 0 {
		return items
	}
	for _, p := range d.plansOfHeirs() {
		items = slices.Concat(items, p.Items)
	}
	return items
}

// heirStacks names the other stacks of the command that come to declare a rule which this run gives up.
func (d *deployment) heirStacks() (names []string) {
	var rules []plan.Member
	for _, s := range d.holders {
		rules = append(rules, s.KeptMembers()...)
	}
	for _, r := range d.leaving() {
		provider, isKnown := d.env.Cloud.Provider(r.Type)
		if isKnown && provider.Schema().Sharing != nil {
			rules = append(rules, plan.Member{Type: r.Type, Params: r.Params})
		}
	}
	inherits := func(it *plan.Item) bool {
		return slices.ContainsFunc(rules, func(m plan.Member) bool { return d.decisions.Inherits(it, m, d.env.Sealer) })
	}
	for _, p := range d.plansOfHeirs() {
		if p.Any(inherits) {
			names = append(names, p.Stack.Name)
		}
	}
	return names
}

// leaveToHeirStacks is leaveToSuccessors after the other stacks have had their turn.
func (d *deployment) leaveToHeirStacks(ctx context.Context) error {
	for _, s := range d.holders {
		err := s.RereadOthers(ctx)
		if err != nil {
			return err
		}
	}
	d.leaveToSuccessors(ctx)
	return nil
}
