package tui

import (
	"fmt"

	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// tally says how the rows of a review stand, in the unit of its title.
type tally struct {
	all, ticked int
	needYou     int // blocked, or not ticked until the user does that
	waiting     int // ticked, but held back
}

func (s *planScreen) counted() *tally {
	if s.tally != nil {
		return s.tally
	}
	s.tally = &tally{}
	for _, section := range s.whole.Sections {
		for _, e := range section.Entries {
			s.countRow(e)
		}
	}
	return s.tally
}

// countRow counts a row once, or each of its resources if the title does. It runs for every row after every tick.
func (s *planScreen) countRow(e *describe.Entry) {
	if s.whole.Size.Edits > 0 || e.Kind == describe.OneResource {
		s.tally.add(e, s.standingOf(e))
	} else {
		for _, part := range e.Entries {
			s.countRow(part)
		}
	}
	if s.whole.Size.Edits == 0 {
		for _, follower := range e.Followers {
			s.countRow(follower)
		}
	}
}

// standing says how far a row is from being sent.
type standing int

const (
	rowSent standing = iota
	rowWaits
	rowLeftOut
)

// standingOf a fold is the worst of its resources.
func (s *planScreen) standingOf(e *describe.Entry) (worst standing) {
	if e.Kind != describe.OneResource {
		for _, part := range e.Entries {
			worst = max(worst, s.standingOf(part))
		}
		return worst
	}
	switch st := s.stackOf[e.Stack]; {
	case !st.wanted(e.Item()):
		return rowLeftOut
	case st.waits(e.Item()):
		return rowWaits
	}
	return rowSent
}

func (t *tally) add(e *describe.Entry, s standing) {
	t.all++
	switch {
	case s == rowSent:
		t.ticked++
	case s == rowWaits:
		t.ticked++
		t.waiting++
	case !e.Item().Routine():
		t.needYou++
	}
}

func (t *tally) String() string {
	count := fmt.Sprintf("%d of %d ticked", t.ticked, t.all)
	if t.needYou > 0 {
		count = words.Plural(t.needYou, "needs you", "need you") + ", " + count
	}
	if t.waiting > 0 {
		count += ", " + words.Plural(t.waiting, "waits", "wait")
	}
	return count
}
