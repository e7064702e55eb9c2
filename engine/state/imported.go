package state

import (
	"slices"

	"reclaim/engine/model/record"
)

// InCloudFormation reports whether the stack was imported, and CloudFormation has not let go of it yet.
func (s *Stack) InCloudFormation() bool { return len(s.openImports) > 0 }

// CloudFormationHas reports whether a record's object is also in CloudFormation's stack. What a deploy has added since is not.
func (s *Stack) CloudFormationHas(r *record.Record) bool { return s.openImports[r.CreatedBy] }

// openImports returns the imports that made some of the records, if CloudFormation still has the stack.
func openImports(v record.View, stack record.StackID, records []record.Record) (map[string]bool, error) {
	if !slices.ContainsFunc(records, func(r record.Record) bool { return r.Origin == record.ByAdopt }) {
		return nil, nil
	}
	runs, err := v.Executions(stack)
	if err != nil || !record.HalfImported(runs) {
		return nil, err
	}
	imports := map[string]bool{}
	for _, run := range runs {
		madeIt := func(r record.Record) bool { return r.CreatedBy == run.ID }
		if run.Verb == record.VerbImport && slices.ContainsFunc(records, madeIt) {
			imports[run.ID] = true
		}
	}
	return imports, nil
}
