package tui

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/app"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// interruptedRelease is the list of a release that did not finish, grouped by how far each row has got.
type interruptedRelease struct {
	*stackinfo.Interruption
	steps   []repair.Step // as the store shows them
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
	steps, err := a.Repair.StepStates(ctx, run, false)
	if err != nil {
		return nil, err
	}
	isLocal := a.IsAlive(run.Owner) != resource.Perhaps
	return &interruptedRelease{Interruption: in, steps: steps, list: storedEditList(ctx, a, plans), isLocal: isLocal}, nil
}

// showChecked shows the stored steps with what AWS has said about them. An answer is void once its record has changed.
func (r *interruptedRelease) showChecked(checked []repair.Step) {
	answers := map[string]repair.Step{}
	for _, s := range checked {
		answers[stepKey(&s)] = s
	}
	r.list.showSteps(lists.Map(r.steps, func(s repair.Step) repair.Step {
		if answer, wasChecked := answers[stepKey(&s)]; wasChecked && s.State == repair.StepUnknown && answer.Rev == s.Rev {
			return answer
		}
		return s
	}))
}

// pathOf returns a stack's name on the command line.
func (r *interruptedRelease) pathOf(id record.StackID) string {
	for _, m := range cmp.Or(r.Run.Release, &record.Release{}).Stacks {
		if m.Stack == id {
			return m.Path
		}
	}
	return id.Name
}

// lacksWatch reports whether the release has started a stack, and has not finished watching that stack's alarms.
func (r *interruptedRelease) lacksWatch() bool {
	return slices.ContainsFunc(r.Stacks, func(st stackinfo.InterruptedStack) bool {
		return st.Run.Basis.NeedsWatch && !st.Run.WatchPassed
	})
}

func (r *interruptedRelease) hasSeveralStacks() bool { return len(r.Stacks)+len(r.NeverStarted) > 1 }

// isLive reports whether the finished changes are live: a deploy made them, and no later run may have changed them.
func (r *interruptedRelease) isLive() bool { return r.Run.Verb == record.VerbDeploy && !r.Overtaken }

// word names a stage.
func (r *interruptedRelease) word(stage describe.Stage) string {
	switch {
	case stage == describe.StageUncertain:
		return "in flight"
	case stage == describe.StageStopped:
		return "unfinished"
	case stage == describe.StageRunning:
		return "running in AWS"
	case stage == describe.StageDone && r.isLive():
		return "live"
	}
	return stageWords[stage]
}

// rows returns the groups, the most urgent first, and sets the summary. The resources of topics have rows already.
func (r *interruptedRelease) rows(topics []*topic) (rows []widget.Row) {
	byStage := map[describe.Stage][]widget.Row{}
	counts := map[describe.Stage]int{}
	var removed []widget.Row // What a deploy has removed is done, but not live.
	for _, e := range r.editsBeside(topics) {
		if r.hasSeveralStacks() && e.place == "" {
			e.place = r.pathOf(e.parts[0].stack())
		}
		stage, state := groupOf(e)
		row := e.row(stage, state)
		row.Urgent = false // tab leads to the rows that need an answer.
		if stage == describe.StageDone && r.isLive() && e.leavesStack() {
			removed = append(removed, row)
			continue
		}
		byStage[stage] = append(byStage[stage], row)
		if r.list.review.Size.Edits > 0 {
			counts[stage]++
			continue
		}
		for _, ofResource := range lists.GroupBy(e.parts, func(p *editPart) *describe.Entry { return p.entry }) {
			counts[slices.MinFunc(ofResource, compareStages).stage]++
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
	if len(removed) > 0 {
		rows = append(rows, widget.Heading(theme.Strong, "DONE", ""))
		rows = append(rows, removed...)
	}
	r.summary = r.sumUp(counts, len(topics), len(removed))
	return rows
}

// editsBeside returns the rows without the steps that topics ask about.
func (r *interruptedRelease) editsBeside(topics []*topic) []*editRow {
	asked := map[string]bool{}
	for _, t := range topics {
		asked[t.task] = true
	}
	isAsked := func(p *editPart) bool {
		return p.step.Action != repair.StepMove && asked[refKey(p.step.Stack, p.step.ID, p.step.Gen)]
	}
	others := lists.Filter(r.list.others, func(e *editRow) bool { return !isAsked(e.parts[0]) })
	return slices.Concat(r.list.shown(r.list.edits, isAsked), others)
}

// nameOf returns the name of an uncertain resource, with "(new)" if it replaces another.
func (r *interruptedRelease) nameOf(f *recovery.Finding) string {
	for i := range r.steps {
		if s := &r.steps[i]; s.ID == f.ID && s.Gen == f.Gen && s.Stack == f.Stack {
			return describe.StepName(s, f.Label())
		}
	}
	return f.Label()
}

// leavesStack reports whether the row's own resource is deleted, retained, or only moved away.
func (e *editRow) leavesStack() bool {
	first := e.parts[0].step.Action
	return first.IsRemoval() || (first == repair.StepMove && len(e.parts) == 1)
}

// groupOf returns the group of a row, and the remark at its right edge.
func groupOf(e *editRow) (describe.Stage, string) {
	worst := e.worst()
	switch {
	case lackOnlyCleanUp(e.parts):
		return describe.StageDone, "clean-up left"
	case worst.step.Unread:
		return worst.stage, describe.NotRead
	case e.isDoneInPart() && worst.stage >= describe.StageQueued:
		return describe.StageStopped, e.partsDone() + " done"
	case e.isDoneInPart():
		return worst.stage, e.partsDone() + " done"
	case worst.stage != describe.StageUncertain, worst.step.Call == nil:
		return worst.stage, ""
	case worst.step.Call.Unanswered():
		return worst.stage, "no response"
	}
	return worst.stage, "accepted"
}

func (r *interruptedRelease) sumUp(counts map[describe.Stage]int, uncertain, removed int) string {
	var parts []string
	if done := counts[describe.StageDone]; done > 0 {
		parts = append(parts, words.Count(done, r.list.unit)+" "+r.word(describe.StageDone))
	}
	if removed > 0 {
		parts = append(parts, counted("%d done", removed))
	}
	if len(parts) == 0 { // What is in flight or unfinished may be live in part.
		parts = append(parts, "none finished")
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
