package tui

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/repair"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// While a plan runs, its screen keeps the rows that the user has reviewed. This file works out how far each row has
// got, and edit_list_view.go draws it. A row is one "edit" of the user, which may change several resources ("parts"):
//
//	 ✓ ~  api  AuditLogs   retention 30 → 60 days           0:00
//	>⣾ ~  api  CheckoutFn  memory 512 → 1024        0 of 4  0:03
//	─ api:CheckoutFn ─
//	 ⣾ ~  function     updating, 0:03
//	 · +  new version  not started
//	 · ~  alias        not started
//	 · -  old version  not started
//
// A describe.Story is one stack's run so far, with a task for each action. update gives each part the stage of its
// task. Stages are ordered from failed to done, and a row shows the worst stage among its parts.

// An editList is the rows of a review, each with how far its runs have got. The screens of progress, result and
// recovery all show one.
type editList struct {
	review    *describe.Review
	isLeftOut func(*describe.Entry) bool
	edits     []*editRow // in the order of the review
	others    []*editRow // tasks that the review lacks, such as the watch of the alarms

	parts map[*describe.Entry]*editPart
	byID  map[resourceOfStack][]*editPart
	units [][]*describe.Entry // see describe.Review.Units
	unit  string              // the noun for one of them

	stored   []repair.Step // of a release that has ended unfinished, once they are read
	hasSteps bool          // see showSteps
}

type resourceOfStack struct {
	stack *describe.Stack
	id    string
}

// editRow is one row of an editList.
type editRow struct {
	entry *describe.Entry // nil if the review has no row for it
	parts []*editPart

	key, sign, place, name, text string
}

// editPart is one resource of a row, or one step of a resource.
type editPart struct {
	entry *describe.Entry // nil as in editRow
	stage describe.Stage
	story *describe.Story // nil if its stack has no run
	task  *runevents.Task // the task that has the stage, or nil; a replacement has two tasks
	took  time.Duration
	// hasDeleteTask is set once a run has announced a delete of the resource, or of its replaced generation.
	hasDeleteTask bool

	step  *repair.Step // nil if the part is a whole resource
	steps []*editPart  // of a whole resource; see showSteps
}

func newEditList(review *describe.Review, isLeftOut func(*describe.Entry) bool) *editList {
	l := &editList{review: review, isLeftOut: isLeftOut}
	l.parts = map[*describe.Entry]*editPart{}
	l.byID = map[resourceOfStack][]*editPart{}
	l.units, l.unit = review.Units()
	for _, edit := range review.Edits() {
		for _, e := range edit.All() {
			id := resourceOfStack{e.Stack, e.Item().ID}
			l.parts[e] = &editPart{entry: e}
			l.byID[id] = append(l.byID[id], l.parts[e])
		}
		l.edits = append(l.edits, l.rowOf(edit))
	}
	return l
}

// storedEditList is the list of plans whose ticks are not known, because another process has run them. It reads the store.
func storedEditList(ctx context.Context, a *app.App, plans plan.Bundle) *editList {
	review := &describe.Review{}
	if len(plans) > 0 {
		review = describe.NewReview(describe.PlanSet{Plans: plans})
		review.HideGeneratedIDs()
		review.UseOwnNames(ctx, a)
	}
	return newEditList(review, func(e *describe.Entry) bool { return !e.Item().CanRun() })
}

func (l *editList) rowOf(e *describe.Entry) *editRow {
	row := &editRow{entry: e, key: e.Key, sign: e.Sign, place: l.review.Where(e), name: e.Label}
	row.parts = lists.Map(e.AllInOrder(), func(part *describe.Entry) *editPart { return l.parts[part] })
	row.text = strings.TrimPrefix(e.SaysOnceApproved(), describe.StillToDo) // The state says whether that is so.
	if slices.ContainsFunc(e.All(), l.isLeftOut) {
		row.text = e.SaysWithNoun()
	}
	return row
}

// update matches the tasks of some runs to the rows.
func (l *editList) update(stories []*describe.Story) {
	storyOf := map[*describe.Stack]*describe.Story{}
	for _, story := range stories {
		storyOf[story.Review] = story
	}
	for e, p := range l.parts {
		*p = editPart{entry: e, story: storyOf[e.Stack], stage: describe.StageLeftOut}
		awaitsItsRun := p.story != nil && len(p.story.Tasks) == 0 // A run begins by announcing all its tasks.
		if awaitsItsRun && !l.isLeftOut(e) {
			p.stage = describe.StageQueued
		}
	}
	l.others = nil
	for _, story := range stories {
		for _, t := range story.Tasks {
			l.addTask(story, t)
		}
	}
	if len(l.stored) > 0 {
		l.showSteps(l.stored)
	}
}

func (l *editList) addTask(story *describe.Story, t *runevents.Task) {
	stage := story.StageOf(t)
	p := l.partOf(story.Review, t)
	if p == nil {
		if stage <= describe.StageDone {
			l.others = append(l.others, l.rowOfTask(story, t))
		}
		return
	}
	if l.isLeftOut(p.entry) {
		return
	}
	if stage == describe.StageUnchanged { // The planned change turned out to be unnecessary.
		stage = describe.StageDone
	}
	p.took += story.TookOf(t)
	p.hasDeleteTask = p.hasDeleteTask || t.Action == action.Delete
	if p.task == nil || stage < p.stage {
		p.task = t
		p.stage = stage
	}
}

