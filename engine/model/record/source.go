package record

import "slices"

// Source is a deploy's templates, compressed and encrypted. Basis.Source names it, and runs of equal templates share one.
type Source struct {
	Digest string `json:"digest"`
	Packed []byte `json:"packed"`
}

// KeptDeploys is how many complete deploys of a stack keep their sources. Those with equal sources count once.
const KeptDeploys = 5

// KeptSources returns the digests of the sources that a stack keeps: those of its newest complete deploys, and of its last run.
// An unfinished import keeps its own, since its last step needs the characters that CloudFormation does not show.
func KeptSources(runs []Execution) []string {
	var digests []string
	for _, e := range slices.Backward(runs) {
		if len(digests) == KeptDeploys {
			break
		}
		digest := e.Basis.Source
		if e.Complete() && digest != "" && !slices.Contains(digests, digest) {
			digests = append(digests, digest)
		}
	}
	if e := CustodyOf(runs).Trial(); e != nil {
		digests = append(digests, e.Basis.Source)
	}
	if len(runs) > 0 {
		digests = append(digests, runs[len(runs)-1].Basis.Source)
	}
	return digests
}

// CompleteBefore returns the index of the last complete run before runs[at] that was not rolled back by then.
// It is -1 if there is none, or if the stack was destroyed since.
func CompleteBefore(runs []Execution, at int) int {
	undone := map[string]bool{}
	for i, e := range slices.Backward(runs) {
		switch {
		case e.endsStack():
			return -1
		case i >= at:
		case e.Complete() && !undone[e.ID]:
			return i
		case e.completed(VerbRollback):
			undone[e.Of] = true
		}
	}
	return -1
}

// Complete reports whether a run left the whole stack as its template says: a deploy, an import, or a rollback to one of these.
func (e *Execution) Complete() bool {
	return e.completed(VerbDeploy) || e.completed(VerbImport) || e.wentBack()
}

// wentBack reports whether a run is a rollback that reached an earlier deploy. One without a source only removes what a run created.
func (e *Execution) wentBack() bool { return e.completed(VerbRollback) && e.Basis.AsOf != "" }
