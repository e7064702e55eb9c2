package tui

import (
	"cmp"
	"fmt"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// stack is what the store says about one stack.
type stack struct {
	stackinfo.Status
	word    string // names it in a command
	planned repair.Counts
}

// state sorts stacks by what they need.
type state int

const (
	damaged state = iota
	uncertain
	failed
	cutShort  // a destroy or rollback
	elsewhere // locked by a run on another machine, which may be alive or not
	running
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
	case s.Lock != nil && !s.lockedBy(resource.No):
		return elsewhere
	case s.Lock != nil || len(s.Uncertain) > 0:
		return uncertain
	case s.lastRunFailed() && !s.plannedLast():
		return failed
	case s.Unfinished != nil && !s.plannedLast():
		if describe.Partial(s.Unfinished) {
			return partlyDeleted
		}
		return cutShort
	case s.hasWorkLeft():
		return planned
	case s.resources() == 0:
		return empty
	}
	return deployed
}

func (s *stack) lastRunFailed() bool {
	return s.Last != nil && (describe.Failed(s.Last) || s.Last.Exit == deploy.ExitStore)
}

// hasWorkLeft reports whether the last plan has changes that were not made, or the last run stopped short and no plan has followed it.
func (s *stack) hasWorkLeft() bool {
	if s.Last == nil || s.Resume != nil || s.HalfImported {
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

func (s *stack) resources() int { return total(s.Counts) - s.Counts[record.Creating] }

func total[K comparable](counts map[K]int) (n int) {
	for _, c := range counts {
		n += c
	}
	return n
}

func (s *stack) lock() describe.Text { return describe.Lock(&s.Lock.Lock, s.Lock.Alive) }

// howFar says how much the run that has the lock has done.
func (s *stack) howFar() string {
	if s.Progress == nil {
		return ""
	}
	return fmt.Sprintf(": %d of %d", s.Progress.Done(), s.Progress.Total)
}

// lastSign is when the run that has the lock was last heard of.
func (m *model) lastSign(s *stack) string {
	if s.Progress != nil {
		return m.ago(s.Progress.At)
	}
	return m.ago(cmp.Or(s.Lock.LastWrite, s.Lock.Since))
}

// whyLocked refuses a change while another run has the lock.
func (s *stack) whyLocked() string {
	switch {
	case s.Lock == nil:
		return ""
	case s.lockedBy(resource.Yes):
		return "Not now: " + s.lock().Row + " this stack. Press w to watch."
	case s.lockedBy(resource.No):
		return "Not now: a " + s.Lock.Verb + " of this stack died. Press R to recover."
	}
	return "Not now: " + describe.Who(s.Lock.Owner) + " has the lock. If its process is gone, press R to take the lock."
}

func (s *stack) whyNoRecovery() string {
	open := len(s.Uncertain) + len(s.Refused) + s.Counts[record.Acknowledged]
	switch {
	case s.lockedBy(resource.Yes):
		return s.whyLocked()
	case s.Lock == nil && open == 0:
		return "Nothing to recover in " + s.ID.Name + "."
	}
	return ""
}

// openDeletes names the deletes that a run began and did not finish.
func (s *stack) openDeletes() string {
	if len(s.Deleting) > 0 {
		return "The delete of " + some(s.Names.OfEach(s.Deleting)) + " did not finish. The next plan checks what is left."
	}
	return ""
}

// summary is the stack's row.
func (m *model) summary(s *stack) string {
	var unsure string
	if len(s.Uncertain) > 0 {
		unsure = words.Count(len(s.Uncertain), "resource") + " uncertain"
	}
	switch s.state() {
	case damaged:
		return words.Count(len(s.Unreadable), "record") + " cannot be read"
	case uncertain:
		if s.Lock == nil {
			return unsure
		}
		return s.lock().Row + " " + m.lastSign(s) + labelled(", ", unsure)
	case failed:
		return fmt.Sprintf("%s failed %s on %d of %d", s.Last.Verb, m.ago(s.Last.Ended), s.Last.Counts[string(event.Failed)], total(s.Last.Counts))
	case cutShort, partlyDeleted:
		return describe.Unfinished(s.Unfinished) + ", " + m.ago(cmp.Or(s.Unfinished.Ended, s.Unfinished.Began))
	case elsewhere:
		return "locked by " + describe.Who(s.Lock.Owner) + ", last active " + m.lastSign(s)
	case running:
		return s.lock().Row + s.howFar() + ", " + describe.Stopwatch(m.now().Sub(s.Lock.Since))
	case planned:
		return m.pendingWork(s)
	}
	return words.Count(s.resources(), "resource") + ", " + m.ago(cmp.Or(s.Last.Ended, s.Last.Began))
}

func (m *model) pendingWork(s *stack) string {
	switch c := s.planned; {
	case s.HalfImported && s.Resume == nil:
		return "on trial"
	case s.HalfImported:
		return "import unfinished"
	case s.Exporting:
		return "export unfinished"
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
		return words.Count(s.resources(), "resource") + fmt.Sprintf(", %d not created yet", c.Missing)
	case s.Last == nil:
		return "not deployed yet"
	case s.Last.Verb == string(plan.VerbRollback) && s.Last.HasStoppedShort(): // The stack may well be complete.
		return "rollback " + describe.Ended(s.Last) + ", " + m.ago(cmp.Or(s.Last.Ended, s.Last.Began))
	}
	return "not all changes were made, " + m.ago(cmp.Or(s.Last.Ended, s.Last.Began))
}
