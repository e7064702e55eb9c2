package stackinfo

import (
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

// HarmlessRollback returns the command to suggest before full, which is a rollback with all the approvals that rest
// needs. The command approves only revisions, so it restores the earlier code without deleting, for example, a new table.
// ofRelease is set for a rollback with --release.
//
// The result is empty if full approves nothing more, or if the command would restore nothing. A user who keeps following
// the first suggestion therefore reaches full.
func HarmlessRollback(full command.Suggestion, rest plan.Bundle, ofRelease bool) command.Suggestions {
	merged := rest.Merged()
	if merged.Verb != plan.VerbRollback {
		return nil
	}
	routine := routineGrants(merged)
	needsMore := merged.Any(func(it *plan.Item) bool { return it.CanRun() && !routine.Covers(it) })
	if !needsMore || full.Approvals == "" || !restoresRoutinely(rest, ofRelease) {
		return nil
	}
	harmless := full
	harmless.Approvals = plan.RevisionsFlag
	harmless.Loses = Losses(merged.Filter(routine.Covers))
	return command.Suggestions{harmless}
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
	for _, e := range rest {
		ready := e.Plan.Approve(routineGrants(e.Plan).Covers, plan.NoneChosen).Ready
		if slices.ContainsFunc(ready, needsRestoring) {
			return true
		}
		hasWork := e.Plan.HasChanges() || e.Plan.CountBlocked() > 0
		stopsLaterStacks := e.Plan.Any(holdsUpRelease) || (hasWork && !ofRelease)
		if stopsLaterStacks {
			return false
		}
	}
	return false
}
