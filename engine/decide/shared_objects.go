package decide

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file lets several resources share one object (S81). For example, the SecurityGroupIngress resources One and Two
// both open port 22 to the same range, and the group lists that rule inline too. EC2 has only one such rule, and
// refuses a second. So a create only records the existing rule, and the rule is revoked with the last of its "sharers".
//
// The group is the rule's owner, and the rule is a member of the group's list. Remarks are the params that do not
// identify a rule, such as its description. Nothing is stored about who shares with whom: that follows from the records
// of all stacks, so no kill can leave a count wrong. Start at SharersOf.

// SharersOf returns the records, in any stack, that share an object: resources of the subject's type, and the owner if
// it lists the object inline.
func (s *Subject) SharersOf(obs *resource.Observation) []record.Record {
	schema := s.recordedSchema()
	if obs == nil || schema.Sharing == nil {
		return nil
	}
	return s.findInAnyStack(func(r *record.Record) bool { return s.has(r, schema, obs) })
}

// RereadOthers reloads the subject's view of the other stacks. A run calls it just before it starts or stops sharing an
// object.
func (s *Subject) RereadOthers(ctx context.Context) error {
	others, err := state.ReadOthers(ctx, s.shared.env.Store, s.Stack)
	if err == nil {
		s.others = others
	}
	return err
}

// Sharers returns the other records that share the subject's object, and have not begun to remove it.
func (s *Subject) Sharers() []record.Record {
	obs := s.Look.Obs
	schema := s.recordedSchema()
	return slices.DeleteFunc(s.SharersOf(obs), func(r record.Record) bool {
		isUnlisting := r.Type != schema.Type && r.Pending != nil && !s.listHas(r.Pending, schema, obs.Params)
		return s.isOwn(&r) || isUnlisting
	})
}

func (s *Subject) isOwn(r *record.Record) bool {
	return r.Stack == s.Stack && r.Ref() == s.Record.Ref()
}

// findInAnyStack returns copies of the matching records: first those of this stack, sorted by ID, and then those of
// other stacks.
func (s *Subject) findInAnyStack(fits func(*record.Record) bool) []record.Record {
	found := s.shared.records.Find(fits)
	slices.SortFunc(found, func(a, b record.Record) int { return strings.Compare(a.ID, b.ID) })
	others := s.others.Others
	for i := range others {
		if fits(&others[i]) {
			found = append(found, *others[i].Clone())
		}
	}
	return found
}

// has reports whether a record manages an object of the schema's type, either directly or as a member of its list.
func (s *Subject) has(r *record.Record, schema *resource.Schema, obs *resource.Observation) bool {
	switch {
	case r.Type == schema.Type && r.Status == record.Creating: // The resource's own unfinished create is for a recovery to judge.
		isOwnCreate := r.Stack == s.Stack && r.ID == s.ID
		return !isOwnCreate && slices.Contains(r.Nonces(), obs.Owner[resource.TagNonce])
	case r.Type == schema.Type:
		return r.Key.Equal(obs.Key) && !r.DeleteBegun()
	}
	return s.declaresMember(r, schema, obs.Params)
}

// declaresMember reports whether a record declares a member of an owner, either as a separate resource or in the
// owner's list.
func (s *Subject) declaresMember(r *record.Record, schema *resource.Schema, member value.Map) bool {
	of := schema.MemberOf
	switch r.Type {
	case schema.Type:
		hasObject := !r.Uncertain() && !r.DeleteBegun()
		return hasObject && r.Params.Text(of.Owner) == member.Text(of.Owner) && SameMember(schema, s.Sealer, member, r.Params)
	case of.Type:
		return r.Physical == member.Text(of.Owner) && s.listHas(state.SentParams(r), schema, member)
	}
	return false
}

// listHas reports whether an owner's params list a member of the schema's type.
func (s *Subject) listHas(owner value.Map, schema *resource.Schema, member value.Map) bool {
	isIt := func(listed value.Value) bool { return SameMember(schema, s.Sealer, listed.Fields(), member) }
	return slices.ContainsFunc(owner[schema.MemberOf.Param].Items(), isIt)
}

