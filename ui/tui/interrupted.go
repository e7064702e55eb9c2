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

// interruptedRelease is what the store has about a release that failed, was stopped or was killed.
type interruptedRelease struct {
	*stackinfo.Interruption
	own       stepList
	undoing   stepList                       // of its automatic rollbacks
	timelines map[string]*runevents.Timeline // by run; empty for a run of another machine
	isLocal   bool                           // it ran on this machine
}

// A stepList has the steps of a release's runs that have the same verb.
type stepList struct {
	run   *record.Execution // one of those runs, or nil if there is none
	steps []repair.Step     // as the store shows them
	edits *editList
}

func readInterrupted(ctx context.Context, a *app.App, run *record.Execution) (*interruptedRelease, error) {
	in, err := a.StackInfo.Interruption(ctx, run)
	if err != nil {
		return nil, err
	}
	r := &interruptedRelease{Interruption: in, timelines: map[string]*runevents.Timeline{}}
	r.isLocal = a.IsAlive(run.Owner) != resource.Perhaps
	r.own.run = in.Run
	var plans, rollbackPlans plan.Bundle
	for _, st := range in.Stacks {
		plans = append(plans, plan.Entry{Path: st.Path, Plan: st.Plan})
		if st.Rollback != nil {
			r.undoing.run = st.Rollback.Run
			rollbackPlans = append(rollbackPlans, plan.Entry{Path: st.Path, Plan: st.Rollback.Plan})
		}
	}
	for _, run := range r.runs() { // Events only add warnings and calls, so a damaged file must not hide the release.
		r.timelines[run.ID] = cmp.Or(optional.Value(a.StackInfo.RecordedTimeline(run.ID)), &runevents.Timeline{})
	}
	err = cmp.Or(r.own.read(ctx, a, plans), r.undoing.read(ctx, a, rollbackPlans))
	if err != nil {
		return nil, err
	}
	return r, nil
}

func (l *stepList) read(ctx context.Context, a *app.App, plans plan.Bundle) (err error) {
	l.edits = storedEditList(ctx, a, lists.Filter(plans, func(e plan.Entry) bool { return e.Plan != nil }))
	if l.run != nil {
		l.steps, err = a.Repair.StepStates(ctx, l.run, false)
	}
	return err
}

// checkedSteps is what AWS has said about the steps of a release and of its automatic rollbacks.
type checkedSteps struct{ own, undoing []repair.Step }

// check asks AWS about the failed and the unknown steps.
func (r *interruptedRelease) check(ctx context.Context, a *app.App, known []recovery.Finding) (c checkedSteps, err error) {
	c.own, err = a.Repair.StepStates(ctx, r.own.run, true, known...)
	if err == nil && r.undoing.run != nil {
		c.undoing, err = a.Repair.StepStates(ctx, r.undoing.run, true, known...)
	}
	return c, err
}

// show shows the stored steps with what AWS has said about them. A response is void once its record has changed.
func (l *stepList) show(checked []repair.Step) {
	responses := map[string]repair.Step{}
	for _, s := range checked {
		responses[stepKey(&s)] = s
	}
	l.edits.showSteps(lists.Map(l.steps, func(s repair.Step) repair.Step {
		isOpen := s.State == repair.StepUnknown || s.State == repair.StepFailed
		if response, wasChecked := responses[stepKey(&s)]; wasChecked && isOpen && response.Rev == s.Rev {
			return response
		}
		return s
	}))
}

// pathOf returns a stack's name on the command line.
func (r *interruptedRelease) pathOf(id record.StackID) string {
	for _, m := range cmp.Or(r.Run.Release, &record.Release{}).Stacks {
		if m.Stack == id {
			return m.Path
		}
	}
	return id.Name
}

// lacksWatch reports whether the release was cut off in a stack before it had finished watching that stack's alarms.
func (r *interruptedRelease) lacksWatch() bool {
	return slices.ContainsFunc(r.Stacks, func(st stackinfo.InterruptedStack) bool {
		return st.Run.Basis.NeedsWatch && !st.Run.WatchPassed && !st.Overtaken && !hasFailure(st.Run)
	})
}

