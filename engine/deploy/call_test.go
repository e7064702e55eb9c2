package deploy_test

import (
	"context"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// stallingStore calls stall between a create's first commit and its request.
type stallingStore struct {
	record.Store
	once  sync.Once
	stall func()
}

func (s *stallingStore) Write(ctx context.Context, f record.Fence, fn func(record.Tx) error) error {
	creating := false
	err := s.Store.Write(ctx, f, func(tx record.Tx) error { return fn(seenTx{tx, &creating}) })
	if creating {
		s.once.Do(s.stall)
	}
	return err
}

type seenTx struct {
	record.Tx
	creating *bool
}

func (t seenTx) PutRecord(r *record.Record, s record.Step) error {
	*t.creating = *t.creating || r.Status == record.Creating
	return t.Tx.PutRecord(r, s)
}

// stalled deploys text in a process that stalls between the commit and the call of its first create.
func (w *world) stalled(text string, stall func()) deploy.Outcome {
	w.t.Helper()
	g := w.graph(text)
	p := w.plan(g)
	e := w.env()
	e.Store = &stallingStore{Store: e.Store, stall: stall}
	o, err := deploy.Run(w.t.Context(), e, approved(p, g))
	must(w.t, err)
	return o
}

func (w *world) pass(d time.Duration) { must(w.t, w.clock.Sleep(context.Background(), d)) }

// takeOver gives the lock to another run.
func (w *world) takeOver() {
	w.t.Helper()
	old := w.state().Lock
	next := *old
	next.RunID = "e-other"
	_, err := w.store.Take(w.t.Context(), old.RunID, next)
	must(w.t, err)
}

// S33: a process that wakes after a call's deadline does not send it. If it still has the lock, it records the create again.
func TestACallPastItsDeadlineIsNotSent(t *testing.T) {
	testtool.Concurrent(t)
	t.Run("the lock is taken", func(t *testing.T) {
		w := newWorld(t)
		o := w.stalled(stack(role), func() { w.takeOver(); w.pass(31 * time.Second) })
		if sent := w.changing(0); len(sent) > 0 || o.Exit == 0 {
			t.Errorf("exit %d, sent %v", o.Exit, sent)
		}
	})
	t.Run("nobody took the lock", func(t *testing.T) {
		w := newWorld(t)
		o := w.stalled(stack(role), func() { w.pass(31 * time.Second) })
		if o.Exit != 0 {
			t.Fatalf("exit %d: %+v", o.Exit, o.Items)
		}
		var lines []string
		must(t, w.store.Read(t.Context(), func(v record.View) error {
			steps, err := v.Steps(w.stack, 0, 0)
			for _, s := range steps {
				lines = append(lines, s.Name+" "+s.Detail)
			}
			return err
		}))
		if text := strings.Join(lines, "\n"); !testtool.Says(text, words.RunTry.With(1, "rejected")) {
			t.Errorf("the journal does not say that the first attempt was not sent:\n%s", text)
		}
		if n := strings.Count(strings.Join(w.changing(0), "\n"), "CreateRole"); n != 1 {
			t.Errorf("%d creates were sent, want 1", n)
		}
	})
}

// S33: a local call that has waited checks the lock again.
func TestALocalCallThatWaitedRechecksTheLock(t *testing.T) {
	testtool.Concurrent(t)
	file := stack("  File:\n    Type: Std::FS::File\n    Properties: {Path: ./out/a, Content: a}\n")
	for name, taken := range map[string]bool{"the lock is taken": true, "nobody took the lock": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			o := w.stalled(file, func() {
				if taken {
					w.takeOver()
				}
				w.pass(time.Second)
			})
			_, err := os.Stat(w.dir + "/out/a")
			if made := err == nil; made == taken || (o.Exit == 0) == taken {
				t.Errorf("exit %d, made %v: %+v", o.Exit, made, o.Items)
			}
		})
	}
}
