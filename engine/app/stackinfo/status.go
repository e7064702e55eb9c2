package stackinfo

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/release"
	"reclaim/engine/runevents"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// Status summarizes the state of one stack, based on the store and the checkout. No resource is read from AWS.
type Status struct {
	ID       record.StackID
	Place    workspace.Place
	Running  release.Running
	Lock     *workspace.Lock     // nil if it is not locked
	Progress *runevents.Progress // of the run that has the lock, or nil
	Last     *record.Run
	// Open has the stack's runs with open work, the newest first; see release.OpenWork.
	Open []*record.Run
	// StoppedShort is set if the stack has an open run, or if its last run has stopped short and is no request, such as an import.
	StoppedShort bool
	// Unfinished is the open destroy or rollback that still has resources to delete, or nil.
	Unfinished *record.Run
	// Pending lists the stacks that wait for the deploy that Retry repeats. It may include this stack.
	Pending []record.StackID
	// Interrupted is the stack's newest open run that failed, was stopped or was killed. Otherwise it is such a run in another
	// stack of the same command, or any run of a command that has waiting stacks. It is nil while that command is known to be running.
	Interrupted       *record.Run
	OnlyWaits         bool               // the command of Interrupted has waiting stacks, and no open run that shows why
	Attempt           int                // the position of Interrupted among the attempts of a deploy, from 1; otherwise 0
	NotReached        bool               // the stack waits for the command of Interrupted
	AutomaticRollback *AutomaticRollback // of Interrupted in this stack, or nil
	// Live is the last complete run, or a later rollback that ran to its end, or nil.
	Live      *record.Run
	Unended   *UnendedDeploy // nil unless the latest change is a deploy that has no end, and is not known to be running
	Condition *Condition     // nil unless a release is unfinished in this stack
	Holds     []plan.Hold    // those that have not ended
	// LackedFixes has the ended holds that would stop a deploy of this checkout. Only FindLackedFixes sets it.
	LackedFixes []plan.Hold
	// CallsEndBy is the time until which a run may have to wait for a killed run's last calls, or zero.
	CallsEndBy time.Time

	Counts      map[record.Status]int
	Uncertain   []string     // logical IDs
	Refused     []string     // those whose create was refused
	Deleting    []string     // those whose delete has begun
	Incomplete  []string     // those whose create has failed and left an object
	NotUpdated  []string     // those whose accepted update has failed
	Names       *names.Table // for the five lists above; nil if they are empty
	Uncompared  int          // how many updating records are uncompared; see record.Record.Uncompared
	Tombstones  int
	Retained    int // the tombstones whose objects a policy has left in AWS
	Unconfirmed int // accepted deletes that no read has confirmed
	Unreadable  []record.BadRecord
	Moving      []record.Move // to and from other stacks, unfinished

	HalfImported bool // on trial: the import from CloudFormation is not finished
	LettingGo    bool // it is HalfImported, but CloudFormation may have deleted its stack
	Exporting    bool // its export to CloudFormation is unfinished
	HandedOver   bool // that export has finished
	Destroyed    bool // nothing is left of it but its history, and it has not been planned again
	Emptied      bool // its latest change is a destroy, finished or not, and it has no record left
	TrialEnded   bool // a destroy ended its trial, and it has not been planned again
	Removed      bool // its app no longer has it
	Unlisted     bool // it is Removed, and that app is a reclaim.yaml

	Template string
	Replan   *command.Invocation // the command that plans it again; nil if no template is known
	Resume   *command.Suggestion // resumes an unfinished destroy, rollback, import or export, or is nil
	command.Advice

	Suggestions command.Suggestions // the commands behind Advice
	PresentPlan *command.Invocation // plans the template in reclaim.yaml, if Replan plans a stored one
	Retry       *command.Invocation // repeats an unfinished deploy of the stack or its app, or is nil
	Fingerprint string              // of the last plan of Template, or ""

	endedHolds        []*release.Rejection // those that a checkout may still lack the fix of
	signedIn          record.Run           // a run of the stopped command, or else the result of lastSignedIn
	hasEarlierAttempt bool                 // the release of Interrupted has run in this stack
	givenUp           bool                 // it was destroyed and not planned again, though it may have left tombstones
	mayHaveOrphans    bool                 // it has a tombstone, other than one that only detects a late create
	finish            *command.Suggestion  // finishes the import of a stack on trial
	cancel            *command.Suggestion  // cancels an unfinished export, unless Resume does
	undoneRelease     string               // the run that deployed a release which another stack has rolled back, or ""
	rollback          command.Suggestions  // see rollbackOfUnfinished
	restoring         command.Suggestions  // resumes a rollback with fewer approvals than Resume
	fixForward        *command.Suggestion  // plans a reverted or corrected app after a rollback that cannot finish
	destroy           *command.Suggestion  // set if it has records, and is Removed or a destroy of its app has stopped
}

