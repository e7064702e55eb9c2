// Package event defines the immutable, numbered events of a run.
//
// A run sends each [Envelope] to a [Sink], from [Began] to [Ended]. The terminal UI, plain text, --events and watchers in other processes
// all read the same stream. Events carry facts, never layout or secrets.
package event

import (
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	"reclaim/engine/record"
	"reclaim/engine/value"
)

// Event is one of the types of this file; the set is closed.
type Event interface{ event() string }

// Envelope is an event with its place in the stream, as it is written to NDJSON and given to sinks.
type Envelope struct {
	N         uint64    // from 1, without gaps, per execution
	At        time.Time // local clock
	Execution string
	Event     Event
}

// Sink takes events. Emit is called from many goroutines, in order of N, and must not block for long.
type Sink interface{ Emit(Envelope) }

// SinkFunc makes a function a Sink.
type SinkFunc func(Envelope)

// Emit calls f.
func (f SinkFunc) Emit(e Envelope) { f(e) }

// Began is the first event of an execution.
type Began struct {
	Stack record.StackID `json:"stack"`
	Verb  string         `json:"verb"`
	Plan  string         `json:"plan,omitempty"`
	Owner record.Owner   `json:"owner"`
	Epoch uint64         `json:"epoch"`
	Items []Item         `json:"items"`          // in plan order
	Waits time.Time      `json:"waits,omitzero"` // until when calls of the lock's previous owner may still arrive
}

// Item is one line of the run's list.
type Item struct {
	ID       string `json:"id"`
	Gen      int    `json:"gen"`
	Type     string `json:"type"`
	Action   string `json:"action"`
	Physical string `json:"physical,omitempty"`
}

// Phase says what the run is doing with a resource.
type Phase struct {
	ID     string    `json:"id"`
	Gen    int       `json:"gen"`
	Phase  string    `json:"phase"` // look, create, sync, settle, delete, confirm, wait, judge
	Detail string    `json:"detail,omitempty"`
	Until  time.Time `json:"until,omitzero"` // for wait
}

// Called is the outcome of a changing call.
type Called struct {
	ID        string        `json:"id"`
	Gen       int           `json:"gen"`
	Call      string        `json:"call"`
	Detail    string        `json:"detail,omitempty"`
	Outcome   string        `json:"outcome"` // ok, or the error's kind
	Code      string        `json:"code,omitempty"`
	RequestID string        `json:"requestId,omitempty"`
	Took      time.Duration `json:"took"`
}

// Result of one item.
type Result string

const (
	Done      Result = "done"
	Unchanged Result = "unchanged"
	Failed    Result = "failed"
	Unsure    Result = "uncertain" // a create may or may not have been executed
	Blocked   Result = "blocked"
	Stale     Result = "stale"   // it changed after the plan was made
	Skipped   Result = "skipped" // not reached, or waits for something that did not succeed
	Kept      Result = "kept"    // record let go, object stays
)

// Settled is the end of one item.
type Settled struct {
	ID       string `json:"id"`
	Gen      int    `json:"gen"`
	Action   string `json:"action"`
	Result   Result `json:"result"`
	Physical string `json:"physical,omitempty"`
	Reason   string `json:"reason,omitempty"` // for a person: what happened and what to do next
}

// Judged is a verdict reached during a run.
type Judged struct {
	ID      string        `json:"id"`
	Gen     int           `json:"gen"`
	Row     string        `json:"row"`
	Verdict string        `json:"verdict"`
	Choice  record.Choice `json:"choice,omitempty"` // the run's response
	By      string        `json:"by,omitempty"`     // "beyond doubt", "decided by ops"; "" where nothing is decided yet
}

// Warning is something the user should read.
type Warning struct {
	ID   string `json:"id,omitempty"`
	Text string `json:"text"`
}

// Draining says that no new change is started.
type Draining struct {
	Why string `json:"why"` // "interrupted", "credentials expired", "a resource failed", "hold lost", "store failed"
}

// Ended is the last event.
type Ended struct {
	Counts   map[Result]int `json:"counts"`
	Exit     int            `json:"exit"`
	Exits    []int          `json:"exits,omitempty"` // all that apply
	Summary  string         `json:"summary"`
	Next     []string       `json:"next,omitempty"` // commands to run next
	Released bool           `json:"released"`       // the lock
}

