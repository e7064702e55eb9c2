package deploy

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// replace creates the next generation, in the approved order.
func (t *task) replace(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	if waits := value.OfMap(s.Desired).Waits(); len(waits) > 0 {
		return failed(words.RunMissingValue.With(waits))
	}
	if it.Order == plan.DeleteFirst {
		return t.replaceDeleteFirst(ctx, s, it)
	}
	if end := t.awaitFreeKey(ctx, s); end.ended() {
		return end
	}
	old := s.Record
	_, unlock := t.siblings.lock(t.provider.Schema(), s.Desired)
	defer unlock()
	next, end := t.nextGeneration(ctx, s, it)
	if end.ended() {
		return end
	}
	old.Status = record.Retired
	if !state.Keeps(old.UpdateReplacePolicy) { // either policy can keep the old one
		old.UpdateReplacePolicy = s.Policies.UpdateReplace
	}
	next.Intent.Replaces = old.Gen
	why := words.RunReplaced.With(it.Gen, it.Cause).String()
	//seed:retire
	return t.send(ctx, s, next, append(t.dropVacated(next, old), change{rec: old, step: record.StepRetired(old.ID, old.Gen), why: why})...)
}

// awaitFreeKey waits until a late delete of an old generation can no longer hit the new object's key.
func (t *task) awaitFreeKey(ctx context.Context, s *decide.Subject) ending {
	schema := t.provider.Schema()
	claim := schema.ClaimNatural(t.stack.Scope, schema.Place(s.Desired))
	if key, ok := schema.KeyOf(s.Desired, t.env.Cloud.Machine()); ok {
		claim = schema.Claim(t.stack.Scope, key)
	}
	for _, old := range t.oldClaimants(claim, s.Record) {
		until := later(windowEnd(&old, schema), t.inFlightUntil(&old))
		if end := t.sleepUntil(ctx, until, words.RunOldNotGone.With(old.Gen)); end.ended() {
			return end
		}
	}
	return proceed
}

// dropVacated drops old generations that still claim the new key. A read has just found nothing there.
func (t *task) dropVacated(next, current *record.Record) []change {
	var out []change
	for _, old := range t.oldClaimants(next.Claim, current) {
		out = append(out, t.dropChange(&old, words.RunVacated.With(next.Gen).String()))
	}
	return out
}

// oldClaimants returns the replaced generations that have the claim.
func (t *task) oldClaimants(claim string, current *record.Record) []record.Record {
	return slices.DeleteFunc(t.records.Replaced(t.planned.ID), func(r record.Record) bool {
		return claim == "" || r.Claim != claim || r.Gen == current.Gen
	})
}

// nextGeneration checks that the new key is free (S5) and returns the new record. It updates s to the new name.
func (t *task) nextGeneration(ctx context.Context, s *decide.Subject, it *plan.Item) (*record.Record, ending) {
	if s.Generated && it.Name != "" {
		s.Name = it.Name
		s.Desired = s.Desired.With(t.provider.Schema().Name.Param, value.Of(it.Name))
	}
	if end := t.preflight(ctx, s); end.ended() {
		return nil, end
	}
	for _, c := range s.Look.Ours {
		known, err := s.Explained(ctx, &c.Observation)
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
func (t *task) replaceDeleteFirst(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	old := s.Record
	visible := windowEnd(old, t.provider.Schema())
	if _, end := t.sendDelete(ctx, s); end.ended() {
		return end
	}
	if end := t.confirmGone(ctx, old, visible); end.ended() {
		return end
	}
	_, unlock := t.siblings.lock(t.provider.Schema(), s.Desired)
	defer unlock()
	next, end := t.nextGeneration(ctx, s, it)
	if end.ended() {
		return end
	}
	next.Intent.DeleteFirst, next.Intent.Replaces = true, old.Gen
	return t.send(ctx, s, next, t.dropChange(old, words.RunDeletedFirst.With(it.Gen).String()))
}

// replaceInstead records that the service refused an update in place. The replacement needs its own approval.
func (t *task) replaceInstead(ctx context.Context, rec *record.Record, c resource.Call) ending {
	for _, p := range c.Params {
		t.fixed = append(t.fixed, value.Path(p))
	}
	return cmp.Or(t.recordRejection(ctx, rec, c, string(resource.NeedsReplacement)), replan)
}

// removeReplaced removes the generation that a replacement of this run retired, as its policy says.
func (d *deployment) removeReplaced(ctx context.Context, it *plan.Item) {
	next, old := d.records.Current(it.ID), d.journal.retiredHere(it.ID)
	if old == nil || next == nil {
		return
	}
	p, ok := d.env.Cloud.Provider(old.Type)
	if !ok {
		return
	}
	if old.Custom != nil {
		d.moveUnchanged(ctx, old, next)
	}
	item := &plan.Item{ID: old.ID, Type: old.Type, Gen: old.Gen, Action: action.Delete, Removal: true, Physical: old.Physical,
		DependsOn: append(slices.Clone(d.users[it.ID]), it.ID)}
	t := &task{shared: d.shared, planned: item, provider: p, gen: old.Gen,
		allowed: []action.Kind{action.Delete, action.Retain}, auto: !d.req.Strict}
	for _, a := range d.approvals[it.ID] {
		t.grants = append(t.grants, a.Grants...)
	}
	switch waits := cmp.Or(d.failedDependency(item), d.journal.user(old.ID, old.Gen)); {
	//seed:dependents-moved
	case waits != "":
		d.addResult(item, t.end(ends(event.Skipped, words.RunOldStillUsed.With(waits))))
	case next.Status != record.Created:
		d.addResult(item, t.end(ends(event.Skipped, words.RunOldAwaitsNew.With())))
	default:
		d.addResult(item, t.reconcile(ctx))
	}
}
