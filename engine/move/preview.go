package move

import (
	"cmp"
	"context"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
)

// Preview returns a store whose reads show records, tombstones and claims as they will be after the moves.
func Preview(ctx context.Context, st record.Store, scope resource.Scope, moves []record.Move) (record.Store, error) {
	p := &preview{Store: st, moves: moves, scope: scope, records: map[record.StackID][]record.Record{}}
	err := st.Read(ctx, func(v record.View) error {
		var before []record.Record
		for _, stack := range Stacks(scope, moves) {
			list, _, err := v.Records(stack)
			if err != nil {
				return err
			}
			before = append(before, list...)
			p.records[stack] = nil
		}
		for _, r := range recordsAfter(before, moves) {
			p.records[r.Stack] = append(p.records[r.Stack], r)
		}
		return nil
	})
	return p, err
}

// recordsAfter returns the records as they will be after the moves, sorted by ID and generation.
func recordsAfter(records []record.Record, moves []record.Move) []record.Record {
	after := lists.Map(records, func(r record.Record) record.Record { return recordAfter(r, moves) })
	slices.SortFunc(after, func(a, b record.Record) int { return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Gen, b.Gen)) })
	return after
}

func recordAfter(r record.Record, moves []record.Move) record.Record {
	after, _, changed := Record(&r, moves, "")
	if changed {
		after.Rev++ // Committing the move will increment Rev too.
	}
	return *after
}

type preview struct {
	record.Store
	scope   resource.Scope
	moves   []record.Move
	records map[record.StackID][]record.Record // of the stacks that the moves change
}

func (p *preview) Read(ctx context.Context, f func(record.View) error) error {
	return p.Store.Read(ctx, func(v record.View) error { return f(previewView{v, p}) })
}

type previewView struct {
	record.View
	preview *preview
}

func (v previewView) Records(stack record.StackID) ([]record.Record, []record.BadRecord, error) {
	list, bad, err := v.View.Records(stack)
	if after, changes := v.preview.records[stack]; changes {
		list = slices.Clone(after)
	}
	return list, bad, err
}

func (v previewView) Record(stack record.StackID, id string, gen int) (record.Record, bool, error) {
	after, changes := v.preview.records[stack]
	if !changes {
		return v.View.Record(stack, id, gen)
	}
	i := slices.IndexFunc(after, func(r record.Record) bool { return r.ID == id && r.Gen == gen })
	if i < 0 {
		return record.Record{}, false, nil
	}
	return after[i], true, nil
}

func (v previewView) Claimant(claim string) (record.Record, bool, error) {
	r, claimed, err := v.View.Claimant(claim)
	if claimed && r.Stack.Scope == v.preview.scope {
		r = recordAfter(r, v.preview.moves)
	}
	return r, claimed, err
}

func (v previewView) Tombstones(stack record.StackID) ([]record.Tombstone, error) {
	tombstones, err := v.View.Tombstones(stack)
	if stack.Scope == v.preview.scope {
		tombstones = slices.Clone(tombstones)
		for i := range tombstones {
			tombstones[i], _ = Tombstone(tombstones[i], tombstones, v.preview.moves)
		}
	}
	return tombstones, err
}
