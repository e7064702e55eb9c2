package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/model/event"
	"reclaim/engine/runevents"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// A series is the runs of the stacks that were approved together. Independent ones are under way together. While they are, the screen shows one, with a line for each above it.
// Its methods take nil for a run that has no plan, or is not ours.
type series struct {
	runs      []*seriesRun // in the order of the rollout
	review    *describe.Review
	size      string // what is completed once all approved changes are done
	destroyed string // replaces size in the result of a destroy that retains some resources; see describe.Destroyed
	overlaps  bool
	refused   bool           // an error, such as a failed image build, kept all stacks from starting
	live      bool           // a run is under way, or may yet start
	again     func()         // plans the app again
	remnants  []remnant      // of a rollback: what it leaves in its own stacks
	advice    command.Advice // once all runs have ended

	// See sumUp.
	results []*editResult
	isDone  map[*describe.Entry]bool
}

type seriesRun struct {
	*runScreen
	step         *prepare.Step
	started      bool
	sharesAdvice bool // see runner.StackRun.SharesAdvice
}

func (r *seriesRun) path() string { return r.step.Path }

func (r *seriesRun) underWay() bool { return r.live }

func (r *seriesRun) done() bool { return r.started && r.succeeded() }

func (r *seriesRun) failed() bool { return r.started && !r.live && !r.succeeded() }

// deploy runs a proposal, with a screen for each stack that sends something.
func (s *planScreen) deploy(p *runner.Proposal, sending []*stackPlan) {
	again := s.planner
	stack := s.subject()
	all := &series{review: s.whole, size: s.whole.Completed(s.isSent), overlaps: s.app.Planner.Overlap(stepsOf(sending)), live: true}
	all.remnants = s.remnants()
	all.destroyed = s.destroyedCount()
	all.again = func() { s.openPlan(stack, again) }
	s.upload.Store(nil)
	ctx, shared := s.newControl()
	for _, st := range sending {
		screen := st.prepareRun()
		screen.series = all
		screen.enlist(shared)
		all.runs = append(all.runs, &seriesRun{runScreen: screen, step: st.step})
	}
	all.runs[0].begin()
	all.runs[0].show()

	updates := s.relay(all.arrange)
	hooks := runner.Hooks{Stop: shared.drain}
	hooks.Began = func(step *prepare.Step) event.Sink {
		r := all.runOf(step)
		updates.put(func() { all.begin(r) })
		return eventsOf{r.runScreen, updates}
	}
	hooks.Ended = func(run *runner.StackRun) { updates.put(func() { all.end(run) }) }
	s.working.Go(func() {
		defer shared.abort()
		ran, err := s.app.Runner.Run(ctx, p, hooks)
		updates.end(func() { all.finish(ran, err) })
	})
}

func (r *seriesRun) begin() {
	if !r.started {
		r.started = true
		r.runScreen.begin()
	}
}

func (s *series) runOf(step *prepare.Step) *seriesRun {
	return s.runs[slices.IndexFunc(s.runs, func(r *seriesRun) bool { return r.step == step })]
}

func (s *series) arrange() {
	for _, r := range lists.Filter(s.runs, (*seriesRun).underWay) {
		r.arrange()
	}
}

func (s *series) begin(r *seriesRun) {
	r.begin()
	s.showNext()
}

// end takes the result of one stack. One that needs a new plan counts as not started.
func (s *series) end(run *runner.StackRun) {
	r := s.runOf(run.Step)
	r.sharesAdvice = run.SharesAdvice()
	if run.Outdated {
		r.started = false
		r.live = false
		r.tell(words.StackReadsNew.With(r.path()).String())
	} else {
		r.end(*cmp.Or(run.Result, &runner.Result{}), run.Err)
	}
	s.showNext()
}

// finish passes the advice on, and lets go of the stacks that have not run. err says why none could start.
func (s *series) finish(ran runner.Ran, err error) {
	s.live = false
	s.refused = err != nil
	if first := s.runs[0]; first.live { // It was shown before it began.
		first.end(runner.Result{}, cmp.Or(err, context.Canceled))
	}
	for _, r := range s.runs {
		if r.sharesAdvice {
			r.outcome.SetAdvice(ran.Advice)
		}
		r.retire()
	}
	s.advice = ran.Advice
	if !s.refused {
		s.sumUp()
	}
	for _, r := range s.runs {
		if !slices.Contains(r.screens, screen(r.runScreen)) {
			continue
		}
		r.list = widget.List{}
		r.arrange()
	}
}

// showNext lets a run on top that has succeeded make room for one that has failed, or else for one that is under way.
// A stack that did not run after all has nothing to show, so it makes room for any.
func (s *series) showNext() {
	i := slices.IndexFunc(s.runs, func(r *seriesRun) bool { return r.top() == screen(r.runScreen) })
	if i < 0 || s.runs[i].live || s.runs[i].failed() {
		return
	}
	next := slices.Concat(lists.Filter(s.runs, (*seriesRun).failed), lists.Filter(s.runs, (*seriesRun).underWay))
	if !s.runs[i].started {
		next = append(next, lists.Filter(s.runs, (*seriesRun).done)...)
	}
	if len(next) > 0 {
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

// left names the stacks that have not started.
func (s *series) left() []string {
	if s == nil {
		return nil
	}
	return slices.Concat(s.paths(func(r *seriesRun) bool { return !r.started }), s.review.Deferred)
}

// retainsInOneStack reports whether the series is the destroy of a single stack, and retains some resources.
func (s *series) retainsInOneStack() bool { return s != nil && len(s.runs) == 1 && s.destroyed != "" }

// complete reports whether every stack has succeeded.
func (s *series) complete() bool {
	return s == nil || (len(s.review.Deferred) == 0 && len(s.paths((*seriesRun).done)) == len(s.runs))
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

// overview has a line for each stack, if they run together. Those that need attention come first, since the room may not hold all.
func (s *series) overview(shown *runScreen) (d widget.Detail) {
	if s == nil || !s.overlaps {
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
	if s == nil || len(s.runs) == 1 || !s.live {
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

// tasks are those of all its runs.
func (s *series) tasks() (all []*runevents.Task) {
	for _, r := range s.runs {
		all = append(all, r.timeline.Tasks...)
	}
	return all
}
