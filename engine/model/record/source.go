package record

import (
	"slices"

	"reclaim/engine/support/lists"
)

// Source has a deploy's templates, compressed and encrypted, for a later rollback. Basis.Source refers to it by its
// digest, so runs with equal templates share one Source.
type Source struct {
	Digest string `json:"digest"`
	Packed []byte `json:"packed"`
}

// KeptDeploys is the number of distinct sources that a stack keeps of its whole deploys, and again of its partial ones.
const KeptDeploys = 5

// KeptSources returns the digests of the sources that a stack keeps: those of its newest rollback targets and of its last
// run, each with its overlays. An unfinished import keeps its own, since its last step needs the characters that
// CloudFormation does not show.
func KeptSources(runs []Run) []string {
	if len(runs) == 0 {
		return nil
	}
	last := len(runs) - 1
	kept := []*Run{&runs[last]}
	targets := slices.Concat(newestWithSources(runs, (*Run).isWhole), newestWithSources(runs, (*Run).IsFinishedPart))
	if runs[last].appliesTemplate() && runs[last].Ended.IsZero() { // It may yet turn out to be partial.
		targets = append(targets, last)
	}
	for _, at := range targets {
		if overlays := overlaysUpTo(runs, at); overlays.Top() != nil {
			kept = slices.Concat(kept, overlays.Runs(), overlays.Unsummarized())
		}
	}
	if run := CustodyOf(runs).Trial(); run != nil {
		kept = append(kept, run)
	}
	return lists.Unique(lists.Map(kept, func(run *Run) string { return run.Basis.Source }))
}

// KeptPlans returns the fingerprints of the plans that a stack keeps whatever their size or age: those of its newest
// rollback targets, and of the first attempt after each. Only they show the manual values that a rollback restores.
func KeptPlans(runs []Run) (fingerprints []string) {
	next := ""
	targets := 0
	for _, run := range slices.Backward(runs) {
		if run.isRollbackTarget() && targets < KeptDeploys {
			fingerprints = append(fingerprints, run.Plan, next)
			targets++
		}
		if !run.Refused && run.Plan != "" {
			next = run.Plan
		}
	}
	return fingerprints
}

// newestWithSources returns the indexes of the newest matching runs that have up to KeptDeploys distinct sources. Of
// runs with the same source, it returns only the newest few, whose overlays may differ.
func newestWithSources(runs []Run, matches func(*Run) bool) (indexes []int) {
	var digests []string
	for i := len(runs) - 1; i >= 0 && len(digests) < KeptDeploys; i-- {
		digest := runs[i].Basis.Source
		if digest == "" || !matches(&runs[i]) {
			continue
		}
		isNew := !slices.Contains(digests, digest)
		if isNew {
			digests = append(digests, digest)
		}
		if isNew || len(indexes) < KeptDeploys {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// TargetBefore returns the index of the last run before runs[at] that a rollback can return to: one that went live, a
// rollback in effect, or a finished part. It is -1 if there is none, or if the stack was destroyed since.
func TargetBefore(runs []Run, at int) int {
	return lastBefore(runs, at, (*Run).isRollbackTarget)
}

func (run *Run) isRollbackTarget() bool { return run.isWhole() || run.IsFinishedPart() }

// LastWhole is TargetBefore without the finished parts.
func LastWhole(runs []Run, at int) int { return lastBefore(runs, at, (*Run).isWhole) }

// LastComplete returns the index of the last complete run, or -1. Unlike LastWhole, it skips unfinished rollbacks
// and deploys with blocked deletes.
func LastComplete(runs []Run) int { return lastBefore(runs, len(runs), (*Run).Complete) }

// lastBefore returns the index of the last matching run before runs[at] that was not rolled back by then, or -1.
func lastBefore(runs []Run, at int, matches func(*Run) bool) int {
	undone := map[string]bool{}
	for i, run := range slices.Backward(runs) {
		switch {
		case run.EndsStack():
			return -1
		case i >= at:
		case matches(&runs[i]) && !undone[run.ID]:
			return i
		case run.completed(VerbRollback):
			undone[run.Of] = true
		}
	}
	return -1
}

// IsRollbackInEffect reports whether a run is a rollback of the whole stack to an earlier template, whatever it left
// undone. The user has rejected the release that it undoes, so no later rollback may return to that release (S24).
func (run *Run) IsRollbackInEffect() bool {
	return run.Verb == VerbRollback && run.Basis.AsOf != "" && run.ranOnWholeStack()
}

// PartlyUndone returns the IDs of the runs whose updates may still be in service after the run target, because target
// is a rollback that did not restore every resource. The result includes target, and is nil for any other run.
func PartlyUndone(runs []Run, target string) (ids []string) {
	for _, run := range slices.Backward(runs) {
		if run.ID == target {
			leftUpdates := run.IsRollbackInEffect() && run.Outcome() == RunUnfinished
			if !leftUpdates {
				break
			}
			target = run.Basis.AsOf
		} else if len(ids) == 0 { // The run came after target.
			continue
		}
		ids = append(ids, run.ID)
	}
	return ids
}
