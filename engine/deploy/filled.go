package deploy

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// newBaseline returns the record's new baseline. read is the object after the last call, or nil.
func (t *task) newBaseline(rec *record.Record, params value.Map, written []string, read *resource.Observation) diff.Filled {
	if creating(rec) && read != nil {
		return diff.FilledIn(t.provider.Schema(), params, read, t.env.Sealer).Except(t.env.Sealer, written)
	}
	// An interrupted update has written some params already.
	changed := slices.DeleteFunc(append(params.Keys(), rec.Params.Keys()...), func(name string) bool {
		return value.Equal(params[name], rec.Params[name])
	})
	return diff.Filled(rec.Filled).Except(t.env.Sealer, append(changed, written...))
}

// creating reports whether the record's own create is still being finished.
func creating(rec *record.Record) bool { return sentParams(rec) != nil && rec.Origin != record.ByAdopt }

// baselinePolls bounds the wait for a new object to show. Without a baseline, drift only judges less.
const baselinePolls = 5

// recordFilled reads a new object whose create needed no read, and records what the service filled in (S29).
func (t *task) recordFilled(ctx context.Context, rec *record.Record, written []string) {
	schema, sealer := t.provider.Schema(), t.env.Sealer
	if !diff.KeepsFilled(schema, sealer) {
		return
	}
	t.releaseDependents()
	l := t.read(ctx, rec.Key)
	for n := 0; l.Obs == nil && l.Err == nil && n < baselinePolls && t.poll(ctx, n); n++ {
		l = t.read(ctx, rec.Key)
	}
	if l.Obs == nil || rec.Identity.Differs(l.Obs.Identity) {
		return
	}
	rec.Filled = diff.FilledIn(schema, rec.Params, l.Obs, sealer).Except(sealer, written)
	t.save(uncancelled(ctx, rec.ID), rec, words.BaselineRecorded.With().String()) // a failed write halts the run
}
