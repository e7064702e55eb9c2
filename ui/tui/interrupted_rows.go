package tui

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file groups the rows of an unfinished release by their "fate", which is what became of each change. For example,
// a deploy of data, api and web was killed while it updated a function:
//
//	─ 2 edits live, 1 unknown, 1 edit and 1 stack not started ─
//	 RESULT UNKNOWN
//	>? ~  api   CheckoutFn       memory 512 → 1024        AWS shows the new value
//	 NOT STARTED
//	 · ~  api   OrdersApi        cors allow origins …
//	 ·    web   the whole stack
//	 LIVE
//	 ✓ ~  data  BackupRole       max session duration 3600 → 7200
//	 ✓ ~  api   AuditLogs        retention 30 → 60 days
//
// Start at addRows. groupOf decides a row's stage and its remark, and summary writes the title.

// A fate is a group of the recovery screen. The most urgent fate comes first.
type fate int

const (
	fateFailed fate = iota
	fateRollbackFailed
	fateUnknown
	fateRollbackUnknown
	fatePartlyDone
	fatePartlyRolledBack
	fateRunning
	fateRollbackRunning
	fateNotRolledBack
	fateNotStarted
	fateLive
	fateDone // but not live: a removal, a step of a destroy, or a change that a later run may have overwritten
	fateRolledBack
	fateLeftOut
	fateCount
)

var finishedFates = []fate{fateLive, fateDone, fateRolledBack}

var fates = [fateCount]struct {
	heading, counted string
	role             theme.Role
}{
	fateFailed:           {"FAILED", "failed", theme.Bad},
	fateRollbackFailed:   {"ROLLBACK FAILED", "failed to roll back", theme.Bad},
	fateUnknown:          {"RESULT UNKNOWN", "unknown", theme.Warn},
	fateRollbackUnknown:  {"RESULT OF THE ROLLBACK UNKNOWN", "perhaps rolled back", theme.Warn},
	fatePartlyDone:       {"PARTLY DONE", "partly done", theme.Warn},
	fatePartlyRolledBack: {"PARTLY ROLLED BACK", "partly rolled back", theme.Warn},
	fateRunning:          {"RUNNING IN AWS", "running in AWS", theme.Strong},
	fateRollbackRunning:  {"ROLLBACK RUNNING IN AWS", "rolling back", theme.Strong},
	fateNotRolledBack:    {"NOT ROLLED BACK", "not rolled back", theme.Warn},
	fateNotStarted:       {"NOT STARTED", "not started", theme.Strong},
	fateLive:             {"LIVE", "live", theme.Strong},
	fateDone:             {"DONE", "done", theme.Strong},
	fateRolledBack:       {"ROLLED BACK", "rolled back", theme.Strong},
	fateLeftOut:          {"LEFT OUT", "left out", theme.Dim},
}

// fatesOfStage has the fate of a row of the release itself, and that of a row of its automatic rollback.
var fatesOfStage = map[describe.Stage]struct{ own, undoing fate }{
	describe.StageFailed:    {fateFailed, fateRollbackFailed},
	describe.StageUncertain: {fateUnknown, fateRollbackUnknown},
	describe.StageStopped:   {fatePartlyDone, fatePartlyRolledBack},
	describe.StageRunning:   {fateRunning, fateRollbackRunning},
	describe.StageQueued:    {fateNotStarted, fateNotRolledBack},
	describe.StageDone:      {fateDone, fateRolledBack},
	describe.StageLeftOut:   {fateLeftOut, fateNotRolledBack},
}

// fateGroups has the rows of each fate, and how many edits or resources and how many whole stacks they stand for.
type fateGroups [fateCount]struct {
	rows          []widget.Row
	units, stacks int
}

// wholeStack is the data of a row that stands for a stack which was never started, or which is restored.
type wholeStack struct{ id record.StackID }

