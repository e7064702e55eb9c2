package text

import (
	"fmt"
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
	"reclaim/ui/text/clean"
	"reclaim/ui/text/describe"
)

// Orphan is one line of the list of orphans.
type Orphan struct {
	recovery.Orphan
	Seen *recovery.Sighting // nil: the cloud was not asked
	Next []string           // commands
}

// sightTone says which answers want attention.
var sightTone = map[recovery.Sight]tone{
	recovery.SightFound: warn, recovery.SightSeveral: bad, recovery.SightAnother: bad, recovery.SightUnknown: bad, recovery.SightAbsent: good, recovery.SightClaimed: good,
}

// orphanLabel is the width of the column of labels.
const orphanLabel = 15

// Orphans lists orphans with their reasons and check results. hidden counts those that filters left out.
func (pg Page) Orphans(list []Orphan, hidden int, next []string) string {
	w := pg.open()
	if len(list) == 0 {
		w.line("No orphans.")
	}
	for i := range list {
		w.orphan(&list[i])
	}
	if hidden > 0 {
		w.linef("%s left out by the filters", Plural(hidden, "orphan is", "orphans are"))
	}
	w.next("next:", next)
	return w.String()
}

func (w *page) orphan(o *Orphan) {
	w.line(w.paint(bold, clean.Clean(o.ID)), clean.Clean(fmt.Sprintf("  version %d  %s  %s  %s", o.Gen, words.Noun(o.Type),
		describe.Orphan(&o.Orphan, o.Seen).Row, o.Stack)))
	w.labelled(2, orphanLabel, "why", o.Why, plain)
	w.labelled(2, orphanLabel, "since", Age(w.Now, o.Since), plain)
	if o.Physical != "" {
		w.labelled(2, orphanLabel, "name", o.Physical, plain)
	}
	if o.Seen == nil {
		return
	}
	w.labelled(2, orphanLabel, "now", o.Seen.Summary, sightTone[o.Seen.State])
	for _, c := range o.Next {
		w.line("  ", fit("next", orphanLabel), clean.Clean(c))
	}
}

// Orphan shows one orphan with its tags, requests and checks.
func (pg Page) Orphan(o *Orphan) string {
	w := pg.open()
	w.orphan(o)
	w.line()
	w.labelled(2, orphanLabel, "one-time tags", orNone(strings.Join(o.Nonces(), ", ")), plain)
	if r := o.Record; r != nil {
		w.labelled(2, orphanLabel, "unique ID", orNone(r.Identity.UniqueID), plain)
		if r.DeletionPolicy != "" {
			w.labelled(2, orphanLabel, "policy", "DeletionPolicy "+r.DeletionPolicy, plain)
		}
		if r.Intent != nil {
			w.attempts(r.Intent.Attempts)
		}
	}
	if o.Seen == nil {
		w.labelled(2, orphanLabel, "checked", "not yet: all of this is from the store alone", faint)
		return w.String()
	}
	if o.Seen.Verdict != "" {
		w.labelled(2, orphanLabel, "finding", describe.Verdict(string(o.Seen.Verdict))+"; recover shows the evidence for it", plain)
	}
	for _, l := range o.Seen.Looks {
		when := ""
		if !l.At.IsZero() { // a file has no service with a clock
			when = ", " + Age(w.Now, l.At)
		}
		w.labelled(2, orphanLabel, "checked", l.Call+when+": "+l.Result, plain)
	}
	if !o.Seen.Until.IsZero() {
		w.labelled(2, orphanLabel, "wait", "it could still appear until "+Stamp(o.Seen.Until), warn)
	}
	return w.String()
}

func (w *page) attempts(list []record.Attempt) {
	for _, a := range list {
		w.labelled(2, orphanLabel, fmt.Sprintf("request %d", a.N), fmt.Sprintf("sent %s by %s: %s", Age(w.Now, a.SentAt), a.Execution, answerTo(a)), plain)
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

// Nonces returns all one-time tags that the object may have.
func (o *Orphan) Nonces() []string {
	if o.Record != nil {
		return o.Record.Nonces()
	}
	return o.Tombstone.Nonces
}
