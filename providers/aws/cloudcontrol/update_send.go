package cloudcontrol

import (
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// A release edits a KMS key's description and its policy. The handler writes the description, and then KMS refuses the
// policy, because a new role is not visible yet. The same patch could never succeed again, since it tests for the old
// description, and "test failed" would replace KMS's reason. So a repeat is built from a new read (S86).

// patchSender sends one patch, as often as the engine retries it.
type patchSender struct {
	planned    *patch
	identifier string

	before      value.Map       // the read that the first failed patch was built from
	failure     *resource.Error // the handler's last failure, or nil
	corrections corrections
}

// send brings the patch up to date and sends it. If an emulator refuses its tests, it is sent again without them.
func (s *patchSender) send(ctx context.Context) error {
	b, err := s.refreshed(ctx)
	if err != nil {
		return s.withCause(err)
	}
	if len(b.steps) == 0 {
		return s.lastingFailure()
	}
	err = b.p.update(ctx, s.identifier, b.steps)
	if resource.Is(err, resource.Rejected) && strings.Contains(err.Error(), "Unsupported patch op: test") {
		untested := slices.DeleteFunc(slices.Clone(b.steps), func(s step) bool { return s.Op == "test" })
		err = b.p.update(ctx, s.identifier, untested)
	}
	refusal, ok := errors.AsType[*resource.Error](err)
	if !ok || refusal.Err == nil {
		return s.withCause(err)
	}
	return s.withStop(ctx, s.learn(b, refusal))
}

// learn notes what the next try must know about a refused patch, and returns the error for the engine.
func (s *patchSender) learn(b *patch, refusal *resource.Error) error {
	next, isCorrected := b.corrected(refusal)
	if isCorrected {
		s.corrections = next
		refusal = new(*refusal)
		refusal.Kind = resource.Rejected // The next try is another request, so this answer is no verdict on the edit.
		refusal.Final = false
	}
	err := wire.Conceal(b.explain(refusal), b.c.Desired)
	failedMidway := refusal.Refusal == resource.RefusedMidway
	if s.before == nil && (failedMidway || isCorrected) {
		s.before = b.c.Observed.Params
	}
	if failedMidway {
		s.failure = session.Typed(err)
	}
	if isCorrected || refusal.Kind == resource.NeedsReplacement {
		return err
	}
	return s.withCause(err)
}

// withStop adds to a handler's failure that the handler has stopped the object. For example, EC2's stops an instance to
// change its type, and does not start it again if EC2 refuses that type.
func (s *patchSender) withStop(ctx context.Context, failure error) error {
	b := s.planned
	wasRunning := hasStatus(b.p.schema, b.c.Observed.Output, "RUNNING")
	if !wasRunning || resource.RefusalOf(failure) != resource.RefusedMidway {
		return failure
	}
	now, err := b.p.Read(resource.AfterAccepted(ctx), b.c.Key)
	if err != nil || !hasStatus(b.p.schema, now.Output, "STOPPED", "STOPPING") {
		return failure
	}
	e := *session.Typed(failure)
	e.Err = words.LeftStopped.With(strings.TrimSuffix(e.Err.Error(), "."), b.p.schema.Physical(b.c.Key))
	return &e
}

// correctionsSoFar implements resource.Call.Corrections.
func (s *patchSender) correctionsSoFar() resource.Corrections {
	return resource.Corrections{Count: s.corrections.count, Removed: s.corrections.removed, Unrepeated: s.corrections.unrepeated}
}

// refreshed returns the patch to send now. A repeat after a failed handler or a correction, and a patch that follows
// another, are built from a new read. Any other patch only merges its shared lists again. No patch can test a list,
// and a retry may come minutes after the first read: what others added meanwhile must stay (S26).
func (s *patchSender) refreshed(ctx context.Context) (*patch, error) {
	b := s.planned
	isOutdated := b.followsAnother || s.failure != nil || s.corrections.count > 0
	shared := slices.DeleteFunc(slices.Clone(b.params), func(name string) bool { return !b.p.schema.Param(name).Shared })
	if len(shared) == 0 && !isOutdated {
		return b, nil
	}
	need := resource.NeedOf(ctx)
	need.IndexStatus = b.followsAnother
	now, err := b.p.Read(resource.Needing(ctx, need), b.c.Key)
	if err != nil {
		return nil, err
	}
	if now.Backfilling != "" { // DynamoDB fills one index at a time.
		return nil, session.NotSent(resource.Busy, "UpdateResource", now.NotReady)
	}
	c := b.c
	c.Observed = now
	if !isOutdated {
		c.Observed = new(*b.c.Observed)
		for _, name := range shared {
			c.Observed.Params = c.Observed.Params.With(name, now.Params[name])
		}
	}
	fresh := b.p.buildWith(c, s.corrections)
	fresh.expectValuesOf(s.before)
	return fresh, nil
}

// expectValuesOf makes the patch test for the values of an earlier read. The patch then fails, instead of overwriting
// what a colleague has changed since that read.
func (b *patch) expectValuesOf(read value.Map) {
	for i, s := range b.steps {
		if expected := value.OfMap(read).At(pathOfPointer(s.Path)); s.Op == "test" && expected.IsScalar() {
			b.steps[i].Value = expected.Plain()
		}
	}
}

// withCause returns the handler's failure instead of the error of a repeat that was rejected before its handler ran.
func (s *patchSender) withCause(err error) error {
	if s.failure != nil && resource.Is(err, resource.Rejected) && resource.DefinitelyNotExecuted(err) {
		return s.failure
	}
	return err
}

// lastingFailure returns the result of a patch that has nothing to send: nil, or the handler's failure as a final error.
// A read may show the values of a request that AWS has given up on, so only a successful request clears a failure (S88).
func (s *patchSender) lastingFailure() error {
	if s.failure == nil {
		return nil
	}
	final := *s.failure
	final.Final = true
	if final.Kind != resource.AccessDenied { // A throttled or busy call would be retried although it is final.
		final.Kind = resource.Rejected
	}
	return &final
}

// mayBeHalfApplied implements the function of that name in resource.Call.
func (s *patchSender) mayBeHalfApplied(ctx context.Context) bool {
	b := s.planned
	now, err := b.p.Read(ctx, b.c.Key)
	if err != nil {
		return true
	}
	return slices.ContainsFunc(b.c.Write, func(name string) bool {
		f := b.p.schema.Param(name)
		if f.WriteOnly { // No read shows the value, but a single edit cannot be half of the change.
			return len(b.c.Write) > 1
		}
		return !same(f, s.before[name], now.Params[name])
	})
}
