package text

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/record"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// Stack is one stack's status, from the store alone.
type Stack struct {
	ID          record.StackID
	Hold        *Hold
	Counts      map[record.Status]int // live records
	Uncertain   []string              // logical IDs
	UnderWay    int                   // creates that a living run has not finished yet
	Refused     []string              // those whose create was refused
	Tombs       int
	Unconfirmed int // accepted deletes that no read has confirmed
	Bad         []record.BadRecord
	Last        *record.Execution
	Template    string
	Made        string    `json:"-"` // fingerprint of the last plan of Template, "" when none is known
	PlanArgs    []string  // words of the command that plans it again; nil when no template is known
	ResumeArgs  []string  // the command that resumes an incomplete destroy or rollback, or nil
	Progress    *Progress // of the run that has the lock, or nil
	Next        []string  // commands
}

// Status shows each stack's lock, its uncertain resources and what to run next.
func (pg Page) Status(stacks []Stack) string {
	w := pg.open()
	if len(stacks) == 0 {
		w.line("No stacks yet; plan FILE makes one.")
	}
	for i := range stacks {
		if i > 0 {
			w.line()
		}
		w.stack(&stacks[i])
	}
	return w.String()
}

func (w *page) stack(s *Stack) {
	w.line(w.paint(bold, clean.Clean(s.ID.String())))
	if s.Hold != nil {
		w.labelled(2, 11, "lock", s.Hold.HoldLine(), warn)
		w.signsOfLife(*s.Hold)
	} else {
		w.line("  lock       none")
	}
	if s.Progress != nil {
		w.progress(s.Progress)
	}
	w.labelled(2, 11, "last", lastRun(w.Page, s.Last), plain)
	w.labelled(2, 11, "records", statusCounts(s.Counts), plain)
	if len(s.Uncertain) > 0 {
		w.labelled(2, 11, "uncertain", strings.Join(s.Uncertain, ", "), bad)
	}
	if len(s.Refused) > 0 {
		w.labelled(2, 11, "refused", strings.Join(s.Refused, ", ")+": not created; the next deploy tries again", warn)
	}
	if s.Unconfirmed > 0 {
		w.labelled(2, 11, "deleted", Plural(s.Unconfirmed, "resource", "resources")+", to be confirmed by the next run", plain)
	}
	if s.Tombs > 0 {
		w.labelled(2, 11, "orphans", Plural(s.Tombs, "note", "notes"), plain)
	}
	for _, b := range s.Bad {
		w.labelled(2, 11, "unusable", b.Key+": "+b.Reason, bad)
	}
	for i, c := range s.Next {
		label := "  next       "
		if i > 0 {
			label = "             "
		}
		w.line(label, clean.Clean(c))
	}
}

func lastRun(pg Page, e *record.Execution) string {
	switch {
	case e == nil:
		return "never run"
	case e.Ended.IsZero():
		return fmt.Sprintf("%s %s began %s, no end recorded", e.Verb, e.ID, Age(pg.Now, e.Began))
	default:
		return fmt.Sprintf("%s %s ended %s: %s", e.Verb, e.ID, Age(pg.Now, e.Ended), e.Result)
	}
}

func statusCounts(n map[record.Status]int) string {
	var parts []string
	for _, s := range slices.Sorted(maps.Keys(n)) {
		parts = append(parts, fmt.Sprintf("%d %s", n[s], describe.Status(s)))
	}
	if len(parts) == 0 {
		return "none"
	}
	return strings.Join(parts, ", ")
}

// recordFold is the number of records above which healthy ones are only counted.
const recordFold = 50

// RecordsOfNote is Records, but only counts the healthy ones of a large stack. all is the command that lists them.
func (pg Page) RecordsOfNote(list []record.Record, unusable []record.BadRecord, all string) string {
	if len(list) <= recordFold || pg.All {
		return pg.Records(list, unusable)
	}
	var some []record.Record
	for i := range list {
		if r := &list[i]; r.Status != record.Made || r.Origin == record.Presumed || r.RolledBack {
			some = append(some, *r)
		}
	}
	w := pg.open()
	if len(some)+len(unusable) > 0 {
		w.b.WriteString(pg.Records(some, unusable))
	}
	w.linef("%d created; %s lists them", len(list)-len(some), clean.Clean(all))
	return w.String()
}

