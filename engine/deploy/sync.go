package deploy

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/crash"
	"reclaim/engine/diff"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// update sends the changes, waits until the object is ready, and records the new params.
func (t *task) update(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	if waits := value.OfMap(s.Desired).Waits(); len(waits) > 0 {
		return failed(words.RunMissingValue.With(waits))
	}
	rec, obs := s.Record, s.Look.Obs
	write, _, _ := plan.Sort(it.Fields)
	change := s.Change(obs, write)
	if len(write) > 0 {
		var err error
		if change.Desired, err = t.withSecrets(ctx, change.Desired); err != nil {
			return failed(err)
		}
	}
	calls, held, err := plan.SyncCalls(t.provider, change, it.Fields)
	if err != nil {
		return failed(err)
	}
	if len(calls) > 0 && value.OfMap(s.Desired).HasHash() {
		return ends(event.Done, words.RunFinishNeedsSecrets.With())
	}
	if end := t.addMembers(ctx, rec, s.Desired); end.ended() {
		return end
	}
	if len(calls) > 0 { // an earlier unfinished update may have been applied too (S31)
		rec.Pending = plan.JoinMembers(rec.Pending, t.env.Sealer.SealMap(s.Desired))
		was := rec.DependsOn
		t.oldDependencies, rec.DependsOn = &was, slices.Clone(was) // until the update ends, it may use old and new dependencies
		for _, d := range s.Refs {
			if !slices.Contains(rec.DependsOn, d) {
				rec.DependsOn = append(rec.DependsOn, d)
			}
		}
	}
	if end := t.runCalls(ctx, rec, calls); end != proceed {
		return end
	}
	t.dropMembers(rec, s.Desired)
	output, read, end := t.settle(ctx, s, len(calls) > 0)
	if end.ended() {
		return end
	}
	note := words.NotAwaited.With().String()
	if read != nil || !impatient(ctx, obs) {
		note = t.ignoredRemovals(ctx, s, it)
	}
	rec.Output = t.env.Sealer.SealMap(output)
	if rec.Identity.IsZero() {
		rec.Identity = obs.Identity // not every create returns it
	}
	params := t.recorded(s, it, held)
	unread := read == nil && creating(rec)
	rec.Filled = t.filled(rec, params, write, read)
	rec.Params, rec.Pending, rec.InFlight = params, nil, nil
	rec.DependsOn, rec.DeletionPolicy, rec.UpdateReplacePolicy = s.Refs, s.Policies[0], s.Policies[1]
	if rec.Incomplete != "" { // the update added any missing ownership tags
		rec.Incomplete, rec.Nonce = "", cmp.Or(s.Change(obs, nil).Own[resource.TagNonce], rec.Nonce)
	}
	rec.Status, rec.Intent = record.Created, rec.Intent.Settled()
	if end := t.save(uncancelled(ctx, rec.ID), rec, words.RunInSync.With().String()); end.ended() {
		return end
	}
	t.publish(s.Desired, output)
	if unread {
		t.recordFilled(ctx, rec, write)
	}
	return done(note)
}

// recorded returns the params to record. Fields that could not be written or removed keep their recorded values.
func (t *task) recorded(s *plan.Subject, it *plan.Item, held []string) value.Map {
	out := t.env.Sealer.SealMap(s.Desired)
	for _, name := range held {
		out = out.With(name, s.Record.Params[name])
	}
	for _, f := range it.Fields {
		top := f.Path.Top()
		stays := f.Verdict == diff.Unverified && f.By == diff.ByConfig && f.Path == value.Path(top) && !f.Desired.IsSet() && f.Observed.IsSet()
		if f.Verdict == diff.Blocked || stays {
			out = out.With(top, s.Record.Params[top])
		}
	}
	return out
}

// runCalls journals and sends the calls in order. The caller's next commit records the last answer.
func (t *task) runCalls(ctx context.Context, rec *record.Record, calls []resource.Call) ending {
	for _, c := range calls {
		if err := t.halt.stopped(); err != nil {
			return ending{event.Skipped, err.Error()}
		}
		if rec.Status == record.Created || rec.Status == record.Retired { // a retired one that is current again
			rec.Status = record.Updating
		}
		if end := t.runCall(ctx, rec, c); end != proceed {
			return end
		}
	}
	return proceed
}

