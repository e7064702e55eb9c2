package recovery

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// Handovers are the notes of the objects that stacks have left to CloudFormation.
type Handovers []record.Tombstone

// ReadHandovers passes over what cannot be read.
func ReadHandovers(v record.View) (all Handovers) {
	ids := optional.Value(v.Stacks())
	for _, id := range ids {
		runs := optional.Value(v.Executions(id))
		wasInCloudFormation := slices.ContainsFunc(runs, func(e record.Execution) bool { return e.Verb == record.VerbExport || e.BeginsTrial() })
		if !wasInCloudFormation {
			continue
		}
		notes := optional.Value(v.Tombstones(id))
		all = append(all, lists.Filter(notes, func(t record.Tombstone) bool { return t.Why == record.WhyHandedOver })...)
	}
	return all
}

// ExporterOf names the stack that has handed over the object with a key since a note of it was made, or is "".
func (h Handovers) ExporterOf(note *record.Tombstone, key resource.Key) string {
	for _, t := range h {
		isSameObject := t.Stack.Scope == note.Stack.Scope && t.Type == note.Type && t.Key.Equal(key)
		if isSameObject && t.At.After(note.At) {
			return t.Stack.Name
		}
	}
	return ""
}
