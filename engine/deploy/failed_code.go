package deploy

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A release renames a function's handler, and Lambda refuses its code as too large, or accepts an image and fails it
// later. The old code lacks the new handler, so every request would fail until somebody rolls back. This file gives that
// code its configuration back (S98). All of it returns, because a handler, a layer and a wrapper only work together.
//
// The update still fails, and its record keeps the new values as pending. Start at takeBackIfCodeFailed.

// newCode is what a task remembers of an update that sends code.
type newCode struct {
	before     value.Map // the params that belong with the old code; nil unless the task sends code
	configured value.Map // the params that AWS has got since, with their secrets
	isAccepted bool
}

func sendsCode(c resource.Call) bool { return c.Promised != nil }

// watchNewCode returns an update's calls. If they send code, they note what AWS has executed ahead of it.
func (t *task) watchNewCode(s *decide.Subject, u preparedUpdate) []resource.Call {
	if !t.runsOwnCode() || !slices.ContainsFunc(u.calls, sendsCode) {
		return u.calls
	}
	code := &t.newCode
	if code.before == nil { // A later round reads what this one has written.
		code.before = s.ParamsOfLiveCode()
		code.configured = s.Look.Obs.Params
	}
	return lists.Map(u.calls, func(c resource.Call) resource.Call {
		run := c.Run
		c.Run = func(ctx context.Context) error {
			err := run(ctx)
			if err == nil {
				code.noteExecuted(c, u.resolved)
			}
			if blamed, refusal := t.kept.blamedBy(err); len(blamed) > 0 && sendsCode(c) {
				refusal.Final = true // No retry can help while those are kept.
			}
			return err
		}
		return c
	})
}

func (n *newCode) noteExecuted(c resource.Call, params value.Map) {
	n.isAccepted = n.isAccepted || sendsCode(c)
	if n.isAccepted {
		return
	}
	for _, param := range c.Params {
		n.configured = n.configured.With(param, params[param])
	}
}

// takeBackIfCodeFailed returns the ending of an update. If that has certainly left the old code live, it first restores
// the configuration of that code.
func (t *task) takeBackIfCodeFailed(ctx context.Context, s *decide.Subject, end ending) ending {
	rec := s.Record
	mayBeOnItsWay := rec.InFlight != nil
	if end.result != event.Failed || t.newCode.before == nil || mayBeOnItsWay {
		return end
	}
	calls, err := t.callsToTakeBack(s, true)
	if err != nil { // The old variables may have no room beside a secret that the update has added.
		calls, err = t.callsToTakeBack(s, false)
	}
	if err == nil && len(calls) == 0 {
		return end
	}
	if t.newCode.isAccepted && !t.hasGivenUp(ctx, rec) {
		return end
	}
	if err == nil {
		refusalOfCode := t.refusal // It stays the cause, even if the function is busy at first.
		err = t.takeBack(ctx, rec, calls).why
		t.refusal = refusalOfCode
	}
	result := words.ConfigurationIsBack.With()
	if err != nil {
		result = words.ConfigurationStays.With(err)
	}
	t.leftBehind = append(t.leftBehind, result.String())
	return end
}

// hasGivenUp reports whether a read shows that the service has failed the object's last update.
func (t *task) hasGivenUp(ctx context.Context, rec *record.Record) bool {
	obs := t.read(resource.Briefly(ctx), rec.Key).Obs
	return obs != nil && obs.Failed
}

// callsToTakeBack returns the calls that restore the configuration of the old code.
func (t *task) callsToTakeBack(s *decide.Subject, keepsAdded bool) ([]resource.Call, error) {
	schema := t.provider.Schema()
	configured := t.newCode.configured
	back := resource.Change{Key: s.Record.Key, Desired: t.newCode.before, Recorded: configured, Observed: s.Look.Obs}
	for _, param := range union(back.Desired.Keys(), configured.Keys()) {
		isConfiguration := param != schema.TagParam && !schema.Witness.Covers(value.Path(param))
		wanted := withNewSecrets(back.Desired[param], configured[param], keepsAdded)
		if !isConfiguration || value.Equal(wanted, configured[param]) {
			continue
		}
		if !value.Equal(wanted, s.Record.Params[param]) { // A read does not say which of its values are secrets.
			wanted = wanted.AsSensitive()
		}
		back.Desired = back.Desired.With(param, wanted)
		back.Write = append(back.Write, param)
	}
	calls, err := t.provider.Sync(back)
	return slices.DeleteFunc(calls, sendsCode), err
}

// withNewSecrets returns old with the secrets of new, because their old values may have been revoked. A secret that old
// lacks is added only if keepsAdded is set.
func withNewSecrets(old, new value.Value, keepsAdded bool) value.Value {
	if new.IsScalar() && new.Sensitive() && (old.IsSet() || keepsAdded) {
		return new
	}
	for name, member := range new.Fields() {
		if kept := withNewSecrets(old.Get(name), member, keepsAdded); kept.IsSet() {
			old = value.OfMap(old.Fields().With(name, kept))
		}
	}
	return old
}

// takeBack sends the calls, and waits until they have taken effect. A rollback that follows at once could otherwise not
// tell which code the object has.
func (t *task) takeBack(ctx context.Context, rec *record.Record, calls []resource.Call) ending {
	if end := t.runCalls(ctx, rec, calls); end != proceed {
		return end
	}
	rec.TouchedAt = t.now().UTC()
	_, end := t.pollUntilReady(ctx, rec, &readyPoll{})
	return cmp.Or(t.save(uncancelled(ctx, rec.ID), rec, words.RunAccepted.With().String()), end)
}
