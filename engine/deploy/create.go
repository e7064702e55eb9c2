package deploy

import (
	"context"
	"slices"
	"time"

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

// This file sends a create so that a kill or a lost response can neither lose the object nor make a second one. For a
// role:
//   - A read shows that the name is free (the preflight).
//   - The record is committed with an intent: the request's params and a new nonce, which is a random tag.
//   - CreateRole is sent with that tag. Each sending of an intent is one attempt.
//   - The response is committed (create_response.go).
//
// If no response comes, the task's next round finds the role by its nonce, or else retries (create_retry.go). Start at
// create, and then read send.

// create records a new create and sends it, or retries an unfinished one.
func (t *task) create(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	if waits := value.OfMap(s.Desired).Waits(); len(waits) > 0 {
		return failed(t.whyMissing(waits))
	}
	rec := s.Record
	first, unlock := t.siblings.lock(t.provider.Schema(), s.Desired, t.env.Sealer)
	defer unlock()
	if recovery.NeedsVerdict(rec, t.provider.Schema()) && s.Finding.Verdict != verdict.Gone {
		// An earlier create is unfinished.
		return t.retry(ctx, s)
	}
	if other := t.equalCreate(s.Desired); other != "" {
		return ends(event.Blocked, words.RunEqualSibling.With(other, t.line("recover", t.stack.String())))
	}
	if rec == nil {
		if !first { // The task's own read came before the sibling's create, and must list that object as already there.
			if end := t.preflight(ctx, s); end.ended() {
				return end
			}
		}
		return t.send(ctx, s, t.newRecord(s, it.Gen), t.dropGone(s)...)
	}
	// The record's object is gone. It is created again, unless this very run has just created it.
	if t.acted && rec.CreatedBy == t.lock.RunID && !rec.AckedAt.IsZero() {
		return failed(words.RunNeverVisible.With(rec.Physical))
	}
	if end := t.awaitFreeKey(ctx, s); end.ended() {
		return end
	}
	if end := t.preflight(ctx, s); end.ended() {
		return end
	}
	next := t.newRecord(s, it.Gen)
	return t.send(ctx, s, next, append(t.dropVacated(next, rec), t.dropChange(rec, words.RunGoneSince.With().String()))...)
}

// equalCreate returns the logical ID of another resource that has an unresolved create with the same type and params,
// or "". It applies only to types with a service-assigned ID and no tags. Recovery could not tell two such creates
// apart, so the caller blocks the second (S13).
func (t *task) equalCreate(desired value.Map) string {
	schema := t.provider.Schema()
	if !schema.IdentifiedOnlyByParams() {
		return ""
	}
	params := t.env.Sealer.SealMap(desired)
	for _, r := range t.records.Find(func(r *record.Record) bool { return r.ID != t.planned.ID && decide.EqualCreate(r, schema, params) }) {
		return r.ID
	}
	return ""
}

// preflight reads the new object's key into s.Look, and blocks if something is there (S5).
func (t *task) preflight(ctx context.Context, s *decide.Subject) ending {
	probe, err := t.refresh(ctx, nil, s.AsNew)
	if err != nil {
		return failed(err)
	}
	s.Look = probe.Look
	switch {
	case probe.Look.Err != nil:
		return failed(words.RunReadBeforeCreate.With(probe.Look.Err))
	case probe.Look.Obs != nil:
		physical := t.provider.Schema().Physical(probe.Look.Obs.Key)
		return ends(event.Blocked, words.RunNameTaken.With(physical))
	}
	return proceed
}

// newRecord returns the record that must be stored before a create is sent (S6).
func (t *task) newRecord(s *decide.Subject, gen int) *record.Record {
	schema := t.provider.Schema()
	r := &record.Record{
		Stack: t.stack, ID: t.planned.ID, Type: schema.Type, Gen: gen, Status: record.Creating, Origin: record.ByCreate,
		CreatedBy: t.lock.RunID,
	}
	s.Annotate(r)
	r.Throwaway = t.lock.Basis.Throwaway && t.atStart.MayBeThrowaway() // The plan may be from before another first deploy.
	r.Intent = t.newIntent(s)
	r.Intent.Replaces = t.deletedGen
	r.Intent.DeleteFirst = t.deletedGen > 0 || t.planned.NeedsRoom() // Then no rollback may take away the only object.
	if len(r.Intent.Key) > 0 {
		r.SetKey(schema, r.Intent.Key)
	} else {
		r.Claim = schema.ClaimNatural(t.stack.Scope, schema.Place(s.Desired))
	}
	return r
}

// newIntent returns a new create request with a new nonce and the result of the preceding read.
func (t *task) newIntent(s *decide.Subject) *record.Intent {
	schema := t.provider.Schema()
	now := t.now().UTC()
	//seed:new-nonce
	in := &record.Intent{
		Nonce: random(16), RunID: t.lock.RunID, At: now, Params: t.env.Sealer.SealMap(s.Desired),
		Preflight: s.Look.Preflight(),
	}
	if s.Generated {
		in.Name = s.Name
	}
	if !s.Look.At.IsZero() {
		in.Offset = s.Look.At.Sub(now)
	}
	if schema.Addresses(s.Desired, t.env.Cloud.Machine(), t.planned.Key) {
		in.Key = t.planned.Key // The run keeps both its plan and its records, so they share the key.
	} else if key, ok := schema.KeyOf(s.Desired, t.env.Cloud.Machine()); ok {
		in.Key = key
	}
	t.setToken(in, s.Desired)
	return in
}

// setToken sets a new client token and the hash of the request, if the type takes tokens (S11).
func (t *task) setToken(in *record.Intent, params value.Map) {
	if t.provider.Schema().Tokened() {
		in.Token = random(16)
		in.Body = recovery.BodyOf(t.provider, t.env.Sealer, recovery.CreateOf(in, t.tags(in.Nonce), params))
	}
}

// send commits an attempt and the other changes in one transaction, sends the create, and commits the response. It
// retries a refusal that may be temporary.
func (t *task) send(ctx context.Context, s *decide.Subject, rec *record.Record, with ...change) ending {
	if t.mode != recovering { // A recovery has no template, and keeps what the first try has recorded.
		rec.PendingRollout = s.WorkAfterCreate(rec.Intent.Replaces > 0).ToRecord(s)
	}
	if end := t.share(ctx, s, rec, s.Look.Equal, with...); end != proceed {
		return end
	}
	retries := &retrier{t: t, rec: rec, due: t.now()}
	for {
		release, end := t.awaitTurn(rec)
		if end.ended() {
			return end
		}
		var created resource.Created
		var committed error
		err := t.journalAndSend(t.listening(ctx, rec), t.provider.Schema().CreateCall(s.Desired), func() (time.Time, bool) {
			rec.Contents = t.decisions.ContentsNow(rec, t.provider.Schema(), t.plannedItem)
			at := t.addAttempt(rec)
			//seed:record-create
			committed = t.journal.commit(ctx, append(with, change{rec: rec, step: record.StepCreating(rec.ID, rec.Gen)})...)
			return at, committed == nil
		}, func(ctx context.Context) (err error) {
			created, err = t.callCreate(ctx, s, rec)
			return err
		})
		release()
		if committed != nil {
			return t.commitFailed(committed)
		}
		with = nil // They are committed.
		t.acted = true
		if outcomeOf(err) != verdict.Rejected {
			t.attempts++
		}
		if outcomeOf(err) == verdict.Exists && len(created.Key) == 0 {
			if end := t.settleExists(ctx, s, rec, err); end != proceed {
				return end
			}
		}
		end, retry := t.recordAnswer(ctx, s, rec, created, err, retries)
		// The service accepted the create and then turned it down, so only a search can tell whether it left something.
		unsettled := end == proceed && len(created.Key) == 0 && resource.RefusalOf(err) != ""
		if unsettled {
			end, retry = t.settleRefusal(ctx, rec, err, retries)
		}
		if unsettled && retry {
			t.attempts--
			t.renewIntent(rec, s.Desired)
		}
		if retry && retries.awaitRetry(ctx, err) {
			continue
		}
		if !retry {
			end = t.settleConflict(ctx, s, rec, err, end)
		}
		if !rec.MadeNothing() {
			return end
		}
		return t.skipIfNotChanged(rec, err, end)
	}
}

// addAttempt appends a new attempt and returns its time.
func (t *task) addAttempt(rec *record.Record) time.Time {
	now := t.now().UTC()
	rec.Intent.Attempts = append(slices.Clone(rec.Intent.Attempts), record.Attempt{
		N: len(rec.Intent.Attempts) + 1, RunID: t.lock.RunID, SentAt: now, Outcome: verdict.Sent})
	rec.TouchedAt = now
	return now
}

// callCreate sends the create that the record has just stored.
func (t *task) callCreate(ctx context.Context, s *decide.Subject, rec *record.Record) (resource.Created, error) {
	t.phase("create", "", time.Time{})
	began := t.now()
	params, err := t.withSecrets(ctx, s.Desired)
	if err != nil {
		return resource.Created{}, err
	}
	t.createdWith = params
	c := recovery.AsFirstSent(t.provider, t.env.Sealer, rec.Intent, t.tags(rec.Intent.Nonce), s.Desired)
	c.Params = params
	c.RecordOnly = s.LeavesSetting()
	c.Spare = s.Spares(resource.WithCreate)
	c.Owed = rec.Lasting.Owed != ""
	//seed:token
	c.Accepted = t.onAccepted(ctx, rec)
	created, err := t.provider.Create(ctx, c)
	err = maskedError(err, t.maskSecrets)
	created.Incomplete = t.maskSecrets(created.Incomplete)
	if !c.RecordOnly {
		t.emitCall(t.provider.Schema().CreateCall(s.Desired), "", began, err)
	}
	return created, err
}

// tags returns the ownership tags for the task's object (S4).
func (t *task) tags(nonce string) resource.Tags {
	return recovery.Marks(t.stores[0], t.stack, t.planned.ID, nonce)
}
