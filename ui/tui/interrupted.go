package tui

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file reads an unfinished release for the recovery screen, and answers that screen's questions about it. A
// release may take several attempts. Each attempt is one command, which has a run in each stack that it has reached. A
// step is one action on one resource. For example, a retry of a release has failed in api:
//
//	Cause    api:PayFn: … not authorized to perform: lambda:UpdateFunctionCode    causes
//	         The list includes earlier runs.                                      attemptsNote
//	FAILED         api   PayFn            code old → fixed, memory 256 → 1024
//	NOT DONE       web   the whole stack
//	DONE           data  JobLogs          retention 7 → 30 days
//
// The embedded Interruption describes only the one command (stackOf), whereas own covers all attempts (listedStack).
// Start at readInterrupted. interrupted_rows.go makes the rows.

// interruptedRelease is what the store has about a release that failed, was stopped or was killed.
type interruptedRelease struct {
	*stackinfo.Interruption
	own       stepList                       // the release's own steps, over all attempts
	undoing   stepList                       // of its automatic rollbacks
	timelines map[string]*runevents.Timeline // by run; empty for a run of another machine
	isLocal   bool                           // it ran on this machine
}

// A stepList has the steps of a release, or of its automatic rollbacks. A resource needs two rows if one attempt has
// changed it and the next has not finished a further change. Such rows are in different levels.
type stepList struct {
	*repair.Listing
	levels []*editList // one for each of Listing.Levels, and at least one
}

func readInterrupted(ctx context.Context, a *app.App, run *record.Run) (*interruptedRelease, error) {
	in, err := a.StackInfo.Interruption(ctx, run)
	if err != nil {
		return nil, err
	}
	r := &interruptedRelease{Interruption: in, timelines: map[string]*runevents.Timeline{}}
	r.isLocal = a.IsAlive(run.Owner) != resource.Perhaps
	r.own, err = readStepList(ctx, a, in.Run)
	if err != nil {
		return nil, err
	}
	var rollback *record.Run
	runs := lists.Map(r.runs(), func(run *record.Run) string { return run.ID })
	for _, st := range r.own.Stacks {
		if st.Rollback != nil {
			rollback = st.Rollback.Run
		}
	}
	for i := range r.own.Steps {
		runs = append(runs, r.own.Steps[i].Run)
	}
	for _, id := range lists.Without(lists.Unique(runs), "") {
		// Events only add warnings and calls, so a damaged file must not hide the release.
		r.timelines[id] = cmp.Or(optional.Value(a.StackInfo.RecordedTimeline(id)), &runevents.Timeline{})
	}
	r.undoing, err = readStepList(ctx, a, rollback)
	if err != nil {
		return nil, err
	}
	return r, nil
}

// readStepList returns an empty list if run is nil.
func readStepList(ctx context.Context, a *app.App, run *record.Run) (l stepList, err error) {
	l.Listing = &repair.Listing{}
	if run != nil {
		l.Listing, err = a.Repair.ListRelease(ctx, run)
	}
	if err != nil {
		return stepList{}, err
	}
	for _, plans := range lists.Or(l.Levels, []plan.Bundle{nil}) {
		l.levels = append(l.levels, storedEditList(ctx, a, plans))
	}
	return l, nil
}

// checkedSteps is what AWS has said about the steps of a release and of its automatic rollbacks.
type checkedSteps struct{ own, undoing []repair.Step }

// check asks AWS about the failed and the unknown steps.
func (r *interruptedRelease) check(ctx context.Context, a *app.App, known []recovery.Finding) checkedSteps {
	return checkedSteps{
		own:     a.Repair.CheckListing(ctx, r.own.Listing, known...),
		undoing: a.Repair.CheckListing(ctx, r.undoing.Listing, known...),
	}
}

// show shows the stored steps with what AWS has said about them.
func (l *stepList) show(checked []repair.Step) {
	steps := l.With(checked)
	for level, edits := range l.levels {
		edits.showSteps(lists.Filter(steps, func(s repair.Step) bool { return s.Level == level }))
	}
}

// pathOf returns a stack's name on the command line.
func (r *interruptedRelease) pathOf(id record.StackID) string {
	for _, m := range cmp.Or(r.Run.Release, &record.Command{}).Stacks {
		if m.Stack == id {
			return m.Path
		}
	}
	return cmp.Or(r.listedStack(id).Path, id.Name)
}

// lacksWatch reports whether the release was cut off in a stack before it had finished watching that stack's alarms.
func (r *interruptedRelease) lacksWatch() bool {
	return slices.ContainsFunc(r.Stacks, func(st stackinfo.InterruptedStack) bool {
		return st.Run.Basis.NeedsWatch && !st.Run.WatchPassed && !st.Overtaken && !hasFailure(st.Run)
	})
}

