package decide

import (
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A security group has one rule for some traffic, however many resources and inline lists declare it (S81).
// A create shares it only within its stack. But a list or a move can give it to another stack too, so it stays for the records of any.
// Nothing is stored about who shares with whom: it follows from the records, so no kill can leave a count wrong.

// SharersOf returns the stack's records that have an object: resources like the subject, and the owner if it lists the object.
func (s *Subject) SharersOf(obs *resource.Observation) []record.Record {
	if obs == nil || s.recordedSchema().Sharing == nil {
		return nil
	}
	schema := s.recordedSchema()
	return s.findInStack(func(r *record.Record) bool { return s.has(r, schema, obs) })
}

// Sharers returns the other records that have the object of the subject's record, in whichever stack.
func (s *Subject) Sharers() []record.Record {
	obs := s.Look.Obs
	schema := s.recordedSchema()
	if obs == nil || schema.Sharing == nil {
		return nil
	}
	isOwn := func(r *record.Record) bool { return r.Stack == s.Stack && r.Ref() == s.Record.Ref() }
	return s.findInAnyStack(func(r *record.Record) bool { return !isOwn(r) && s.has(r, schema, obs) })
}

// findInStack returns copies of this stack's records that fit, by ID.
func (s *Subject) findInStack(fits func(*record.Record) bool) []record.Record {
	found := s.shared.records.Find(fits)
	slices.SortFunc(found, func(a, b record.Record) int { return strings.Compare(a.ID, b.ID) })
	return found
}

// findInAnyStack is findInStack, followed by the records of the other stacks.
func (s *Subject) findInAnyStack(fits func(*record.Record) bool) []record.Record {
	found := s.findInStack(fits)
	for i := range s.shared.atStart.Others {
		if r := &s.shared.atStart.Others[i]; fits(r) {
			found = append(found, *r.Clone())
		}
	}
	return found
}

// has reports whether a record has an object, which is of the schema's type.
func (s *Subject) has(r *record.Record, schema *resource.Schema, obs *resource.Observation) bool {
	switch {
	case r.Type == schema.Type && r.Status == record.Creating: // The resource's own unfinished create is for a recovery to judge.
		return r.ID != s.ID && slices.Contains(r.Nonces(), obs.Owner[resource.TagNonce])
	case r.Type == schema.Type:
		return r.Key.Equal(obs.Key) && !r.DeleteBegun()
	case r.Type == schema.MemberOf.Type && r.Physical == obs.Params.Text(schema.MemberOf.Owner):
		isIt := func(member value.Value) bool { return SameMember(schema, s.Sealer, member.Fields(), obs.Params) }
		return slices.ContainsFunc(state.SentParams(r)[schema.MemberOf.Param].Items(), isIt)
	}
	return false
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

// KeptFor returns the IDs for which the object stays when the subject's record goes. Beside its sharers, that is one that a policy
// has retained since the subject got the object.
func (s *Subject) KeptFor() (ids []string) {
	obs := s.Look.Obs
	if obs == nil || s.recordedSchema().Sharing == nil {
		return nil
	}
	ids = lists.Map(s.Sharers(), func(r record.Record) string { return s.Label(&r) })
	for _, note := range s.retainedOfType() {
		retainedSince := !s.Record.AckedAt.IsZero() && note.At.After(s.Record.AckedAt)
		if retainedSince && note.ID != s.ID && note.Key.Equal(obs.Key) {
			ids = append(ids, note.ID)
		}
	}
	return ids
}

// isDesired reports whether an object is the very one that the template asks for, whoever has made it.
func (s *Subject) isDesired(obs *resource.Observation) bool {
	schema := s.Provider.Schema()
	owner := schema.MemberOf.Owner
	return value.Equal(s.Desired[owner], obs.Params[owner]) && schema.Sharing.Same(s.Desired, obs.Params)
}

// sortShared finds the desired object in a search. It also hides what has the resource's tags from before, but is another's by now.
func (s *Subject) sortShared(l *Look) {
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
	if !slices.ContainsFunc(l.Others, isEqual) {
		return
	}
	l.Others = slices.DeleteFunc(l.Others, isEqual)
	if s.isInTheWay(l.Equal) {
		l.Obs = l.Equal
	}
}

// isInTheWay reports whether the desired object, which lacks the resource's own tags, must be kept or taken over and cannot be shared.
// A run leaves a stranger's for the service to refuse, since a read may still show a rule that the group has only just dropped.
// For the same reason, a plan passes over one that another stack lists, which may be deployed first.
func (s *Subject) isInTheWay(obs *resource.Observation) bool {
	schema := s.Provider.Schema()
	switch {
	case len(s.SharersOf(obs)) > 0:
		return false
	case s.taggedByThisStack(obs), s.adopt != nil:
		return true
	case s.sendsNext(), schema.Sharing.Yields(obs.Params):
		return false
	}
	listsIt := func(r record.Record) bool { return r.Type != schema.Type && s.has(&r, schema, obs) }
	return !slices.ContainsFunc(s.shared.atStart.Others, listsIt)
}

// taggedByThisStack reports whether an object that can be shared has the tags of any resource of this stack.
func (s *Subject) taggedByThisStack(obs *resource.Observation) bool {
	ofThisStack := obs.Owner[resource.TagStore] == s.storeID() && obs.Owner[resource.TagStack] == s.Stack.String()
	return s.Provider.Schema().Sharing != nil && ofThisStack && s.storeID() != anyStore
}

// shareInsteadOfTakingOver turns the take-over of an object that the stack has by now into a share. So a command that names one rule
// for two resources can be repeated (S63).
func (s *Subject) shareInsteadOfTakingOver() {
	obs := s.Look.Obs
	if len(s.SharersOf(obs)) > 0 && s.isDesired(obs) {
		s.Look.Obs = nil
		s.Look.Equal = obs
		s.adopt = nil
	}
}

// hideRemarks shows a shared object with the subject's own remarks, so that two descriptions do not overwrite each other for ever.
// The owner's list decides them, or else the resource that made the object. One that is left alone with it writes only its edits.
func (s *Subject) hideRemarks() {
	sharing := s.recordedSchema().Sharing
	if sharing == nil || s.Record == nil || s.Look.Obs == nil {
		return
	}
	joined := s.Record.Origin == record.ByShare
	otherDecides := slices.ContainsFunc(s.Sharers(), func(r record.Record) bool { return joined || r.Type != s.Record.Type })
	if !joined && !otherDecides {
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

// withoutSharedMembers returns recorded params without the members that the template has dropped, but that a resource of their own has.
// They are that resource's alone now, in whichever stack it is, so no update removes them.
func (s *Subject) withoutSharedMembers(recorded value.Map) value.Map {
	for _, typ := range s.Provider.Schema().SharesWith {
		p, _ := s.shared.env.Cloud.Provider(typ)
		schema := p.Schema()
		list := schema.MemberOf.Param
		staysForOther := func(member value.Value) bool {
			isIt := func(params value.Map) bool { return SameMember(schema, s.Sealer, member.Fields(), params) }
			if slices.ContainsFunc(s.Desired[list].Items(), func(wanted value.Value) bool { return isIt(wanted.Fields()) }) {
				return false
			}
			return len(s.findInAnyStack(func(r *record.Record) bool {
				hasObject := r.Type == typ && !r.Uncertain() && !r.DeleteBegun()
				return hasObject && r.Params.Text(schema.MemberOf.Owner) == s.Record.Physical && isIt(r.Params)
			})) > 0
		}
		if members := recorded[list].Items(); slices.ContainsFunc(members, staysForOther) {
			recorded = recorded.With(list, value.ListOf(slices.DeleteFunc(slices.Clone(members), staysForOther)...))
		}
	}
	return recorded
}

// undoesShare reports whether a rollback may drop a record that only shares its object: others keep it, or the same run has made it.
func (s *Subject) undoesShare(obs *resource.Observation) bool {
	r := s.Record
	if r.Origin != record.ByShare {
		return false
	}
	madeBySameRun := r.Nonce != "" && obs.Owner[resource.TagNonce] == r.Nonce
	return madeBySameRun || len(s.Sharers()) > 0
}

// noteSharing says with whom a create shares its object, or for whom a delete leaves it. A run decides that again, since the others may
// change first, so the item keeps its calls and approvals.
func (s *Subject) noteSharing(it *plan.Item) {
	if len(it.Calls) == 0 || !it.CanRun() {
		return
	}
	if sharers := s.SharersOf(s.Look.Equal); len(sharers) > 0 {
		it.Also(words.SharesWith.With(sharers[0].ID))
	}
	if !it.Removal {
		return
	}
	if ids := s.KeptFor(); len(ids) > 0 {
		it.Also(words.GoesWithLast.With(strings.Join(ids, ", ")))
	}
}
