package tui

import (
	"cmp"
	"slices"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// Once the runs of a plan are over, their screen shows the rows of the review, each with what became of it. The timelines are in the
// history, and x shows that of a single stack.

// editResult is what became of one row of the review.
type editResult struct {
	*describe.Entry
	stage  describe.Stage  // the worst among its resources
	run    *runScreen      // of the resource that has that stage; nil if its stack sent nothing
	task   *runevents.Task // of that resource; nil if it has none
	inPart bool            // some of its resources are done, and some are not
}

// hasResult reports whether the series has run and is over, and is of more than one stack.
func (s *series) hasResult() bool {
	return s != nil && !s.live && !s.refused && len(s.runs)+len(s.review.Deferred) > 1
}

// showsPlanRows reports whether the run of a single stack lists the rows of its review instead of its timeline.
func (r *runScreen) showsPlanRows() bool {
	return r.series != nil && len(r.series.results) > 0 && !r.showsAll()
}

// sumUp matches the tasks of all runs to the rows of the review.
func (s *series) sumUp() {
	type resource struct {
		stack *describe.Stack
		id    string
	}
	runs := map[*describe.Stack]*seriesRun{}
	tasks := map[resource][]*runevents.Task{}
	for _, r := range s.runs {
		runs[r.plan] = r
		for _, t := range r.timeline.Tasks {
			tasks[resource{r.plan, t.ID}] = append(tasks[resource{r.plan, t.ID}], t)
		}
	}
	s.isDone = map[*describe.Entry]bool{}
	for _, e := range s.review.Edits() {
		row := &editResult{Entry: e, stage: describe.StageLeftOut}
		for _, part := range e.All() {
			own := resultOf(part.Item(), runs[part.Stack], tasks[resource{part.Stack, part.Item().ID}])
			s.isDone[part] = own.stage == describe.StageDone
			if own.stage < row.stage {
				row.stage, row.run, row.task = own.stage, own.run, own.task
			}
		}
		done := len(lists.Filter(e.All(), s.hasDone))
		row.inPart = done > 0 && done < len(e.All())
		s.results = append(s.results, row)
	}
	slices.SortStableFunc(s.results, func(a, b *editResult) int { return cmp.Compare(a.stage, b.stage) })
}

func (s *series) hasDone(e *describe.Entry) bool { return s.isDone[e] }

// resultOf says how far a run has got with an item. tasks are those of all versions of its resource.
func resultOf(it *plan.Item, r *seriesRun, tasks []*runevents.Task) editResult {
	if r == nil || r.leftOut[refKey(r.stack, it.ID, it.Gen)] {
		return editResult{stage: describe.StageLeftOut}
	}
	tasks = lists.Filter(tasks, func(t *runevents.Task) bool { return r.story.StageOf(t) != describe.StageLeftOut })
	if len(tasks) == 0 {
		return editResult{stage: describe.StageQueued, run: r.runScreen}
	}
	worst := slices.MinFunc(tasks, func(a, b *runevents.Task) int { return cmp.Compare(r.story.StageOf(a), r.story.StageOf(b)) })
	return editResult{stage: min(r.story.StageOf(worst), describe.StageDone), run: r.runScreen, task: worst}
}

var stageWords = map[describe.Stage]string{
	describe.StageFailed: "failed", describe.StageUncertain: "uncertain", describe.StageRefused: "blocked", describe.StageStopped: "stopped",
	describe.StageQueued: "not started", describe.StageDone: "done", describe.StageLeftOut: "left out",
}

func (e *editResult) word() string {
	switch {
	case e.inPart && e.stage >= describe.StageQueued:
		return "done in part"
	case e.inPart:
		return stageWords[e.stage] + " in part"
	}
	return stageWords[e.stage]
}

func (e *editResult) text() string {
	if e.stage == describe.StageDone && !e.inPart {
		return e.SaysOnceApproved()
	}
	return e.SaysWithNoun()
}

func (s *series) resultRows() []widget.Row {
	return lists.Map(s.results, func(e *editResult) widget.Row {
		role := stageRoles[e.stage]
		return widget.Row{Key: e.Key, Role: role, Change: outcomeRole(e.Sign, e.stage),
			Mark: e.stage.Mark() + " " + (e.Sign + " ")[:2], Place: s.review.Where(e.Entry), Name: e.Label,
			Text: e.text(), Aside: widget.Aside{Role: cmp.Or(role, theme.Dim), Full: e.word(), Short: e.word()},
			Urgent: e.stage < describe.StageRunning, Data: e}
	})
}

func (r *runScreen) resultFrame() widget.Frame {
	s := r.series
	f := widget.Frame{Title: "Result", Count: s.review.CountStacks(), Detail: r.resultDetail(), Diff: true, Status: dim("took " + s.took())}
	f.Place = place(s.review.App, s.ending(r))
	r.addScope(&f, someScopes(lists.Map(s.runs, func(run *seriesRun) string { return where(run.stack) })))
	f.Banner = outputsBanner(s.outputs())
	if causes := s.causes(); len(causes) > 0 {
		f.Banner = widget.Detail{Title: "Cause", Lead: causes}
	}
	return f
}

// causes says why each of the failed runs has failed.
func (s *series) causes() (out widget.Text) {
	for _, run := range lists.Filter(s.runs, (*seriesRun).failed) {
		switch cause := run.story.Cause; {
		case cause != nil:
			out.Say(stageRoles[run.story.StageOf(cause)], plan.Qualified(run.path(), describe.Failure(cause)))
		case run.failure != nil:
			out.Say(theme.Bad, run.path()+": "+run.failure.Error())
		}
	}
	return out
}

func (s *series) ending(shown *runScreen) widget.Span {
	done := s.review.Completed(s.hasDone)
	hasFailed := func(r *seriesRun) bool { return r.failure != nil || r.story.Cause != nil }
	switch {
	case s.complete() && shown.leavesRelease():
		return warn(describe.RolledBackInPart + ": " + s.size)
	case s.complete():
		return good(describe.Success(shown.verb, s.tasks()) + ": " + cmp.Or(s.destroyed, s.size))
	case slices.ContainsFunc(s.runs, hasFailed):
		return bad("failed; completed " + done)
	}
	return warn("not finished; completed " + done)
}

// took is the time from the start of the first run to the end of the last.
func (s *series) took() string {
	var took time.Duration
	for _, r := range lists.Filter(s.runs, func(r *seriesRun) bool { return r.started }) {
		took = max(took, r.timeline.Latest.Sub(s.runs[0].timeline.Since))
	}
	return describe.Stopwatch(took)
}

// resultDetail has why the row under the cursor is not done, its diff, and the ways to go on.
func (r *runScreen) resultDetail() (d widget.Detail) {
	s := r.series
	if e := current[*editResult](&r.view); e != nil {
		d.Title = words.Join("   ", s.review.Qualified(e.Stack, e.Label), e.Noun)
		if e.task != nil && e.stage < describe.StageDone && e.task != e.run.story.Cause { // That stands on top.
			d.Lead.Say(stageRoles[e.stage], e.task.Label()+": "+e.run.story.Reason(e.task))
		}
		if e.Item().Intended() != action.Create {
			d.Body = diffText(e.Diff(), 0)
		}
	}
	d.Lead = append(d.Lead, r.remnantText()...)
	d.Body.Gap()
	d.Body.Labelled("deletes wait", some(s.paths(func(run *seriesRun) bool { return run.keptForOthers() })))
	d.Body.Labelled("not started", some(s.left()))
	for _, run := range s.runs {
		d.Body.Labelled("saved in", run.outcome.Emergency)
		for _, w := range run.timeline.Warnings {
			d.Body.Labelled("warning", words.Join(": ", run.path(), run.timeline.Label(w.ID), w.Text))
		}
	}
	if len(s.causes()) > 0 { // They have taken the banner.
		d.Body.Section("OUTPUTS", outputText(s.outputs()))
	}
	_, d.Choices = r.nextSteps()
	return d
}

// task returns the task under the cursor with its run, or nil.
func (r *runScreen) task() (*runevents.Task, *runScreen) {
	if e := current[*editResult](&r.view); e != nil {
		return e.task, e.run
	}
	return current[*runevents.Task](&r.view), r
}
