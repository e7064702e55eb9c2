package text

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/event"
	"reclaim/engine/record"
)

func run(l *Live, events ...event.Event) {
	for i, e := range events {
		l.Emit(event.Envelope{N: uint64(i + 1), Execution: "e-1", Event: e})
	}
}

func began(n int) event.Began {
	return event.Began{Stack: stack, Verb: "deploy", Items: make([]event.Item, n)}
}

func TestALogOfASmallRunHasALinePerThingThatMatters(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(4),
		event.Phase{ID: "A", Phase: "look"}, event.Called{ID: "A", Call: "CreateRole", Outcome: "ok"},
		event.Settled{ID: "A", Action: "create", Result: event.Done, Physical: "a-1"},
		event.Called{ID: "B", Call: "CreateApi", Outcome: "uncertain", Code: "RequestTimeout"},
		event.Settled{ID: "B", Action: "create", Result: event.Unsure, Reason: "no answer"},
		event.Settled{ID: "C", Action: "noop", Result: event.Unchanged},
		event.Settled{ID: "D", Action: "blocked", Result: event.Blocked, Reason: "a name is taken"},
		event.Draining{Why: "interrupted"})
	l.Close()
	want := `deploy orders-prod@123456789012/eu-west-1: 4 resources, run e-1
  done       create  A  a-1
  call       B CreateApi: uncertain RequestTimeout
  uncertain  create  B: no answer
  blocked            D: a name is taken
  stopping   Nothing new is started: interrupted.
`
	if d := cmp.Diff(want, out.String()); d != "" {
		t.Error(d)
	}
}

// Only the first retry is logged. The heartbeat covers the rest.
func TestWhatIsTriedAgainIsLoggedOnce(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(2))
	for range 5 {
		run(l, event.Called{ID: "Fn", Call: "CreateFunction", Outcome: "dependency not ready", Code: "InvalidParameterValueException"},
			event.Phase{ID: "Fn", Phase: "wait", Detail: "the service said to come again"})
	}
	run(l, event.Called{ID: "Fn", Call: "CreateFunction", Outcome: "throttled"}, event.Phase{ID: "Fn", Phase: "wait", Detail: "a window is open"})
	l.pulse()
	l.Close()
	got := out.String()
	for line, want := range map[string]int{"dependency not ready": 1, "come again": 1, "throttled": 1, "a window is open": 1, "Fn: waiting": 1} {
		if n := strings.Count(got, line); n != want {
			t.Errorf("%q is said %d times, want %d:\n%s", line, n, want, got)
		}
	}
}

func TestOnlyASilentRunHasAHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		l := NewLive(&out, Page{})
		run(l, began(2))
		time.Sleep(heartbeat - 1)
		run(l, event.Settled{ID: "A", Result: event.Done})
		time.Sleep(2*heartbeat + 2)
		l.Close()
		time.Sleep(2 * heartbeat)
		if got := out.String(); strings.Count(got, "1 of 2") != 2 {
			t.Errorf("want two beats:\n%s", got)
		}
	})
}

// A rollback after a failed run shares its log but has its own counts.
func TestARunAfterAnotherCountsForItself(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(3), event.Settled{ID: "A", Result: event.Done}, event.Settled{ID: "B", Result: event.Failed}, event.Settled{ID: "C", Result: event.Skipped},
		event.Phase{ID: "D", Phase: "create"}, began(1))
	l.pulse()
	l.Close()
	if got := out.String(); !strings.Contains(got, "0 of 1") || strings.Contains(got, "D:") {
		t.Errorf("got\n%s", got)
	}
}

func TestWhatARunDoesAboutAVerdictIsSaidInWords(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, event.Judged{ID: "A", Verdict: "ours", Row: "2", Choice: record.Reclaim, By: "beyond doubt"}, event.Judged{ID: "B", Verdict: "unproven", Row: "7"})
	l.Close()
	if d := cmp.Diff("  checked    A: yours: reclaim, beyond doubt\n  checked    B: no proof that it is yours\n", out.String()); d != "" {
		t.Error(d)
	}
}

func TestALogOfALargeRunCountsWhatSucceedsAndListsTrouble(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(10_000))
	for i := range 9_000 {
		run(l, event.Settled{ID: fmt.Sprint(i), Action: "create", Result: event.Done})
	}
	run(l, event.Settled{ID: "Bad", Action: "create", Result: event.Failed, Reason: "denied"})
	for i := range 900 {
		run(l, event.Settled{ID: fmt.Sprint(i), Action: "create", Result: event.Blocked, Reason: "waits for Bad"})
	}
	l.pulse()
	l.Close()
	got := out.String()
	if n := strings.Count(got, "\n"); n > troubleLimit+10 {
		t.Errorf("%d lines for 10,000 resources", n)
	}
	for _, want := range []string{"Bad: denied", `"blocked"`, "9901 of 10000", "900 blocked", "9000 done"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in the log", want)
		}
	}
}

type broken struct{}

func (broken) Write([]byte) (int, error) { return 0, errors.New("disk full") }

func TestEventsAreOneEnvelopeALine(t *testing.T) {
	var out strings.Builder
	s := NewEvents(&out)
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
	s := NewEvents(&out)
	s.Emit(event.Envelope{N: 1, Event: event.Began{Verb: "deploy"}})
	if !strings.Contains(out.String(), `"deploy"`) {
		t.Errorf("written so far: %q", out.String())
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

func TestALostEventFileIsReported(t *testing.T) {
	s := NewEvents(broken{})
	s.Emit(event.Envelope{Event: event.Warning{}})
	if err := s.Close(); err == nil || !strings.Contains(err.Error(), "disk full") {
		t.Errorf("got %v", err)
	}
}

// heard records each write.
type heard chan string

func (h heard) Write(p []byte) (int, error) { h <- string(p); return len(p), nil }

// The first line after a pause is flushed at once, in case of a kill. Later ones are batched.
func TestAnEventAfterAPauseIsWrittenAtOnce(t *testing.T) {
	out := make(heard, 10)
	s := NewEvents(out)
	emit := func(n uint64) { s.Emit(event.Envelope{N: n, Event: event.Warning{Text: "x"}}) }
	emit(1)
	select {
	case got := <-out:
		if strings.Count(got, "\n") != 1 {
			t.Errorf("the first write is %q, want one line", got)
		}
	default:
		t.Fatal("the first event waits for a flush that a killed process never makes")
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
