package store_test

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

func TestEachReadOfARecordIsCurrentAndItsOwn(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	shop := record.StackID{Name: "shop", Scope: resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}}
	h, err := s.Acquire(ctx, record.Lock{Stack: shop, RunID: "x1"})
	must(t, err)
	r := fileRecord(shop, 1)
	put := func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: record.StepCreating(r.ID, 1)}) }
	must(t, s.Write(ctx, h.Fence(), put))
	read := func() (records []record.Record) {
		must(t, s.Read(ctx, func(v record.View) (err error) {
			records, _, err = v.Records(shop)
			return err
		}))
		return records
	}
	read()[0].Intent.Attempts[0].N = 7
	if intent := read()[0].Intent; intent.Attempts[0].N != 1 {
		t.Errorf("the next reader got %+v", intent)
	}
	r.Status = record.Acknowledged
	must(t, s.Write(ctx, h.Fence(), put))
	if status := read()[0].Status; status != record.Acknowledged {
		t.Errorf("after a write, the record is %s", status)
	}
}
