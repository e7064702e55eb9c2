package plan

import (
	"cmp"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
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
	sameKey := s.nameSuccessor(it)
	if sameKey || schema.DeleteFirst || s.Remake {
		it.Order = DeleteFirst
	}
	if s.blockIfRetyped(it, sameKey) || s.blockIfKeyTaken(it) {
		return
	}
	it.explain(words.Immutable.With(words.Settings(cause)))
	switch {
	case s.Remake:
		it.explain(words.HalfMade.With(r.Incomplete))
	case len(s.Fixed) > 0:
		it.explain(words.NeedsReplacement.With(paths(cause)))
	}
	it.Old, it.OldFate = r.Physical, words.DeletedAfter.With(r.Physical).String()
	if Keeps(r.UpdateReplacePolicy) || Keeps(it.PolicyReplace) {
		s.keepOld(it, sameKey)
	} else {
		s.deleteOld(it, sameKey)
	}
}

// nameSuccessor gives the item the new object's name and key, and reports whether the old object has that key.
func (s Subject) nameSuccessor(it *Item) (sameKey bool) {
	schema, desired := s.Provider.Schema(), s.Desired
	if s.Generated && s.NewName != "" {
		desired = desired.With(schema.Name.Param, value.Of(s.NewName))
		it.Name, it.Desired = s.NewName, s.Sealer.SealMap(desired)
	}
	it.Key, it.Physical = nil, ""
	return s.setKey(it, desired) && s.Record.Claim != "" && schema.Claim(s.Stack.Scope, it.Key) == s.Record.Claim
}

// keepOld retains the replaced object, or blocks if it is in the way.
func (s Subject) keepOld(it *Item, sameKey bool) {
	switch {
	case sameKey:
		it.block(verdict.Unsupported, words.OldOneMustStay.With(paths(it.Cause)))
	case it.Order == DeleteFirst:
		it.block(verdict.Unsupported, words.KeptAndFirst.With(cmp.Or(paths(it.Cause), it.Detail)))
	default:
		it.OldFate = words.OldOneKept.With(it.Old).String()
		s.guardDelete(it, false)
	}
}

// deleteOld adds the calls and approvals that delete the replaced object.
func (s Subject) deleteOld(it *Item, sameKey bool) {
	deletes, err := s.deleteCalls(s.Look.Obs)
	if it.Order == DeleteFirst {
		it.Needs, it.Calls = append(it.Needs, GrantDeleteFirst), append(deletes, it.Calls...)
		it.OldFate = words.DeletedFirst.With(it.Old).String()
	} else {
		it.Calls = append(it.Calls, deletes...)
	}
	if sameKey {
		it.OldFate = words.DeletedForName.With(it.Old).String()
	}
	if err != nil {
		it.block(verdict.Unsupported, words.CannotDo.With(err))
		return
	}
	s.guardDelete(it, true)
}

// replacementCauses lists the fields that cannot be changed in place.
func (s Subject) replacementCauses(fields []diff.Field, obs *resource.Observation) []value.Path {
	_, cause, _ := Sort(fields)
	cause = append(cause, s.Fixed...)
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
func (s Subject) blockIfRetyped(it *Item, sameClaim bool) bool {
	r := s.Record
	sameObject := sameClaim && s.Next.Obs != nil || !s.Provider.Schema().Local && it.Key.Equal(r.Key) && it.Key["Name"] == ""
	if r.Type == it.Type || !sameObject {
		return false
	}
	it.block(verdict.Foreign, words.OnlyTypeChanged.With(r.Physical, r.Type, s.forgetCommand(), approvalLine(GrantAdopt, s.ID, it.Physical)))
	return true
}

// mustReplace reports whether the object that was read cannot be updated in place.
func (s Subject) mustReplace() bool {
	obs := s.Look.Obs
	return s.oldProvider != nil || s.Remake || len(s.replacementCauses(s.compare(obs).Fields, obs)) > 0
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

// Perhaps says why the item may turn out to be a replacement. It is zero otherwise.
func (i *Item) Perhaps() words.Fact {
	if len(i.MaybeReplace) == 0 || i.Action == action.Replace {
		return words.Fact{}
	}
	if resource.IsCustom(i.Type) {
		return words.CustomMaybeNew.With()
	}
	if slices.ContainsFunc(i.Fields, func(f diff.Field) bool { return f.Verdict == diff.Unknown && slices.Contains(i.MaybeReplace, f.Path) }) {
		return words.MaybeUnknown.With(paths(i.MaybeReplace))
	}
	return words.MaybeRefused.With(paths(i.MaybeReplace))
}