// HasBadRelease reports whether a bad release that is still live holds the stack.
func (s *Status) HasBadRelease() bool { return len(plan.BadLive(s.Holds)) > 0 }

// HasStoppedDeploy reports whether a deploy of the stack or its app is still to be finished.
func (s *Status) HasStoppedDeploy() bool { return s.Retry != nil && !s.Removed }

// Resources counts the stack's records, except those of creates that AWS has not acknowledged.
func (s *Status) Resources() (n int) {
	for _, count := range s.Counts {
		n += count
	}
	return n - s.Counts[record.Creating]
}

// IsOpen reports whether a run, which may be nil, is one of the stack's open runs or the automatic rollback of one.
func (s *Status) IsOpen(run *record.Run) bool {
	return run != nil && slices.ContainsFunc(s.Open, func(open *record.Run) bool {
		return open.ID == run.ID || run.IsAutomaticRollbackOf(open)
	})
}

// RemovalToResume returns a run of the destroy or rollback that is to be continued for the stack, or nil. The run is
// another stack's if this stack waits for a rollback.
func (s *Status) RemovalToResume() *record.Run {
	if s.Unfinished == nil && s.NotReached && s.Interrupted.Release.IsRollback() {
		return s.Interrupted
	}
	return s.Unfinished
}

// IsPending reports whether an unfinished release was to deploy this stack, and never started it.
func (s *Status) IsPending() bool { return slices.Contains(s.Pending, s.ID) }

// KeepsUndoneRelease reports whether the stack still has a release that another stack has rolled back.
func (s *Status) KeepsUndoneRelease() bool { return s.undoneRelease != "" }

// IsRolledBack reports whether the unfinished deploy was followed by an automatic rollback, successful or not.
func (s *Status) IsRolledBack() bool {
	if !s.HasStoppedDeploy() {
		return false
	}
	rollbackHasEnded := s.Last.Of != "" && !s.Last.Ended.IsZero()
	return s.Retry.RollsBack() && rollbackHasEnded
}

// Stacks returns the status of every stack, sorted by name. It omits stacks that seem to have been planned in the wrong
// Region (see workspace.PlannedByMistake).
func (si *Reader) Stacks(ctx context.Context) ([]Status, error) { return si.ListStacks(ctx, false) }

// ListStacks returns each stack's status, sorted by name. If mistakes is set, it includes stacks that seem to have been
// planned in the wrong Region. That is only a guess, so it must not hide a stack from a script.
func (si *Reader) ListStacks(ctx context.Context, mistakes bool) ([]Status, error) {
	stacks, err := si.Read(ctx, func(v record.View) ([]Status, error) {
		all, err := v.Stacks()
		ids := slices.DeleteFunc(slices.Clone(all), func(id record.StackID) bool { return !mistakes && workspace.PlannedByMistake(v, id, all) })
		slices.SortFunc(ids, func(x, y record.StackID) int { return cmp.Compare(x.String(), y.String()) })
		stacks := make([]Status, len(ids))
		shared := newStatusCache(v)
		for i := 0; i < len(ids) && err == nil; i++ {
			stacks[i], err = si.status(v, ids[i], shared)
		}
		if err != nil {
			return stacks, err
		}
		running, err := release.ReadRunning(v, ids...)
		for i := range stacks {
			stacks[i].Running = running[ids[i]]
		}
		return stacks, err
	})
	for i := 0; i < len(stacks) && err == nil; i++ {
		err = si.addProgress(&stacks[i])
	}
	return stacks, err
}

