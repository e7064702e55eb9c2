package deploy

import (
	"context"
	"slices"
	"sync"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// A stopping run finishes each resource that it has begun to change, and leaves the others alone (S40). For example, a
// function that has its new handler name still gets its new code, although Lambda refuses that call for some seconds.

// isStopping reports whether the run starts no further changes. It notices an interrupt before watchDrain does.
func (s *activeRun) isStopping() bool {
	if s.interrupted() {
		s.halt.drain(whyInterrupted)
	}
	return s.halt.draining() != ""
}

// closesGap reports whether the stack lacks a resource until the task, or the successor that waits for it, is done.
func (t *task) closesGap() bool {
	return t.madeRoom || t.deletedGen > 0 || (t.deletesFirst && t.executed)
}

// hasBegun reports whether AWS has executed one of the task's calls, or something was deleted to make room for it.
func (t *task) hasBegun() bool { return t.executed || t.closesGap() }

// permitsLiveRoutes reports whether the task creates a permission for routes that the run has already put live (S61).
func (t *task) permitsLiveRoutes() bool {
	return t.planned.FollowsRoutes() && slices.ContainsFunc(t.planned.After, t.deployment.wasSent)
}

// mustFinish reports whether the task keeps waiting and retrying while the run stops. It does so even before an automatic
// rollback, because that rollback may skip the resource, or never start.
func (t *task) mustFinish() bool {
	return (t.hasBegun() || t.permitsLiveRoutes()) && t.halt.stopped() == nil
}

// temporary are the refusals that do not point to a mistake in the request.
var temporary = []resource.Kind{resource.Throttled, resource.Busy, resource.Cooldown}

// stopsInOrder reports whether the run starts nothing new, but may still finish what it has begun.
func (t *task) stopsInOrder() bool { return t.isStopping() && t.halt.stopped() == nil }

// mustFinishAfterAll reports whether a stopping run keeps retrying a call whose handler has failed. Only a read can tell
// whether that handler has left the resource half changed. A throttled handler is retried in any case, unless the user
// has interrupted the run, so that one failure does not cause a second.
func (t *task) mustFinishAfterAll(ctx context.Context, c resource.Call, refusal error) bool {
	isChangeInDoubt := t.failedMidway && !t.hasBegun()
	if !isChangeInDoubt || !t.stopsInOrder() || ctx.Err() != nil {
		return false
	}
	if slices.Contains(temporary, resource.KindOf(refusal)) && !t.interrupted() {
		return true
	}
	return c.MayBeHalfApplied == nil || c.MayBeHalfApplied(ctx)
}

// skipIfNotChanged returns the ending of a task that will not repeat a refused call. The task is skipped if it has
// changed nothing, and only the stop of the run prevents the retry. Otherwise the task ends with failure.
func (t *task) skipIfNotChanged(rec *record.Record, refusal error, failure ending) ending {
	isTemporary := slices.Contains(temporary, resource.KindOf(refusal))
	failsOnlyByStop := failure.result == event.Failed && isTemporary && t.stopsInOrder()
	mayHaveChanged := t.hasBegun() || t.failedMidway
	if !failsOnlyByStop || mayHaveChanged {
		return failure
	}
	t.refusedAll = rec.Ref()
	return ends(event.Skipped, words.RunNotStarted.With(words.Stopping(t.halt.draining())))
}

// refList collects generations. It is safe for concurrent use.
type refList struct {
	mu   sync.Mutex
	refs []record.Ref
}

func (l *refList) add(ref record.Ref) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refs = append(l.refs, ref)
}

func (l *refList) all() []record.Ref {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.refs)
}
