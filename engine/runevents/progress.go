package runevents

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
	Name  string    `json:"name,omitempty"` // see event.Item
	Phase string    `json:"phase"`
	Since time.Time `json:"since"`
	Until time.Time `json:"until,omitzero"` // of a wait
}

// Progress sums up the timeline.
func (l *Timeline) Progress() *Progress {
	p := &Progress{Settled: map[event.Result]int{}, UnderWay: []Activity{},
		Waits: l.Began.Waits, Events: l.events, At: l.Latest, Ended: l.Ended != nil}
	if l.Stopping != nil {
		p.Draining = l.Stopping.Why
	}
	for _, t := range l.Tasks {
		if t.Busy() {
			p.UnderWay = append(p.UnderWay, Activity{ID: t.ID, Gen: t.Gen, Name: t.Name, Phase: t.Phase.Phase, Since: t.PhaseSince, Until: t.Phase.Until})
		}
		if !t.IsListed() {
			continue
		}
		p.Total++
		if t.Result != "" {
			p.Settled[t.Result]++
		}
	}
	slices.SortStableFunc(p.UnderWay, func(a, b Activity) int { return cmp.Compare(a.ID, b.ID) })
	return p
}

// Done counts the finished items. A skipped item was never started, so it is not among them.
func (p *Progress) Done() int {
	n := 0
	for _, c := range p.Settled {
		n += c
	}
	return n - p.Settled[event.Skipped]
}
