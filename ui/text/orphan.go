package text

import (
	"fmt"
	"slices"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// sightTone highlights results that need attention.
var sightTone = map[verdict.Kind]tone{
	verdict.OrphanFound: warn, verdict.OrphanSeveral: bad, verdict.OrphanAnother: bad, verdict.Unknown: bad,
	verdict.OrphanAbsent: good, verdict.OrphanClaimed: good,
}

// Orphans lists orphans with their reasons and check results. hidden counts those that filters left out.
func (pg Page) Orphans(list []repair.Orphan, hidden int, next []string) string {
	w := pg.open()
	if len(list) == 0 {
		w.para(0, plain, "No orphans.")
	}
	f := w.labelledLines(2, 7)
	for _, same := range orphanRows(list) {
		o := slices.MaxFunc(same, func(a, b repair.Orphan) int { return a.Gen - b.Gen })
		which := fmt.Sprint("generation ", o.Gen)
		if len(same) > 1 {
			which = fmt.Sprintf("%d generations, latest %d", len(same), o.Gen)
		}
		w.line(bold, o.Label(), fmt.Sprintf("  %s  %s  %s  %s", which, describe.Noun(o.Type), describe.Orphan(&o.Orphan, o.Seen).Row, o.Stack))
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
		tombstones := lists.Map(same, func(o repair.Orphan) *record.Tombstone { return o.Tombstone })
		label := describe.NothingToDo(tombstones) + "; see"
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
