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

	"reclaim/engine/app"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/watch"
	"reclaim/ui/tui/widget"
)

// runScreen shows a run: one of ours, one of another process, or a past one. One of ours goes on when its screen is left.
type runScreen struct {
	view
	tally
	verb    string
	asked   map[string]intention // by task
	leftOut map[string]bool
	replan  planner // makes the run's plan again; nil if we do not have it

	live      bool
	outcome   app.Result
	failure   error
	missing   int // resources that the stack still lacks after a recovery
	stopAsked bool
	drain     chan struct{}      // nil unless the run is ours
	abort     context.CancelFunc // nil unless the run is ours
	film      *film              // nil unless it is played again

	parts   [partCount][]*task
	silence time.Time // see tally.silentSince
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

// work is what a run does.
type work func(context.Context, app.Control) (app.Result, error)

// start is the only place where the UI changes resources. The run replaces the screen on top, whose choices are used up.
// A signal does not cancel the run; model.leave lets it finish.
func (r *runScreen) start(work work) {
	r.back()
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
	r := m.newRun(st.ID, st.Lock.Verb, m.app.Line("status", st.word, "--follow"))
	r.began.Owner, r.since = st.Lock.Owner, st.Lock.Since
	r.follow(func(sink event.Sink) (app.Result, error) {
		outcome, err := m.app.Watch(r.ctx, st.Lock.Lock, sink)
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
	r.runsEnded++
	r.runs = slices.DeleteFunc(r.runs, func(other *runScreen) bool { return other == r })
	if !slices.Contains(r.screens, screen(r)) {
		r.tell(r.name() + ": " + r.ending().Text + when(err != nil, fmt.Sprint(": ", err))) // the history lacks a run that never began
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

func (r *runScreen) died() bool {
	_, ok := errors.AsType[*watch.DiedError](r.failure)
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
	q.update = func() {
		q.rest = paragraphs(fmt.Sprintf("%d under way, %d not started. It keeps running while you read this.", len(r.parts[active]), len(r.parts[queued])))
	}
	offer(&q.facts, "Y", "finish, stop", plain("what is under way ends normally. Nothing new is started."))
	offer(&q.facts, "X", "stop now", warn("what is under way may stay uncertain until you recover it."))
	r.confirm(q)
	q.command = ""
}

func (r *runScreen) keys() widget.Keys {
	next, _ := r.nextSteps()
	return slices.Concat(r.filmKeys(), next, widget.Keys{
		{Names: "enter", Word: "open", Help: "calls and answers of the row", Do: r.enter},
		{Names: "S", Word: "stop…", Help: "stop this run", Effect: widget.Acts, Do: r.askStop,
			Off: cmp.Or(when(!r.live, "It has ended."), when(r.drain == nil, "You are only watching."))},
		r.foldKey(when(r.live, "show all")),
	})
}

func (r *runScreen) enter() {
	t := current[*task](&r.view)
	if t == nil {
		r.zoom()
		return
	}
	r.openPage(func(*page) widget.Detail { return r.taskDetail(t, true) }).live = true
}

func (r *runScreen) copies() []clip {
	t := cmp.Or(current[*task](&r.view), &task{})
	return slices.Concat(outputClips(r.outcome.Outputs), []clip{{"ID", t.Physical}, {"reason", t.reason}, {"run", r.outcome.Execution}},
		lists.Map(r.outcome.Next, func(command string) clip { return clip{"next", command} }))
}
