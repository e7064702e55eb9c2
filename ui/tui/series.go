package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// A series is the runs of an app's stacks. Independent ones are under way together. The screen shows one, with a line for each above it.
// Its methods take nil for a run that is no part of an app.
type series struct {
	runs     []*seriesRun // in the order of the rollout
	dispatch *app.Dispatcher
	deferred []string // stacks that had no plan yet
	again    func()   // plans the app again
}

type seriesRun struct {
	*runScreen
	step    *app.Step
	work    work
	started bool
}

func (r *seriesRun) path() string { return r.step.Path }

func (r *seriesRun) underWay() bool { return r.live }

func (r *seriesRun) done() bool { return r.started && r.succeeded() }

func (r *seriesRun) failed() bool { return r.started && !r.live && !r.succeeded() }

// deploy prepares a run for each stack that sends something, and starts those that wait for no other.
func (s *appScreen) deploy(sending []*appStack) {
	all := &series{deferred: s.overview.Deferred, again: func() { s.openApp(s.request) }}
	all.dispatch = s.app.Dispatch(stepsOf(sending))
	for _, st := range sending {
		s.turnTo(st)
		approvals := lists.Map(st.selection.Ready, st.approval)
		screen, apply := s.prepareRun(st.change, approvals)
		screen.command = s.app.ApplyCommand(st.change, approvals)
		screen.series = all
		work := func(ctx context.Context, ctl app.Control) (app.Result, error) {
			outdated, err := s.app.NeedsNewPlan(ctx, st.step)
			if outdated || err != nil {
				return app.Result{}, cmp.Or[error](err, words.StackReadsNew.With(st.path()))
			}
			return apply(ctx, ctl)
		}
		all.runs = append(all.runs, &seriesRun{runScreen: screen, step: st.step, work: work})
	}
	all.runs[0].show()
	all.launchReady()
}

func (s *series) launchReady() {
	ready := s.dispatch.Start()
	for _, r := range s.runs {
		if slices.Contains(ready, r.step) {
			r.started = true
			r.launch(r.work)
		}
	}
}

// goOn starts the runs that have waited for one that has ended. If that one is on top and has succeeded, it makes room
// for a run that has failed, or else for one that is under way.
func (s *series) goOn(ended *runScreen) {
	if s == nil {
		return
	}
	goesOn := ended.succeeded() && !ended.stopAsked && !ended.leaving
	s.dispatch.End(s.runs[s.index(ended)].step, goesOn)
	s.launchReady()
	next := slices.Concat(lists.Filter(s.runs, (*seriesRun).failed), lists.Filter(s.runs, (*seriesRun).underWay))
	if len(next) > 0 && ended.succeeded() && ended.top() == screen(ended) {
		next[0].show()
	}
}

func (s *series) index(of *runScreen) int {
	return slices.IndexFunc(s.runs, func(r *seriesRun) bool { return r.runScreen == of })
}

func (s *series) paths(match func(*seriesRun) bool) []string {
	if s == nil {
		return nil
	}
	return lists.Map(lists.Filter(s.runs, match), (*seriesRun).path)
}

// running names the stacks that are under way.
func (s *series) running() []string { return s.paths((*seriesRun).underWay) }

// left names the stacks that have not started.
func (s *series) left() []string {
	if s == nil {
		return nil
	}
	return slices.Concat(s.paths(func(r *seriesRun) bool { return !r.started }), s.deferred)
}

// complete reports whether every stack has succeeded.
func (s *series) complete() bool {
	return s == nil || (len(s.deferred) == 0 && len(s.paths((*seriesRun).done)) == len(s.runs))
}

// with returns the runs that are stopped together with one: all of its app that are under way.
func (s *series) with(one *runScreen) []*runScreen {
	if s == nil {
		return []*runScreen{one}
	}
	return lists.Map(lists.Filter(s.runs, (*seriesRun).underWay), func(r *seriesRun) *runScreen { return r.runScreen })
}

// position says where a run stands in its series, or is "".
func (s *series) position(of *runScreen) string {
	if s == nil || len(s.runs) == 1 {
		return ""
	}
	return fmt.Sprintf("stack %d of %d", 1+s.index(of), len(s.runs))
}

// others says what became of the other stacks.
func (s *series) others(of *runScreen) (out widget.Text) {
	done := s.paths(func(r *seriesRun) bool { return r.done() && r.runScreen != of })
	if len(done) > 0 {
		out.Fact("other stacks", some(done)+": done")
	}
	out.Fact("failed too", some(s.paths(func(r *seriesRun) bool { return r.failed() && r.runScreen != of })))
	out.Fact("under way", some(s.running()))
	out.Fact("not started", some(s.left()))
	return out
}

// overview has a line for each stack, if they run together. Those that need attention come first, since the room may not hold all.
func (s *series) overview(shown *runScreen) (d widget.Detail) {
	if s == nil || !s.dispatch.Overlaps() {
		return d
	}
	d.Title = "Stacks"
	width := 0
	for _, r := range s.runs {
		width = max(width, len(r.path()))
	}
	for _, among := range []func(*seriesRun) bool{
		(*seriesRun).failed, (*seriesRun).underWay, func(r *seriesRun) bool { return !r.started }, (*seriesRun).done,
	} {
		for _, r := range lists.Filter(s.runs, among) {
			name := plain(r.path())
			if r.runScreen == shown {
				name = strong(r.path())
			}
			d.Lead.Pair(name, width+2, r.state())
		}
	}
	return d
}

func (r *seriesRun) state() widget.Span {
	switch {
	case !r.started:
		return dim("not started")
	case !r.live:
		return r.ending()
	case r.in(describe.StageFailed) > 0 || r.stopAsked:
		return r.activity()
	}
	return plain(words.Join(": ", r.count()+" done", some(r.runScreen.underWay())))
}

// keys lead from one stack's run to that of another.
func (s *series) keys(shown *runScreen) widget.Keys {
	if s == nil || len(s.runs) == 1 {
		return nil
	}
	started := lists.Filter(s.runs, func(r *seriesRun) bool { return r.started })
	at := slices.Index(started, s.runs[s.index(shown)])
	turn := func(by int) func() {
		return func() { started[(at+by+len(started))%len(started)].show() }
	}
	var off string
	if len(started) == 1 {
		off = "No other stack has started."
	}
	return widget.Keys{
		{Names: "]", Show: "] [", Word: "other stack", Help: "next, previous stack", Off: off, Do: turn(1)},
		{Names: "[", Off: off, Do: turn(-1)},
	}
}
