package deploy

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"reclaim/engine/crash"
	"reclaim/engine/diff"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/verdict"
	"reclaim/engine/words"
)

// maxAttempts limits unanswered creates in one run. Refusals count against retryBudget instead.
const maxAttempts = 6

// create records a new create and sends it, or retries an unfinished one.
func (t *task) create(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	if waits := value.OfMap(s.Desired).Waits(); len(waits) > 0 {
		return failed(words.RunMissingValue.With(waits))
	}
	rec := s.Record
	first, end := t.siblings.lock(t.provider.Schema(), s.Desired)
	defer end()
	if plan.NeedsVerdict(rec, t.provider.Schema()) && s.Finding.Verdict != verdict.Gone {
		return t.retry(ctx, s)
	}
	if other := t.equalCreate(s.Desired); other != "" {
		return ends(event.Blocked, words.RunEqualSibling.With(other, t.line("recover", t.stack.String())))
	}
	if rec == nil {
		if !first { // the earlier read did not show the sibling
			if end := t.preflight(ctx, s); end.ended() {
				return end
			}
		}
		return t.send(ctx, s, t.newRecord(s, it.Gen), t.dropGone(s)...)
	}
	if t.acted && rec.CreatedBy == t.hold.Execution && !rec.AckedAt.IsZero() {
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

// equalCreate returns the ID of an unresolved create with equal params, or "" (S13).
func (t *task) equalCreate(desired value.Map) string {
	schema := t.provider.Schema()
	if !plan.Alike(schema) {
		return ""
	}
	params := t.env.Sealer.SealMap(desired)
	for _, r := range t.journal.find(func(r *record.Record) bool { return r.ID != t.planned.ID && plan.EqualCreate(r, schema, params) }) {
		return r.ID
	}
	return ""
}

// preflight reads the new object's key into s.Look, and blocks if something is there (S5).
func (t *task) preflight(ctx context.Context, s *plan.Subject) ending {
	look := *s
	look.Record, look.Adopt = nil, nil
	if err := t.refresh(ctx, &look); err != nil {
		return failed(err)
	}
	s.Look = look.Look
	switch {
	case look.Look.Err != nil:
		return failed(words.RunReadBeforeCreate.With(look.Look.Err))
	case look.Look.Obs != nil:
		physical := t.provider.Schema().Physical(look.Look.Obs.Key)
		return ends(event.Blocked, words.RunNameTaken.With(physical))
	}
	return proceed
}

// dropChange is the change that drops a record together with the start of its successor.
func (t *task) dropChange(rec *record.Record, why string) change {
	return change{rec: rec, drop: true, tomb: t.lateCreateTombstone(rec), step: record.StepPersist(rec.ID) + ":dropped", why: why}
}

// newRecord returns the record that must be stored before a create is sent (S6).
func (t *task) newRecord(s *plan.Subject, gen int) *record.Record {
	schema := t.provider.Schema()
	r := &record.Record{
		Stack: t.stack, ID: t.planned.ID, Type: schema.Type, Gen: gen, Status: record.Creating, Origin: record.ByCreate,
		DependsOn: s.Refs, DeletionPolicy: s.Policies[0], UpdateReplacePolicy: s.Policies[1], CreatedBy: t.hold.Execution,
	}
	r.Intent = t.newIntent(s)
	r.Key = r.Intent.Key
	if len(r.Key) > 0 {
		r.Physical, r.Claim = schema.Physical(r.Key), schema.Claim(t.stack.Scope, r.Key)
	} else {
		r.Claim = schema.ClaimNatural(t.stack.Scope, schema.Place(s.Desired))
	}
	return r
}

func (t *task) newIntent(s *plan.Subject) *record.Intent {
	schema := t.provider.Schema()
	now := t.env.Clock.Now().UTC()
	//seed:new-nonce
	in := &record.Intent{
		Nonce: random(16), Execution: t.hold.Execution, At: now, Params: t.env.Sealer.SealMap(s.Desired),
		Preflight: record.Preflight{At: s.Look.At, Absent: s.Look.Obs == nil, Existing: s.Look.Existing, Source: s.Look.Source},
	}
	if s.Generated {
		in.Name = s.Name
	}
	if !s.Look.At.IsZero() {
		in.Offset = s.Look.At.Sub(now)
	}
	if key, ok := schema.KeyOf(s.Desired, t.env.Cloud.Machine()); ok {
		in.Key = key
	}
	t.token(in, s.Desired)
	return in
}

// token sets a new client token and the hash of the request, if the type takes tokens (S11).
func (t *task) token(in *record.Intent, params value.Map) {
	if t.provider.Schema().Tokened() {
		in.Token = random(16)
		in.Body = recovery.BodyOf(t.provider, t.env.Sealer, recovery.CreateOf(in, t.tags(in.Nonce), params))
	}
}

func random(n int) string {
	b := make([]byte, n)
	rand.Read(b)
	return hex.EncodeToString(b)
}

// retry repeats a create. It reuses the intent only if that created nothing and the params are the same (S15).
func (t *task) retry(ctx context.Context, s *plan.Subject) ending {
	rec := s.Record
	if rec.Intent == nil {
		return ends(event.Blocked, words.RunNoRequest.With(t.line("recover", t.stack.String(), "--decide", rec.ID+"=let-go")))
	}
	if t.attempts >= maxAttempts {
		return ends(event.Unsure, words.RunTooManyTries.With(t.attempts, s.Finding.Summary))
	}
	if s.Finding.Verdict == verdict.Replayable {
		return t.replay(ctx, s)
	}
	if value.OfMap(s.Desired).HasHash() {
		return ends(event.Blocked, words.RunRetryNeedsSecrets.With())
	}
	// A used token always returns its first result (S11).
	same := s.Finding.Verdict == verdict.NotCreated && !t.provider.Schema().Tokened() &&
		value.DigestMap(rec.Intent.Params) == value.DigestMap(t.env.Sealer.SealMap(s.Desired))
	if !same {
		rec.Former = append(slices.Clone(rec.Former), *rec.Intent)
		if end := t.preflight(ctx, s); end.ended() {
			return end
		}
		if c := t.appeared(s.Finding, s.Look.Ours); c != "" {
			return ends(event.Unsure, words.RunAppeared.With(c, t.line("recover", t.stack.String())))
		}
		former := rec.Intent
		rec.Intent = t.newIntent(s)
		rec.Intent.DeleteFirst, rec.Intent.Replaces = former.DeleteFirst, former.Replaces
		if len(rec.Intent.Key) > 0 {
			rec.Key, rec.Physical = rec.Intent.Key, t.provider.Schema().Physical(rec.Intent.Key)
			rec.Claim = t.provider.Schema().Claim(t.stack.Scope, rec.Key)
		}
	}
	return t.send(ctx, s, rec)
}

// replay repeats the identical request, even if the template has changed: a new token could create a second object (S11).
func (t *task) replay(ctx context.Context, s *plan.Subject) ending {
	params, same := recovery.Identical(t.provider, t.env.Sealer, t.stores[0], s.Record, s.Desired)
	if !same {
		return ends(event.Unsure, words.TokenConflict.With())
	}
	first := *s
	first.Desired = params
	if end := t.send(ctx, &first, s.Record); end.result != event.Done {
		return end
	}
	return proceed
}

// appeared returns an object with our tags that the finding missed. The earlier request may have created it.
func (t *task) appeared(f *recovery.Finding, ours []resource.Candidate) string {
	for _, c := range ours {
		physical := t.provider.Schema().Physical(c.Key)
		if !slices.ContainsFunc(f.Candidates, func(judged recovery.Candidate) bool { return judged.Physical == physical }) {
			return physical
		}
	}
	return ""
}

// send commits an attempt and the other changes in one transaction, sends it, and commits the answer.
func (t *task) send(ctx context.Context, s *plan.Subject, rec *record.Record, with ...change) ending {
	retries := &retrier{t: t, rec: rec}
	for {
		release, end := t.turn(rec)
		if end.ended() {
			return end
		}
		var created resource.Created
		var committed error
		err := t.journaledCall(ctx, t.provider.Schema().CreateCall(), func() (time.Time, bool) {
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
		with, t.acted = nil, true
		if outcomeOf(err) != record.Refused {
			t.attempts++
		}
		end, retry := t.recordAnswer(ctx, s, rec, created, err, retries)
		if !retry || !retries.pause(ctx, err) {
			return end
		}
	}
}

// addAttempt appends a new attempt and returns its time.
func (t *task) addAttempt(rec *record.Record) time.Time {
	now := t.env.Clock.Now().UTC()
	rec.Intent.Attempts = append(slices.Clone(rec.Intent.Attempts), record.Attempt{
		N: len(rec.Intent.Attempts) + 1, Execution: t.hold.Execution, SentAt: now, Outcome: record.Sent})
	rec.TouchedAt = now
	return now
}

func (t *task) commitFailed(err error) ending {
	if c, ok := errors.AsType[*record.ClaimedError](err); ok {
		return ends(event.Blocked, words.RunNameShared.With(c))
	}
	if errors.Is(err, record.ErrConflict) {
		return ends(event.Stale, words.RunRecordChanged.With())
	}
	return ending{event.Skipped, err.Error()}
}

func (t *task) callCreate(ctx context.Context, s *plan.Subject, rec *record.Record) (resource.Created, error) {
	t.phase("create", "", time.Time{})
	began := t.env.Clock.Now()
	params, err := t.withSecrets(ctx, s.Desired)
	if err != nil {
		return resource.Created{}, err
	}
	c := recovery.CreateOf(rec.Intent, t.tags(rec.Intent.Nonce), params)
	//seed:token
	c.Accepted = t.accepted(ctx, rec)
	created, err := t.provider.Create(ctx, c)
	t.emitCall(t.provider.Schema().CreateCall(), "", began, err)
	return created, err
}

// tags are the ownership tags of S4.
func (t *task) tags(nonce string) resource.Tags {
	return recovery.Marks(t.stores[0], t.stack, t.planned.ID, nonce)
}

// emitCall emits the result of a changing call.
func (t *task) emitCall(call, detail string, began time.Time, err error) {
	t.drainExpired(err)
	c := event.Called{ID: t.planned.ID, Gen: t.planned.Gen, Call: call, Detail: detail, Outcome: "ok", Took: t.env.Clock.Now().Sub(began)}
	if err != nil {
		c.Outcome = string(resource.KindOf(err))
		if e, ok := errors.AsType[*resource.Error](err); ok {
			c.Code, c.RequestID = e.Code, e.RequestID
			c.Call = cmp.Or(e.Op, call)
		}
	}
	t.out.emit(c)
}

// drainExpired drains the run when its credentials ran out: every further call would be refused.
func (s *shared) drainExpired(err error) {
	if resource.Is(err, resource.Expired) {
		s.halt.drain(whyExpired)
	}
}

// recordAnswer commits an attempt's outcome, and reports whether to retry it.
func (t *task) recordAnswer(ctx context.Context, s *plan.Subject, rec *record.Record, created resource.Created, err error, retries *retrier) (end ending, retry bool) {
	if err == nil || created.Incomplete != "" && len(created.Key) > 0 {
		if key := orKey(created.Key, rec.Intent.Key); len(key) > 0 {
			created.Key = key
			return t.acknowledge(ctx, s, rec, created), false
		}
		err = &resource.Error{Kind: resource.Uncertain, Op: t.provider.Schema().CreateCall(), Executed: resource.Perhaps,
			Err: words.RunNoID.With()} // S8
	}
	last := &rec.Intent.Attempts[len(rec.Intent.Attempts)-1]
	last.Outcome, last.Message = outcomeOf(err), err.Error()
	if e, ok := errors.AsType[*resource.Error](err); ok {
		last.Code, last.RequestID = e.Code, e.RequestID
	}
	last.Spent = last.Request != "" && last.Outcome != record.Unsure || last.Outcome == record.Refused && resource.Is(err, resource.Rejected)
	detail := words.RunTry.With(last.N, last.Outcome, last.Code).String()
	if werr := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepCreating(rec.ID, rec.Gen), detail); werr != nil {
		return ending{event.Unsure, werr.Error()}, false
	}
	switch {
	case ctx.Err() != nil && last.Outcome == record.Unsure:
		return ends(event.Unsure, words.RunStoppedCreating.With()), false
	case last.Outcome != record.Refused:
		//seed:read-before-retry
		return proceed, false
	}
	end, retry = failed(err), retries.shouldRetry(err)
	if retry && last.Spent { // the same token would return the same error
		t.renew(rec, s.Desired)
	}
	return end, retry
}

// renew replaces an intent that is known to have created nothing.
func (t *task) renew(rec *record.Record, params value.Map) {
	rec.Former = append(slices.Clone(rec.Former), *rec.Intent)
	next := *rec.Intent
	next.Nonce, next.Attempts, next.At = random(16), nil, t.env.Clock.Now().UTC()
	t.token(&next, params)
	rec.Intent = &next
}

func orKey(a, b resource.Key) resource.Key {
	if len(a) > 0 {
		return a
	}
	return b
}

// outcomeOf classifies a create's error (S10).
func outcomeOf(err error) record.Outcome {
	switch {
	case resource.Is(err, resource.AlreadyExists):
		return record.Exists
	case resource.DefinitelyNotExecuted(err):
		return record.Refused
	default:
		//seed:unanswered-create
		return record.Unsure
	}
}

// acknowledge commits key, identity and output before any further call (S8).
func (t *task) acknowledge(ctx context.Context, s *plan.Subject, rec *record.Record, created resource.Created) ending {
	schema := t.provider.Schema()
	now := t.env.Clock.Now().UTC()
	rec.Key, rec.Identity, rec.Output = created.Key, created.Identity, t.env.Sealer.SealMap(created.Output)
	rec.Physical, rec.Claim = schema.Physical(rec.Key), schema.Claim(t.stack.Scope, rec.Key)
	rec.AckedAt, rec.TouchedAt, rec.Nonce = now, now, rec.Intent.Nonce
	rec.Intent.Attempts[len(rec.Intent.Attempts)-1].Outcome = record.Confirmed
	rec.Params = rec.Intent.Params.Without(created.Unsent...)
	rec.Status, rec.Pending = record.Acknowledged, rec.Intent.Params
	rec.Incomplete, rec.Running = created.Incomplete, created.Running
	//seed:acknowledge
	trusted := conclusive(schema, rec)
	applied := trusted && len(created.Unsent) == 0 && rec.Running == ""
	whole := applied && hasAllOutputs(schema, created.Output)
	if whole {
		rec.Status, rec.Pending, rec.Intent = record.Created, nil, rec.Intent.Settled()
	}
	if err := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepPersist(rec.ID), words.RunAccepted.With().String()); err != nil {
		t.keepEvidence(ctx, rec, err)
		return ends(event.Unsure, words.RunCreateNotRecorded.With(err))
	}
	switch {
	case rec.Running != "":
		t.publish(s.Desired, created.Output)
		return done(words.NotAwaited.With().String())
	case whole:
		t.publish(s.Desired, created.Output)
		t.recordFilled(ctx, rec, nil)
		return done("")
	case applied: // only a read for the other outputs is left
		t.publish(s.Desired, created.Output)
		t.releaseDependents()
	case trusted && !schema.Tokened() && created.Identity.UniqueID != "" && hasAllOutputs(schema, created.Output) && !outputsMove(schema):
		return t.sendRest(ctx, s, rec, created)
	case rec.Incomplete != "":
		return t.leaveHalfMade(ctx, rec, rec.Incomplete)
	case schema.Identity == resource.Upsert:
		return t.prove(ctx, rec)
	}
	return proceed
}

// conclusive reports whether the acknowledgement alone shows that the object is there, ours and ready.
func conclusive(schema *resource.Schema, rec *record.Record) bool {
	//seed:read-back
	if schema.Serial.ReadBack {
		return false
	}
	replayed := rec.Intent.Token != "" && len(rec.Intent.Attempts) > 1 // the object may be gone since
	return rec.Incomplete == "" && !replayed && schema.Identity != resource.Upsert && !schema.Settles
}

// sendRest writes the params that the create could not carry. The acknowledgement said all that a read would (S45).
func (t *task) sendRest(ctx context.Context, s *plan.Subject, rec *record.Record, created resource.Created) ending {
	params, err := t.withSecrets(ctx, s.Desired)
	if err != nil {
		return failed(err)
	}
	fresh := &resource.Observation{Key: rec.Key, Identity: rec.Identity, Params: params.Without(created.Unsent...), Output: created.Output}
	calls, err := t.provider.Sync(resource.Change{Key: rec.Key, Desired: params, Recorded: rec.Params, Observed: fresh, Write: created.Unsent})
	if err != nil {
		return failed(err)
	}
	if end := t.runCalls(ctx, rec, calls); end != proceed {
		return end
	}
	rec.Params, rec.Pending = rec.Pending, nil
	rec.DependsOn, rec.DeletionPolicy, rec.UpdateReplacePolicy = s.Refs, s.Policies[0], s.Policies[1]
	rec.Status, rec.Intent = record.Created, rec.Intent.Settled()
	if end := t.save(uncancelled(ctx, rec.ID), rec, words.RunInSync.With().String()); end.ended() {
		return end
	}
	t.publish(s.Desired, created.Output)
	t.recordFilled(ctx, rec, created.Unsent)
	return done("")
}

// reuse lets the next round decide on a read that has just found the object.
func (t *task) reuse(obs *resource.Observation) {
	t.lastRead = &plan.Prefetched{Key: obs.Key, Began: t.env.Clock.Now(), Look: plan.Look{Obs: obs, At: obs.ServedAt, Machine: t.env.Cloud.Machine()}}
}

// prove polls after an upsert until a read shows our nonce or, without tags, our params (S9). Otherwise recovery judges it.
func (t *task) prove(ctx context.Context, rec *record.Record) ending {
	schema := t.provider.Schema()
	for n := 0; ; n++ {
		l := t.read(ctx, rec.Key)
		if l.Err != nil && !resource.Is(l.Err, resource.NotReady) {
			return proceed
		}
		if l.Obs != nil && !schema.Untagged(l.Obs) {
			if !t.shown(schema, rec, l.Obs) {
				return proceed
			}
			rec.Identity, rec.Status = l.Obs.Identity, record.Updating
			t.reuse(l.Obs)
			return t.save(ctx, rec, words.RunVerified.With().String())
		}
		until := rec.TouchedAt.Add(crash.Scale(schema.Window))
		if !t.env.Clock.Now().Before(until) {
			return proceed
		}
		t.phase("wait", words.RunNotVisible.With().String(), until)
		if !t.poll(ctx, n) {
			return ends(event.Unsure, words.RunStoppedUnverified.With())
		}
	}
}

func (t *task) shown(schema *resource.Schema, rec *record.Record, obs *resource.Observation) bool {
	if schema.Taggable() {
		return obs.Owner[resource.TagNonce] == rec.Intent.Nonce
	}
	equal, _ := diff.EqualParams(schema, rec.Intent.Params, obs.Params, obs.Gaps, t.env.Sealer)
	return equal && rec.Intent.Preflight.Absent
}

// hasAllOutputs reports whether a create returned every output.
func hasAllOutputs(s *resource.Schema, output value.Map) bool {
	return !slices.ContainsFunc(s.Outputs, func(o resource.Output) bool { return !output[o.Name].IsSet() })
}

// keepEvidence saves an acknowledgement that could not be committed: as evidence (S34), or for the emergency file (S36).
func (t *task) keepEvidence(ctx context.Context, rec *record.Record, why error) {
	e := record.Evidence{At: t.env.Clock.Now().UTC(), Stack: t.stack, ID: rec.ID, Type: rec.Type, Gen: rec.Gen, Nonce: rec.Intent.Nonce,
		Key: rec.Key, Identity: rec.Identity, Execution: t.hold.Execution, Epoch: t.hold.Epoch, Source: "stale holder"}
	//seed:late-evidence
	if errors.Is(why, record.ErrStale) && t.env.Store.AddEvidence(uncancelled(ctx, rec.ID), e) == nil {
		return
	}
	//seed:emergency
	t.halt.keepLost(e)
}

// reclaim records an object that the evidence shows to be ours (S16).
func (t *task) reclaim(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	if s.Finding == nil {
		return t.reclaimByTags(ctx, s, it)
	}
	c := chosen(s.Finding)
	if c == nil {
		return ending{event.Unsure, s.Finding.Summary}
	}
	if s.Finding.Verdict == verdict.Adopting {
		return t.adoptObject(ctx, s.Record, c.Observation)
	}
	rec, begun := s.Record, t.acted
	t.own(rec, c.Observation)
	if s.Finding.Verdict == verdict.Presumed || s.Finding.Verdict == verdict.HalfMade || s.Finding.Row == "6" {
		rec.Origin = record.Presumed
	}
	rec.AckedAt = t.env.Clock.Now().UTC()
	rec.Pending = sentParams(rec)
	why := words.RunReclaimed.With(words.Verdict(string(s.Finding.Verdict))).String()
	if rec.Incomplete = s.Finding.Incomplete; rec.Incomplete == "" {
		if t.recovers && t.provider.Schema().KeyByParams() { // a search may show less than a read
			t.reuse(c.Observation)
		}
		return t.save(ctx, rec, why)
	}
	rec.Params = t.env.Sealer.SealMap(plan.AsFound(rec.Intent, c.Observation))
	switch end := t.save(ctx, rec, why); {
	case end.ended():
		return end
	case begun: // no plan has shown how to finish it
		return failed(words.HalfMadeKept.With(rec.Incomplete, rec.ID))
	case t.follows != nil:
		return ends(event.Done, words.HalfMadeKept.With(rec.Incomplete, rec.ID))
	}
	return proceed
}

// reclaimByTags records an object that carries our tags and has no record (S5).
func (t *task) reclaimByTags(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	rec := t.found(s, it, unrecorded(s))
	rec.Origin, rec.Status = record.ByCreate, record.Updating
	return t.save(ctx, rec, words.RunReclaimedByTags.With().String(), t.dropGone(s)...)
}

// unrecorded is the object that was found without a record, at its key or by its tags.
func unrecorded(s *plan.Subject) *resource.Observation {
	if len(s.Look.Ours) == 1 {
		return &s.Look.Ours[0].Observation
	}
	return s.Look.Obs
}

// dropGone drops the record whose object is gone, if another object replaces it.
func (t *task) dropGone(s *plan.Subject) []change {
	if s.Elsewhere != nil {
		return []change{t.leaving(s.Elsewhere)}
	}
	if s.Gone == nil {
		return nil
	}
	return []change{t.dropChange(s.Gone, words.RunGoneSince.With().String())}
}

// takeOver adopts an object that the user named. It gets ownership tags but no nonce (S4).
func (t *task) takeOver(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	if s.Finding != nil {
		c := chosen(s.Finding)
		if c == nil {
			return ending{event.Unsure, s.Finding.Summary}
		}
		return t.adoptObject(ctx, s.Record, c.Observation)
	}
	if s.Record == nil {
		obs := unrecorded(s)
		return t.adoptObject(ctx, t.found(s, it, obs), obs, t.dropGone(s)...)
	}
	return t.adoptObject(ctx, s.Record, s.Look.Obs)
}

// found returns a new record for an existing object.
func (t *task) found(s *plan.Subject, it *plan.Item, obs *resource.Observation) *record.Record {
	rec := &record.Record{Stack: t.stack, ID: it.ID, Type: it.Type, Gen: it.Gen, DependsOn: s.Refs,
		DeletionPolicy: s.Policies[0], UpdateReplacePolicy: s.Policies[1], CreatedBy: t.hold.Execution}
	t.own(rec, obs)
	return rec
}

// own points a record at an object.
func (t *task) own(rec *record.Record, obs *resource.Observation) {
	schema := t.provider.Schema()
	if p, ok := t.env.Cloud.Provider(rec.Type); ok {
		schema = p.Schema() // the template may name another type by now
	}
	rec.Key, rec.Identity, rec.Filled = obs.Key, obs.Identity, nil
	known := []value.Map{rec.Params, rec.Pending}
	if rec.Intent != nil {
		known = append(known, rec.Intent.Params)
	}
	rec.Output = t.env.Sealer.SealMap(schema.Conceal(obs.Output, known...))
	rec.Physical, rec.Claim = schema.Physical(obs.Key), schema.Claim(t.stack.Scope, obs.Key)
	rec.Nonce = obs.Owner[resource.TagNonce]
	rec.Status = record.Acknowledged
	if schema.Identity == resource.Upsert {
		rec.Status = record.Updating // so that it is not judged again
	}
}

// sentParams returns the params of a record's unfinished create, or nil.
func sentParams(rec *record.Record) value.Map {
	if rec.Intent == nil {
		return nil
	}
	return rec.Intent.Params
}

// adoptObject writes the adopting record, then the tags, then hands over to the ordinary diff.
func (t *task) adoptObject(ctx context.Context, rec *record.Record, obs *resource.Observation, with ...change) ending {
	t.own(rec, obs)
	rec.Status, rec.Origin, rec.Nonce, rec.InFlight = record.Adopting, record.ByAdopt, "", nil
	rec.Params = nil // none of the adopted object's members is ours (S26)
	if end := t.save(ctx, rec, words.RunTakingOver.With().String(), with...); end.ended() {
		return end
	}
	mark := resource.Change{Key: obs.Key, Desired: obs.Params, Observed: obs}
	if schema := t.provider.Schema(); schema.Tags == resource.TagList || schema.Tags == resource.TagMap {
		mark.Own = t.tags("")
	}
	calls, err := t.provider.Sync(mark)
	if err != nil {
		return failed(words.RunNotTagged.With(err))
	}
	if end := t.runCalls(ctx, rec, calls); end.ended() {
		return end
	}
	rec.Status, rec.Pending = record.Updating, nil
	return t.save(ctx, rec, words.RunTakenOver.With().String())
}

// save writes a record and the other changes in one transaction.
func (t *task) save(ctx context.Context, rec *record.Record, why string, with ...change) ending {
	if err := t.journal.commit(ctx, append(with, change{rec: rec, step: record.StepPersist(rec.ID), why: why})...); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return proceed
}

// chosen returns the finding's only remaining candidate, or nil.
func chosen(f *recovery.Finding) *recovery.Candidate {
	if len(f.Candidates) != 1 || f.Candidates[0].Observation == nil {
		return nil
	}
	return &f.Candidates[0]
}
