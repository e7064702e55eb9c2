package runevents

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/model/event"
	"reclaim/store"
)

type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, errors.New("disk full") }

func TestEachEventIsOneLine(t *testing.T) {
	var out strings.Builder
	s := NewWriter(&out)
	for i, e := range event.Kinds() {
		s.Emit(event.Envelope{N: uint64(i + 1), Event: e})
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSuffix(out.String(), "\n"), "\n")
	if len(lines) != len(event.Kinds()) {
		t.Fatalf("%d lines for %d events", len(lines), len(event.Kinds()))
	}
	for i, line := range lines {
		var e event.Envelope
		if err := json.Unmarshal([]byte(line), &e); err != nil || e.N != uint64(i+1) {
			t.Errorf("line %d: event %d, %v", i+1, e.N, err)
		}
	}
}

// The start is printed at once, in case the run is killed.
func TestTheFirstEventIsWrittenAtOnce(t *testing.T) {
	var out strings.Builder
	s := NewWriter(&out)
	s.Emit(event.Envelope{N: 1, Event: event.Began{Verb: "deploy"}})
	if !strings.Contains(out.String(), `"deploy"`) {
		t.Errorf("written so far: %q", out.String())
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestALostEventFileIsReported(t *testing.T) {
	s := NewWriter(fullDisk{})
	s.Emit(event.Envelope{Event: event.Warning{}})
	if err := s.Close(); err == nil || !strings.Contains(err.Error(), "disk full") {
		t.Errorf("got %v", err)
	}
}

// writeLog records each write.
type writeLog chan string

func (h writeLog) Write(p []byte) (int, error) { h <- string(p); return len(p), nil }

// The first line after a pause is flushed at once, in case of a kill. Later ones are batched.
func TestAnEventAfterAPauseIsWrittenAtOnce(t *testing.T) { synctest.Test(t, writesAfterAPause) }

func writesAfterAPause(t *testing.T) {
	out := make(writeLog, 10)
	s := NewWriter(out)
	emit := func(n uint64) { s.Emit(event.Envelope{N: n, Event: event.Warning{Text: "x"}}) }
	emit(1)
	select {
	case got := <-out:
		if strings.Count(got, "\n") != 1 {
			t.Errorf("the first write is %q, want one line", got)
		}
	default:
		t.Fatal("the first event was not flushed")
	}
	emit(2)
	emit(3)
	if got := <-out; strings.Count(got, "\n") != 2 {
		t.Errorf("the second write is %q, want the two lines that came together", got)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestEachRunHasItsOwnEventFile(t *testing.T) {
	st, err := store.Open(t.TempDir(), store.Options{Create: true})
	if err != nil {
		t.Fatal(err)
	}
	defer st.Close()
	failures := 0
	r := &Recorder{Files: st, Failed: func(error) { failures++ }}
	for _, run := range []string{"../refused", "ended", "killed"} {
		r.Emit(event.Envelope{RunID: run, Event: event.Began{}})
		if run != "killed" {
			r.Emit(event.Envelope{RunID: run, Event: event.Ended{}})
		}
	}
	if r.Close(); failures != 1 {
		t.Errorf("%d failures were reported", failures)
	}
	for run, want := range map[string]int{"ended": 2, "killed": 1, "unknown": 0} {
		got := 0
		end, err := File(st, run).Follow(t.Context(), func() bool { return true }, event.SinkFunc(func(event.Envelope) { got++ }))
		if err != nil || got != want || (end != nil) != (run == "ended") {
			t.Errorf("%s: %d events, end %v, %v", run, got, end, err)
		}
	}
}
