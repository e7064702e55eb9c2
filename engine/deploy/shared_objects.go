package deploy

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Several resources can share one object (S81). For example, the SecurityGroupIngress resources One and Two both open
// port 22, and EC2 has one rule for both. The create of Two only records that rule (share). Removing One only drops its
// record (leaveToSharers), and the last "sharer" revokes the rule. The store lets one record claim a key, so the first
// record has the claim, and hands it on within its stack when it goes.
//
// Other stacks run under other locks. If two stacks each left the rule to the other, the port would stay open. So a run
// first commits that it is leaving, and then reads the other stacks' records again. Of two that leave at once, at least
// one sees that the other does too.
//
// The last three functions handle a rule that moves from a group's inline list to a resource of its own, its
// "successor".

// awaitSharers waits until no other task is starting or ending its share of an object. Two tasks that ended their
// shares at once would each leave the object to the other.
func (t *task) awaitSharers(physical string) (release func()) {
	lock := t.turns.of("shared " + physical)
	lock.take()
	return lock.release
}

// awaitTurnToLeave calls awaitSharers for the whole of a removal, so that the task reads its record only after any
// claim has been passed to it.
func (t *task) awaitTurnToLeave() (release func()) {
	if t.wanted != nil || t.provider.Schema().Sharing == nil {
		return func() {}
	}
	rec := t.record()
	if rec == nil {
		return func() {}
	}
	if list := decide.OutboundListOf(t.env.Cloud, rec); list.Group != "" { // The group's last rule must know that it is the last.
		releaseGroup := t.awaitSharers(list.Group)
		releaseRule := t.awaitSharers(rec.Physical)
		return func() {
			releaseRule()
			releaseGroup()
		}
	}
	return t.awaitSharers(rec.Physical)
}

// share records an existing object instead of sending a create, if another record already has that object. Otherwise it
// lets the create proceed.
func (t *task) share(ctx context.Context, s *decide.Subject, rec *record.Record, obs *resource.Observation, with ...change) ending {
	schema := t.provider.Schema()
	if obs == nil || schema.Sharing == nil {
		return proceed
	}
	defer t.awaitSharers(schema.Physical(obs.Key))()
	if err := s.RereadOthers(ctx); err != nil {
		return failed(err)
	}
	sharers := s.SharersOf(obs)
	if len(sharers) == 0 {
		return proceed
	}
	rec.SetKey(schema, obs.Key)
	free, err := t.mayClaim(ctx, rec.Claim, sharers, with)
	if err != nil {
		return failed(err)
	}
	if !free {
		rec.Claim = ""
	}
	nonce := obs.Owner[resource.TagNonce]
	madeByThisRun := func(r record.Record) bool {
		return r.CreatedBy == t.lock.RunID && slices.Contains(r.Nonces(), nonce)
	}
	if slices.ContainsFunc(sharers, madeByThisRun) { // It proves that to a rollback, in whichever order the records go (S24).
		rec.Nonce = nonce
	}
	rec.Origin = record.ByShare
	rec.Status = record.Created
	rec.Identity = obs.Identity
	rec.Params = rec.Intent.Params
	output := schema.Conceal(obs.Output, s.Desired)
	rec.Output = t.env.Sealer.SealMap(output)
	rec.Intent = rec.Intent.Settled()
	rec.AckedAt = t.now().UTC()
	rec.TouchedAt = rec.AckedAt // The object may be new, and the next read may miss it (S12).
	why := words.RunShares.With(s.Label(&sharers[0]))
	if end := t.save(uncancelled(ctx, rec.ID), rec, why.String(), with...); end.ended() {
		return end
	}
	if rec.Lasting.Owed != "" {
		t.acted = true
		return replan
	}
	t.publish(s.Desired, output)
	return ends(event.Done, why)
}

// mayClaim reports whether a claim is free once the changes are committed, and no unfinished create is going to need it.
func (t *task) mayClaim(ctx context.Context, claim string, sharers []record.Record, with []change) (bool, error) {
	if slices.ContainsFunc(sharers, func(r record.Record) bool { return r.Uncertain() }) {
		return false, nil
	}
	if slices.ContainsFunc(with, func(c change) bool { return c.drop && c.rec.Claim == claim }) {
		return true, nil
	}
	claimant, err := record.ClaimantIn(ctx, t.env.Store, claim)
	return claimant == nil, err
}

// announceLeaving reloads which other records share the subject's object. If only other stacks do, it commits that the
// record is being deleted and reloads them again.
func (t *task) announceLeaving(ctx context.Context, s *decide.Subject) ending {
	if t.provider.Schema().Sharing == nil {
		return proceed
	}
	if err := s.RereadOthers(ctx); err != nil {
		return failed(err)
	}
	if !t.allInOtherStacks(s.Sharers()) {
		return proceed
	}
	s.Record.Status = record.Deleting
	s.Record.DeleteRefused = false
	return t.commitLeaving(ctx, s)
}

