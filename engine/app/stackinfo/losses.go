package stackinfo

import (
	"path"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Losses lists the data that a fully approved plan loses and the guards that it bypasses, or returns "".
func Losses(p *plan.Plan) string { return words.Join(", ", LostData(p), LostGuards(p)) }

// UndoesVerifiedRelease reports whether the deploy that a rollback undoes had a test or alarms. runs are those of its stack.
func UndoesVerifiedRelease(runs []record.Run, undone string) bool {
	return undone != "" && slices.ContainsFunc(runs, func(run record.Run) bool {
		return run.ID == undone && (run.Basis.NeedsWatch || run.Bad != nil)
	})
}

// WithoutDataLoss drops the suggestions that approve a loss of data. After the rollback of a verified release, a new queue is only
// named, because its fix will use the queue again, and whoever reads a failed job may paste its next command.
func WithoutDataLoss(advice command.Suggestions) command.Suggestions {
	return lists.Filter(advice, func(s command.Suggestion) bool { return !strings.Contains(s.Approvals, plan.ApprovalDataLoss.Flag()) })
}

// LostGuards lists the guards that a plan bypasses with --allow-unguarded, by resource, or returns "".
func LostGuards(p *plan.Plan) string {
	unguarded := lists.Where(p.Items, func(it *plan.Item) bool { return slices.Contains(it.Needs, plan.ApprovalUnguarded) })
	if len(unguarded) == 0 {
		return ""
	}
	table := p.Names()
	return workspace.ShortList(lists.Map(unguarded, func(it *plan.Item) string { return table.Typed(it.ID) + " (" + it.SkippedSafeguards() + ")" }))
}

// LostData names the data that a plan deletes or leaves behind, or is "".
func LostData(p *plan.Plan) string {
	losing := lists.Where(p.Items, func(it *plan.Item) bool {
		return it.CanRun() && (it.LeavesData || slices.Contains(it.Needs, plan.ApprovalDataLoss))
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

// lossesOf describes the data that one item loses. It skips other resources whose physical IDs are in deleted, because
// their own items report the loss.
func lossesOf(it *plan.Item, name, stack string, deleted map[string]bool) (losses []string) {
	ofOthers := it.LossesElsewhere()
	for _, lost := range ofOthers {
		if !deleted[lost.Physical] {
			losses = append(losses, lost.Wording.With(path.Base(lost.Physical)).String())
		}
	}
	if len(ofOthers) > 0 && len(ofOthers) == len(it.Lost) {
		return losses
	}
	what := it.Loss
	if it.LeavesData {
		what = it.Lost[len(it.Lost)-1].Row()
	}
	if it.MovedFrom.ID != "" { // Add the old name, because the plan that the user just read may show the resource as new.
		what += "; it was " + it.MovedFrom.In(stack)
	}
	return append(losses, name+" ("+what+")")
}

// CautionOfOverwrites says whose deploys or rollbacks a plan would overwrite, or returns "". With --yes, the suggested command would not ask.
func CautionOfOverwrites(p *plan.Plan) string {
	marked := lists.Where(p.Items, (*plan.Item).OverwritesDeploy)
	if len(marked) == 0 {
		return ""
	}
	users := lists.Map(marked, func(it *plan.Item) string { return it.Overwrites.User })
	slices.Sort(users)
	who := words.Some(slices.Compact(users), 3)
	if slices.ContainsFunc(marked, func(it *plan.Item) bool { return !it.Overwrites.NeedsPull() }) {
		return words.OverwritesAskFirst.With(who).String()
	}
	return words.OverwritesPullFirst.With(who).String()
}
