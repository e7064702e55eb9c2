package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// interruptedRelease is the list of a release that did not finish, grouped by how far each row has got.
type interruptedRelease struct {
	*stackinfo.Interruption
	list    *editList
	isLocal bool   // it ran on this machine
	summary string // "2 edits live, 1 in flight"; set by rows
}

func readInterrupted(ctx context.Context, a *app.App, run *record.Execution) (*interruptedRelease, error) {
	in, err := a.StackInfo.Interruption(ctx, run)
	if err != nil {
		return nil, err
	}
	var plans plan.Bundle
	for _, st := range in.Stacks {
		if st.Plan != nil {
			plans = append(plans, plan.Entry{Path: st.Path, Plan: st.Plan})
		}
	}
	list := storedEditList(ctx, a, plans)
	reviews := map[*plan.Plan]*describe.Stack{}
	for _, st := range list.review.Stacks {
		reviews[st.Plan] = st
	}
	wasLeftOut := func(t *runevents.Task) bool { return t.Result == event.Blocked && t.Started.IsZero() }
	list.update(lists.Map(in.Stacks, func(st stackinfo.InterruptedStack) *describe.Story {
		return describe.Tell(describe.Run{Timeline: st.Timeline, Review: reviews[st.Plan], LeftOut: wasLeftOut})
	}))
	return &interruptedRelease{Interruption: in, list: list, isLocal: a.IsAlive(run.Owner) != resource.Perhaps}, nil
}

func (r *interruptedRelease) hasSeveralStacks() bool { return len(r.Stacks)+len(r.NeverStarted) > 1 }

// stackOf returns the release's part in a stack. Only its path is set if the release has not started the stack.
func (r *interruptedRelease) stackOf(id record.StackID) stackinfo.InterruptedStack {
	for _, st := range r.Stacks {
		if st.Timeline.Began.Stack == id {
			return st
		}
	}
	return stackinfo.InterruptedStack{Path: id.Name}
}

// word names a stage. What is done is live only if a deploy did it, and no later run may have changed it.
func (r *interruptedRelease) word(stage describe.Stage) string {
	switch {
	case stage == describe.StageUncertain:
		return "in flight"
	case stage == describe.StageStopped:
		return "unfinished"
	case stage == describe.StageDone && r.Run.Verb == record.VerbDeploy && !r.Overtaken:
		return "live"
	}
	return stageWords[stage]
}

// rows returns the groups, the most urgent first, and sets the summary. The resources of topics have rows already.
func (r *interruptedRelease) rows(topics []*topic) (rows []widget.Row) {
	byStage := map[describe.Stage][]widget.Row{}
	counts := map[describe.Stage]int{}
	for _, e := range r.editsBeside(topics) {
		if r.hasSeveralStacks() && e.place == "" {
			e.place = r.stackOf(e.parts[0].stack()).Path
		}
		stage, state := r.stateOf(e)
		row := e.row(stage, state)
		row.Urgent = false // tab leads to the rows that need an answer.
		byStage[stage] = append(byStage[stage], row)
		if r.list.review.Size.Edits > 0 {
			counts[stage]++
			continue
		}
		for _, p := range e.parts {
			counts[p.stage]++
		}
	}
	for _, m := range r.NeverStarted {
		byStage[describe.StageQueued] = append(byStage[describe.StageQueued], widget.Row{
			Key: m.Stack.String(), Mark: stageMark(describe.StageQueued.Mark(), ""), Place: m.Path, Name: "the whole stack", Data: &m,
		})
	}
	for _, stage := range lists.SortedKeys(byStage) {
		rows = append(rows, widget.Heading(cmp.Or(stageRoles[stage], theme.Strong), strings.ToUpper(r.word(stage)), ""))
		rows = append(rows, byStage[stage]...)
	}
	r.summary = r.sumUp(counts, len(topics))
	return rows
}

// editsBeside returns the rows without the resources that topics ask about. A fold of equal changes is split by stage,
// so that the list says which of them are live.
func (r *interruptedRelease) editsBeside(topics []*topic) (edits []*editRow) {
	asked := map[string]bool{}
	for _, t := range topics {
		asked[t.task] = true
	}
	for _, e := range slices.Concat(r.list.edits, r.list.others) {
		rest := *e
		rest.parts = lists.Filter(e.parts, func(p *editPart) bool { return p.task == nil || !asked[keyOf(p.task)] })
		switch {
		case len(rest.parts) == 0:
		case e.entry != nil && e.entry.Kind == describe.SameChange:
			edits = append(edits, r.split(&rest)...)
		case len(rest.parts) < len(e.parts), e.lacksOnlyCleanUp() && !e.parts[0].isDone():
			// The row's text would describe another resource than its state does.
			edits = append(edits, lists.Map(rest.parts, r.rowOfPart)...)
		default:
			edits = append(edits, e)
		}
	}
	return edits
}

func (r *interruptedRelease) rowOfPart(p *editPart) *editRow {
	row := r.list.rowOf(p.entry)
	row.name = p.entry.ShortName()
	row.parts = []*editPart{p}
	return row
}

