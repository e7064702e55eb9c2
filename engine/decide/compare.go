package decide

import (
	"maps"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// This file prepares the comparison of a resource's params (its properties); package diff makes it. Start at
// Comparison. The template, the record of the last deploy and the read from AWS together tell an edit from drift. For a
// log group's RetentionInDays:
//
//	template  record  AWS
//	30        14      14    an edit
//	7         7       1     drift
//
// The record also has an echo: what AWS returned after our last write. The echo shows how AWS spells our values, and
// which defaults AWS fills in, so that neither counts as drift.

func (s *Subject) compare(obs *resource.Observation) diff.Result {
	res := diff.Compare(s.Comparison(obs))
	s.markSwaps(res.Fields)
	if s.live.isCodeUnsent && s.inWindow() { // The read may be from before the code was sent.
		res.Late = append(res.Late, s.Provider.Schema().Witness.Name)
	}
	return res
}

// Comparison builds the input for a comparison of the subject's desired, recorded and observed values. obs may be nil.
func (s *Subject) Comparison(obs *resource.Observation) diff.Input {
	in := diff.Input{Schema: s.Provider.Schema(), Desired: s.Desired, Observed: obs, Sealer: s.Sealer, Stored: true, Managed: s.managed,
		Conceal: s.concealCopies}
	r := s.Record
	if r == nil {
		in.Recorded = s.SetBeforeRetained(obs)
		return in
	}
	in.Recorded = s.withoutSharedMembers(r.Params)
	in.Sending = s.pending(obs)
	if obs == nil || (s.Finding == nil && s.isStranger(obs)) { // We wrote nothing to this object, so the echo says nothing about it.
		in.Recorded = in.Recorded.Without(in.Schema.Seeds...) // A take-over forgets them, and its plan must match its run.
		return in
	}
	in.Echo = r.Echo
	in.Output = r.Output
	in.SecretsInDoubt = r.SecretsInDoubt()
	in.Unconfirmed = r.UnconfirmedPaths()
	in.Keep = s.driftToKeep(resource.DriftKeptBy(s.managed))
	in.Restored = s.live.restored
	in.Reinstated = s.live.reinstated
	in.Filled = r.Filled
	in.Accepted = r.Accepted
	in.Recent = s.inWindow()
	switch {
	case r.Incomplete != "":
		// The record's params are what was found of a half-made object, so they do not count as deployed.
		if r.Origin != record.ByAdopt && r.Intent != nil {
			in.Requested = r.Intent.Params
		}
	case r.Origin != record.ByAdopt && r.Intent != nil && r.Intent.Params != nil:
		s.addUnfinishedCreate(&in)
	default:
		in.Deployed = hasAllParams(r)
	}
	return in
}

// SetBeforeRetained returns the params that this resource had set on an unrecorded object before a policy retained the
// object, or nil. Reclaiming the object then removes the params that the template has dropped since (S31). Only
// readable, mutable params are returned, so that an old tombstone never causes a replacement or keeps a password from
// being sent. The type's Seeds are returned too, so that a secret is overwritten only after an edit (S85).
func (s *Subject) SetBeforeRetained(obs *resource.Observation) value.Map {
	tombstone := s.ownTombstone(obs)
	if tombstone == nil {
		return nil
	}
	schema := s.Provider.Schema()
	params := maps.Clone(tombstone.Params)
	maps.DeleteFunc(params, func(name string, _ value.Value) bool {
		f := schema.Param(name)
		if f == nil || f.Mode != resource.Mutable {
			return true
		}
		isSeed := slices.Contains(schema.Seeds, name)
		return f.WriteOnly && !isSeed
	})
	return params
}

// hasAllParams reports whether a record has every param that the last template set. A record that was built from tags
// or from a tombstone has only some of them.
func hasAllParams(r *record.Record) bool {
	finished := r.Status == record.Created || r.Made() != nil
	return r.Echo != nil || (finished && len(r.Params) > 0)
}

// addUnfinishedCreate adds to a comparison the params that an unfinished create has deployed. These are only the params
// that the create call itself can carry, because the follow-up calls may be outstanding. For example, CreateLogGroup
// cannot set RetentionInDays, so that param is still to be written.
func (s *Subject) addUnfinishedCreate(in *diff.Input) {
	intent := s.Record.Intent
	if s.isOfAnotherRequest(in.Observed) {
		return
	}
	if !intent.Confirmed() {
		in.Recorded = intent.Params
		if unsent := in.Schema.Unsent; unsent != nil {
			in.Recorded = intent.Params.Without(unsent(intent.Params)...)
		}
	}
	in.Deployed = true
	in.Recent = false // There is no earlier value that a late read could show.
	in.Own = s.valuesOfCreate(intent)
}

// valuesOfCreate says which live values can only be AWS's spelling of what an unfinished create has sent.
//
// If an earlier run got no response, none can: its role with the path /shop/ may since have been deleted, and created
// again with the same tags and the path /. The schema then decides which spellings are equal (S16).
func (s *Subject) valuesOfCreate(intent *record.Intent) diff.Ownership {
	isOfThisRun := s.run != nil && intent.Maker() == s.run.RunID
	switch {
	case isOfThisRun && intent.Confirmed():
		return diff.OwnsAll
	case isOfThisRun, intent.Accepted():
		return diff.OwnsImmutable
	}
	return diff.OwnsUnproven
}

// isOfAnotherRequest reports whether the record's create has not made an object, judging by the nonce: the random tag
// that each create puts on its object.
func (s *Subject) isOfAnotherRequest(obs *resource.Observation) bool {
	nonce := obs.Owner[resource.TagNonce]
	return s.Record.Intent != nil && nonce != "" && nonce != s.Record.Intent.Nonce
}

// differingFrom lists the fields of obs that differ from params. The recorded params are compared by their echo (S20).
func (s *Subject) differingFrom(params value.Map, obs *resource.Observation) []value.Path {
	in := diff.Input{Schema: s.Provider.Schema(), Desired: params, Recorded: params, Observed: obs, Sealer: s.Sealer, Managed: s.managed}
	if r := s.Record; r != nil && r.Echo != nil && value.Equal(value.OfMap(params), value.OfMap(r.Params)) {
		in.Echo = r.Echo
		in.Accepted = r.Accepted
		in.Deployed = true
		in.Recent = s.inWindow()
	}
	return diff.Unequal(in)
}

// Asks returns a filter for the params that a read of the recorded object must fetch. Only a plan shows values that
// were set outside the template, so a run and a removal skip the calls for unset params. The first echo also needs the
// Loose params, because their schemas do not say which defaults the service fills in.
func (s *Subject) Asks() func(param string) bool {
	r := s.Record
	schema := s.recordedSchema()
	if r == nil {
		return func(string) bool { return true }
	}
	if s.Wanted && !s.sendsNext() {
		return s.shared.env.askedByPlan(schema, r, s.Desired)
	}
	set := slices.Concat(s.Desired.Keys(), r.Params.Keys(), r.Pending.Keys(), schema.Detaches)
	needsEcho := s.Wanted && r.Echo == nil && r.Status != record.Created
	return func(name string) bool {
		if slices.Contains(set, name) {
			return true
		}
		f := schema.Param(name)
		if f == nil {
			return false
		}
		isEchoed := needsEcho && f.Loose
		mayShowMembers := s.showsAddedMembers() && schema.ListsMembers(name)
		return isEchoed || mayShowMembers
	}
}

// showsAddedMembers reports whether a delete must look for the members that others have added. The record of an
// unanswered create cannot tell those from its own. The plan of a replacement has them among its fields.
func (s *Subject) showsAddedMembers() bool {
	isAsked := !s.Wanted
	if s.run != nil {
		isAsked = s.run.ChecksMembers
	}
	knowsOwnMembers := s.Record != nil && s.Record.Status != record.Creating
	return isAsked && knowsOwnMembers
}

// FieldsAtRemoval compares an object that is to be deleted with its record. It returns nil unless the delete looks for members.
func (s *Subject) FieldsAtRemoval() []diff.Field {
	if !s.showsAddedMembers() || s.Look.Obs == nil || s.IsCustom() {
		return nil
	}
	in := s.Comparison(s.Look.Obs)
	in.Desired = s.Record.Params
	return diff.Compare(in).Fields
}
