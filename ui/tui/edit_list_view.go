package tui

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

var stageWords = map[describe.Stage]string{
	describe.StageFailed: "failed", describe.StageUncertain: "uncertain", describe.StageRefused: "blocked",
	describe.StageStopped: "stopped", describe.StageQueued: "not started", describe.StageDone: "done",
	describe.StageLeftOut: "left out",
}

// rows returns the list under the headings of the review. isLive says whether any run may still continue.
func (l *editList) rows(headingOf func(describe.Class) string, isLive bool) []widget.Row {
	rows := make([]widget.Row, 0, len(l.edits)+len(l.review.Sections))
	add := func(edits []*editRow) {
		for _, e := range edits {
			rows = append(rows, e.row(e.worst().stage, e.state(isLive)))
		}
	}
	rest := l.edits
	for _, section := range l.review.Sections {
		if len(l.review.Sections) > 1 || section.Class != describe.Ordinary {
			rows = append(rows, widget.Heading(cmp.Or(roleOf(section.Class), theme.Strong), headingOf(section.Class), ""))
		}
		add(rest[:len(section.Entries)])
		rest = rest[len(section.Entries):]
	}
	add(l.others)
	return rows
}

// row draws the mark of a stage where the review has the tick.
func (e *editRow) row(stage describe.Stage, state string) widget.Row {
	role := stageRoles[stage]
	return widget.Row{
		Key:    e.key,
		Role:   role,
		Change: outcomeRole(e.sign, stage),
		Mark:   stageMark(stage.Mark(), e.sign),
		Place:  e.place,
		Name:   e.name,
		Text:   e.textAt(stage),
		Aside:  widget.Aside{Role: stateRole(stage), Full: state, Short: state},
		Urgent: stage < describe.StageRunning,
		Values: e.searchText,
		Data:   e,
	}
}

// textAt returns the review's text, unless that text only announces a wait that is over.
func (e *editRow) textAt(stage describe.Stage) string {
	hasWaited := stage == describe.StageDone && e.entry != nil && e.entry.Item().Action == action.Wait
	if hasWaited && len(describe.Changes(e.entry.Item())) == 0 {
		return "finished after waiting for AWS"
	}
	return e.text
}

func stageMark(mark, sign string) string { return mark + " " + (sign + "  ")[:2] }

func stateRole(stage describe.Stage) theme.Role {
	if stage == describe.StageRunning {
		return theme.Info
	}
	return cmp.Or(stageRoles[stage], theme.Dim)
}

func (e *editRow) searchText() string {
	return strings.Join(lists.Map(e.parts, func(p *editPart) string {
		t := cmp.Or(p.task, &runevents.Task{})
		return strings.Join([]string{t.ID, t.Name, t.Type, t.Physical, t.Reason}, " ")
	}), " ")
}

// state is the remark at the right edge of a row in a run.
func (e *editRow) state(isLive bool) string {
	isChanged := func(p *editPart) bool { return !p.isUnchanged() }
	worst := e.worst()
	stage := worst.stage
	awaitsItsTurn := stage == describe.StageQueued && isLive
	switch inPart := e.isDoneInPart(); {
	case stage == describe.StageRunning && worst.task.Phase.Phase == "wait":
		return describe.Phase(worst.task.Phase, worst.story.Now).Row + "  " + describe.Stopwatch(e.took())
	case stage == describe.StageRunning, awaitsItsTurn && inPart:
		return words.Join("  ", e.partsDone(), describe.Stopwatch(e.took()))
	case awaitsItsTurn:
		return ""
	case inPart && stage >= describe.StageQueued:
		return "done in part"
	case inPart:
		return stageWords[stage] + " in part"
	case !slices.ContainsFunc(e.parts, isChanged):
		return "unchanged"
	case stage == describe.StageDone:
		return describe.Stopwatch(e.took())
	}
	return stageWords[stage]
}

func (e *editRow) title() string {
	name := e.name
	if e.place != "" && (e.entry == nil || len(e.entry.Stacks()) == 1) {
		name = plan.Qualified(e.place, name)
	}
	return words.Join("   ", name, cmp.Or(e.entry, &describe.Entry{}).Noun)
}

// fewParts is how many resources of a row keep their order. In a longer list, those that need attention come first.
const fewParts = 6

// partsText has a line for each of a row's resources. state says how one of them stands.
func (e *editRow) partsText(state func(*editPart) string) (out widget.Text) {
	parts := e.parts
	if len(parts) > fewParts {
		parts = slices.SortedStableFunc(slices.Values(parts), compareStages)[:min(len(parts), listedInDetail)]
	}
	names := lists.Map(parts, (*editPart).noun)
	if len(lists.Unique(names)) < len(names) {
		names = lists.Map(parts, func(p *editPart) string { return p.entry.ShortName() })
	}
	const markAndGap, longestName = 7, 34
	column := markAndGap + min(slices.Max(lists.Map(names, widget.Width)), longestName)
	for i, p := range parts {
		sign := e.sign
		if p.entry != nil {
			sign = p.entry.Sign
		}
		head := stageMark(p.stage.Mark(), sign) + " " + widget.CutPath(names[i], longestName)
		out.Pair(widget.T(outcomeRole(sign, p.stage), head), column, widget.T(stateRole(p.stage), state(p)))
	}
	out.Say(theme.Dim, counted("and %d more", len(e.parts)-len(parts)))
	return out
}

// noun names a resource within its row, such as "function" or "new version".
func (p *editPart) noun() string {
	if p.entry == nil {
		return p.task.Label()
	}
	switch p.entry.Item().Intended() {
	case action.Create:
		return "new " + p.entry.Noun
	case action.Delete:
		return "old " + p.entry.Noun
	}
	return p.entry.Noun
}

// state says how a resource stands in a run.
func (p *editPart) state() string {
	switch {
	case p.stage == describe.StageRunning:
		return strings.TrimSuffix(p.story.Says(p.task), ".") + ", " + describe.Stopwatch(p.took)
	case p.isUnchanged():
		return "unchanged"
	case p.isDone():
		return describe.Result(p.task.Result).Row + ", " + describe.Stopwatch(p.took)
	}
	return stageWords[p.stage]
}

// editRowDetail describes a row: the state of each of its resources, why it is not done, and its diff.
func (m *model) editRowDetail(e *editRow, state func(*editPart) string) widget.Detail {
	d := widget.Detail{Title: e.title(), Body: e.partsText(state)}
	if p := e.worst(); !p.isDone() && p.task != nil && p.task.Reason != "" {
		d.Body.Section("", paragraphs(p.story.Reason(p.task)))
	}
	if e.entry != nil && e.entry.Item().Intended() != action.Create {
		d.Body.Section("", m.paneDiff(e.entry))
	}
	return d
}
