package runner

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file decides what may run beside a release that is being verified, or is bad and still live. For example, a deploy of
// api and jobs has changed api, and has failed its test:
//
//	deploy jobs                        nothing is sent, because jobs would be blamed for api
//	deploy api --end-hold e-1          nothing is sent, because it would run the deletes without a test
//	deploy api jobs --end-hold e-1     all is sent, and the hold ends if the verification passes
//	rollback e-1 --release             it runs, even while a deploy is only verifying

// findBadRelease stops a deploy of a stack that a live bad release holds, unless it sends all those stacks and ends the hold.
func (rn *Runner) findBadRelease(ctx context.Context, p *Proposal) error {
	if p.PlanSet.Selection.IsLaterRound() {
		return nil
	}
	live, missing, err := rn.planner.BadReleasesIn(ctx, p.PlanSet, func(s *prepare.Step) bool {
		isUnticked := !slices.Contains(p.steps, s) && !s.Change.Plan.OnlyCleansUp()
		return isUnticked || s.Change.Plan.Basis.AsOf != "" || p.leavesOutChanges(s)
	})
	ended := slices.Concat(lists.Map(p.Parts, func(part *Part) []string { return part.endsHolds })...)
	if slices.ContainsFunc(p.steps, func(s *prepare.Step) bool { return s.Deferred }) { // That stack may have the verdict.
		ended = append(ended, p.PlanSet.Selection.Asked.EndHolds...)
	}
	staysHeld := slices.ContainsFunc(live, func(h plan.Hold) bool { return !slices.Contains(ended, h.Release) })
	p.flags = rn.Flags()
	p.badLive = nil
	p.missingStacks = missing
	if staysHeld || len(missing) > 0 {
		p.badLive = live
	}
	return err
}

// MeetsBadRelease reports whether findBadRelease stops the proposal.
func (p *Proposal) MeetsBadRelease() bool { return len(p.badLive) > 0 }

func (p *Proposal) checkNoBadRelease() error {
	if !p.MeetsBadRelease() {
		return nil
	}
	lines := append(words.Messages{words.HoldStops.With()}, plan.DescribeHolds(p.badLive)...)
	if len(p.missingStacks) > 0 {
		lines = append(lines, words.HoldNeedsStacks.With(workspace.ShortList(p.missingStacks)))
	}
	return workspace.Blocked("%s", append(lines, plan.TwoWays(p.badLive, p.flags)...).Lines())
}

// takeVerifyingLocks ends the verification of the release that a rollback is about to undo. A plan takes no lock, so that
// looking at it stops nothing.
func (rn *Runner) takeVerifyingLocks(ctx context.Context, p *Proposal) error {
	for _, step := range lists.Filter(p.PlanSet.Planned(), func(s *prepare.Step) bool { return s.Change.TakesLock != "" }) {
		c := step.Change
		err := c.Stack.Store.ClearVerifyingLock(ctx, c.Plan.Stack, c.TakesLock)
		_, isLocked := errors.AsType[*record.LockedError](err)
		if isLocked || errors.Is(err, record.ErrNoLock) {
			return words.VerificationEnded.With(c.TakesLock).AsRefusal()
		}
		if err != nil {
			return err
		}
		rn.Tell(words.VerificationStopped.With(c.TakesLock, c.Plan.Stack.Name))
		c.TakesLock = ""
	}
	return nil
}
