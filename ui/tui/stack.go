package tui

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file sums up a stack's status in one state and one remark, for its row on the first screen:
//
//	row                                                            state
//	! orders   deploy died 10m ago; 4 uncertain creates            uncertain
//	✗ billing  deploy failed 20m ago: …                            failed
//	⣾ search   ops is deploying: 1 of 3, 0:02                      running
//	~ shop     3 resources to change, 1 loses data, planned …      planned
//	  auth                                                         deployed
//
// Start at state and summary. A release spans stacks, so Status.Interrupted may be a run in another stack of the same
// command. releaseStoppedHere tells the two cases apart, and NotReached means that the command never started this
// stack.

// stack is what the store says about one stack.
type stack struct {
	stackinfo.Status
	word    string // names it in a command
	planned repair.Counts
	edit    string // says what the user has saved since the stack's last plan, or is ""
}

// state ranks stacks by what they need.
type state int

const (
	damaged state = iota
	uncertain
	failed
	interrupted // by a kill or a signal, and no longer locked
	cutShort    // a destroy or rollback
	elsewhere   // locked by a run on another machine, which may be alive or not
	running
	rolledBack // automatically and completely, after a failure
	planned
	partlyDeleted // on purpose
	deployed
	empty
)

// state returns the most urgent of the states that a stack is in.
func (s *stack) state() state {
	switch {
	case len(s.Unreadable) > 0:
		return damaged
	case s.lockedBy(resource.Yes):
		return running
	case s.mayBeRunning():
		return elsewhere
	case s.Lock != nil || len(s.Uncertain) > 0:
		return uncertain
	case s.Emptied && !s.plannedLast():
		return empty
	case s.AutomaticRollback.HasRestoredStack() && s.storedFailure() == "":
		return rolledBack
	case s.lastRunFailed() || s.releaseFailedHere() || s.storedFailure() != "":
		return failed
	case s.releaseStoppedHere():
		return interrupted
	case s.Unfinished != nil && !s.plannedLast():
		if describe.Partial(s.Unfinished) {
			return partlyDeleted
		}
		return cutShort
	case s.hasWorkLeft():
		return planned
	case s.Resources() == 0:
		return empty
	}
	return deployed
}

// lastRunFailed is false for a request whose work has ended without another run.
func (s *stack) lastRunFailed() bool {
	if s.Last == nil || (s.Last.IsRequest() && !s.IsOpen(s.Last)) {
		return false
	}
	return describe.Failed(s.Last) || s.Last.Exit == deploy.ExitStore
}

// storedFailure names the resources whose create or update has failed in AWS, or is "".
func (s *stack) storedFailure() string {
	switch {
	case len(s.Incomplete) > 0:
		return words.Some(s.Names.OfEach(s.Incomplete), 2) + ": create failed"
	case len(s.NotUpdated) > 0:
		return words.Some(s.Names.OfEach(s.NotUpdated), 2) + ": update failed"
	}
	return ""
}

// releaseStoppedHere reports whether a release failed, was stopped or was killed during its run in this stack.
func (s *stack) releaseStoppedHere() bool {
	return s.IsOpen(s.Interrupted) && !s.Emptied
}

func (s *stack) releaseFailedHere() bool {
	return s.releaseStoppedHere() && (hasFailure(s.Interrupted) || s.AutomaticRollback != nil)
}

// cause says why the stack's last release or run has failed in this stack, or is "".
func (s *stack) cause() string {
	switch {
	case s.releaseStoppedHere():
		return causeIn(s.Interrupted, s.AutomaticRollback)
	case s.lastRunFailed():
		return causeOf(s.Last)
	}
	return ""
}

// keepsFailedRelease reports whether the stack still has a release that has failed and was rolled back in another stack.
func (s *stack) keepsFailedRelease() bool {
	return s.Interrupted != nil && s.Interrupted.Verb == record.VerbDeploy && s.KeepsUndoneRelease()
}

// showsEdit reports whether the stack's row is about an edit. Unfinished work matters more than an edit.
func (s *stack) showsEdit() bool {
	isUnfinished := s.needsUser() || s.NotReached || s.HalfImported || s.Exporting
	isQuiet := s.state() == deployed || (s.state() == planned && !isUnfinished)
	return s.edit != "" && isQuiet
}

// needsUser reports whether the first line counts the stack. A waiting stack needs the user unless another
// row shows why the command has stopped.
func (s *stack) needsUser() bool {
	isLeftDown := s.Lock == nil && outageOf(s) != ""
	return s.state() < elsewhere || isLeftDown || s.keepsFailedRelease() || (s.NotReached && s.OnlyWaits)
}

