package storetest

import (
	"errors"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
)

// claims tests that a resource has only one record (S3).
var claims = map[string]func(*fixture){
	"a key that another record has is refused, and the other named": func(f *fixture) {
		f.claimed(role(orders, "A", 1, "k"), role(orders, "B", 1, "k"))
	},
	"a record of another stack has its key too": func(f *fixture) {
		f.claimed(role(abroad, "A", 1, "k"), role(orders, "A", 1, "k"))
	},
	"a retired generation keeps its key": func(f *fixture) {
		old := role(orders, "A", 1, "k")
		old.Status = record.Retired
		f.claimed(old, role(orders, "A", 2, "k"))
	},
	"a generation that is being deleted keeps its key": func(f *fixture) {
		old := role(orders, "A", 1, "k")
		old.Status = record.Deleting
		f.claimed(old, role(orders, "A", 2, "k"))
	},
	"a record may be written again with its own key": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		r := role(orders, "A", 1, "k")
		f.must(f.put(fence, &r))
		r.Status = record.Created
		f.must(f.put(fence, &r))
	},
	"a tombstone has no key": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		a := role(orders, "A", 1, "k")
		b := role(orders, "B", 1, "k")
		f.must(f.put(fence, &a))
		f.must(f.drop(fence, &a, &record.Tombstone{Stack: orders, ID: "A", Gen: 1, Key: a.Key, Why: "abandoned"}))
		f.must(f.put(fence, &b))
	},
	"the next generation takes the key over in the transaction that drops the old one": func(f *fixture) { // S22
		fence := f.acquire(orders, "x1")
		old := role(orders, "A", 1, "k")
		next := role(orders, "A", 2, "k")
		f.must(f.put(fence, &old))
		f.must(f.s.Write(ctx, fence, func(t record.Tx) error {
			if err := t.DropRecord(&old, nil, record.Step{Name: "s"}); err != nil {
				return err
			}
			return t.PutRecord(&next, record.Step{Name: record.StepCreating("A", 2)})
		}))
		f.claimant("k", "A", 2)
	},
	"a record that gets another key lets the first go": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		a := role(orders, "A", 1, "k")
		b := role(orders, "B", 1, "k")
		f.must(f.put(fence, &a))
		a.Claim = "l"
		f.must(f.put(fence, &a))
		f.must(f.put(fence, &b))
		f.claimant("k", "B", 1)
		f.claimant("l", "A", 1)
	},
	"a record without a key claims nothing": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		a := role(orders, "A", 1, "")
		b := role(orders, "B", 1, "")
		f.must(f.put(fence, &a))
		f.must(f.put(fence, &b))
		f.view(func(v record.View) error {
			_, found, err := v.Claimant("k")
			if found {
				f.Error("somebody claims k")
			}
			return err
		})
	},
}

// claimed checks that next is refused because first has its key.
func (f *fixture) claimed(first, next record.Record) {
	f.Helper()
	f.must(f.put(f.acquire(first.Stack, "x1"), &first))
	fence := record.Fence{Stack: next.Stack, RunID: "x1", Epoch: 1}
	if next.Stack != first.Stack {
		fence = f.acquire(next.Stack, "x2")
	}
	var got *record.ClaimedError
	if err := f.put(fence, &next); !errors.As(err, &got) {
		f.Fatalf("got %v, want a ClaimedError", err)
	}
	if d := cmp.Diff(&record.ClaimedError{Claim: first.Claim, By: first.Stack, ID: first.ID, Gen: first.Gen}, got); d != "" {
		f.Error(d)
	}
	f.claimant(first.Claim, first.ID, first.Gen)
}

func (f *fixture) claimant(claim, id string, gen int) {
	f.Helper()
	f.view(func(v record.View) error {
		r, found, err := v.Claimant(claim)
		if !found || r.ID != id || r.Gen != gen {
			f.Errorf("%q is claimed by %s version %d (%v), want %s version %d", claim, r.ID, r.Gen, found, id, gen)
		}
		return err
	})
}