func (t *task) runCall(ctx context.Context, rec *record.Record, c resource.Call) ending {
	retries := &retrier{t: t, rec: rec, changed: rec.TouchedAt}
	for {
		release, end := t.turn(rec)
		if end.ended() {
			return end
		}
		err := t.journaledCall(ctx, c.Name, func() (time.Time, bool) {
			end = t.announce(ctx, rec, c.Name)
			return rec.TouchedAt, !end.ended()
		}, func(ctx context.Context) error { return t.sendCall(ctx, c) })
		release()
		if end.ended() {
			return end
		}
		if err == nil {
			rec.InFlight, t.oldDependencies = nil, nil
			for _, d := range rec.DependsOn {
				t.used.Store(d, t.env.Clock.Now())
			}
			return proceed
		}
		if resource.Is(err, resource.NeedsReplacement) && len(t.fixed) == 0 {
			return t.replaceInstead(ctx, rec, c)
		}
		if !resource.DefinitelyNotExecuted(err) {
			//seed:unanswered-call
			return failed(words.RunUnanswered.With(err))
		}
		rec.InFlight = nil
		if end := retries.await(ctx, err); end.ended() {
			if t.oldDependencies != nil {
				rec.DependsOn = *t.oldDependencies
			}
			if werr := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepCall(rec.ID, c.Name, "rejected"), err.Error()); werr != nil {
				return t.commitFailed(werr)
			}
			return end
		}
	}
}

// replaceInstead records that the service refused an update in place. The replacement needs its own approval.
func (t *task) replaceInstead(ctx context.Context, rec *record.Record, c resource.Call) ending {
	rec.InFlight = nil
	if t.oldDependencies != nil {
		rec.DependsOn, t.oldDependencies = *t.oldDependencies, nil
	}
	for _, p := range c.Params {
		t.fixed = append(t.fixed, value.Path(p))
	}
	if err := t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepCall(rec.ID, c.Name, "rejected"), string(resource.NeedsReplacement)); err != nil {
		return t.commitFailed(err)
	}
	return replan
}

// sendCall makes one journaled call.
func (t *task) sendCall(ctx context.Context, c resource.Call) error {
	t.phase("sync", strings.TrimSpace(c.Name+" "+c.Detail), time.Time{})
	began := t.env.Clock.Now()
	err := c.Run(ctx)
	t.emitCall(c.Name, c.Detail, began, err)
	return err
}

// announce journals a call. The same transaction checks the lock (S33).
func (t *task) announce(ctx context.Context, rec *record.Record, call string) ending {
	now := t.env.Clock.Now().UTC()
	rec.TouchedAt = now
	rec.InFlight = &record.InFlight{Call: call, Execution: t.hold.Execution, SentAt: now, Deadline: crash.Scale(t.provider.Schema().Deadlines.Call)}
	if err := t.journal.put(ctx, rec, record.StepCall(rec.ID, call, "before"), ""); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return proceed
}

// settle waits until the object is ready. It returns the outputs, and the read after the last call if there was one.
func (t *task) settle(ctx context.Context, s *plan.Subject, changed bool) (value.Map, *resource.Observation, ending) {
	schema, rec := t.provider.Schema(), s.Record
	switch {
	case !changed && (!schema.Settles || s.Look.Obs.Ready):
		return s.Look.Obs.Output, s.Look.Obs, proceed
	case !schema.Settles && !outputsMove(schema), impatient(ctx, s.Look.Obs):
		return s.Look.Obs.Output, nil, proceed
	}
	obs, end := t.ready(ctx, rec)
	if end.ended() {
		return nil, nil, end
	}
	return schema.Conceal(obs.Output, s.Desired, rec.Params), obs, proceed
}

// outputsMove reports whether an update can change an output of the type.
func outputsMove(schema *resource.Schema) bool {
	return slices.ContainsFunc(schema.Outputs, func(o resource.Output) bool { return len(o.Follows) > 0 })
}

// ready reads until the object is Ready or has failed, and returns that read.
func (t *task) ready(ctx context.Context, rec *record.Record) (*resource.Observation, ending) {
	deadline := t.env.Clock.Now().Add(crash.Scale(t.provider.Schema().Deadlines.Settle))
	for n := 1; ; n++ {
		l := t.read(resource.Briefly(ctx), rec.Key)
		if l.Err == nil && l.Obs != nil && l.Obs.Ready {
			return l.Obs, proceed
		}
		//seed:final-state
		if l.Obs != nil && l.Obs.Failed {
			return l.Obs, failed(plan.GaveUp(rec.ID, l.Obs))
		}
		if !t.env.Clock.Now().Before(deadline) {
			return nil, failed(words.RunNeverReady.With(notReady(l)))
		}
		t.phase("settle", notReady(l), deadline)
		if err := t.journal.put(ctx, rec, record.StepSettle(rec.ID, n), notReady(l)); err != nil {
			return nil, t.commitFailed(err)
		}
		if !t.poll(ctx, n) {
			return nil, ends(event.Skipped, words.RunStoppedUnready.With())
		}
	}
}

func (t *task) read(ctx context.Context, key resource.Key) (l plan.Look) {
	t.call(func() { l = plan.At(ctx, t.env.Cloud, t.provider, t.stack.Scope, key) })
	return l
}

