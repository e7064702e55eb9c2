package state

import (
	"slices"

	"reclaim/engine/model/record"
)

// InCloudFormation reports whether the stack was imported, and CloudFormation has not let go of it yet.
func (s *Stack) InCloudFormation() bool { return len(s.openImports) > 0 }

// CloudFormationHas reports whether a record's object is also in CloudFormation's stack. What a deploy has added since is not.
func (s *Stack) CloudFormationHas(r *record.Record) bool {
	addedBeforeRebuild := s.TrialRebuilt && r.Origin != record.ByAdopt
	return s.openImports[r.CreatedBy] && !addedBeforeRebuild
}

// openImports returns the stack's imports, if CloudFormation has not let go since the last one.
func openImports(v record.View, stack record.StackID, records []record.Record) (map[string]bool, error) {
	runs, err := v.Executions(stack)
	mayBeImported := slices.ContainsFunc(records, func(r record.Record) bool { return r.Origin == record.ByAdopt })
	if err != nil && mayBeImported { // A damaged run must not keep any other stack from being repaired.
		return nil, err
	}
	imports := map[string]bool{}
	for _, run := range runs {
		switch {
		case run.BeginsTrial():
			imports[run.ID] = true
		case run.EndsImport():
			clear(imports)
		}
	}
	return imports, nil
}