func (Began) event() string    { return "began" }
func (Phase) event() string    { return "phase" }
func (Called) event() string   { return "called" }
func (Settled) event() string  { return "settled" }
func (Judged) event() string   { return "judged" }
func (Warning) event() string  { return "warning" }
func (Draining) event() string { return "draining" }
func (Ended) event() string    { return "ended" }

// Kinds returns an empty event of each kind, for decoding and for tests that must not miss one.
func Kinds() []Event {
	return []Event{Began{}, Phase{}, Called{}, Settled{}, Judged{}, Warning{}, Draining{}, Ended{}}
}

type wire struct {
	N         uint64          `json:"n"`
	At        time.Time       `json:"at"`
	Execution string          `json:"execution"`
	Kind      string          `json:"kind"`
	Data      json.RawMessage `json:"data"`
}

// MarshalJSON writes one NDJSON line's value: n, at, execution, kind, data.
func (e Envelope) MarshalJSON() ([]byte, error) { return e.AppendJSON(nil) }

// AppendJSON appends what MarshalJSON writes. Calling it directly skips encoding/json's validation pass.
func (e Envelope) AppendJSON(b []byte) ([]byte, error) {
	if e.Event == nil {
		return nil, fmt.Errorf("write event %d: there is none in it", e.N)
	}
	b = strconv.AppendUint(append(b, `{"n":`...), e.N, 10)
	b = e.At.AppendFormat(append(b, `,"at":"`...), time.RFC3339Nano)
	b = value.AppendText(append(b, `","execution":`...), e.Execution)
	b = append(append(b, `,"kind":"`...), e.Event.event()...)
	b, err := appendData(append(b, `","data":`...), e.Event)
	return append(b, '}'), err
}

// appendData appends an event as json.Marshal writes it. The three kinds that every resource has are written without it, since
// reflection is slow.
func appendData(b []byte, e Event) ([]byte, error) {
	whole := func(name string, n int64) { b = strconv.AppendInt(append(b, name...), n, 10) }
	text := func(name, s string) { b = value.AppendText(append(b, name...), s) }
	optional := func(name, s string) {
		if s != "" {
			text(name, s)
		}
	}
	switch e := e.(type) {
	case Phase:
		text(`{"id":`, e.ID)
		whole(`,"gen":`, int64(e.Gen))
		text(`,"phase":`, e.Phase)
		optional(`,"detail":`, e.Detail)
		if !e.Until.IsZero() {
			b = append(e.Until.AppendFormat(append(b, `,"until":"`...), time.RFC3339Nano), '"')
		}
	case Called:
		text(`{"id":`, e.ID)
		whole(`,"gen":`, int64(e.Gen))
		text(`,"call":`, e.Call)
		optional(`,"detail":`, e.Detail)
		text(`,"outcome":`, e.Outcome)
		optional(`,"code":`, e.Code)
		optional(`,"requestId":`, e.RequestID)
		whole(`,"took":`, int64(e.Took))
	case Settled:
		text(`{"id":`, e.ID)
		whole(`,"gen":`, int64(e.Gen))
		text(`,"action":`, e.Action)
		text(`,"result":`, string(e.Result))
		optional(`,"physical":`, e.Physical)
		optional(`,"reason":`, e.Reason)
	default:
		data, err := json.Marshal(e)
		return append(b, data...), err
	}
	return append(b, '}'), nil
}

// UnmarshalJSON reads what MarshalJSON writes. An unknown kind is an error that names it.
func (e *Envelope) UnmarshalJSON(b []byte) error {
	var w wire
	if err := json.Unmarshal(b, &w); err != nil {
		return err
	}
	e.N, e.At, e.Execution = w.N, w.At, w.Execution
	var err error
	switch w.Kind {
	case "began":
		e.Event, err = decode[Began](w.Data)
	case "phase":
		e.Event, err = decode[Phase](w.Data)
	case "called":
		e.Event, err = decode[Called](w.Data)
	case "settled":
		e.Event, err = decode[Settled](w.Data)
	case "judged":
		e.Event, err = decode[Judged](w.Data)
	case "warning":
		e.Event, err = decode[Warning](w.Data)
	case "draining":
		e.Event, err = decode[Draining](w.Data)
	case "ended":
		e.Event, err = decode[Ended](w.Data)
	default:
		return fmt.Errorf("event %d: unknown kind %q", w.N, w.Kind)
	}
	if err != nil {
		return fmt.Errorf("read event %d (%s): %w", w.N, w.Kind, err)
	}
	return nil
}

func decode[T Event](b []byte) (Event, error) {
	var t T
	err := json.Unmarshal(b, &t)
	return t, err
}
