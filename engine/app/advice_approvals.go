package app

import (
	"maps"
	"path"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// The approvals in a suggested command, and what they give up.

// allowing is a command with the approvals that a plan needs, and with what those give up.
func (a *App) allowing(inv command.Invocation, p *plan.Plan) command.Suggestion {
	return command.Suggestion{Invocation: &inv, Approvals: a.approvalFlags(inv, p), Loses: words.Join(", ", lostData(p), lostGuards(p))}
}

// maxNamedRevisions is how many revisions a command names. Their IDs change with every release, so more take the fixed flag.
const maxNamedRevisions = 3

// approvalFlags returns the flags that a plan needs beside those of an invocation.
func (a *App) approvalFlags(inv command.Invocation, p *plan.Plan) string {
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

// lostData names the data that a plan deletes or leaves behind, or is "".
func lostData(p *plan.Plan) string {
	losing := lists.Where(p.Items, func(it *plan.Item) bool {
		return it.CanRun() && (it.LeavesData || slices.Contains(it.Needs, plan.GrantDataLoss))
	})
	if len(losing) == 0 {
		return ""
	}
	table := p.Names()
	find := p.Finder()
	deleted := map[string]bool{}
	for _, it := range losing {
		if it.Action == action.Delete {
			deleted[it.Physical] = true
		}
	}
	var losses []string
	for _, it := range losing {
		name := table.Typed(it.ID)
		if isReplacedVersion := it.Removal && find(it.ID, 0) != it; isReplacedVersion {
			name = "the old " + name
		}
		losses = append(losses, lossesOf(it, name, p.Stack.Name, deleted)...)
	}
	return strings.Join(lists.Unique(losses), ", ") // A shortened list could hide a table behind ten log groups.
}

// lossOfOther has the losses that a user's item tells of another object, each with the words that name that object once.
var lossOfOther = map[words.Code]words.Code{
	words.LeavesFormerStack: words.OfFormerStack,
	words.LeavesReplaced:    words.LeftByUsers,
	words.LeavesRetained:    words.LeftByUsers,
	words.ReturnsToReplaced: words.LeftForEarlier,
}

// lossesOf words what one item loses. It leaves the deleted objects, by physical ID, to their own items.
func lossesOf(it *plan.Item, name, stack string, deleted map[string]bool) (losses []string) {
	ofOthers := lists.Filter(it.Lost, func(lost words.Fact) bool { return lossOfOther[lost.Code] != "" })
	for _, lost := range ofOthers {
		if !deleted[lost.Args[0]] {
			losses = append(losses, lossOfOther[lost.Code].With(path.Base(lost.Args[0])).String())
		}
	}
	if len(ofOthers) > 0 && len(ofOthers) == len(it.Lost) {
		return losses
	}
	what := it.Loss
	if it.LeavesData {
		what = it.Lost[len(it.Lost)-1].Row()
	}
	if it.MovedFrom.ID != "" { // The plan that the user has just read may call it new.
		what += "; it was " + it.MovedFrom.In(stack)
	}
	return append(losses, name+" ("+what+")")
}