func (r *interruptedRelease) hasSeveralStacks() bool {
	hasOtherPlans := func(st stackinfo.SpannedStack) bool { return st.Stack != r.Run.Stack && len(st.Planned) > 0 }
	return len(r.Stacks)+len(r.NeverStarted) > 1 || slices.ContainsFunc(r.own.Stacks, hasOtherPlans)
}

// listedStack returns a stack in which any attempt has run, or the zero value.
func (r *interruptedRelease) listedStack(id record.StackID) stackinfo.SpannedStack {
	at := slices.IndexFunc(r.own.Stacks, func(st stackinfo.SpannedStack) bool { return st.Stack == id })
	if at < 0 {
		return stackinfo.SpannedStack{}
	}
	return r.own.Stacks[at]
}

// hasStepsIn reports whether a stack has listed steps, other than moves.
func (r *interruptedRelease) hasStepsIn(id record.StackID) bool {
	return slices.ContainsFunc(r.own.Steps, func(s repair.Step) bool { return s.Stack == id && s.Action != repair.StepMove })
}

// runOf returns the run that has given a step its state. It returns nil for a move, and for an automatic rollback.
func (r *interruptedRelease) runOf(s *repair.Step) *record.Run {
	return cmp.Or(lists.Filter(r.listedStack(s.Stack).Planned, func(run *record.Run) bool { return run.ID == s.Run })...)
}

// stackOf returns a stack that the command itself has started, or the zero value.
func (r *interruptedRelease) stackOf(id record.StackID) stackinfo.InterruptedStack {
	at := slices.IndexFunc(r.Stacks, func(st stackinfo.InterruptedStack) bool { return st.Run.Stack == id })
	if at < 0 {
		return stackinfo.InterruptedStack{}
	}
	return r.Stacks[at]
}

// pathsWhere names the listed stacks that match. It is "" if there are none.
func (r *interruptedRelease) pathsWhere(matches func(stackinfo.SpannedStack) bool) string {
	return some(lists.Map(lists.Filter(r.own.Stacks, matches), func(st stackinfo.SpannedStack) string { return st.Path }))
}

// attemptsNote says what the list has besides the command's own changes, or is "". For example: "The list includes
// earlier runs and 3b73cce5 by ci."
func (r *interruptedRelease) attemptsNote() string {
	var sentences []string
	var attempts string
	if r.own.Attempt > 1 {
		attempts = "earlier runs"
	}
	others := lists.Map(r.own.Others, func(run record.Run) string {
		return cmp.Or(describe.Commit(&run).Row, "another deploy") + " by " + run.Owner.User
	})
	if included := words.Join(" and ", attempts, some(lists.Unique(others))); included != "" {
		sentences = append(sentences, "The list includes "+included+".")
	}
	if later := r.own.Later; later != nil {
		sentences = append(sentences, "Z first rolls back the later deploy of "+r.pathsOfCommand(later)+".")
	}
	isLeftByRollback := func(st stackinfo.SpannedStack) bool { return st.KeepsChanges && r.hasStepsIn(st.Stack) }
	if paths := r.pathsWhere(isLeftByRollback); paths != "" {
		sentences = append(sentences, "Z leaves changes in "+paths+".")
	}
	if r.own.LacksValues {
		sentences = append(sentences, "Some values are missing, because the store no longer has their plans.")
	}
	return strings.Join(sentences, " ")
}

// pathsOfCommand names the stacks in which the command of a run has listed runs, or else the run's own stack.
func (r *interruptedRelease) pathsOfCommand(run *record.Run) string {
	isOfCommand := func(other *record.Run) bool { return stackinfo.IsSameCommand(other, run) }
	paths := r.pathsWhere(func(st stackinfo.SpannedStack) bool { return slices.ContainsFunc(st.Planned, isOfCommand) })
	return cmp.Or(paths, r.pathOf(run.Stack))
}

// openStacks returns the stacks whose runs in the command have open work.
func (r *interruptedRelease) openStacks() []stackinfo.InterruptedStack {
	return lists.Filter(r.Stacks, func(st stackinfo.InterruptedStack) bool { return st.IsOpen })
}

// stackToContinue returns a stack whose status says how to continue the command. A stack that a later run has finished
// no longer does.
func (r *interruptedRelease) stackToContinue() record.StackID {
	if len(r.NeverStarted) > 0 && r.stackOf(r.Run.Stack).Overtaken && !r.stackOf(r.Run.Stack).IsOpen {
		return r.NeverStarted[0].Stack
	}
	return r.Run.Stack
}

