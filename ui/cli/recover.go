package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui"
)

var recoverCommand = spec{
	use:   "recover STACK",
	short: "Find out what a killed deploy created, and decide what to keep",
	long: `Lists the steps of a failed or interrupted run, and how far each step has got.
For an unfinished update, it shows each property before, as requested and in
AWS. Checks each uncertain resource in AWS and shows whether it is yours, why,
and what you can do. On a terminal, it opens the recovery screen; with --plain,
it asks about each resource. Otherwise it prints the evidence and exits 3,
unless --yes or --decide say what to do.

--yes takes only the steps that need no decision. It reclaims resources that
have your one-time tag (reclaim:nonce), finishes take-overs, repeats requests
that AWS certainly did not run, and waits for resources that may not be visible
yet.`,
	example: `  reclaim recover orders
  reclaim recover orders --yes --scope 123456789012/eu-west-1
  reclaim recover orders --take-lock e-9c41a0b2
  reclaim recover orders --decide Api=reclaim:a1b2c3 --decide Logs=let-go`,
	flags:    runFlags + "allow-data-loss take-lock decide theme",
	flagHelp: flagHelp{"take-lock": "take the lock of `RUN`; make sure that its process has ended"},
	writes:   true,
	run:      onStack((*session).recover),
}

// evidence is what recover knows before anything is decided.
type evidence struct {
	stack       record.StackID
	lock        *workspace.Lock
	findings    []recovery.Finding
	steps       []repair.Step // in this stack; see stepsOf
	verb        string        // of the run that has the steps
	moving      []record.Move // between stacks, unfinished
	unreachable error         // why AWS could not be asked
}

// isAbout reports whether a resource is uncertain, so that any approval may matter for it.
func (e *evidence) isAbout(id string, _ plan.Approval) bool {
	return slices.ContainsFunc(e.findings, func(f recovery.Finding) bool { return f.ID == id })
}

func (e *evidence) isEmpty() bool { return e.lock == nil && len(e.findings)+len(e.moving) == 0 }

type evidenceJSON struct {
	Lock     *workspace.Lock    `json:"hold"`
	Checked  bool               `json:"looked"` // false: from the store alone
	Findings []recovery.Finding `json:"findings"`
	Steps    []repair.Step      `json:"steps"`
	Next     []string           `json:"next"`
}

// recover only reports the evidence, unless flags or a person at a terminal can say what to do.
func (s *session) recover(ctx context.Context, id record.StackID) error {
	wasShown, err := s.recoverOnScreen(ctx, id)
	if wasShown || err != nil {
		return err
	}
	automatic := s.opt.Yes && len(s.opt.Decide) == 0 // then the run itself asks AWS, under the lock
	e, err := s.gatherEvidence(ctx, id, !automatic)
	if err == nil && len(e.findings) > 0 {
		s.names = e.findings[0].Names
		err = runner.ResolveNames(&s.opt.Invocation, s.names, e.isAbout)
	}
	hasAnswers := s.opt.Yes || len(s.opt.Decide) > 0 || s.interactive()
	switch {
	case err != nil:
		return err
	case e.isEmpty():
		e.unreachable = nil // there was nothing to ask
		s.reportEvidence(ctx, e)
		_, err := s.decisionsFromFlags(ctx, s.opt.Decide, e)
		return err
	case e.unreachable != nil || !hasAnswers:
		s.reportEvidence(ctx, e)
		return nil
	}
	err = s.decideAndRecover(ctx, e)
	if _, ok := errors.AsType[workspace.UnreachableError](err); ok {
		e.unreachable = err
		s.reportEvidence(ctx, e)
		return nil
	}
	return err
}

// recoverOnScreen opens the recovery screen for a person at a terminal, and prints the stack's status once the user has left.
// It does nothing if flags give answers or ask for events, or if that screen would have nothing to offer.
func (s *session) recoverOnScreen(ctx context.Context, id record.StackID) (wasShown bool, _ error) {
	isScripted := s.opt.Yes || len(s.opt.Decide) > 0 || s.opt.events != ""
	if isScripted || !s.interactive() || !s.isBrief() {
		return false, nil
	}
	status, err := s.app.StackInfo.Status(ctx, id)
	if err != nil || !tui.CanRecover(&status) {
		return false, err
	}
	if err := cmp.Or(s.checkTakeLock(ctx, status.Lock), s.checkScope(id.Scope)); err != nil {
		return false, err
	}
	s.app.StaysOpen = true
	err = s.openScreen(ctx, tui.Options{Recover: id})
	if errors.Is(err, tui.ErrNoTerminal) {
		return false, nil
	}
	if err != nil || ctx.Err() != nil {
		return true, err
	}
	left, err := s.gatherEvidence(ctx, id, false)
	if err != nil {
		return true, err
	}
	s.reportOpen(ctx, left)
	return true, s.stackStatus(ctx, []record.StackID{id})
}

// gatherEvidence reads the stack's lock, findings and steps. If AWS cannot be asked, they come from the store alone.
func (s *session) gatherEvidence(ctx context.Context, id record.StackID, check bool) (*evidence, error) {
	status, err := s.app.StackInfo.Status(ctx, id)
	if err != nil {
		return nil, err
	}
	for _, bad := range status.Unreadable {
		s.rep.problem(Problem{Exit: deploy.ExitBlocked, ID: bad.ID, Message: fmt.Sprintf(
			"record %q cannot be read, so it may be uncertain too: %s. Next: %s", bad.Key, bad.Reason, s.app.Line("state", "check"))})
	}
	e := &evidence{stack: id, lock: status.Lock, moving: status.Moving}
	e.findings, err = s.app.Repair.Findings(ctx, id, check)
	if _, ok := errors.AsType[workspace.UnreachableError](err); ok {
		e.unreachable = err
		e.findings, err = s.app.Repair.Findings(ctx, id, false)
	}
	if run := status.RunWithOpenSteps(); run != nil && err == nil { // A damaged journal must not prevent the recovery.
		checksSteps := check || e.isEmpty() // With nothing to recover, no run will ask AWS instead.
		e.verb = describe.Verb(run)
		e.steps = optional.Value(s.stepsOf(ctx, e, run, checksSteps))
	}
	return e, err
}

