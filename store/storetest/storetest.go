// Package storetest is the conformance suite of record.Store. It uses only the port, so every implementation passes the same tests.
package storetest

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
)

// Run runs the suite in parallel. create makes an empty store, and returns a function that opens it as a new process would.
// That function closes what it opens when the test ends.
func Run(t *testing.T, create func(*testing.T) (open func() record.Store)) {
	for _, group := range []map[string]func(*fixture){locks, fences, records, drops, claims, journal, unlocked, sources, concurrent} {
		for name, test := range group {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				open := create(t)
				test(&fixture{T: t, s: open(), other: open})
			})
		}
	}
}

// fixture is an empty store with helpers. They end the test on errors.
type fixture struct {
	*testing.T
	s     record.Store
	other func() record.Store // the same store, opened once more
}

var (
	ctx    = context.Background()
	now    = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	orders = record.StackID{Name: "orders", Scope: resource.Scope{Partition: "aws", Account: "111111111111", Region: "eu-west-1"}}
	// abroad has the name of orders and another scope: it is another stack (S1).
	abroad = record.StackID{Name: "orders", Scope: resource.Scope{Partition: "aws", Account: "111111111111", Region: "eu-west-2"}}
	site   = record.StackID{Name: "site", Scope: resource.Scope{Partition: resource.LocalPartition, Account: "0123456789abcdef"}}
)

func (f *fixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

// refused ends the test unless err wraps want.
func (f *fixture) refused(err, want error) {
	f.Helper()
	if !errors.Is(err, want) {
		f.Fatalf("got error %v, want one that wraps %q", err, want)
	}
}

// acquire locks a stack and returns its fence.
func (f *fixture) acquire(s record.StackID, runID string) record.Fence {
	f.Helper()
	h, err := f.s.Acquire(ctx, lock(s, runID))
	f.must(err)
	return record.Fence{Stack: s, RunID: runID, Epoch: h.Epoch}
}

func lock(s record.StackID, runID string) record.Lock {
	return record.Lock{Stack: s, RunID: runID, Verb: record.VerbDeploy, Since: now, Template: "/srv/" + s.Name + ".yaml",
		Owner: record.Owner{User: "ann", Host: "build-1", PID: 4711}}
}

// role is a record that was never written.
func role(s record.StackID, id string, gen int, claim string) record.Record {
	return record.Record{Stack: s, ID: id, Type: "AWS::IAM::Role", Gen: gen, Status: record.Creating, Origin: record.ByCreate,
		Key: resource.Key{"RoleName": id}, Physical: id, Claim: claim, UpdatedAt: now,
		Intent: &record.Intent{Nonce: "n-" + id, At: now, Key: resource.Key{"RoleName": id},
			Attempts: []record.Attempt{{N: 1, SentAt: now, Outcome: verdict.Sent}}},
		Pending: value.Map{"RoleName": value.Of(id), "MaxSessionDuration": value.Of(3600)}}
}

// put writes r under the fence in a transaction of its own.
func (f *fixture) put(fence record.Fence, r *record.Record) error {
	return f.s.Write(ctx, fence, func(t record.Tx) error {
		return t.PutRecord(r, record.Step{Name: record.StepPersist(r.ID), At: now})
	})
}

// view runs read on the store as another process sees it.
func (f *fixture) view(read func(record.View) error) {
	f.Helper()
	f.must(f.other().Read(ctx, read))
}

// records returns the stack's records, and fails if one is unreadable.
func (f *fixture) records(s record.StackID) (list []record.Record) {
	f.Helper()
	f.view(func(v record.View) error {
		l, bad, err := v.Records(s)
		if len(bad) > 0 {
			return fmt.Errorf("bad records: %v", bad)
		}
		list = l
		return err
	})
	return list
}

func (f *fixture) steps(s record.StackID, from uint64, limit int) (list []record.Step) {
	f.Helper()
	f.view(func(v record.View) (err error) { list, err = v.Steps(s, from, limit); return err })
	return list
}

func (f *fixture) holder(s record.StackID) (h record.Lock, found bool) {
	f.Helper()
	f.view(func(v record.View) (err error) { h, found, err = v.Lock(s); return err })
	return h, found
}
