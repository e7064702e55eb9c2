package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

// This file finds the runs that have changed an app since its last good release. The result is only for display.

// A Span has the runs whose changes belong in the list of an unfinished release.
type Span struct {
	Attempt int // the position of the deploy among its release's attempts, from 1
	Stacks  []StackSpan
	// Others has the listed deploys that are of another commit or of another release, oldest first.
	Others []record.Execution
}

// A StackSpan is one stack's part of a Span.
type StackSpan struct {
	Stack record.StackID
	Path  string
	// Runs has all runs of the stack, of which Runs[From:To] are in the span.
	Runs     []record.Execution
	From, To int
	// Outside is set if the release has not changed the stack, so that the release's rollback skips the stack.
	Outside bool
}

// SpanOf returns the span that leads up to a deploy. It includes the later commands that stopped before they reached
// the deploy's stack, because that stack still shows the deploy as its failure.
func SpanOf(v record.View, deployed *record.Execution) (Span, error) {
	l, err := readDeployLog(v, deployed.Stack)
	if err != nil {
		return Span{}, err
	}
	own := l.attemptOf[deployed.ID]
	if own == nil {
		own = l.addAttemptWithoutRelease(deployed)
	}
	attempts := upTo(l.releaseOf(own), own)
	listed := l.withUnfinishedReleases(slices.Concat(attempts, l.laterStoppedBefore(deployed.Stack, own)))
	span := Span{Attempt: len(attempts)}
	for _, stack := range stacksOf(listed) {
		st := l.spanIn(stack, listed)
		st.Outside = stack != deployed.Stack && l.partOf(attempts, stack) == nil
		span.Stacks = append(span.Stacks, st)
		span.Others = append(span.Others, lists.Filter(st.Listed(), func(run record.Execution) bool {
			a := l.attemptOf[run.ID]
			hasOtherCommit := a != own && run.Basis.Git.Commit != deployed.Basis.Git.Commit
			return run.Verb == record.VerbDeploy && !run.Refused && (hasOtherCommit || !slices.Contains(attempts, a))
		})...)
	}
	slices.SortStableFunc(span.Others, byStart)
	return span, nil
}

// Listed returns the stack's runs in the span, oldest first.
func (st StackSpan) Listed() []record.Execution { return st.Runs[st.From:st.To] }

// laterStoppedBefore returns the attempts between own and the next attempt in a stack that meant to run that stack.
func (l *deployLog) laterStoppedBefore(stack record.StackID, own *attempt) (later []*attempt) {
	for _, next := range l.attempts[slices.Index(l.attempts, own)+1:] {
		if next.runIn(stack) != nil {
			break
		}
		if slices.Contains(next.pending, stack) {
			later = append(later, next)
		}
	}
	return later
}

func upTo(attempts []*attempt, last *attempt) []*attempt {
	return attempts[:slices.Index(attempts, last)+1]
}

// withUnfinishedReleases adds the releases that are unfinished in the newest attempt's stacks. For example, a fix of
// one stack alone is a new release, but the other stacks still have the changes of the release that failed.
func (l *deployLog) withUnfinishedReleases(attempts []*attempt) []*attempt {
	newest := attempts[len(attempts)-1]
	all := slices.Clone(attempts)
	for _, stack := range newest.pending {
		for _, run := range l.spanIn(stack, attempts).unfinishedRuns() {
			other := l.attemptOf[cmp.Or(run.Of, run.ID)]
			if other != nil && !slices.Contains(all, other) {
				all = append(all, l.releaseOf(other)...)
			}
		}
	}
	return upTo(l.inOrder(all), newest)
}

// unfinishedRuns returns the deploys and rollbacks that show that a release may be live in part. That includes an
// automatic rollback just before the span, because it has restored only its own stack.
func (st StackSpan) unfinishedRuns() []*record.Execution {
	unfinished := lists.Where(st.Listed(), (*record.Execution).HasStoppedShort)
	if st.From > 0 && isAutomatic(&st.Runs[st.From-1], st.Runs) {
		unfinished = append(unfinished, &st.Runs[st.From-1])
	}
	return unfinished
}

// spanIn returns a stack's runs since the last run that went live outside some attempts, until the newest attempt.
func (l *deployLog) spanIn(stack record.StackID, attempts []*attempt) StackSpan {
	st := StackSpan{Stack: stack, Path: pathIn(attempts, stack), Runs: l.runs[stack]}
	newest := attempts[len(attempts)-1].runs[0]
	for i := range st.Runs {
		run := &st.Runs[i]
		isOfNewest := run.ID == newest.ID || (run.Release != nil && run.Of == "" && areOfSameCommand(run, newest))
		if isOfNewest || slices.Contains(attempts, l.attemptOf[run.ID]) || run.Began.Before(newest.Began) {
			st.To = i + 1
		}
	}
	st.From = st.To
	for st.From > 0 && !l.isBaseline(&st.Runs[st.From-1], attempts) {
		st.From--
	}
	return st
}

// isBaseline reports whether a run has left its stack in a state that the changes of some attempts are measured from.
func (l *deployLog) isBaseline(run *record.Execution, attempts []*attempt) bool {
	destroysStack := run.Verb == record.VerbDestroy && len(run.Only) == 0
	leftOnlyBlockedDeletes := run.IsRollbackInEffect() && !run.ChangesLeft && run.Counts[string(event.Blocked)] > 0
	precedesAttempts := run.Began.Before(attempts[0].runs[0].Began)
	switch {
	case run.Refused:
		return false
	case destroysStack, run.Verb == record.VerbImport:
		return true
	case leftOnlyBlockedDeletes && precedesAttempts: // Those deletes belong to the release that it undid.
		return true
	case run.Of != "": // A rollback to one of the attempts has left the release in place.
		return run.WentLive() && !slices.Contains(attempts, l.attemptOf[OriginOf(run, l.runs[run.Stack]).ID])
	}
	return run.WentLive() && !slices.Contains(attempts, l.attemptOf[run.ID])
}

// pathIn returns a stack's name on the command line.
func pathIn(attempts []*attempt, stack record.StackID) string {
	for _, a := range slices.Backward(attempts) {
		if at := slices.Index(a.members, stack); at >= 0 && len(a.members) > 1 {
			return a.runs[0].Release.Stacks[at].Path
		}
	}
	return stack.Name
}
