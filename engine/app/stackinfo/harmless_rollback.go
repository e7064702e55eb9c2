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
// needs. The command has no approvals, so it restores the earlier code without deleting, for example, a new table.
// ofRelease is set for a rollback with --release.
//
// The result is empty if full approves nothing more, or if the command would restore nothing or be refused. A user who
// keeps following the first suggestion therefore reaches full.
func (si *Reader) HarmlessRollback(full command.Suggestion, rest plan.Bundle, ofRelease bool) command.Suggestions {
	merged := rest.Merged()
	if merged.Verb != plan.VerbRollback {
		return nil
	}
	needsMore := merged.Any(func(it *plan.Item) bool { return it.CanRun() && !it.NeedsOnlyYes() })
	if !needsMore || full.Approvals == "" || !restoresRoutinely(rest, ofRelease) {
		return nil
	}
	if si.leavesSourceUnread(rest, ofRelease, (*plan.Item).NeedsOnlyYes) {
		return nil
	}
	harmless := full
	harmless.Approvals = ""
	harmless.Caution = ""
	harmless.Loses = Losses(merged.Filter((*plan.Item).NeedsOnlyYes))
	return command.Suggestions{harmless}
}

// AlwaysLeavesSourceUnread reports whether a rollback would be refused even with every approval, because a consumer
// cannot come back. ofRelease is set for a rollback with --release.
func (si *Reader) AlwaysLeavesSourceUnread(rest plan.Bundle, ofRelease bool) bool {
	return si.leavesSourceUnread(rest, ofRelease, (*plan.Item).CanRun)
}

// leavesSourceUnread reports whether an unattended rollback with some approvals has a release.UnreadSource.
func (si *Reader) leavesSourceUnread(rest plan.Bundle, ofRelease bool, approved func(*plan.Item) bool) bool {
	delays := func(it *plan.Item) bool { return delaysRelease(it) || (!ofRelease && it.IsOfDeletedResource()) }
	stacks := lists.Map(rest, func(e plan.Entry) release.StackChoice {
		return release.StackChoice{Entry: e, Approved: approved, Delays: delays}
	})
	return release.FindUnreadSource(stacks, si.Types.Lookup) != nil
}

// restoresRoutinely reports whether a rollback with only --yes restores a resource before a stack stops it.
func restoresRoutinely(rest plan.Bundle, ofRelease bool) bool {
	sendsRoutinely := func(it *plan.Item) bool {
		needsOtherApproval := it.Marks.OnlyDropsRoutes || it.Marks.MayKeepStream
		return it.NeedsOnlyYes() && !needsOtherApproval
	}
	for i, e := range rest {
		isAwaited := func(earlier plan.Entry) bool { return len(release.RecreatedFor(earlier.Plan, e.Plan)) > 0 }
		if slices.ContainsFunc(rest[:i], isAwaited) {
			return false
		}
		if restoresAny(e.Plan.Approve(sendsRoutinely)) {
			return !slices.ContainsFunc(rest[i+1:], func(later plan.Entry) bool { return cannotFollow(later.Plan, e.Plan) })
		}
		hasWork := e.Plan.HasChanges() || e.Plan.CountBlocked() > 0
		stopsLaterStacks := e.Plan.Any(delaysRelease) || (hasWork && !ofRelease)
		if stopsLaterStacks {
			return false
		}
	}
	return false
}

// restoresAny reports whether a selection restores a resource. An update that only follows a change which is left out
// sends nothing.
func restoresAny(s plan.Selection) bool {
	runs := func(id string) bool {
		return !slices.ContainsFunc(s.LeftOut, func(it *plan.Item) bool { return it.ID == id && !it.Removal })
	}
	return slices.ContainsFunc(s.Ready, func(it *plan.Item) bool {
		hasCause := len(it.CausedBy) == 0 || slices.ContainsFunc(it.CausedBy, runs)
		return needsRestoring(it) && hasCause
	})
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
