package text

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
)

func run(l *Live, events ...event.Event) {
	for i, e := range events {
		l.Emit(event.Envelope{N: uint64(i + 1), At: noon, RunID: "e-1", Event: e})
	}
}

func began(n int) event.Began {
	b := event.Began{Stack: stack, Verb: "deploy"}
	for i := range n {
		b.Items = append(b.Items, event.Item{ID: fmt.Sprint(i)})
	}
	return b
}

func TestTheLogOfASmallRun(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(4),
		event.Phase{ID: "A", Phase: "look"}, event.Called{ID: "A", Call: "CreateRole", Outcome: "ok"},
		event.Settled{ID: "A", Action: "create", Result: event.Done, Physical: "a-1"},
		event.Called{ID: "B", Call: "CreateApi", Outcome: "uncertain", Code: "RequestTimeout"},
		event.Settled{ID: "B", Action: "create", Result: event.Uncertain, Reason: "no answer"},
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
func TestARetryIsLoggedOnce(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(2))
	for range 5 {
		run(l, event.Called{ID: "Fn", Call: "CreateFunction", Outcome: "early", Code: "InvalidParameterValueException"},
			event.Phase{ID: "Fn", Phase: "wait", Detail: "first-wait"})
	}
	run(l, event.Called{ID: "Fn", Call: "CreateFunction", Outcome: "throttled"}, event.Phase{ID: "Fn", Phase: "wait", Detail: "second-wait"})
	run(l, event.Called{ID: "Fn", Call: "CreateFunction", Outcome: string(resource.Busy), Code: "ResourceConflictException"})
	l.pulse()
	l.Close()
	got := out.String()
	for line, want := range map[string]int{"Conflict": 0, "early": 1, "first-wait": 1, "throttled": 1, "second-wait": 1, "Fn: waiting": 1} {
		if n := strings.Count(got, line); n != want {
			t.Errorf("%q appears %d times, want %d:\n%s", line, n, want, got)
		}
	}
}

func TestOnlyATerminalGetsWrappedEntries(t *testing.T) {
	for width, want := range map[int]int{0: 1, 40: 2} {
		var out strings.Builder
		l := NewLive(&out, Page{Width: width})
		run(l, event.Warning{Text: "alpha bravo charlie delta echo foxtrot"})
		l.Close()
		if got := out.String(); strings.Count(got, "\n") != want || len(strings.Fields(got)) != 7 {
			t.Errorf("at width %d: %q", width, got)
		}
	}
}

func TestOnlyASilentRunHasAHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		l := NewLive(&out, Page{})
		run(l, began(2))
		time.Sleep(heartbeat - 1)
		run(l, event.Settled{ID: "0", Result: event.Done})
		time.Sleep(2*heartbeat + 2)
		l.Close()
		time.Sleep(2 * heartbeat)
		if got := out.String(); strings.Count(got, "1 of 2") != 2 {
			t.Errorf("want two beats:\n%s", got)
		}
	})
}

// A rollback after a failed run shares its log but has its own counts.
func TestASecondRunResetsTheCounts(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(3), event.Settled{ID: "A", Result: event.Done}, event.Settled{ID: "B", Result: event.Failed},
		event.Settled{ID: "C", Result: event.Skipped}, event.Phase{ID: "D", Phase: "create"}, began(1))
	l.pulse()
	l.Close()
	if got := out.String(); !strings.Contains(got, "0 of 1") || strings.Contains(got, "D:") {
		t.Errorf("got\n%s", got)
	}
}

func TestVerdictsAreLoggedInWords(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, event.Judged{ID: "A", Verdict: "ours", Row: "2", Choice: action.Reclaim, By: "beyond doubt"},
		event.Judged{ID: "B", Verdict: "unproven", Row: "7"})
	l.Close()
	if d := cmp.Diff("  checked    A: yours: reclaim, automatically\n  checked    B: no proof that it is yours\n", out.String()); d != "" {
		t.Error(d)
	}
}

func TestTheLogOfALargeRunCountsSuccessesAndListsProblems(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, began(10_000))
	for i := range 9_000 {
		run(l, event.Settled{ID: fmt.Sprint(i), Action: "create", Result: event.Done})
	}
	run(l, event.Settled{ID: "9000", Action: "create", Result: event.Failed, Reason: "denied"})
	for i := range 900 {
		run(l, event.Settled{ID: fmt.Sprint(9_001 + i), Action: "create", Result: event.Blocked, Reason: "waits for Bad"})
	}
	l.pulse()
	l.Close()
	got := out.String()
	if n := strings.Count(got, "\n"); n > troubleLimit+10 {
		t.Errorf("%d lines for 10,000 resources", n)
	}
	for _, want := range []string{"9000: denied", `"blocked"`, "9901 of 10000", "900 blocked", "9000 done"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in the log", want)
		}
	}
}