// SameMember reports whether two sets of params mean one member of an owner. Either may be a record's, which has hashes for its secrets.
func SameMember(schema *resource.Schema, sealer value.Sealer, a, b value.Map) bool {
	for _, name := range schema.MemberOf.By {
		hash, other := a[name], b[name]
		if !hash.HasHash() {
			hash, other = other, hash
		}
		if !hash.HasHash() {
			continue
		}
		if equal, _ := sealer.Matches(hash, other); !equal {
			return false
		}
		a = a.With(name, value.Of(name)) // Any readable text stands for the equal values.
		b = b.With(name, value.Of(name))
	}
	return schema.Sharing.Same(a, b)
}

// isDesired reports whether an object is the very one that the template asks for, whoever has made it.
func (s *Subject) isDesired(obs *resource.Observation) bool {
	schema := s.Provider.Schema()
	owner := schema.MemberOf.Owner
	return value.Equal(s.Desired[owner], obs.Params[owner]) && schema.Sharing.Same(s.Desired, obs.Params)
}

// findEqualShared sets l.Equal to the object in a search that equals the desired one. It also removes objects that
// still have this resource's tags but that a record now shares, and sets l.Obs if the equal object blocks the create.
func (s *Subject) findEqualShared(l *Look) {
	sharing := s.Provider.Schema().Sharing
	if sharing == nil || s.oldProvider != nil {
		return
	}
	for _, c := range slices.Concat(l.Ours, l.Others) {
		if s.isDesired(&c.Observation) {
			l.Equal = &c.Observation
		}
	}
	l.Ours = slices.DeleteFunc(l.Ours, func(c resource.Candidate) bool { return len(s.SharersOf(&c.Observation)) > 0 })
	isEqual := func(c resource.Candidate) bool { return l.Equal != nil && c.Key.Equal(l.Equal.Key) }
	if s.runState().Creates { // A read may still show a rule that has just been revoked, so only the service can refuse the create.
		l.Ours = slices.DeleteFunc(l.Ours, isEqual)
		l.Others = slices.DeleteFunc(l.Others, isEqual)
	}
	if !slices.ContainsFunc(l.Others, isEqual) {
		return
	}
	l.Others = slices.DeleteFunc(l.Others, isEqual)
	if s.isInTheWay(l.Equal) {
		l.Obs = l.Equal
	}
}

// isInTheWay reports whether the desired object, which lacks the resource's own tags, must be reclaimed or taken over
// instead of being shared.
func (s *Subject) isInTheWay(obs *resource.Observation) bool {
	switch {
	case len(s.SharersOf(obs)) > 0:
		return false
	case s.taggedByThisStack(obs), s.adopt != nil:
		return true
	}
	return !s.sendsNext() && !s.Provider.Schema().Sharing.Yields(obs.Params)
}

// taggedByThisStack reports whether an object that can be shared has the tags of any resource of this stack.
func (s *Subject) taggedByThisStack(obs *resource.Observation) bool {
	ofThisStack := obs.Owner[resource.TagStore] == s.storeID() && obs.Owner[resource.TagStack] == s.Stack.String()
	return s.Provider.Schema().Sharing != nil && ofThisStack && s.storeID() != anyStore
}

// shareInsteadOfTakingOver turns a take-over into a share if a record already has the object. A command that takes over
// one rule for two resources can therefore be repeated (S63).
func (s *Subject) shareInsteadOfTakingOver() {
	obs := s.Look.Obs
	if len(s.SharersOf(obs)) > 0 && s.isDesired(obs) {
		s.Look.Obs = nil
		s.Look.Equal = obs
		s.adopt = nil
	}
}

