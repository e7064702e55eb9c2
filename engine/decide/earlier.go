package decide

import (
	"context"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// earlier is a replaced version that fits the template again, as after a failed deploy whose edit is undone (S23).
type earlier struct {
	Subject
	item plan.Item // what it needs once it is current
}

// findEarlier reads the replaced versions of an object that is gone or must be replaced, and keeps the newest one that can take its place.
func (s *Subject) findEarlier(ctx context.Context) error {
	if len(s.retired) == 0 || s.IsCustom() || s.TakesBack != nil {
		return nil
	}
	isOutdated := s.hasObject() && (s.mustReplace() || s.dropsItsName())
	isGone := s.Wanted && s.Record != nil && s.Finding == nil && s.createsAgain()
	if !isOutdated && !isGone {
		return nil
	}
	for i := range s.retired {
		if !s.mayReturnTo(&s.retired[i]) {
			continue
		}
		back, err := s.withCurrent(&s.retired[i]).observed(ctx)
		if err != nil {
			return err
		}
		it := Decide(back)
		if back.fitsInPlace(&it) {
			s.earlier = &earlier{Subject: *back, item: it}
			if s.dropsItsName() {
				s.rename(back.Name)
			}
			return nil
		}
	}
	return nil
}

// fitsInPlace reports whether the object is as we left it, and needs no more than an update or the rest of its create.
func (s *Subject) fitsInPlace(it *plan.Item) bool {
	if s.Finding != nil {
		isWhole := s.Finding.Verdict == verdict.Ours && s.Finding.Incomplete == ""
		return isWhole && it.Action == action.Reclaim && !it.MayBeReplaced()
	}
	inPlace := it.Action == action.Noop || (it.Action == action.Update && !it.MayBeReplaced())
	return inPlace && s.outsideChanges(s.Look.Obs) == ""
}

// dropsItsName reports whether the template no longer has the name that it gave the object. Alone that changes nothing, but if
// the name caused a replacement, the template means the replaced version again.
func (s *Subject) dropsItsName() bool {
	made := s.Record.Made()
	return s.Generated && made != nil && made.Name == ""
}

// mayReturnTo reports whether a replaced version is surely ours, whole, not being deleted, and not a stale snapshot.
// A run returns only where its plan has shown that.
func (s *Subject) mayReturnTo(old *record.Record) bool {
	if s.run != nil && s.run.ReturnsTo != old.Gen {
		return false
	}
	stays := (old.Restorable() || old.RolledBackUnfinished()) && !old.ToDelete
	doubtful := old.Origin == record.Presumed || old.Incomplete != "" || old.InFlight != nil
	//seed:stale-snapshot
	isStale := s.isStaleSnapshot(old)
	return old.Type == s.Provider.Schema().Type && stays && !doubtful && !isStale
}

// withCurrent returns the subject as it would be if a replaced version were current again.
func (s Subject) withCurrent(old *record.Record) *Subject {
	s.Record = old.Clone()
	s.Record.Restore()
	s.retired = nil
	s.prefetched = nil
	if name := PinnedName(old, s.Provider.Schema()); s.Generated && name != "" {
		s.rename(name)
	}
	return &s
}

// planReturn makes a replacement use the earlier version instead of creating one.
func (s *Subject) planReturn(it *plan.Item) {
	back := s.earlier
	it.ReturnsTo = back.Record.Gen
	it.Name = back.Name
	it.Key = back.Record.Key
	it.Physical = back.Record.Physical
	it.Calls = back.item.Calls
	it.Explain(words.ReturnsToOld.With(it.Physical))
	if s.hasObject() {
		s.planOldFate(it, "")
	} else {
		it.Also(words.SuccessorGone.With(s.Record.Physical))
	}
	if it.CanRun() && back.item.Loss != "" { // The update of the earlier version loses something too.
		it.Need(plan.GrantDataLoss)
		it.Lose(append(it.Lost, back.item.Lost...)...)
	}
}
