package app

import (
	"context"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/value"
	"reclaim/ui/text/clean"
	"reclaim/ui/tui/recorded"
	"reclaim/ui/tui/theme"
)

// fits checks that the view has exactly the terminal's lines, none wider than the terminal.
func fits(t testing.TB, o *operator, doing string) {
	t.Helper()
	lines := strings.Split(o.r.View().Content, "\n")
	if len(lines) != o.r.height {
		t.Fatalf("%s at %d×%d: %d lines", doing, o.r.width, o.r.height, len(lines))
	}
	for _, l := range lines {
		if w := max(ansi.StringWidth(l), ansi.StringWidthWc(l)); w > o.r.width { // by cluster, and by code point
			t.Fatalf("%s at %d×%d: a line of %d cells: %q", doing, o.r.width, o.r.height, w, ansi.Strip(l))
		}
	}
}

func TestEveryScreenFitsEverySize(t *testing.T) {
	for _, sc := range scenes() {
		o := sc.play(t)
		for _, w := range []int{1, 39, 40, 41, 63, 64, 79, 80, 99, 100, 109, 110, 121, 300} {
			for _, h := range []int{1, 11, 12, 13, 15, 16, 19, 23, 24, 29, 40, 100} {
				o.size(w, h)
				fits(t, o, sc.name)
			}
		}
	}
}

// A window that is dragged through every width and every height never breaks a screen: no panic, no line too wide, none
// too many. 37 has no divisor in common with the number of heights, so that each of them has its turn.
func TestEveryScreenIsDraggedThroughEverySize(t *testing.T) {
	const widths, heights = 300 - minWidth + 1, 100 - minHeight + 1
	for _, sc := range scenes() {
		o := sc.play(t)
		for i := range widths {
			o.size(minWidth+i, minHeight+i*37%heights)
			fits(t, o, sc.name)
		}
	}
}

// Whatever keys are pressed at whatever size, from every screen in every state: no panic, no overflow, and nothing is changed but by enter on
// a marked confirmation.
func TestRandomKeys(t *testing.T) {
	const presses = 150
	confirmed := regexp.MustCompile(`\[> (Deploy|Destroy|Remove|Roll back|Carry out|Make it a record) <\]`)
	var deployed, recovered, resolved, refused int
	for seed, sc := range scenes() {
		rnd := rand.New(rand.NewPCG(uint64(seed), 7))
		o := atRandom(sc.play(t))
		keys := append(universe(), likely...)
		deployed, recovered, resolved = deployed-len(o.b.deploys), recovered-len(o.b.recovers), resolved-len(o.b.resolves) // that led here
		for range presses {
			if rnd.IntN(12) == 0 {
				o.size(minWidth+rnd.IntN(261), minHeight+rnd.IntN(89))
			}
			k := o.draw(rnd, keys)
			if k == "ctrl+c" || len(o.r.open) == 1 && (k == "q" || k == "esc") && !o.r.keymap().Modal {
				continue // they end it
			}
			shown := o.text()
			sure := k == "enter" && confirmed.MatchString(shown)
			before := o.b.changed()
			if len([]rune(k)) > 1 && !listed(o.r.keymap(), k) && key(k).Text != "" {
				o.write(k)
			} else {
				o.press(k)
			}
			changed := o.b.changed() != before
			if changed && !sure {
				t.Fatalf("%s: %s changed something without a confirmation:\n%s", sc.name, k, shown)
			}
			if !changed && strings.Contains(shown, "[> Cancel <]") {
				refused++
			}
			fits(t, o, fmt.Sprintf("%s, key %s", sc.name, k))
		}
		deployed, recovered, resolved = deployed+len(o.b.deploys), recovered+len(o.b.recovers), resolved+len(o.b.resolves)
	}
	if deployed == 0 || recovered == 0 || resolved == 0 || refused == 0 {
		t.Errorf("random keys deployed %d times, recovered %d, resolved %d and were at a Cancel %d: what never happens proves nothing", deployed, recovered, resolved, refused)
	}
}

