package decide

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// This file builds the request that deletes an object (DeleteOf), and checks that nothing is in the delete's way
// (CallsBeforeDelete). remove.go decides whether to delete at all.
//
// For example, IAM deletes a role only once the role has no policies, which are its "members". If somebody has attached
// a policy in the console, removing our own policies first would leave a role that neither works nor can be deleted. So
// the delete is blocked before any call. A policy does not block if it "gives way": its own resource is deleted before
// the role, in this stack or in another.

// CallsBeforeDelete returns the calls that must precede a delete, or an error if a member that this stack does not own
// would make the delete fail (S42). It is called just before sending, so another stack's member is treated as gone only
// if that stack's current records say so.
func (s *Subject) CallsBeforeDelete(ctx context.Context, d resource.Delete, obs *resource.Observation) ([]resource.Call, error) {
	return s.callsBeforeDelete(d, obs, func(other record.Record, isInTheWay matcher) bool {
		now, err := state.ReadOthers(ctx, s.shared.env.Store, s.Stack)
		if err != nil || now.OthersBad {
			return false
		}
		isRetained := func(t record.Tombstone) bool { return t.Type == other.Type && t.Key.Equal(other.Key) }
		return !slices.ContainsFunc(now.Others, isInTheWay) && !slices.ContainsFunc(now.OthersRetained, isRetained)
	})
}

// A matcher reports whether a record stands for one thing that is in the way of a delete.
type matcher = func(record.Record) bool

// givesWay reports whether another stack's record, which was in the way when the plan or run began, no longer is at the delete.
type givesWay func(other record.Record, isInTheWay matcher) bool

// expectedToGiveWay returns the givesWay function for a decision. That function expects another stack's record to be
// gone if an earlier stack deletes it, or if this delete comes last and waits for that stack's dependents (S60). A run
// assumes that it will wait, as its plan says, and checks only when it sends the delete.
func (s *Subject) expectedToGiveWay(comesLast bool) givesWay {
	return func(other record.Record, _ matcher) bool {
		isAwaited := s.run != nil || (s.shared.awaits != nil && s.shared.awaits(other.Stack, s.Record))
		return s.goesWithEarlierStack(other) || (comesLast && isAwaited)
	}
}

// AwaitUsers sets the function that tells a plan's decisions whether the delete of a record will wait for another
// stack.
func (sh *Shared) AwaitUsers(awaits func(user record.StackID, r *record.Record) bool) {
	sh.awaits = awaits
}

func (s *Subject) callsBeforeDelete(d resource.Delete, obs *resource.Observation, others givesWay) ([]resource.Call, error) {
	if obs != nil {
		d.Recorded = diff.RecognizeMembers(d.Recorded, obs.Params, s.Sealer)
	}
	var inTheWay []string
	for _, param := range s.recordedSchema().Detaches {
		if names := s.foreignMembers(s.recordedSchema().Param(param), d.Recorded[param], obs, others); len(names) > 0 {
			inTheWay = append(inTheWay, param+": "+strings.Join(names, ", "))
		}
	}
	//seed:in-the-way
	if len(inTheWay) > 0 {
		return nil, words.MembersInTheWay.With(strings.Join(inTheWay, "; "))
	}
	if obs != nil {
		for _, o := range obs.Obstacles {
			isContent := o.Type == ""
			goesWithIt := (d.Throwaway && isContent) || (o.RemovedBy != nil && o.RemovedBy(d))
			if !goesWithIt && !s.goesFirst(others, func(by record.Record) bool { return s.clears(&by, o) }) {
				return nil, o.Err
			}
		}
	}
	return s.Provider.Unmake(d, obs)
}

// goesFirst reports whether any stack has a matching record that will be out of the way before the subject's object is
// deleted, and so need not block the plan. In this stack, that is a record whose object is deleted too. In a
// replacement, a retained record also qualifies, because it moves to the new object.
func (s *Subject) goesFirst(others givesWay, match matcher) bool {
	if slices.ContainsFunc(s.shared.atStart.Others, func(r record.Record) bool { return match(r) && others(r, match) }) {
		return true
	}
	isReplacement := s.Wanted || s.replaced()
	return slices.ContainsFunc(s.shared.atStart.Records(), func(r record.Record) bool {
		deleted := !state.Keeps(r.DeletionPolicy) || s.shared.atStart.OverridesPolicy(&r)
		return (isReplacement || deleted) && match(r)
	})
}

// clears reports whether deleting the object of the record by may remove an obstacle to the subject's delete. An obstacle with a type
// is an object, and only that object's record clears it. One without is content, such as the files in a bucket. A custom resource that
// depends on the subject may delete those when it is deleted itself.
func (s *Subject) clears(by *record.Record, o resource.Obstacle) bool {
	if o.Type != "" {
		return by.Type == o.Type && by.Physical == o.Name
	}
	if by.Custom == nil {
		return false
	}
	p, _ := s.shared.env.Cloud.Provider(by.Type)
	handler, ok := p.(resource.Handler)
	dependsOnUs := state.RefersTo(by, s.Record) || (by.Stack == s.Stack && slices.Contains(by.DependsOn, s.Record.Ref()))
	return ok && dependsOnUs && handler.MayDeleteContent(by.Params)
}

