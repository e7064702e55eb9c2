package deploy

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/support/trace"
	"reclaim/engine/words"
)

// This file changes ownership tags without updating their objects (S4). Records work without the tags, so a failure
// is not stored, and the run reports all failures in one warning.

// writeTags journals and sends the calls that change an object's ownership tags. obs is the read that has checked the
// object's identity. The record keeps its status, because these calls leave nothing to finish after a kill.
func (t *task) writeTags(ctx context.Context, rec *record.Record, obs *resource.Observation, c resource.TagChange) error {
	if c.IsEmpty() {
		return nil
	}
	calls, err := resource.TagCalls(t.provider, obs, c)
	if err != nil {
		return err
	}
	if len(calls) == 0 {
		return words.TagsFixed.With()
	}
	for _, call := range calls {
		err = t.sendTagCall(ctx, rec, call)
		if err != nil {
			return err
		}
	}
	return nil
}

// sendTagCall journals and sends one call, and repeats it while the service throttles it or is busy (S40).
func (t *task) sendTagCall(ctx context.Context, rec *record.Record, c resource.Call) error {
	retries := &retrier{t: t, rec: rec}
	for {
		var commitErr error
		err := t.journalAndSend(ctx, c.Name, func() (time.Time, bool) {
			at := t.now()
			commitErr = t.journal.put(ctx, rec, record.StepCall(rec.ID, c.Name, "before"), "")
			return at, commitErr == nil
		}, func(ctx context.Context) error { return t.sendCall(ctx, rec, c) })
		if commitErr != nil {
			return commitErr
		}
		t.acted = true
		isTransient := resource.Is(err, resource.Throttled) || resource.Is(err, resource.Busy)
		if !isTransient || !retries.shouldRetry(err) {
			return err
		}
		hasWaited := retries.awaitRetry(ctx, err)
		if !hasWaited {
			return err
		}
	}
}

// tryTags is like writeTags, but lets the task continue after a failure, unless the run was stopped.
func (t *task) tryTags(ctx context.Context, rec *record.Record, obs *resource.Observation, c resource.TagChange) ending {
	err := t.writeTags(ctx, rec, obs, c)
	switch {
	case err == nil, c.IsShownBy(obs.Owner):
	case ctx.Err() != nil, t.halt.stopped() != nil:
		return ends(event.Skipped, err)
	default:
		t.tagFailures.add(rec, c, err)
	}
	return proceed
}

// readForTags reads a record's object. It returns nil if the type has no tags, or if the object is gone or was replaced.
func (t *task) readForTags(ctx context.Context, rec *record.Record) (*resource.Observation, error) {
	if t.provider == nil || !t.provider.Schema().HasTags() {
		return nil, nil
	}
	look := t.read(ctx, rec.Key)
	if look.Obs == nil || rec.Identity.Differs(look.Obs.Identity) {
		return nil, look.Err
	}
	return look.Obs, nil
}

// taskFor returns a task for a record that no plan has an item for. Its provider is nil if the type is unsupported.
func (s *activeRun) taskFor(ctx context.Context, r *record.Record) (context.Context, *task) {
	t := &task{activeRun: s, planned: &plan.Item{ID: r.ID, Gen: r.Gen, Type: r.Type}}
	if p, supported := s.env.Cloud.Provider(r.Type); supported {
		t.provider = p
	}
	return crash.With(trace.WithResource(ctx, r.ID), r.ID), t
}

// eachRecord calls do in parallel with a copy of each record, until the run stops.
func (s *activeRun) eachRecord(ctx context.Context, do func(*task, context.Context, *record.Record)) error {
	records := slices.Clone(s.records.Records())
	schedule.Each(ctx, len(records), cap(s.slots), func(i int) {
		if s.halt.draining() == "" && s.halt.stopped() == nil {
			ctx, t := s.taskFor(ctx, &records[i])
			do(t, ctx, records[i].Clone())
		}
	})
	if s.halt.draining() != "" || ctx.Err() != nil {
		return errLetGoStopped
	}
	return s.halt.stopped()
}

// tagFailures collects the objects whose ownership tags a run could not change. It is safe for concurrent use.
type tagFailures struct {
	mu   sync.Mutex
	list []tagFailure
}

type tagFailure struct {
	id, physical string
	set          resource.Tags // empty if the tags were to be removed
	err          error
}

func (f *tagFailures) add(rec *record.Record, c resource.TagChange, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.list = append(f.list, tagFailure{id: rec.ID, physical: rec.Physical, set: c.Set, err: err})
}

// cause identifies why the tags were not changed. It leaves out AWS's message, which differs for each object.
func (f tagFailure) cause() string {
	if e, ok := errors.AsType[*resource.Error](f.err); ok {
		return words.Join(" ", e.Op, string(e.Kind), e.Code)
	}
	return f.err.Error()
}

// warnOfTags emits one warning for the objects that lack their tags, and one for those that have kept them. All tasks
// must have ended.
func (s *activeRun) warnOfTags() {
	all := s.tagFailures.list
	slices.SortFunc(all, func(a, b tagFailure) int { return strings.Compare(a.id, b.id) })
	if unset := lists.Filter(all, func(f tagFailure) bool { return len(f.set) > 0 }); len(unset) > 0 {
		common := resource.TagStore + "=" + s.stores[0] + " and " + resource.TagStack + "=" + s.stack.String()
		s.out.emit(event.Warning{Text: words.TagsNotSet.With(listByCause(unset), common).String()})
	}
	if kept := lists.Filter(all, func(f tagFailure) bool { return len(f.set) == 0 }); len(kept) > 0 {
		s.out.emit(event.Warning{Text: words.TagsNotRemoved.With(listByCause(kept)).String()})
	}
}

// listByCause lists the objects, with one error for each group of objects that failed for the same cause.
func listByCause(failures []tagFailure) string {
	return strings.Join(lists.Map(lists.GroupBy(failures, tagFailure.cause), func(group []tagFailure) string {
		objects := strings.Join(lists.Map(group, tagFailure.describe), ", ")
		return objects + ": " + withoutPeriod{group[0].err}.Error()
	}), "; ")
}

// describe names the object, with the tags that only this object needs.
func (f tagFailure) describe() string {
	if len(f.set) == 0 {
		return f.id + " (" + f.physical + ")"
	}
	tags := resource.TagResource + "=" + resource.TagValueOf(f.id)
	if nonce := f.set[resource.TagNonce]; nonce != "" {
		tags += ", " + resource.TagNonce + "=" + nonce
	}
	return f.physical + " (" + tags + ")"
}
