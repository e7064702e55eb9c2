package tui

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// Once a release has stopped, its list shows steps, each of which is one action on one resource (repair.Step). This
// file groups the steps into rows. A row of the plan stays whole if one text is true of all its steps, and is split
// otherwise.
//
// For example, the replacement of the table Sessions was one row of the plan, and the deploy has failed between its two
// steps. The user needs to know that the old table still has its data:
//
//	 NOT DONE
//	 · -  shop-Sessions-7d42  table not deleted; it still has its items; it was Sessions
//	 DONE
//	 ✓ +  Sessions            table created
//
// showSteps attaches the steps to the resources ("parts") of an editList. shown then makes the rows, and asks
// fitOneRow.

// showSteps gives each resource its steps, and the stage that they show. A step without a resource gets its own row.
func (l *editList) showSteps(steps []repair.Step) {
	l.hasSteps = true
	byItem := map[string]*editPart{}
	arriving := map[record.Address]*editPart{} // by the address that the resource has left
	departing := map[record.Address]*editPart{}
	for e, p := range l.parts {
		it := e.Item()
		p.steps = nil
		byItem[refKey(p.stack(), it.ID, it.Gen)] = p
		if it.MovesTo.ID != "" {
			departing[record.Address{Stack: p.stack().Name, ID: it.ID}] = p
		} else if it.MovedFrom.ID != "" && !it.Removal {
			arriving[it.MovedFrom] = p
		}
	}
	unplanned := l.others
	l.others = lists.Filter(l.others, (*editRow).isWatch)
	for i := range steps {
		s := &steps[i]
		if p := cmp.Or(byItem[refKey(s.Stack, s.ID, s.ItemGen)], arriving[s.From], departing[s.From]); p != nil {
			p.steps = append(p.steps, l.partOfStep(*p, s))
			continue
		}
		part := l.partOfStep(partOfTask(unplanned, s), s)
		l.others = append(l.others, l.rowOfSteps(nil, []*editPart{part}))
	}
	for _, p := range l.parts {
		if len(p.steps) > 0 {
			p.stage = slices.MinFunc(p.steps, compareStages).stage
		}
	}
}

// isWatch reports whether the row is the watch of a stack's alarms, which changes no object and so is no step.
func (e *editRow) isWatch() bool {
	return cmp.Or(e.parts[0].task, &runevents.Task{}).Action == action.Watch
}

// partOfTask returns the part of some rows that has a step's task, or the zero part. The task provides the step's calls.
func partOfTask(rows []*editRow, s *repair.Step) editPart {
	at := slices.IndexFunc(rows, func(e *editRow) bool { return e.key == refKey(s.Stack, s.ID, s.Gen) })
	if at < 0 {
		return editPart{}
	}
	return *rows[at].parts[0]
}

// partOfStep returns a copy of a resource's part that stands for one of its steps. The store does not say who has left
// a step out, but the screen that has started the run knows the user's ticks.
func (l *editList) partOfStep(p editPart, s *repair.Step) *editPart {
	p.step = s
	p.steps = nil
	switch {
	case !s.State.HasStarted() && p.entry != nil && l.isLeftOut(p.entry):
		p.stage = describe.StageLeftOut
	case s.State != repair.StepLeftOut || p.stage != describe.StageRefused:
		p.stage = describe.StepStage(s)
	}
	return &p
}

// shown returns the rows that stand for some rows of the review. It omits the steps for which isHidden is true.
func (l *editList) shown(edits []*editRow, isHidden func(*editPart) bool) (rows []*editRow) {
	if !l.hasSteps {
		return edits
	}
	for _, e := range edits {
		steps := slices.Concat(lists.Map(e.parts, func(p *editPart) []*editPart { return p.steps })...)
		rest := slices.DeleteFunc(slices.Clone(steps), isHidden)
		isWhole := len(rest) == len(steps) && !slices.ContainsFunc(e.parts, (*editPart).lacksSteps)
		switch {
		case len(rest) == 0:
		case isWhole && fitOneRow(e.entry, steps):
			rows = append(rows, l.rowOfSteps(e.entry, steps))
		default:
			rows = append(rows, l.split(e.entry, rest)...)
		}
	}
	return rows
}

// lacksSteps reports whether the list omits a resource, for example because an automatic rollback has undone its
// change. A resource that moves to another stack has its step where it arrives.
func (p *editPart) lacksSteps() bool { return len(p.steps) == 0 && p.entry.Item().MovesTo.ID == "" }

func hidesNothing(*editPart) bool { return false }

// fitOneRow reports whether one text can be true of all steps of a plan's row, without hiding what became of any data.
func fitOneRow(e *describe.Entry, steps []*editPart) bool {
	first := steps[0]
	hasOtherFate := func(p *editPart) bool { return p.step.Action != first.step.Action || p.stage != first.stage }
	hidesData := func(p *editPart) bool {
		return p.step.Data != "" && p.step.Action == repair.StepDelete && e.Kind != describe.SameChange
	}
	switch {
	case slices.ContainsFunc(steps, (*editPart).replacesData), slices.ContainsFunc(steps[1:], hidesData):
		return false
	case first.step.Action.IsRemoval():
		return !slices.ContainsFunc(steps, hasOtherFate)
	case e.Kind == describe.SameChange:
		return haveOneStage(steps) || lackOnlyCleanUp(steps)
	}
	return len(e.Renames) == 0
}

