package text

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/model/event"
	"reclaim/engine/model/resource"
	"reclaim/engine/watch"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// liveFold is the size of run above which successes are only counted.
const liveFold = 50

// troubleLimit is how many lines of one kind are printed one by one.
const troubleLimit = 50

// heartbeat is how often a silent run reports its progress.
const heartbeat = 10 * time.Second

// passing refusals get no line as calls: the wait or the failure that follows has their whole text.
var passing = []resource.Kind{resource.NotReady, resource.Busy, resource.Cooldown}

// Live is an event.Sink that writes lines for a log: one for each thing that matters, and a heartbeat with counts.
type Live struct {
	mu       sync.Mutex
	w        io.Writer
	page     Page
	progress *watch.Progress
	printed  map[string]int  // lines by their kind
	seen     map[string]bool // retries and waits that have had their line
	beat     *time.Timer     // nil after Close
}

// NewLive starts writing to w.
func NewLive(w io.Writer, pg Page) *Live {
	l := &Live{w: w, page: pg}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reset()
	l.beat = time.AfterFunc(heartbeat, l.pulse)
	return l
}

func (l *Live) reset() {
	l.progress, l.printed, l.seen = watch.NewProgress(), map[string]int{}, map[string]bool{}
}

// Close ends the output.
func (l *Live) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.beat.Stop()
	l.beat = nil
}

func (l *Live) pulse() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.print(plain, l.page.sign("  … ", "  still running: ")+words.Join("; ", howFar(l.progress), underWay(l.progress, time.Now())))
}

// Emit writes the line of an event, if it has one.
func (l *Live) Emit(e event.Envelope) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch ev := e.Event.(type) {
	case event.Began:
		l.reset() // a rollback after a failed run has its own counts
		l.print(bold, fmt.Sprintf("%s %s: %s, run %s", ev.Verb, ev.Stack, words.Count(len(ev.Items), "resource"), e.Execution))
		if !ev.Waits.IsZero() {
			l.print(warn, "  waiting until "+words.Stamp(ev.Waits)+": a last request of the earlier run could still reach AWS")
		}
	case event.Phase:
		if ev.Phase == "wait" && l.first("wait", ev.ID, ev.Detail) {
			l.entry(warn, "wait", fmt.Sprintf("%s until %s: %s", ev.ID, words.Stamp(ev.Until), ev.Detail))
		}
	case event.Called:
		if ev.Outcome != "ok" && !slices.Contains(passing, resource.Kind(ev.Outcome)) && l.first("call", ev.ID, ev.Call, ev.Outcome, ev.Code) {
			l.entry(warn, "call", fmt.Sprintf("%s %s: %s %s", ev.ID, ev.Call, ev.Outcome, ev.Code))
		}
	case event.Judged:
		if l.first("checked", ev.ID, ev.Row, string(ev.Choice)) {
			decision := when(ev.Choice != "", words.Join(", ", describe.Choice(ev.Choice), words.DecidedBy(ev.By)))
			l.entry(plain, "checked", words.Join(": ", ev.ID, describe.Verdict(ev.Verdict), decision))
		}
	case event.Settled:
		if r := ev.Result; r != event.Unchanged && (resultTone(r) == bad || l.progress.Total <= liveFold) {
			what := words.Join(": ", words.Join("  ", ev.ID, ev.Physical), when(r != event.Done, ev.Reason))
			l.entry(resultTone(r), describe.Result(r).Row, tried(ev.Action, r)+what)
		}
	case event.Warning:
		l.entry(warn, "warning", words.Join(": ", ev.ID, ev.Text))
	case event.Draining:
		l.entry(warn, "stopping", describe.Stopping(ev).Full)
	}
	l.progress.Add(e)
}

// first reports whether a line is new. Repeats show only in the heartbeat.
func (l *Live) first(about ...string) bool {
	key := strings.Join(about, "\x00")
	seen := l.seen[key]
	l.seen[key] = true
	return !seen
}

// entry prints up to troubleLimit lines of one kind.
func (l *Live) entry(t tone, kind, text string) {
	switch l.printed[kind]++; {
	case l.printed[kind] <= troubleLimit:
		head, lines := "  "+fit(kind, 11), []string{text}
		if l.page.Width > 0 { // a terminal would break words; a log keeps one line an entry
			lines = wrap(clean.Clean(text), l.page.width()-len(head))
		}
		for _, line := range lines {
			l.print(t, head+line)
			head = strings.Repeat(" ", len(head))
		}
	case l.printed[kind] == troubleLimit+1:
		l.print(warn, fmt.Sprintf("  more       further %q lines are left out", kind))
	}
}

func (l *Live) print(t tone, text string) {
	if l.beat != nil {
		l.beat.Reset(heartbeat)
		fmt.Fprintln(l.w, l.page.paint(t, strings.TrimRight(text, " ")))
	}
}