// Status returns the status of one stack.
func (si *Reader) Status(ctx context.Context, id record.StackID) (Status, error) {
	s, err := si.Read(ctx, func(v record.View) (Status, error) {
		s, statusErr := si.status(v, id, newStatusCache(v))
		running, runningErr := release.ReadRunning(v, id)
		s.Running = running[id]
		return s, cmp.Or(statusErr, runningErr)
	})
	if err == nil {
		err = si.addProgress(&s)
	}
	return s, err
}

// status is Status without Running, and without the progress, which is not in the store.
func (si *Reader) status(v record.View, id record.StackID, shared statusCache) (Status, error) {
	records, bad, recordErr := v.Records(id)
	lock, lockErr := si.LockOf(v, id)
	tombstones, tombstoneErr := v.Tombstones(id)
	moving := record.Moving(tombstones)
	unconfirmed := lists.Where(tombstones, func(t *record.Tombstone) bool { return t.Unconfirmed() })
	tombstones, ownerErr := recovery.WithoutTakenOver(v, si.Types.Lookup, recovery.OrphanTombstones(tombstones, records),
		func(t *record.Tombstone) *record.Tombstone { return t })
	s := Status{ID: id, Lock: lock, Unreadable: bad, Moving: moving, Tombstones: len(tombstones), Unconfirmed: len(unconfirmed), Counts: map[record.Status]int{}}
	s.Retained = len(lists.Where(tombstones, func(t *record.Tombstone) bool { return t.Why == record.WhyRetained }))
	s.mayHaveOrphans = slices.ContainsFunc(tombstones, func(t record.Tombstone) bool { return !t.Deleted() || t.Note != record.NoteUnanswered })
	for i := range records {
		r := &records[i]
		s.Counts[r.Status]++
		switch {
		case r.Uncertain() && inProgress(r, lock): // its run will finish it
		case r.Refused():
			s.Refused = append(s.Refused, r.ID)
		case r.Uncertain():
			s.Uncertain = append(s.Uncertain, r.ID)
		case r.Uncompared():
			s.Uncompared++
		case r.Status == record.Deleting:
			s.Deleting = append(s.Deleting, r.ID)
		case r.Incomplete != "" && r.Current():
			s.Incomplete = append(s.Incomplete, r.ID)
		case r.FailedUpdate != nil && r.Current():
			s.NotUpdated = append(s.NotUpdated, r.ID)
		}
	}
	if len(s.Refused)+len(s.Uncertain)+len(s.Deleting)+len(s.Incomplete)+len(s.NotUpdated) > 0 {
		s.Names = record.Names(records)
	}
	place, placeErr := workspace.PlaceOf(v, id)
	s.Place = place
	if err := cmp.Or(recordErr, lockErr, tombstoneErr, ownerErr, placeErr, si.addLastRun(v, &s, shared)); err != nil {
		return s, err
	}
	s.Suggestions = si.adviseOnStatus(workspace.ShortName(v, id), &s)
	if s.Last != nil && UndoesVerifiedRelease(optional.Value(v.Runs(id)), s.Last.Of) {
		s.Suggestions = WithoutDataLoss(s.Suggestions)
	}
	s.Advice = si.flagsFor(&s).Advice(s.Suggestions)
	if s.StoppedShort {
		si.addWait(&s, records, optional.Value(v.Runs(id)))
	}
	err := s.addLatestChange(v, records)
	return s, err
}

// A statusCache has what the statuses of several stacks share during one read of the store.
type statusCache struct {
	apps      assembly.Cache
	rollbacks *release.Rollbacks
	rests     rollbackRests
}

func newStatusCache(v record.View) statusCache {
	return statusCache{apps: assembly.Cache{}, rollbacks: release.NewRollbacks(v), rests: newRollbackRests(v)}
}

// inProgress reports whether a running process is creating or taking over the resource.
func inProgress(r *record.Record, lock *workspace.Lock) bool {
	if lock == nil || lock.Alive != resource.Yes {
		return false
	}
	if q := r.OpenRequest(); q != nil {
		return q.RunID == lock.RunID
	}
	if last := r.Intent.Last(); last != nil && r.Status == record.Creating {
		return last.RunID == lock.RunID
	}
	return r.CreatedBy == lock.RunID
}

