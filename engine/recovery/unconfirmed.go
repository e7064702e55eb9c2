package recovery

import (
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// UnconfirmedDeletes lists the deletes that no read has confirmed, and whose names no record has taken since (S21).
func UnconfirmedDeletes(v record.View, stack record.StackID, lookup func(typ string) (*resource.Schema, bool)) (out []Orphan, _ error) {
	notes, err := v.Tombstones(stack)
	for _, note := range notes {
		if schema, known := lookup(note.Type); known && note.Unconfirmed() {
			if _, taken, _ := v.Claimant(schema.Claim(stack.Scope, note.Key)); !taken { // "state check" reports an unreadable claim
				out = append(out, OrphanOf(&note))
			}
		}
	}
	return out, err
}
