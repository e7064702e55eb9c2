package app

import (
	"testing"
	"time"

	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
)

// A closingStore announces that Close was called.
type closingStore struct {
	workspace.Store
	closing chan struct{}
}

func (s *closingStore) Close() error {
	close(s.closing)
	return s.Store.Close()
}

// After a second Ctrl-C, the program closes the store while the UI may still be reading the lock of its run.
func TestTheStoreClosesDuringAReadOfALock(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	st := &closingStore{closing: make(chan struct{})}
	open := w.OpenStore
	w.OpenStore = func(dir string, o workspace.StoreOptions) (_ workspace.Store, err error) {
		st.Store, err = open(dir, o)
		return st, err
	}
	stack := w.plan(logGroup).Plan.Stack
	must(st.Acquire(w.ctx, record.Lock{Stack: stack, RunID: "e-running", Verb: "deploy", Owner: w.Owner()}))
	hang := time.AfterFunc(3*time.Minute, func() { panic("Close and the read wait for each other") })
	defer hang.Stop()

	closed := make(chan error)
	lock := must(w.Read(w.ctx, func(v record.View) (*workspace.Lock, error) {
		go func() { closed <- w.Close() }()
		<-st.closing
		return w.LockOf(v, stack)
	}))

	w.check(<-closed)
	if lock == nil || lock.RunID != "e-running" {
		t.Errorf("the read found the lock %+v", lock)
	}
}
