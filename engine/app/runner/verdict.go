package runner

import (
	"context"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file turns a verdict into the end of a command. Start at conclude. A bad release is already held by then. Its rollback
// is an ordinary "rollback RUN --release --yes", which the caller of Run starts unless doubts.go finds a reason not to.

// A BadRelease is held, and is to be rolled back unless that rollback's proposal has Doubts.
type BadRelease struct {
	Rollback      command.Invocation
	Why           words.Message
	hold, command string
	alarms        []string // see record.BadVerdict
}

// LeftLive says that a person must decide, and why.
func (b *BadRelease) LeftLive(doubts ...words.Message) words.Messages {
	return slices.Concat(words.Messages{words.BadReleaseIsLive.With()}, doubts, b.waysOut())
}

func (b *BadRelease) waysOut() words.Messages {
	return words.Messages{words.BadReleaseGoBack.With(b.command), words.BadReleaseGoOn.With(b.hold), plan.AdviceOnWrongVerdict(b.hold, b.alarms)}
}

func (v *verification) hasFailed() bool { return v.shared().Verdict().HasFailed() }

func (v *verification) hasPassed() bool { return v.Verdict() != nil && v.Verdict().IsGood }

// isPostponed reports whether the second round gives the verdict.
func (v *verification) isPostponed() bool {
	verdict := v.shared().Verdict()
	return verdict != nil && verdict.Awaits != ""
}

// wasPrevented reports whether the test has not run, because one of some runs has left out a change.
func (v *verification) wasPrevented(started []*StackRun) bool {
	isBlocked := func(r *StackRun) bool { return r.Result.Exit == deploy.ExitBlocked && !r.Outdated }
	isUntested := v != nil && v.Test != nil && v.HasChanges() && v.Verdict() == nil
	return isUntested && slices.ContainsFunc(started, isBlocked)
}

// hasLastWord reports whether the verdict says what is live and what comes next, instead of each stack's result.
func (v *verification) hasLastWord() bool {
	return v.hasFailed() && (v.Verdict().Hold != "" || v.Verdict().IsTaken)
}

// decidesHolds reports whether a round says what has become of the holds. That is the first, unless a bad release is live
// and a later round verifies its fix. rest is Ran.Rest.
func (v *verification) decidesHolds(p *Proposal, rest *prepare.Selection) bool {
	if v != nil && v.FollowsBad {
		return v.hasPassed() || rest == nil
	}
	return !p.PlanSet.Selection.IsSecondRound()
}

// conclude adds to the result of the runs what the verdict means.
func (rn *Runner) conclude(ctx context.Context, v *verification, ended []*StackRun, ran *Ran) {
	started := lists.Filter(ended, (*StackRun).hasRun)
	if v.wasPrevented(started) {
		ran.Holds = slices.Insert(ran.Holds, 0, words.TestAwaitsRest.With())
	}
	if !v.hasFailed() || len(started) == 0 {
		return
	}
	verdict := v.Verdict()
	followsDeletes := verdict.FollowsDeletes || v.FollowsDeletes
	switch {
	case verdict.IsTaken && followsDeletes:
		*ran = Ran{Holds: words.Messages{words.VerificationTakenLate.With()}, IsJudged: true}
	case verdict.IsTaken:
		*ran = Ran{Holds: words.Messages{verdict.Why}, IsJudged: true}
	case verdict.Hold != "" && followsDeletes:
		bad := rn.badRelease(v, verdict)
		*ran = Ran{Holds: append(words.Messages{words.BadRelease.With(bad.Why), words.BadAfterDeletes.With()}, bad.waysOut()...), IsJudged: true}
	case verdict.Hold != "":
		bad := rn.badRelease(v, verdict)
		*ran = Ran{Undo: bad, IsJudged: true}
		if doubts := rn.doubtsAboutRelease(ctx, v, started); len(doubts) > 0 {
			*ran = Ran{Holds: append(words.Messages{words.BadRelease.With(bad.Why)}, bad.LeftLive(doubts...)...), IsJudged: true}
		}
	case verdict.IsBad:
		ran.Holds = slices.Insert(ran.Holds, 0, v.unheld.With())
	case followsDeletes:
		ran.Holds = slices.Insert(ran.Holds, 0, words.UnverifiedAfterDeletes.With())
	default:
		ran.Holds = slices.Insert(ran.Holds, 0, words.ReleaseUnverified.With())
	}
}

// badRelease returns the way back from a release that a verdict has held.
func (rn *Runner) badRelease(v *verification, verdict *deploy.Verdict) *BadRelease {
	bad := &BadRelease{Rollback: command.ReleaseRollback(verdict.Hold), hold: verdict.Hold, alarms: verdict.Alarms, Why: verdict.Why}
	if v.HoldName != "" { // The failed fix must go back too; see plan.TwoWays.
		bad.Rollback.Targets = []string{v.heldStack, verdict.Hold}
	}
	bad.command = rn.Command(bad.Rollback)
	bad.Rollback.Yes = true
	bad.Rollback.Why = verdict.Why.String()
	bad.Rollback.Timeouts = rn.Asked.Timeouts
	bad.Rollback.Parallel = rn.Asked.Parallel
	return bad
}