func haveOneStage(parts []*editPart) bool {
	return !slices.ContainsFunc(parts, func(p *editPart) bool { return p.stage != parts[0].stage })
}

// lackOnlyCleanUp reports whether the creates and updates among some steps are done, and only removals have not
// started. A run deletes last, so this is the usual state of a function whose new version is serving.
func lackOnlyCleanUp(steps []*editPart) bool {
	isOpen := func(p *editPart) bool {
		awaitsCleanUp := p.step.Action.IsRemoval() && !p.step.State.HasStarted()
		return !p.isDone() && !awaitsCleanUp
	}
	return steps[0].isDone() && !haveOneStage(steps) && !slices.ContainsFunc(steps, isOpen)
}

func (p *editPart) replacesData() bool { return p.step.Side != "" && p.step.Data != "" }

// split gives each step of a review's row its own row. In a fold of equal changes, equal steps still share a row.
func (l *editList) split(e *describe.Entry, steps []*editPart) []*editRow {
	kind := func(p *editPart) string {
		if e.Kind != describe.SameChange || p.replacesData() || p.step.Action == repair.StepMove {
			return stepKey(p.step)
		}
		return fmt.Sprint(p.stage, p.stack(), p.step.Action, p.step.Type, p.step.Untouched)
	}
	return lists.Map(lists.GroupBy(steps, kind), func(same []*editPart) *editRow {
		first := same[0]
		row := l.rowOfSteps(first.entry, same)
		row.key += stepKey(first.step)
		row.name = rowName(len(same), first.name(), first.step.Type)
		if len(same) == 1 && isNamesake(first.step) {
			row.text += "; it was " + cmp.Or(first.step.Name, first.step.ID)
		}
		return row
	})
}

// isNamesake reports whether a step is about a resource that shares its logical ID with the one that stays, as the old
// table of a replacement does.
func isNamesake(s *repair.Step) bool {
	return (s.Side == repair.OldObject || s.RolledBack) && s.Action != repair.StepRestore && s.Physical != ""
}

// stepName returns the name in AWS for a namesake, and otherwise name.
func stepName(s *repair.Step, name string) string {
	if isNamesake(s) {
		return describe.ShortID(s.Physical)
	}
	return name
}

func stepKey(s *repair.Step) string { return refKey(s.Stack, s.ID, s.Gen) + "/" + string(s.Action) }

// rowOfSteps returns the row of some steps. e is nil if the review has no row for them.
func (l *editList) rowOfSteps(e *describe.Entry, parts []*editPart) *editRow {
	first := parts[0].step
	row := &editRow{entry: e, parts: parts, key: stepKey(first), sign: describe.StepSign(first), name: parts[0].name()}
	row.text = describe.StepsRow(e, lists.Map(parts, func(p *editPart) *repair.Step { return p.step }))
	if e == nil {
		row.place = l.placeOf(first.Stack)
		return row
	}
	row.key = e.Key
	row.name = e.Label
	row.place = l.review.Where(e)
	if e.Item().Order == plan.CreateFirst && slices.ContainsFunc(parts, func(p *editPart) bool { return p.step.Side != first.Side }) {
		row.sign = e.Sign
	}
	return row
}

// placeOf is the column of stacks for a row that the review lacks.
func (l *editList) placeOf(stack record.StackID) string {
	at := slices.IndexFunc(l.review.Stacks, func(st *describe.Stack) bool { return st.Plan.Stack == stack })
	if at < 0 || !l.review.Several() {
		return ""
	}
	return l.review.Stacks[at].Path
}

// stepState says in the pane how a step stands. clock formats a time.
func (p *editPart) stepState(clock func(time.Time) string) string {
	result := describe.StepResult(p.step)
	call := p.step.Call
	switch {
	case call == nil || p.stage != describe.StageUncertain:
		return words.Join(": ", result, p.oldValue())
	case call.Unanswered():
		return result + ": " + call.Call + " sent " + clock(call.SentAt)
	}
	return result + ": " + call.Call + " sent " + clock(call.SentAt) + "; AWS accepted it"
}

// oldValue says what a resource has as long as its only change is not made: "function version is still 2". It may be "".
func (p *editPart) oldValue() string {
	const longestValue = 30
	if p.entry == nil || p.step.Action != repair.StepUpdate || !p.step.Untouched {
		return ""
	}
	changes := describe.Changes(p.entry.Item())
	lines := p.entry.Diff() // It shows no more of a value than the review does.
	if len(changes) != 1 || len(lines) != 1 || !lines[0].IsOldAndNew() || len(lines[0].Pieces[0].Text) > longestValue {
		return ""
	}
	return changes[0].Label + " is still " + lines[0].Pieces[0].Text
}