// Records lists records, one line each, with what is wrong or unfinished about them.
func (pg Page) Records(list []record.Record, unusable []record.BadRecord) string {
	w := pg.open()
	rows := [][]string{{"ID", "VERSION", "STATUS", "TYPE", "PHYSICAL"}}
	for i := range list {
		r := &list[i]
		status := describe.Status(r.Status)
		if r.Origin == record.Presumed {
			status += ", " + describe.Origin(r.Origin)
		}
		if r.RolledBack {
			status += ", rolled back"
		}
		rows = append(rows, []string{clean.Clean(r.ID), fmt.Sprint(r.Gen), clean.Clean(status), clean.Clean(r.Type),
			pg.or(clean.Clean(r.Physical))})
	}
	if len(list) == 0 {
		w.line("No records.")
	} else {
		w.table(0, rows)
	}
	for _, b := range unusable {
		w.para(0, bad, "unusable record "+b.Key+": "+b.Reason)
	}
	return w.String()
}

// or returns s, or a placeholder if it is empty.
func (p Page) or(s string) string {
	if s == "" {
		return p.none()
	}
	return s
}

// Record shows all of one generation.
func (pg Page) Record(r *record.Record) string {
	w := pg.open()
	w.line(w.paint(bold, fmt.Sprintf("%s  version %d", clean.Clean(r.ID), r.Gen)))
	row := func(label, text string) {
		if text != "" {
			w.labelled(2, 16, label, text, plain)
		}
	}
	row("stack", r.Stack.String())
	row("type", r.Type)
	row("status", describe.Status(r.Status))
	row("origin", describe.Origin(r.Origin))
	row("physical", r.Physical)
	row("unique ID", r.Identity.UniqueID)
	row("one-time tag", r.Nonce)
	row("revision", fmt.Sprintf("%d (step %d)", r.Rev, r.Seq))
	if !r.UpdatedAt.IsZero() {
		row("updated", Stamp(r.UpdatedAt))
	}
	row("made by", r.CreatedBy)
	row("depends on", refs(r.DependsOn))
	row("on delete", r.DeletionPolicy)
	row("on replace", r.UpdateReplacePolicy)
	row("note", r.Note)
	w.values("settings", r.Params.Keys(), func(k string) string { return pg.shown(r.Params[k]) })
	w.values("being written", r.Pending.Keys(), func(k string) string { return pg.shown(r.Pending[k]) })
	w.values("output", r.Output.Keys(), func(k string) string { return pg.shown(r.Output[k]) })
	w.intent(r)
	return w.String()
}

func refs(list []record.Ref) string {
	var s []string
	for _, r := range list {
		s = append(s, fmt.Sprintf("%s (version %d)", r.ID, r.Gen))
	}
	return strings.Join(s, ", ")
}

func (w *page) values(title string, keys []string, get func(string) string) {
	if len(keys) == 0 {
		return
	}
	w.line("  ", title)
	for _, k := range keys {
		w.labelled(4, 26, k, get(k), plain)
	}
}

func (w *page) intent(r *record.Record) {
	if r.InFlight != nil {
		w.labelled(2, 16, "in flight", fmt.Sprintf("%s, sent %s by %s, no answer recorded", r.InFlight.Call,
			Stamp(r.InFlight.SentAt), r.InFlight.Execution), warn)
	}
	if r.Intent == nil {
		return
	}
	w.labelled(2, 16, "create", fmt.Sprintf("one-time tag %s, written %s by %s", r.Intent.Nonce, Stamp(r.Intent.At),
		r.Intent.Execution), plain)
	for _, a := range r.Intent.Attempts {
		w.labelled(2, 16, "request", fmt.Sprintf("%d, sent %s by %s: %s", a.N, Stamp(a.SentAt), a.Execution, answerTo(a)), plain)
	}
	if len(r.Former) > 0 {
		w.labelled(2, 16, "earlier creates", fmt.Sprint(len(r.Former)), plain)
	}
}

func answerTo(a record.Attempt) string {
	switch {
	case a.Outcome == record.Going:
		return "no answer is recorded"
	case a.Code != "":
		return string(a.Outcome) + " (" + a.Code + ")"
	}
	return string(a.Outcome)
}