// hasWorkLeft reports whether the last plan has changes that were not made, or the last run stopped short and no plan has followed it.
func (s *stack) hasWorkLeft() bool {
	if s.Last == nil || s.Resume != nil || s.HalfImported || s.NotReached || s.keepsFailedRelease() {
		return true
	}
	stoppedShort := (s.StoppedShort || s.IsRolledBack() || s.IsPending()) && !s.plannedLast()
	return s.planned.Changes+s.planned.Missing+s.planned.Blocked > 0 || stoppedShort
}

func (s *stack) lockedBy(alive resource.Tri) bool { return s.Lock != nil && s.Lock.Alive == alive }

// plannedLast reports whether a plan was made after the last run.
func (s *stack) plannedLast() bool {
	return !s.planned.PlannedAt.IsZero() && (s.Last == nil || s.planned.PlannedAt.After(cmp.Or(s.Last.Ended, s.Last.Began)))
}

func (s *stack) lock() describe.Text { return describe.Lock(&s.Lock.Lock, s.Lock.Alive) }

// howFar says how much the run that has the lock has done.
func (s *stack) howFar() string {
	if s.Progress == nil {
		return ""
	}
	return fmt.Sprintf(": %d of %d", s.Progress.Done(), s.Progress.Total)
}

// lastActive is when the run that has the lock was last heard of.
func (s *stack) lastActive() time.Time {
	if s.Progress != nil {
		return s.Progress.At
	}
	return cmp.Or(s.Lock.LastWrite, s.Lock.Since)
}

func (m *model) lastSign(s *stack) string { return m.ago(s.lastActive()) }

const takeLockHint = "If its process is gone, press R to take the lock."

func (m *model) lockedElsewhere(s *stack) string {
	return "locked by " + describe.Who(s.Lock.Owner) + ", last active " + m.lastSign(s)
}

// howItStopped says in a few words what became of a release. It says "died" only if this machine can prove that.
// commit names a deploy, and may be "".
func (m *model) howItStopped(run *record.Run, commit string) string {
	st := m.home.lookup(run.Stack)
	verb := describe.Verb(run)
	if run.Verb == record.VerbDeploy {
		verb += labelled(" of ", commit)
	}
	when := m.ago(cmp.Or(run.Ended, run.Began))
	switch hasLock := st.Lock != nil && st.Lock.RunID == run.ID; {
	case hasLock && st.lockedBy(resource.No):
		return verb + " died " + m.lastSign(st)
	case hasLock:
		return "locked by " + run.Owner.User
	case run.HasStoppedShort() && !st.IsOpen(run) && m.isAwaited(run): // A later run has finished this stack, but not the others.
		return verb + " unfinished"
	case run.Ended.IsZero():
		return verb + " interrupted " + when
	case st.AutomaticRollback != nil && st.AutomaticRollback.Run.Of == run.ID:
		return verb + " failed, " + m.howRolledBack(st) + " " + when
	case hasFailure(run) && run.Complete(): // "live, clean-up failed"
		return verb + " " + describe.Ended(run) + " " + when
	case hasFailure(run):
		return verb + " failed " + when
	case st.Interrupted == nil && !run.HasStoppedShort(): // It has ended while the user was looking.
		return describe.Ended(run) + " " + when
	}
	return verb + " stopped " + when
}

// isAwaited reports whether any stack waits for the command of a run.
func (m *model) isAwaited(run *record.Run) bool {
	return slices.ContainsFunc(m.home.stacks, func(st *stack) bool {
		return st.NotReached && stackinfo.IsSameCommand(st.Interrupted, run)
	})
}

// howRolledBack says what a stack's automatic rollback has left of its release, in any stack.
func (m *model) howRolledBack(st *stack) string {
	keepsRelease := func(other *stack) bool {
		keepsOwnPart := other.releaseStoppedHere() && !other.AutomaticRollback.HasRestoredStack()
		return stackinfo.IsSameCommand(other.Interrupted, st.Interrupted) && (keepsOwnPart || other.keepsFailedRelease())
	}
	switch rollback := st.AutomaticRollback.Run; {
	case rollback.Ended.IsZero() && st.lockedBy(resource.No):
		return "rollback died"
	case rollback.IsCutOff():
		return "rollback unfinished"
	case hasFailure(rollback):
		return "rollback failed"
	case rollback.Refused:
		return "not rolled back"
	case slices.ContainsFunc(m.home.stacks, keepsRelease):
		return describe.RolledBackInPart
	}
	return "rolled back"
}

