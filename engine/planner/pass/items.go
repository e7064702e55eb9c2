package pass

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// WantedByID indexes the items of the template's resources by logical ID. The result points into items, whereas
// Draft.Decided may point to copies that lack the changes made by passes.
func WantedByID(items []plan.Item) map[string]*plan.Item {
	wanted := make(map[string]*plan.Item, len(items))
	for i := range items {
		if it := &items[i]; !it.Removal {
			wanted[it.ID] = it
		}
	}
	return wanted
}

// SortedSet sorts some IDs in place, and drops the duplicates.
func SortedSet(ids []string) []string {
	slices.Sort(ids)
	return slices.Compact(ids)
}

// HasValue reports whether one of some answers has a value.
func HasValue(answers []resource.Answered, v value.Value) bool {
	return slices.ContainsFunc(answers, func(a resource.Answered) bool { return value.Equal(a.Value, v) })
}

// MaxNamed is the maximum number of names that a message lists.
const MaxNamed = 10

// NoteOnce adds a note, unless the plan has it already.
func NoteOnce(p *plan.Plan, note words.Message) {
	if !slices.Contains(p.Notes, note.String()) {
		p.Note(note)
	}
}

// IDsOf returns the logical IDs of a template's resources.
func IDsOf(g *template.Graph) (ids []string) {
	for _, r := range g.Resources {
		ids = append(ids, r.ID)
	}
	return ids
}

// IsUpdate reports whether an item changes its object in place.
func IsUpdate(it *plan.Item) bool { return it.Action == action.Update }

// RunIDs returns the IDs of some runs.
func RunIDs(runs []record.Run) []string {
	return lists.Map(runs, func(run record.Run) string { return run.ID })
}

// CreatesObject reports whether an item creates a new object, rather than restoring an earlier one.
func CreatesObject(it *plan.Item) bool {
	return it.MayCreate() && it.Action != action.Wait
}
