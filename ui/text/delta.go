package text

import (
	"cmp"
	"fmt"

	"reclaim/engine/delta"
	"reclaim/engine/value"
)

// difference shows two values of a field. Of two long documents it shows only where they differ, unless all is shown.
func (w *page) difference(label string, ours, found value.Value) {
	var nodes []delta.Node
	if !w.All && len(shown(ours)) > w.width() && len(shown(found)) > w.width() {
		nodes = delta.Between("", found, ours)
	}
	if len(nodes) != 1 || len(nodes[0].Kids) == 0 {
		w.side(label, ours)
		w.side("found", found)
		return
	}
	rows := delta.Rows(nodes[0].Kids, false)
	for i, r := range rows {
		indent, name := 7+2*min(r.Depth, 8), ""
		if r.Name != "" {
			name = r.Name + ": "
		}
		switch {
		case i == resultFold:
			w.para(7, faint, fmt.Sprintf("and %d more lines; --json shows all", len(rows)-i))
			return
		case r.Folded > 0:
			w.para(indent, faint, fmt.Sprintf("%d same", r.Folded))
		case r.Head:
			w.para(indent, plain, cmp.Or(r.Name, "item"))
		default:
			if isShown(r.New) {
				w.labelled(indent, 10, label, name+shown(r.New), plain)
			}
			if isShown(r.Old) {
				w.labelled(indent, 10, "found", name+shown(r.Old), plain)
			}
		}
	}
}