// split divides a fold into a row for each stage and type, unless all its resources have got equally far.
func (r *interruptedRelease) split(fold *editRow) []*editRow {
	stages := lists.Unique(lists.Map(fold.parts, func(p *editPart) describe.Stage { return p.stage }))
	isWhole := len(fold.parts) == len(fold.entry.All())
	if isWhole && (len(stages) == 1 || fold.lacksOnlyCleanUp()) {
		return []*editRow{fold}
	}
	alike := func(p *editPart) string { return fmt.Sprint(p.stage, p.stack(), p.entry.Sign, p.entry.Item().Type) }
	return lists.Map(lists.GroupBy(fold.parts, alike), func(same []*editPart) *editRow {
		row := r.rowOfPart(same[0])
		row.name = rowName(len(same), row.name, same[0].entry.Item().Type)
		row.parts = same
		return row
	})
}

// lacksOnlyCleanUp reports whether a row's creates and updates are done, and only deletes have not started. A run
// deletes last, so this is the usual state of a function whose new version is serving.
func (e *editRow) lacksOnlyCleanUp() bool {
	isRemoval := func(p *editPart) bool { return p.entry != nil && p.entry.Item().Removal }
	writes := slices.DeleteFunc(slices.Clone(e.parts), isRemoval)
	areWritesDone := len(writes) > 0 && len(lists.Filter(writes, (*editPart).isDone)) == len(writes)
	return areWritesDone && e.isDoneInPart() && e.worst().stage >= describe.StageQueued
}

// stateOf returns the group of a row, and the remark at its right edge.
func (r *interruptedRelease) stateOf(e *editRow) (describe.Stage, string) {
	worst := e.worst()
	call := r.callOf(worst)
	switch {
	case e.lacksOnlyCleanUp():
		return describe.StageDone, "clean-up left"
	case e.isDoneInPart():
		return min(worst.stage, describe.StageStopped), e.partsDone() + " " + r.word(describe.StageDone)
	case call.Unanswered():
		return worst.stage, "no response"
	case call != nil:
		return worst.stage, "accepted"
	}
	return worst.stage, ""
}

// callOf returns the call that a resource was waiting for, or nil.
func (r *interruptedRelease) callOf(p *editPart) *record.InFlight {
	if p.stage != describe.StageUncertain {
		return nil
	}
	return r.stackOf(p.stack()).InFlight[p.task.Ref()]
}

func (r *interruptedRelease) sumUp(counts map[describe.Stage]int, uncertain int) string {
	parts := []string{words.Count(counts[describe.StageDone], r.list.unit) + " " + r.word(describe.StageDone)}
	if counts[describe.StageDone] == 0 { // What is in flight or unfinished may be live in part.
		parts[0] = "none finished"
	}
	parts = append(parts, counted("%d uncertain", uncertain))
	for stage := range describe.StageQueued {
		parts = append(parts, counted("%d "+r.word(stage), counts[stage]))
	}
	waiting := counted("%d", counts[describe.StageQueued])
	if stacks := len(r.NeverStarted); stacks > 0 && waiting != "" {
		waiting = words.Count(counts[describe.StageQueued], r.list.unit) + " and " + words.Count(stacks, "stack")
	} else if stacks > 0 {
		waiting = words.Count(stacks, "stack")
	}
	if waiting != "" {
		parts = append(parts, waiting+" not started")
	}
	return words.Join(", ", append(parts, counted("%d left out", counts[describe.StageLeftOut]))...)
}

// partState says how the release has left one resource. clock formats a time.
func (r *interruptedRelease) partState(p *editPart, clock func(time.Time) string) string {
	switch call := r.callOf(p); {
	case call.Accepted(), call.DeleteAccepted():
		return call.Call + " sent " + clock(call.SentAt) + "; AWS accepted it, and may have finished"
	case call != nil:
		return call.Call + " sent " + clock(call.SentAt) + "; AWS may have applied it"
	case p.stage == describe.StageUncertain:
		return "started " + clock(p.task.Started) + "; the run recorded no result"
	case p.isDone() && !p.isUnchanged():
		return r.word(p.stage)
	case p.stage == describe.StageQueued && !r.Overtaken:
		return words.Join(": ", r.word(p.stage), p.oldValue())
	}
	return p.state()
}

// oldValue says what a resource has as long as its only change is not made: "function version is still 2". It may be "".
func (p *editPart) oldValue() string {
	const longestValue = 30
	if p.entry == nil || p.entry.Item().Action != action.Update {
		return ""
	}
	changes := describe.Changes(p.entry.Item())
	lines := p.entry.Diff() // It shows no more of a value than the review does.
	if len(changes) != 1 || len(lines) != 1 || !isOldAndNew(lines[0]) || len(lines[0].Pieces[0].Text) > longestValue {
		return ""
	}
	return changes[0].Label + " is still " + lines[0].Pieces[0].Text
}

// commits says "c9dc8998 → 9472021b", as far as git knows them.
func (r *interruptedRelease) commits() string {
	own := describe.Commit(r.Run).Row
	if r.Run.Verb != record.VerbDeploy || r.Before == nil || own == "" {
		return labelled("→ ", own)
	}
	return words.Join(" ", describe.Commit(r.Before).Row, "→", own)
}

// otherCommitWarning names both commits, unless a deploy of the checkout continues an interrupted deploy or git knows neither.
func otherCommitWarning(interrupted *record.Execution, checkout record.Git) string {
	was := interrupted.Basis.Git
	if was == checkout && !was.Dirty {
		return ""
	}
	name := func(git record.Git) string {
		commit := cmp.Or(describe.Commit(&record.Execution{Basis: record.Basis{Git: git}}).Row, "an unknown commit")
		return strings.Replace(commit, "*", " with uncommitted changes", 1)
	}
	return "This folder has " + name(checkout) + ". The interrupted deploy was of " + name(was) + "."
}