// hideRemarks makes the read of a shared object show the subject's own remarks, such as a description, so that two
// resources do not overwrite each other's forever. The owner's list decides the remarks, or else the resource that
// created the object. A resource that becomes the only sharer writes only its own edits.
func (s *Subject) hideRemarks() {
	sharing := s.recordedSchema().Sharing
	if sharing == nil || s.Record == nil || s.Look.Obs == nil {
		return
	}
	joined := s.Record.Origin == record.ByShare
	otherDecides := slices.ContainsFunc(s.Sharers(), func(r record.Record) bool { return joined || r.Type != s.Record.Type })
	setsOne := slices.ContainsFunc(sharing.Remarks, func(name string) bool {
		return s.Record.Params[name].IsSet() || s.Record.Pending[name].IsSet()
	})
	if !joined && !otherDecides && setsOne { // Without any of its own, it may show those of a list that has left.
		return
	}
	shown := s.Record.Params
	if otherDecides && s.Wanted { // Not even an edit is written.
		shown = s.Desired
	}
	obs := *s.Look.Obs
	for _, name := range sharing.Remarks {
		if v := shown[name]; v.IsNil() {
			obs.Params = obs.Params.Without(name)
		} else if !v.HasUnknown() && !v.HasHash() {
			obs.Params = obs.Params.With(name, v)
		}
	}
	s.Look.Obs = &obs
}

// undoesShare reports whether a rollback may drop a record that only shares its object. It may if other records keep
// the object, if the same run created it, or if the earlier template does not have it.
func (s *Subject) undoesShare(obs *resource.Observation) bool {
	r := s.Record
	if r.Origin != record.ByShare {
		return false
	}
	madeBySameRun := r.Nonce != "" && obs.Owner[resource.TagNonce] == r.Nonce
	if madeBySameRun || len(s.Sharers()) > 0 {
		return true
	}
	// An inline list, such as a security group's rules, does not tag the members that it creates. During a run, the
	// list has been rolled back by now. If the list still lacks a member that it should have, dropping this record
	// would close a port that was open before.
	hasTemplate := s.shared.graph != nil
	return hasTemplate && (s.run == nil || !s.returnsToList(obs.Params))
}

// takesInMember reports whether the template newly lists a member that the object already has, and that no record
// declares (S26).
func (s *Subject) takesInMember() bool {
	if s.Record == nil || s.Look.Obs == nil {
		return false
	}
	return slices.ContainsFunc(s.recordedSchema().SharesWith, func(typ string) bool {
		schema := s.schemaOf(typ)
		return slices.ContainsFunc(s.Look.Obs.Params[schema.MemberOf.Param].Items(), func(live value.Value) bool {
			isNewlyListed := s.listHas(s.Desired, schema, live.Fields()) && !s.listHas(state.SentParams(s.Record), schema, live.Fields())
			return isNewlyListed && !schema.Sharing.Yields(live.Fields()) && len(s.Keepers(s.asMember(schema, live))) == 0
		})
	})
}

// noteSharing adds messages that say with which resource a create shares its object, or for which resources a delete
// leaves it. A run decides this again, because the other resources may change first, so the item keeps its calls and
// approvals.
func (s *Subject) noteSharing(it *plan.Item) {
	it.Leaves = s.leaves(it)
	if it.Action == action.Update && s.takesInMember() {
		it.Also(words.TakesIn.With())
		it.Marks.TakesInExisting = true
	}
	if len(it.Calls) == 0 || !it.CanRun() {
		return
	}
	equal := cmp.Or(s.Look.Equal, s.next.Equal)
	sharers := slices.DeleteFunc(s.SharersOf(equal), func(r record.Record) bool {
		return s.plansToLeave(&r, plan.Member{Type: s.recordedSchema().Type, Params: equal.Params}, s.shared.env.Earlier.ItemsOf(r.Stack))
	})
	if len(sharers) > 0 {
		it.Also(words.SharesWith.With(s.Label(&sharers[0])))
	}
	isAnother := func(r record.Record) bool { return r.Stack != s.Stack || r.ID != s.ID }
	if slices.ContainsFunc(sharers, isAnother) {
		it.SpareCall(s.Provider.Schema().CreateCall(s.Desired))
	}
	if len(it.Leaves) == 0 {
		return
	}
	others := strings.Join(s.KeptFor(), ", ")
	switch {
	case others == "":
	case it.Removal:
		it.Also(words.GoesWithLast.With(others))
	default:
		it.OldFate = words.OldGoesWithLast.With(it.Old, others).String()
	}
}
