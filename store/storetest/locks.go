package storetest

import (
	"errors"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// locks tests the lock of a stack (S33).
var locks = map[string]func(*fixture){
	"a locked stack refuses a second lock and says who has it": func(f *fixture) {
		f.acquire(orders, "x1")
		_, err := f.other().Acquire(ctx, lock(orders, "x2"))
		var held *record.LockedError
		if !errors.As(err, &held) {
			f.Fatalf("got %v, want a LockedError", err)
		}
		want := lock(orders, "x1")
		want.Epoch = held.Lock.Epoch
		if d := cmp.Diff(want, held.Lock); d != "" {
			f.Error(d)
		}
	},
	"the same name in another scope is another stack": func(f *fixture) { // S1
		f.acquire(orders, "x1")
		f.acquire(abroad, "x2")
		if h, _ := f.holder(abroad); h.RunID != "x2" {
			f.Errorf("abroad is held by %q", h.RunID)
		}
	},
	"every acquisition raises the epoch, after a release, a clear and in another process too": func(f *fixture) {
		var last uint64
		next := func(h record.Lock, err error) record.Lock {
			f.Helper()
			f.must(err)
			if h.Epoch <= last {
				f.Errorf("epoch %d after %d", h.Epoch, last)
			}
			last = h.Epoch
			return h
		}
		h := next(f.s.Acquire(ctx, lock(orders, "x1")))
		f.must(f.s.Release(ctx, record.Fence{Stack: orders, RunID: "x1", Epoch: h.Epoch}, finishedRun("x1")))
		next(f.other().Acquire(ctx, lock(orders, "x2")))
		f.must(f.s.ClearLock(ctx, orders, "x2"))
		next(f.s.Acquire(ctx, lock(orders, "x3")))
		next(f.s.Take(ctx, "x3", lock(orders, "x3")))
	},
	"a lock is taken only from the run that is named": func(f *fixture) {
		f.acquire(orders, "x1")
		_, err := f.s.Take(ctx, "x0", lock(orders, "x2"))
		var held *record.LockedError
		if !errors.As(err, &held) || held.Lock.RunID != "x1" {
			f.Fatalf("got %v, want a LockedError that names x1", err)
		}
		if h, _ := f.holder(orders); h.RunID != "x1" {
			f.Errorf("the lock is now %q's", h.RunID)
		}
	},
	"a taken lock keeps the former one, and not the one before": func(f *fixture) {
		f.acquire(orders, "x1")
		_, err := f.s.Take(ctx, "x1", lock(orders, "x2"))
		f.must(err)
		_, err = f.s.Take(ctx, "x2", lock(orders, "x3"))
		f.must(err)
		h, _ := f.holder(orders)
		keepsOnlyFormer := h.Taken != nil && h.Taken.RunID == "x2" && h.Taken.Taken == nil
		if h.RunID != "x3" || !keepsOnlyFormer {
			f.Errorf("got %+v", h)
		}
	},
	"a missing lock cannot be taken or cleared": func(f *fixture) {
		_, err := f.s.Take(ctx, "x1", lock(orders, "x2"))
		f.refused(err, record.ErrNoLock)
		f.refused(f.s.ClearLock(ctx, orders, "x1"), record.ErrNoLock)
	},
	"clearing names the run, so that a newer lock is not cleared": func(f *fixture) {
		f.acquire(orders, "x2")
		var held *record.LockedError
		if err := f.s.ClearLock(ctx, orders, "x1"); !errors.As(err, &held) || held.Lock.RunID != "x2" {
			f.Errorf("got %v, want a LockedError that names x2", err)
		}
		if _, found := f.holder(orders); !found {
			f.Error("the lock is gone")
		}
	},
	"a release ends the lock and leaves the summary": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		f.must(f.s.Release(ctx, fence, finishedRun("x1")))
		if _, found := f.holder(orders); found {
			f.Error("the lock is still there")
		}
		f.view(func(v record.View) error {
			got, err := v.Runs(orders)
			if d := cmp.Diff([]record.Run{finishedRun("x1")}, got); d != "" {
				f.Error(d)
			}
			return err
		})
	},
	"a run is recorded when it gets the lock and when it loses it": func(f *fixture) {
		want := func(what string, want ...record.Run) {
			f.Helper()
			f.view(func(v record.View) error {
				got, err := v.Runs(orders)
				if d := cmp.Diff(want, got); d != "" {
					f.Errorf("%s: %s", what, d)
				}
				return err
			})
		}
		h := lock(orders, "x1")
		h.Verb = record.VerbRollback
		h.Of = "x0"
		fence, err := f.s.Acquire(ctx, h)
		f.must(err)
		begun := fence.Begun()
		want("while it runs", begun)
		later := lock(orders, "x2")
		later.Since = now.Add(1)
		later, err = f.s.Take(ctx, fence.RunID, later)
		f.must(err)
		begun.Result = "its lock was taken by x2 (deploy)"
		want("after its lock was taken", begun, later.Begun())
		f.must(f.s.ClearLock(ctx, orders, "x2"))
		cleared := later.Begun()
		cleared.Result = "its lock was cleared"
		want("after that was cleared", begun, cleared)
	},
	"a release keeps counts and outputs": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		run := finishedRun("x1")
		run.Exit = 4
		run.Counts = map[string]int{"blocked": 1}
		run.Outputs = []record.Output{{Name: "Url", Value: value.Of("https://example.com"), Description: "where"}}
		f.must(f.s.Release(ctx, fence, run))
		f.view(func(v record.View) error {
			got, err := v.Runs(orders)
			if d := cmp.Diff([]record.Run{run}, got); d != "" {
				f.Error(d)
			}
			return err
		})
	},
	"a lock outlives the process that made it": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		h, found := f.holder(orders)
		if !found || h.RunID != fence.RunID || h.Epoch != fence.Epoch {
			f.Errorf("another process sees %+v, %v", h, found)
		}
	},
}

