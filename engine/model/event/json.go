package event

import (
	"encoding/json"
	"fmt"
	"time"
)

// wire is an Envelope as it is written.
type wire struct {
	N     uint64          `json:"n"`
	At    time.Time       `json:"at"`
	RunID string          `json:"execution"`
	Kind  string          `json:"kind"`
	Data  json.RawMessage `json:"data"`
}

// MarshalJSON writes one NDJSON line's value: n, at, execution, kind, data.
func (e Envelope) MarshalJSON() ([]byte, error) {
	if e.Event == nil {
		return nil, fmt.Errorf("write event %d: the envelope is empty", e.N)
	}
	data, err := json.Marshal(e.Event)
	if err != nil {
		return nil, fmt.Errorf("write event %d: %w", e.N, err)
	}
	return json.Marshal(wire{N: e.N, At: e.At, RunID: e.RunID, Kind: e.Event.event(), Data: data})
}

// UnmarshalJSON reads what MarshalJSON writes. An unknown kind is an error that names it.
func (e *Envelope) UnmarshalJSON(b []byte) error {
	var w wire
	if err := json.Unmarshal(b, &w); err != nil {
		return err
	}
	e.N = w.N
	e.At = w.At
	e.RunID = w.RunID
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
