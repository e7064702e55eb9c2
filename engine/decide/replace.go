package decide

import (
	"cmp"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// planReplace fills in a replacement: order, what becomes of the old object, and every approval it needs.
func (s Subject) planReplace(it *plan.Item, cause []value.Path) {
	if s.inPlace {
		it.Block(verdict.Unsupported, words.KeptInPlace.With(plan.JoinPaths(cause)))
		return
	}
	schema, r := s.Provider.Schema(), s.Record
	if r != nil && !schema.Snapshots && (r.UpdateReplacePolicy == record.PolicySnapshot || it.PolicyReplace == record.PolicySnapshot) {
		it.Block(verdict.Unsupported, words.WantsSnapshot.With(it.Type), words.Immutable.With(words.Settings(cause)))
		return
	}
	if r == nil || it.Action == action.Reclaim || it.Action == action.Adopt {
		it.Cause = cause
		it.Also(words.ReplacedNext.With(words.Settings(cause)))
		return
	}
	it.Action, it.Cause, it.Order, it.Gen = action.Replace, cause, plan.CreateFirst, s.LastGen+1
	it.Needs, it.Calls = []plan.Grant{plan.GrantReplace}, s.createCalls(s.Desired)
	sameKey := s.nameSuccessor(it)
	if sameKey || schema.DeleteFirst || s.remake {
		it.Order = plan.DeleteFirst
	}
	if s.blockIfRetyped(it, sameKey) || s.blockIfKeyTaken(it) {
		return
	}
	it.Explain(words.Immutable.With(words.Settings(cause)))
	switch {
	case s.remake:
		it.Explain(words.HalfMade.With(r.Incomplete))
	case len(s.runState().RefusedInPlace) > 0:
		it.Explain(words.NeedsReplacement.With(plan.JoinPaths(cause)))
	}
	it.Old, it.OldFate = r.Physical, words.DeletedAfter.With(r.Physical).String()
	if state.Keeps(r.UpdateReplacePolicy) || state.Keeps(it.PolicyReplace) {
		s.keepOld(it, sameKey)
	} else {
		s.deleteOld(it, sameKey)
	}
}

// nameSuccessor gives the item the new object's name and key, and reports whether the old object has that key.
func (s Subject) nameSuccessor(it *plan.Item) (sameKey bool) {
	schema, desired := s.Provider.Schema(), s.Desired
	if s.Generated && s.newName != "" {
		desired = desired.With(schema.Name.Param, value.Of(s.newName))
		it.Name, it.Desired = s.newName, s.Sealer.SealMap(desired)
	}
	it.Key, it.Physical = nil, ""
	return s.setKey(it, desired) && s.Record.Claim != "" && schema.Claim(s.Stack.Scope, it.Key) == s.Record.Claim
}

// keepOld retains the replaced object, or blocks if it is in the way.
func (s Subject) keepOld(it *plan.Item, sameKey bool) {
	switch {
	case sameKey:
		it.Block(verdict.Unsupported, words.OldOneMustStay.With(plan.JoinPaths(it.Cause)))
	case it.Order == plan.DeleteFirst:
		it.Block(verdict.Unsupported, words.KeptAndFirst.With(cmp.Or(plan.JoinPaths(it.Cause), it.Detail)))
	default:
		it.OldFate = words.OldOneKept.With(it.Old).String()
		s.guardDelete(it, false)
	}
}

// deleteOld adds the calls and approvals that delete the replaced object.
func (s Subject) deleteOld(it *plan.Item, sameKey bool) {
	deletes, err := s.deleteCalls(s.Look.Obs)
	if it.Order == plan.DeleteFirst {
		it.Needs, it.Calls = append(it.Needs, plan.GrantDeleteFirst), append(deletes, it.Calls...)
		it.OldFate = words.DeletedFirst.With(it.Old).String()
	} else {
		it.Calls = append(it.Calls, deletes...)
	}
	if sameKey {
		it.OldFate = words.DeletedForName.With(it.Old).String()
	}
	if err != nil {
		it.Block(verdict.Unsupported, words.CannotDo.With(err))
		return
	}
	s.guardDelete(it, true)
}

// replacementCauses lists the fields that cannot be changed in place.
func (s Subject) replacementCauses(fields []diff.Field, obs *resource.Observation) []value.Path {
	_, cause, _ := Sort(fields)
	cause = append(cause, s.runState().RefusedInPlace...)
	if replaces := s.Provider.Schema().Replaces; replaces != nil {
		cause = append(cause, replaces(obs.Params, s.Desired)...)
	}
	return cause
}

// unprovenEdits lists the template's changes to immutable fields that neither an update nor a replacement would apply (S28).
func (s Subject) unprovenEdits(fields []diff.Field, write []string) (out []value.Path) {
	r := s.Record
	if r == nil || len(r.Params) == 0 || r.Incomplete != "" || r.Status != record.Created && r.Made() == nil {
		return nil // the record does not say what the last template set
	}
	for _, f := range fields {
		if f.Immutable && f.Verdict == diff.Unknown {
			return nil // it may prove a replacement, so the run decides
		}
		top := f.Path.Top()
		if !f.Immutable || slices.Contains(write, top) || slices.Contains(s.Provider.Schema().Key, top) {
			continue
		}
		ignored := f.Verdict == diff.Differs || f.Verdict == diff.Removed || f.Code == words.FieldChangedImmutable
		if ignored && !value.Equal(f.Desired, f.Recorded) && !value.Equal(s.Sealer.Seal(s.Desired[top]), r.Params[top]) {
			out = append(out, f.Path)
		}
	}
	return out
}

// blockIfRetyped blocks a new type with the old key. Types that share a key such as TableName share their objects; "Name" says nothing.
func (s Subject) blockIfRetyped(it *plan.Item, sameClaim bool) bool {
	r := s.Record
	sameObject := sameClaim && s.next.Obs != nil || !s.Provider.Schema().Local && it.Key.Equal(r.Key) && it.Key["Name"] == ""
	if r.Type == it.Type || !sameObject {
		return false
	}
	it.Block(verdict.Foreign, words.OnlyTypeChanged.With(r.Physical, r.Type, s.ForgetCommand(), plan.ApprovalLine(plan.GrantAdopt, s.ID, it.Physical)))
	return true
}

// mustReplace reports whether the object that was read cannot be updated in place.
func (s Subject) mustReplace() bool {
	obs := s.Look.Obs
	return s.oldProvider != nil || s.remake || len(s.replacementCauses(s.compare(obs).Fields, obs)) > 0
}

// maybeReplacing lists the changed fields for which only the service knows whether they need a replacement.
func maybeReplacing(schema *resource.Schema, fields []diff.Field) []value.Path {
	maybe := maybeMutable("", schema.Params)
	var out []value.Path
	for _, f := range fields {
		if f.Changes() && !f.Immutable && overlaps(f.Path, maybe) {
			out = append(out, f.Path)
		}
	}
	return out
}

func maybeMutable(at value.Path, fields []resource.Field, above ...*resource.Field) []value.Path {
	var out []value.Path
	for i := range fields {
		f := &fields[i]
		if f.Mode == resource.MaybeMutable {
			out = append(out, at.Child(f.Name))
		} else if f.Type == resource.TObject && !slices.Contains(above, f) { // a type may contain itself
			out = append(out, maybeMutable(at.Child(f.Name), f.Fields, append(above, f)...)...)
		}
	}
	return out
}

// AsReplacement returns what an update would be if it turned into a replacement.
func (s Subject) AsReplacement(it plan.Item) plan.Item {
	s.newName = "" // the run keeps the name, since dependents were planned with it
	s.planReplace(&it, it.MaybeReplace)
	return it
}
