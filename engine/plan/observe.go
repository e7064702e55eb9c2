package plan

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
)

// Observe makes the reads that Decide needs, and fills in Look, Finding and Claimant. Cloud errors go into the Subject and are not
// returned.
func Observe(ctx context.Context, env Env, s *Subject) error {
	schema, rec := s.Provider.Schema(), s.Record
	s.Look, s.Was, s.Gone = Look{Machine: env.Cloud.Machine()}, nil, nil
	s.skipImportedHashes()
	if s.isCustom() {
		return s.observeCustom(ctx, env)
	}
	if key := s.relocated(); key != nil {
		return s.observeCopy(ctx, env, key)
	}
	if err := s.Undo.look(ctx, env, s.Stack.Scope); err != nil {
		return err
	}
	if NeedsVerdict(rec, schema) {
		g := recovery.Gatherer{Store: env.Store, Cloud: env.Cloud, Sealer: env.Sealer, Now: env.Now, Config: s.Desired, Removes: !s.Wanted}
		look := func() (recovery.Evidence, error) { return g.Gather(ctx, *rec, true) }
		if s.Entered != "" {
			look = func() (recovery.Evidence, error) { return g.Enter(ctx, *rec, s.Entered) }
		}
		e, err := look()
		if err != nil {
			return fmt.Errorf("gather evidence on %s: %w", s.ID, err)
		}
		f := recovery.Judge(e)
		s.Finding = &f
		if f.Verdict == verdict.Gone {
			s.lookNext(ctx, env, recordedKey(rec))
			return s.findSuccessor(ctx, env)
		}
		return s.goBack(ctx, env)
	}
	p := s.Provider
	if rec != nil && rec.Type != schema.Type {
		var ok bool
		if p, ok = env.Cloud.Provider(rec.Type); !ok {
			return fmt.Errorf("%s: its record is of type %s, which is not supported", s.ID, rec.Type)
		}
		s.Was = p
	}
	key, err := lookKey(*s)
	if err != nil {
		return err
	}
	switch {
	case key == nil && rec != nil:
		s.Look.Unplaced = true
	case key != nil:
		s.Look = s.read(s.narrowed(ctx), env, p, key)
		s.conceal()
		s.findObstacles(ctx, env, p)
		s.lookNext(ctx, env, key)
		if err := s.findSuccessor(ctx, env); err != nil {
			return err
		}
	case !schema.KeyByParams():
		s.Look = s.search(ctx, env)
	}
	if rec == nil {
		s.hideDeleted(&s.Look)
	}
	if s.Look.Obs != nil && rec == nil {
		s.Claimant, err = claimant(ctx, env.Store, schema.Claim(s.Stack.Scope, s.Look.Obs.Key))
		return err
	}
	return s.lookBeside(ctx, env)
}

// lookBeside finds objects that a create would duplicate: unclaimed and unmarked, with the same name or, without tags, the same params.
func (s *Subject) lookBeside(ctx context.Context, env Env) error {
	schema := s.Provider.Schema()
	s.Beside = nil
	marked := schema.Tags == resource.NonceOnly                                            // its mark names no store, so it proves nothing without a record
	if s.Record != nil || s.Preflight || schema.Identity != resource.Assigned && !marked { // a deploy does what its plan has shown
		return nil
	}
	sent := env.Sealer.SealMap(s.Desired)
	for _, c := range s.Look.Others {
		if len(c.Owner) > 0 && !marked || (marked || Alike(schema)) && len(s.differingFrom(sent, &c.Observation)) > 0 {
			continue
		}
		switch r, err := claimant(ctx, env.Store, schema.Claim(s.Stack.Scope, c.Key)); {
		case err != nil:
			return err
		case r == nil:
			s.Beside = append(s.Beside, schema.Physical(c.Key))
		}
	}
	if len(s.Beside) == 0 || !Alike(schema) {
		return nil
	}
	return env.Store.Read(ctx, func(v record.View) error { // an unresolved create of an equal sibling may explain it
		records, _, err := v.Records(s.Stack)
		if slices.ContainsFunc(records, func(r record.Record) bool { return EqualCreate(&r, schema, sent) }) {
			s.Beside = nil
		}
		return err
	})
}

// lookNext reads the key that a new generation would have, if it differs from the recorded one.
func (s *Subject) lookNext(ctx context.Context, env Env, key resource.Key) {
	schema, rec := s.Provider.Schema(), s.Record
	if rec == nil || !s.Wanted || s.Generated {
		return
	}
	if next, ok := schema.KeyOf(s.Desired, s.Look.Machine); ok && (rec.Type != schema.Type || !next.Equal(key)) {
		s.Next = At(ctx, env.Cloud, s.Provider, s.Stack.Scope, next)
	}
	gone := s.Look.Err == nil && s.Look.Obs == nil
	if len(schema.Natural) > 0 && s.Look.Err == nil && (gone || rec.Type != schema.Type || !schema.Place(s.Desired).Equal(schema.Place(rec.Params))) ||
		gone && schema.Taggable() && !schema.KeyByParams() {
		s.Next = s.search(ctx, env)
	}
	s.hideDeleted(&s.Next)
}

