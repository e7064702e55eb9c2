package plan

import (
	"cmp"

	"reclaim/engine/action"
	"reclaim/engine/record"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// planReplace fills in a replacement: order, what becomes of the old object, and every approval it needs.
func (s Subject) planReplace(it *Item, cause []value.Path) {
	if s.InPlace {
		it.block(verdict.Unsupported, words.KeptInPlace.With(paths(cause)))
		return
	}
	schema, r := s.Provider.Schema(), s.Record
	if r != nil && !schema.Snapshots && (r.UpdateReplacePolicy == record.PolicySnapshot || it.PolicyReplace == record.PolicySnapshot) {
		it.block(verdict.Unsupported, words.WantsSnapshot.With(it.Type), words.Immutable.With(words.Settings(cause)))
		return
	}
	if r == nil || it.Action == action.Reclaim || it.Action == action.Adopt {
		it.Cause = cause
		it.also(words.ReplacedNext.With(words.Settings(cause)))
		return
	}
	it.Action, it.Cause, it.Order, it.Gen = action.Replace, cause, CreateFirst, s.LastGen+1
	it.Needs, it.Calls = []Grant{GrantReplace}, s.createCalls(s.Desired)
	keep := Keeps(r.UpdateReplacePolicy) || Keeps(it.PolicyReplace)
	desired := s.Desired
	if s.Generated && s.NewName != "" {
		it.Name = s.NewName
		desired = desired.With(schema.Name.Param, value.Of(s.NewName))
		it.Desired = s.Sealer.SealMap(desired)
	}
	it.Key, it.Physical = nil, ""
	if key, ok := schema.KeyOf(desired, s.Look.Machine); ok {
		it.Key, it.Physical = key, schema.Physical(key)
		if r.Claim != "" && schema.Claim(s.Stack.Scope, key) == r.Claim {
			it.Order = DeleteFirst
		}
	}
	named := it.Order == DeleteFirst
	if schema.DeleteFirst || s.Remake {
		it.Order = DeleteFirst
	}
	if s.taken(it) {
		return
	}
	it.explain(words.Immutable.With(words.Settings(cause)))
	switch {
	case s.Remake:
		it.explain(words.HalfMade.With(r.Incomplete))
	case len(s.Fixed) > 0:
		it.explain(words.NeedsReplacement.With(paths(cause)))
	}
	it.Old = r.Physical
	it.OldFate = words.DeletedAfter.With(r.Physical).String()
	switch {
	case keep && it.Order == DeleteFirst && !named:
		it.block(verdict.Unsupported, words.KeptAndFirst.With(cmp.Or(paths(cause), it.Detail)))
		return
	case keep && it.Order == DeleteFirst:
		it.block(verdict.Unsupported, words.OldOneMustStay.With(paths(cause)))
		return
	case keep:
		it.OldFate = words.OldOneKept.With(r.Physical).String()
	case it.Order == DeleteFirst:
		it.Needs = append(it.Needs, GrantDeleteFirst)
		it.OldFate = words.DeletedForName.With(r.Physical).String()
		if !named {
			it.OldFate = words.DeletedFirst.With(r.Physical).String()
		}
	}
	if !keep {
		gone, err := s.deleteCalls(s.Look.Obs)
		if err != nil {
			it.block(verdict.Unsupported, words.CannotDo.With(err))
			return
		}
		if it.Order == DeleteFirst {
			it.Calls = append(gone, it.Calls...)
		} else {
			it.Calls = append(it.Calls, gone...)
		}
	}
	s.guard(it, !keep)
}

// guard adds the approvals for destroying data (S25) and for giving up a presumed object (S19).
func (s Subject) guard(it *Item, destroyed bool) {
	if lost := s.lost(); destroyed && len(lost) > 0 {
		it.Needs = append(it.Needs, GrantDataLoss)
		it.lose(lost...)
	} else if address := s.recorded().Address; destroyed && address != "" {
		it.lose(words.LosesAddress.With(address))
	}
	if s.Record.Origin == record.Presumed {
		it.Needs = append(it.Needs, GrantPresumed)
	}
}
