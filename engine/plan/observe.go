package plan

import (
	"context"
	"fmt"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
)

// Observe makes the reads that Decide needs, and fills in s.Observed. Cloud errors go there too, and are not returned.
func Observe(ctx context.Context, env Env, s *Subject) error {
	s.Look, s.oldProvider, s.Gone = Look{Machine: env.Cloud.Machine()}, nil, nil
	s.skipImportedHashes()
	if s.isCustom() {
		return s.observeCustom(ctx, env)
	}
	if key := s.relocated(); key != nil {
		return s.observeCopy(ctx, env, key)
	}
	if err := s.Undo.readOld(ctx, env, s.Stack.Scope); err != nil {
		return err
	}
	if NeedsVerdict(s.Record, s.Provider.Schema()) {
		return s.observeUncertain(ctx, env)
	}
	return s.observeObject(ctx, env)
}

// observeUncertain judges an unfinished create.
func (s *Subject) observeUncertain(ctx context.Context, env Env) error {
	g := recovery.Gatherer{Store: env.Store, Cloud: env.Cloud, Sealer: env.Sealer, Now: env.Now, Config: s.Desired, Removes: !s.Wanted}
	e, err := g.Enter(ctx, *s.Record, s.Entered)
	if err != nil {
		return fmt.Errorf("gather evidence on %s: %w", s.ID, err)
	}
	s.Finding = new(recovery.Judge(e))
	if s.Finding.Verdict == verdict.Gone {
		s.readNextKey(ctx, env, recordedKey(s.Record))
		return s.findSuccessor(ctx, env)
	}
	return s.dropRefusedCreate(ctx, env)
}

// observeObject reads the object at its key, or searches for it.
func (s *Subject) observeObject(ctx context.Context, env Env) error {
	schema, rec := s.Provider.Schema(), s.Record
	p := s.Provider
	if rec != nil && rec.Type != schema.Type {
		var ok bool
		if p, ok = env.Cloud.Provider(rec.Type); !ok {
			return fmt.Errorf("%s: its record is of type %s, which is not supported", s.ID, rec.Type)
		}
		s.oldProvider = p
	}
	key, err := keyToRead(*s)
	if err != nil {
		return err
	}
	switch {
	case key == nil && rec != nil:
		s.Look.Unplaced = true
	case key != nil:
		s.Look = s.read(s.narrowed(ctx), env, p, key)
		s.conceal()
		s.pinFoundName()
		s.findObstacles(ctx, env, p)
		s.readNextKey(ctx, env, key)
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
		s.Claimant, err = record.ClaimantIn(ctx, env.Store, schema.Claim(s.Stack.Scope, s.Look.Obs.Key))
		return err
	}
	return s.findTwins(ctx, env)
}

// findTwins finds objects that a create would duplicate: unclaimed and unmarked, with the same name or, without tags, the same params.
func (s *Subject) findTwins(ctx context.Context, env Env) error {
	schema := s.Provider.Schema()
	s.Twins = nil
	// A nonce alone names no store, so it proves nothing without a record.
	marked := schema.Tags == resource.NonceOnly
	if s.Record != nil || s.Preflight || schema.Identity != resource.Assigned && !marked { // a deploy does what its plan has shown
		return nil
	}
	sent := env.Sealer.SealMap(s.Desired)
	for _, c := range s.Look.Others {
		if len(c.Owner) > 0 && !marked || (marked || Alike(schema)) && len(s.differingFrom(sent, &c.Observation)) > 0 {
			continue
		}
		switch r, err := record.ClaimantIn(ctx, env.Store, schema.Claim(s.Stack.Scope, c.Key)); {
		case err != nil:
			return err
		case r == nil:
			s.Twins = append(s.Twins, schema.Physical(c.Key))
		}
	}
	if len(s.Twins) == 0 || !Alike(schema) {
		return nil
	}
	return env.Store.Read(ctx, func(v record.View) error { // an unresolved create of an equal sibling may explain it
		records, _, err := v.Records(s.Stack)
		if slices.ContainsFunc(records, func(r record.Record) bool { return EqualCreate(&r, schema, sent) }) {
			s.Twins = nil
		}
		return err
	})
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

// keyToRead returns the key to read: the record's, the one typed for an adoption, or the template's. It is nil if unknown or newly
// generated.
func keyToRead(s Subject) (resource.Key, error) {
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

// narrowed limits the read of a recorded object. Only a plan shows what was set outside, so a deploy and a removal skip unset params.
func (s *Subject) narrowed(ctx context.Context) context.Context {
	r, schema, desired, wanted := s.Record, s.recordedSchema(), s.Desired, s.Wanted
	if r == nil || wanted && !s.Preflight {
		return ctx
	}
	return resource.Needing(ctx, resource.Need{Obstacles: !wanted, Param: func(name string) bool {
		f := schema.Param(name)
		baseline := wanted && r.Status != record.Created && f != nil && f.Loose // the record keeps what the service filled in (S29)
		return baseline || desired[name].IsSet() || r.Params[name].IsSet() || r.Pending[name].IsSet() || slices.Contains(schema.Detaches, name)
	}})
}
