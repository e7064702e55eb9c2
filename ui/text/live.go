package text

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"time"

	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// liveFold is the size of run above which successes are only counted.
const liveFold = 50

// troubleLimit is how many lines of one kind are printed one by one.
const troubleLimit = 50

// heartbeat is how often a silent run reports its progress.
const heartbeat = 10 * time.Second

// Live writes a run's events as lines for a log: one for each thing that matters, and a heartbeat with counts. It is an
// event.Sink.
type Live struct {
	mu      sync.Mutex
	w       io.Writer
	page    Page
	total   int
	settled map[event.Result]int
	printed map[string]int    // lines by what they are about
	busy    map[string]string // phases of active resources, by ID
	retried map[string]bool   // retry and wait lines that were printed already
	quiet   bool              // nothing was printed since the last beat
	stop    chan struct{}
	stopped sync.WaitGroup
}

// NewLive starts writing to w; Close ends the heartbeat.
func NewLive(w io.Writer, pg Page) *Live {
	l := &Live{w: w, page: pg, settled: map[event.Result]int{}, printed: map[string]int{}, busy: map[string]string{}, retried: map[string]bool{},
		stop: make(chan struct{})}
	l.stopped.Go(l.beat)
	return l
}

// Close stops the heartbeat.
func (l *Live) Close() {
	close(l.stop)
	l.stopped.Wait()
}

func (l *Live) beat() {
	t := time.NewTicker(heartbeat)
	defer t.Stop()
	for {
		select {
		case <-l.stop:
			return
		case <-t.C:
			l.mu.Lock()
			l.pulse()
			l.mu.Unlock()
		}
	}
}

// pulse prints the progress if nothing was printed since the last beat. The caller locks mu.
func (l *Live) pulse() {
	if !l.quiet {
		l.quiet = true
		return
	}
	text := "  … " + settledWords(l.settled, l.total)
	if l.page.Words {
		text = "  still running: " + settledWords(l.settled, l.total)
	}
	for id, phase := range l.busy {
		text += fmt.Sprintf("; %s: %s", clean.Clean(id), clean.Clean(phase))
		if len(l.busy) > 1 {
			text += fmt.Sprintf(" and %d more", len(l.busy)-1)
		}
		break
	}
	fmt.Fprintln(l.w, text)
}

// Emit writes the line of an event, if it has one.
func (l *Live) Emit(e event.Envelope) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch ev := e.Event.(type) {
	case event.Began:
		l.began(e, ev)
	case event.Phase:
		l.busy[ev.ID] = describe.Phase(event.Phase{Phase: ev.Phase}, e.At).Row
		if ev.Phase == "wait" && l.first("wait", ev.ID, ev.Detail) {
			l.limited("waits", warn, fmt.Sprintf("  wait       %s until %s: %s", ev.ID, Stamp(ev.Until), ev.Detail))
		}
	case event.Called:
		if ev.Outcome != "ok" && l.first("call", ev.ID, ev.Call, ev.Outcome, ev.Code) {
			l.limited("calls that did not succeed", warn, fmt.Sprintf("  call       %s %s: %s %s", ev.ID, ev.Call, ev.Outcome, ev.Code))
		}
	case event.Judged:
		if !l.first("judged", ev.ID, ev.Row, string(ev.Choice)) {
			break
		}
		l.limited("checked creates", plain, fmt.Sprintf("  checked    %s: %s%s", ev.ID, describe.Verdict(ev.Verdict), judgedBy(ev)))
	case event.Settled:
		l.settle(ev)
	case event.Warning:
		l.limited("warnings", warn, "  warning    "+join(ev.ID, ev.Text))
	case event.Draining:
		l.say(warn, "  stopping   "+describe.Stopping(ev).Full)
	}
}

// judgedBy says what the run does about a finding, and who decided it.
func judgedBy(ev event.Judged) string {
	switch {
	case ev.Choice == "":
		return ""
	case ev.By == "":
		return ": " + describe.Choice(ev.Choice)
	default:
		return ": " + describe.Choice(ev.Choice) + ", " + ev.By
	}
}

// first reports whether a line is new. Repeats show only in the heartbeat.
func (l *Live) first(about ...string) bool {
	key := strings.Join(about, "\x00")
	seen := l.retried[key]
	l.retried[key] = true
	return !seen
}

func join(id, text string) string {
	if id == "" {
		return text
	}
	return id + ": " + text
}

func (l *Live) began(e event.Envelope, b event.Began) {
	l.total = len(b.Items)
	clear(l.settled) // a rollback after a failed run has its own counts
	clear(l.busy)
	clear(l.printed)
	clear(l.retried)
	l.say(bold, fmt.Sprintf("%s %s: %s, run %s", b.Verb, b.Stack, Plural(l.total, "resource", "resources"), e.Execution))
	if !b.Waits.IsZero() {
		l.say(warn, "  waiting until "+Stamp(b.Waits)+": a last request of the earlier run could still reach AWS")
	}
}

func (l *Live) settle(ev event.Settled) {
	delete(l.busy, ev.ID)
	l.settled[ev.Result]++
	switch ev.Result {
	case event.Unchanged:
		return
	case event.Done, event.Kept, event.Skipped:
		if l.total > liveFold {
			return
		}
	default:
	}
	text := fmt.Sprintf("  %s%s%s", fit(describe.Result(ev.Result).Row, 11), tried(ev.Action, ev.Result), ev.ID)
	if ev.Physical != "" {
		text += "  " + ev.Physical
	}
	if ev.Reason != "" && ev.Result != event.Done {
		text += ": " + ev.Reason
	}
	l.limited("with the result "+strconv.Quote(describe.Result(ev.Result).Row), resultTone(ev.Result), text)
}

// tried is the column of the action beside its result; empty for what the plan had blocked already.
func tried(action string, r event.Result) string {
	if action == string(r) || r == event.Unchanged {
		action = ""
	}
	return fit(describe.Action(plan.Action(action)), 8)
}

// limited prints up to troubleLimit lines of one kind.
func (l *Live) limited(kind string, t tone, text string) {
	l.printed[kind]++
	switch n := l.printed[kind]; {
	case n <= troubleLimit:
		l.say(t, text)
	case n == troubleLimit+1:
		l.say(warn, fmt.Sprintf("  more       %s are not listed one by one from here on", kind))
	}
}

func (l *Live) say(t tone, text string) {
	l.quiet = false
	fmt.Fprintln(l.w, l.page.paint(t, strings.TrimRight(clean.Clean(text), " ")))
}
