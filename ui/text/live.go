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

// troubleLimit is how many lines of one kind are printed one by one.
const troubleLimit = 50

// heartbeat is how often the log of a silent run reports its progress.
const heartbeat = 10 * time.Second

// explained refusals get no line as calls: the wait or the failure that follows has their whole text.
var explained = []resource.Kind{resource.NotReady, resource.Busy, resource.Cooldown, resource.Rejected, resource.AccessDenied}

// Live is an event.Sink that writes one line for each thing that matters. How far the run is shows below these lines if the page
// may be redrawn, and otherwise in a heartbeat.
type Live struct {
	mu       sync.Mutex
	w        io.Writer
	page     Page
	timeline *watch.Timeline
	printed  map[string]int  // lines by their kind
	seen     map[string]bool // retries and waits that have had their line
	beat     *time.Timer     // nil after Close
	drawn    int             // lines of progress that are on the terminal
}

// NewLive starts writing to w.
func NewLive(w io.Writer, pg Page) *Live {
	l := &Live{w: w, page: pg}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reset()
	l.beat = time.AfterFunc(l.interval(), l.pulse)
	return l
}

func (l *Live) interval() time.Duration {
	if l.page.Redraws {
		return redrawEvery
	}
	return heartbeat
}

func (l *Live) reset() {
	l.timeline = &watch.Timeline{}
	l.printed = map[string]int{}
	l.seen = map[string]bool{}
}

// Close ends the output.
func (l *Live) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.erase()
	l.beat.Stop()
	l.beat = nil
}

// Write passes on other output for the same terminal, which the progress would draw over.
func (l *Live) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.erase()
	return l.w.Write(p)
}

func (l *Live) pulse() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.beat == nil {
		return
	}
	l.beat.Reset(l.interval())
	if l.page.Redraws {
		l.redraw()
		return
	}
	progress := l.timeline.Progress()
	l.print(plain, l.page.sign("  … ", "  still running: ")+words.Join("; ", howFar(progress), underWay(progress, time.Now())))
}

// Emit writes the line of an event, if it has one.
func (l *Live) Emit(e event.Envelope) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if _, begins := e.Event.(event.Began); begins {
		l.reset() // a rollback after a failed run has its own counts
	}
	l.timeline.Add(e)
	name := l.timeline.Label
	switch ev := e.Event.(type) {
	case event.Began:
		l.paragraph(bold, "", fmt.Sprintf("%s %s: %s, run %s", ev.Verb, ev.Stack, words.Count(len(ev.Items), "resource"), e.Execution))
		if !ev.Waits.IsZero() {
			l.paragraph(warn, "  ", words.Join(" ", "waiting", howLong(e.At, ev.Waits))+": a last request of the earlier run could still reach AWS")
		}
	case event.Phase:
		brief := l.page.Redraws && ev.Until.Sub(e.At) < heartbeat // the progress shows it
		if ev.Phase == "wait" && !brief && l.first("wait", ev.ID, ev.Detail) {
			l.entry(warn, "wait", words.Join(" ", name(ev.ID), howLong(e.At, ev.Until))+": "+ev.Detail)
		}
	case event.Called:
		if ev.Outcome != "ok" && !slices.Contains(explained, resource.Kind(ev.Outcome)) && l.first("call", ev.ID, ev.Call, ev.Outcome, ev.Code) {
			l.entry(warn, "call", fmt.Sprintf("%s %s: %s %s", name(ev.ID), ev.Call, ev.Outcome, ev.Code))
		}
	case event.Judged:
		if l.first("checked", ev.ID, ev.Row, string(ev.Choice)) {
			decision := when(ev.Choice != "", words.Join(", ", describe.Choice(ev.Choice), words.DecidedBy(ev.By)))
			l.entry(plain, "checked", words.Join(": ", name(ev.ID), describe.Verdict(ev.Verdict), decision))
		}
	case event.Settled:
		if r := ev.Result; l.lists(r) {
			what := words.Join(": ", words.Join("  ", name(ev.ID), ev.Physical), l.page.reason(r, ev.Reason))
			l.entry(resultTone(r), describe.Result(r).Row, tried(ev.Action, r)+what)
		}
	case event.Warning:
		l.entry(warn, "warning", words.Join(": ", name(ev.ID), ev.Text))
	case event.Draining:
		l.entry(warn, "stopping", describe.Stopping(ev).Full)
	case event.Ended:
		l.erase()
	}
}

// lists reports whether a result gets a line. A large run only counts what is no problem, and the outcome sums up what was skipped.
func (l *Live) lists(r event.Result) bool {
	if r == event.Unchanged || r == event.Skipped {
		return false
	}
	return resultTone(r) == bad || len(l.timeline.Began.Items) <= screenful
}

// howLong says "for up to 1m58s, until 18:58:42 UTC". It is "" for a wait without a fixed end, or the pause before a first retry.
func howLong(now, until time.Time) string {
	if until.Sub(now) < time.Second {
		return ""
	}
	return "for up to " + words.Span(until.Sub(now)) + ", until " + words.Clock(until)
}

// first reports whether a line is new. Repeats show only in the progress.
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
		l.paragraph(t, "  "+fit(kind, 11), text)
	case l.printed[kind] == troubleLimit+1:
		l.print(warn, fmt.Sprintf("  more       further %q lines are left out", kind))
	}
}

// paragraph wraps text for a terminal, which would break words. A log keeps it on one line.
func (l *Live) paragraph(t tone, head, text string) {
	lines := []string{text}
	if l.page.Width > 0 {
		lines = wrap(clean.Clean(text), l.page.width()-len(head))
	}
	for _, line := range lines {
		l.print(t, head+line)
		head = strings.Repeat(" ", len(head))
	}
}

func (l *Live) print(t tone, text string) {
	if l.beat == nil {
		return
	}
	if !l.page.Redraws {
		l.beat.Reset(heartbeat)
	}
	l.erase()
	fmt.Fprintln(l.w, l.page.paint(t, strings.TrimRight(text, " ")))
}
