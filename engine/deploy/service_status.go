package deploy

import (
	"context"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// listening returns a context that reports the service's status for the record's request each time it changes. Nothing
// is reported for a resource with a secret, because the service may quote the secret (S32).
func (t *task) listening(ctx context.Context, rec *record.Record) context.Context {
	if value.OfMap(state.SentParams(rec)).HasSecret() {
		return ctx
	}
	until := t.now().Add(t.longestWait(rec))
	var last string
	return resource.WithListener(ctx, func(status string) {
		if status != last {
			t.phase("wait", words.ServiceStatus.With(status).String(), until)
		}
		last = status
	})
}

// longestWait returns how long the run waits for one of the record's requests.
func (t *task) longestWait(rec *record.Record) time.Duration {
	if rec.Status == record.Deleting {
		return t.provider.Schema().Deadlines.Delete
	}
	return t.provider.Schema().Deadlines.Settle
}

// askPerson tells the user about a manual step that the record's create is waiting for, if the type has one.
func (t *task) askPerson(rec *record.Record) {
	awaits := t.provider.Schema().AwaitsPerson
	if awaits == nil {
		return
	}
	if step := awaits(state.SentParams(rec)); step != "" {
		t.out.emit(event.Warning{ID: rec.ID, Text: step})
	}
}