func (r *interruptedRelease) hasSeveralStacks() bool { return len(r.Stacks)+len(r.NeverStarted) > 1 }

// stackOf returns a stack that the release has started, or the zero value.
func (r *interruptedRelease) stackOf(id record.StackID) stackinfo.InterruptedStack {
	at := slices.IndexFunc(r.Stacks, func(st stackinfo.InterruptedStack) bool { return st.Run.Stack == id })
	if at < 0 {
		return stackinfo.InterruptedStack{}
	}
	return r.Stacks[at]
}

// isLiveIn reports whether the finished changes in a stack are live: a deploy made them, and no later run may have
// changed them.
func (r *interruptedRelease) isLiveIn(id record.StackID) bool {
	return r.Run.Verb == record.VerbDeploy && !r.stackOf(id).Overtaken
}

// pathsWhere names the started stacks that match. It is "" if there are none.
func (r *interruptedRelease) pathsWhere(matches func(stackinfo.InterruptedStack) bool) string {
	return some(lists.Map(lists.Filter(r.Stacks, matches), func(st stackinfo.InterruptedStack) string { return st.Path }))
}

// runs returns all runs of the release, including its automatic rollbacks.
func (r *interruptedRelease) runs() []*record.Execution {
	return slices.Concat(lists.Map(r.Stacks, stackinfo.InterruptedStack.Runs)...)
}

// took is the time from the start of the first run until the end of the last run, or "" if a run has no end.
func (r *interruptedRelease) took() string {
	runs := append(r.runs(), r.Run)
	ends := lists.Map(runs, func(run *record.Execution) time.Time { return run.Ended })
	if slices.ContainsFunc(ends, time.Time.IsZero) {
		return ""
	}
	starts := lists.Map(runs, func(run *record.Execution) time.Time { return run.Began })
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
func hasFailure(run *record.Execution) bool {
	return describe.Failed(run) || run.Counts[string(event.Failed)] > 0
}

// causeOf says why a run has failed, or is "". It uses the stored problems and not the steps, because an alarm is no step.
func causeOf(run *record.Execution) string {
	switch {
	case event.Cause(run.Problems) != nil:
		return describe.Cause(event.Cause(run.Problems))
	case run.Exit == deploy.ExitError: // The credentials have expired, or an output could not be resolved.
		return run.Result
	}
	return ""
}

// causeIn says why the release has stopped in a stack, or is "". A blocked change starts an automatic rollback too.
func causeIn(run *record.Execution, rollback *stackinfo.AutomaticRollback) string {
	if rollback != nil && len(run.Problems) > 0 {
		return describe.Cause(&run.Problems[0])
	}
	return causeOf(run)
}

// causes has a sentence for each run that has failed.
func (r *interruptedRelease) causes() (all []string) {
	for _, st := range r.Stacks {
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
	return cmp.Or(append(lists.Where(r.own.steps, isOfFinding), &repair.Step{})...)
}

// commits says "c9dc8998 → 9472021b", as far as git knows them.
func (r *interruptedRelease) commits() string {
	own := describe.Commit(r.Run).Row
	if r.Run.Verb != record.VerbDeploy || r.Before == nil || own == "" {
		return labelled("→ ", own)
	}
	return words.Join(" ", describe.Commit(r.Before).Row, "→", own)
}

// otherCommitWarning names both commits, unless a deploy of the checkout continues an interrupted deploy or git knows neither.
func otherCommitWarning(interrupted *record.Execution, checkout record.Git) string {
	was := interrupted.Basis.Git
	if was == checkout && !was.Dirty {
		return ""
	}
	name := func(git record.Git) string {
		commit := cmp.Or(describe.Commit(&record.Execution{Basis: record.Basis{Git: git}}).Row, "an unknown commit")
		return strings.Replace(commit, "*", " with uncommitted changes", 1)
	}
	return "This folder has " + name(checkout) + ". The unfinished deploy was of " + name(was) + "."
}
