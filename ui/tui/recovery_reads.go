package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/ui/tui/widget"
)

// The recovery screen reads in three stages: the release from the store, the unfinished creates from AWS, and then the
// failed and unknown steps from AWS. Only a key that leads to a recovery waits for the second stage (postpone.go), and nothing
// waits for the third.

// refresh starts the first stage. A damaged journal must not prevent the recovery, so the second follows an error too.
func (s *recoveryScreen) refresh() {
	s.stacks = s.home.interruptedWith(s.stack)
	s.runsSeen = s.runsNow()
	s.revisionSeen = s.home.snapshot.revision
	s.endStepCheck()
	if s.run == nil {
		s.checkCreates(nil)
		return
	}
	s.attempt(readingStore, s.readRelease, func(release *interruptedRelease, err error) {
		s.showRelease(release, err)
		s.checkCreates(err)
	})
}

func (s *recoveryScreen) readRelease(ctx context.Context) (*interruptedRelease, error) {
	return readInterrupted(ctx, s.app, s.run)
}

func (s *recoveryScreen) showRelease(release *interruptedRelease, err error) {
	if err != nil {
		s.err = err
		return
	}
	s.release = release
	s.arrange()
}

// checkCreates asks AWS about every unfinished create, and about each ID that the user has entered.
func (s *recoveryScreen) checkCreates(storeErr error) {
	entered := map[string]string{}
	for _, t := range s.answers[s.stack] {
		entered[t.key] = t.finding.Entered
	}
	stacks := s.stacks
	s.attempt(checkingAWS, func(ctx context.Context) (all []recovery.Finding, _ error) {
		for _, stack := range stacks {
			found, err := s.findings(ctx, stack, entered)
			if err != nil {
				return nil, err
			}
			all = append(all, found...)
		}
		return all, nil
	}, func(findings []recovery.Finding, err error) {
		s.err = cmp.Or(err, storeErr)
		if err == nil {
			s.showFindings(findings)
		}
		s.checkSteps(findings)
	})
}

// findings are those of one stack, by name. entered has the typed IDs, by the key of their topics.
func (s *recoveryScreen) findings(ctx context.Context, stack record.StackID, entered map[string]string) ([]recovery.Finding, error) {
	found, err := s.app.Repair.Findings(ctx, stack, true)
	for i := 0; i < len(found) && err == nil; i++ {
		if id := entered[refKey(stack, found[i].ID, found[i].Gen)]; id != "" {
			var checked identified
			checked, err = s.identify(ctx, &found[i], id)
			found[i] = checked.finding
		}
	}
	slices.SortStableFunc(found, func(a, b recovery.Finding) int { return cmp.Compare(a.Label(), b.Label()) })
	return found, err
}

func (s *recoveryScreen) showFindings(findings []recovery.Finding) {
	s.take(lists.Map(findings, s.topicOf))
	s.list.Seek(1, func(r *widget.Row) bool {
		same, _ := r.Data.([]*topic)
		return s.first != nil && slices.ContainsFunc(same, s.first)
	})
	s.first = nil
}

// checkSteps reads the objects of the failed and unknown steps.
func (s *recoveryScreen) checkSteps(known []recovery.Finding) {
	release := s.release
	if release == nil {
		return
	}
	ctx, stop := context.WithCancel(s.ctx)
	s.stopCheck = stop
	check := func(context.Context) (checkedSteps, error) { return release.check(ctx, s.app, known), nil }
	s.background(check, func(checked checkedSteps, _ error) {
		if ctx.Err() != nil { // A newer refresh has begun.
			return
		}
		s.endStepCheck()
		s.checked = checked
		s.arrange()
	})
}

func (s *recoveryScreen) endStepCheck() {
	if s.stopCheck != nil {
		s.stopCheck()
		s.stopCheck = nil
	}
}

// runsNow returns a text that changes whenever a run begins, ends or dies in one of the release's stacks.
func (s *recoveryScreen) runsNow() string {
	return fmt.Sprint(lists.Map(s.members(), func(st *stack) string {
		last := cmp.Or(st.Last, &record.Run{})
		return fmt.Sprint(last.ID, last.Ended.IsZero(), st.state() == running)
	}))
}

// tick follows the store, where an automatic rollback or another stack may still be running. It asks AWS again when
// such a run has begun or ended, or when a wait is over.
func (s *recoveryScreen) tick() {
	if !s.idle() {
		return
	}
	interrupted := s.home.lookup(s.stack).Interrupted
	revision := s.home.snapshot.revision
	mayHaveChanged := revision == "" || revision != s.revisionSeen || s.release == nil
	switch {
	case s.run == nil && interrupted != nil:
		s.run = interrupted
		s.refresh()
	case s.runsNow() != s.runsSeen, s.refreshDue(s.waits()):
		s.refresh()
	case s.run != nil && mayHaveChanged:
		s.poll(&s.releasePoll, s.readRelease, func(release *interruptedRelease, err error) {
			s.revisionSeen = revision
			s.showRelease(release, err)
		})
	}
}

// waits returns the times after which AWS may show more than it did.
func (s *recoveryScreen) waits() []time.Time {
	waits := lists.Map(s.topics, func(t *topic) time.Time { return t.finding.Until })
	var lastRecheck time.Time // One refresh serves all reads that may have been late.
	for _, step := range slices.Concat(s.checked.own, s.checked.undoing) {
		if step.RecheckAt.After(lastRecheck) {
			lastRecheck = step.RecheckAt
		}
	}
	return append(waits, lastRecheck)
}
