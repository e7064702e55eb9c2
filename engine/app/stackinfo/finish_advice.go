package stackinfo

import (
	"cmp"
	"context"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// This file decides when to suggest "deploy --finish". For example, a CI job died ten minutes ago, and the operator has
// no checkout of its commit. Finishing is then the quickest way to a whole release. It is the wrong advice for a release
// that has failed, that somebody has stopped, or that the team has lived without for days.

// freshDeath is how long after its last sign of life a release is still suggested for finishing.
const freshDeath = 24 * time.Hour

// addFinishing sets in.CanFinish and in.SuggestsFinish. It needs the other fields.
func (si *Reader) addFinishing(ctx context.Context, in *Interruption, members []member) {
	if !deploysFiles(in.Run) {
		return
	}
	_, refusal := si.Remainder(ctx, in.Run.ID, nil)
	in.CanFinish = refusal == nil
	hasEndedBadly := func(m member) bool { return m.run != nil && !m.run.Ended.IsZero() && m.needsMoreThanTime() }
	hasJustDied := func(m member) bool {
		if m.run == nil || !m.run.Ended.IsZero() {
			return false
		}
		lastActive := m.run.Began
		if m.lock != nil {
			lastActive = cmp.Or(m.lock.LastWrite, lastActive)
		}
		return si.Now().Sub(lastActive) < freshDeath
	}
	hasDied := slices.ContainsFunc(members, hasJustDied) && !slices.ContainsFunc(members, member.isRunning)
	commit := in.Run.Basis.Git.Commit
	lacksFiles := in.Checkout == nil || (commit != "" && in.Checkout.Commit != commit)
	in.SuggestsFinish = in.CanFinish && hasDied && lacksFiles && !slices.ContainsFunc(members, hasEndedBadly)
}

// needsMoreThanTime reports whether the member's run has failed, or somebody has stopped it.
func (m member) needsMoreThanTime() bool { return m.run.IsCutOff() || hasFailedOrUnknownResult(*m.run) }

// AdviseFinishing puts "deploy --finish" first in the advice for the stacks of a release that has died. It is apart from
// Status because it asks git, which is too slow for a screen that polls.
func (si *Reader) AdviseFinishing(ctx context.Context, stacks []Status) error {
	releases := map[string]*Interruption{}
	for i := range stacks {
		s := &stacks[i]
		needsAnswerFirst := len(s.Unreadable)+len(s.Moving) > 0 || (s.Lock == nil && len(s.Uncertain) > 0)
		isRunning := s.Lock != nil && s.Lock.Alive == resource.Yes
		if s.Interrupted == nil || !deploysFiles(s.Interrupted) || needsAnswerFirst || isRunning {
			continue
		}
		if releases[s.Interrupted.ID] == nil {
			in, err := si.Interruption(ctx, s.Interrupted)
			if err != nil {
				return err
			}
			releases[s.Interrupted.ID] = in
		}
		if in := releases[s.Interrupted.ID]; in.SuggestsFinish {
			s.Suggestions = slices.Insert(s.Suggestions, 0, in.finishing())
			s.Advice = si.flagsFor(s).Advice(s.Suggestions)
		}
	}
	return nil
}

// finishing returns the command that finishes the release, and takes the locks that it has left.
func (in *Interruption) finishing() command.Suggestion {
	locked := cmp.Or(lists.Filter(in.Stacks, func(st InterruptedStack) bool { return st.isLocked })...)
	takeLock := command.Optional("--take-lock", cmp.Or(locked.Run, &record.Run{}).ID)
	return command.Words(append(command.Finishing(in.Run.ID).Args(), takeLock...)...)
}
