package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/event"
	"reclaim/engine/record"
	"reclaim/ui/app"
	"reclaim/ui/text"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// runScreen shows a run: one of ours, one of another process, or a past one. One of ours goes on when its screen is left.
type runScreen struct {
	view
	progress
	verb    string
	asked   map[string]intention // by task
	leftOut map[string]bool
	again   planner // makes the run's plan again; nil if we do not have it

	live      bool
	outcome   app.Result
	failure   error
	missing   int // resources that the stack still lacks after a recovery
	stopAsked bool
	drain     chan struct{}      // nil unless the run is ours
	abort     context.CancelFunc // nil unless the run is ours
	film      *film              // nil unless it is played again

	unfolded bool
	parts    [partCount][]*task
	silence  time.Time // see progress.silentSince
}

// intention is what the user chose for a resource.
type intention struct{ sign, text string }

func (m *model) newRun(id record.StackID, verb, command string) *runScreen {
	r := &runScreen{view: m.newView(id), verb: verb, asked: map[string]intention{}, leftOut: map[string]bool{}}
	r.command, r.began.Stack = command, id
	return r
}

// runOf returns our run on a stack, or nil.
func (m *model) runOf(id record.StackID) *runScreen {
	if i := slices.IndexFunc(m.runs, func(r *runScreen) bool { return r.began.Stack == id }); i >= 0 {
		return m.runs[i]
	}
	return nil
}

// start is the only place where the UI changes resources. A signal does not cancel the run; model.leave lets it finish.
func (r *runScreen) start(work func(context.Context, app.Control) (app.Result, error)) {
	ctx, abort := context.WithCancel(context.WithoutCancel(r.ctx))
	r.drain, r.abort, r.cancel, r.since = make(chan struct{}), abort, func() {}, r.now()
	r.runs = append(r.runs, r)
	r.follow(func(sink event.Sink) (app.Result, error) {
		defer abort()
		return work(ctx, app.Control{Sink: sink, Stop: r.drain})
	})
}

func (m *model) watch(st *stack) {
	if r := m.runOf(st.ID); r != nil {
		m.close(r)
		m.open(r)
		return
	}
	r := m.newRun(st.ID, st.Hold.Verb, m.app.Line("status", st.word, "--follow"))
	r.began.Owner, r.since = st.Hold.Owner, st.Hold.Since
	r.follow(func(sink event.Sink) (app.Result, error) {
		outcome, err := m.app.Watch(r.ctx, st.Hold.Hold, sink)
		return app.Result{Outcome: outcome}, err
	})
}

// stream carries events to the UI without ever blocking the run.
type stream struct {
	mu     sync.Mutex
	events []event.Envelope
	end    func() // set once the run is over
	ready  chan struct{}
}

// Emit implements event.Sink.
func (s *stream) Emit(e event.Envelope) { s.put(func() { s.events = append(s.events, e) }) }

func (s *stream) put(change func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change()
	select {
	case s.ready <- struct{}{}:
	default:
	}
}

func (r *runScreen) follow(work func(event.Sink) (app.Result, error)) {
	s := &stream{ready: make(chan struct{}, 1)}
	r.live = true
	r.open(r)
	r.working.Go(func() {
		result, err := work(s)
		s.put(func() { s.end = func() { r.end(result, err) } })
	})
	r.listen(s)
}

// listen takes events in batches, so that a large run costs a few redraws a second.
func (r *runScreen) listen(s *stream) {
	r.do(func() tea.Msg {
		<-s.ready
		s.mu.Lock()
		defer s.mu.Unlock()
		events, end := s.events, s.end
		s.events = nil
		return step(func() {
			for _, e := range events {
				r.apply(e)
			}
			if end != nil {
				end()
				return
			}
			r.arrange()
			r.after(50*time.Millisecond, func() { r.listen(s) })
		})
	})
}

func (r *runScreen) end(result app.Result, err error) {
	r.live, r.outcome, r.failure = false, result, err
	for _, it := range result.Items {
		t := r.settle(event.Settled{ID: it.ID, Gen: it.Gen, Action: it.Action, Result: it.Result, Reason: it.Reason})
		t.Type = cmp.Or(t.Type, it.Type)
	}
	r.list, r.unfolded = widget.List{}, false
	r.arrange()
	r.home.refresh()
	if r.drain == nil {
		return
	}
	r.runs = slices.DeleteFunc(r.runs, func(other *runScreen) bool { return other == r })
	if !slices.Contains(r.screens, screen(r)) {
		r.tell("%s: %s", r.name(), r.ending().Text)
	}
	if r.leaving {
		r.leave()
	} else if r.verb == verbRecover {
		load(&r.view, "reading the store", func(ctx context.Context) (app.Counts, error) { return r.app.Counts(ctx, r.stack) },
			func(c app.Counts) { r.missing = c.Missing })
	}
}

func (r *runScreen) tick() {
	if r.live {
		r.arrange()
	}
}

func (r *runScreen) searchChanged() { r.arrange() }

func (r *runScreen) died() bool {
	_, ok := errors.AsType[*text.DiedError](r.failure)
	return ok
}

func (r *runScreen) stop() {
	if !r.stopAsked {
		r.stopAsked = true
		close(r.drain)
	}
}

func (r *runScreen) askStop() {
	q := &question{title: "Stop the " + r.verb + " of " + r.name() + "?", verb: "finish, then stop", yes: r.stop,
		refusal: func() string { return when(!r.live, "It has ended. enter goes back.") },
		other:   widget.Keys{{Names: "X", Word: "stop now", Help: "stop now", Effect: widget.Acts, Do: func() { r.stop(); r.abort() }}}}
	q.rest = func(int) (out widget.Text) {
		out.Say(theme.Plain, fmt.Sprintf("%d under way, %d not started. It keeps running while you read this.", len(r.parts[active]), len(r.parts[queued])))
		out.Gap()
		offer(&out, "Y", "finish, stop", plain("what is under way ends normally. Nothing new is started."))
		offer(&out, "X", "stop now", warn("what is under way may stay uncertain until you recover it."))
		return out
	}
	r.confirm(q)
	q.command = ""
}

func (r *runScreen) keys() widget.Keys {
	return slices.Concat(r.filmKeys(), collect(r.nextSteps(), func(s nextStep) widget.Key { return s.Key }), widget.Keys{
		{Names: "enter", Word: "open", Help: "calls and answers of the row", Do: r.enter},
		{Names: "S", Word: "stop…", Help: "stop this run", Effect: widget.Acts, Do: r.askStop,
			Off: cmp.Or(when(!r.live, "It has ended."), when(r.drain == nil, "You are only watching."))},
		{Names: "x", Word: when(r.live, "show all"), Help: "show what is folded", Do: func() { r.unfolded = !r.unfolded; r.arrange() }},
	})
}

func (r *runScreen) enter() {
	t := current[*task](&r.view)
	if t == nil {
		r.zoom(r)
		return
	}
	r.openPage(func(*page) (string, widget.Text) {
		d := r.taskDetail(t, true)
		return d.Title, d.All()
	})
}

func (r *runScreen) copies() []clip {
	t := cmp.Or(current[*task](&r.view), &task{})
	return slices.Concat(outputClips(r.outcome.Outputs), []clip{{"ID", t.Physical}, {"reason", t.reason}, {"run", r.outcome.Execution}},
		collect(r.outcome.Next, func(command string) clip { return clip{"next", command} }))
}
