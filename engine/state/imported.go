package state

import (
	"slices"

	"reclaim/engine/model/record"
)

// InCloudFormation reports whether the stack is on trial: it was imported, but its CloudFormation stack still manages
// the resources too.
func (s *Stack) InCloudFormation() bool { return len(s.openImports) > 0 }

// CloudFormationHas reports whether a record's object also belongs to the CloudFormation stack. Resources that Reclaim
// added after the import do not.
func (s *Stack) CloudFormationHas(r *record.Record) bool {
	addedBeforeRebuild := s.TrialRebuilt && r.Origin != record.ByAdopt
	_, isImported := s.openImports[r.CreatedBy]
	hasNewID := r.Custom != nil && r.Gen > 1 // The handler has returned a new physical ID since the import.
	wasThere := (isImported && !addedBeforeRebuild && !hasNewID) || len(s.ImportedAs(r)) > 0
	return wasThere && !slices.Contains(s.Disowned, r.Ref())
}

// ImportedAs returns the objects of unfinished imports that match a record's logical ID, type and physical ID.
// CloudFormation tracks only the physical ID, so it also owns an object that a deploy recreated under the same name.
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

// SucceedsImported reports whether a record has taken the logical ID of an imported object that is no longer recorded.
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

// openImports returns the objects of each import, by run ID. It omits imports that were finished or whose trial ended.
func openImports(runs []record.Run) map[string][]record.ImportedObject {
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
