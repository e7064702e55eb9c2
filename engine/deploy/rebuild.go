package deploy

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
)

// This file stores the result of "reclaim state rebuild", which follows the loss of a store. The survey has found the
// stack's objects by their tags. An HTTP API gets a record again. Its integration has no tags, and is "unproven", so it
// gets a tombstone, which keeps the next deploy from creating a second integration.

// Rebuild records all objects of a survey in one transaction. It sends nothing to the cloud (S59).
func Rebuild(ctx context.Context, env Env, sv *plan.Survey) (Outcome, error) {
	var items []event.Item
	for _, r := range sv.Records {
		items = append(items, event.Item{ID: r.ID, Gen: r.Gen, Type: r.Type, Physical: r.Physical, Action: record.VerbRebuild})
	}
	slices.SortFunc(items, func(a, b event.Item) int { return strings.Compare(a.ID, b.ID) })
	lock := env.newLock(sv.Stack, record.VerbRebuild)
	lock.Basis = sv.Basis
	lock.Basis.Parameters = env.Sealer.SealMap(sv.Basis.Parameters)
	outputs := plan.AppendOutputs([]plan.Output{}, sv.Outputs, env.Sealer)
	return runStoreChanges(ctx, env, lock, items, outputs, func(ctx context.Context, s *activeRun) ending {
		if err := s.env.Store.Write(ctx, s.journal.fence, func(tx record.Tx) error { return s.recordSurvey(tx, sv) }); err != nil {
			return s.writeFailed(err)
		}
		return done
	})
}

// dropLostTombstones drops the tombstones of a lost record that a take-over resolves, in the transaction that first writes
// the new record.
func dropLostTombstones(tx record.Tx, r *record.Record, step record.Step) error {
	if r.Rev > 0 || r.Status == record.Creating {
		return nil
	}
	tombstones, err := tx.Tombstones(r.Stack)
	for _, t := range tombstones {
		if t.LostAs(r.ID, r.Type) && (len(t.Key) == 0 || t.Key.Equal(r.Key)) {
			err = cmp.Or(err, tx.DropTombstone(t, step))
		}
	}
	return err
}

// recordSurvey writes the records, and for each unproven resource a tombstone that blocks its next create.
func (s *activeRun) recordSurvey(tx record.Tx, sv *plan.Survey) error {
	for _, r := range sv.Records {
		r.CreatedBy = s.lock.RunID
		r.Params = s.env.Sealer.SealMap(r.Params)
		if baseline, hasOne := sv.Baselines[r.ID]; hasOne {
			baseline.Recorded = r.Params
			baseline.Sealer = s.env.Sealer
			r.Echo = diff.FirstEcho(baseline)
		}
		if r.Echo != nil {
			r.Echo.IsOfRebuild = true
		}
		if err := tx.PutRecord(&r, s.step(record.StepPersist(r.ID), record.VerbRebuild)); err != nil {
			return err
		}
	}
	for _, c := range sv.Unproven {
		tomb := s.tombstone(&record.Record{ID: c.ID, Type: c.Type, Gen: max(1, s.records.LastGen(c.ID))}, record.WhyStoreLost, "")
		if err := tx.PutTombstone(*tomb, s.step(record.StepDropped(c.ID), string(tomb.Why))); err != nil {
			return err
		}
	}
	return nil
}
