package event

import (
	"encoding/json"
	"fmt"
	"strconv"
	"time"

	"reclaim/engine/model/value"
)

// wire is an Envelope as it is written.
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
	integer := func(name string, n int64) { b = strconv.AppendInt(append(b, name...), n, 10) }
	text := func(name, s string) { b = value.AppendText(append(b, name...), s) }
	optional := func(name, s string) {
		if s != "" {
			text(name, s)
		}
	}
	switch e := e.(type) {
	case Phase:
		text(`{"id":`, e.ID)
		integer(`,"gen":`, int64(e.Gen))
		text(`,"phase":`, e.Phase)
		optional(`,"detail":`, e.Detail)
		if !e.Until.IsZero() {
			b = append(e.Until.AppendFormat(append(b, `,"until":"`...), time.RFC3339Nano), '"')
		}
	case Called:
		text(`{"id":`, e.ID)
		integer(`,"gen":`, int64(e.Gen))
		text(`,"call":`, e.Call)
		optional(`,"detail":`, e.Detail)
		text(`,"outcome":`, e.Outcome)
		optional(`,"code":`, e.Code)
		optional(`,"requestId":`, e.RequestID)
		integer(`,"took":`, int64(e.Took))
	case Settled:
		text(`{"id":`, e.ID)
		integer(`,"gen":`, int64(e.Gen))
		text(`,"action":`, string(e.Action))
		text(`,"result":`, string(e.Result))
		optional(`,"physical":`, e.Physical)
		optional(`,"reason":`, e.Reason)
		optional(`,"answer":`, e.Answer)
		if e.Moved {
			b = append(b, `,"moved":true`...)
		}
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
	e.N = w.N
	e.At = w.At
	e.Execution = w.Execution
	decoder, ok := decoders[w.Kind]
	if !ok {
		return fmt.Errorf("event %d: unknown kind %q", w.N, w.Kind)
	}
	var err error
	e.Event, err = decoder(w.Data)
	if err != nil {
		return fmt.Errorf("read event %d (%s): %w", w.N, w.Kind, err)
	}
	return nil
}

var decoders = map[string]func([]byte) (Event, error){
	"began":    decode[Began],
	"phase":    decode[Phase],
	"called":   decode[Called],
	"settled":  decode[Settled],
	"judged":   decode[Judged],
	"warning":  decode[Warning],
	"draining": decode[Draining],
	"ended":    decode[Ended],
}

func decode[T Event](b []byte) (Event, error) {
	var t T
	err := json.Unmarshal(b, &t)
	return t, err
}
