package tui

import (
	"context"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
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

// openPast shows how a run ended, or plays it from its start.
func (m *model) openPast(e *record.Execution, play bool) {
	r := m.newRun(e.Stack, e.Verb, m.app.Line("history", m.home.lookup(e.Stack).word, e.ID))
	r.outcome.Outcome = deploy.Outcome{Execution: e.ID, Exit: e.Exit, Summary: e.Result, Outputs: e.Outputs}
	read := func(context.Context) ([]event.Envelope, error) { return m.app.Events(e.ID) }
	loadOver(m.top().base(), read, func(events []event.Envelope) {
		if play && len(events) == 0 {
			m.tell("This run can no longer be played. enter lists its steps.")
			return
		}
		m.open(r)
		r.film = &film{events: events, playing: play}
		if play {
			r.play()
			return
		}
		r.seek(len(events))
		r.film, r.live = nil, false
		r.arrange()
	})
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

func (r *runScreen) seek(to int) {
	f := r.film
	if to = min(max(to, 1), len(f.events)); to < f.at {
		r.tally, f.at = tally{}, 0
	}
	for ; f.at < to; f.at++ {
		r.apply(f.events[f.at])
	}
	r.live = r.ended == nil
	r.arrange()
}

func (r *runScreen) filmKeys() widget.Keys {
	f := r.film
	if f == nil {
		return nil
	}
	to := func(at int) func() { return func() { f.playing = false; r.seek(at) } }
	return widget.Keys{
		{Names: "space p", Word: pick(f.playing, "pause", "play"), Help: "play or pause", Do: func() {
			f.playing = !f.playing
			r.seek(f.at % len(f.events))
		}},
		{Names: "right", Show: "←→", Word: "step", Help: "one step", Do: to(f.at + 1)},
		{Names: "left", Do: to(f.at - 1)},
		{Names: "home", Show: "home end", Help: "first, last step", Do: to(0)},
		{Names: "end", Do: to(len(f.events))},
	}
}
