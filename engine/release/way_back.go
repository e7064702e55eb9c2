package release

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// MayRollBack is false if the store alone shows that the rollback of one of a stack's runs cannot get through now.
func MayRollBack(v record.View, stack record.StackID, runs []record.Execution, run string) bool {
	runs = withoutRolledBack(runs)
	ids := lists.Map(runs, func(e record.Execution) string { return e.ID })
	target := record.CompleteBefore(runs, slices.Index(ids, run))
	if hasGivenAway(v, stack, ids[target+1:]) {
		return false
	}
	if target < 0 { // Its rollback only deletes.
		return true
	}
	return !lacksImportOf(v, &runs[target]) && !lacksExportedObjectOf(v, &runs[target], record.LastOutputs(runs))
}

// lacksImportOf reports whether an earlier run imported a value that its stack no longer has, and that the exporter no longer offers.
func lacksImportOf(v record.View, earlier *record.Execution) bool {
	uses, _ := state.UsesBy(v, earlier.Stack)
	return slices.ContainsFunc(earlier.Basis.Answers, func(a resource.Answered) bool {
		if a.Kind != resource.LookupExport || a.From == "" || uses.Has(a) {
			return false
		}
		runs, _ := v.Executions(record.StackID{Name: a.From, Scope: earlier.Stack.Scope})
		offersIt := func(o record.Output) bool { return o.Export == a.Name && value.Equal(o.Value, a.Value) }
		return len(runs) > 0 && !slices.ContainsFunc(record.LastOutputs(runs), offersIt)
	})
}

// lacksExportedObjectOf reports whether an export has changed since an earlier run, and its old object has neither a record nor a
// note that it was retained.
func lacksExportedObjectOf(v record.View, earlier *record.Execution, present []record.Output) bool {
	notes, _ := v.Tombstones(earlier.Stack)
	isMissing := func(source record.Ref) bool {
		_, isRecorded, _ := v.Record(earlier.Stack, source.ID, source.Gen)
		retainsIt := func(t record.Tombstone) bool {
			return t.ID == source.ID && t.Gen == source.Gen && t.Why == record.WhyRetained
		}
		return !isRecorded && !slices.ContainsFunc(notes, retainsIt)
	}
	return slices.ContainsFunc(earlier.Outputs, func(old record.Output) bool {
		replacesIt := func(o record.Output) bool { return o.Export == old.Export && !value.Equal(o.Value, old.Value) }
		return old.Export != "" && slices.ContainsFunc(present, replacesIt) && slices.ContainsFunc(earlier.OutputSources[old.Name], isMissing)
	})
}

// hasGivenAway reports whether another stack has an object that a stack had before some of its runs.
func hasGivenAway(v record.View, stack record.StackID, runs []string) bool {
	isByRuns := func(d record.Departure) bool { return d.From.Stack == stack.Name && slices.Contains(runs, d.Execution) }
	wasGiven := func(r record.Record) bool {
		return slices.ContainsFunc(r.MovedFrom, isByRuns) && !slices.Contains(runs, r.CreatedBy)
	}
	stacks, _ := v.Stacks()
	for _, other := range stacks {
		if other.Scope != stack.Scope || other == stack {
			continue
		}
		records, _, _ := v.Records(other)
		if slices.ContainsFunc(records, wasGiven) {
			return true
		}
	}
	return false
}

// IsBehindARollback reports whether a stack imports a value that its exporter has not got back by rolling back.
func IsBehindARollback(v record.View, importer record.StackID) bool {
	uses, _ := state.UsesBy(v, importer)
	return slices.ContainsFunc(uses, func(u state.Use) bool {
		runs, _ := v.Executions(u.Of)
		_, isExported := u.In(record.LastOutputs(runs))
		return u.IsOutdatedImportFrom(u.Of) && isExported && runs[len(runs)-1].Of != ""
	})
}