// addRows sorts the release into groups. It omits the steps that have their own rows with numbered answers (topics),
// except failed creates, whose answers go on the step's row; see addFailedCreates.
func (r *interruptedRelease) addRows(g *fateGroups, topics []*topic) {
	asked := map[string]*topic{}
	for _, t := range topics {
		asked[t.task] = t
	}
	isAsked := func(s *repair.Step) bool {
		t := asked[refKey(s.Stack, s.ID, s.Gen)]
		sharesRow := t != nil && t.group == failedCreate && s.State == repair.StepFailed
		return t != nil && s.Action != repair.StepMove && !sharesRow
	}
	hasOtherRow := func(s *repair.Step) bool { return isAsked(s) || r.listedStack(s.Stack).Rollback.HasRestoredStack() }
	isOutdated := func(s *repair.Step) bool { return isAsked(s) || r.isUndoneMove(s) }
	own := r.own.rowsWithout(isOutdated)
	slices.SortStableFunc(own, func(x, y *editRow) int { return r.failureRank(x) - r.failureRank(y) })
	for _, e := range own {
		r.addEdit(g, e, func(stage describe.Stage) fate {
			isLive := func(p *editPart) bool { return r.isLiveIn(p.stack()) && !p.step.MovedAway }
			if stage == describe.StageDone && !e.leavesStack() && len(lists.Filter(e.parts, isLive)) == len(e.parts) {
				return fateLive
			}
			return fatesOfStage[stage].own
		})
	}
	for _, e := range r.undoing.rowsWithout(hasOtherRow) {
		e.key = "rollback " + e.key
		r.addEdit(g, e, func(stage describe.Stage) fate { return fatesOfStage[stage].undoing })
	}
	for _, m := range r.NeverStarted {
		mark := stageMark(markOf(describe.StageQueued), "")
		r.addStack(g, fateNotStarted, m.Stack, widget.Row{Role: theme.Dim, Change: theme.Dim, Mark: mark, Place: m.Path})
	}
	for _, st := range r.own.Stacks {
		if st.Rollback.HasRestoredStack() {
			r.addStack(g, fateRolledBack, st.Stack, widget.Row{Mark: stageMark("=", ""), Place: st.Path, Text: "rolled back"})
		}
	}
}

// isUndoneMove reports whether a step is a move about which an automatic rollback is the newer fact.
func (r *interruptedRelease) isUndoneMove(s *repair.Step) bool {
	if s.Action != repair.StepMove {
		return false
	}
	movesBack := func(back repair.Step) bool { return back.From == record.Address{Stack: s.Stack.Name, ID: s.ID} }
	return r.listedStack(s.Stack).Rollback.HasRestoredStack() || slices.ContainsFunc(r.undoing.Steps, movesBack)
}

// failureRank puts the failures of other attempts after those of the command, whose cause is in the banner.
func (r *interruptedRelease) failureRank(e *editRow) int {
	worst := e.worst()
	if worst.stage == describe.StageFailed && !stackinfo.IsSameCommand(r.runOf(worst.step), r.Run) {
		return 1
	}
	return 0
}

// addEdit adds a row to its group, and counts it for the summary: once if the release has edits, and otherwise once for
// each of its resources.
func (r *interruptedRelease) addEdit(g *fateGroups, e *editRow, fateOf func(describe.Stage) fate) {
	if r.hasSeveralStacks() && e.place == "" {
		e.place = r.pathOf(e.parts[0].stack())
	}
	stage, remark := groupOf(e)
	own := &g[fateOf(stage)]
	own.rows = append(own.rows, e.row(stage, remark))
	if r.own.layers[0].review.Size.Edits > 0 {
		own.units++
		return
	}
	for _, ofResource := range lists.GroupBy(e.parts, func(p *editPart) *describe.Entry { return p.entry }) {
		stage := slices.MinFunc(ofResource, compareStages).stage
		if stage == describe.StageDone && ofResource[0].step.RolloutUnfinished {
			stage = describe.StageStopped
		}
		g[fateOf(stage)].units++
	}
}

func (r *interruptedRelease) addStack(g *fateGroups, f fate, id record.StackID, row widget.Row) {
	row.Key = id.String()
	row.Name = "the whole stack"
	if r.hasStepsIn(id) { // The changes of other attempts have their own rows.
		row.Name = "this attempt"
	}
	row.Data = wholeStack{id}
	g[f].rows = append(g[f].rows, row)
	g[f].stacks++
}

// rowsWithout returns the rows without some steps.
func (l *stepList) rowsWithout(omits func(*repair.Step) bool) (rows []*editRow) {
	isHidden := func(p *editPart) bool { return omits(p.step) }
	for i, layer := range l.layers {
		others := lists.Filter(layer.others, func(e *editRow) bool { return !isHidden(e.parts[0]) })
		for _, e := range slices.Concat(layer.shown(layer.edits, isHidden), others) {
			row := *e
			row.key = fmt.Sprint(i, " ", e.key)
			rows = append(rows, &row)
		}
	}
	return rows
}

