package text

import (
	"cmp"
	"fmt"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/redact"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// recordFold is the number of records above which healthy ones are only counted.
const recordFold = 50

// RecordsOfNote is Records, but only counts the healthy ones of a large stack. all is the command that lists them.
func (pg Page) RecordsOfNote(list []record.Record, unusable []record.BadRecord, all string) string {
	if len(list) <= recordFold {
		return pg.Records(list, unusable)
	}
	some := lists.Filter(list, func(r record.Record) bool { return describe.RecordStatus(&r) != describe.Status(record.Created) })
	w := pg.open()
	w.records(some, unusable, record.Names(list))
	w.linef("%d created; %s lists them", len(list)-len(some), all)
	return w.String()
}

// Records lists records, one line each, with what is wrong or unfinished about them.
func (pg Page) Records(list []record.Record, unusable []record.BadRecord) string {
	w := pg.open()
	if len(list) == 0 {
		w.para(0, plain, "No records.")
	}
	w.records(list, unusable, record.Names(list))
	return w.String()
}

func (w *page) records(list []record.Record, unusable []record.BadRecord, table *names.Table) {
	rows := [][]string{{"ID", "VERSION", "STATUS", "TYPE", "PHYSICAL"}}
	for _, r := range list {
		rows = append(rows, []string{table.Of(r.ID), fmt.Sprint(r.Gen), describe.RecordStatus(&r), r.Type, w.or(r.Physical)})
	}
	if len(list) > 0 {
		w.table(0, rows)
	}
	for _, b := range unusable {
		w.para(0, bad, "unusable record "+b.Key+": "+b.Reason)
	}
}

// Record shows all of one generation of a resource.
func (pg Page) Record(r *record.Record, table *names.Table) string {
	r = redact.Apply(pg.Mask, r)
	w := pg.open()
	w.line(bold, fmt.Sprintf("%s  generation %d", table.Of(r.ID), r.Gen))
	f := w.labelledLines(2, 16)
	if table.Of(r.ID) != r.ID {
		f.add("logical ID", r.ID)
	}
	f.add("stack", r.Stack.String())
	f.add("type", r.Type)
	f.add("status", describe.Status(r.Status))
	f.add("origin", describe.Origin(r.Origin))
	f.add("physical", r.Physical)
	f.add("unique ID", r.Identity.UniqueID)
	f.add("one-time tag", r.Nonce)
	f.addf("revision", "%d (step %d)", r.Rev, r.Seq)
	if !r.UpdatedAt.IsZero() {
		f.add("updated", words.Stamp(r.UpdatedAt))
	}
	f.add("made by", r.CreatedBy)
	departure := func(d record.Departure) string { return fmt.Sprintf("%s (%s)", d.From.In(r.Stack.Name), d.RunID) }
	f.add("moved from", words.Join(", ", lists.Map(r.MovedFrom, departure)...))
	dependency := func(d record.Ref) string { return fmt.Sprintf("%s (generation %d)", table.Of(d.ID), d.Gen) }
	f.add("depends on", words.Join(", ", lists.Map(r.DependsOn, dependency)...))
	f.add("on delete", r.DeletionPolicy)
	f.add("on replace", r.UpdateReplacePolicy)
	f.add("note", r.Note)
	w.values("settings", r.Params)
	w.values("being written", r.Pending)
	w.values("output", r.Output)
	if failure := r.Failure(); failure != "" {
		f.toned(warn, "failed", failure)
	}
	if c := r.InFlight; c != nil && !c.Unanswered() {
		request := cmp.Or(c.Request, c.DeleteRequest)
		f.toned(warn, "in flight", fmt.Sprintf("%s, sent %s by %s, accepted as request %s", c.Call, words.Stamp(c.SentAt), c.RunID, request))
	} else if c != nil {
		f.toned(warn, "in flight", fmt.Sprintf("%s, sent %s by %s, no response recorded", c.Call, words.Stamp(c.SentAt), c.RunID))
	}
	if r.PendingRollout != nil {
		f.toned(warn, "unfinished", describe.OwedWork(r.PendingRollout))
	}
	if create := r.Intent; create != nil {
		f.addf("create", "one-time tag %s, written %s by %s", create.Nonce, words.Stamp(create.At), create.RunID)
		for _, a := range create.Attempts {
			f.addf("request", "%d, sent %s by %s: %s", a.N, words.Stamp(a.SentAt), a.RunID, answerTo(a))
		}
		if len(r.Former) > 0 {
			f.add("earlier creates", fmt.Sprint(len(r.Former)))
		}
	}
	return w.String()
}

func (w *page) values(title string, values value.Map) {
	if len(values) > 0 {
		w.para(2, plain, title)
	}
	for _, name := range values.Keys() {
		w.labelledLines(4, 26).add(name, w.value(values[name]))
	}
}

func answerTo(a record.Attempt) string {
	if a.Outcome == verdict.Sent {
		return "no response is recorded"
	}
	return string(a.Outcome) + bracketed(a.Code)
}

var flawWords = map[record.FlawKind]string{record.FlawLock: "lock", record.FlawNonce: "no tag"}

// Flaws lists a store's inconsistencies with their remedies.
func (pg Page) Flaws(list []record.Flaw, checked string) string {
	w := pg.open()
	if len(list) == 0 {
		w.para(0, good, "Nothing is wrong: "+checked+".")
	}
	f := w.labelledLines(2, 8)
	for _, flaw := range list {
		about := flaw.Stack
		if flaw.ID != "" {
			about = words.Join("  ", fmt.Sprintf("%s generation %d", flaw.ID, flaw.Gen), flaw.Stack)
		}
		w.line(bad, fit(cmp.Or(flawWords[flaw.Kind], string(flaw.Kind)), 15), cmp.Or(about, flaw.Where))
		w.para(2, plain, flaw.Text)
		if about != "" {
			f.toned(faint, "where", flaw.Where)
		}
		f.add("do", flaw.Remedy)
		f.commands("next", flaw.Next...)
	}
	if len(list) > 0 {
		w.para(0, plain, words.Count(len(list), "finding"))
	}
	return w.String()
}

// Forgets shows what is about to be forgotten.
func (pg Page) Forgets(gone *repair.Forgetting) string {
	w := pg.open()
	w.line(bad, "forget", fmt.Sprintf("  %s  %s  generation %d", gone.What, gone.Names.Of(gone.ID), gone.Gen))
	f := w.labelledLines(2, 11)
	f.add("stack", gone.Stack.String())
	for _, detail := range gone.Details {
		f.add(detail.Name, detail.Text)
	}
	for _, loss := range gone.Lost {
		f.toned(warn, "lost", gone.Names.In(loss))
	}
	return w.String()
}
