package store_test

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

func TestEachReadOfARunIsCurrentAndItsOwn(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	h, err := s.Acquire(ctx, record.Lock{Stack: stack, Execution: "x1", Basis: record.Basis{Tags: map[string]string{"team": "shop"}}})
	must(t, err)
	read := func() (run record.Execution) {
		must(t, s.Read(ctx, func(v record.View) error {
			runs, err := v.Executions(stack)
			if err == nil {
				run = runs[0]
			}
			return err
		}))
		return run
	}
	read().Basis.Tags["team"] = "changed by a reader"
	if got := read().Basis.Tags["team"]; got != "shop" {
		t.Errorf("the next reader got %q", got)
	}
	ended := h.Begun()
	ended.Result = "done"
	must(t, s.Release(ctx, h.Fence(), ended))
	if got := read().Result; got != "done" {
		t.Errorf("after the run's end, its result is %q", got)
	}
}

func TestEachReadOfARecordOrNoteIsCurrentAndItsOwn(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	shop := record.StackID{Name: "shop", Scope: resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}}
	h, err := s.Acquire(ctx, record.Lock{Stack: shop, Execution: "x1"})
	must(t, err)
	r := fileRecord(shop, 1)
	step := record.Step{Name: record.StepCreating(r.ID, 1)}
	put := func(tx record.Tx) error { return tx.PutRecord(&r, step) }
	must(t, s.Write(ctx, h.Fence(), put), s.Write(ctx, h.Fence(), func(tx record.Tx) error {
		return tx.PutTombstone(record.Tombstone{Stack: shop, ID: "Old", Type: r.Type, Gen: 1, Nonces: []string{"first"}}, step)
	}))
	read := func() (records []record.Record, tombstones []record.Tombstone) {
		must(t, s.Read(ctx, func(v record.View) (err error) {
			records, _, _ = v.Records(shop)
			tombstones, err = v.Tombstones(shop)
			return err
		}))
		return records, tombstones
	}
	records, tombstones := read()
	records[0].Intent.Attempts[0].N = 7
	tombstones[0].Nonces[0] = "changed by a reader"
	records, tombstones = read()
	if records[0].Intent.Attempts[0].N != 1 || tombstones[0].Nonces[0] != "first" {
		t.Errorf("the next reader got %+v and %+v", records[0].Intent, tombstones[0])
	}
	r.Status = record.Acknowledged
	must(t, s.Write(ctx, h.Fence(), put))
	if records, _ := read(); records[0].Status != record.Acknowledged {
		t.Errorf("after a write, the record is %s", records[0].Status)
	}
}
