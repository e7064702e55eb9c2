package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/value"
	"reclaim/ui/tui/recorded"
	"reclaim/ui/tui/screen"
)

// scene is a screen in a state, and the keys that lead there.
type scene struct {
	name string
	play func(t testing.TB) *operator
}

// at opens a screen, of orders-prod unless set names another stack, and presses keys. Without set nobody holds anything.
func at(st Start, set func(*backend), keys ...string) func(testing.TB) *operator {
	return func(t testing.TB) *operator {
		b := newBackend()
		if set != nil {
			set(b)
		}
		o := operate(t, b, Options{Start: st, Stack: b.of, Theme: "none"})
		o.press(keys...)
		return o
	}
}

func held(b *backend) { b.at(killed) }

func watching(b *backend) { b.at(running) }

// harsh is a plan that replaces, deletes and takes over.
func harsh(b *backend) { b.of = refunds }

// destroying is a destroy that was planned and then left.
func destroying(b *backend) {
	harsh(b)
	b.plan = planOf(free, refunds)
	b.plan.Verb, b.plan.Template = plan.VerbDestroy, plan.TemplateRef{}
	b.plan.Items = slices.DeleteFunc(b.plan.Items, func(it plan.Item) bool { return it.Action != plan.Delete && it.Action != plan.Retain })
}

// unseen is a plan with a param of config that no read shows.
func unseen(b *backend) {
	b.plan = planOf(free, shop)
	fields := itemOf(b.plan, "OrdersFn").Fields
	f := &fields[slices.IndexFunc(fields, func(f diff.Field) bool { return f.Path == "Code" })]
	f.Verdict, f.Observed, f.Folded, f.Reason = diff.Unverified, value.Value{}, false, "not returned: the service says only the hash of an archive"
}

// lost is a create that left no trace.
func lost(b *backend) { b.at(killed); b.of = search }

// down is so many times down, and then some keys.
func down(n int, keys ...string) []string { return append(slices.Repeat([]string{"down"}, n), keys...) }

// longIDs makes a command that no short screen holds.
func longIDs(b *backend) {
	b.at(killed)
	b.findings = func(look bool) []recovery.Finding {
		list := findings(look)
		for i := range list[:2] {
			list[i].Offered[0].Physical = "arn:aws:service:eu-west-1:123456789012:" + strings.Repeat("long/", 24) + list[i].ID
		}
		return list
	}
}

// errUnread is a look that fails.
var errUnread = errors.New("GetRole: uncertain: no answer within 30s. Next: check the network, then l")

