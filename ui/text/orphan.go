package text

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// This file prints the result of "reclaim orphans". An orphan is a resource that a stack has created, or may have, and
// that no template manages now. A tombstone is what the store keeps of a resource after dropping its record.
//
// Deploys without a recorded end come first, since one command resolves all of their unfinished creates:
//
//	preview  deploy e-preview by ops, last active …; it may still be running
//	  Once that run on ci-7 has ended:
//	  keep it     reclaim recover preview --take-lock e-preview
//	  destroy it  reclaim destroy preview --take-lock e-preview

// sightTone has the colour for each result of "orphans --check".
var sightTone = map[verdict.Kind]tone{
	verdict.OrphanFound: warn, verdict.OrphanSeveral: bad, verdict.OrphanAnother: bad, verdict.Unknown: bad,
	verdict.OrphanAbsent: good, verdict.OrphanClaimed: good,
}

// Orphans lists orphans with their reasons and check results. hidden counts those that filters left out. Each of
// deploys comes first, with its unfinished creates.
func (pg Page) Orphans(list []repair.Orphan, hidden int, next []string, deploys ...stackinfo.AdvisedDeploy) string {
	w := pg.open()
	if len(list)+len(deploys) == 0 {
		w.para(0, plain, "No orphans.")
	}
	for i, d := range deploys {
		w.unendedDeploy(d, lists.Filter(list, func(o repair.Orphan) bool { return o.IsUnfinishedIn(d.Run.Stack) }))
		list = lists.Filter(list, func(o repair.Orphan) bool { return !o.IsUnfinishedIn(d.Run.Stack) })
		if i < len(deploys)-1 || len(list)+len(next) > 0 {
			w.blank()
		}
	}
	f := w.labelledLines(2, 7)
	for _, same := range orphanRows(list) {
		o := slices.MaxFunc(same, func(a, b repair.Orphan) int { return a.Gen - b.Gen })
		which := fmt.Sprint("generation ", o.Gen)
		if len(same) > 1 {
			which = fmt.Sprintf("%d generations, latest %d", len(same), o.Gen)
		}
		w.line(bold, o.Label(), fmt.Sprintf("  %s  %s  %s  %s", which, describe.Noun(o.Type), describe.Orphan(&o.Orphan, o.Seen).Row, o.Stack))
		if o.IsCreatingRecord() {
			f.add("what", describe.CreatingRecord(&o.Orphan))
		}
		f.add("why", o.Names.In(o.Why))
		f.add("since", words.Age(w.Now, o.Since))
		f.add("name", o.Physical)
		if o.Seen == nil {
			continue
		}
		t := sightTone[o.Seen.State]
		if o.Seen.Unproven {
			t = warn
		}
		f.toned(t, "now", o.Names.In(o.Seen.Summary))
		f.add("holds", describe.DataCountInFull(o.Seen.Contents, w.Now))
		if o.DeleteLoses != "" {
			f.toned(warn, "data", "A delete loses "+o.DeleteLoses+".")
		}
		for _, c := range o.Next {
			f.commands("next", c)
		}
	}
	if hidden > 0 {
		w.para(0, plain, words.Plural(hidden, "orphan is", "orphans are")+" left out by the filters")
	}
	w.next(next)
	return w.String()
}

// unendedDeploy writes a deploy, one line for each of its unfinished creates, and the commands that resolve them all.
func (w *page) unendedDeploy(d stackinfo.AdvisedDeploy, creates []repair.Orphan) {
	run := d.Run
	fate := "it died"
	if d.MayBeRunning() {
		run = new(d.Lock.Begun()) // A recovery may have taken the deploy's lock.
		fate = "it may still be running"
	}
	w.line(bold, d.Stack, fmt.Sprintf("  %s %s by %s, last active %s; %s",
		run.Verb, run.ID, run.Owner.User, words.Age(w.Now, d.LastActive), fate))
	records := lists.Map(creates, func(o repair.Orphan) *recovery.Orphan { return &o.Orphan })
	if count := describe.CountCreatingRecords(records); count != "" {
		w.linef("  %s:", count)
	}
	w.createRows(creates)
	if d.MayBeRunning() {
		w.linef("  Once %s has ended:", cmp.Or(run.Owner.Job, "that run on "+run.Owner.Host))
	}
	if d.Abandon == "" {
		w.labelledLines(2, 7).commands("next", d.Keep)
		return
	}
	choices := w.labelledLines(2, 12)
	choices.commands("keep it", d.Keep)
	choices.commands("destroy it", d.Abandon)
}

// createRows writes a table of unfinished creates, and then explains each result that needs attention.
func (w *page) createRows(creates []repair.Orphan) {
	table := w.open()
	table.table(2, lists.Map(creates, func(o repair.Orphan) []string {
		seen := cmp.Or(o.Seen, &recovery.OrphanCheck{})
		physical := cmp.Or(seen.Physical, o.Physical)
		if seen.FoundNothing() {
			physical = ""
		}
		state := words.Join("; ", describe.Orphan(&o.Orphan, o.Seen).Row, describe.DataCount(seen.Contents, w.Now))
		return []string{o.Label(), describe.Noun(o.Type), state, physical}
	}))
	for line := range strings.Lines(table.String()) {
		w.write(strings.TrimRight(line, ", \n")) // A create without an ID ends with an empty cell.
	}
	for _, o := range creates {
		if o.Seen != nil && sightTone[o.Seen.State] == bad {
			w.para(2, bad, o.Label()+": "+o.Names.In(o.Seen.Summary))
		}
	}
}

// orphanRows groups the orphans that share a row. Those are the old default IDs of one custom resource, which gets another
// with every update. After a check, each orphan has its own commands, and therefore its own row.
func orphanRows(list []repair.Orphan) (rows [][]repair.Orphan) {
	type resource struct {
		stack record.StackID
		id    string
	}
	rowOf := map[resource]int{}
	for _, o := range list {
		if o.IsOldDefaultID() && o.Seen == nil {
			key := resource{o.Stack, o.ID}
			if i, hasRow := rowOf[key]; hasRow {
				rows[i] = append(rows[i], o)
				continue
			}
			rowOf[key] = len(rows)
		}
		rows = append(rows, []repair.Orphan{o})
	}
	return rows
}

// FoldedOrphans counts orphans that need no decision, with a line for each type. listing returns the command that lists
// the orphans of a type.
func (pg Page) FoldedOrphans(orphans []repair.Orphan, listing func(typ string) string) string {
	w := pg.open()
	for _, same := range lists.GroupBy(orphans, func(o repair.Orphan) string { return o.Type }) {
		folded := lists.Map(same, func(o repair.Orphan) *recovery.Orphan { return &o.Orphan })
		label := describe.NothingToDo(folded) + "; see"
		w.labelledLines(0, len(label)+1).commands(label, listing(same[0].Type))
	}
	return w.String()
}

// ClearedTombstones lists deleted resources whose tombstones remain only to detect a late create. alone is set if the check
// found nothing else.
func (pg Page) ClearedTombstones(tombstones []repair.Orphan, alone bool) string {
	w := pg.open()
	if alone && len(tombstones) > 0 {
		w.para(0, good, "Nothing is left over, and there is nothing to do.")
	}
	for _, o := range tombstones {
		name := o.Label()
		if o.Superseded {
			name = "An earlier " + name
		}
		w.para(0, plain, fmt.Sprintf("%s of %s is deleted. Its tombstone remains in case a request to create it runs late.", name, o.Stack.Name))
		w.labelledLines(2, 19).commands("to stop watching:", o.Next...)
	}
	return w.String()
}
