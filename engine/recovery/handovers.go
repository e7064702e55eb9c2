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

// ReadHandovers returns the tombstones of all objects that were left to CloudFormation, in any stack. It skips what
// cannot be read.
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

// ExporterOf returns the name of the stack that left the object at key to CloudFormation after a tombstone was written,
// or "".
func (h Handovers) ExporterOf(note *record.Tombstone, key resource.Key) string {
	for _, t := range h {
		isSameObject := t.Stack.Scope == note.Stack.Scope && t.Type == note.Type && t.Key.Equal(key)
		if isSameObject && t.At.After(note.At) {
			return t.Stack.Name
		}
	}
	return ""
}