// scenes are every screen in every state worth looking at; tests of "all screens" go through them.
func scenes() []scene {
	return []scene{
		{"stacks", at(StartStacks, held)},
		{"stacks-running", at(StartStacks, watching)},
		{"stacks-destroy", at(StartStacks, destroying, "down", "down")},
		{"stacks-none", at(StartStacks, func(b *backend) { b.summaries = func() []StackSummary { return nil } })},
		{"plan", at(StartPlan, nil)},
		{"plan-update", at(StartPlan, nil, down(4, "A", "down", "A")...)},
		{"plan-create", at(StartPlan, nil, down(6)...)},
		{"plan-fields", at(StartPlan, unseen, down(5, "x", "enter")...)},
		{"plan-filter", at(StartPlan, nil, "f", "role")},
		{"plan-deploy", at(StartPlan, nil, down(4, "A", "down", "A", "down", "A", "D")...)},
		{"plan-lifetime", at(StartPlan, func(b *backend) {
			b.lifetime = func() string {
				return must(recorded.Answer[string](free.line(func(l *recorded.Line) bool { return l.Ask == "Lifetime" })))
			}
		}, down(4, "A", "down", "A", "down", "A", "D")...)},
		{"plan-held", at(StartPlan, held, down(4, "A", "D")...)},
		{"plan-empty", at(StartPlan, func(b *backend) { b.planless = true })},
		{"plan-ran", at(StartPlan, lost)},
		{"plan-destroy", at(StartPlan, destroying)},
		{"plan-order", at(StartPlan, nil, "w")},
		{"plan-tree", at(StartPlan, nil, "w", "w")},
		{"plan-moved", at(StartPlan, func(b *backend) { b.replan = moved }, down(5, "A", "l")...)},
		{"plan-zoom", at(StartPlan, nil, "z")},
		{"plan-bulk", at(StartPlan, nil, "B")},
		{"plan-leave", at(StartPlan, nil, down(4, "A", "q")...)},
		{"plan-failed", at(StartPlan, func(b *backend) { b.planless, b.replan = true, func() (*plan.Plan, error) { return nil, errUnread } }, "l")},
		{"plan-names", at(StartPlan, foreignNames, down(4)...)},
		{"plan-adopt", at(StartPlan, harsh)},
		{"plan-replace", at(StartPlan, harsh, "down")},
		{"plan-typed", at(StartPlan, harsh, "down", "A", "Ref")},
		{"plan-data", at(StartPlan, harsh, "down", "A", "RefundsTable", "enter")},
		{"plan-marked", at(StartPlan, harsh, "down", "down", "space", "g", "A")},
		{"plan-inside", at(StartPlan, harsh, down(5)...)},
		{"plan-policy", at(StartPlan, harsh, down(5, "enter")...)},
		{"plan-remove", at(StartOrphans, nil, down(4, "X", "A", "R")...)},
		{"plan-rollback", at(StartStacks, nil, append([]string{"h"}, down(4, "B")...)...)},
		{"recovery-store", at(StartRecovery, held)},
		{"recovery-ours", at(StartRecovery, held, "l")},
		{"recovery-ambiguous", at(StartRecovery, held, "l", "C")},
		{"recovery-unproven", at(StartRecovery, held, "l", "C", "down", "C")},
		{"recovery-adopt", at(StartRecovery, held, "l", "C", "down", "C", "C", "/aws")},
		{"recovery-diff", at(StartRecovery, held, "l", "C", "d")},
		{"recovery-zoom", at(StartRecovery, held, "l", "n", "z")},
		{"recovery-bulk", at(StartRecovery, held, "l", "B")},
		{"recovery-all", at(StartRecovery, held, "l", "enter")},
		{"recovery-leave", at(StartRecovery, held, "l", "C", "q")},
		{"recovery-summary", at(StartRecovery, held, "l", "C", "down", "C", "down", "down", "C")},
		{"recovery-ended", at(StartRecovery, held, "l", "C", "down", "C", "down", "down", "C", "tab", "enter")},
		{"recovery-uncertain", at(StartRecovery, lost, "l")},
		{"recovery-id", at(StartRecovery, lost, "l", "E", "f8")},
		{"recovery-entered", at(StartRecovery, lost, "l", "E", stranger(), "enter")},
		{"recovery-none", at(StartRecovery, func(b *backend) { b.of = refunds })},
		{"recovery-failed", at(StartRecovery, func(b *backend) { b.at(killed); b.looks = func() error { return errUnread } }, "l")},
		{"execution-live", liveScene},
		{"execution-draining", drainingScene},
		{"execution-ended", at(StartPlan, nil, down(4, "A", "down", "A", "down", "A", "D", "tab", "enter")...)},
		{"execution-failed", at(StartPlan, nil, down(4, "A", "D", "tab", "enter")...)},
		{"execution-error", at(StartPlan, func(b *backend) {
			b.run = func(_ context.Context, sink event.Sink) (deploy.Outcome, error) {
				half(sink)
				return deploy.Outcome{Exit: deploy.ExitStore, Emergency: "/srv/shop/.reclaim-emergency.ndjson"}, errors.New("write the store: no space left on device")
			}
		}, down(4, "A", "D", "tab", "enter")...)},
		{"watched", watchedScene},
		{"watched-died", at(StartStacks, held, "w")},
		{"history", at(StartStacks, held, "h")},
		{"history-decisions", at(StartStacks, nil, append([]string{"h"}, down(3, "enter")...)...)},
		{"history-steps", at(StartStacks, manySteps, "h", "enter")},
		{"history-empty", at(StartStacks, func(b *backend) {
			b.history = func() (screen.History, error) { return screen.History{Word: "orders-prod"}, nil }
		}, "h")},
		{"history-gone", at(StartStacks, func(b *backend) { b.recorded = func(string) ([]event.Envelope, error) { return nil, nil } }, "h", "end", "p")},
		{"replay", at(StartStacks, held, "h", "p")},
		{"replay-failure", at(StartStacks, nil, "h", "down", "down", "p", "f")},
		{"types", at(StartStacks, nil, "t")},
		{"types-filter", at(StartStacks, nil, "t", "f", "role")},
		{"orphans", at(StartOrphans, nil)},
		{"orphans-looking", lookingScene},
		{"orphans-seen", at(StartOrphans, nil, "a")},
		{"orphans-read", at(StartOrphans, nil, "a", "enter")},
		{"orphans-filter", at(StartOrphans, nil, "a", "f", "seen:a")},
		{"orphans-forget", at(StartOrphans, nil, append([]string{"a"}, down(10, "F", "Demo")...)...)},
		{"orphans-all", at(StartOrphans, nil, append([]string{"a"}, down(10, "F", "DemoApi", "enter", "B", "1")...)...)},
		{"orphans-decided", at(StartOrphans, nil, "a", "down", "down", "K", "up", "G")},
		{"orphans-summary", at(StartOrphans, nil, "a", "down", "down", "K", "up", "G", "s")},
		{"orphans-ended", at(StartOrphans, nil, "f", "refunds tomb", "enter", "a", "K", "down", "F", "DemoApi", "enter", "B", "2", "enter", "s", "tab", "enter")},
		{"orphans-held", at(StartOrphans, held, "a")},
		{"orphans-none", at(StartOrphans, func(b *backend) { b.orphans = nil })},
		{"help", at(StartPlan, nil, "?")},
		{"copied", at(StartRecovery, longIDs, "l", "C", "down", "C", "y", "y")},
		{"copy", at(StartRecovery, held, "l", "n", "y", "down")},
		{"find", at(StartPlan, nil, "/", "role", "enter", "n")},
		{"find-typed", at(StartPlan, nil, "/", "ro")},
		{"palette", at(StartPlan, nil, ":", "ap")},
	}
}

