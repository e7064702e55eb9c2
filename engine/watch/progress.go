package watch

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/event"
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

// NewProgress returns the progress of a run without events.
func NewProgress() *Progress {
	return &Progress{Settled: map[event.Result]int{}, UnderWay: []Activity{}}
}

// Add counts the next event.
func (p *Progress) Add(e event.Envelope) {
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