// addLastRun fills in the last run, the last template, and the commands that continue from there.
func (si *Reader) addLastRun(v record.View, s *Status, shared statusCache) error {
	runs, err := v.Runs(s.ID)
	if err != nil {
		return err
	}
	s.signedIn = lastSignedIn(runs)
	use := func(file, fingerprint string) { // a recovery names a template but no plan
		if file != "" && (fingerprint != "" || file != s.Template) {
			s.Template = file
			s.Fingerprint = fingerprint
		}
	}
	var planned *record.Run
	for i, r := range runs {
		s.Last = &runs[i]
		hasStopped := r.HasStoppedShort() && !r.IsRequest()
		s.StoppedShort = hasStopped || (s.StoppedShort && r.Verb == record.VerbRecover)
		if !r.Refused || s.Template == "" {
			use(r.Template, r.Plan)
		}
		if r.Verb == record.VerbImport && !r.Refused { // An earlier plan's parameters would undo what CloudFormation has deployed since.
			s.Fingerprint = ""
		}
		if r.Of != "" { // Use the rollback's target, or the next plan would repeat what was rolled back.
			if last := basisAfterRollback(v, runs[:i+1]); last != nil && last.Template != "" {
				s.Template = last.Template
				s.Fingerprint = last.Plan
			}
		}
		if r.Plan != "" {
			planned = &runs[i]
		}
	}
	if s.Lock != nil {
		use(s.Lock.Template, s.Lock.Plan)
	}
	var onlyPlan *plan.Plan
	if record.LastDeploy(runs) == nil || s.Template == "" {
		onlyPlan, err = plan.LastUsable(v, s.ID)
		if err != nil {
			return err
		}
	}
	work, err := release.ReadOpenWork(v, s.ID, release.StacksOfApp(runs, onlyPlan))
	if err != nil {
		return err
	}
	s.Open = work.RunsOf(s.ID)
	s.StoppedShort = s.StoppedShort || len(s.Open) > 0
	if run := cmp.Or(openRemoval(work, s.ID), planned); run != nil {
		si.addRest(v, s, work, run, shared.rests)
	}
	s.addLive(runs)
	custody := record.CustodyOf(runs)
	s.HalfImported = custody.IsOnTrial()
	if s.HalfImported {
		s.LettingGo, err = record.LettingGo(v, s.ID)
		if err != nil {
			return err
		}
	}
	if s.HalfImported && s.Resume == nil {
		si.addRestOfImport(v, s, runs)
	}
	if export := custody.Export(); export != nil {
		s.Exporting = true
		s.Resume = new(command.Words(export.ResumeArgs(workspace.ShortName(v, s.ID))...))
		if export.Verb == record.VerbExport {
			s.cancel = new(command.Words(export.Basis.CFNExport.Args(workspace.ShortName(v, s.ID), true)...))
		}
	}
	s.HandedOver = custody.Holder == record.HandedOver
	if s.HandedOver {
		return nil
	}
	rejections, err := release.Rejections(v, runs)
	if err := record.SkipDamaged(err); err != nil {
		return err
	}
	ofApp, err := release.HoldsOfBadReleases(v, s.ID)
	if err != nil {
		return err
	}
	s.Holds = release.OpenHolds(rejections)
	if len(plan.BadLive(s.Holds)) == 0 { // Another stack of the release may have the verdict.
		isOther := func(h plan.Hold) bool { return !slices.Contains(plan.RunsOf(ofApp), h.Release) }
		s.Holds = append(plan.OnePerRelease(ofApp), lists.Filter(s.Holds, isOther)...)
	}
	s.endedHolds = lists.Filter(rejections, func(r *release.Rejection) bool { return r.EndedBy != nil })
	s.Replan = si.replanning(v, s, onlyPlan)
	s.undoneRelease = shared.rollbacks.UndoneReleaseRun(s.ID, runs)
	if err := si.addStoppedRequest(v, s, runs, work); err != nil {
		return err
	}
	if err := si.markEnded(v, s, runs); err != nil {
		return err
	}
	if err := si.addCondition(v, s, runs); err != nil {
		return err
	}
	if err := s.markRemoved(v, runs, shared.apps); err != nil {
		return err
	}
	return si.markUnlisted(v, s)
}

