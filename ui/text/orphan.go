package text

import (
	"fmt"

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

// sightTone highlights results that need attention.
var sightTone = map[recovery.Sight]tone{
	recovery.SightFound: warn, recovery.SightSeveral: bad, recovery.SightAnother: bad, recovery.SightUnknown: bad, recovery.SightAbsent: good, recovery.SightClaimed: good,
}

// orphanLabel is the width of the column of labels.
const orphanLabel = 7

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
	color := sightTone[o.Seen.State]
	if o.Seen.Unproven {
		color = warn
	}
	w.labelled(2, orphanLabel, "now", o.Seen.Summary, color)
	for _, c := range o.Next {
		w.line("  ", fit("next", orphanLabel), clean.Clean(c))
	}
}