// likely are keys and texts that lead on more often than those of the universe do.
var likely = []string{"enter", "enter", "enter", "tab", "tab", "D", "D", "A", "A", "A", "B", "C", "C", "C", "s", "s", "l", "n", "down", "down", "R", "esc", "3", dead().Execution, "a", "a", "K", "K", "F",
	"DemoApi", "TestApi"}

// atRandom lets what an operator starts from here on end at once.
func atRandom(o *operator) *operator {
	o.live, o.r.theme = false, faces[0].of()
	o.b.run, o.b.watch = nil, nil
	return o
}

// draw draws a key. A third of them do something, and dialogs are not only cancelled.
func (o *operator) draw(rnd *rand.Rand, keys []string) string {
	switch m := o.r.keymap(); rnd.IntN(3) {
	case 0:
		names := m.Keys[rnd.IntN(len(m.Keys))].Names
		return names[rnd.IntN(len(names))]
	case 1:
		if m.Modal {
			return []string{"tab", "enter"}[rnd.IntN(2)]
		}
	}
	return keys[rnd.IntN(len(keys))]
}

const hostile = "\x1b[31mX\x1b]52;c;cm0=\a\x9b2J\u202egpj\u200b\r\n\t\x00注文👨\u200d👩\u200d👧👍🏽किe\u0301\u0301\u0301\u0301\u0301\u0301 "

var (
	aValue = reflect.TypeFor[value.Value]()
	aTime  = reflect.TypeFor[time.Time]()
)

var ownStyle = regexp.MustCompile("\x1b\\[[0-9;:]*m")

// harmless checks that nothing but our own colours and line ends reaches the terminal.
func harmless(t *testing.T, o *operator, doing string) {
	t.Helper()
	out := strings.ReplaceAll(ownStyle.ReplaceAllString(o.r.View().Content, ""), "\n", "")
	if i := strings.IndexFunc(out, func(r rune) bool { return !unicode.IsGraphic(r) }); i >= 0 {
		t.Fatalf("%s: %q reaches the terminal", doing, out[i:min(i+40, len(out))])
	}
	if c := o.r.top().Command(); clean.Clean(c) != c {
		t.Fatalf("%s: the command to copy holds controls: %q", doing, c)
	}
}

// Hostile text in every field of plan, findings, stacks, events and outcome is shown as text (DESIGN §9).
func TestHostileTextIsShownNotEmitted(t *testing.T) {
	walks := [][]string{
		{}, {"down"}, {"enter"}, {"x", "enter"}, {"A"}, {"D"}, {"B"}, {"A", "D"}, {"?"}, {"y"}, {"y", "down", "y"}, {"/", "x", "enter", "n"}, {"f", "x", "tab"}, {":", "x"}, {"w"}, {"w", "w"}, {"g", "A"}, {"end", "up", "g", "A"}, {"z", "enter"}, {"enter", "/", "e", "enter", "N"},
		{"l"}, {"l", "C", "s"}, {"l", "d"}, {"l", "z"}, {"l", "B"}, {"l", "enter"}, {"l", "n", "d"}, {"l", "n", "n", "enter"}, {"l", "C", "down", "C", "s", "tab", "enter"},
		{"down", "down", "down", "A", "D", "tab", "enter"}, {"a", "K", "B"}, {"a", "K", "s", "tab", "enter"}, {"a", "end", "F"}, {"down", "X"},
		{"w"}, {"h", "down", "enter"}, {"h", "f", "x"}, {"h", "p", "left", "f", "space"}, {"h", "B"}, {"t", "enter"}, {"t", "f", "x"},
	}
	for _, a := range []taint{{}, {words: true}} {
		for _, st := range []Start{StartStacks, StartPlan, StartRecovery, StartOrphans} {
			for _, walk := range walks {
				o := operate(tainted{t, a}, fullBackend(), Options{Start: st, Stack: shop, Theme: "dark"})
				if len(walk) > 0 && !listed(o.r.keymap(), walk[0]) {
					continue // a walk of another screen
				}
				for i, k := range append([]string{""}, walk...) {
					if k != "" {
						o.press(k)
					}
					for _, size := range [][2]int{{80, 24}, {131, 50}, {40, 12}} {
						o.size(size[0], size[1])
						doing := fmt.Sprintf("%+v, %s %v step %d", a, st, walk, i)
						harmless(t, o, doing)
						fits(t, o, doing)
					}
				}
			}
		}
	}
}

