package deploy

import (
	"context"
	"slices"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// This file makes a task's reads. A run does not trust its plan's read, so each round of a task calls observe, which
// builds the same input as a plan would and passes it to decide.Observe. runState adds what only a run knows, such as
// the user's approvals, or that AWS has just refused an update in place.

// observe resolves the desired params and reads the object.
func (t *task) observe(ctx context.Context) (*decide.Subject, error) {
	rec := t.record()
	request := decide.Request{ID: t.planned.ID, Gen: t.gen, Provider: t.provider, Run: t.runState(), Prefetched: t.lastRead}
	t.lastRead = nil
	if t.undo != "" {
		request.Rollback = &decide.Rollback{RunID: t.undo}
	}
	if t.wanted != nil {
		resolved, err := t.wanted.resolve(ctx, rec)
		if err != nil {
			return nil, err
		}
		t.stackSecrets.add(resolved.Desired)
		t.env.Mask.AddRead(t.planned.Type, resolved.Desired, resolved.Desired)
		if resolved.Generated && t.newName == "" { // This is for a replacement that the plan could not foresee.
			t.newName = decide.NewName(t.stack.Name, t.planned.ID, t.provider.Schema().Name.For(resolved.Desired))
		}
		request.Goal = &decide.Goal{Resolved: resolved, NewName: t.newName, Adopt: t.adopt, Attributes: t.known.Attribute}
		request.Goal.WasLive = t.planned.WasLive
		request.Goal.Reinstates = t.planned.Reinstates
		request.Goal.Reclaims = t.planned.Action == action.Reclaim
	}
	t.phase("look", "", time.Time{})
	s, err := t.refresh(ctx, rec, func() decide.Input {
		in := t.decisions.NewInput(request)
		request.Prefetched = nil // Another try needs a new read.
		return in
	})
	t.drainExpired(s.Look.Err)
	return s, err
}

// runState returns what this run knows of the resource beyond its plan.
func (t *task) runState() *decide.RunState {
	run := &decide.RunState{
		RunID:            t.lock.RunID,
		RefusedInPlace:   t.refusedInPlace,
		LeftLive:         t.refusedUndo.paths(),
		Managed:          t.planned.Managed,
		Overwrites:       overwrittenBy(t.planned),
		Creates:          t.planned.Action == action.Create || t.planned.Action == action.Replace,
		Publishes:        t.planned.MayCreate() && t.planned.Action != action.Wait && !t.keptPublication,
		ReplacesOutdated: t.planned.Marks.Publishes,
		CreatesAgain:     t.planned.MayCreateAgain(),
		MayRemake:        slices.Contains(t.approvals, plan.ApprovalDeleteFirst),
		ShownAsFailed:    t.planned.Incomplete != "" && !t.acted,
		ShownAsEmpty:     t.planned.Marks.IsEmpty,
		ChecksMembers:    t.checksMembers(),
		AcceptsFailure:   slices.Contains(t.approvals, plan.ApprovalReclaim),
		DeletesFirst:     t.inTheWay,
		Restores:         t.planned.Restores > 0,
		Retains:          t.planned.Action == action.Retain,
		Replaced:         t.deletesFirst && t.mode == removingReplaced,
	}
	if !t.replaced { // A return gives the record a new generation, so its number does not show that the return is done.
		run.ReturnsTo = t.planned.ReturnsTo
	}
	if t.planned.ReclaimsRetained && !t.acted {
		run.RetainedToReclaim = t.planned.Key
	}
	if t.planned.LetsGo() {
		run.LetGo = t.planned.Why
	}
	if t.deployment != nil {
		run.FoundGone = t.deployment.foundGone
	}
	if t.decision != nil {
		run.TypedID = t.decision.Entered
	}
	return run
}

// refresh reads the object of rec, which may be nil. It retries while reads show a deleted object (S44). It also
// retries a refused read within the visibility delay, because the object or its parent may be too new, or a sibling may
// have removed a role's policy during the read (S14). Each attempt builds its own input, because an input is large, and
// waiting tasks should not keep copies on their stacks.
func (t *task) refresh(ctx context.Context, rec *record.Record, input func() decide.Input) (s *decide.Subject, err error) {
	retries := &retrier{t: t, rec: rec}
	for n := 0; ; n++ {
		t.withSlot(func() { s, err = decide.Observe(ctx, input()) })
		t.maskRead(s.Look.Obs)
		mayCatchUp := resource.MayBeReadTooEarly(s.Look.Err) && retries.refusedFor() < crash.Scale(t.provider.Schema().Window)
		switch {
		case err != nil:
			return s, err
		//seed:await-deleted
		case s.DeleteLags:
			t.phase("wait", words.DeleteLags.With().String(), time.Time{})
			if !t.awaitLateRead(ctx, n) {
				return s, context.Canceled
			}
		case !mayCatchUp || !t.sleep(ctx, retries.nextPause(s.Look.Err)):
			return s, nil
		}
	}
}

// reuseRead stores a read that has just found the object, so that the next round does not read it again.
func (t *task) reuseRead(obs *resource.Observation) {
	t.lastRead = &decide.Prefetched{Key: obs.Key, Began: t.now(), Look: decide.Look{Obs: obs, At: obs.ServedAt, Machine: t.env.Cloud.Machine()}}
}

func (t *task) read(ctx context.Context, key resource.Key) (l decide.Look) {
	t.withSlot(func() { l = decide.At(ctx, t.env.Cloud, t.provider, t.stack.Scope, key) })
	t.pollErr = l.Err
	t.maskRead(l.Obs)
	return l
}

// maskRead tells the mask about live values, which a warning or an error may quote. obs may be nil.
func (t *task) maskRead(obs *resource.Observation) {
	if obs == nil || t.env.Mask == nil {
		return
	}
	declared := t.planned.Desired
	if rec := t.record(); rec != nil {
		declared = rec.Params
	}
	t.env.Mask.AddRead(t.planned.Type, obs.Params, declared)
}

func (t *task) reader() resource.Reader {
	return resource.Reader{Cloud: t.env.Cloud, Provider: t.provider, Scope: t.stack.Scope}
}
