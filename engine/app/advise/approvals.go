package advise

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/diff"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// The approvals in a suggested command, and what they give up.

// allowing is a command with the approvals that a plan needs, and with what those give up.
func (a *Adviser) allowing(inv command.Invocation, p *plan.Plan) command.Suggestion {
	return command.Suggestion{Invocation: &inv, Approvals: a.approvalFlags(inv, p), Loses: stackinfo.Losses(p)}
}

// addAcceptingFailures offers the command that also accepts the failed requests which a deploy cannot retry. It must
// not be the first suggestion, which a script may run without reading it (S88).
func (a *Adviser) addAcceptingFailures(advice *command.Suggestions, inv command.Invocation, p *plan.Plan) {
	if !p.Any((*plan.Item).CannotRetry) {
		return
	}
	accepting := *p
	accepting.Items = slices.Clone(p.Items)
	table := p.Names()
	var failed []string
	for _, it := range lists.Where(accepting.Items, (*plan.Item).CannotRetry) {
		it.Needs = append(slices.Clone(it.Needs), plan.GrantReclaim)
		failed = append(failed, table.Of(it.ID))
	}
	advice.Add(stackinfo.Remarked(a.allowing(inv, &accepting), words.AcceptIfWorking, words.Some(failed, 3)))
}

// allowingParts is allowing without the approvals that reclaim.yaml gives.
func (a *Adviser) allowingParts(inv command.Invocation, parts plan.Bundle) command.Suggestion {
	open := slices.Clone(parts)
	for i, e := range parts {
		standing := plan.Grants{}
		standing.Allow(e.Plan, optional.Value(a.planner.Standing(e.Plan)))
		open[i].Plan = standing.Subtract(e.Plan)
	}
	return a.allowing(inv, open.Merged()).Losing(stackinfo.Losses(parts.Merged()))
}

// maxNamedRevisions is how many revisions a command names. Their IDs change with every release, so more take the fixed flag.
const maxNamedRevisions = 3

// approvalFlags returns the flags that a plan needs beside those of an invocation.
func (a *Adviser) approvalFlags(inv command.Invocation, p *plan.Plan) string {
	p = withRemakes(p)
	given := plan.Grants{}
	given.GiveAll(p, plan.GrantAdopt)
	for _, it := range given.Lacking(p, plan.GrantReclaim) {
		namesObject := func(value string) bool { return strings.HasSuffix(value, "="+it.Physical) }
		if slices.ContainsFunc(inv.TakeOver, namesObject) { // See grantsByName.
			given.Give(it.ID, plan.GrantReclaim)
		}
	}
	if a.DestroysThrowaway() {
		given.GiveThrowaway(p)
	}
	revisions := plan.Allowance{Revisions: true}
	covered := lists.Filter(slices.Collect(maps.Values(revisions.Grants(p))), func(grants []plan.Grant) bool { return len(grants) > 0 })
	if len(covered) <= maxNamedRevisions || p.Verb == plan.VerbDestroy {
		return given.MissingFlags(p)
	}
	given.Allow(p, revisions)
	return words.Join(" ", plan.RevisionsFlag, given.MissingFlags(p))
}

// withRemakes returns a plan that asks to replace each failed object for which it has no other remedy, as the item's explanation
// offers. Its deploy would otherwise fail again. It asks the same for a custom resource that gets a new ID, whose old one would
// hold up the clean-up. Whether that is worth data or a guard is left to a person.
func withRemakes(p *plan.Plan) *plan.Plan {
	remaking := *p
	remaking.Items = slices.Clone(p.Items)
	for _, it := range lists.Where(remaking.Items, (*plan.Item).CanRun) {
		failsAgain := it.HasFailed && len(it.Calls) == 0 && !slices.ContainsFunc(it.Fields, diff.Field.Changes)
		grants := it.ReplacementGrants()
		givesUpMore := slices.Contains(grants, plan.GrantDataLoss) || slices.Contains(grants, plan.GrantUnguarded)
		needsReplacing := failsAgain || it.ExpectsNewID
		if needsReplacing && !givesUpMore && p.Verb == plan.VerbDeploy {
			it.Needs = slices.Concat(it.Needs, grants)
		}
	}
	return &remaking
}
