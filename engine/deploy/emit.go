package deploy

import (
	"cmp"
	"errors"
	"sync"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// emitter numbers events and hands them to the sink in order.
type emitter struct {
	mu    sync.Mutex
	n     uint64
	runID string
	clock Clock
	sink  event.Sink
}

func (e *emitter) emit(ev event.Event) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.n++
	if e.sink != nil {
		e.sink.Emit(event.Envelope{N: e.n, At: e.clock.Now().UTC(), RunID: e.runID, Event: ev})
	}
}

// emitCall notes the result of a changing call in the task, and emits that result.
func (t *task) emitCall(call, detail string, began time.Time, err error) {
	t.drainExpired(err)
	t.executed = t.executed || err == nil
	c := event.Called{ID: t.planned.ID, Gen: t.planned.Gen, Call: call, Detail: detail, Outcome: "ok", Took: t.now().Sub(began)}
	if err != nil {
		c.Outcome = string(resource.KindOf(err))
		if e, ok := errors.AsType[*resource.Error](err); ok {
			c.Code = e.Code
			c.RequestID = e.RequestID
			c.Call = cmp.Or(e.Op, call)
			t.refusal = e
		}
	}
	t.out.emit(c)
}

// phase reports what the task is doing now, and until when at most.
func (t *task) phase(name, detail string, until time.Time) {
	t.out.emit(event.Phase{ID: t.planned.ID, Gen: t.planned.Gen, Phase: name, Detail: detail, Until: until})
}

// emitVerdict reports a finding, with the choice that was made and who made it. Both are empty if nothing was chosen.
func (t *task) emitVerdict(f *recovery.Finding, c action.Kind, by string) {
	if c != "" {
		t.choice = c
	}
	t.out.emit(event.Judged{ID: f.ID, Gen: f.Gen, Row: f.Row, Verdict: f.Verdict, Choice: c, By: by})
}

func (t *task) warn(messages ...words.Message) {
	for _, f := range messages {
		t.out.emit(event.Warning{ID: t.planned.ID, Text: f.String()})
	}
}
