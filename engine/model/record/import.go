package record

import "slices"

// ImportedStack is a CloudFormation stack whose resources an import records.
type ImportedStack struct {
	ID     string `json:"id"`
	Digest string `json:"digest"` // of its resources' IDs
}

// Imported returns the stacks of the last import, parents first. It is nil if that import did not end well,
// or if records may have been dropped since: CloudFormation must not give up a resource that no record has.
func Imported(runs []Execution) []ImportedStack {
	for _, e := range slices.Backward(runs) {
		if e.completed(VerbImport) {
			return e.Basis.Imported
		}
		destroyed := e.Verb == VerbDestroy && !e.Refused
		if e.Verb == VerbImport || e.Verb == VerbForget || destroyed || e.HandsOver() {
			break
		}
	}
	return nil
}

// HalfImported reports whether an import has begun and CloudFormation has not let go yet.
func HalfImported(runs []Execution) bool {
	for _, e := range slices.Backward(runs) {
		if e.Verb == VerbImport || e.EndsImport() {
			return e.Verb == VerbImport
		}
	}
	return false
}

// EndsImport reports whether a run leaves the stack to one side alone: CloudFormation has let go, or Reclaim has dropped its records.
func (e *Execution) EndsImport() bool { return e.completed(VerbLetGo) || e.completed(VerbDestroy) }
