package record

import (
	"iter"
	"slices"

	"reclaim/engine/model/names"
)

// Names returns the names of one stack's resources.
func Names(records []Record) *names.Table { return names.New(Constructs(records)) }

// Constructs yields the records' logical IDs and construct paths. If the records are in the store's order, each
// resource's newest generation comes first.
func Constructs(records []Record) iter.Seq2[string, string] {
	return func(yield func(id, construct string) bool) {
		for i := range slices.Backward(records) {
			if !yield(records[i].ID, records[i].Construct) {
				return
			}
		}
	}
}
