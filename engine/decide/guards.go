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

// This file handles safeguards that a template asks for and Reclaim does not support (template.Unmet). For example, an
// Auto Scaling group's rolling update is to wait for signals from its instances. A new image would then roll out
// without that check, so the change needs --allow-unguarded. A new MinSize starts no rolling update, and needs no such
// approval.

// requireGuardConsent makes an item require approval if the template guards its change in a way that Reclaim does not
// support. A rollback only reports this, because waiting for approval would prolong the outage that the rollback should
// end (S78).
func (s *Subject) requireGuardConsent(it *plan.Item) {
	it.Unguarded = nil
	for _, u := range s.unmet {
		if s.concerns(u, it) {
			s.goWithout(it, u.Why)
		}
	}
}

// goWithout adds an unsupported safeguard to the item. Except in a rollback, the item then requires approval to run
// without it.
func (s *Subject) goWithout(it *plan.Item, why words.Message) {
	it.Unguarded = append(it.Unguarded, why)
	if !s.shared.isRollback() {
		it.Need(plan.ApprovalUnguarded)
	}
}

// concerns reports whether an unsupported request of the template applies to the change that an item makes.
func (s *Subject) concerns(u template.Unmet, it *plan.Item) bool {
	reusesObject := it.ReclaimsRetained || it.ReturnsTo > 0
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

// requireConsentToStart applies the rule of requireGuardConsent to a rollout that is about to start. If the rollout is
// pending from an earlier run, no field differs any more. But a second refresh starts instances just as the first did,
// and the earlier approval was for one run only.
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

// replacesUnguarded reports whether a replacement of the object would require approval to run without an unsupported
// safeguard.
func (s *Subject) replacesUnguarded() bool {
	replacement := plan.Item{Action: action.Replace}
	s.requireGuardConsent(&replacement)
	return replacement.Asks(plan.ApprovalUnguarded)
}

// GuardsEdit reports whether the template makes a change of this field require approval: either to run without an
// unsupported safeguard, or to create the new object that its UpdatePolicy asks for.
func (s *Subject) GuardsEdit(f diff.Field) bool {
	if s.shared.isRollback() {
		return false
	}
	updatesUnguarded := slices.ContainsFunc(s.unmet, func(u template.Unmet) bool { return u.ConcernsEdit(f.Path.Top()) })
	guardsReplacement := s.swapsFor(f.Path) || s.replacesUnguarded()
	return updatesUnguarded || (f.Immutable && guardsReplacement)
}
