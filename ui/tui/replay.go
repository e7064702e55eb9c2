package tui

import (
	"context"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/runevents"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// A film shows one event in each frame, or more so that it has at most filmFrames.
const (
	frameTime  = 150 * time.Millisecond
	filmFrames = 100
)

// film is a past run that is played again.
type film struct {
	events  []event.Envelope
	at      int
	playing bool
}

// pastView says how a past run is shown.
type pastView int

const (
	asTimeline pastView = iota
	asFilm              // played from its start
)

// openPast shows a run that is over.
func (m *model) openPast(e *record.Run, how pastView) {
	read := func(ctx context.Context) (stackinfo.Past, error) { return m.app.StackInfo.Past(ctx, *e) }
	loadOver(m.top().base(), read, func(past stackinfo.Past) { m.showPast(e, past, how) })
}

func (m *model) showPast(e *record.Run, past stackinfo.Past, how pastView) *runScreen {
	st := m.home.lookup(e.Stack)
	r := m.newRun(e.Stack, e.Verb, m.app.Line("history", st.word, e.ID))
	r.outcome.Outcome = deploy.Outcome{Execution: e.ID, Exit: e.Exit, Summary: e.Result, Outputs: e.Outputs}
	r.superseded = st.Last == nil || st.Last.ID != e.ID
	if e.Ended.IsZero() {
		r.failure = &runevents.DiedError{Execution: e.ID}
	}
	m.open(r)
	r.plan = describe.ReviewOfRun(past.Plan)
	r.gaps = describe.Gaps(e, &past)
	if how == asFilm {
		r.film = &film{events: past.Events, playing: true}
		r.play()
		return r
	}
	r.timeline = past.Timeline()
	r.arrange()
	return r
}

func (r *runScreen) play() {
	if r.ctx.Err() != nil {
		return
	}
	if f := r.film; f.playing {
		r.seek(f.at + 1 + len(f.events)/filmFrames)
		f.playing = f.at < len(f.events)
	}
	r.after(frameTime, r.play)
}

// seek shows the run as it stood after a number of its events.
func (r *runScreen) seek(to int) {
	f := r.film
	to = min(max(to, 1), len(f.events))
	if to < f.at { // A timeline cannot be rewound, so build a new one.
		r.timeline = &runevents.Timeline{}
		f.at = 0
	}
	for ; f.at < to; f.at++ {
		r.timeline.Add(f.events[f.at])
	}
	r.live = r.timeline.Ended == nil
	r.arrange()
}

func (r *runScreen) filmKeys() widget.Keys {
	f := r.film
	if f == nil {
		return nil
	}
	to := func(at int) func() {
		return func() {
			f.playing = false
			r.seek(at)
		}
	}
	word := "play"
	if f.playing {
		word = "pause"
	}
	return widget.Keys{
		{Names: "space", Word: word, Help: "play or pause", Do: func() {
			f.playing = !f.playing
			r.seek(f.at % len(f.events))
		}},
		{Names: "right", Show: "←→", Word: "step", Help: "one step", Do: to(f.at + 1)},
		{Names: "left", Do: to(f.at - 1)},
		{Names: "home", Show: "home end", Help: "first, last step", Do: to(0)},
		{Names: "end", Do: to(len(f.events))},
	}
}
