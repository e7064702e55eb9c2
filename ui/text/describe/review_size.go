package describe

import (
	"fmt"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Size is the one count of a review. Its title, its question and the result of its run all say it.
type Size struct {
	Edits     int // rows; 0 where nothing was edited: in a first deploy, a destroy or a rollback
	Resources int // that change or are blocked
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
		size.Resources += len(s.Plan.Items) - counts[action.Noop]
		size.Blocked += counts[action.Blocked]
		notCompared := len(lists.Where(s.Plan.Items, isNotCompared))
		size.NotCompared += notCompared
		size.Unchanged += counts[action.Noop] - notCompared
		creates += counts[action.Create]
	}
	size.allNew = creates > 0 && creates == size.Resources && size.Idle() == 0
	if size.Resources > 0 && (r.Verb() == plan.VerbDeploy || r.IsForecast()) && !size.allNew {
		size.Edits = len(edits)
	}
	return size
}

func isNotCompared(it *plan.Item) bool { return !changes(it) && HasUnread(it) }

// Idle is how many resources get no row, whether or not they could be compared.
func (s Size) Idle() int { return s.Unchanged + s.NotCompared }

// Runnable is how many resources can change once they are approved.
func (s Size) Runnable() int { return s.Resources - s.Blocked }

// Of counts rows in the unit that the size leads with: as edits, or else by their resources.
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
	return partOf(r.Size, lists.Map(r.Edits(), (*Entry).All), among)
}

func partOf[T any](whole Size, rows [][]T, among func(T) bool) string {
	var edits, resources int
	for _, row := range rows {
		included := len(lists.Filter(row, among))
		resources += included
		edits += min(included, 1)
	}
	return whole.part(edits, resources)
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