func TestAWaitSaysWhatForAndHowLong(t *testing.T) {
	var out strings.Builder
	l := NewLive(&out, Page{})
	run(l, event.Phase{ID: "Fn", Phase: "wait", Detail: "A request could still arrive.", Until: noon.Add(2 * time.Minute)})
	l.Close()
	if got := out.String(); !strings.Contains(got, "Fn for up to 2m, until ") || !strings.Contains(got, "A request could still arrive.") {
		t.Errorf("got %q", got)
	}
}

// erasing is all that the progress does to a terminal: to the first column, some lines up, and clear the rest.
var erasing = regexp.MustCompile(`\r(\x1b\[(\d*)A)?\x1b\[J`)

// onScreen returns what stays on a terminal of some output.
func onScreen(output string) string {
	for m := erasing.FindStringSubmatchIndex(output); m != nil; m = erasing.FindStringSubmatchIndex(output) {
		erased := 1
		if m[2] >= 0 {
			up, _ := strconv.Atoi(output[m[4]:m[5]])
			erased += max(up, 1)
		}
		lines := strings.SplitAfter(output[:m[0]], "\n")
		output = strings.Join(lines[:len(lines)-erased], "") + output[m[1]:]
	}
	return output
}

func TestATerminalShowsProgressInPlaceAndKeepsOnlyWhatMatters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		l := NewLive(&out, Page{Width: 80, Redraws: true})
		screen := func() string {
			l.mu.Lock()
			defer l.mu.Unlock()
			return onScreen(out.String())
		}
		emit := func(e event.Event) { l.Emit(event.Envelope{At: time.Now(), RunID: "e-1", Event: e}) }
		emit(began(72))
		for i := range 72 {
			emit(event.Phase{ID: fmt.Sprint(i), Phase: "create"})
		}
		for i := range 60 {
			emit(event.Settled{ID: fmt.Sprint(i), Result: event.Done})
			time.Sleep(time.Second)
		}
		fmt.Fprintln(l, "a note")
		time.Sleep(time.Second)
		got := screen()
		if !strings.Contains(got, "60 of 72 done") || !strings.Contains(got, "60  creating") || strings.Count(got, "\n") != 3+runningShown {
			t.Errorf("during the run:\n%s", got)
		}
		emit(event.Ended{})
		time.Sleep(time.Second)
		l.Close()
		if got := screen(); !strings.HasSuffix(got, "72 resources, run e-1\na note\n") {
			t.Errorf("after the run:\n%s", got)
		}
	})
}

func TestStacksThatRunTogetherHaveALineEachAndNameTheirResources(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		l := NewLive(&out, Page{Width: 80, Redraws: true})
		defer l.Close()
		screen := func() string {
			time.Sleep(time.Second)
			l.mu.Lock()
			defer l.mu.Unlock()
			return onScreen(out.String())
		}
		emit := func(to event.Sink, e event.Event) { to.Emit(event.Envelope{At: time.Now(), Event: e}) }
		api, data := l.Stack("api"), l.Stack("data")
		emit(api, began(2))
		emit(data, began(3))
		emit(data, event.Settled{ID: "0", Result: event.Done})
		if got := screen(); !strings.Contains(got, "data:0") || !strings.Contains(got, "0 of 2 done") || !strings.Contains(got, "1 of 3 done") {
			t.Errorf("with both under way:\n%s", got)
		}
		emit(data, event.Ended{})
		if got := screen(); !strings.Contains(got, "0 of 2 done") || strings.Contains(got, "1 of 3 done") {
			t.Errorf("after one has ended:\n%s", got)
		}
	})
}

// S14
func TestATerminalShowsTheReasonForARetryAtOnce(t *testing.T) {
	const reason = "retrying CreateFunction: The role cannot be assumed"
	for _, label := range []string{"", "api"} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			l := NewLive(&out, Page{Width: 80, Redraws: true})
			defer l.Close()
			run := l.Stack(label)
			now := time.Now()
			run.Emit(event.Envelope{At: now, Event: began(1)})
			run.Emit(event.Envelope{At: now, Event: event.Phase{ID: "0", Phase: "wait", Detail: reason, RefusedSince: now}})
			time.Sleep(time.Second)
			l.mu.Lock()
			got := onScreen(out.String())
			l.mu.Unlock()
			if strings.Count(got, reason) != 1 {
				t.Errorf("with the label %q, the screen is:\n%s", label, got)
			}
		})
	}
}
