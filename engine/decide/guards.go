package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// requireGuardConsent makes an item wait for consent if its change is one that the template guards in a way that Reclaim cannot carry
// out. A rollback only says so, because waiting would prolong the outage that it is to end (S78).
func (s *Subject) requireGuardConsent(it *plan.Item) {
	it.Unguarded = nil
	for _, u := range s.unmet {
		if s.concerns(u, it) {
			s.goWithout(it, u.Why)
		}
	}
}

// goWithout adds something that the item cannot carry out.
func (s *Subject) goWithout(it *plan.Item, why words.Message) {
	it.Unguarded = append(it.Unguarded, why)
	if !s.shared.goesBack() {
		it.Need(plan.GrantUnguarded)
	}
}

// concerns reports whether an item makes a change that an unmet request is about.
func (s *Subject) concerns(u template.Unmet, it *plan.Item) bool {
	reusesObject := it.TakesBack || it.ReturnsTo > 0
	switch {
	case !it.CanRun() || it.Action == action.Wait:
		return false
	case it.Action == action.Create && !reusesObject:
		return u.OfNew
	case it.Action == action.Replace && !reusesObject:
		return u.OfNew || u.OfReplacement
	case s.Record != nil && s.Record.Status == record.Creating: // The calls that complete a create are no update.
		return false
	}
	return slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Changes() && u.ConcernsEdit(f.Path.Top()) })
}

// requireConsentToStart is requireGuardConsent for work that is about to start. If that is owed from an earlier run, no field differs
// any more. But a second refresh starts machines just as the first did, and the consent was for one run.
func (s *Subject) requireConsentToStart(it *plan.Item, w Work) {
	unmet := s.unmet
	if g := s.shared.graph; w.isInherited {
		unmet = slices.Concat(unmet, g.UnmetUnder(g.Resource(s.ID), w.policy))
	}
	for _, u := range unmet {
		isListed := slices.ContainsFunc(it.Unguarded, func(why words.Message) bool { return why.String() == u.Why.String() })
		if slices.ContainsFunc(w.Next.Triggers, u.ConcernsEdit) && !isListed {
			s.goWithout(it, u.Why)
		}
	}
}

// replacesUnguarded reports whether a replacement of the object would need that consent.
func (s *Subject) replacesUnguarded() bool {
	replacement := plan.Item{Action: action.Replace}
	s.requireGuardConsent(&replacement)
	return replacement.Asks(plan.GrantUnguarded)
}

// GuardsEdit reports whether the template makes a change of this field wait for consent: to go without something that it asks for, or
// to the new object that its UpdatePolicy wants.
func (s *Subject) GuardsEdit(f diff.Field) bool {
	if s.shared.goesBack() {
		return false
	}
	updatesUnguarded := slices.ContainsFunc(s.unmet, func(u template.Unmet) bool { return u.ConcernsEdit(f.Path.Top()) })
	guardsReplacement := s.swapsFor(f.Path) || s.replacesUnguarded()
	return updatesUnguarded || (f.Immutable && guardsReplacement)
}