// stepsOf returns the steps of all attempts of a run's release. JSON has only the run's own steps, because scripts rely
// on that.
func (s *session) stepsOf(ctx context.Context, e *evidence, run *record.Run, check bool) ([]repair.Step, error) {
	if s.json {
		return s.app.Repair.StepStatesIn(ctx, e.stack, run, check, e.findings...)
	}
	s.app.MaskHistories(ctx, e.stack) // An earlier attempt's error may quote a private value.
	return s.app.Repair.ListReleaseIn(ctx, e.stack, run, check, e.findings...)
}

// reportEvidence makes the evidence the reply.
func (s *session) reportEvidence(ctx context.Context, e *evidence) {
	next := s.nextAfterEvidence(ctx, e)
	s.reportOpen(ctx, e)
	s.rep.result = evidenceJSON{e.lock, e.unreachable == nil, orEmpty(e.findings), orEmpty(e.steps), orEmpty(next)}
	s.rep.text += s.page().Findings(e.stack, e.lock, e.verb, e.steps, e.findings, next)
}

// reportOpen adds an exit code for each thing that is still open.
func (s *session) reportOpen(ctx context.Context, e *evidence) {
	if e.lock != nil {
		s.rep.shown(deploy.ExitLocked, "", s.app.Locked(ctx, e.lock).Error())
	}
	for _, f := range e.findings {
		s.rep.shown(deploy.ExitUncertain, f.ID, f.Summary)
	}
	for _, m := range e.moving {
		s.rep.problem(Problem{Exit: deploy.ExitUncertain, ID: m.To.ID, Message: words.MoveOpen.With(m).String()})
	}
	if e.unreachable != nil {
		s.fail(fmt.Errorf("AWS was not checked: %w", e.unreachable))
	}
}

// nextAfterEvidence lists the ways to continue. None of them chooses an answer for the user.
func (s *session) nextAfterEvidence(ctx context.Context, e *evidence) []string {
	args := []string{"recover", s.app.ShortName(ctx, e.stack)}
	switch {
	case e.isEmpty():
		return nil
	case e.lock != nil && e.lock.Alive == resource.Yes:
		return s.app.Locked(ctx, e.lock).Next
	case e.lock != nil:
		args = append(args, "--take-lock", e.lock.RunID)
	}
	next := []string{s.app.Line(args...)}
	scope := prepare.ScopeArgs(e.stack.Scope)
	if s.opt.takeLock != "" && !s.interactive() { // or it would suggest what was just run
		next[0] += "  # on a terminal, where it asks"
	}
	if len(e.findings) == 0 || slices.ContainsFunc(e.findings, func(f recovery.Finding) bool { return f.Auto }) {
		next = append(next, s.app.Line(slices.Concat(args, []string{"--yes"}, scope)...))
	}
	for _, f := range e.findings {
		if choices := offeredChoices(&f); !f.Auto && choices != "" {
			next = append(next, s.app.Line(slices.Concat(args, scope, []string{"--decide", f.Names.Typed(f.ID) + "=CHOICE"})...)+"  # CHOICE: "+choices)
		}
	}
	return next
}

func (s *session) decideAndRecover(ctx context.Context, e *evidence) (err error) {
	if err := cmp.Or(s.checkTakeLock(ctx, e.lock), s.checkUnattended(true, e.stack.Scope, "")); err != nil {
		return err
	}
	r := deploy.RecoverRequest{Stack: e.stack, TakeLock: s.opt.takeLock, Auto: s.opt.Yes, AllowDataLoss: s.opt.Losses}
	if s.opt.Yes || len(s.opt.Decide) > 0 {
		r.Later = postponedByFlags(s.opt.Decide)
		r.Decide, err = s.decisionsFromFlags(ctx, s.opt.Decide, e)
	} else {
		err = s.askRecovery(ctx, e, &r)
	}
	if err != nil {
		return err
	}
	if len(s.opt.Decide) > 0 && s.refuseDataLoss(ctx, e, r.Decide) {
		return nil
	}
	_, err = s.execute(func(ctl prepare.Control) (runner.Result, error) { return s.app.Repair.Recover(ctx, r, ctl) })
	return err
}

// checkTakeLock never lets recover take the lock of a running process, or one that nobody named.
func (s *session) checkTakeLock(ctx context.Context, lock *workspace.Lock) error {
	switch {
	case lock == nil && s.opt.takeLock != "":
		s.note("the lock of %s is already gone; continuing", s.opt.takeLock)
		s.opt.takeLock = ""
	case lock == nil:
	case s.opt.takeLock != "" && s.opt.takeLock != lock.RunID:
		return fmt.Errorf("--take-lock names %s, but %w", s.opt.takeLock, s.app.Locked(ctx, lock))
	case lock.Alive == resource.Yes, s.opt.takeLock == "" && !s.interactive():
		return s.app.Locked(ctx, lock)
	}
	return nil
}
