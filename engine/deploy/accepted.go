package deploy

import (
	"context"
	"time"

	"reclaim/engine/crash"
	"reclaim/engine/event"
	"reclaim/engine/look"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/words"
)

// accepted records the request's ID as soon as the service gives it, so that a recovery can ask for its status.
func (t *task) accepted(ctx context.Context, rec *record.Record) func(string) {
	return func(name string) {
		//seed:request-name
		rec.Intent.Attempts[len(rec.Intent.Attempts)-1].Request = name
		_ = t.journal.put(uncancelled(ctx, rec.ID), rec, record.StepCreating(rec.ID, rec.Gen), "request "+name) // the journal halts the run
	}
}

// await polls a running request until it ends. A failed poll says nothing about the request.
func (t *task) await(ctx context.Context, name string) ending {
	from := look.From{Cloud: t.env.Cloud, Provider: t.provider, Scope: t.stack.Scope}
	until := t.env.Clock.Now().Add(crash.Scale(t.provider.Schema().Deadlines.Settle))
	status := words.RequestRunning.With(name).String()
	t.phase("wait", status, until)
	for pause := time.Second; ; pause = min(pause*3/2, 10*time.Second) {
		if t.env.Clock.Sleep(ctx, crash.Scale(pause)) != nil {
			return ends(event.Unsure, words.RunStoppedWaiting.With(status))
		}
		var r resource.Request
		var err error
		t.call(func() { r, err = from.Request(ctx, name) })
		if err == nil && r.State != resource.RequestRunning {
			return proceed
		}
		if !t.env.Clock.Now().Before(until) {
			return ends(event.Unsure, words.RunStillRunning.With(status))
		}
	}
}

// leaveHalfMade records a failed create that left an object. The next plan decides what to do with it.
func (t *task) leaveHalfMade(ctx context.Context, rec *record.Record, why string) ending {
	//seed:half-made-owner
	if l := t.read(ctx, rec.Key); l.Obs != nil && stillOurs(rec, l.Obs) {
		t.own(rec, l.Obs)
		rec.Params = t.env.Sealer.SealMap(plan.AsFound(rec.Intent, l.Obs))
		if end := t.save(uncancelled(ctx, rec.ID), rec, words.HalfMade.With(why).String()); end.ended() {
			return end
		}
	}
	return failed(words.HalfMadeKept.With(why, rec.ID))
}

// stillOurs reports whether a read shows the object that the create left, and not another one under its name.
func stillOurs(rec *record.Record, obs *resource.Observation) bool {
	if same, known := rec.Identity.Same(obs.Identity); known {
		return same
	}
	return obs.Owner[resource.TagNonce] == rec.Nonce
}
