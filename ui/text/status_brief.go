package text

import (
	"maps"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/redact"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// This file prints "reclaim status" for a person at a terminal. status.go has the long form, for logs and screen readers.
//
//	gallery  123456789012/eu-west-1  deploy died 4m ago
//	DOWN  Photos (table) deleted, not created again; used by ApiFn, Resizer
//	uncertain create: RefundRole
//	next: reclaim recover gallery

// A StackRow is a stack's row on the first screen of the terminal UI.
type StackRow struct {
	Sign, Name, State string
	Down              string // what is out of service, or ""
	IsDanger          bool   // something is down, or has failed
	IsQuiet           bool   // nothing is left to do
	Cause             string // why its last run has failed, or ""
	Advice            command.Advice
}

func (r StackRow) tone() tone {
	if r.IsDanger {
		return bad
	}
	return warn
}

// StackRows has one line for each stack, and then the first command of each that has work left.
func (pg Page) StackRows(rows []StackRow) string {
	rows = redact.Apply(pg.Mask, rows)
	if len(rows) == 0 {
		return noStacks
	}
	w := pg.open()
	column := 2 + slices.Max(lists.Map(rows, func(r StackRow) int { return ansi.StringWidth(r.Name) }))
	all := command.Advice{Loses: map[string]string{}}
	for _, r := range rows {
		w.line(r.tone(), fit(r.Sign, 2), w.cut(fit(r.Name, column)+words.Join("; ", r.Down, r.State), 2))
		if !r.IsQuiet && len(r.Advice.Next) > 0 {
			all.Next = append(all.Next, r.Advice.Next[0])
			maps.Copy(all.Loses, r.Advice.Loses)
		}
	}
	all.Next = lists.Unique(all.Next)
	w.briefAdvice(all)
	return w.String()
}

// The most lines that StatusBriefly has for a stack, and the most commands among them.
const briefLines, briefCommands = 6, 2

// StatusBriefly says what matters most about a stack, and what to run next.
func (pg Page) StatusBriefly(row StackRow, s stackinfo.Status) string {
	row = redact.Apply(pg.Mask, row)
	s = redact.Apply(pg.Mask, s)
	row.Advice.Next = row.Advice.Next[:min(len(row.Advice.Next), briefCommands)]
	next := pg.open()
	next.briefAdvice(row.Advice)

	w := pg.open()
	w.line(bold, s.ID.Name, w.cut("  "+s.ID.Scope.String()+"  "+row.State, ansi.StringWidth(s.ID.Name)))
	w.briefFacts(row, &s)
	lines := slices.Collect(strings.Lines(w.String()))
	room := max(briefLines-strings.Count(next.String(), "\n"), 2)
	if len(lines) > room {
		lines = append(lines[:room-1], pg.paint(faint, "… --plain shows the rest")+"\n")
	}
	return strings.Join(lines, "") + next.String()
}

// briefFacts writes what a stack's row leaves out, the most urgent first.
func (w *page) briefFacts(row StackRow, s *stackinfo.Status) {
	if s.Condition != nil {
		const widestLabel = len("MAY BE DOWN  ")
		for _, l := range (describe.ConditionWriter{Width: w.width() - widestLabel}).Lines(s.Condition) {
			w.line(bad, fit(l.Label, widestLabel), w.cut(l.Text, widestLabel))
		}
	}
	if len(s.Uncertain) > 0 {
		w.para(0, plain, "uncertain create: "+words.Some(s.Names.OfEach(s.Uncertain), 4))
	}
	w.para(0, plain, labelled("cause: ", row.Cause))
	w.briefHolds(holdsOf(*s))
	if s.Lock != nil && s.Lock.Owner.Job != "" {
		w.line(plain, "job: "+s.Lock.Owner.Job)
	}
	if s.Removed {
		w.para(0, plain, "Its app no longer has this stack.")
	}
}

// briefAdvice writes commands without a column of labels, each below what it would lose.
func (w *page) briefAdvice(advice command.Advice) {
	advice = w.Mask.Advice(advice.Printed())
	for _, line := range advice.Next {
		w.para(0, bad, labelled("loses: ", advice.Loses[line]))
		w.line(plain, "next: "+line)
	}
}

// cut shortens a text to what is left of a line after some columns.
func (w *page) cut(text string, used int) string {
	return ansi.Truncate(clean.Clean(text), w.width()-used, "…")
}
