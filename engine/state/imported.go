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
	_, isImported := s.openImports[r.CreatedBy]
	hasNewID := r.Custom != nil && r.Gen > 1 // A handler's answer gives the imported record to another object.
	wasThere := (isImported && !addedBeforeRebuild && !hasNewID) || len(s.ImportedAs(r)) > 0
	return wasThere && !slices.Contains(s.Disowned, r.Ref())
}

// ImportedAs returns what the open imports have seen under a record's ID and name. CloudFormation knows only that name, so it also has
// an object that a deploy has made again after somebody deleted it.
func (s *Stack) ImportedAs(r *record.Record) (seen []record.ImportedObject) {
	if !s.InCloudFormation() || r.Status == record.Creating { // An unfinished create may have made nothing.
		return nil
	}
	id := r.IDAtImport()
	for _, objects := range s.openImports {
		for _, o := range objects {
			if o.ID == id && o.Type == r.Type && o.Physical == r.Physical {
				seen = append(seen, o)
			}
		}
	}
	return seen
}

// SucceedsImported reports whether a record has the ID of an imported object that no record has any more.
func (s *Stack) SucceedsImported(r *record.Record) bool {
	isPredecessor := func(o record.ImportedObject) bool {
		hasRecord := func(other record.Record) bool { return other.Type == o.Type && other.Physical == o.Physical }
		return o.ID == r.IDAtImport() && o.Type == r.Type && !slices.ContainsFunc(s.Records(), hasRecord)
	}
	for _, objects := range s.openImports {
		if slices.ContainsFunc(objects, isPredecessor) {
			return true
		}
	}
	return false
}

// openImports returns the stack's imports with their objects, if CloudFormation has not let go since the last one.
func openImports(runs []record.Execution) map[string][]record.ImportedObject {
	imports := map[string][]record.ImportedObject{}
	for _, run := range runs {
		switch {
		case run.BeginsTrial():
			imports[run.ID] = run.Basis.ImportedObjects
		case run.EndsImport():
			clear(imports)
		}
	}
	return imports
}
