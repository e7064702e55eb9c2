package text

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// Stack is one stack's status, from the store alone.
type Stack struct {
	ID          record.StackID
	Hold        *Hold
	Counts      map[record.Status]int // live records
	Uncertain   []string              // logical IDs
	UnderWay    int                   // creates that a living run has not finished yet
	Refused     []string              // those whose create was refused
	Tombs       int
	Unconfirmed int // accepted deletes that no read has confirmed
	Bad         []record.BadRecord
	Last        *record.Execution
	Template    string
	Made        string    `json:"-"` // fingerprint of the last plan of Template, "" when none is known
	PlanArgs    []string  // words of the command that plans it again; nil when no template is known
	ResumeArgs  []string  // the command that resumes an incomplete destroy or rollback, or nil
	Progress    *Progress // of the run that has the lock, or nil
	Next        []string  // commands
}

// Status shows each stack's lock, its uncertain resources and what to run next.
func (pg Page) Status(stacks []Stack) string {
	return cmp.Or(strings.Join(each(stacks, pg.stack), "\n"), "No stacks yet; plan FILE makes one.\n")
}

func (pg Page) stack(s Stack) string {
	w := pg.open()
	w.line(bold, s.ID.String())
	f := w.facts(2, 11)
	if s.Hold != nil {
		f.toned(warn, "lock", s.Hold.HoldLine())
		w.signsOfLife(*s.Hold)
	} else {
		f.add("lock", "none")
	}
	if p := s.Progress; p != nil {
		f.add("progress", p.Far()+when(!p.At.IsZero(), "; last event "+Age(w.Now, p.At)))
		f.toned(warn, "stopping", when(p.Draining != "", describe.Stopping(event.Draining{Why: p.Draining}).Full))
		f.add("under way", p.Doing(w.Now))
	}
	f.add("last", pg.lastRun(s.Last))
	count := func(status record.Status) string { return fmt.Sprint(s.Counts[status], " ", describe.Status(status)) }
	f.add("records", cmp.Or(strings.Join(each(slices.Sorted(maps.Keys(s.Counts)), count), ", "), "none"))
	f.toned(bad, "uncertain", strings.Join(s.Uncertain, ", "))
	f.toned(warn, "refused", when(len(s.Refused) > 0, strings.Join(s.Refused, ", ")+": not created; the next deploy tries again"))
	f.add("deleted", when(s.Unconfirmed > 0, words.Plural(s.Unconfirmed, "resource", "resources")+", to be confirmed by the next run"))
	f.add("orphans", when(s.Tombs > 0, words.Plural(s.Tombs, "note", "notes")))
	for _, b := range s.Bad {
		f.toned(bad, "unusable", b.Key+": "+b.Reason)
	}
	f.commands("next", s.Next...)
	return w.String()
}

func (pg Page) lastRun(e *record.Execution) string {
	switch {
	case e == nil:
		return "never run"
	case e.Ended.IsZero():
		return fmt.Sprintf("%s %s began %s, no end recorded", e.Verb, e.ID, Age(pg.Now, e.Began))
	default:
		return fmt.Sprintf("%s %s ended %s: %s", e.Verb, e.ID, Age(pg.Now, e.Ended), e.Result)
	}
}
