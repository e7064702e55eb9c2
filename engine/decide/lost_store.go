package decide

import (
	"slices"
	"strconv"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// This file prevents duplicates after the store was lost, and then rebuilt from tags or restored from a backup (S59).
// Start at blockIfLost.
//
// For example, an HTTP API's integration has no tags, so "state rebuild" cannot prove that it is ours. The rebuild
// writes a tombstone instead of a record. Without that tombstone, the next deploy would create a second integration.
// With it, the create is blocked until the user takes the integration over, or forgets the tombstone.

// blockIfLost blocks an action that could create a duplicate after the store was rebuilt or restored (S59).
func (s *Subject) blockIfLost(it *plan.Item) {
	handlerMayReplace := s.IsCustom() && slices.Contains(it.Calls, string(resource.UpdateRequest))
	creates := it.Action == action.Create || it.Action == action.Replace || handlerMayReplace
	if !creates || !s.MayDouble() {
		return
	}
	tombstone := s.lostTombstone()
	if tombstone == nil {
		return
	}
	found := s.Lookalikes
	if len(tombstone.Key) > 0 {
		found = []string{s.Provider.Schema().Physical(tombstone.Key)}
	}
	why := words.RebuildUnproven.With()
	switch {
	case tombstone.Why == record.WhyAfterRestore:
		why = words.RestoreLater.With()
	case s.IsCustom():
		why = words.RebuildCustom.With()
	}
	forgetNote := s.flags.Line("state", "forget", s.Stack.String(), s.ID, "--note", "--gen", strconv.Itoa(tombstone.Gen))
	it.Block(verdict.Unsupported, why, words.LostAllowCreate.With(forgetNote))
	if s.Record != nil {
		it.Also(words.LostOlderRecord.With(s.Record.Physical, s.ForgetCommand()))
	} else {
		s.offerTakeOver(it, found)
	}
}

// BlockAsUnrecorded blocks a create because one of the subject's lookalikes is probably its object. name is what the
// user types for the resource.
func (s *Subject) BlockAsUnrecorded(it *plan.Item, name string) {
	override := plan.ApprovalLine(plan.ApprovalUnguarded, name, "")
	it.Block(verdict.Unsupported, words.MayBeUnrecorded.With(words.Some(s.Lookalikes, 1)))
	s.offerTakeOver(it, s.Lookalikes)
	it.Also(words.CreateSecondWith.With(override))
}

// MayDouble reports whether a create could succeed beside an earlier object of this resource, and so make a second one. That is so for a
// custom resource, a generated name, and an object that only its assigned ID identifies, such as a VPC. If the template gives the key,
// the read before the create finds the earlier object (S5).
func (s *Subject) MayDouble() bool {
	schema := s.Provider.Schema()
	onlyKnownByID := !schema.KeyByParams() && len(schema.Natural) == 0
	return s.IsCustom() || s.Generated || onlyKnownByID
}

// lostTombstone returns the newest tombstone of a generation whose record this store has lost, or nil. It ignores a
// tombstone that is not newer than the subject's record.
func (s *Subject) lostTombstone() *record.Tombstone {
	for i, t := range slices.Backward(s.shared.atStart.Tombstones()) {
		if t.LostAs(s.ID, s.Provider.Schema().Type) && (s.Record == nil || s.Record.Gen < t.Gen) {
			return &s.shared.atStart.Tombstones()[i]
		}
	}
	return nil
}

// offerTakeOver adds advice on taking over the object whose record was lost. found lists the object's possible physical
// IDs.
func (s *Subject) offerTakeOver(it *plan.Item, found []string) {
	// These were the new object's, which is not created now.
	it.Key = nil
	it.Physical = ""
	switch len(found) {
	case 0:
		it.Also(words.LostTakeOver.With(plan.ApprovalLine(plan.ApprovalAdopt, s.ID, "ID")))
	case 1:
		it.Reason = verdict.Foreign
		it.Physical = found[0]
		it.Also(takeOver(s.ID, found[0]))
	default:
		it.Also(words.LostSeveral.With(words.Some(found, 5)), words.LostTakeOver.With(plan.ApprovalLine(plan.ApprovalAdopt, s.ID, "ID")))
	}
}
