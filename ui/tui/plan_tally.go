package tui

import (
	"fmt"
	"iter"
	"maps"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file counts the ticks for the plan screen's border, as in "4 of 6 ticked, 2 wait". The count is of
// describe.Review.Units, like those of the title, the confirmation and the result. All of them say how many units
// are sent in part, because "0 of 2" alone would read as if nothing were sent.

// tally says how the rows of a review stand.
type tally struct {
	all, ticked int
	needYou     int // blocked, or not ticked until the user does that
	waiting     int // ticked, but not ready
	inPart      int // some resources are sent, and the others wait or are not ticked
}

// counted looks only at what is not sent, which keeps a tick quick in a large plan.
func (s *planScreen) counted() *tally {
	if s.tally != nil {
		return s.tally
	}
	waiting := map[int]bool{}
	leftOut := map[int]bool{}
	for _, st := range s.stacks {
		s.units.mark(waiting, maps.Keys(st.selection.Waits))
		s.units.mark(leftOut, slices.Values(st.selection.LeftOut))
	}
	s.tally = &tally{all: len(s.units.all), ticked: len(s.units.all) - len(leftOut)}
	needsUser := func(e *describe.Entry) bool { return !s.isTicked(e) && s.stackOf[e.Stack].needsOwnTick(e.Item()) }
	sendsSome := func(i int) bool { return slices.ContainsFunc(s.units.all[i], s.isSent) }
	for i := range leftOut {
		delete(waiting, i)
		if sendsSome(i) {
			s.tally.inPart++
		}
		if slices.ContainsFunc(s.units.all[i], needsUser) {
			s.tally.needYou++
		}
	}
	for i := range waiting {
		if sendsSome(i) {
			s.tally.inPart++
		} else {
			s.tally.waiting++
		}
	}
	return s.tally
}

// units are a review's describe.Review.Units.
type units struct {
	all   [][]*describe.Entry
	index map[*plan.Item]int // in all
	size  string             // "4 edits"
}

func unitsOf(r *describe.Review) units {
	u := units{index: map[*plan.Item]int{}, size: r.CountUnits()}
	u.all, _ = r.Units()
	for i, unit := range u.all {
		for _, e := range unit {
			u.index[e.Item()] = i
		}
	}
	return u
}

// mark adds the units of some items to a set.
func (u *units) mark(set map[int]bool, items iter.Seq[*plan.Item]) {
	for it := range items {
		if i, isCounted := u.index[it]; isCounted {
			set[i] = true
		}
	}
}

// blocked counts the units that have a blocked resource.
func (u *units) blocked() int {
	isBlocked := func(e *describe.Entry) bool { return e.Item().Action == action.Blocked }
	return len(lists.Filter(u.all, func(unit []*describe.Entry) bool { return slices.ContainsFunc(unit, isBlocked) }))
}

func (t *tally) String() string {
	count := fmt.Sprintf("%d of %d ticked", t.ticked, t.all) + describe.AndInPart(t.inPart)
	if t.waiting > 0 {
		count += ", " + words.Plural(t.waiting, "waits", "wait")
	}
	return count
}