// announceUnlisting is announceLeaving for the members that an update removes from a list. If the records that declare
// those members have changed meanwhile, the update is decided again.
func (t *task) announceUnlisting(ctx context.Context, s *decide.Subject) ending {
	dropped := s.DroppedMembers()
	if !slices.ContainsFunc(dropped, func(m plan.Member) bool { return t.allInOtherStacks(s.Keepers(m)) }) {
		return proceed
	}
	areKept := func() []bool { return lists.Map(dropped, func(m plan.Member) bool { return len(s.Keepers(m)) > 0 }) }
	decided := areKept()
	s.Record.Status = record.Updating
	s.Record.Pending = state.NextPending(s.Record, s.Desired, t.env.Sealer)
	if end := t.commitLeaving(ctx, s); end.ended() {
		return end
	}
	if !slices.Equal(decided, areKept()) {
		return replan
	}
	return proceed
}

// allInOtherStacks reports whether there are records, and all are of other stacks.
func (t *task) allInOtherStacks(records []record.Record) bool {
	return len(records) > 0 && !slices.ContainsFunc(records, func(r record.Record) bool { return r.Stack == t.stack })
}

// commitLeaving commits the subject's record, and only then reads the other stacks.
func (t *task) commitLeaving(ctx context.Context, s *decide.Subject) ending {
	if end := t.save(ctx, s.Record, words.RunLeaves.With().String()); end.ended() {
		return end
	}
	if err := s.RereadOthers(ctx); err != nil {
		return failed(err)
	}
	return proceed
}

// leaveToSharers drops a record instead of deleting its object, if other resources still share the object. Otherwise it
// lets the delete proceed.
func (t *task) leaveToSharers(ctx context.Context, s *decide.Subject) ending {
	if end := t.announceLeaving(ctx, s); end.ended() {
		return end
	}
	others := s.KeptFor()
	if len(others) == 0 {
		return proceed
	}
	rec := s.Record
	why := words.RunLeftToThem.With(strings.Join(others, ", "))
	changes := []change{{rec: rec, drop: true, tomb: t.lateCreateTombstone(rec), step: record.StepDropped(rec.ID), why: why.String()}}
	sharers := s.Sharers()
	// A run may write only the records of the stack whose lock it has.
	canInherit := func(r record.Record) bool { return r.Stack == rec.Stack && r.Type == rec.Type && !r.Uncertain() }
	i := slices.IndexFunc(sharers, canInherit)
	if i >= 0 && rec.Claim != "" {
		successor := &sharers[i]
		successor.Claim = rec.Claim
		changes = append(changes, change{rec: successor, step: record.StepPersist(successor.ID), why: why.String()})
	}
	if err := t.journal.commit(uncancelled(ctx, rec.ID), changes...); err != nil {
		return t.commitFailed(err)
	}
	t.acted = true
	return ends(event.Done, why)
}

// keepMembersForSuccessors returns an update item that does not remove the members which other items of the plan
// declare.
func (t *task) keepMembersForSuccessors(s *decide.Subject, it *plan.Item) *plan.Item {
	if t.deployment == nil {
		return it
	}
	holds := s.KeepForSuccessors(t.deployment.itemsOfCommand(s))
	t.postponeRevokes(s)
	if !holds && len(t.awaitedRules) == 0 {
		return it
	}
	return new(decide.Decide(s))
}

// awaitSuccessors remembers a finished update whose record has nothing pending except the members that it holds for other
// items. leaveToSuccessors releases them later.
func (t *task) awaitSuccessors(s *decide.Subject) {
	d := t.deployment
	d.mu.Lock()
	defer d.mu.Unlock()
	d.holders = append(d.holders, s)
}

// leaveToSuccessors removes the held members from the records of their lists, once other records declare them. A run that
// has stopped leaves this to the next run, so that a rollback can still drop the new record without closing its port.
func (d *deployment) leaveToSuccessors(ctx context.Context) {
	if d.halt.draining() != "" {
		return
	}
	for _, s := range d.holders {
		rec := d.records.Current(s.ID)
		if rec == nil || rec.Pending == nil || !s.SuccessorsHaveAll() {
			continue
		}
		rec.Pending = nil
		rec.Lasting.Owed = ""
		d.journal.putOrHalt(uncancelled(ctx, rec.ID), rec, record.StepPersist(rec.ID), words.RunInSync.With().String())
	}
}
