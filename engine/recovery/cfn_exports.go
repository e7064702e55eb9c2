package recovery

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// Handovers are the tombstones of the objects that stacks have left to CloudFormation.
type Handovers []record.Tombstone

// ReadHandovers returns the tombstones of all objects that were left to CloudFormation, in any stack. It skips damaged
// entries.
func ReadHandovers(v record.View) (all Handovers, _ error) {
	ids, err := v.Stacks()
	if err := record.SkipDamaged(err); err != nil {
		return nil, err
	}
	for _, id := range ids {
		runs, err := v.Runs(id)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		wasInCloudFormation := slices.ContainsFunc(runs, func(run record.Run) bool { return run.Verb == record.VerbExport || run.BeginsTrial() })
		if !wasInCloudFormation {
			continue
		}
		tombstones, err := v.Tombstones(id)
		if err := record.SkipDamaged(err); err != nil {
			return nil, err
		}
		all = append(all, lists.Filter(tombstones, func(t record.Tombstone) bool { return t.Why == record.WhyHandedOver })...)
	}
	return all, nil
}

// ExporterOf returns the name of the stack that left the object at key to CloudFormation after a tombstone was written,
// or "".
func (h Handovers) ExporterOf(tombstone *record.Tombstone, key resource.Key) string {
	for _, t := range h {
		isSameObject := t.Stack.Scope == tombstone.Stack.Scope && t.Type == tombstone.Type && t.Key.Equal(key)
		if isSameObject && t.At.After(tombstone.At) {
			return t.Stack.Name
		}
	}
	return ""
}
