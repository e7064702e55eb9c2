package workspace

import (
	"cmp"
	"context"

	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
)

// State is what the store has on a stack's resources.
type State struct {
	Records    []record.Record // all generations, sorted by ID
	Unreadable []record.BadRecord
	Tombstones []record.Tombstone
}

// State returns a stack's records and tombstones. It reads only the store.
func (ws *Workspace) State(ctx context.Context, id record.StackID) (State, error) {
	return ws.Read(ctx, func(v record.View) (State, error) {
		records, bad, recordErr := v.Records(id)
		tombstones, tombstoneErr := v.Tombstones(id)
		return State{records, bad, tombstones}, cmp.Or(recordErr, tombstoneErr)
	})
}

// Records is State without the tombstones, so that a damaged tombstone does not hide the records.
func (ws *Workspace) Records(ctx context.Context, id record.StackID) (State, error) {
	return ws.Read(ctx, func(v record.View) (State, error) {
		records, bad, err := v.Records(id)
		return State{Records: records, Unreadable: bad}, err
	})
}

// Names returns the table of resource names for the stack's records, including unreadable records, and its tombstones.
func (s State) Names() *names.Table {
	return names.New(func(yield func(id, construct string) bool) {
		for id, construct := range record.Constructs(s.Records) {
			if !yield(id, construct) {
				return
			}
		}
		for _, bad := range s.Unreadable {
			if !yield(bad.ID, "") {
				return
			}
		}
		for i := range s.Tombstones {
			if !yield(s.Tombstones[i].ID, s.Tombstones[i].Construct) {
				return
			}
		}
	})
}