// fullBackend answers with the story, and with what nothing of it has.
func fullBackend() *backend {
	b := newBackend()
	b.at(killed)
	b.summaries = func() []StackSummary {
		list := must(told[[]StackSummary](killed, "Stacks"))
		list[1].Bad = []record.BadRecord{{Key: "k", Reason: "r"}}
		return list
	}
	b.plan = planOf(killed, shop)
	b.plan.Items = append(b.plan.Items, planOf(free, refunds).Items...)
	b.plan.Notes = []string{"a note"}
	b.run = func(_ context.Context, sink event.Sink) (deploy.Outcome, error) {
		outcome, err := emitted(free.line(func(l *recorded.Line) bool { return l.Ask == "Deploy" }), sink)
		outcome.Outputs = []plan.Output{{Name: "Url", Value: value.Of("x")}}
		outcome.Emergency = "file"
		return outcome, err
	}
	return b
}

// A screen of a plan of ten thousand draws only what is in view.
func TestLongPlanIsWindowed(t *testing.T) {
	b := newBackend()
	b.plan = planOf(free, shop)
	for i := range 10_000 {
		b.plan.Items = append(b.plan.Items, plan.Item{ID: fmt.Sprintf("File%05d", i), Type: "Std::FS::File", Gen: 1, Action: plan.Create, Needs: []plan.Grant{plan.GrantChange}})
	}
	o := operate(t, b, Options{Start: StartPlan, Stack: shop, Theme: "none"})
	o.press("end")
	o.sees("8 same", "10008 of 10008")
	o.press("home", "pgdown")
	o.sees("File00004", "11 of 10008")
}

func BenchmarkView(b *testing.B) {
	o := at(StartPlan, nil, "down", "down", "down", "down")(b)
	o.r.theme, _ = theme.Parse("dark")
	o.size(200, 50)
	for b.Loop() {
		o.r.View()
	}
}

// A real program on a terminal emulator takes keys, draws, and ends.
func TestProgramOnATerminal(t *testing.T) {
	b := newBackend()
	r, err := prepare(context.Background(), b, Options{Start: StartPlan, Stack: shop, Theme: "none"})
	if err != nil {
		t.Fatal(err)
	}
	term := newTerminal(80, 24)
	defer term.close()
	p := tea.NewProgram(r, tea.WithInput(term.input()), tea.WithOutput(term), tea.WithWindowSize(80, 24), tea.WithoutSignalHandler(), tea.WithEnvironment([]string{"TERM=xterm-256color"}))
	done := make(chan error, 1)
	go func() { _, err := p.Run(); done <- err }()
	term.until(t, "4 blocked")
	for _, step := range []struct{ key, then string }{{"jjjj", "OrdersRole  orders-prod-OrdersRole"}, {"A", "approved 1 of the 3"}, {"D", "[> Cancel <]"},
		{"\t", "[> Deploy <]"}, {"\r", "ended, exit 3"}, {"q", "this plan was run"}} {
		term.typed(step.key)
		term.until(t, step.then)
	}
	term.typed("q")
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	if len(b.deploys) != 1 {
		t.Fatalf("deployed %d times", len(b.deploys))
	}
}
