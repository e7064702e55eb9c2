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

// listening returns a context whose waits show what the service says about the record's request, each time that changes.
// Nothing is shown for a resource with a secret, because the service may quote it (S32).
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

// longestWait is how long the run waits for a request of the record.
func (t *task) longestWait(rec *record.Record) time.Duration {
	if rec.Status == record.Deleting {
		return t.provider.Schema().Deadlines.Delete
	}
	return t.provider.Schema().Deadlines.Settle
}

// askPerson says what somebody must do for the record's create to end, if the type knows of anything.
func (t *task) askPerson(rec *record.Record) {
	awaits := t.provider.Schema().AwaitsPerson
	if awaits == nil {
		return
	}
	if step := awaits(state.SentParams(rec)); step != "" {
		t.out.emit(event.Warning{ID: rec.ID, Text: step})
	}
}
