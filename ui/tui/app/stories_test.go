package app

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
)

// story is what somebody comes for, from the screen that `reclaim` opens with to its end, by the fewest keys that do it with care:
// what is on the screen is what the decision is made from. docs/guide.md lists them with their keys.
type story struct {
	name string
	// play presses the keys, and fails when the story does not end as it should. Every key that the operator presses counts.
	play func(t testing.TB) *operator
}

func stories() []story {
	return []story{
		{"review a plan, approve what can run, deploy it and see how it ended", func(t testing.TB) *operator {
			o := operate(t, newBackend(), Options{Theme: "none"})
			o.press("enter")
			o.sees("4 blocked", "approved 0 of the 3")
			o.press("B")
			o.write("3")
			o.press("enter")
			o.sees("approved 3 of the 3")
			o.press("D")
			o.sees("[> Cancel <]")
			o.press("tab", "enter")
			o.sees("The run has ended", "3 done", "2 uncertain")
			if len(o.b.deploys) != 1 || len(o.b.deploys[0]) != 3 {
				t.Fatalf("deployed %v, want all three", o.b.deploys)
			}
			return o
		}},
		{"recover a killed deploy that left three creates uncertain: one ours, one of two candidates, one of which nothing shows whose it is", func(t testing.TB) *operator {
			b := newBackend()
			b.at(killed)
			o := operate(t, b, Options{Theme: "none"})
			o.press("R", "l")
			o.sees("VERDICT  ours")
			o.press("C")
			o.sees("VERDICT  ambiguous")
			o.press("down", "C")
			o.sees("VERDICT  unproven")
			o.press("down", "down", "C")
			o.sees("decided 3 of 3", "[> Cancel <]")
			o.press("tab", "enter")
			o.sees("The run has ended")
			if len(b.recovers) != 1 || len(b.recovers[0].Decide) != 3 || b.recovers[0].TakeHold == "" {
				t.Fatalf("carried out %+v, want three decisions and the dead run's hold", b.recovers)
			}
			return o
		}},
		{"sweep the three tombstones of a stack: look each up, keep the one whose object is there, forget the others", func(t testing.TB) *operator {
			o := operate(t, newBackend(), Options{Theme: "none"})
			o.press("o", "f")
			o.write("refunds tomb")
			o.press("enter", "a")
			o.sees("Looked at 3 orphans: 2 absent, 1 found.")
			o.press("K", "down", "F")
			o.sees("Forget the tombstone of DemoApi")
			o.write("DemoApi")
			o.press("enter", "B")
			o.sees("Forget 2 orphans")
			o.write("2")
			o.press("enter")
			o.sees("decided 3 of 12")
			o.press("s", "tab", "enter")
			o.sees("ended, exit 0", "3 done")
			if got := o.b.resolved(); len(got) != 3 {
				t.Fatalf("resolved %v, want three", got)
			}
			return o
		}},
		{"watch a deploy that another process runs, until it has ended", func(t testing.TB) *operator {
			b := newBackend()
			watching(b)
			b.watch = func(_ context.Context, sink event.Sink) (deploy.Outcome, error) {
				emitter(sink, half(sink))(9*time.Second, event.Ended{Exit: 0, Exits: []int{0}, Summary: "3 done"})
				return deploy.Outcome{Summary: "3 done"}, nil
			}
			o := operate(t, b, Options{Theme: "none"})
			o.press("down", "w")
			o.sees("ended, exit 0", "3 done")
			return o
		}},
		{"approve one update, which moved since it was looked at: it is refused, and nothing is sent", func(t testing.TB) *operator {
			b := newBackend()
			b.run = func(_ context.Context, sink event.Sink) (deploy.Outcome, error) {
				emit := emitter(sink, now)
				emit(0, event.Began{Stack: shop, Verb: "deploy", Items: []event.Item{{ID: "OrdersFn", Gen: 1, Type: "AWS::Lambda::Function", Action: "update"}}})
				emit(time.Second, event.Settled{ID: "OrdersFn", Gen: 1, Action: "update", Result: event.Stale, Reason: "Timeout was 10, is 15"})
				return deploy.Outcome{Exit: 4, Exits: []int{4}, Summary: "1 stale"}, nil
			}
			o := operate(t, b, Options{Theme: "none"})
			o.press("enter")
			o.press(down(5, "A")...)
			o.sees("approved 1 of the 3 that can run: OrdersFn")
			o.press("D", "tab", "enter")
			o.sees("exit 4", "stale", "Timeout was 10, is 15")
			return o
		}},
		{"watch a deploy that another process runs, and leave it to go on", func(t testing.TB) *operator {
			b := newBackend()
			watching(b)
			o := operate(t, b, Options{Theme: "none"})
			o.press("down")
			o.sees("* 1 running", "enter watches it")
			o.live = true
			o.press("enter")
			o.await("OrdersRole")
			o.sees("watching: ops on ci-7, pid 48213 runs it", "1 of 7 settled", "* create")
			o.press("esc")
			o.sees("stacks", "* 1 running")
			if b.changed() != 0 || o.quit {
				t.Fatal("a run that was watched is not as it was")
			}
			return o
		}},
	}
}

// A window that is dragged all the time changes neither what a key does nor how many there are.
func TestStoriesEndTheSameWhileTheWindowIsDragged(t *testing.T) {
	for _, s := range stories() {
		still, moved := s.play(t), s.play(dragging{t})
		if d := cmp.Diff(still.keys, moved.keys); d != "" {
			t.Errorf("%s: %s", s.name, d)
		}
		if d := cmp.Diff(still.screen(), moved.screen()); d != "" {
			t.Errorf("%s ends on another screen: %s", s.name, d)
		}
	}
}

const keysPage = "../../../docs/guide.md"

// keysTable is where the page lists the stories.
var keysTable = regexp.MustCompile(`(?s)<!-- keys -->\n.*?<!-- end of keys -->\n`)

// TestHowManyKeysAStoryTakes plays every story and compares the page's table with the keys that were pressed. RECLAIM_GOLDEN=1 writes it.
func TestHowManyKeysAStoryTakes(t *testing.T) {
	var table strings.Builder
	table.WriteString("<!-- keys -->\n| to | keys | which |\n|---|---|---|\n")
	for _, s := range stories() {
		o := s.play(t)
		n := 0
		var which []string
		for _, k := range o.keys {
			if _, named := codes[k]; !named && utf8.RuneCountInString(k) > 1 {
				n += utf8.RuneCountInString(k) - 1 // typed letter by letter
			}
			n++
			which = append(which, "`"+k+"`")
		}
		fmt.Fprintf(&table, "| %s | %d | %s |\n", s.name, n, strings.Join(which, " "))
	}
	table.WriteString("| any of these, with the window dragged to another size before every key | the same | the same |\n<!-- end of keys -->\n")
	page, err := os.ReadFile(keysPage)
	if err != nil {
		t.Fatal(err)
	}
	if !keysTable.Match(page) {
		t.Fatalf("%s has no place for the table", keysPage)
	}
	goldenFile(t, keysPage, keysTable.ReplaceAllLiteralString(string(page), table.String()))
}
