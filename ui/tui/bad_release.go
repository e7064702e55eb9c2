package tui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/tui/theme"
)

// This file has what follows a deploy whose release fails its test or sets off an alarm. If going back is plain, the
// rollback runs unasked, and neither esc, q, one ctrl+c nor a signal cancels it. Otherwise the result says why not:
//
//	✗ The release is bad, and is still live. Nothing was deleted.
//	held        Cache prices for an hour  5c09f9bc
//	why         The test exited 1.
//	decide      Going back would call the handler of data:Schema.
//	next        Press Z to review the rollback. Or fix it, and press P.
//
// Start at series.undo.

// A badVerdict says why a release is bad.
type badVerdict struct {
	why        string
	lastOutput string   // of the release's test; may be ""
	doubts     []string // why it was not rolled back unasked
}

// verdictIn reads what the engine says about a bad release that stays live, apart from its advice for the command line.
func verdictIn(messages words.Messages) *badVerdict {
	v := &badVerdict{}
	for _, message := range messages.Without(words.BadReleaseIsLive, words.BadReleaseGoBack, words.BadReleaseGoOn, words.VerdictMayBeWrong) {
		if message.Code == words.BadRelease {
			v.why = message.Args[0]
		} else {
			v.doubts = append(v.doubts, strings.TrimPrefix(message.String(), "- "))
		}
	}
	return v
}

// lines is empty for a nil verdict.
func (v *badVerdict) lines() []releaseLine {
	if v == nil {
		return nil
	}
	why := releaseLine{label: dim("why"), name: v.why, role: theme.Bad}
	if len(v.doubts) > 0 { // They need the room, and the deploy's result has the test's output.
		return []releaseLine{why, {label: dim("decide"), name: strings.Join(v.doubts, " "), role: theme.Warn}}
	}
	return []releaseLine{why, {label: dim("it printed"), name: v.lastOutput}}
}

// isUndoing reports whether the rollback of a bad release is being planned or is running.
func (s *series) isUndoing() bool {
	return s != nil && s.live && s.verdict != nil
}

// isLeftLive reports whether the series has deployed a bad release, about which a person must decide.
func (s *series) isLeftLive() bool { return s != nil && s.holds.Has(words.BadRelease) }

// unheldVerdict says what has become of a release that has not passed its verification, and is not held.
func (s *series) unheldVerdict() []string {
	if s == nil {
		return nil
	}
	said := s.holds.Only(words.BadReleaseStays, words.BadReleaseIsFirst, words.ReleaseUnverified, words.UnverifiedAfterDeletes,
		words.TestAwaitsRest, words.VerificationTaken, words.VerificationTakenLate)
	return lists.Map(said, words.Message.String)
}

// lastOutputOfTest is "" unless the release's test has failed.
func (s *series) lastOutputOfTest() (last string) {
	for _, t := range s.tasks() {
		if t.ID == event.TestID && t.Result.Fails() {
			lines := outputOfTest(t)
			if len(lines) > 1 { // The first line is the command.
				last = lines[len(lines)-1]
			}
		}
	}
	return last
}

// undo plans the rollback of the series' release. Its plan screen is not open, so that no key can cancel it. The series
// stays live meanwhile, which keeps the UI from ending.
func (s *series) undo(bad *runner.BadRelease) {
	m := s.runs[0].model
	s.verdict = &badVerdict{why: bad.Why.String(), lastOutput: s.lastOutputOfTest()}
	back := &planScreen{view: m.newView(record.StackID{}), goal: planTheRollback, verdict: s.verdict}
	back.cancel()
	back.ctx, back.cancel = context.WithCancel(context.WithoutCancel(m.ctx))
	propose := sync.OnceValues(func() (*runner.Proposal, error) {
		plans, err := m.app.Planner.Open(back.ctx, bad.Rollback)
		if err != nil {
			return nil, err
		}
		return m.app.Runner.Propose(back.ctx, plans)
	})
	back.planner = func(context.Context) (*prepare.PlanSet, error) {
		p, err := propose()
		if err != nil {
			return nil, err
		}
		return p.PlanSet, nil
	}
	m.undoUnseen = func() error {
		p, err := propose()
		if err != nil || len(p.Doubts()) > 0 {
			return err
		}
		_, err = m.app.Runner.Run(back.ctx, p, runner.Hooks{})
		return err
	}
	back.whenPlanned = func() {
		m.undoUnseen = nil
		p, err := propose()
		err = cmp.Or(err, back.err)
		switch {
		case err != nil:
			s.leaveLive(bad, words.DoubtUnplanned.With())
			s.verdict.doubts = append(s.verdict.doubts, capital(err.Error()))
			back.cancel()
		case len(p.Doubts()) > 0:
			isWatched := s.runs[0].openScreen() == m.top()
			s.leaveLive(bad, p.Doubts()...)
			back.verdict = s.verdict
			if isWatched { // Elsewhere, a D and a Y may be meant for another plan.
				m.open(back)
			}
		default:
			s.replaceBy(back, p)
		}
	}
	back.refresh()
}

// leaveLive ends the series without a rollback. A user who is leaving reads why in the shell.
func (s *series) leaveLive(bad *runner.BadRelease, doubts ...words.Message) {
	s.holds = append(words.Messages{words.BadRelease.With(bad.Why)}, bad.LeftLive(doubts...)...)
	if m := s.runs[0].model; m.leaving {
		m.app.PassOn(s.holds.Lines())
	}
	s.conclude()
}

// replaceBy runs what --yes approves of a rollback, in place of the series' screen.
func (s *series) replaceBy(back *planScreen, p *runner.Proposal) {
	if shown := s.runs[0].openScreen(); shown != nil {
		back.close(shown)
	}
	for _, part := range p.Parts {
		st := back.stacks[slices.IndexFunc(back.stacks, func(st *stackPlan) bool { return st.step == part.Step })]
		given := plan.ApprovalsOf(p.ApprovedItems(part))
		for _, it := range st.itemsWhere((*plan.Item).CanRun) {
			st.ticked[it] = given.Covers(it)
		}
	}
	back.arrange()
	back.notice = "" // It may say that the deploy has failed.
	back.open(back)
	back.deploy(p, back.stacks)
	s.retire() // Only now, because the UI may end once it has no run.
}
