package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// approve asks for a confirmation, unless the flags approve every change. It fails if the proposal may not run. reviewed
// is set if the user chose to run the plans after seeing them. The result has other plans than p if the user has let go
// of a resource.
func (s *session) approve(ctx context.Context, p proposal, reviewed bool) (proposal, error) {
	if !p.Plan.HasChanges() {
		if err := cmp.Or(s.checkScopeOfOnly(p.Proposal), p.Check()); err != nil {
			return p, err
		}
		return p, s.askToLift(ctx, p.Plan)
	}
	asksNothing := !p.needsConfirmation()
	p, err := s.askConsent(ctx, p)
	if err != nil {
		return p, err
	}
	err = p.Check()
	if errors.Is(err, runner.ErrNotApproved) && s.opt.Yes {
		return p, s.explainNotApproved(err, p.HowToAllow())
	}
	if err != nil {
		return p, err
	}
	nextHasFlags := s.isBrief() && s.watching == nil // The result's next command is still in view there.
	if note := p.LeftOut(); note != "" && !nextHasFlags {
		s.flushText()
		s.note("%s", note)
	}
	if asksNothing && !reviewed {
		return p, s.pauseBeforeStart(ctx)
	}
	return p, nil
}

// startPause is how long a person has to stop a command whose flags approve every change.
const startPause = 10 * time.Second

// pauseBeforeStart lets a person who expected a question stop the command. It reads no input, because a question would
// hang a script that has a terminal and relies on its flags.
func (s *session) pauseBeforeStart(ctx context.Context) error {
	isUnattended := s.opt.Yes || !s.interactive() || s.Getenv("CI") != ""
	if isUnattended || s.watching != nil {
		return nil
	}
	release, err := s.app.SignIns.Reserve(ctx) // A prompt would hide the plan while the time runs.
	if err != nil {
		return err
	}
	defer release()
	s.flushText()
	fmt.Fprintln(s.Stderr, s.page().Wrap(words.StartsSoon.With(int(startPause.Seconds())).String()))
	return s.Clock.Sleep(ctx, startPause)
}

// explainNotApproved adds the flags that would help, if there are any.
func (s *session) explainNotApproved(err error, flags string) error {
	if flags != "" {
		err = fmt.Errorf("%w; to allow it, add %s", err, flags)
	}
	if s.interactive() {
		return err
	}
	return workspace.Blocked("%w", err)
}

// askToLift gets the consent to a deploy that changes no resource, but lifts a guard.
func (s *session) askToLift(ctx context.Context, p *plan.Plan) error {
	switch {
	case !p.LoosensGuards() || !p.Unchanged():
		return nil
	case s.watching != nil:
		return s.consentToWatch(ctx, p.Stack.Scope)
	}
	return s.requireYes(ctx, p.Stack.Scope, words.LiftQuestion.With().String(), "yes")
}

// checkScopeOfOnly checks --scope for a single stack. Those of an app were checked before their plans were shown.
func (s *session) checkScopeOfOnly(p *runner.Proposal) error {
	if p.PlanSet.Selection.OfApp {
		return nil
	}
	return s.checkScope(p.Plan.Stack.Scope)
}

func (s *session) askConsent(ctx context.Context, p proposal) (proposal, error) {
	if s.watching != nil {
		return p, s.consentToWatch(ctx, p.Plan.Stack.Scope)
	}
	err := cmp.Or(s.checkUnattended(s.opt.Yes, p.Plan.Stack.Scope, p.HowToAllow()), p.CheckNoneBlocked())
	if err != nil || s.opt.Yes {
		return p, err
	}
	if p.needsConfirmation() {
		return s.confirmPlan(ctx, p)
	}
	s.rep.text += s.page().Dangers(p.review) + s.page().Reminders(p.review.Reminders)
	s.sayWhatRollsBack(p.PlanSet)
	return p, nil
}