// awaitsRollout reports whether the row has a new revision that may not be in service.
func (e *editRow) awaitsRollout() bool {
	return slices.ContainsFunc(e.parts, func(p *editPart) bool { return p.step.RolloutUnfinished })
}

// leavesStack reports whether the row's own resource is deleted, retained, or only moved away.
func (e *editRow) leavesStack() bool {
	first := e.parts[0].step.Action
	return first.IsRemoval() || (first == repair.StepMove && len(e.parts) == 1)
}

// hasMadeItsWrites reports whether the row has creates or updates, and all of them are done.
func (e *editRow) hasMadeItsWrites() bool {
	writes := lists.Filter(e.parts, func(p *editPart) bool { return !p.step.Action.IsRemoval() })
	return len(writes) > 0 && haveOneStage(writes) && writes[0].isDone()
}

// groupOf returns the stage of a row, and the remark at its right edge.
func groupOf(e *editRow) (describe.Stage, string) {
	worst := e.worst()
	inAWS := describe.InAWS(lists.Map(e.parts, func(p *editPart) *repair.Step { return p.step })...)
	switch {
	case e.awaitsRollout() && (worst.isDone() || lackOnlyCleanUp(e.parts)):
		return describe.StageStopped, describe.RolloutUnfinished
	case lackOnlyCleanUp(e.parts):
		return describe.StageDone, "clean-up left"
	case e.hasMadeItsWrites() && worst.stage == describe.StageFailed:
		return worst.stage, "only clean-up failed"
	case e.hasMadeItsWrites() && worst.stage == describe.StageUncertain:
		return worst.stage, "only clean-up unknown"
	case inAWS != "" && worst.stage <= describe.StageUncertain:
		return worst.stage, inAWS
	case e.isDoneInPart() && worst.stage >= describe.StageQueued:
		return describe.StageStopped, e.partsDone() + " done"
	case e.isDoneInPart():
		return worst.stage, e.partsDone() + " done"
	case worst.step.NotChanged:
		return worst.stage, describe.StepState(worst.step)
	case worst.stage != describe.StageUncertain, worst.step.Call == nil:
		return worst.stage, ""
	case worst.step.Call.Unanswered():
		return worst.stage, "no response"
	}
	return worst.stage, "accepted"
}

// rows returns all rows under their headings.
func (g *fateGroups) rows() (rows []widget.Row) {
	for f, own := range g {
		if len(own.rows) > 0 {
			rows = append(rows, widget.Heading(fates[f].role, fates[f].heading, ""))
			rows = append(rows, own.rows...)
		}
	}
	return rows
}

// summary says "2 edits live, 1 uncertain, 1 stack not started".
func (g *fateGroups) summary(unit string, uncertain int) string {
	var parts []string
	add := func(f fate) {
		count := counted("%d", g[f].units)
		needsUnit := len(parts) == 0 || g[f].stacks > 0
		if count != "" && needsUnit {
			count = words.Count(g[f].units, unit)
		}
		if g[f].stacks > 0 {
			count = words.Join(" and ", count, words.Count(g[f].stacks, "stack"))
		}
		if count != "" {
			parts = append(parts, count+" "+fates[f].counted)
		}
	}
	for _, f := range finishedFates {
		add(f)
	}
	if len(parts) == 0 && g[fateNotRolledBack].units == 0 { // Not "none live", because a failed step may be live in part.
		parts = append(parts, "none finished")
	}
	if uncertain > 0 {
		parts = append(parts, counted("%d uncertain", uncertain))
	}
	for f := range fateCount {
		if !slices.Contains(finishedFates, f) {
			add(f)
		}
	}
	return strings.Join(parts, ", ")
}

// warningRows has the warnings that the runs have recorded on this machine, except those in the pane of a failed row.
func (r *interruptedRelease) warningRows() (rows []widget.Row) {
	for _, run := range r.runs() {
		var place string
		if r.hasSeveralStacks() {
			place = r.pathOf(run.Stack)
		}
		timeline := r.timelines[run.ID]
		for _, w := range timeline.Warnings {
			isInPane := r.failureOf(run.Stack, w.ID) != nil && r.stackOf(run.Stack).Rollback == nil
			if !isInPane {
				rows = append(rows, warningRow(w, timeline, place))
			}
		}
	}
	return group(theme.Warn, "WARNINGS", len(rows), "", rows)
}