// foreignMembers returns the names of the members of a shared list that would still exist at the delete, and that this stack
// must not remove. An example is a policy that somebody attached to our role in the console.
func (s *Subject) foreignMembers(list *resource.Field, recorded value.Value, obs *resource.Observation, others givesWay) (names []string) {
	if obs == nil {
		return nil
	}
	id := func(member value.Value) value.Value { return memberID(list, member) }
	secret := recorded.Sensitive() || slices.ContainsFunc(recorded.Items(), func(m value.Value) bool { return id(m).HasSecret() })
	for _, member := range obs.Params[list.Name].Items() {
		name := id(member)
		ours := func(m value.Value) bool { return value.Equal(id(m), name) }
		adds := func(by record.Record) bool { return state.AddsMember(&by, s.Record, name) }
		switch {
		case slices.ContainsFunc(recorded.Items(), ours), s.goesFirst(others, adds):
		// It is removed before the delete.
		case secret: // This may be the member with the secret name.
			names = append(names, name.AsSensitive().String())
		default:
			names = append(names, name.Reveal())
		}
	}
	return names
}

// DeleteOf builds the request to delete the record's object as it was read. The request says how to recognize the
// object, so that the provider can refuse to delete another object at the same key.
//
// consent is true if the user has approved the loss of the object's data. A superseded revision, such as a function's
// old version, needs no such approval (S25).
func (s *Subject) DeleteOf(obs *resource.Observation, consent bool) resource.Delete {
	r := s.Record
	d := resource.Delete{Key: r.Key, Expect: r.Identity, Nonce: r.Nonce, Recorded: r.Params, Consent: consent || s.Superseded(),
		Snapshot: s.takesSnapshot() && !s.SkipsSnapshot(), Spare: s.Spares(resource.WithDelete), Throwaway: s.Disposable(),
		Successor: s.successor(), OnlyEmpty: s.Contents.IsEmpty(), Restore: s.sideEffects.restore}
	// If the record has no identity, the delete expects the one that was just read. If the read has none, it expects none: earlier
	// releases recorded IDs that are only made of a name, and no read would match those now.
	//seed:delete-identity
	if obs != nil && (d.Expect.IsZero() || obs.Identity.IsZero()) {
		d.Expect = obs.Identity
	}
	switch {
	case r.Pending == nil || r.Incomplete != "":
	// Params is all that the object has. For a half-made one, it is what was found.
	case d.Expect.IsZero() && !s.Provider.Schema().Taggable():
		// Only its params identify the object, and it has either the old or the pending ones.
		if len(r.Params) == 0 || obs == nil || len(s.differingFrom(r.Params, obs)) > 0 {
			d.Recorded = r.Pending
		}
	default:
		// An update was under way. The members of both versions are ours, and must be removed first.
		d.Recorded = state.JoinMembers(r.Params, r.Pending)
	}
	if d.Expect.IsZero() && obs != nil {
		d.Recorded = s.respelledAsRead(d.Recorded, obs)
	}
	d.Recorded = d.Recorded.Without(r.PendingRollout.Changes()...) // Our own work may change them at any moment; see hideOwnWork.
	return d
}

// takesSnapshot reports whether a snapshot is taken before the delete. Either policy can ask for one, because an extra
// snapshot is harmless. Without a DeletionPolicy the type's default applies, except to a partly created object, which
// has nothing to save and would refuse.
func (s *Subject) takesSnapshot() bool {
	r := s.Record
	if r.DeletionPolicy == record.PolicySnapshot || r.UpdateReplacePolicy == record.PolicySnapshot {
		return true
	}
	byDefault := s.recordedSchema().SnapshotByDefault
	if byDefault == nil || r.DeletionPolicy != "" {
		return false
	}
	return r.Incomplete == "" && byDefault(r.Params)
}

// SkipsSnapshot reports whether the object is due a final snapshot, but is in a state in which the service takes none.
func (s *Subject) SkipsSnapshot() bool {
	refuses := s.recordedSchema().RefusesSnapshot
	return refuses != nil && s.Look.Obs != nil && refuses(s.Look.Obs) && s.takesSnapshot()
}

// respelledAsRead returns params with the read's spelling wherever the two are equivalent.
//
// An object without an identity is deleted only if it still has the recorded params, and the provider compares those
// literally. A policy that the service has only reformatted would therefore look like another owner's. Each value that
// is replaced here passes that check, and a value that really differs stays as recorded and fails it. A referenced
// secret is always replaced, because rotating it is not a change.
func (s *Subject) respelledAsRead(params value.Map, obs *resource.Observation) value.Map {
	moved := s.differingFrom(params, obs)
	for _, f := range s.recordedSchema().Params {
		if f.WriteOnly { // No read has it, and it may say how to delete.
			continue
		}
		sent := params[f.Name]
		read := obs.Params[f.Name]
		// A field may be the same although the service respells it, fills parts in and hides others.
		bothSet := sent.IsSet() && read.IsSet()
		differs := slices.ContainsFunc(moved, func(p value.Path) bool { return p.Top() == f.Name })
		wholeFieldCompared := f.Loose || !f.Shared
		same := wholeFieldCompared && bothSet && !differs
		equivalent := (f.Type == resource.TJSON || f.Loose) && diff.Equal(&f, sent, read, s.Sealer)
		if same || equivalent || sent.HasReference() {
			params = params.With(f.Name, read)
		}
	}
	return params
}

// findObstacles reads what would prevent the delete of an object that must be replaced. A failed read is ignored,
// because the delete itself will report any obstacle.
func (s *Subject) findObstacles(ctx context.Context, p resource.Provider) {
	if !s.wantsRecordedObject() || !p.Schema().Obstacles || !s.mustReplace() {
		return
	}
	ctx = resource.Needing(ctx, resource.Need{Obstacles: true, Param: func(string) bool { return false }})
	if l := At(ctx, s.shared.env.Cloud, p, s.Stack.Scope, s.Look.Obs.Key); l.Obs != nil {
		s.Look.Obs.Obstacles = l.Obs.Obstacles
	}
}
