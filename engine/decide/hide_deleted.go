package decide

import (
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/state"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
)

// Before a create, Reclaim reads whether the object already exists. This file removes from that read the objects that
// must neither block the create nor be reclaimed:
//   - hideLeaving: the same deploy deletes the object first, as when a named role gets another logical ID.
//   - hideRetained: the object still has our tags, but a policy has retained it or the user has let go of it.
//   - hideDeleted: a destroy has just deleted the object, and the read is stale.
//
// A tombstone is what the store keeps of a dropped record. The last two cases are recognized by their tombstones.

// hideLeaving removes an object from a read if this stack deletes the object before it creates the subject, so that the
// key is treated as free. For example, a role gets another logical ID and keeps its RoleName. The old role then does
// not block the new one.
func (s *Subject) hideLeaving(ctx context.Context, l *Look) error {
	createsFromTemplate := s.Wanted && s.adopt == nil && s.shared.graph != nil
	if l.Obs == nil || !createsFromTemplate {
		return nil
	}
	r, err := record.ClaimantIn(ctx, s.shared.env.Store, s.Provider.Schema().Claim(s.Stack.Scope, l.Obs.Key))
	ofThisStack := r != nil && r.Stack == s.Stack && !r.Identity.Differs(l.Obs.Identity)
	if ofThisStack && s.mayDeleteToFreeKey(r) {
		l.Obs = nil
	}
	return err
}

// mayDeleteToFreeKey reports whether a record's object may be deleted early, so that the subject can have its key. The template must no
// longer want that object, and no policy may retain it. An object of a type that holds data never qualifies: a table with a new logical
// ID has probably only been renamed, and would come back empty (S3). A run uses the deletes of its plan, and does not decide again.
func (s *Subject) mayDeleteToFreeKey(r *record.Record) bool {
	if s.run != nil {
		return s.deletedFirst(r)
	}
	schema := s.Provider.Schema()
	policy := r.DeletionPolicy
	if s.shared.inTemplate(r.ID) {
		policy = r.UpdateReplacePolicy
	}
	unwanted := !s.shared.inTemplate(r.ID) || !s.shared.records.IsCurrent(r.Ref())
	typeMustStay := schema.DataBearing || schema.Local || schema.Undeletable
	mustStay := typeMustStay || state.Keeps(policy)
	return unwanted && !mustStay && !r.Uncertain()
}

// deletedFirst reports whether a record of this stack is gone by the time the subject changes.
// A plan assumes so, and blocks the item later if it finds no such order.
func (s *Subject) deletedFirst(r *record.Record) bool {
	return s.run == nil || slices.Contains(s.run.DeletesFirst, r.Ref()) || !s.shared.records.Has(r.Ref())
}

// hideRetained removes the objects that were retained or let go from the results of a search by tags. They keep their
// tags but are no longer managed. An object with a name that the template needs stays in the results, because no second
// object can have that name. The object may have been retained under another logical ID than its tags show, if one
// deploy both moved and replaced it.
func (s *Subject) hideRetained() {
	if s.adopt != nil {
		return
	}
	s.Look.Ours = slices.DeleteFunc(s.Look.Ours, func(c resource.Candidate) bool {
		isRetained := slices.ContainsFunc(s.retainedOfType(), func(t record.Tombstone) bool { return t.Key.Equal(c.Key) })
		isUnmanaged := isRetained || (s.wasLetGo(c.Key) && !s.reclaims)
		return isUnmanaged && s.Provider.Schema().Contested(s.Desired, c.Params) == ""
	})
}

// wasLetGo reports whether the user has let the object at key go in a recovery.
func (s *Subject) wasLetGo(key resource.Key) bool {
	typ := s.Provider.Schema().Type
	return slices.ContainsFunc(s.shared.records.Tombstones(), func(t record.Tombstone) bool { return t.LetsGo(typ, key) })
}

// readRetained looks for a retained generation that has a unique name which the next generation needs, and stores that
// read in s.next. It is for types that have such a name although AWS assigns the ID.
func (s *Subject) readRetained(ctx context.Context) {
	schema := s.Provider.Schema()
	if len(schema.Exclusive) == 0 || s.Look.Obs == nil {
		return
	}
	keys := s.retainedKeys()
	if len(keys) == 0 || !s.mustReplace() {
		return
	}
	for _, key := range keys {
		l := At(ctx, s.shared.env.Cloud, s.Provider, s.Stack.Scope, key)
		if l.Obs != nil && schema.Contested(s.Desired, l.Obs.Params) != "" {
			s.next = l
		}
	}
}

// retainedKeys returns the keys of this resource's objects that a policy has retained.
func (s *Subject) retainedKeys() (keys []resource.Key) {
	for _, t := range s.retainedOfType() {
		if t.ID == s.ID {
			keys = append(keys, t.Key)
		}
	}
	return keys
}

// retainedOfType returns the tombstones of the stack's retained objects that have this resource's type.
func (s *Subject) retainedOfType() []record.Tombstone {
	return lists.Filter(s.shared.records.Tombstones(), func(t record.Tombstone) bool {
		return t.Type == s.Provider.Schema().Type && t.Why == record.WhyRetained && len(t.Key) > 0
	})
}

// hideDeleted removes from a read the objects that this stack has just deleted, and sets DeleteLags if there were any.
// Reads are eventually consistent, so a deploy right after a destroy may still see the old role. It must neither
// reclaim that role nor report it as another owner's (S44).
func (s *Subject) hideDeleted(l *Look) {
	//seed:hide-deleted
	if s.adopt != nil {
		return
	}
	schema := s.Provider.Schema()
	lags := func(obs *resource.Observation) bool {
		deleted := slices.ContainsFunc(s.shared.atStart.Unconfirmed, func(t record.Tombstone) bool {
			return t.Type == schema.Type && s.Now.Before(t.At.Add(crash.Scale(schema.Window))) && MayBeDeleted(&t, obs)
		})
		s.DeleteLags = s.DeleteLags || deleted
		return deleted
	}
	if l.Obs != nil && lags(l.Obs) {
		l.Obs = nil
	}
	l.Ours = slices.DeleteFunc(l.Ours, func(c resource.Candidate) bool { return lags(&c.Observation) })
}

// MayBeDeleted reports whether an object could be the one that a tombstone describes, judging by key, identity and
// nonce.
func MayBeDeleted(t *record.Tombstone, obs *resource.Observation) bool {
	if same, known := t.Identity.Same(obs.Identity); known {
		return same && t.Key.Equal(obs.Key)
	}
	nonce := obs.Owner[resource.TagNonce]
	return t.Key.Equal(obs.Key) && (nonce == "" || nonce == t.Nonce)
}
