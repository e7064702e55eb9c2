package stackinfo

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// HarmlessRollback returns the command to suggest before full, which is a rollback with all the approvals that rest
// needs. The command approves only revisions, so it restores the earlier code without deleting, for example, a new table.
// ofRelease is set for a rollback with --release.
//
// The result is empty if full approves nothing more, or if the command would restore nothing or be refused. A user who
// keeps following the first suggestion therefore reaches full.
func (si *Reader) HarmlessRollback(full command.Suggestion, rest plan.Bundle, ofRelease bool) command.Suggestions {
	merged := rest.Merged()
	if merged.Verb != plan.VerbRollback {
		return nil
	}
	routine := routineGrants(merged)
	needsMore := merged.Any(func(it *plan.Item) bool { return it.CanRun() && !routine.Covers(it) })
	if !needsMore || full.Approvals == "" || !restoresRoutinely(rest, ofRelease) {
		return nil
	}
	if si.leavesSourceUnread(rest, ofRelease, func(p *plan.Plan) func(*plan.Item) bool { return routineGrants(p).Covers }) {
		return nil
	}
	harmless := full
	harmless.Approvals = plan.RevisionsFlag
	harmless.Loses = Losses(merged.Filter(routine.Covers))
	return command.Suggestions{harmless}
}

// AlwaysLeavesSourceUnread reports whether a rollback would be refused even with every approval, because a consumer
// cannot come back. ofRelease is set for a rollback with --release.
func (si *Reader) AlwaysLeavesSourceUnread(rest plan.Bundle, ofRelease bool) bool {
	return si.leavesSourceUnread(rest, ofRelease, func(*plan.Plan) func(*plan.Item) bool { return (*plan.Item).CanRun })
}

// leavesSourceUnread reports whether an unattended rollback with some approvals has a release.UnreadSource.
func (si *Reader) leavesSourceUnread(rest plan.Bundle, ofRelease bool, approvedIn func(*plan.Plan) func(*plan.Item) bool) bool {
	holdsUp := func(it *plan.Item) bool { return holdsUpRelease(it) || (!ofRelease && it.IsOfDeletedResource()) }
	stacks := lists.Map(rest, func(e plan.Entry) release.StackChoice {
		return release.StackChoice{Entry: e, Approved: approvedIn(e.Plan), Chosen: plan.NoneChosen, HoldsUp: holdsUp}
	})
	return release.FindUnreadSource(stacks, si.Types.Lookup) != nil
}

// routineGrants returns the approvals of --yes and --allow-revisions.
func routineGrants(p *plan.Plan) plan.Grants {
	grants := plan.Grants{}
	grants.GiveAll(p, plan.GrantChange)
	grants.Allow(p, plan.Allowance{Revisions: true})
	return grants
}

// restoresRoutinely reports whether a rollback with only routineGrants restores a resource before a stack stops it.
func restoresRoutinely(rest plan.Bundle, ofRelease bool) bool {
	for i, e := range rest {
		isAwaited := func(earlier plan.Entry) bool { return len(release.RecreatedFor(earlier.Plan, e.Plan)) > 0 }
		if slices.ContainsFunc(rest[:i], isAwaited) {
			return false
		}
		ready := e.Plan.Approve(routineGrants(e.Plan).Covers, plan.NoneChosen).Ready
		if slices.ContainsFunc(ready, needsRestoring) {
			return !slices.ContainsFunc(rest[i+1:], func(later plan.Entry) bool { return cannotFollow(later.Plan, e.Plan) })
		}
		hasWork := e.Plan.HasChanges() || e.Plan.CountBlocked() > 0
		stopsLaterStacks := e.Plan.Any(holdsUpRelease) || (hasWork && !ofRelease)
		if stopsLaterStacks {
			return false
		}
	}
	return false
}

// cannotFollow reports whether an importer needs an approval to recreate a resource. The whole rollback is refused without
// that approval, if the exporter's values change (S62).
func cannotFollow(importer, exporter *plan.Plan) bool {
	imports := func(a resource.Answered) bool {
		return a.Kind == resource.LookupExport && a.From == exporter.Stack.Name
	}
	needsApproval := func(it *plan.Item) bool { return it.MayCreateAgain() && !it.NeedsOnlyYes() }
	return slices.ContainsFunc(importer.Basis.Answers, imports) && importer.Any(needsApproval)
}
