package release

import (
	"maps"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file finds the deploy commands ("attempts") that belong to one release, so that a rollback undoes all of them
// (S24). For example, a deploy of the stacks db and web updates db, and fails in web. The next command may be:
//   - a retry, with the same templates. db is unchanged and gets no run, but both commands are one release;
//   - a correction, of both stacks with a fixed template for web. Its release includes the failed attempt;
//   - a hotfix, of web alone with another template. That is a release of its own.
//
// That is so after a failure. If the first command only left something out, such as a replacement that --yes does not
// approve, the next one joins it only by changing nothing else (mayContinue). Nothing joins a command whose user chose
// to leave something out, as with --only.
//
// Start at readDeployLog, which links the attempts, and releaseOf, which follows the links.

// An attempt is one deploy command.
type attempt struct {
	index   int              // in deployLog.attempts
	members []record.StackID // all selected stacks, in plan order
	pending []record.StackID // the stacks that it meant to run
	runs    []*record.Run

	cleanUps map[record.StackID]string // see record.Member.CleanUp

	// retries are the later attempts that deployed the same templates and parameters to a stack that this one left unfinished.
	// corrections did so with other templates or parameters, and kept what this attempt had done to the other stacks.
	retries, corrections []*attempt
	// continued are the earlier attempts that this one retries or corrects.
	continued []*attempt

	mendsFailure    bool // it continues an attempt that has failed, however indirectly
	inheritsFailure bool // it has left out the resource at which such an attempt failed
}

// A deployLog has the runs and the deploy commands of all stacks that have ever been deployed together with one stack.
// Its maps and attempts are shared, and never change once it is made.
type deployLog struct {
	view      record.View
	runs      map[record.StackID][]record.Run
	attempts  []*attempt          // the oldest first
	attemptOf map[string]*attempt // by the ID of a deploy run
}

// readDeployLog returns the log of a stack's app. All stacks of an app start at the same stack, and so share one log.
func readDeployLog(v record.View, stack record.StackID) (*deployLog, error) {
	runs, err := v.Runs(stack)
	if err != nil {
		return nil, err
	}
	if newest := newestMatch(runs, isDeployOfRelease); newest != nil && len(newest.Release.Stacks) > 0 {
		l, err := sharedLogFrom(v, newest.Release.Stacks[0].Stack)
		if err != nil || l.runs[stack] != nil { // The first stack may have no run that leads back here.
			return l, err
		}
	}
	return sharedLogFrom(v, stack)
}

// sharedLogFrom calls readLogFrom only once for each stack and state of the store.
func sharedLogFrom(v record.View, stack record.StackID) (*deployLog, error) {
	type logFrom record.StackID
	shared, err := record.Derive(v, logFrom(stack), func() (*deployLog, error) { return readLogFrom(v, stack) })
	if err != nil {
		return nil, err
	}
	l := *shared
	l.view = v // The read that has made the log may have ended.
	return &l, nil
}

// readLogFrom reads the runs of a stack, of the stacks that its deploys have selected, of theirs, and so on.
func readLogFrom(v record.View, stack record.StackID) (*deployLog, error) {
	all := map[record.StackID][]record.Run{}
	var stacks stackSet
	stacks.add(stack)
	var deploys []*record.Run
	for i := 0; i < len(stacks.inOrder); i++ {
		runs, err := v.Runs(stacks.inOrder[i])
		if err != nil {
			return nil, err
		}
		all[stacks.inOrder[i]] = runs
		for _, run := range lists.Where(runs, isDeployOfRelease) {
			deploys = append(deploys, run)
			for _, member := range run.Release.Stacks {
				stacks.add(member.Stack)
			}
		}
	}
	return newDeployLog(v, all, deploys), nil
}

// readLogOrOwnRuns is readDeployLog for the stack that has some runs. If another stack's history is unreadable, the log
// has only those runs, because that must not prevent a rollback.
func readLogOrOwnRuns(v record.View, runs []record.Run) *deployLog {
	l, err := readDeployLog(v, runs[0].Stack)
	if err != nil {
		return newDeployLog(v, map[record.StackID][]record.Run{runs[0].Stack: runs}, lists.Where(runs, isDeployOfRelease))
	}
	return l
}

// including returns the log with a deploy that may not have been stored yet.
func (l *deployLog) including(run *record.Run) *deployLog {
	if l.attemptOf[run.ID] != nil {
		return l
	}
	deploys := slices.Concat(lists.Map(l.attempts, func(a *attempt) []*record.Run { return a.runs })...)
	return newDeployLog(l.view, l.runs, append(deploys, run))
}

// newDeployLog links the attempts that the deploys among some runs belong to.
func newDeployLog(v record.View, all map[record.StackID][]record.Run, deploys []*record.Run) *deployLog {
	l := &deployLog{view: v, runs: all, attemptOf: map[string]*attempt{}}
	for _, runs := range byCommand(deploys) {
		a := l.addAttempt(membersOf(runs[0].Release))
		a.runs = runs
		a.pending = meantToRun(runs)
		for _, run := range runs {
			a.addCleanUps(run.Release)
			l.attemptOf[run.ID] = a
		}
	}
	for i, a := range l.attempts {
		hasFailed := a.hasFailed()
		if !hasFailed && a.isPartialByChoice() && !a.mendsFailure {
			continue
		}
		for _, stack := range a.pending {
			if own := a.runIn(stack); hasFailed || (own != nil && own.WentLive()) {
				a.findSuccessors(stack, l.runs[stack], l.attempts[i+1:])
			} else {
				a.findContinuation(stack, l.attempts[i+1:])
			}
		}
		for _, stack := range a.leftOutCleanUps() {
			a.findCleanUp(stack, l.attempts[i+1:])
		}
	}
	return l
}

// addAttempt adds an attempt that has no runs yet, as the newest one.
func (l *deployLog) addAttempt(members []record.StackID) *attempt {
	a := &attempt{index: len(l.attempts), members: members}
	l.attempts = append(l.attempts, a)
	return a
}

func (a *attempt) addCleanUps(r *record.Command) {
	for _, m := range r.Stacks {
		if m.CleanUp == "" {
			continue
		}
		if a.cleanUps == nil {
			a.cleanUps = map[record.StackID]string{}
		}
		a.cleanUps[m.Stack] = m.CleanUp
	}
}

// leftOutCleanUps returns the stacks that the attempt did not run, because their only changes were unapproved deletes
// (the "clean-up").
func (a *attempt) leftOutCleanUps() []record.StackID {
	return lists.Filter(a.members, func(stack record.StackID) bool {
		return a.cleanUps[stack] != "" && !slices.Contains(a.pending, stack)
	})
}

// meantToRun returns the stacks that a command has run, or that one of its runs lists as pending.
func meantToRun(runs []*record.Run) []record.StackID {
	var stacks stackSet
	for _, run := range runs {
		for _, member := range run.Release.Stacks {
			if member.Pending {
				stacks.add(member.Stack)
			}
		}
		stacks.add(run.Stack)
	}
	return stacks.inOrder
}

// A stackSet has each stack once, in the order in which they were added. Its zero value is ready.
type stackSet struct {
	inOrder []record.StackID
	has     map[record.StackID]bool
}

func (s *stackSet) add(stack record.StackID) {
	if s.has[stack] {
		return
	}
	if s.has == nil {
		s.has = map[record.StackID]bool{}
	}
	s.has[stack] = true
	s.inOrder = append(s.inOrder, stack)
}

func isDeployOfRelease(run *record.Run) bool {
	return run.Verb == record.VerbDeploy && run.Release != nil
}

func membersOf(r *record.Command) []record.StackID {
	return lists.Map(r.Stacks, func(m record.Member) record.StackID { return m.Stack })
}

// runIn returns the attempt's last run in a stack, or nil.
func (a *attempt) runIn(stack record.StackID) *record.Run {
	for _, run := range slices.Backward(a.runs) {
		if run.Stack == stack {
			return run
		}
	}
	return nil
}

// findSuccessors adds the later attempts that continue what a has left unfinished in one stack to a.retries or
// a.corrections. While a successful hotfix is live, only a retry continues the attempt. runs are those of the stack.
func (a *attempt) findSuccessors(stack record.StackID, runs []record.Run, later []*attempt) {
	own := a.runIn(stack)
	if own != nil && !own.HasStoppedShort() {
		return
	}
	onlyDeletesLeft := own != nil && own.IsSuccessfulDeploy()
	var hotfixes []string
	isAmongHotfixes := func(run *record.Run) bool { return slices.Contains(hotfixes, run.ID) }
	for _, next := range later {
		run := next.runIn(stack)
		if run == nil {
			continue
		}
		hasHotfix := len(hotfixes) > 0 && slices.ContainsFunc(deploysInEffect(before(runs, run)), isAmongHotfixes)
		isRetry := next.repeats(a)
		switch {
		case onlyDeletesLeft: // A delete can fail for weeks, and each new release then runs the same template again.
			isRetry = isRetry && !readsOtherValues(own, run)
		case hasSource(own):
			isRetry = haveSameInputs(own, run)
		case !haveSameCommit(a.runs[0], run): // The stack never started, so nothing shows which template it was to get.
			isRetry = isRetry && next.covers(a) && !hasHotfix
		}
		isMended := mends(run, own) || next.firstRunIn(stack).WentLive() // A second round may select only a part.
		leavesFailure := isFinished(run) && !isMended
		isHotfix := leavesFailure && next.isPartialByChoice()
		isCorrection := !isRetry && next.covers(a) && !hasHotfix && !isHotfix && !onlyDeletesLeft
		if isRetry || isCorrection {
			a.link(next, isRetry)
		}
		if onlyDeletesLeft {
			return
		}
		if run.IsFinishedPart() && leavesFailure && !isHotfix {
			next.inheritsFailure = next.inheritsFailure || isRetry || isCorrection
			continue
		}
		if isFinished(run) && !isHotfix && (isRetry || next.covers(a)) {
			return
		}
		if isFinished(run) && !isRetry {
			hotfixes = append(hotfixes, run.ID)
		}
	}
}

// link makes next a retry or a correction of the attempt.
func (a *attempt) link(next *attempt, isRetry bool) {
	if isRetry {
		a.retries = append(a.retries, next)
	} else {
		a.corrections = append(a.corrections, next)
	}
	next.continued = append(next.continued, a)
	next.mendsFailure = next.mendsFailure || a.mendsFailure || a.hasFailed()
}

// isFinished reports whether a deploy has made every change that it was allowed to make.
func isFinished(run *record.Run) bool { return run.IsSuccessfulDeploy() || run.IsFinishedPart() }

// mends reports whether a finished deploy has applied the resources at which an earlier run, which may be nil, has
// failed. If that run was killed or never began, only a deploy of the whole stack or of the same selection is sure to
// have done so.
func mends(run, failed *record.Run) bool {
	if run.WentLive() {
		return true
	}
	if failed == nil {
		return false
	}
	failures := lists.Filter(failed.Problems, func(p record.Problem) bool { return p.Result == string(event.Failed) })
	if len(failures) == 0 {
		return len(failed.Only) > 0 && slices.Equal(run.Only, failed.Only)
	}
	isLeft := func(p record.Problem) bool { return slices.Contains(run.Unapplied, p.ID) }
	return !slices.ContainsFunc(failures, isLeft)
}

// hasFailed reports whether the attempt was stopped by anything other than a block or a missing approval.
func (a *attempt) hasFailed() bool {
	isBroken := func(run *record.Run) bool { return !run.Refused && !isFinished(run) }
	return a.inheritsFailure || a.stoppedBetweenStacks() || slices.ContainsFunc(a.runs, isBroken)
}

// stoppedBetweenStacks reports whether the attempt never started some stack, although none was blocked or lacked an approval.
func (a *attempt) stoppedBetweenStacks() bool {
	isWaiting := func(run *record.Run) bool {
		return run.Refused || (run.IsFinishedPart() && run.HasStoppedShort())
	}
	neverStarted := func(stack record.StackID) bool { return a.runIn(stack) == nil }
	return slices.ContainsFunc(a.pending, neverStarted) && !slices.ContainsFunc(a.runs, isWaiting)
}

// isPartialByChoice reports whether the attempt was meant to leave something out: it had a selection, or spared
// somebody's deploy or rollback.
func (a *attempt) isPartialByChoice() bool {
	return a.runs[0].Release.SparesDeploy || slices.ContainsFunc(a.runs, hasSelection)
}

// hasSelection reports whether the user has limited a run, with --only or by unticking a row. A second round selects
// resources itself, in a stored template.
func hasSelection(run *record.Run) bool {
	return run.Unticked || (len(run.Only) > 0 && run.Basis.AsOf == "")
}

// findContinuation finds the attempt that deploys what a has left out of one stack, although nothing had failed. Only
// the next attempt in that stack counts, because any number of releases can leave out the same change.
func (a *attempt) findContinuation(stack record.StackID, later []*attempt) {
	own := a.runIn(stack)
	for _, next := range later {
		run := next.runIn(stack)
		if run == nil {
			continue
		}
		isRetry := next.repeats(a)
		isMeant := own != nil || next.covers(a) || haveSameCommit(a.runs[0], run)
		if isMeant && next.mayContinue(a) {
			a.link(next, isRetry)
		}
		if !run.Refused {
			return
		}
	}
}

// mayContinue reports whether the attempt changes nothing but what an earlier one has left out.
func (a *attempt) mayContinue(earlier *attempt) bool {
	return !slices.ContainsFunc(a.runs, func(run *record.Run) bool {
		own := earlier.runIn(run.Stack)
		if own == nil {
			wasLeftOut := slices.Contains(earlier.pending, run.Stack) || slices.Contains(earlier.leftOutCleanUps(), run.Stack)
			return !wasLeftOut && mayHaveChanged(run)
		}
		isRepeat := hasSource(own) && haveSameInputs(own, run) && !readsOtherValues(own, run)
		isUnknown := own.Refused && own.Unapplied == nil // Nothing shows what the refused plan had.
		isSecondRound := run != a.firstRunIn(run.Stack)
		return run.Finishes != own.ID && !isRepeat && !isUnknown && !isSecondRound && mayHaveChanged(run)
	})
}

// firstRunIn returns the attempt's first run in a stack, which must exist.
func (a *attempt) firstRunIn(stack record.StackID) *record.Run {
	return a.runs[slices.IndexFunc(a.runs, func(run *record.Run) bool { return run.Stack == stack })]
}

// findCleanUp finds the retry that runs a clean-up which the attempt has left out. Only the next attempt that selects
// the stack counts, because any number of releases can leave out the same clean-up.
func (a *attempt) findCleanUp(stack record.StackID, later []*attempt) {
	i := slices.IndexFunc(later, func(next *attempt) bool { return slices.Contains(next.members, stack) })
	if i < 0 {
		return
	}
	next := later[i]
	if next.runIn(stack) != nil && next.repeats(a) {
		a.link(next, true)
	}
}

// covers reports whether the attempt has selected every stack that an earlier one meant to run.
func (a *attempt) covers(earlier *attempt) bool {
	return !slices.ContainsFunc(earlier.pending, func(stack record.StackID) bool { return !slices.Contains(a.members, stack) })
}

// repeats reports whether none of the attempt's runs shows a difference from an earlier attempt.
func (a *attempt) repeats(earlier *attempt) bool {
	return !slices.ContainsFunc(a.runs, func(run *record.Run) bool {
		if before := earlier.runIn(run.Stack); hasSource(before) {
			return !haveSameInputs(before, run)
		}
		if slices.Contains(earlier.leftOutCleanUps(), run.Stack) {
			return a.cleanUps[run.Stack] != earlier.cleanUps[run.Stack]
		}
		return !slices.Contains(earlier.pending, run.Stack) || run.Basis.Git.Commit != earlier.runs[0].Basis.Git.Commit
	})
}

// AreRetries reports whether two deploys of a stack had the same commit and inputs, and at least one did not finish.
func AreRetries(x, y *record.Run) bool {
	return x.Basis.Git.Commit == y.Basis.Git.Commit && areRetriesInAnyCommit(x, y)
}

// areRetriesInAnyCommit is AreRetries without the comparison of the commits.
func areRetriesInAnyCommit(x, y *record.Run) bool {
	isSame := hasSource(x) && haveSameInputs(x, y) && !readsOtherValues(x, y)
	return isSame && (x.HasStoppedShort() || y.HasStoppedShort())
}

// hasSource reports whether a run, which may be nil, has stored its templates.
func hasSource(run *record.Run) bool { return run != nil && run.Basis.Source != "" }

func haveSameInputs(x, y *record.Run) bool {
	return x.Basis.Source == y.Basis.Source && maps.EqualFunc(x.Basis.Parameters, y.Basis.Parameters, value.Equal)
}

// readsOtherValues reports whether a lookup, such as an SSM parameter, had different results in two runs.
func readsOtherValues(x, y *record.Run) bool {
	return slices.ContainsFunc(x.Basis.Answers, func(a resource.Answered) bool {
		differs := func(b resource.Answered) bool { return a.Lookup == b.Lookup && !value.Equal(a.Value, b.Value) }
		return slices.ContainsFunc(y.Basis.Answers, differs)
	})
}

func haveSameCommit(x, y *record.Run) bool {
	return x.Basis.Git.Commit != "" && !x.Basis.Git.Dirty && x.Basis.Git.Is(y.Basis.Git)
}

// releaseOf returns all attempts of the release that start belongs to, oldest first. They include the earlier attempts
// that start corrects, because none of those was ever completely deployed. A later correction is a new release.
func (l *deployLog) releaseOf(start *attempt) []*attempt {
	found := lists.Postorder([]*attempt{start}, func(a *attempt) []*attempt { return slices.Concat(a.retries, a.continued) })
	return oldestFirst(found)
}

// RunsOf returns the deploys of a run's release in all stacks, oldest first: those of its own command, of the commands
// that it continues, and of their retries. A run that stored no command is a release of its own.
func RunsOf(v record.View, deployed *record.Run) ([]*record.Run, error) {
	l, own, err := readAttempt(v, deployed)
	if err != nil {
		return nil, err
	}
	return slices.Concat(lists.Map(l.releaseOf(own), func(a *attempt) []*record.Run { return a.runs })...), nil
}

// newestSuccessor returns the last attempt that retries or corrects an attempt, however indirectly, or else that attempt.
func (l *deployLog) newestSuccessor(start *attempt) *attempt {
	found := oldestFirst(lists.Postorder([]*attempt{start}, (*attempt).successors))
	return found[len(found)-1]
}

func (a *attempt) successors() []*attempt { return slices.Concat(a.retries, a.corrections) }

// oldestFirst returns each of some attempts once, oldest first.
func oldestFirst(some []*attempt) []*attempt {
	return slices.Compact(slices.SortedFunc(slices.Values(some), func(x, y *attempt) int { return x.index - y.index }))
}