func notReady(l plan.Look) string {
	switch {
	case l.Err != nil:
		return l.Err.Error()
	case l.Obs == nil:
		return words.RunNotVisible.With().String()
	default:
		return l.Obs.NotReady
	}
}

// replace creates the next generation, in the approved order.
func (t *task) replace(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	if it.Order == plan.DeleteFirst {
		return t.replaceDeleteFirst(ctx, s, it)
	}
	if waits := value.OfMap(s.Desired).Waits(); len(waits) > 0 {
		return failed(words.RunMissingValue.With(waits))
	}
	if end := t.awaitFreeKey(ctx, s); end.ended() {
		return end
	}
	old := s.Record
	_, over := t.siblings.lock(t.provider.Schema(), s.Desired)
	defer over()
	next, end := t.nextGeneration(ctx, s, it)
	if end.ended() {
		return end
	}
	old.Status = record.Retired
	if !plan.Keeps(old.UpdateReplacePolicy) { // either policy can keep the old one
		old.UpdateReplacePolicy = s.Policies[1]
	}
	next.Intent.Replaces = old.Gen
	why := words.RunReplaced.With(it.Gen, it.Cause).String()
	//seed:retire
	return t.send(ctx, s, next, append(t.dropVacated(next, old), change{rec: old, step: record.StepRetired(old.ID, old.Gen), why: why})...)
}

// awaitFreeKey waits until a late delete of an old generation can no longer hit the new object's key.
func (t *task) awaitFreeKey(ctx context.Context, s *plan.Subject) ending {
	schema := t.provider.Schema()
	claim := schema.ClaimNatural(t.stack.Scope, schema.Place(s.Desired))
	if key, ok := schema.KeyOf(s.Desired, t.env.Cloud.Machine()); ok {
		claim = schema.Claim(t.stack.Scope, key)
	}
	for _, old := range t.oldClaimants(claim, s.Record) {
		until := later(windowEnd(&old, schema), t.inFlightUntil(&old))
		if !until.After(t.env.Clock.Now()) {
			continue
		}
		t.phase("wait", words.RunOldNotGone.With(old.Gen).String(), until)
		if err := t.env.Clock.Sleep(ctx, until.Sub(t.env.Clock.Now())); err != nil {
			return ends(event.Skipped, words.RunStopped.With())
		}
	}
	return proceed
}

// dropVacated drops old generations that still claim the new key. A read has just found nothing there.
func (t *task) dropVacated(next, now *record.Record) []change {
	var out []change
	for _, old := range t.oldClaimants(next.Claim, now) {
		out = append(out, t.dropChange(&old, words.RunVacated.With(next.Gen).String()))
	}
	return out
}

// oldClaimants returns the replaced generations that have the claim.
func (t *task) oldClaimants(claim string, now *record.Record) []record.Record {
	return slices.DeleteFunc(t.journal.replacedGenerations(t.planned.ID), func(r record.Record) bool { return claim == "" || r.Claim != claim || r.Gen == now.Gen })
}

// nextGeneration checks that the new key is free (S5) and returns the new record. It updates s to the new name.
func (t *task) nextGeneration(ctx context.Context, s *plan.Subject, it *plan.Item) (*record.Record, ending) {
	if s.Generated && it.Name != "" {
		s.Name = it.Name
		s.Desired = s.Desired.With(t.provider.Schema().Name.Param, value.Of(it.Name))
	}
	if end := t.preflight(ctx, s); end.ended() {
		return nil, end
	}
	for _, c := range s.Look.Ours {
		known, err := s.Explained(ctx, t.planEnv(), &c.Observation)
		if err != nil {
			return nil, failed(err)
		}
		if !known {
			return nil, ends(event.Blocked, words.RunUnknownSuccessor.With(t.provider.Schema().Physical(c.Key), resource.TagResource))
		}
	}
	return t.newRecord(s, it.Gen), proceed
}

// replaceDeleteFirst deletes first. One transaction drops the old record and writes the new one (S22).
func (t *task) replaceDeleteFirst(ctx context.Context, s *plan.Subject, it *plan.Item) ending {
	old := s.Record
	visible := windowEnd(old, t.provider.Schema())
	if _, end := t.sendDelete(ctx, s); end.ended() {
		return end
	}
	if end := t.confirmGone(ctx, old, visible); end.ended() {
		return end
	}
	next, end := t.nextGeneration(ctx, s, it)
	if end.ended() {
		return end
	}
	next.Intent.DeleteFirst, next.Intent.Replaces = true, old.Gen
	return t.send(ctx, s, next, t.dropChange(old, words.RunDeletedFirst.With(it.Gen).String()))
}
