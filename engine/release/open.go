package release

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// This file finds the unfinished ("open") work of an app. For example, a deploy of the stacks db and web fails in db,
// and never starts web. db then has an open run, and web waits for that command, although web has no run that shows it.
// Every screen and suggestion about unfinished work is based on this one definition.
//
// Start at ReadOpenWork. open_ends.go says how later commands end open work.

// OpenWork is the work that the commands of an app have begun, and that is neither done nor given up.
type OpenWork struct {
	stacks     []record.StackID
	runs       map[record.StackID][]record.Run
	open       map[record.StackID][]*record.Run // the newest first
	requests   []*request                       // the newest first
	unfinished map[record.StackID]*record.Run   // see UnfinishedRollback
	requestOf  map[string]*request              // by CommandID
}

// A request is one deploy, rollback or destroy command.
type request struct {
	runs    []*record.Run // the oldest first, without automatic rollbacks
	waiting []record.StackID
	isOld   bool // one of its stacks has had record.KeptDeploys successful deploys since
}

// ReadOpenWork returns the open work of a stack, of the named stacks of its app, and of the stacks that have shared a
// recent command with those. It skips damaged runs. All stacks of an app share the result.
func ReadOpenWork(v record.View, stack record.StackID, appStacks []string) (*OpenWork, error) {
	type workOf struct {
		scope resource.Scope
		names string
	}
	if !slices.Contains(appStacks, stack.Name) {
		appStacks = slices.Concat(appStacks, []string{stack.Name})
	}
	key := workOf{stack.Scope, strings.Join(appStacks, "\x00")}
	return record.Derive(v, key, func() (*OpenWork, error) { return readOpenWork(v, stack.Scope, appStacks) })
}

func readOpenWork(v record.View, scope resource.Scope, names []string) (*OpenWork, error) {
	w := &OpenWork{runs: map[record.StackID][]record.Run{}, open: map[record.StackID][]*record.Run{},
		unfinished: map[record.StackID]*record.Run{}}
	stacks := lists.Map(names, func(name string) record.StackID { return record.StackID{Name: name, Scope: scope} })
	if err := w.readRuns(v, stacks); err != nil {
		return nil, err
	}
	w.groupRequests()
	later := newLaterRequests(v, w)
	for _, r := range w.requests {
		if err := later.findWaitingStacks(r); err != nil {
			return nil, err
		}
		later.add(r)
	}
	for _, stack := range w.stacks {
		if err := later.dropEndedRuns(stack); err != nil {
			return nil, err
		}
		if err := w.addUnfinishedRollbacks(v, stack); err != nil {
			return nil, err
		}
	}
	return w, nil
}

// readRuns reads the runs of some stacks, and of the other stacks of their recent commands.
func (w *OpenWork) readRuns(v record.View, queue []record.StackID) error {
	isQueued := map[string]bool{}
	for i := 0; i < len(queue); i++ {
		stack := queue[i]
		if _, isRead := w.runs[stack]; isRead {
			continue
		}
		runs, err := v.Runs(stack)
		if err := record.SkipDamaged(err); err != nil {
			return err
		}
		w.stacks = append(w.stacks, stack)
		w.runs[stack] = runs
		w.open[stack] = record.OpenRuns(runs)
		for _, run := range record.RecentRuns(runs) {
			if run.Release != nil && !isQueued[run.Release.ID] {
				isQueued[run.Release.ID] = true
				queue = append(queue, membersOf(run.Release)...)
			}
		}
	}
	return nil
}

// groupRequests groups the recent runs into commands. It also includes all runs since the oldest open run, because any
// of their commands may have found that run's stack unchanged.
func (w *OpenWork) groupRequests() {
	var oldest *record.Run
	for _, stack := range w.stacks {
		for _, run := range w.open[stack] {
			if !run.LeftOnlyCleanUp() && (oldest == nil || run.Began.Before(oldest.Began)) {
				oldest = run
			}
		}
	}
	var relevant []*record.Run
	for _, stack := range w.stacks {
		runs := w.runs[stack]
		from := len(runs) - len(record.RecentRuns(runs))
		for oldest != nil && from > 0 && runs[from-1].Began.After(oldest.Began) {
			from--
		}
		for i := from; i < len(runs); i++ {
			run := &runs[i]
			if (run.IsRequest() || run.CoversStack()) && record.UndoneAutomaticallyBy(run, runs[from:i]) == nil {
				relevant = append(relevant, run)
			}
		}
	}
	w.requestOf = map[string]*request{}
	for _, runs := range slices.Backward(byCommand(relevant)) {
		r := &request{runs: runs}
		w.requestOf[runs[0].CommandID()] = r
		w.requests = append(w.requests, r)
	}
}

