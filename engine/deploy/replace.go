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

// This file runs a replacement. Each object of a resource is one generation, with its own record. For example, a role
// with a generated name gets another Path:
//   - replace commits generation 2 and "retires" generation 1 in one transaction, and then sends CreateRole.
//   - The role's dependents are updated.
//   - In the clean-up, removeReplaced deletes generation 1, unless something still uses it.
//
// If both roles would need the same name, replaceDeleteFirst deletes the old one first. A claim is the store's
// reservation of an object's key for one record.

// replace creates the next generation, in the approved order.
func (t *task) replace(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	if waits := value.OfMap(s.Desired).Waits(); len(waits) > 0 {
		return failed(t.whyMissing(waits))
	}
	if t.planned.Action != action.Replace {
		if err := t.deployment.withdrawOutputsOf(ctx, s.Record.Ref()); err != nil {
			return ends(event.Blocked, words.RunExportInUse.With(err))
		}
	}
	t.replaced = true
	t.refusedInPlace = nil // The refusal was the old object's.
	if it.ReclaimsRetained {
		return t.reclaimRetained(ctx, s, retire(s, it))
	}
	if it.ReturnsTo > 0 {
		return t.returnToEarlier(ctx, s, it)
	}
	if it.Order == plan.DeleteFirst {
		return t.replaceDeleteFirst(ctx, s, it)
	}
	if end := t.awaitFreeKey(ctx, s); end.ended() {
		return end
	}
	_, unlock := t.siblings.lock(t.provider.Schema(), s.Desired, t.env.Sealer)
	defer unlock()
	next, end := t.nextGeneration(ctx, s, it)
	if end.ended() {
		return end
	}
	old := s.Record
	next.Intent.Replaces = old.Gen
	//seed:retire
	return t.send(ctx, s, next, append(t.dropVacated(next, old), retire(s, it))...)
}

// retire returns the change that marks the current generation as replaced.
func retire(s *decide.Subject, it *plan.Item) change {
	old := s.Record
	old.Status = record.Retired
	if !state.Keeps(old.UpdateReplacePolicy) { // Either policy can keep the old one.
		old.UpdateReplacePolicy = it.PolicyReplace
	}
	return change{rec: old, step: record.StepRetired(old.ID, old.Gen), why: words.RunReplaced.With(it.Gen, it.Cause).String()}
}

