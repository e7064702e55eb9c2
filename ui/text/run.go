package text

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/redact"
	"reclaim/engine/runevents"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// This file prints one run for "reclaim history STACK RUN". Page.Run lists the parts in their order. describe.Story has
// sorted the run's tasks, one for each resource, and describe/timeline.go shows what the timeline looks like. The steps
// are the entries of the store's journal. The decisions are the user's answers about uncertain creates.

// timelineRoom is how many rows a printed timeline has, unless more than that went wrong.
const timelineRoom = 20

// fewSteps is how many steps a run may have and still list them all unasked.
const fewSteps = 30

// Run tells one run: who ran it, why it failed, its timeline, what it changed, and its decisions and steps. lock may be nil.
func (pg Page) Run(run *record.Run, lock *workspace.Lock, past *stackinfo.Past) string {
	past = redact.Apply(pg.Mask, past)
	run = redact.Apply(pg.Mask, run)
	story := describe.Tell(describe.Run{Timeline: past.Timeline(), Live: lock.Runs(run), Now: pg.Now, Review: describe.ReviewOfRun(past.Plan)})
	w := pg.open()
	w.runHead(run, lock)
	w.problems(story)
	w.storedCaveats(run.Caveats, past.Plan)
	w.timeline(story)
	w.para(2, faint, describe.Gaps(run, past))
	w.changed(story)
	if story.Cause == nil {
		w.outputs(lists.Map(run.Outputs, func(o record.Output) plan.Output {
			return plan.Output{Name: o.Name, Value: o.Value, Encrypted: o.Encrypted}
		}))
	}
	w.decisions(past.Decisions)
	w.someSteps(past.Steps, story)
	return w.String()
}

// Steps lists what a run wrote to the journal, and the decisions that it applied.
func (pg Page) Steps(run *record.Run, lock *workspace.Lock, journal stackinfo.Journal) string {
	w := pg.open()
	w.runHead(run, lock)
	w.decisions(journal.Decisions)
	w.steps(journal.Steps, "steps")
	return w.String()
}

func (w *page) runHead(run *record.Run, lock *workspace.Lock) {
	w.line(bold, words.Join("  ", run.ID, verbOf(run), run.Stack.String()))
	f := w.labelledLines(2, 10)
	f.addf("by", "%s, pid %d", describe.Who(run.Owner), run.Owner.PID)
	f.add("began", words.Stamp(run.Began))
	end, t := endOf(run, describe.Ended(run), lock)
	f.toned(t, "end", end)
	f.add("template", run.Template)
	f.add("commit", describe.Commit(run).Full)
	f.add("subject", describe.CommitStory(run.Basis.Git))
	f.add("plan", words.Short(run.Plan))
}

// problems starts with the cause, and has the whole reason of everything that went wrong.
func (w *page) problems(story *describe.Story) {
	if story.Cause != nil {
		w.section(plain, "cause")
		w.para(2, bad, describe.Failure(story.Cause))
		if story.Cause.Answer != "" {
			w.para(2, faint, story.Cause.Reason)
		}
	}
	others := lists.Filter(story.Tasks, func(t *runevents.Task) bool {
		return t != story.Cause && t.Result != "" && story.StageOf(t) < describe.StageRunning
	})
	switch {
	case len(others) == 0:
	case story.Cause != nil:
		w.section(plain, "also not done")
	default:
		w.section(plain, "not done")
	}
	folded(w, others, resultFold, "  and %d more; --all lists them", func(t **runevents.Task) {
		w.labelledLines(2, 11).toned(resultTone((*t).Result), describe.Result((*t).Result).Row, (*t).Label()+": "+story.Reason(*t))
	})
}

var stageTones = map[describe.Stage]tone{
	describe.StageFailed: bad, describe.StageUncertain: warn, describe.StageRefused: warn, describe.StageStopped: warn,
	describe.StageLeftOut: faint, describe.StageUnchanged: faint,
}

func (w *page) timeline(story *describe.Story) {
	room := timelineRoom
	if w.All {
		room = 0
	}
	rows := story.Rows(room)
	if len(rows) == 0 {
		return
	}
	w.section(plain, "timeline")
	if w.Words {
		w.spokenTimeline(story, rows)
	} else {
		w.drawnTimeline(story, rows)
	}
	w.labelledLines(2, 14).add("longest path", w.spoken(story.Path()))
}

// says returns the text of a timeline's row. For a problem that is only the result, such as "failed", because the whole
// reason is printed above the timeline.
func says(story *describe.Story, row *describe.TimelineRow) string {
	switch {
	case row.Task == nil:
		return "--all lists them"
	case row.Stage < describe.StageRunning && row.Task.Result != "":
		return describe.Result(row.Task.Result).Row
	}
	return story.Says(row.Task)
}