// findSuccessor handles a record whose object is gone while an unexplained one has its name or tags. It proceeds as if nothing were recorded.
// The store may be an older copy, in which case another create would make a second object (S5). A stranger's object can be adopted.
func (s *Subject) findSuccessor(ctx context.Context, env Env) error {
	if s.Record == nil || !s.Wanted || s.Look.Err != nil || s.Look.Obs != nil || s.Next.Err != nil || s.early() {
		return nil
	}
	next := s.Next
	next.Ours = nil
	for _, c := range s.Next.Ours {
		if known, err := s.Explained(ctx, env, &c.Observation); err != nil {
			return err
		} else if !known {
			next.Ours = append(next.Ours, c)
		}
	}
	if o := next.Obs; o != nil {
		explained := s.claimed // only a record can explain a stranger's object
		if s.ownTags(o.Owner) {
			explained = s.Explained
		}
		if known, err := explained(ctx, env, o); known || err != nil {
			return err
		}
	}
	if next.Obs != nil || len(next.Ours) > 0 {
		s.Look, s.Next, s.Gone, s.Record, s.Was, s.Finding = next, Look{}, s.Record, nil, nil, nil
	}
	return nil
}

// Explained reports whether a record or a tombstone says why an object carries this resource's tags.
func (s *Subject) Explained(ctx context.Context, env Env, obs *resource.Observation) (known bool, err error) {
	nonce := obs.Owner[resource.TagNonce]
	if known, err := s.claimed(ctx, env, obs); known || err != nil {
		return known, err
	}
	if s.Record != nil && slices.Contains(s.Record.Nonces(), nonce) {
		return true, nil // a tagged copy, or a late duplicate that recovery left alone
	}
	err = env.Store.Read(ctx, func(v record.View) error {
		tombs, err := v.Tombstones(s.Stack)
		known = slices.ContainsFunc(tombs, func(t record.Tombstone) bool {
			return t.ID == s.ID && (t.Key.Equal(obs.Key) || slices.Contains(t.Nonces, nonce))
		})
		return err
	})
	return known, err
}

// claimed reports whether a record has the object.
func (s *Subject) claimed(ctx context.Context, env Env, obs *resource.Observation) (bool, error) {
	schema := s.Provider.Schema()
	if slices.ContainsFunc(s.Retired, func(r record.Record) bool { return r.Physical == schema.Physical(obs.Key) }) {
		return true, nil
	}
	r, err := claimant(ctx, env.Store, schema.Claim(s.Stack.Scope, obs.Key))
	return r != nil, err
}

func (s *Subject) search(ctx context.Context, env Env) Look {
	return Search(ctx, env.Cloud, s.Provider, s.Stack.Scope, resource.Query{Stack: s.Stack.String(), Resource: s.ID,
		Key: s.Provider.Schema().Place(s.Desired), Like: s.Desired, Marked: !s.Preflight && s.Record == nil})
}

// conceal marks outputs that derive from sensitive params. A read alone cannot know that (S32).
func (s *Subject) conceal() {
	if s.Look.Obs == nil {
		return
	}
	known := []value.Map{s.Desired}
	if s.Record != nil {
		known = append(known, s.Record.Params, s.Record.Pending)
	}
	obs := *s.Look.Obs
	obs.Output = s.Provider.Schema().Conceal(obs.Output, known...)
	s.Look.Obs = &obs
}

// lookKey returns the key to read: the record's, the one typed for an adoption, or the template's. It is nil if unknown or newly
// generated.
func lookKey(s Subject) (resource.Key, error) {
	schema := s.Provider.Schema()
	if s.Record != nil {
		return recordedKey(s.Record), nil
	}
	if s.Adopt != nil && *s.Adopt != "" {
		return schema.ParsePhysical(*s.Adopt, s.Look.Machine)
	}
	if s.Generated && !s.Preflight {
		return nil, nil
	}
	key, ok := schema.KeyOf(s.Desired, s.Look.Machine)
	if !ok {
		return nil, nil
	}
	return key, nil
}

// recordedKey returns the record's key, or nil. It ignores the template, which may name another key by now.
func recordedKey(r *record.Record) resource.Key {
	if len(r.Key) == 0 && r.Intent != nil && len(r.Intent.Key) > 0 {
		return r.Intent.Key
	}
	if len(r.Key) == 0 {
		return nil
	}
	return r.Key
}

// claimant returns the record that has the claim, nil when none does.
func claimant(ctx context.Context, st record.Store, claim string) (found *record.Record, err error) {
	err = st.Read(ctx, func(v record.View) error {
		r, ok, err := v.Claimant(claim)
		if ok && err == nil {
			found = &r
		}
		return err
	})
	return found, err
}