// addRestOfImport sets s.Resume if the stack's import was interrupted, and otherwise s.finish. They are separate because
// a trial may last for many releases, and finishing it deletes the CloudFormation stack. The user must not mistake that
// command for resuming a run.
func (si *Reader) addRestOfImport(v record.View, s *Status, runs []record.Run) {
	importers := optional.Value(record.TrialImporters(v, s.ID))
	finish := si.InRegion(s.ID.Scope, record.ImportArgs(s.ID.Name, importers...))
	stopped := stoppedImport(runs)
	ofImporter := stoppedImportOfImporter(v, s.ID)
	switch {
	case s.LettingGo && stopped == nil && ofImporter != nil:
		// Resume the importer's command, which may have meant to keep this stack on trial.
		s.Resume = new(command.Words(si.InRegion(s.ID.Scope, ofImporter.ResumeArgs(ofImporter.Stack.Name))...))
	case s.LettingGo:
		s.Resume = new(command.Words(finish...))
	case stopped != nil:
		s.Resume = new(command.Words(si.InRegion(s.ID.Scope, stopped.ResumeArgs(s.ID.Name))...))
	case ofImporter != nil: // The importer's status says how to continue.
	case record.Imported(runs) != nil:
		// If Imported is nil, records may be missing. The plan then says how to restore them.
		s.finish = new(command.Words(finish...))
	}
}

// stoppedImport returns the latest import run if it did not finish and no plan has run since. Otherwise it returns nil.
func stoppedImport(runs []record.Run) *record.Run {
	for i, r := range slices.Backward(runs) {
		isOfImport := r.Verb == record.VerbImport || r.Verb == record.VerbLetGo
		if isOfImport && r.HasStoppedShort() {
			return &runs[i]
		}
		if isOfImport || r.Plan != "" {
			break
		}
	}
	return nil
}

// stoppedImportOfImporter returns an unfinished import run of a stack on trial that uses id's outputs, or nil.
func stoppedImportOfImporter(v record.View, id record.StackID) *record.Run {
	for _, name := range optional.Value(record.TrialImporters(v, id)) {
		runs := optional.Value(v.Runs(record.StackID{Name: name, Scope: id.Scope}))
		if stopped := stoppedImport(runs); stopped != nil {
			return stopped
		}
	}
	return nil
}

// basisAfterRollback returns the run whose request a plan should repeat, or nil. The last of runs is the rollback. A
// permanently blocked rollback never finishes, so its target is returned.
func basisAfterRollback(v record.View, runs []record.Run) *record.Run {
	rollback := &runs[len(runs)-1]
	target := slices.IndexFunc(runs, func(r record.Run) bool { return r.ID == rollback.Basis.AsOf })
	if target >= 0 && blockedRollback(v, rollback) != nil {
		return &runs[target]
	}
	return record.LastWithParameters(runs)
}

// addStoppedRequest sets the commands that retry or roll back an unfinished deploy of this stack or its app. It also sets
// the command that finishes an app's destroy which has not reached this stack.
func (si *Reader) addStoppedRequest(v record.View, s *Status, runs []record.Run, work *release.OpenWork) error {
	stopped, err := work.StoppedInApp(v, s.ID)
	switch {
	case stopped == nil:
	case release.IsOfDeploy(stopped):
		s.signedIn = *stopped
		s.Pending = work.WaitingFor(stopped)
		s.Retry = si.retryOf(v, stopped, s.Pending)
	case stopped.Verb == record.VerbDestroy && len(s.Counts) > 0:
		s.signedIn = *stopped
		s.destroy = new(si.destroyAgain(v, stopped))
	}
	// A locked stack gets no advice to roll back. Finding the rollback decodes every plan of the release, and the UI reads
	// the status every second during a run.
	if s.Lock == nil {
		s.rollback = rollbackOfUnfinished(v, s, runs, work, stopped)
	}
	return cmp.Or(err, si.addInterrupted(v, s, work, stopped))
}

func (s *Status) leavesNothing() bool {
	hasRecords := len(s.Counts) > 0 || len(s.Unreadable) > 0
	return s.Lock == nil && !hasRecords && s.Tombstones == 0
}