// RunsOf returns the open runs of a stack, the newest first.
func (w *OpenWork) RunsOf(stack record.StackID) []*record.Run { return w.open[stack] }

// IsOpen reports whether a run has open work. An automatic rollback has open work while its deploy does.
func (w *OpenWork) IsOpen(run *record.Run) bool {
	return slices.ContainsFunc(w.open[run.Stack], func(open *record.Run) bool {
		return open.ID == run.ID || run.IsAutomaticRollbackOf(open)
	})
}

// WasRolledBackAutomatically reports whether an open deploy has started its own rollback.
func (w *OpenWork) WasRolledBackAutomatically(deployed *record.Run) bool {
	return slices.ContainsFunc(record.RecentRuns(w.runs[deployed.Stack]), func(run record.Run) bool {
		return run.IsAutomaticRollbackOf(deployed)
	})
}

// RunsWith returns the open runs of a run's command, in all stacks.
func (w *OpenWork) RunsWith(run *record.Run) []*record.Run {
	return lists.Filter(w.commandOf(run).runs, w.IsOpen)
}

// WaitingFor returns the stacks that wait for a run's command.
func (w *OpenWork) WaitingFor(run *record.Run) []record.StackID {
	return w.commandOf(run).waiting
}

func (w *OpenWork) commandOf(run *record.Run) *request {
	return cmp.Or(w.requestOf[run.CommandID()], &request{})
}

// AwaitedBy returns a run of the newest command that a stack waits for, or nil.
func (w *OpenWork) AwaitedBy(stack record.StackID) *record.Run {
	for _, r := range w.requests {
		if slices.Contains(r.waiting, stack) {
			return w.leadingRun(r)
		}
	}
	return nil
}

// LeadingRun returns the run that best explains why a run's command is unfinished. It is the same for all stacks.
func (w *OpenWork) LeadingRun(run *record.Run) *record.Run {
	return cmp.Or(w.leadingRun(w.commandOf(run)), run)
}

func (w *OpenWork) leadingRun(r *request) *record.Run {
	stopped := lists.Filter(r.runs, (*record.Run).HasStoppedShort)
	return cmp.Or(slices.Concat(lists.Filter(stopped, w.IsOpen), stopped, lists.Filter(r.runs, ranPlan), r.runs)...)
}

// OwesChanges reports whether a stack has open work other than the clean-up after a release.
func (w *OpenWork) OwesChanges(stack record.StackID) bool {
	return w.AwaitedBy(stack) != nil || slices.ContainsFunc(w.open[stack], owesChanges)
}

func owesChanges(open *record.Run) bool { return open.IsRequest() && !open.LeftOnlyCleanUp() }

// IsLastDeploySomewhere reports whether a run's command has made the last deploy of any stack.
func (w *OpenWork) IsLastDeploySomewhere(run *record.Run) bool {
	return slices.ContainsFunc(w.commandOf(run).runs, func(own *record.Run) bool {
		for _, other := range slices.Backward(w.runs[own.Stack]) {
			if other.Verb == record.VerbDeploy {
				return other.ID == own.ID
			}
		}
		return false
	})
}

// members returns the stacks that the command has selected. The last run knows of the most pending stacks.
func (r *request) members() []record.Member {
	last := r.runs[len(r.runs)-1]
	if last.Release == nil || len(last.Release.Stacks) == 0 {
		return []record.Member{{Stack: last.Stack}}
	}
	return last.Release.Stacks
}

// verb returns the command's verb. Only a deploy's move between stacks is a request.
func (r *request) verb() string {
	if r.runs[0].Verb == record.VerbMove {
		return record.VerbDeploy
	}
	return r.runs[0].Verb
}

// began returns when the command began to plan.
func (r *request) began() time.Time {
	first := r.runs[0]
	if first.Release == nil || first.Release.Began.IsZero() {
		return first.Began
	}
	return first.Release.Began
}

// isLimited reports whether the command ran with --only.
func (r *request) isLimited() bool {
	return slices.ContainsFunc(r.runs, func(run *record.Run) bool {
		return len(run.Only) > 0 || (run.Request != nil && len(run.Request.Only) > 0)
	})
}

// membersWithout returns the selected stacks that have none of some runs.
func (r *request) membersWithout(runs []*record.Run) []record.Member {
	hasRun := map[record.StackID]bool{}
	for _, run := range runs {
		hasRun[run.Stack] = true
	}
	return lists.Filter(r.members(), func(m record.Member) bool { return !hasRun[m.Stack] })
}
