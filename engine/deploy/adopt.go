package deploy

import (
	"context"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// This file gives a record to an object that already exists, without a create. There are two ways:
//   - reclaim: evidence shows that the object is ours. For example, the response to CreateRole was lost, and a read
//     finds a role with that create's nonce (its random tag).
//   - takeOver, also called adopting: the user names somebody else's log group with --take-over, and the group gets our
//     ownership tags.
//
// Neither applies the template. The task's next round compares the object with the template, as for any other record.

// reclaim records an object that the evidence shows to be ours (S16).
func (t *task) reclaim(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	if s.RetainedToReclaim != nil {
		return t.reclaimRetained(ctx, s, t.dropGone(s)...)
	}
	if s.Finding == nil {
		return t.reclaimByTags(ctx, s, it)
	}
	c := chosen(s.Finding)
	if c == nil {
		return ends(event.Uncertain, s.Finding.Why)
	}
	if s.Finding.Verdict == verdict.Adopting {
		return t.adoptObject(ctx, s, s.Record, c.Observation)
	}
	rec := s.Record
	createdInThisRun := t.acted
	t.executed = t.executed || t.attempts > 0 // The object shows that the unanswered create was executed.
	rec.Incomplete = t.failureOfCreate(s)
	t.attach(rec, c.Observation)
	if s.Finding.Circumstantial {
		rec.Origin = record.Presumed
	}
	rec.AckedAt = t.now().UTC()
	rec.Pending = sentParams(rec)
	why := words.RunReclaimed.With(words.Verdict(string(s.Finding.Verdict))).String()
	if rec.Incomplete == "" {
		if t.mode == recovering && t.provider.Schema().KeyByParams() { // Only a read at the key is reused, since a search may show less.
			t.reuseRead(c.Observation)
		}
		return t.save(ctx, rec, why)
	}
	rec.Params = t.env.Sealer.SealMap(decide.AsFound(rec.Intent, c.Observation))
	halfMade := words.HalfMadeKept
	if s.Finding.Verdict == verdict.Presumed {
		halfMade = words.HalfMadePresumed
	}
	switch end := t.save(ctx, rec, why); {
	case end.ended():
		return end
	case createdInThisRun: // No plan has shown how to finish it.
		return failed(halfMade.With(resource.Recorded(rec.Incomplete), rec.ID))
	case t.unplanned():
		t.caveats = words.Messages{words.CreateFailed.With(resource.Recorded(rec.Incomplete))}
		return ends(event.Done, halfMade.With(resource.Recorded(rec.Incomplete), rec.ID))
	}
	return proceed
}

// reclaimByTags records an object that carries our tags and has no record (S5).
func (t *task) reclaimByTags(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	rec := t.recordFor(s, it, s.Look.Object())
	rec.Origin = record.ByCreate
	rec.Status = record.Updating
	rec.Params = s.SetBeforeRetained(s.Look.Object())
	return t.save(ctx, rec, words.RunReclaimedByTags.With().String(), t.dropGone(s)...)
}

// takeOver takes over an object that the user specified. The object gets ownership tags but no nonce (S4).
func (t *task) takeOver(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	if s.Finding != nil {
		c := chosen(s.Finding)
		if c == nil {
			return ends(event.Uncertain, s.Finding.Why)
		}
		return t.adoptObject(ctx, s, s.Record, c.Observation)
	}
	if s.Record == nil {
		obs := s.Look.Object()
		return t.adoptObject(ctx, s, t.recordFor(s, it, obs), obs, t.dropGone(s)...)
	}
	return t.adoptObject(ctx, s, s.Record, s.Look.Obs)
}

// recordFor returns a new record for an existing object.
func (t *task) recordFor(s *decide.Subject, it *plan.Item, obs *resource.Observation) *record.Record {
	rec := &record.Record{Stack: t.stack, ID: it.ID, Type: it.Type, Gen: it.Gen, CreatedBy: t.lock.RunID}
	s.Annotate(rec)
	t.attach(rec, obs)
	return rec
}

// attach sets a record's key, identity, outputs, nonce and status from the read of an object.
func (t *task) attach(rec *record.Record, obs *resource.Observation) {
	schema := t.provider.Schema()
	if p, ok := t.env.Cloud.Provider(rec.Type); ok {
		schema = p.Schema() // The template may name another type by now.
	}
	rec.SetKey(schema, obs.Key)
	rec.Identity = obs.Identity
	rec.ForgetReads()
	known := []value.Map{rec.Params, rec.Pending}
	if rec.Intent != nil {
		known = append(known, rec.Intent.Params)
	}
	rec.Output = t.env.Sealer.SealMap(schema.Conceal(obs.Output, known...))
	rec.Nonce = obs.Owner[resource.TagNonce]
	rec.Status = record.Acknowledged
	if schema.Identity == resource.Upsert {
		rec.Status = record.Updating // An acknowledged upsert would be judged again (S9).
	}
}

// sentParams returns the params of a record's unfinished create, or nil.
func sentParams(rec *record.Record) value.Map {
	if rec.Intent == nil {
		return nil
	}
	return rec.Intent.Params
}

// adoptObject commits the record as Adopting, writes the ownership tags, and commits the record as Updating. The
// ordinary comparison then applies the template.
func (t *task) adoptObject(ctx context.Context, s *decide.Subject, rec *record.Record, obs *resource.Observation, with ...change) ending {
	t.attach(rec, obs)
	rec.Status = record.Adopting
	rec.Origin = record.ByAdopt
	rec.Nonce = ""
	rec.InFlight = nil
	rec.FailedUpdate = nil
	rec.Params = nil // None of the adopted object's members is ours (S26).
	if end := t.save(ctx, rec, words.RunTakingOver.With().String(), with...); end.ended() {
		return end
	}
	end := t.tagAdopted(ctx, s, rec, obs)
	if end.ended() {
		return end
	}
	rec.Status = record.Updating
	rec.Pending = nil
	return t.save(ctx, rec, words.RunTakenOver.With().String())
}

// tagAdopted writes the ownership tags of an object that is taken over. A Tagger cannot reach every object, so its
// failure is only a warning, unless the object has a former owner's tags. Those are then replaced by an update (S4).
func (t *task) tagAdopted(ctx context.Context, s *decide.Subject, rec *record.Record, obs *resource.Observation) ending {
	tags := s.TagsOfTakeOver(obs)
	if !resource.IsTagger(t.provider) {
		calls, err := resource.TagCalls(t.provider, obs, tags)
		if err != nil {
			return failed(words.RunNotTagged.With(err))
		}
		return t.runCalls(ctx, rec, calls)
	}
	if !s.HasFormerOwner(obs) {
		return t.tryTags(ctx, rec, obs, tags)
	}
	err := t.writeTags(ctx, rec, obs, tags)
	switch {
	case err == nil:
		rec.TouchedAt = t.now().UTC() // The visibility delay counts from the response (S12).
		return proceed
	case resource.Is(err, resource.Throttled): // A later run can still avoid the update.
		return failed(words.RunNotTagged.With(err))
	}
	return t.tagByUpdate(ctx, s, rec, obs)
}

// tagByUpdate replaces a former owner's tags with an update, which repeats the template's write-only values.
func (t *task) tagByUpdate(ctx context.Context, s *decide.Subject, rec *record.Record, obs *resource.Observation) ending {
	lacksParams := t.mode == recovering && sentParams(rec) == nil
	if lacksParams || value.OfMap(s.Desired).HasHash() {
		t.leftForDeploy.Store(rec.ID, true)
		return ends(event.Uncertain, words.TagsNeedTemplate.With())
	}
	resolved, err := t.withSecrets(ctx, s.Desired)
	if err != nil {
		return failed(err)
	}
	update := s.ForcedTagUpdate(obs)
	update.Desired = resolved
	calls, err := t.provider.Sync(update)
	if err != nil {
		return failed(words.RunNotTagged.With(err))
	}
	return suggestOmit(s, t.runCalls(ctx, rec, calls))
}

// chosen returns the finding's only remaining candidate, or nil.
func chosen(f *recovery.Finding) *recovery.Candidate {
	if len(f.Candidates) != 1 || f.Candidates[0].Observation == nil {
		return nil
	}
	return &f.Candidates[0]
}
