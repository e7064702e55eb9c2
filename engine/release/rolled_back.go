package release

import (
	"cmp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// This file finds the releases that somebody has rolled back, and that must therefore stay back (S24). For example, deploy
// 2 sets a function's timeout to 1, and ana rolls it back. That rollback "stands" until a deploy stores that it has ended
// the hold. An automatic rollback does not stand, because a retry is the usual way on.

// A Rejection is the requested rollback of a release, in one stack.
type Rejection struct {
	// ID names the hold in every stack of the release. It is the run that was passed to the rollback.
	ID        string
	Rejected  *record.Run   // the deploy that was rolled back in this stack
	Undone    []string      // that deploy, and the other deploys that were undone with it
	Span      *Reversal     // from the newest undone deploy to the restored one; nil if the rollback only deleted
	Rollbacks []*record.Run // oldest first; there are several if the command was repeated
	EndedBy   *record.Run   // the deploy that has ended the hold; nil while the rollback stands
}

// Rejections returns the rollbacks of a stack that stand, and those whose hold one of its record.RecentRuns has ended,
// oldest first. runs are all runs of the stack.
func Rejections(v record.View, runs []record.Run) ([]*Rejection, error) {
	var all []*Rejection
	for i := range runs {
		switch run := &runs[i]; {
		case run.Refused:
		case run.Verb == record.VerbRollback:
			all = withRollback(all, runs[:i], run)
		case run.Verb == record.VerbDeploy:
			for _, r := range lists.Filter(all, func(r *Rejection) bool { return r.isEndedBy(run) }) {
				r.EndedBy = run
			}
		case run.CoversStack(): // A destroy, an import or an export leaves nothing of earlier releases.
			all = nil
		}
	}
	recent := record.RecentRuns(runs)
	all = lists.Filter(all, func(r *Rejection) bool { return r.EndedBy == nil || indexOf(recent, r.EndedBy.ID) >= 0 })
	return withoutUnheld(v, all)
}

// Holds returns the holds of a stack that have not ended, oldest first.
func Holds(v record.View, runs []record.Run) ([]plan.Hold, error) {
	all, err := Rejections(v, runs)
	standing := lists.Filter(all, func(r *Rejection) bool { return r.EndedBy == nil })
	return lists.Map(standing, (*Rejection).Hold), record.SkipDamaged(err)
}

// HoldsOnTemplateOf returns the holds that kept resources out of a run which has failed or was refused, and that have not
// ended. Such a run stands for its whole template, so --as-of would otherwise send what the run itself had to hold.
func HoldsOnTemplateOf(v record.View, runs []record.Run, run *record.Run) ([]plan.Hold, error) {
	if run.WentLive() || run.IsFinishedPart() {
		return nil, nil
	}
	p, err := plan.LoadUsable(v, run.Plan)
	if p == nil {
		return nil, err
	}
	standing, err := Holds(v, runs)
	return lists.Filter(p.Holds, func(h plan.Hold) bool {
		stands := slices.ContainsFunc(standing, func(other plan.Hold) bool { return other.Release == h.Release })
		return stands && len(h.IDs) > 0
	}), err
}

// withRollback adds a rollback to the rejection that it continues, or as a new one.
func withRollback(all []*Rejection, earlier []record.Run, rollback *record.Run) []*Rejection {
	at := indexOf(earlier, rollback.Of)
	if at < 0 || isAutomatic(rollback, earlier) {
		return all
	}
	undone := []string{rollback.Of}
	var span *Reversal
	if target := indexOf(earlier, rollback.Basis.AsOf); target >= 0 && target < at {
		isDeploy := func(e record.Run) bool { return e.Verb == record.VerbDeploy && !e.Refused }
		undone = lists.Unique(append(undone, runIDs(lists.Filter(earlier[target+1:], isDeploy))...))
		span = reversalBetween(earlier, target, indexOf(earlier, undone[len(undone)-1]))
	}
	id := rollback.Of
	if rollback.Release.IsRollback() {
		id = rollback.Release.Undoes
	}
	for _, r := range all {
		switch {
		case r.EndedBy == nil && r.Rejected.ID == rollback.Of:
			r.Undone = lists.Unique(slices.Concat(r.Undone, undone))
			r.Rollbacks = append(r.Rollbacks, rollback)
			return all
		case r.EndedBy != nil && r.ID == id: // reclaim.yaml may still approve that name.
			id = rollback.ID
		}
	}
	return append(all, &Rejection{ID: id, Rejected: &earlier[at], Undone: undone, Span: span, Rollbacks: []*record.Run{rollback}})
}

// isEndedBy reports whether a deploy ends the hold. Whoever names the rejected deploy in --as-of has asked for it.
func (r *Rejection) isEndedBy(deployed *record.Run) bool {
	asksForRelease := deployed.Basis.AsOf == r.Rejected.ID && len(deployed.Only) == 0
	return r.EndedBy == nil && (asksForRelease || wentLiveWithoutHolds(deployed) || slices.Contains(deployed.Basis.EndsHolds, r.ID))
}

// Hold returns the rejection as a hold that has no resources yet.
func (r *Rejection) Hold() plan.Hold {
	first := r.Rollbacks[0]
	h := plan.Hold{Release: r.ID, Commit: r.Rejected.Basis.Git.Short(), User: first.Owner.User,
		At: first.Began.UTC(), IsUnfinished: r.Unfinished() != nil, Rejected: r.Rejected}
	h.Commands = append([]string{r.Rejected.CommandID()}, lists.Map(r.Rollbacks, (*record.Run).CommandID)...)
	if r.Span != nil {
		h.Commit = r.Span.From.Basis.Git.Short()
		h.Since = cmp.Or(record.Git{Commit: r.Span.Since}, r.Span.To.Basis.Git).Short()
	}
	return h
}

// Unfinished returns the last rollback if it was cut off or has failed, so that the release may still be in service.
// Otherwise it returns nil.
func (r *Rejection) Unfinished() *record.Run {
	last := r.Rollbacks[len(r.Rollbacks)-1]
	if last.Outcome() >= record.RunLive || last.IsFinishedPart() {
		return nil
	}
	return last
}

// Changes returns the logical IDs that the rollback has taken back, and those that the release has sent and that the
// rollback has not reached. What the release has created and is gone counts as taken back, because a rollback often
// leaves a queue or table to be deleted as an orphan.
func (r *Rejection) Changes(v record.View) (restored, left []string, _ error) {
	stack := r.Rejected.Stack
	rollbacks := lists.Map(r.Rollbacks, func(e *record.Run) string { return e.ID })
	back, backErr := ReadWrites(v, stack, rollbacks...)
	released, releasedErr := ReadWrites(v, stack, r.Undone...)
	records, recordsErr := record.UsableRecords(v, stack)
	// A rollback returns to a replaced generation, lets a retained version go, or undoes a rename, by writing only records.
	restored = lists.Unique(slices.Concat(back.SentIDs(), lists.Filter(released.SentIDs(), back.Changed), movedBy(rollbacks, records)))
	left = lists.Filter(released.SentIDs(), func(id string) bool { return !back.Changed(id) })
	isGone := func(id string) bool {
		return released[id].creates && !slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == id })
	}
	return append(restored, lists.Filter(left, isGone)...), left, cmp.Or(backErr, releasedErr, recordsErr)
}

