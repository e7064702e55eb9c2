package record

import (
	"slices"

	"reclaim/engine/model/names"
)

// Names returns the names of one stack's resources. Records come in the store's order, so the newest version's path counts.
func Names(records []Record) *names.Table {
	return names.New(func(yield func(id, construct string) bool) {
		for i := range slices.Backward(records) {
			if !yield(records[i].ID, records[i].Construct) {
				return
			}
		}
	})
}
