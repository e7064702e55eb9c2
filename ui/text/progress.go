package text

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/event"
	"reclaim/ui/text/describe"
)

// Progress is how far an execution is, as its events say.
type Progress struct {
	Total    int                  `json:"total"` // items that the run is about
	Settled  map[event.Result]int `json:"settled"`
	UnderWay []Activity           `json:"underWay"` // by ID
	Draining string               `json:"draining,omitempty"`
	Waits    time.Time            `json:"waits,omitzero"` // until when calls of the lock's previous owner may still arrive
	Events   uint64               `json:"events"`
	At       time.Time            `json:"at"` // of the last event
	Ended    bool                 `json:"ended"`
}

// Activity is a resource that is being worked on.
type Activity struct {
	ID    string    `json:"id"`
	Gen   int       `json:"generation"`
	Phase string    `json:"phase"`
	Since time.Time `json:"since"`
	Until time.Time `json:"until,omitzero"` // of a wait
}

// ProgressOf adds events up, in their order.
func ProgressOf(events func(yield func(event.Envelope))) *Progress {
	p := &Progress{Settled: map[event.Result]int{}, UnderWay: []Activity{}}
	busy := map[string]Activity{}
	events(func(e event.Envelope) {
		p.Events, p.At = e.N, e.At
		switch ev := e.Event.(type) {
		case event.Began:
			p.Total, p.Waits = len(ev.Items), ev.Waits
		case event.Phase:
			busy[ev.ID] = Activity{ev.ID, ev.Gen, ev.Phase, e.At, ev.Until}
		case event.Settled:
			delete(busy, ev.ID)
			p.Settled[ev.Result]++
		case event.Draining:
			p.Draining = ev.Why
		case event.Ended:
			p.Ended = true
		}
	})
	for _, id := range slices.Sorted(maps.Keys(busy)) {
		p.UnderWay = append(p.UnderWay, busy[id])
	}
	return p
}

// settledWords is "3 of 10 finished (1 failed, 2 done)".
func settledWords(settled map[event.Result]int, total int) string {
	n := 0
	for _, c := range settled {
		n += c
	}
	text := fmt.Sprintf("%d of %d finished", n, total)
	if c := resultCounts(settled); c != "" {
		text += " (" + c + ")"
	}
	return text
}

// underWayShown is how many activities a line names.
const underWayShown = 3

// Done counts the finished items.
func (p *Progress) Done() int {
	n := 0
	for _, c := range p.Settled {
		n += c
	}
	return n
}

// Far says how far the run is: "3 of 10 finished (1 failed, 2 done)".
func (p *Progress) Far() string { return settledWords(p.Settled, p.Total) }

// Doing names a few active resources: "OrdersRole: create (5s)".
func (p *Progress) Doing(now time.Time) []string {
	var out []string
	for _, a := range p.UnderWay[:min(len(p.UnderWay), underWayShown)] {
		t := fmt.Sprintf("%s: %s (%s)", a.ID, describe.Phase(event.Phase{Phase: a.Phase}, now).Row, span(max(0, now.Sub(a.Since))))
		if !a.Until.IsZero() {
			t += ", until " + Stamp(a.Until)
		}
		out = append(out, t)
	}
	if n := len(p.UnderWay) - underWayShown; n > 0 {
		out = append(out, fmt.Sprintf("and %d more", n))
	}
	return out
}

func (w *page) progress(p *Progress) {
	text := p.Far()
	if !p.At.IsZero() {
		text += "; last event " + Age(w.Now, p.At)
	}
	w.labelled(2, 11, "progress", text, plain)
	if p.Draining != "" {
		w.labelled(2, 11, "stopping", describe.Stopping(event.Draining{Why: p.Draining}).Full, warn)
	}
	doing := p.Doing(w.Now)
	if len(doing) > 0 {
		w.labelled(2, 11, "under way", strings.Join(doing, "; "), plain)
	}
}