// movedBy returns the logical IDs of the records that some runs have moved, and the IDs that they had before those moves.
func movedBy(runs []string, records []record.Record) (ids []string) {
	for i := range records {
		for _, d := range records[i].MovedFrom {
			if slices.Contains(runs, d.Execution) {
				ids = append(ids, d.From.ID, records[i].ID)
			}
		}
	}
	return ids
}

// addUnfinishedRollbacks keeps a standing rollback open after a deploy has followed it. That deploy's files still had
// the release, so it has not finished the rollback's work.
func (w *OpenWork) addUnfinishedRollbacks(v record.View, stack record.StackID) error {
	isStoppedRollback := func(e record.Run) bool { return e.Verb == record.VerbRollback && e.HasStoppedShort() }
	if !slices.ContainsFunc(w.runs[stack], isStoppedRollback) {
		return nil
	}
	all, err := Rejections(v, w.runs[stack])
	for _, r := range all {
		if rollback := r.Unfinished(); rollback != nil && r.EndedBy == nil && !w.IsOpen(rollback) {
			w.open[stack] = append(w.open[stack], rollback)
			w.unfinished[stack] = rollback
		}
	}
	return record.SkipDamaged(err)
}

// UnfinishedRollback returns a stack's rollback that is still open although a deploy has followed it, or nil.
func (w *OpenWork) UnfinishedRollback(stack record.StackID) *record.Run {
	return w.unfinished[stack]
}