func finishedRun(id string) record.Run {
	return record.Run{ID: id, Stack: orders, Verb: record.VerbDeploy, Began: now, Ended: now.Add(1), Result: "done"}
}

// fences tests transactions that have lost their lock (S33, S34).
var fences = map[string]func(*fixture){
	"nothing is written without a lock": func(f *fixture) {
		r := role(orders, "A", 1, "")
		f.refused(f.put(record.Fence{Stack: orders, RunID: "x1", Epoch: 1}, &r), record.ErrStale)
		if got := f.records(orders); got != nil {
			f.Errorf("got %v", got)
		}
	},
	"a run whose lock was taken writes nothing of any kind": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		r := role(orders, "A", 1, "k")
		f.must(f.put(fence, &r))
		_, err := f.other().Take(ctx, "x1", lock(orders, "x2"))
		f.must(err)
		before := f.steps(orders, 0, 0)
		for name, write := range map[string]func(record.Tx) error{
			"record":    func(t record.Tx) error { return t.PutRecord(&r, record.Step{Name: "s"}) },
			"drop":      func(t record.Tx) error { return t.DropRecord(&r, nil, record.Step{Name: "s"}) },
			"step":      func(t record.Tx) error { _, err := t.PutStep(record.Step{Name: "s"}); return err },
			"decision":  func(t record.Tx) error { return t.PutDecision(record.Decision{Stack: orders, ID: "A", Gen: 1}) },
			"execution": func(t record.Tx) error { return t.PutRun(finishedRun("x1")) },
			"nothing":   func(record.Tx) error { return nil },
		} {
			if err := f.s.Write(ctx, fence, write); !errors.Is(err, record.ErrStale) {
				f.Errorf("%s: got %v, want ErrStale", name, err)
			}
		}
		if d := cmp.Diff(before, f.steps(orders, 0, 0)); d != "" {
			f.Error(d)
		}
	},
	"an old epoch of the same run cannot write": func(f *fixture) {
		old := f.acquire(orders, "x1")
		_, err := f.s.Take(ctx, "x1", lock(orders, "x1"))
		f.must(err)
		r := role(orders, "A", 1, "")
		f.refused(f.put(old, &r), record.ErrStale)
	},
	"a cleared lock is lost for good": func(f *fixture) {
		old := f.acquire(orders, "x1")
		f.must(f.s.ClearLock(ctx, orders, "x1"))
		r := role(orders, "A", 1, "")
		f.refused(f.put(old, &r), record.ErrStale)
		f.acquire(orders, "x1")
		f.refused(f.put(old, &r), record.ErrStale)
	},
	"a release under a lost lock leaves the new one": func(f *fixture) {
		old := f.acquire(orders, "x1")
		_, err := f.s.Take(ctx, "x1", lock(orders, "x2"))
		f.must(err)
		f.refused(f.s.Release(ctx, old, finishedRun("x1")), record.ErrStale)
		if h, _ := f.holder(orders); h.RunID != "x2" {
			f.Errorf("the lock is %q's", h.RunID)
		}
	},
	"what a stale run learned is kept as evidence": func(f *fixture) { // S34
		f.acquire(orders, "x1")
		_, err := f.other().Take(ctx, "x1", lock(orders, "x2"))
		f.must(err)
		for _, id := range []string{"B", "A"} {
			f.must(f.s.AddEvidence(ctx, record.Evidence{At: now, Stack: orders, ID: id, Gen: 1, Nonce: "n", RunID: "x1",
				Epoch: 1, Source: "stale holder"}))
		}
		f.view(func(v record.View) error {
			got, err := v.Evidence(orders)
			inOrder := len(got) == 2 && got[0].ID == "B" && got[1].ID == "A"
			if !inOrder || got[0].Seq >= got[1].Seq || got[0].Nonce != "n" {
				f.Errorf("got %+v, want B before A", got)
			}
			return err
		})
		if got := f.records(orders); got != nil {
			f.Errorf("evidence became records: %v", got)
		}
	},
	"a lock writes its own stack only": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		r := role(abroad, "A", 1, "")
		if err := f.put(fence, &r); err == nil {
			f.Error("a record of another stack was written")
		}
		err := f.s.Write(ctx, fence, func(t record.Tx) error {
			_, err := t.PutStep(record.Step{Stack: abroad, Name: "s"})
			return err
		})
		if err == nil {
			f.Error("a step of another stack was written")
		}
	},
}
