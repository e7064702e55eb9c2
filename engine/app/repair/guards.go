package repair

import (
	"context"
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// "state forget" and "recover" have no plan, so they meet the guards under never here (S80).

// guardOfRemoval returns the key that can forbid removing one version of a resource. If another stays, that ends a replacement.
func guardOfRemoval(records []record.Record, id string, gen int) record.GuardKey {
	if slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == id && r.Gen != gen }) {
		return record.NeverReplace
	}
	return record.NeverDelete
}

// checkMayForget treats forgetting a record as a retain. An object that has not joined the stack yet, or is on its way out, has no guard.
func (rp *Repair) checkMayForget(ctx context.Context, f *Forgetting, records []record.Record) error {
	i := slices.IndexFunc(records, func(r record.Record) bool { return r.ID == f.ID && r.Gen == f.Gen })
	isRecord := i >= 0 && f.request.Unusable == "" && len(f.request.Tombstones) == 0
	if !isRecord || slices.Contains([]record.Status{record.Creating, record.Adopting, record.Deleting}, records[i].Status) {
		return nil
	}
	return rp.checkRepair(ctx, &records[i], records, guardOfRemoval(records, f.ID, f.Gen))
}

// checkMayDecide guards an object that is older than the unfinished create which has found it. After either answer, a new object
// takes its place, so both keys count.
func (rp *Repair) checkMayDecide(ctx context.Context, d record.Decision) error {
	deletes := d.Choice == action.Delete || d.Choice == action.Replace
	if !deletes || d.Verdict != verdict.OtherAttempt {
		return nil
	}
	found, err := rp.Records(ctx, d.Stack)
	i := slices.IndexFunc(found.Records, func(r record.Record) bool { return r.ID == d.ID && r.Gen == d.Gen })
	if i < 0 || err != nil {
		return err
	}
	return rp.checkRepair(ctx, &found.Records[i], found.Records, record.NeverDelete, record.NeverReplace)
}

// checkRepair refuses a repair that a guard under one of the keys forbids. One that reclaim.yaml has lifted does not count: the user
// names the resource anyway, and no deploy may be able to end well before the repair.
func (rp *Repair) checkRepair(ctx context.Context, r *record.Record, all []record.Record, keys ...record.GuardKey) error {
	given, err := rp.ListedGuards(r.Stack)
	if err != nil {
		return err
	}
	runs, err := rp.Runs(ctx, r.Stack)
	if err := record.SkipDamaged(err); err != nil { // A repair must work in a damaged store too (S18).
		return err
	}
	wanted, _ := given.Apply(record.StoredGuards(runs))
	table := record.Names(all)
	if guards := wanted.Under(keys...).Fitting(table)(r.ID, r.Type); len(guards) > 0 {
		return words.RepairForbidden.With(table.Typed(r.ID), plan.WhyForbidden(guards[0])).AsRefusal()
	}
	return nil
}
