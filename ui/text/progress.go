package text

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/event"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// Progress is how far a run is, as its events say.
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
	p := newProgress()
	events(p.add)
	return p
}

func newProgress() *Progress {
	return &Progress{Settled: map[event.Result]int{}, UnderWay: []Activity{}}
}

func (p *Progress) add(e event.Envelope) {
	p.Events, p.At = e.N, e.At
	switch ev := e.Event.(type) {
	case event.Began:
		p.Total, p.Waits = len(ev.Items), ev.Waits
	case event.Phase:
		p.setActivity(ev.ID, Activity{ev.ID, ev.Gen, ev.Phase, e.At, ev.Until})
	case event.Settled:
		p.setActivity(ev.ID)
		p.Settled[ev.Result]++
	case event.Draining:
		p.Draining = ev.Why
	case event.Ended:
		p.Ended = true
	}
}

// setActivity replaces a resource's activity, or removes it.
func (p *Progress) setActivity(id string, to ...Activity) {
	if i, found := slices.BinarySearchFunc(p.UnderWay, id, func(a Activity, id string) int { return cmp.Compare(a.ID, id) }); found {
		p.UnderWay = slices.Replace(p.UnderWay, i, i+1, to...)
	} else {
		p.UnderWay = slices.Insert(p.UnderWay, i, to...)
	}
}

// Done counts the finished items.
func (p *Progress) Done() int {
	n := 0
	for _, c := range p.Settled {
		n += c
	}
	return n
}

// Far says how far the run is: "3 of 10 finished (1 failed, 2 done)".
func (p *Progress) Far() string {
	return fmt.Sprintf("%d of %d finished", p.Done(), p.Total) + when(p.Done() > 0, " ("+describe.Counts(p.Settled)+")")
}

// Doing names a few active resources: "OrdersRole: creating (5s)".
func (p *Progress) Doing(now time.Time) string {
	return words.Some(each(p.UnderWay, func(a Activity) string {
		phase := describe.Phase(event.Phase{Phase: a.Phase}, now).Row
		return fmt.Sprintf("%s: %s (%s)", a.ID, phase, span(max(0, now.Sub(a.Since)))) + when(!a.Until.IsZero(), " until "+Stamp(a.Until))
	}), 3)
}
