package tui

import (
	"context"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/record"
	"reclaim/engine/schedule"
	"reclaim/ui/tui/widget"
)

// screen is one place in the UI. Each embeds a view.
type screen interface {
	base() *view
	frame() widget.Frame
	keys() widget.Keys
	// tick is called every second while the screen is open, and when it comes to the top again.
	tick()
	// subject is the stack that h, w and R act on.
	subject() record.StackID
	// copies are what y offers beside the command.
	copies() []clip
	// searchChanged is called when a search or filter begins or ends.
	searchChanged()
}

// view is the state that all screens have.
type view struct {
	*model
	ctx    context.Context // ends when the screen is left
	cancel context.CancelFunc
	stack  record.StackID

	list    widget.List
	pager   *widget.Pager // replaces the list where it is set
	field   *field        // takes the keyboard where it is set
	modal   bool          // no key leads to another screen
	sought  string
	command string             // does the same in a shell
	busy    string             // what the screen waits for
	checked *schedule.Progress // of that wait
	err     error              // of the last read
}

func (m *model) newView(stack record.StackID) view {
	ctx, cancel := context.WithCancel(m.ctx)
	return view{model: m, ctx: ctx, cancel: cancel, stack: stack}
}

func (v *view) base() *view             { return v }
func (v *view) searchChanged()          {}
func (v *view) tick()                   {}
func (v *view) subject() record.StackID { return v.stack }
func (v *view) copies() []clip          { return nil }

// attended reports whether the user is typing or reading something over this screen, so that it must not change by itself.
func (v *view) attended() bool { return v.field != nil || v.top().base() != v }

// waiting is the refusal for keys that need the current read to end.
func (v *view) waiting() string { return when(v.busy != "", "One moment: "+v.busy+".") }

// scroller is what list and pager have in common.
type scroller interface {
	Move(n int)
	Height() int
	Find(query string, dir int) bool
	Next() bool
}

func (v *view) scroller() scroller {
	if v.pager != nil {
		return v.pager
	}
	return &v.list
}

// background runs work off the UI's goroutine, and then on it, unless the screen was left.
func background[T any](v *view, work func(context.Context) (T, error), then func(T, error)) {
	v.do(func() tea.Msg {
		result, err := work(v.ctx)
		return step(func() {
			if v.ctx.Err() == nil {
				then(result, err)
			}
		})
	})
}

// load is background work with a spinner. The screen shows its error.
func load[T any](v *view, doing string, work func(context.Context) (T, error), then func(T)) {
	checked := new(schedule.Progress)
	v.busy, v.checked, v.err = doing, checked, nil
	v.do(v.spinner.Tick)
	background(v, func(ctx context.Context) (T, error) { return work(checked.Watch(ctx)) }, func(result T, err error) {
		if v.busy, v.err = "", err; err == nil {
			then(result)
		}
	})
}

// poller paces a read that repeats.
type poller struct {
	active bool
	due    time.Time
}

// poll repeats a read of the store, at most a tenth of the time however large the store is.
func poll[T any](v *view, p *poller, work func(context.Context) (T, error), then func(T, error)) {
	began := v.now()
	if p.active || began.Before(p.due) {
		return
	}
	p.active = true
	background(v, work, func(result T, err error) {
		*p = poller{due: began.Add(10 * v.now().Sub(began))}
		then(result, err)
	})
}

// current returns the data of the row under the cursor, or the zero value if it is no T.
func current[T any](v *view) T {
	data, _ := v.list.Current().Data.(T)
	return data
}

// countdownEnded reports once that one of the waits is over, as soon as the screen is free to refresh.
func (v *view) countdownEnded(last *time.Time, due []time.Time) bool {
	now := v.now()
	if v.busy != "" || v.attended() || !slices.ContainsFunc(due, func(t time.Time) bool { return t.After(*last) && !t.After(now) }) {
		return false
	}
	*last = now
	return true
}

// uncover closes a page or menu over the screen when its rows are replaced, since their keys would act on the old ones.
func (v *view) uncover() {
	for i, s := range v.screens[:len(v.screens)-1] {
		if s.base() != v {
			continue
		}
		switch over := v.screens[i+1]; over.(type) {
		case *page, *menu:
			v.close(over)
		}
		return
	}
}

// search sets what is sought and the filter.
func (v *view) search(sought, filter string) {
	toggled := (v.sought+v.list.Filter() == "") != (sought+filter == "")
	v.sought = sought
	if v.list.SetFilter(filter); toggled {
		v.top().searchChanged()
	}
}