func (w *page) drawnTimeline(story *describe.Story, rows []describe.TimelineRow) {
	var name, text int
	for i := range rows {
		name = max(name, ansi.StringWidth(rows[i].Name))
		text = max(text, ansi.StringWidth(says(story, &rows[i])))
	}
	columns := describe.TimelineColumns(w.width()-2, name, text)
	w.line(faint, strings.Repeat(" ", 2+columns.BeforeBar())+story.Ruler(columns.Bar))
	for i := range rows {
		row := &rows[i]
		var sign string
		if row.Task != nil {
			sign = story.Sign(row.Task)
		}
		w.line(stageTones[row.Stage], fmt.Sprintf("  %s %-2s %s  %s  %s%*s", row.Stage.Mark(), sign, cellKeepingEnd(row.Name, columns.Name),
			cell(says(story, row), columns.Text), story.Bar(row, columns.Bar), describe.DurationWidth, row.Took()))
	}
}

func (w *page) spokenTimeline(story *describe.Story, rows []describe.TimelineRow) {
	for i := range rows {
		row := &rows[i]
		parts := []string{row.Name}
		if t := row.Task; t != nil {
			deed := describe.Action(t.Action)
			if row.Stage == describe.StageDone {
				deed = words.Join(" ", deed, "done")
			}
			parts = append(parts, deed)
		}
		parts = append(parts, w.spoken(says(story, row)))
		if row.Took() != "" {
			parts = append(parts, "began after "+words.Span(row.From), "took "+words.Span(row.To-row.From))
		}
		w.para(2, plain, words.Join(", ", parts...))
	}
}

// cell cuts or pads text to exactly width columns.
func cell(text string, width int) string {
	text = ansi.Truncate(clean.Clean(text), width, "…")
	return text + strings.Repeat(" ", width-ansi.StringWidth(text))
}

// cellKeepingEnd is cell for a path, whose end says most.
func cellKeepingEnd(text string, width int) string {
	text = clean.Clean(text)
	if over := ansi.StringWidth(text) - width; over > 0 {
		text = ansi.TruncateLeft(text, over+1, "…")
	}
	return cell(text, width)
}

// changed shows old and new values of what existed before the run.
func (w *page) changed(story *describe.Story) {
	tasks := lists.Filter(story.In(describe.StageDone), func(t *runevents.Task) bool { return len(story.Changed(t)) > 0 })
	if len(tasks) > 0 {
		w.section(plain, "changed")
	}
	folded(w, tasks, resultFold, "  and %d more; --all lists them", func(t **runevents.Task) {
		w.line(plain, "  "+words.Join("  ", (*t).Label(), describe.Noun((*t).Type)))
		w.details(w.fields(nil, story.Changed(*t), "")...)
	})
}

func (w *page) decisions(decisions []record.Decision) {
	if len(decisions) > 0 {
		w.section(plain, "decisions")
	}
	for _, d := range decisions {
		w.para(2, plain, fmt.Sprintf("%s: %s, by %s at %s; the finding was %q",
			d.ID, Choice(d.Choice, d.Physical), d.Who, words.Stamp(d.At), describe.Verdict(d.Verdict)))
		w.labelledLines(4, 9).add("note", d.Note)
		w.labelledLines(4, 9).add("result", d.Outcome)
	}
}

// someSteps lists the steps of a small run. Of a large one it lists those of the cause.
func (w *page) someSteps(steps []record.Step, story *describe.Story) {
	if w.All || len(steps) <= fewSteps {
		w.steps(steps, "steps")
		return
	}
	cause := cmp.Or(story.Cause, &runevents.Task{})
	if own := lists.Filter(steps, func(s record.Step) bool { return s.ID != "" && s.ID == cause.ID }); len(own) > 0 {
		w.steps(own, "steps of "+cause.Label())
	}
	w.section(faint, fmt.Sprintf("--all lists the run's %d steps.", len(steps)))
}

func (w *page) steps(steps []record.Step, title string) {
	w.section(plain, title)
	if len(steps) == 0 {
		w.para(2, plain, "none: nothing was written")
	}
	folded(w, steps, historyFold, "  and %d more; --all lists them", func(s *record.Step) {
		w.linef("  %-5d %-14s%s", s.Seq, clock(s.At), words.Join(": ", s.ID, describe.Step(*s)))
		w.para(22, faint, s.Detail)
	})
}
