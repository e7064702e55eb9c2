package describe

import (
	"slices"
)

// Units returns what the progress of a run counts, each with its resources: the review's edits or, in a review without
// edits, single resources. noun is the word for one unit.
func (r *Review) Units() (units [][]*Entry, noun string) {
	edits := byEdit(r.Edits())
	if r.Size.Edits > 0 {
		return edits, "edit"
	}
	return slices.Collect(slices.Chunk(slices.Concat(edits...), 1)), "resource"
}
