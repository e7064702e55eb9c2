package note

import "reclaim/engine/planner/pass"

// KeptLabels adds a plan note for each version that keeps its earlier description, because an unchanged item has no row.
func KeptLabels(d *pass.Draft) {
	for i := range d.Plan.Items {
		for _, kept := range d.Plan.Items[i].KeptLabels() {
			d.Plan.Note(kept)
		}
	}
}
