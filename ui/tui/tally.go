package tui

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
)

const (
	patience   = 5 * time.Second // without any answer, before the screen says so
	longestLog = 100             // events kept for one resource; the store has all
)

// tally is what the events so far say about a run. A clean-up is several runs, one after another.
type tally struct {
	began    event.Began
	since    time.Time
	latest   time.Time
	tasks    []*task
	byKey    map[string]*task
	calls    []event.Envelope
	warnings []string
	stopping *event.Draining
	ended    *event.Ended
}

// task is one resource of a run.
type task struct {
	event.Item
	key     string
	phase   event.Phase
	since   time.Time // of the phase
	asked   time.Time // since when AWS owes it an answer; zero if it owes none
	lost    string    // why its last call got no answer
	refusal string    // of its last call
	result  event.Result
	reason  string
	log     []event.Envelope
}

func (t *task) busy() bool { return t.result == "" && t.phase.Phase != "" }

func refKey(stack record.StackID, id string, gen int) string {
	return fmt.Sprintf("%s/%s/%d", stack, id, gen)
}

func (p *tally) task(id string, gen int) *task {
	key := refKey(p.began.Stack, id, gen)
	if p.byKey == nil {
		p.byKey = map[string]*task{}
	}
	if p.byKey[key] == nil {
		p.byKey[key] = &task{Item: event.Item{ID: id, Gen: gen}, key: key}
		p.tasks = append(p.tasks, p.byKey[key])
	}
	return p.byKey[key]
}

func (p *tally) apply(env event.Envelope) {
	p.since, p.latest = cmp.Or(p.since, env.At), env.At
	switch e := env.Event.(type) {
	case event.Began:
		p.began = e
		if e.Verb == verbRecover { // in the order of the recovery screen
			e.Items = slices.SortedStableFunc(slices.Values(e.Items), func(a, b event.Item) int { return cmp.Compare(a.ID, b.ID) })
		}
		for _, it := range e.Items {
			t := p.task(it.ID, it.Gen)
			it.Type = cmp.Or(it.Type, t.Type)
			t.Item, t.result = it, ""
		}
	case event.Phase:
		p.task(e.ID, e.Gen).enter(e, env)
	case event.Called:
		t := p.task(e.ID, e.Gen)
		if t.lost = when(e.Outcome != "ok" && e.Code == "", e.Outcome); t.lost == "" {
			t.asked = time.Time{}
		}
		t.refusal = when(e.Outcome != "ok" && e.Code != "", "AWS refused "+e.Call+": "+e.Outcome)
		t.log, p.calls = logged(t.log, env), logged(p.calls, env)
	case event.Settled:
		p.settle(e)
	case event.Warning:
		p.warnings = append(p.warnings, when(e.ID != "", e.ID+": ")+e.Text)
	case event.Draining:
		p.stopping = &e
	case event.Ended:
		p.ended = &e
	}
}

func (p *tally) settle(e event.Settled) *task {
	// A replacement that never started ends under the version of the old resource.
	t := p.byKey[refKey(p.began.Stack, e.ID, e.Gen+1)]
	if t == nil || t.Action != action.Replace || e.Action != t.Action {
		t = p.task(e.ID, e.Gen)
	}
	t.result, t.reason = e.Result, cmp.Or(e.Reason, t.reason)
	t.Action, t.Physical = cmp.Or(e.Action, t.Action), cmp.Or(e.Physical, t.Physical)
	return t
}

func (t *task) enter(phase event.Phase, env event.Envelope) {
	if phase.Phase != t.phase.Phase || phase.Detail != t.phase.Detail {
		t.since, t.log = env.At, logged(t.log, env)
	}
	t.phase = phase
	switch {
	case phase.Phase == "settle" || phase.Phase == "confirm": // a read has been answered
		t.asked, t.lost = time.Time{}, ""
	case t.lost == "":
		t.asked = pick(phase.Phase == "wait", time.Time{}, env.At)
	}
}

func logged(log []event.Envelope, env event.Envelope) []event.Envelope {
	return append(log[max(len(log)+1-longestLog, 0):], env)
}

// silentSince returns since when everything under way has waited for an answer; zero if something got one.
func (p *tally) silentSince() (since time.Time) {
	for _, t := range p.tasks {
		if t.busy() && t.asked.IsZero() {
			return time.Time{}
		}
		if t.busy() && t.asked.After(since) {
			since = t.asked
		}
	}
	return since
}

func (p *tally) underWay() []string {
	return lists.Map(lists.Filter(p.tasks, (*task).busy), func(t *task) string { return t.ID })
}
