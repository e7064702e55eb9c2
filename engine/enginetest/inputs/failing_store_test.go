//go:build long

package inputs

import (
	"context"
	"errors"
	"runtime/debug"
	"sync/atomic"

	"reclaim/engine/app/workspace"
	"reclaim/engine/model/record"
)

var errInjected = errors.New("injected failure of the store")

// A fault makes the nth read of a command fail, counted from 1. A read is the opening of a view, or a query in one.
type fault struct {
	n     int64
	reads atomic.Int64
	stack []byte // of the read that has failed; nil if the command made fewer reads
}

func (f *fault) next() error {
	if f.reads.Add(1) != f.n {
		return nil
	}
	f.stack = debug.Stack()
	return errInjected
}

func (f *fault) wrap(st workspace.Store) workspace.Store { return failingStore{st, f} }

type failingStore struct {
	workspace.Store
	*fault
}

func (s failingStore) Read(ctx context.Context, read func(record.View) error) error {
	if err := s.next(); err != nil {
		return err
	}
	return s.Store.Read(ctx, func(v record.View) error { return read(failingView{v, s.fault}) })
}

type failingView struct {
	record.View
	*fault
}

// query makes a query of one argument, unless the fault strikes.
func query[Arg, Result any](f *fault, of func(Arg) (Result, error), arg Arg) (none Result, _ error) {
	if err := f.next(); err != nil {
		return none, err
	}
	return of(arg)
}

func (v failingView) Runs(id record.StackID) ([]record.Run, error) {
	return query(v.fault, v.View.Runs, id)
}

func (v failingView) Tombstones(id record.StackID) ([]record.Tombstone, error) {
	return query(v.fault, v.View.Tombstones, id)
}

func (v failingView) Decisions(id record.StackID) ([]record.Decision, error) {
	return query(v.fault, v.View.Decisions, id)
}

func (v failingView) Evidence(id record.StackID) ([]record.Evidence, error) {
	return query(v.fault, v.View.Evidence, id)
}

func (v failingView) LastPlan(id record.StackID) (string, error) {
	return query(v.fault, v.View.LastPlan, id)
}

func (v failingView) Stacks() ([]record.StackID, error) {
	if err := v.next(); err != nil {
		return nil, err
	}
	return v.View.Stacks()
}

func (v failingView) Records(id record.StackID) ([]record.Record, []record.BadRecord, error) {
	if err := v.next(); err != nil {
		return nil, nil, err
	}
	return v.View.Records(id)
}

func (v failingView) Record(s record.StackID, id string, gen int) (record.Record, bool, error) {
	if err := v.next(); err != nil {
		return record.Record{}, false, err
	}
	return v.View.Record(s, id, gen)
}

func (v failingView) Claimant(claim string) (record.Record, bool, error) {
	if err := v.next(); err != nil {
		return record.Record{}, false, err
	}
	return v.View.Claimant(claim)
}

func (v failingView) Steps(id record.StackID, from uint64, limit int) ([]record.Step, error) {
	if err := v.next(); err != nil {
		return nil, err
	}
	return v.View.Steps(id, from, limit)
}

func (v failingView) Lock(id record.StackID) (record.Lock, bool, error) {
	if err := v.next(); err != nil {
		return record.Lock{}, false, err
	}
	return v.View.Lock(id)
}

func (v failingView) Source(id record.StackID, digest string) ([]byte, error) {
	if err := v.next(); err != nil {
		return nil, err
	}
	return v.View.Source(id, digest)
}

func (v failingView) Plan(fingerprint string) ([]byte, bool, error) {
	if err := v.next(); err != nil {
		return nil, false, err
	}
	return v.View.Plan(fingerprint)
}
