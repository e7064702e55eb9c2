package tui

import (
	"fmt"
	"slices"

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
	isWaiting := func(e *describe.Entry) bool { return s.stackOf[e.Stack].waits(e.Item()) }
	isLeftOut := func(e *describe.Entry) bool { return !s.stackOf[e.Stack].wanted(e.Item()) }
	for _, e := range s.whole.Edits() {
		parts := [][]*describe.Entry{e.Resources()}
		if s.whole.Size.Edits == 0 { // The title counts resources.
			parts = slices.Collect(slices.Chunk(e.All(), 1))
		}
		for _, part := range parts {
			s.tally.add(part[0], slices.ContainsFunc(part, isLeftOut), slices.ContainsFunc(part, isWaiting))
		}
	}
	return s.tally
}

func (t *tally) add(first *describe.Entry, leftOut, waits bool) {
	t.all++
	switch {
	case leftOut && !first.Item().Routine():
		t.needYou++
	case leftOut:
	case waits:
		t.ticked++
		t.waiting++
	default:
		t.ticked++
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
