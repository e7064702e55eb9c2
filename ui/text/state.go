package text

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/text/clean"
)

var flawWords = map[record.FlawKind]string{record.FlawHold: "lock", record.FlawNonce: "no tag"}

// Flaws lists a store's inconsistencies with their remedies.
func (pg Page) Flaws(list []record.Flaw, checked string) string {
	w := pg.open()
	if len(list) == 0 {
		w.para(0, good, "Nothing is wrong: "+checked+".")
		return w.String()
	}
	for _, f := range list {
		about := f.Stack
		if f.ID != "" {
			about = strings.TrimSpace(fmt.Sprintf("%s version %d  %s", f.ID, f.Gen, f.Stack))
		}
		w.line(w.paint(bad, fit(cmp.Or(flawWords[f.Kind], string(f.Kind)), 15)), clean.Clean(cmp.Or(about, f.Where)))
		w.para(2, plain, f.Text)
		if f.Where != "" && about != "" {
			w.labelled(2, 8, "where", f.Where, faint)
		}
		w.labelled(2, 8, "do", f.Remedy, plain)
		for _, c := range f.Next {
			w.line("  ", fit("next", 8), clean.Clean(c))
		}
	}
	w.line(Plural(len(list), "finding", "findings"))
	return w.String()
}

// ticks is how many clock ticks Linux counts in a second, whatever its timer's rate.
const ticks = 100

// Process describes the lock's process, as seen from the process here.
func (pg Page) Process(h Hold, here record.Owner) string {
	w := pg.open()
	w.process(h, here)
	return w.String()
}

func (w *page) process(h Hold, here record.Owner) {
	o := h.Owner
	host := o.Host + ", this machine"
	elsewhere := o.Host != here.Host || o.BootID != "" && here.BootID != "" && o.BootID != here.BootID && h.Alive == resource.Perhaps
	if elsewhere { // CI runners can share a host name
		host = fmt.Sprintf("%s; this machine is %s", o.Host, here.Host)
	}
	boot := o.BootID + ", the current one"
	switch {
	case o.BootID == "":
		boot = "not recorded"
	case elsewhere:
		boot = o.BootID
	case here.BootID == "":
		boot = o.BootID + "; this machine does not report its own"
	case o.BootID != here.BootID:
		boot = o.BootID + "; the machine has restarted since"
	}
	start := "not recorded"
	if o.StartTick != "" {
		start = "tick " + o.StartTick
		var n int64
		if _, err := fmt.Sscan(o.StartTick, &n); err == nil {
			start += ", " + (time.Duration(n) * time.Second / ticks).Round(time.Second).String() + " after that boot"
		}
	}
	w.line("process that has the lock")
	for _, row := range [][2]string{{"user", o.User}, {"host", host}, {"pid", fmt.Sprint(o.PID)}, {"boot", boot}, {"started", start}, {"now", h.Liveness()}} {
		w.labelled(2, 11, row[0], row[1], plain)
	}
	w.signsOfLife(h)
}

// signsOfLife helps to judge a run on another machine.
func (w *page) signsOfLife(h Hold) {
	if !h.LastWrite.IsZero() {
		w.labelled(2, 11, "last wrote", Age(w.Now, h.LastWrite), plain)
	}
	if h.Owner.Job != "" {
		w.labelled(2, 11, "job", h.Owner.Job, plain)
	}
}

// Forgets describes a record or tombstone, and what forgetting it loses.
type Forgets struct {
	Stack record.StackID `json:"stack"`
	ID    string         `json:"id"`
	Gen   int            `json:"gen"`
	What  string         `json:"what"` // "record", "unusable record", "2 tombstones"
	Facts []Fact         `json:"facts"`
	Lost  []string       `json:"lost"`
}

// Fact is one thing that is known.
type Fact struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// Forgets shows what is about to be forgotten.
func (pg Page) Forgets(f Forgets) string {
	w := pg.open()
	w.line(w.paint(bad, "forget"), "  ", clean.Clean(f.What), "  ", clean.Clean(f.ID), fmt.Sprintf("  version %d", f.Gen))
	w.labelled(2, 11, "stack", f.Stack.String(), plain)
	for _, fact := range f.Facts {
		w.labelled(2, 11, fact.Name, fact.Text, plain)
	}
	for _, l := range f.Lost {
		w.labelled(2, 11, "lost", l, warn)
	}
	return w.String()
}
