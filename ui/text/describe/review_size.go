package describe

import (
	"cmp"
	"fmt"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file counts a plan in edits and in resources. An edit is what the user changed, together with all that results
// from it.
//
// For example, the user edits the resources A and C, and the edit of A forces a replacement of B. The replacement needs
// its own approval, so the review has three rows. Its size is still "2 edits, 3 resources".

// Size is the count that a printed plan, its confirmation prompt and the result of its run all show.
type Size struct {
	Edits     int // see byEdit; 0 where nothing was edited: in a first deploy, a destroy or a rollback
	Resources int // that change or are blocked; see Stack.IsCounted
	Blocked   int
	Unchanged int
	// NotCompared would be unchanged, but some of their settings could not be read.
	NotCompared int

	allNew bool
}

func (r *Review) sizeOf(edits []*Entry) (size Size) {
	creates := 0
	for _, s := range r.Stacks {
		counts := s.Plan.Counts()
		size.Resources += len(lists.Where(s.Plan.Items, s.IsCounted))
		size.Blocked += counts[action.Blocked]
		notCompared := len(lists.Where(s.Plan.Items, isNotCompared))
		size.NotCompared += notCompared
		size.Unchanged += counts[action.Noop] - notCompared
		creates += counts[action.Create]
	}
	size.allNew = creates > 0 && creates == size.Resources && size.Idle() == 0
	if size.Resources > 0 && (r.Verb() == plan.VerbDeploy || r.IsForecast()) && !size.allNew {
		size.Edits = len(byEdit(edits))
	}
	return size
}

// byEdit returns the resources of each edit. A resource that only follows an edit belongs to it, even if its risk gives it its own row.
func byEdit(rows []*Entry) [][]*Entry {
	rowOf := map[*Entry]*Entry{}
	for _, row := range lists.Filter(rows, func(row *Entry) bool { return row.Item().Action != action.Noop }) {
		for _, e := range row.All() {
			rowOf[e] = row
		}
	}
	editOf := func(row *Entry) *Entry {
		for seen := map[*Entry]bool{}; !seen[row]; {
			seen[row] = true
			row = cmp.Or(rowOf[row.firstCause()], row)
		}
		return row
	}
	return lists.Map(lists.GroupBy(rows, editOf), func(same []*Entry) []*Entry { return slices.Concat(lists.Map(same, (*Entry).counted)...) })
}

// firstCause returns a resource that causes a row's change, or nil if the row is an edit of its own.
func (e *Entry) firstCause() *Entry {
	if len(e.Causes) == 0 {
		return nil
	}
	for _, id := range e.Item().CausedBy {
		if cause := e.Stack.cause(id); cause != nil && changes(cause) {
			return e.Stack.Entry(cause)
		}
	}
	return cmp.Or(e.Stack.causesAcross(e.Item())...)
}

func isNotCompared(it *plan.Item) bool { return !changes(it) && HasUnread(it) }

// Idle is how many resources get no row, whether or not they could be compared.
func (s Size) Idle() int { return s.Unchanged + s.NotCompared }

// Runnable is how many resources can change once they are approved.
func (s Size) Runnable() int { return s.Resources - s.Blocked }

// Of counts rows: each as one in a review that has edits, and otherwise by their resources.
func (s Size) Of(rows []*Entry) (n int) {
	if s.Edits > 0 {
		return len(rows)
	}
	for _, e := range rows {
		n += len(e.Items) + len(e.Followers)
	}
	return n
}

// String is "6 edits, 14 resources", or without edits "78 new resources" or "3 resources".
func (s Size) String() string { return s.part(s.Edits, s.Resources) }

// Part is Size for some of the resources: "5 of 6 edits, 10 of 14 resources". An edit counts if any of its resources does.
func (r *Review) Part(among func(*Entry) bool) string {
	n := countAmong(byEdit(r.Edits()), among)
	return r.Size.part(n.touchedEdits, n.resources)
}

// partCount counts some resources, the edits that include any of them, and the edits that include no others.
type partCount struct{ resources, touchedEdits, wholeEdits int }

func countAmong[T any](edits [][]T, among func(T) bool) (n partCount) {
	for _, edit := range edits {
		included := len(lists.Filter(edit, among))
		n.resources += included
		if included > 0 {
			n.touchedEdits++
		}
		if included == len(edit) {
			n.wholeEdits++
		}
	}
	return n
}

func (s Size) part(edits, resources int) string {
	switch {
	case s.allNew:
		return someOfAll(resources, s.Resources, "new resource")
	case s.Edits == 0:
		return someOfAll(resources, s.Resources, "resource")
	}
	return someOfAll(edits, s.Edits, "edit") + ", " + someOfAll(resources, s.Resources, "resource")
}

func someOfAll(some, all int, noun string) string {
	if some == all {
		return words.Count(all, noun)
	}
	return fmt.Sprint(some, " of ", words.Count(all, noun))
}
