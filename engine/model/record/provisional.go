package record

import (
	"cmp"
	"slices"
)

// UnreleasedRuns returns the IDs of the runs since a stack's last finished release. The revisions that these runs created are
// provisional: CloudFormation would have discarded them in a rollback. A deploy with --only that made all its changes is left out.
func UnreleasedRuns(runs []Run) (ids []string) {
	for i := range slices.Backward(runs) {
		run := &runs[i]
		isOtherCompleteRun := run.Verb != VerbDeploy && run.Complete()
		isLiveDeploy := run.IsSuccessfulDeploy() || run.mayHaveLeftOnlyDeletes()
		// A deploy has ChangesLeft while another stack is behind, and the app may then still be rolled back.
		isReleased := isLiveDeploy && !run.Refused && !run.ChangesLeft
		switch {
		case isOtherCompleteRun, run.EndsStack():
			return ids
		case !isReleased:
			ids = append(ids, run.ID)
		case len(run.Only) == 0:
			return ids
		}
	}
	return ids
}

// RestoreSameDeploy reports whether the runs x and y are both rollbacks to one deploy, directly or through other rollbacks.
func RestoreSameDeploy(runs []Run, x, y string) bool {
	restored := map[string]string{}
	for i := range runs {
		if run := &runs[i]; run.Verb == VerbRollback {
			restored[run.ID] = cmp.Or(restored[run.Basis.AsOf], run.Basis.AsOf)
		}
	}
	return restored[x] != "" && restored[x] == restored[y]
}

// FirstSend returns the earliest attempt that may have created the record's object. It is nil if Reclaim has sent none.
// A publication may date from that attempt even if a later one was acknowledged, because a repeated token returns the first result.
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
