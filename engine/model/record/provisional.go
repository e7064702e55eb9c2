package record

import (
	"cmp"
	"slices"
)

// UnreleasedRuns returns the IDs of the runs since a stack's last finished release. The revisions that these runs created are
// provisional: CloudFormation would have discarded them in a rollback. A deploy with --only that made all its changes is left out.
func UnreleasedRuns(runs []Execution) (ids []string) {
	for i := range slices.Backward(runs) {
		e := &runs[i]
		switch {
		case e.finishesRelease(), e.endsStack():
			return ids
		case !e.madeAllChanges():
			ids = append(ids, e.ID)
		}
	}
	return ids
}

// finishesRelease reports whether the run completed all creates and updates of the whole stack. Deletes may remain.
func (e *Execution) finishesRelease() bool {
	if e.Verb != VerbDeploy {
		return e.Complete()
	}
	return len(e.Only) == 0 && e.madeAllChanges()
}

// madeAllChanges reports whether a run is a deploy that finished all its creates and updates.
// The counts decide for a run of an earlier release, which did not store ChangesLeft.
func (e *Execution) madeAllChanges() bool {
	ranToItsEnd := !e.Ended.IsZero() && !e.Refused
	if e.Verb != VerbDeploy || !ranToItsEnd || e.ChangesLeft {
		return false
	}
	return e.Exit == 0 || e.Complete() || e.CleanUpLeft || e.DeletesBlocked || e.wasOnlyBlocked()
}

// RestoreSameDeploy reports whether the runs x and y are both rollbacks to one deploy, directly or through other rollbacks.
func RestoreSameDeploy(runs []Execution, x, y string) bool {
	restored := map[string]string{}
	for i := range runs {
		if e := &runs[i]; e.Verb == VerbRollback {
			restored[e.ID] = cmp.Or(restored[e.Basis.AsOf], e.Basis.AsOf)
		}
	}
	return restored[x] != "" && restored[x] == restored[y]
}

// FirstSend returns the earliest attempt that may have created the record's object. It is nil if Reclaim has sent none.
// A snapshot may date from that attempt even if a later one was acknowledged, because a repeated token returns the first result.
func (r *Record) FirstSend() *Attempt {
	made := r.Made()
	if made == nil {
		return nil
	}
	if i := slices.IndexFunc(made.Attempts, Attempt.MaybeExecuted); i >= 0 {
		return &made.Attempts[i]
	}
	return nil
}