// partOf returns the resource that a task works on, or nil. The delete of a replaced generation belongs to its replacement.
func (l *editList) partOf(stack *describe.Stack, t *runevents.Task) (found *editPart) {
	for _, p := range l.byID[resourceOfStack{stack, t.ID}] {
		if p.entry.Item().Gen == t.Gen {
			return p
		}
		if found == nil || !p.entry.Item().Removal {
			found = p
		}
	}
	return found
}

func (l *editList) rowOfTask(story *describe.Story, t *runevents.Task) *editRow {
	row := &editRow{key: keyOf(t), sign: story.Sign(t), name: t.Label(), text: describe.Noun(t.Type)}
	row.parts = []*editPart{{stage: story.StageOf(t), story: story, task: t, took: story.TookOf(t)}}
	if t.Action == action.Watch {
		row.text = story.Says(t)
	}
	row.place = l.placeOf(t.Stack)
	return row
}

// completed says how many of the review's units are done: "1 of 4 edits".
func (l *editList) completed() string {
	return fmt.Sprint(l.countUnits().done, " of ", words.Count(len(l.units), l.unit))
}

// result is completed for runs that have succeeded.
func (l *editList) result() string {
	n := l.countUnits()
	result := l.completed() + n.andInPart() + counted(", %d not ticked", n.leftOut)
	unchanged := lists.Filter(slices.Collect(maps.Values(l.parts)), (*editPart).isUnchanged)
	if len(unchanged) > 0 {
		result += "; " + words.Count(len(unchanged), "resource") + " needed no change"
	}
	return result
}

// unitCounts counts the units of an editList by how far they have got.
type unitCounts struct {
	done    int
	inPart  int // some resources are done, and the others are left out
	notDone int
	begun   int // of notDone: those that have a resource which is done
	leftOut int
}

// andInPart counts the units that ended runs have changed without completing them.
func (n unitCounts) andInPart() string { return describe.AndInPart(n.inPart + n.begun) }

func (l *editList) countUnits() (n unitCounts) {
	isLeftOut := func(e *describe.Entry) bool { return l.parts[e].stage > describe.StageDone }
	isDone := func(e *describe.Entry) bool { return l.parts[e].isDone() }
	for _, unit := range l.units {
		stage := describe.StageLeftOut
		for _, e := range unit {
			stage = min(stage, l.parts[e].stage)
		}
		switch {
		case stage < describe.StageDone:
			n.notDone++
			if slices.ContainsFunc(unit, isDone) {
				n.begun++
			}
		case stage > describe.StageDone:
			n.leftOut++
		case slices.ContainsFunc(unit, isLeftOut):
			n.inPart++
		default:
			n.done++
		}
	}
	return n
}

// progress counts the units that the runs set out to change, and those of them that are completely done.
func (l *editList) progress() (done, all int) {
	n := l.countUnits()
	return n.done, n.done + n.inPart + n.notDone
}

// howFar says "3 of 5 edits", and adds the units that will stay incomplete: ", 1 in part".
func (l *editList) howFar() string {
	done, all := l.progress()
	return fmt.Sprint(done, " of ", words.Count(all, l.unit), describe.AndInPart(l.countUnits().inPart))
}

func (p *editPart) isDone() bool { return p.stage == describe.StageDone }

func (p *editPart) isUnchanged() bool {
	return p.isDone() && p.task != nil && p.task.Result == event.Unchanged
}

func (p *editPart) stack() record.StackID {
	switch {
	case p.entry != nil:
		return p.entry.Stack.Plan.Stack
	case p.step != nil:
		return p.step.Stack
	}
	return p.task.Stack
}

func compareStages(a, b *editPart) int { return cmp.Compare(a.stage, b.stage) }

// worst returns the resource that gives the row its stage.
func (e *editRow) worst() *editPart { return slices.MinFunc(e.parts, compareStages) }

// partsDone says "1 of 4", or is "" for a row of one resource.
func (e *editRow) partsDone() string {
	if len(e.parts) == 1 {
		return ""
	}
	return fmt.Sprint(len(lists.Filter(e.parts, (*editPart).isDone)), " of ", len(e.parts))
}

// isDoneInPart reports whether some of the row's resources are done, and some are not.
func (e *editRow) isDoneInPart() bool {
	done := len(lists.Filter(e.parts, (*editPart).isDone))
	return done > 0 && done < len(e.parts)
}

// took is how long the run has worked on the row, without the time that the row has waited for others.
func (e *editRow) took() (took time.Duration) {
	started := lists.Filter(e.parts, func(p *editPart) bool { return p.took > 0 })
	slices.SortFunc(started, func(a, b *editPart) int { return a.task.Started.Compare(b.task.Started) })
	var counted time.Time
	for _, p := range started {
		if end := p.task.Started.Add(p.took); end.After(counted) {
			took += min(p.took, end.Sub(counted))
			counted = end
		}
	}
	return took
}