// runs returns all runs of the command, including its automatic rollbacks.
func (r *interruptedRelease) runs() []*record.Run {
	return slices.Concat(lists.Map(r.Stacks, stackinfo.InterruptedStack.Runs)...)
}

// took is the time from the start of the first run until the end of the last run, or "" if a run has no end.
func (r *interruptedRelease) took() string {
	runs := append(r.runs(), r.Run)
	ends := lists.Map(runs, func(run *record.Run) time.Time { return run.Ended })
	if slices.ContainsFunc(ends, time.Time.IsZero) {
		return ""
	}
	starts := lists.Map(runs, func(run *record.Run) time.Time { return run.Began })
	return describe.Stopwatch(slices.MaxFunc(ends, time.Time.Compare).Sub(slices.MinFunc(starts, time.Time.Compare)))
}

// failureOf returns the failure that a run of the release has stored for a resource, or nil. The release may be nil.
func (r *interruptedRelease) failureOf(stack record.StackID, id string) *record.Problem {
	if r == nil {
		return nil
	}
	for _, run := range slices.Backward(r.runs()) {
		at := slices.IndexFunc(run.Problems, func(p record.Problem) bool { return p.ID == id && p.Result == string(event.Failed) })
		if run.Stack == stack && at >= 0 {
			return &run.Problems[at]
		}
	}
	return nil
}

// hasFailure reports whether a run has failed, even if an uncertain resource has decided its exit code.
func hasFailure(run *record.Run) bool {
	return describe.Failed(run) || run.Counts[string(event.Failed)] > 0
}

// causeOf says why a run has failed, or is "". It uses the stored problems and not the steps, because an alarm is no step.
func causeOf(run *record.Run) string {
	switch {
	case event.Cause(run.Problems) != nil:
		return describe.Cause(event.Cause(run.Problems))
	case run.Exit == deploy.ExitError: // The credentials have expired, or an output could not be resolved.
		return run.Result
	}
	return ""
}

// causeIn says why the release has stopped in a stack, or is "". A blocked change starts an automatic rollback too.
func causeIn(run *record.Run, rollback *stackinfo.AutomaticRollback) string {
	if rollback != nil && len(run.Problems) > 0 {
		return describe.Cause(&run.Problems[0])
	}
	return causeOf(run)
}

// causes has a sentence for each open run that has failed.
func (r *interruptedRelease) causes() (all []string) {
	for _, st := range r.openStacks() {
		var place string
		if r.hasSeveralStacks() {
			place = st.Path + ":"
		}
		all = append(all, labelled(place, causeIn(st.Run, st.Rollback)))
		if st.Rollback != nil {
			all = append(all, labelled("The rollback failed too: "+place, causeOf(st.Rollback.Run)))
		}
	}
	return lists.Without(all, "")
}

// stepOf returns the stored step that a finding is about, or the zero step. The release may be nil.
func (r *interruptedRelease) stepOf(f *recovery.Finding) *repair.Step {
	if r == nil {
		return &repair.Step{}
	}
	isOfFinding := func(s *repair.Step) bool { return s.ID == f.ID && s.Gen == f.Gen && s.Stack == f.Stack }
	found := slices.Concat(lists.Where(r.own.Steps, isOfFinding), lists.Where(r.own.Undone, isOfFinding))
	return cmp.Or(append(found, &repair.Step{})...)
}

// commits says "c9dc8998 → 9472021b", as far as git knows them. It names a commit once if both are equal.
func (r *interruptedRelease) commits() string {
	own := describe.Commit(r.Run).Row
	if r.Run.Verb != record.VerbDeploy || r.own.Before == nil || own == "" {
		return labelled("→ ", own)
	}
	before := describe.Commit(r.own.Before).Row
	if before == own {
		return own
	}
	return words.Join(" ", before, "→", own)
}

// otherCommitWarning names both commits, unless a deploy of the checkout continues an interrupted deploy or git knows neither.
func otherCommitWarning(interrupted *record.Run, checkout record.Git) string {
	was := interrupted.Basis.Git
	if was.Is(checkout) && !was.Dirty {
		return ""
	}
	if was.Commit == checkout.Commit && was.Dirty {
		return "The unfinished deploy had uncommitted changes."
	}
	name := func(git record.Git) string {
		commit := cmp.Or(describe.Commit(&record.Run{Basis: record.Basis{Git: git}}).Row, "an unknown commit")
		return strings.Replace(commit, "*", " with uncommitted changes", 1)
	}
	return "This folder has " + name(checkout) + ". The unfinished deploy was of " + name(was) + "."
}