// whyLocked refuses a change while a run that is known to be alive has the lock. A question can take any other lock.
func (s *stack) whyLocked() string {
	if !s.lockedBy(resource.Yes) {
		return ""
	}
	return "Not now: " + s.lock().Row + " this stack. Press w to watch."
}

// openCreates counts the records that a recovery would check.
func (s *stack) openCreates() int {
	return len(s.Uncertain) + len(s.Refused) + s.Counts[record.Acknowledged]
}

func (s *stack) whyNoRecovery() string {
	switch {
	case s.lockedBy(resource.Yes):
		return s.whyLocked()
	case s.Lock == nil && s.openCreates() == 0 && s.Interrupted == nil:
		return "Nothing to recover in " + s.ID.Name + "."
	}
	return ""
}

// uncertainCreates counts them, or is "".
func (s *stack) uncertainCreates() string {
	if len(s.Uncertain) == 0 {
		return ""
	}
	return words.Count(len(s.Uncertain), "uncertain create")
}

// summary is the remark in a stack's row. A stack that needs nothing has none.
func (m *model) summary(s *stack) string {
	unsure := s.uncertainCreates()
	switch s.state() {
	case damaged:
		return words.Count(len(s.Unreadable), "record") + " cannot be read"
	case uncertain:
		if s.Lock == nil {
			return words.Join("; ", m.howItFailed(s), unsure)
		}
		return s.lock().Row + " " + m.lastSign(s) + labelled("; ", unsure)
	case interrupted:
		return m.howItStopped(s.Interrupted, "")
	case rolledBack:
		return "deploy failed, rolled back " + m.ago(s.AutomaticRollback.Run.Ended)
	case failed:
		return m.howItFailed(s)
	case cutShort, partlyDeleted:
		return describe.Unfinished(s.Unfinished, s.Resources()) + ", " + m.ago(cmp.Or(s.Unfinished.Ended, s.Unfinished.Began))
	case elsewhere:
		return m.lockedElsewhere(s)
	case running:
		return s.lock().Row + s.howFar() + ", " + describe.Stopwatch(m.now().Sub(s.Lock.Since))
	case planned:
		return m.pendingWork(s)
	case empty:
		if s.hasOnlyHistory() {
			return "destroyed " + m.ago(cmp.Or(s.Last.Ended, s.Last.Began))
		}
		return emptyRemark(s)
	}
	return ""
}

// emptyRemark is the remark for stacks without resources.
func emptyRemark(stacks ...*stack) string { return "empty" + retainedRemark(stacks) }

func retainedRemark(stacks []*stack) string {
	retained := 0
	for _, st := range stacks {
		retained += st.Retained
	}
	return counted(", %d retained in AWS", retained)
}

// howItFailed names a stack's failure, or is "".
func (m *model) howItFailed(s *stack) string {
	switch {
	case s.releaseFailedHere():
		return m.howItStopped(s.Interrupted, "")
	case s.storedFailure() == "" && s.lastRunFailed():
		return s.Last.Verb + " failed " + m.ago(s.Last.Ended)
	}
	return s.storedFailure()
}

func (m *model) pendingWork(s *stack) string {
	switch c := s.planned; {
	case s.HalfImported && s.Resume == nil:
		return "on trial"
	case s.HalfImported:
		return "import unfinished"
	case s.Exporting:
		return "export unfinished"
	case s.NotReached && s.Interrupted.Release.IsRollback():
		return "rollback not started"
	case s.NotReached && s.Interrupted.Verb == record.VerbDestroy:
		return "destroy not started"
	case s.NotReached:
		return cmp.Or(describe.Commit(s.Interrupted).Row, s.Interrupted.Verb) + " not started"
	case s.keepsFailedRelease():
		return "still has the failed release"
	case s.plannedLast():
		parts := []string{words.Count(c.Changes+c.Blocked, "resource") + " to change"}
		if c.Losses > 0 {
			parts = append(parts, words.Plural(c.Losses, "loses data", "lose data"))
		}
		if c.Changes == 0 {
			parts = append(parts, "blocked")
		}
		parts = append(parts, "planned "+m.ago(c.PlannedAt))
		return words.Join(", ", parts...)
	case c.Missing > 0:
		return fmt.Sprintf("%d not created yet", c.Missing)
	case s.Last == nil:
		return "not deployed yet"
	case s.Last.Verb == string(plan.VerbRollback) && s.Last.HasStoppedShort(): // The stack may well be complete.
		return "rollback " + describe.Ended(s.Last) + ", " + m.ago(cmp.Or(s.Last.Ended, s.Last.Began))
	}
	return "not all changes were made, " + m.ago(cmp.Or(s.Last.Ended, s.Last.Began))
}
