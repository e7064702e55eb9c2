package deploy

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// update sends the changes, waits until the object is ready, and records the new params.
func (t *task) update(ctx context.Context, s *decide.Subject, it *plan.Item) ending {
	if waits := value.OfMap(s.Desired).Waits(); len(waits) > 0 {
		return failed(words.RunMissingValue.With(waits))
	}
	rec, obs := s.Record, s.Look.Obs
	write, _, _ := decide.Sort(it.Fields)
	change := s.Change(obs, write)
	if len(write) > 0 {
		var err error
		if change.Desired, err = t.withSecrets(ctx, change.Desired); err != nil {
			return failed(err)
		}
	}
	calls, withheld, err := decide.SyncCalls(t.provider, change, it.Fields)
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
		rec.Pending = state.JoinMembers(rec.Pending, t.env.Sealer.SealMap(s.Desired))
		t.oldDependencies = new(rec.DependsOn)
		rec.DependsOn = union(rec.DependsOn, s.Refs) // until the update ends, it may use both
	}
	if end := t.runCalls(ctx, rec, calls); end != proceed {
		return end
	}
	t.dropMembers(rec, s.Desired)
	return t.finishUpdate(ctx, s, it, write, withheld, len(calls) > 0)
}

// finishUpdate waits until the object is ready and records it. withheld are the params that could not be written (S30).
func (t *task) finishUpdate(ctx context.Context, s *decide.Subject, it *plan.Item, write, withheld []string, sent bool) ending {
	rec, obs := s.Record, s.Look.Obs
	output, read, end := t.awaitResult(ctx, s, sent)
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
	params := t.recorded(s, it, withheld)
	unread := read == nil && creating(rec)
	rec.Filled = t.newBaseline(rec, params, write, read)
	rec.Params, rec.Pending, rec.InFlight = params, nil, nil
	s.Annotate(rec)
	if rec.Incomplete != "" { // the update added any missing ownership tags
		rec.Incomplete, rec.Nonce = "", cmp.Or(s.Change(obs, nil).Own[resource.TagNonce], rec.Nonce)
	}
	rec.Status, rec.Intent, rec.DeleteRefused = record.Created, rec.Intent.Settled(), false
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
func (t *task) recorded(s *decide.Subject, it *plan.Item, withheld []string) value.Map {
	out := t.env.Sealer.SealMap(s.Desired)
	for _, name := range withheld {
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

// union returns a copy of list with the items of more that it lacks.
func union[T comparable](list, more []T) []T {
	list = slices.Clone(list)
	for _, item := range more {
		if !slices.Contains(list, item) {
			list = append(list, item)
		}
	}
	return list
}

// ignoredRemovals reads the object after an update that removed properties, and says which of them AWS kept: some handlers report
// success and change nothing. It returns "" where all went.
func (t *task) ignoredRemovals(ctx context.Context, s *decide.Subject, it *plan.Item) string {
	schema := t.provider.Schema()
	removed := slices.DeleteFunc(slices.Clone(it.Fields), func(f diff.Field) bool {
		return f.Verdict != diff.Removed || !f.Observed.IsSet() || !schema.Param(f.Path.Top()).Loose
	})
	if len(removed) == 0 {
		return ""
	}
	obs := t.read(ctx, s.Record.Key).Obs
	var kept []string
	in := diff.Input{Schema: schema, Desired: s.Desired, Recorded: s.Record.Params, Observed: obs, Sealer: t.env.Sealer, Stored: true}
	for _, after := range diff.Compare(in).Fields {
		if slices.ContainsFunc(removed, func(before diff.Field) bool {
			return before.Path == after.Path && value.Equal(before.Observed, after.Observed)
		}) {
			kept = append(kept, string(after.Path))
		}
	}
	if len(kept) == 0 {
		return ""
	}
	note := words.RemovalIgnored.With(strings.Join(kept, ", ")).String()
	t.out.emit(event.Warning{ID: it.ID, Text: note})
	return note
}
