package deploy

import (
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A release gives a REST API its first Policy, which locks the callers out. The rollback removes the property, the update
// succeeds, and AWS keeps the policy. This file reports such a value. A deploy gets a caveat and exits 0, as in
// CloudFormation. A rollback exits 4, but is stored as finished, because resuming it would get no further (S24).

// LeftValues says which values of the release a rollback's update has left live.
type LeftValues struct {
	Paths []value.Path
	// Until is set if AWS refuses to undo one of them only for a while.
	Until time.Time
	// AreGone is set if the update has changed all values that its plan expected to stay. For example, a stream that
	// returns to on-demand no longer has a ShardCount.
	AreGone bool
}

func (s *activeRun) isRollback() bool { return s.plan != nil && s.plan.Verb == plan.VerbRollback }

// keptValues returns the paths at which AWS has kept a value that an update has dropped or tried to reinstate, except
// where AWS had that very value before the release.
func keptValues(s *decide.Subject, w *diff.Write) []value.Path {
	return lists.Filter(w.Unmoved(diff.Kept), func(path value.Path) bool {
		return !s.IsAsBeforeRelease(path, diff.ObservedAt(w.Fields, path))
	})
}

// mayYetLeave reports whether a kept value is worth waiting for until the visibility delay is over. A late read must not
// fail a rollback, or make a reinstated value look ignored. There is no hope if AWS is known to keep the value.
func (t *task) mayYetLeave(w *diff.Write, path value.Path) bool {
	if slices.ContainsFunc(w.Reinstated, path.Within) {
		return true
	}
	isKnownToStay := slices.ContainsFunc(w.Fields, func(f diff.Field) bool { return f.Path == path && f.IsSticky() })
	return t.isRollback() && !isKnownToStay
}

// reportKeptValues notes in a rollback's task what its update has left live, and returns the caveats about kept values.
func (t *task) reportKeptValues(s *decide.Subject, w *diff.Write) (caveats words.Messages) {
	for _, call := range lists.SortedKeys(t.refusedUndo.left) {
		caveats = append(caveats, t.refusedUndo.left[call].why)
	}
	kept := keptValues(s, w)
	t.leftValues = LeftValues{Paths: t.refusedUndo.paths(), Until: t.refusedUndo.until}
	t.leftValues.AreGone = w.After != nil && !slices.ContainsFunc(t.planned.StaysLive, func(path value.Path) bool {
		return value.Equal(value.OfMap(w.Observed.Params).At(path), value.OfMap(w.After.Params).At(path))
	})
	switch {
	case len(kept) == 0:
		return caveats
	case t.isRollback():
		t.leftValues.Paths = append(t.leftValues.Paths, kept...)
		caveats = append(caveats, words.RollbackValueStays.With(plan.JoinPaths(kept)))
	default:
		caveats = append(caveats, words.RemovalIgnored.With(plan.JoinPaths(kept)))
	}
	if run := t.planned.RestoredBy; run != "" {
		caveats = append(caveats, words.RollbackWouldRestore.With(t.line(command.Rollback, run)))
	}
	return caveats
}

// withValuesLeft returns the logical IDs of the resources in which a rollback leaves a value of the release. p may be nil.
func withValuesLeft(p *plan.Plan, results []ItemResult) (ids []string) {
	if p == nil {
		return nil
	}
	for _, it := range leavingAsPlanned(p, results) {
		ids = append(ids, it.ID)
	}
	for _, r := range results {
		if len(r.Left.Paths) > 0 && r.Result == event.Done {
			ids = append(ids, r.ID)
		}
	}
	return lists.Unique(ids)
}

// leavingAsPlanned returns the items whose plan.Item.StaysLive has come true.
func leavingAsPlanned(p *plan.Plan, results []ItemResult) []*plan.Item {
	return lists.Where(p.Items, func(it *plan.Item) bool {
		isDisproved := func(r ItemResult) bool { return r.ID == it.ID && r.Left.AreGone }
		return it.LeavesValues() && !slices.ContainsFunc(results, isDisproved)
	})
}

// OnlyLeavesValues reports whether a rollback has done all its work, and exits 4 only because AWS keeps some values.
func (o *Outcome) OnlyLeavesValues() bool {
	isUnfinished := func(it ItemResult) bool { return !it.Result.Succeeded() && !it.RevisionStays }
	return len(o.ValuesLeft) > 0 && slices.Equal(o.Exits, []int{ExitBlocked}) && !slices.ContainsFunc(o.Items, isUnfinished)
}
