package runner

import (
	"context"
	"slices"

	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file decides whether going back from a bad release is plain, so that it may happen unasked. For example, a release
// closes a database's port to the internet, and fails its test for another reason. Its rollback would open the port again.
//
// Each reason against is a "doubt". doubtsAboutRelease reads the history, and Proposal.Doubts the rollback's plans. If an
// unasked rollback can do harm in a new way, add a doubt, and leave the rollback as it is.

// mostNamed is how many resources or alarms a doubt names.
const mostNamed = 3

// doubtsAboutRelease says why the state before a bad release may be no better, or why the command allows no rollback.
func (rn *Runner) doubtsAboutRelease(ctx context.Context, v *verification, started []*StackRun) words.Messages {
	doubts := slices.Clone(v.doubts)
	for i := 0; i < len(started) && len(doubts) == 0; i++ {
		doubts = rn.doubtsAboutTarget(ctx, started[i])
	}
	if firing := lists.Without(v.Firing, v.Verdict().NewAlarm); len(firing) > 0 {
		doubts = append(doubts, words.DoubtFiring.With(words.Some(firing, mostNamed)))
	}
	return doubts
}

// doubtsAboutTarget distrusts the deploy to which a stack would return, if that was never verified, or if the release has
// reverted it. A reverted deploy is probably worse, and its alarms may still be arriving.
func (rn *Runner) doubtsAboutTarget(ctx context.Context, r *StackRun) words.Messages {
	runs := optional.Value(rn.Runs(ctx, r.Part.Plan.Stack))
	at := slices.IndexFunc(runs, func(run record.Run) bool { return run.ID == r.Result.RunID })
	if at < 0 {
		return words.Messages{words.DoubtUnplanned.With()}
	}
	attempts, err := rn.Read(ctx, func(v record.View) ([]*record.Run, error) { return release.RunsOf(v, &runs[at]) })
	if err != nil {
		return words.Messages{words.DoubtUnplanned.With()}
	}
	first := slices.IndexFunc(runs, func(run record.Run) bool {
		return slices.ContainsFunc(attempts, func(attempt *record.Run) bool { return attempt.ID == run.ID })
	})
	target := record.TargetBefore(runs, first)
	own := runs[at].Basis
	hadSame := func(run record.Run) bool {
		return run.Basis.Source == own.Source && value.Equal(value.OfMap(run.Basis.Parameters), value.OfMap(own.Parameters))
	}
	switch {
	case target < 0:
		return nil
	case isUnverified(runs, target):
		oldest := target
		for isUnverified(runs, record.TargetBefore(runs, oldest)) {
			oldest = record.TargetBefore(runs, oldest)
		}
		back := command.ReleaseRollback(runs[oldest].ID)
		back.Targets = []string{r.Part.Plan.Stack.Name, runs[oldest].ID}
		return words.Messages{words.DoubtUnverified.With(runs[target].ID, rn.Command(back))}
	case hadSame(runs[target]):
		return nil
	}
	if i := slices.IndexFunc(runs[:target], func(run record.Run) bool { return run.WentLive() && hadSame(run) }); i >= 0 {
		return words.Messages{words.DoubtReturned.With(runs[i].ID, r.Step.Path)}
	}
	return nil
}

// isUnverified reports whether there is a run at an index, and it has not passed the verification that it needed.
func isUnverified(runs []record.Run, at int) bool {
	return at >= 0 && runs[at].Basis.NeedsWatch && !runs[at].WatchPassed
}

// Doubts says why the proposal of a rollback must not run unasked. It is empty if going back is plain.
func (p *Proposal) Doubts() (doubts words.Messages) {
	names := map[words.Code][]string{}
	for _, part := range p.Parts {
		p.addDoubts(names, part)
	}
	for _, step := range p.steps {
		if step.Change == nil { // Nobody has seen what it would do.
			names[words.DoubtPartial] = append(names[words.DoubtPartial], step.Path)
		}
	}
	for _, code := range []words.Code{words.DoubtOpens, words.DoubtUnread, words.DoubtIndex, words.DoubtCustom, words.DoubtLoses, words.DoubtPartial} {
		if len(names[code]) > 0 {
			doubts = append(doubts, code.With(words.Some(lists.Unique(names[code]), mostNamed)))
		}
	}
	if len(doubts) == 0 && p.Check() != nil {
		return words.Messages{words.DoubtUnplanned.With()}
	}
	return doubts
}

// addDoubts adds the name of each resource of a part to those of its doubt.
func (p *Proposal) addDoubts(names map[words.Code][]string, part *Part) {
	table := part.Plan.Names()
	bundle := p.Bundle()
	add := func(doubt words.Code, it *plan.Item) {
		names[doubt] = append(names[doubt], bundle.Qualify(plan.Entry{Path: part.Path}, table.Typed(it.ID)))
	}
	isSent := map[*plan.Item]bool{}
	for _, it := range part.Plan.Approve(plan.ApprovalsOf(p.ApprovedItems(part)).Covers).Started() {
		isSent[it] = true
	}
	for _, it := range lists.Where(part.Plan.Items, func(it *plan.Item) bool { return it.Action != action.Noop }) {
		_, droppedIndexes := it.IndexEdits()
		switch {
		case it.Removal && !isSent[it]: // It stays, and the rollback names it.
		case opensAccess(it, part.Plan.Stack.Scope.Account):
			add(words.DoubtOpens, it)
		case editsUnreadRoutes(it):
			add(words.DoubtUnread, it)
		case len(droppedIndexes) > 0:
			add(words.DoubtIndex, it)
		case resource.IsCustom(it.Type):
			add(words.DoubtCustom, it)
		case slices.Contains(it.Needs, plan.ApprovalDataLoss): // reclaim.yaml may approve that, but meant it for a person's command.
			add(words.DoubtLoses, it)
		case !it.Removal && (!isSent[it] || !it.NeedsOnlyYes()):
			add(words.DoubtPartial, it)
		}
	}
	for _, left := range deploy.Leftovers(part.Plan, nil) {
		add(words.DoubtPartial, left.Item)
	}
	if part.Plan.LeavesRelease || part.Plan.HasIrreversibleUpdate {
		names[words.DoubtPartial] = append(names[words.DoubtPartial], part.Path)
	}
}

// editsUnreadRoutes reports whether an item edits an API's document, such as one in S3, in which opensAccess sees no routes.
func editsUnreadRoutes(it *plan.Item) bool {
	isUnread := func(f diff.Field) bool {
		return f.Changes() && exposure.EditsUnreadRoutes(f.Path, f.Recorded, f.Desired)
	}
	return slices.Contains(exposure.APITypes, it.Type) && slices.ContainsFunc(it.Fields, isUnread)
}

// opensAccess reports whether the review would flag an item for opening access or dropping a protection. A role's ordinary
// grants do not count, because the earlier code needs them. One such as s3:* or iam:PassRole does.
func opensAccess(it *plan.Item, account string) bool {
	return slices.ContainsFunc(it.Access, func(c exposure.Change) bool {
		isOwnGrant := c.Area == exposure.Permissions && len(c.Principals) == 0 && !c.Deny
		isOrdinary := isOwnGrant && !c.Broad && len(c.Escalations()) == 0
		return !isOrdinary && (c.Opens() || c.Reach(account) > exposure.Limited)
	})
}