// markEnded records in s that the last run has destroyed the stack or ended its trial, unless a deploy was planned since.
func (si *Reader) markEnded(v record.View, s *Status, runs []record.Run) error {
	wasDestroyed := record.DestroyedLast(runs)
	trialHasEnded := record.CustodyOf(runs).Holder == record.TrialEnded
	// A clean-up has deleted the last resources that a destroy had left.
	wasEmptied := latestChange(runs).Verb == record.VerbDestroy && len(s.Counts) == 0 && !s.HalfImported && !s.StoppedShort
	if !wasDestroyed && !trialHasEnded && !wasEmptied {
		return nil
	}
	p, err := si.CurrentPlanIn(v, s.ID)
	plannedSince := p != nil && p.Verb == plan.VerbDeploy && p.MadeAt.After(s.Last.Ended)
	if plannedSince || err != nil {
		return err
	}
	s.givenUp = wasDestroyed || wasEmptied
	s.Destroyed = wasDestroyed && s.leavesNothing()
	s.TrialEnded = trialHasEnded
	return nil
}

// openRemoval returns the stack's newest open request if that is a destroy or rollback. Otherwise it returns a run of
// the rollback that the stack waits for, unless another stack still offers to resume that rollback. Last comes a
// rollback that a deploy has followed without finishing it. It may return nil.
func openRemoval(work *release.OpenWork, stack record.StackID) *record.Run {
	open := cmp.Or(lists.Filter(work.RunsOf(stack), (*record.Run).IsRequest)...)
	if open != nil && (open.Verb == record.VerbDestroy || open.Verb == record.VerbRollback) {
		return open
	}
	awaited := work.AwaitedBy(stack)
	if awaited != nil && awaited.Release.IsRollback() && !work.IsOpen(awaited) {
		return awaited
	}
	return work.UnfinishedRollback(stack)
}

// addRest records in s the work that r left unfinished, and the command that resumes it. r is the result of openRemoval,
// or else the stack's last run that had a plan.
func (si *Reader) addRest(v record.View, s *Status, work *release.OpenWork, r *record.Run, rests rollbackRests) {
	rest := rests.ofRun(r)
	isStuck := r.Release.IsRollback() && IsReleaseStuck(rest)
	if isStuck || OnlyKeepsNewResources(rest) {
		s.fixForward = new(si.FixForward(v, rest))
		return
	}
	deletesAll := (r.Verb == string(plan.VerbDestroy) || r.Of != "") && len(r.Only) == 0
	// A refused rollback would be refused again, so do not offer to resume it. A release's rollback is the exception,
	// because it runs even if it can only restore outputs.
	neverBegan := r.Of != "" && r.Refused && !r.Release.IsRollback()
	leftWork := r.HasStoppedShort() && work.IsOpen(r) && len(s.Counts) > 0
	blocked := blockedRollback(v, r)
	if deletesAll && leftWork && !neverBegan && blocked == nil {
		s.Unfinished = r
	}
	if blocked != nil && (r.Release.IsRollback() || blocked.Any(CannotRestore)) {
		s.fixForward = new(si.FixForward(v, rest))
	}
	leftStacks := r.Release.IsRollback() && blocked == nil && len(work.WaitingFor(r)) > 0
	if r.Ended.IsZero() || s.Unfinished != nil || leftStacks {
		s.Resume = si.resumption(v, r, workspace.ShortName(v, s.ID), rests)
	}
	if s.Resume != nil {
		s.restoring = si.HarmlessRollback(*s.Resume, rest, r.Release.IsRollback())
	}
}

// Revision returns a digest that changes when a stack gets a new plan, run or lock. It reads no record, so a UI can poll
// it however large the stacks are. It is "" while a run may be changing records.
func (si *Reader) Revision(ctx context.Context) (string, error) {
	return si.Read(ctx, func(v record.View) (string, error) {
		var summary []byte
		ids, err := v.Stacks()
		for _, id := range ids {
			last, planErr := v.PlanRevision(id)
			runs, runErr := v.Runs(id)
			lock, lockErr := si.LockOf(v, id)
			mayRun := lock != nil && lock.Alive != resource.No
			if err := cmp.Or(planErr, runErr, lockErr); err != nil || mayRun {
				return "", err
			}
			summary = fmt.Appendln(summary, id, last, lock != nil)
			for i := range runs {
				summary = fmt.Appendln(summary, runs[i].ID, runs[i].Ended)
			}
		}
		return fileutil.Digest(summary), err
	})
}
