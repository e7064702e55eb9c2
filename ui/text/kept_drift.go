package text

import (
	"fmt"
	"strings"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// keptDrift writes the section of the outside changes that stay.
func (w *page) keptDrift(r *describe.Review) {
	kept := r.KeptDrift()
	switch title := describe.DriftStays.Title(); {
	case len(kept) == 0:
		return
	case w.isBrief(r):
		w.line(warn, title)
	default:
		w.section(warn, fmt.Sprint(title, " ", len(kept)))
	}
	folded(w, kept, foldAbove, "and %d more; --all lists them", func(k *describe.KeptDrift) {
		name := r.Qualified(k.Of.Stack, k.Of.Name)
		rowTone := warn
		if k.OpensAccess() {
			rowTone = bad
		}
		w.line(rowTone, w.sign("=  ", "kept "), words.Join("  ", name, k.Of.Noun, w.spoken(k.Summary)))
		w.details(detail{tone: rowTone, text: k.Warning, diff: k.Lines(w.All)})
	})
}

// keptDrift lists the outside changes that stay, one resource in a line.
func (m *markdown) keptDrift(r review) {
	kept := r.KeptDrift()
	list(m, heading(describe.DriftStays.Title(), len(kept)), kept, func(k describe.KeptDrift) {
		m.linef("- %s, %s: %s", code(r.Qualified(k.Of.Stack, k.Of.Name)), inert(k.Of.Noun), code(k.Summary))
		if k.OpensAccess() {
			m.linef("  - %s", strong(inert(k.Warning)))
		}
	})
}

// keptDriftInDetail writes the diff of each resource whose outside changes stay.
func (m *markdown) keptDriftInDetail(r review) {
	foldedList(m, "The drift that stays in detail", r.KeptDrift(), func(k describe.KeptDrift) {
		lines := lists.Map(k.Lines(false), func(l describe.Line) string { return inert(l.String()) })
		m.linef("- %s\n  <pre>\n  %s\n  </pre>\n", code(r.Qualified(k.Of.Stack, k.Of.Name)), strings.Join(lines, "\n  "))
	})
}