// stranger is the ID that the story looks up for the create that left no trace.
func stranger() string {
	l := killed.line(func(l *recorded.Line) bool { return l.Ask == "Enter" })
	var id string
	if err := json.Unmarshal(l.With[3], &id); err != nil {
		panic(err)
	}
	return id
}

// foreignNames gives the resources names that are wide, joined of several characters, or longer than any column.
func foreignNames(b *backend) {
	b.plan = planOf(free, shop)
	n := 0
	for i := range b.plan.Items {
		if b.plan.Items[i].Action == plan.Noop {
			continue
		}
		id := []string{"注文履歴テーブル", "Ordre👨‍👩‍👧Famille", "e\u0301te\u0301Café", "한국어주문서비스의아주긴이름을가진자원", "🇪🇺🇯🇵👍🏽Flags", "עברית", "Ελληνικά"}[n]
		b.plan.Items[i].ID = id
		b.plan.Items[i].Physical = "orders-prod/" + id + "/" + strings.Repeat("長い名前", 12)
		n++
	}
}

// manySteps is the journal of a run that made more than is shown at once.
func manySteps(b *backend) {
	b.journal = func(string) (screen.Journal, error) {
		var j screen.Journal
		for i := range 205 {
			j.Steps = append(j.Steps, record.Step{Seq: uint64(i + 1), At: now, Stack: shop, Name: record.StepCreating(fmt.Sprintf("Api%03d", i), 1)})
		}
		return j, nil
	}
}

// half emits the story's deploy until a function of it is being updated, and returns the time of that.
func half(sink event.Sink) time.Time {
	l := free.line(func(l *recorded.Line) bool { return l.Ask == "Deploy" })
	for _, e := range events(l) {
		sink.Emit(e)
		if p, ok := e.Event.(event.Phase); ok && p.Phase == "settle" {
			return e.At
		}
	}
	panic("nothing settles in the story's deploy")
}

// follows starts a run with a key, of this process or of another, and takes what it says until it goes on in silence.
func (o *operator) follows(by string, says func(sink event.Sink)) {
	said := make(chan struct{})
	going := func(ctx context.Context, sink event.Sink) (deploy.Outcome, error) {
		says(sink)
		close(said)
		<-ctx.Done()
		return deploy.Outcome{}, nil
	}
	o.b.run, o.b.watch, o.live = going, going, true
	o.press(by)
	next := o.next
	if o.next = nil; next == nil {
		o.t.Fatalf("%s starts nothing:\n%s", by, o.screen())
	}
	<-said
	o.send(next())
}

// liveScene is a run of this process, half way.
func liveScene(t testing.TB) *operator {
	o := at(StartPlan, nil, down(4, "A", "down", "A", "down", "A", "D", "tab")...)(t)
	o.b.clock = half(event.SinkFunc(func(event.Envelope) {})).Add(3 * time.Second)
	o.follows("enter", func(sink event.Sink) { half(sink) })
	return o
}

// drainingScene is a live run after ctrl+c.
func drainingScene(t testing.TB) *operator {
	o := liveScene(t)
	o.press("ctrl+c")
	return o
}

// watchedScene is a run of another process, half way.
func watchedScene(t testing.TB) *operator {
	o := at(StartStacks, func(b *backend) {
		watching(b)
		list := must(told[[]StackSummary](running, "Stacks"))
		b.summaries = func() []StackSummary {
			return slices.DeleteFunc(list, func(s StackSummary) bool { return s.Stack != shop })
		}
	})(t)
	o.follows("w", func(sink event.Sink) {
		emitted(running.line(func(l *recorded.Line) bool { return l.Ask == "Watch" }), sink)
	})
	return o
}

var sizes = [][2]int{{80, 24}, {120, 40}, {200, 50}}

const goldenDir = "../../../testdata/screens"

func golden(t *testing.T, name, got string) {
	t.Helper()
	goldenFile(t, filepath.Join(goldenDir, name), got)
}

// goldenFile compares a text with a file, or writes it there.
func goldenFile(t *testing.T, path, got string) {
	t.Helper()
	if os.Getenv("RECLAIM_GOLDEN") == "1" {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(strings.Split(string(want), "\n"), strings.Split(got, "\n")); d != "" {
		t.Errorf("%s: %s", path, d)
	}
}