// returnToEarlier makes a replaced generation current again, in one transaction and without a call (S23). Its record
// gets the next generation number, so that the newest generation is still the current one.
func (t *task) returnToEarlier(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	earlier := t.records.Generation(record.Ref{ID: it.ID, Gen: it.ReturnsTo})
	next := earlier.Clone()
	next.Gen = it.Gen
	next.Rev = 0
	next.Restore()
	why := words.RunReturned.With(it.Gen).String()
	return t.save(ctx, next, why, change{rec: earlier, drop: true, step: record.StepDropped(it.ID), why: why}, retire(s, it))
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

// dropVacated returns the changes that drop old generations which still claim the new key. A read has just found
// nothing at that key.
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
		hasClaim := claim != "" && r.Claim == claim
		mayArriveLate := r.Status == record.Creating
		return !hasClaim || mayArriveLate || r.Gen == current.Gen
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

// replaceDeleteFirst deletes the old object and then creates the new one. One transaction drops the old record and
// writes the new record (S22).
func (t *task) replaceDeleteFirst(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	old := s.Record
	if end := t.deleteFirst(ctx, s); end.ended() {
		return end
	}
	if len(s.KeptFor()) == 0 {
		t.deletedFirst = old.Physical
	}
	_, unlock := t.siblings.lock(t.provider.Schema(), s.Desired, t.env.Sealer)
	defer unlock()
	next, end := t.nextGeneration(ctx, s, it)
	if end.ended() {
		return end
	}
	next.Intent.DeleteFirst = true
	next.Intent.Replaces = old.Gen
	return t.send(ctx, s, next, t.dropChange(old, words.RunDeletedFirst.With(it.Gen).String()))
}

// deleteFirst deletes the object and waits until its successor can be created. It keeps the record.
func (t *task) deleteFirst(ctx context.Context, s *decide.Subject) ending {
	if end := t.announceLeaving(ctx, s); end.ended() {
		return end
	}
	if len(s.KeptFor()) > 0 { // The successor will share it too (S81).
		return proceed
	}
	t.deletesFirst = true
	visible := windowEnd(s.Record, t.provider.Schema())
	sent, end := t.sendDelete(ctx, s)
	if end.ended() {
		return end
	}
	return t.confirmGone(ctx, s, sent, visible)
}

// replaceInstead records that the service refused an update in place. The replacement needs its own approval.
func (t *task) replaceInstead(ctx context.Context, rec *record.Record, c resource.Call) ending {
	for _, p := range c.Params {
		t.refusedInPlace = append(t.refusedInPlace, value.Path(p))
	}
	return cmp.Or(t.recordRejection(ctx, rec, c, string(resource.NeedsReplacement)), replan)
}

// replacedBy returns the generation that an item has replaced and that is still recorded, or nil. If a saved plan runs
// again, an earlier run may have made the replacement. Other old generations have their own items.
func (d *deployment) replacedBy(it *plan.Item) *record.Record {
	if it.Removal {
		return nil
	}
	if old := d.journal.retiredHere(it.ID); old != nil || it.Action != action.Replace || !d.approved(it) {
		return old
	}
	for _, old := range d.records.Replaced(it.ID) {
		if old.Physical == it.Old && d.remover(old.Ref()) == it {
			return &old
		}
	}
	return nil
}

// oldVersionTask returns the task that removes the generation which an item replaces. The item's approvals cover that
// task.
func (d *deployment) oldVersionTask(it *plan.Item, old *record.Record) (*task, error) {
	removal := &plan.Item{ID: old.ID, Type: old.Type, Gen: old.Gen, Action: action.Delete, Removal: true, Physical: old.Physical,
		DependsOn: append(slices.Clone(d.users[it.ID]), it.ID), Never: it.Never.Under(record.NeverReplace), Lifted: it.Lifted.Under(record.NeverReplace),
		Status: old.Status, Marks: plan.Marks{LosesMembers: it.Marks.LosesMembers}}
	t, err := d.newTask(removal)
	t.mode = removingReplaced
	t.approvals = d.approvalsOf(it)
	t.undo = "" // In a rollback too, it goes as a replaced version.
	return t, err
}

// userOf returns the ID of a resource in the stack that still depends on a generation, or "" (S22).
func (d *deployment) userOf(version record.Ref) string {
	if users := d.awaitedUsers(version); len(users) > 0 {
		return users[0].ID
	}
	if it := d.remover(version); it != nil && it.Marks.IgnoresUses {
		return ""
	}
	for _, id := range d.users[version.ID] {
		if d.records.NamesReplaced(id, version) {
			return id
		}
	}
	return ""
}

// removeReplaced deletes or retains the generation that an item has replaced, according to its policy.
func (d *deployment) removeReplaced(ctx context.Context, it *plan.Item, old *record.Record) {
	t, err := d.oldVersionTask(it, old)
	next := d.records.Current(it.ID)
	switch waits := cmp.Or(d.userOf(old.Ref()), d.failedDependency(t.planned)); {
	case err != nil:
		d.addResult(t.planned, t.end(failed(err)))
	//seed:dependents-moved
	case waits != "":
		d.addResult(t.planned, t.end(ends(event.Skipped, words.RunOldStillUsed.With(waits))))
	case next == nil || next.Status != record.Created:
		d.addResult(t.planned, t.end(ends(event.Skipped, words.RunOldAwaitsNew.With())))
	case d.unfinished != "":
		d.addResult(t.planned, t.end(ends(event.Skipped, words.RunDeletesComeLast.With(d.unfinished))))
	case d.awaitedByPermission(it) != "":
		d.addResult(t.planned, t.end(ends(event.Skipped, words.RunDeletesComeLast.With(d.awaitedByPermission(it)))))
	default:
		d.removeUnlessKept(ctx, t, state.Keeps(it.PolicyReplace) || state.Keeps(old.UpdateReplacePolicy))
	}
}

// removeUnlessKept runs the task of a replaced generation, unless something still uses that generation.
func (d *deployment) removeUnlessKept(ctx context.Context, t *task, isRetained bool) {
	switch kept := d.keptForOther(t); {
	case kept.ended() && isRetained:
		d.addResult(t.planned, t.end(ends(kept.result, words.RetainedAfterwards.With(kept.why))))
	case kept.ended():
		d.addResult(t.planned, t.end(kept))
	default:
		d.addResult(t.planned, t.reconcile(ctx))
		d.rereadFilled(ctx, t)
	}
}
