package storetest

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"reclaim/engine/model/record"
)

// concurrent tests concurrent callers.
var concurrent = map[string]func(*fixture){
	"concurrent transactions are all kept, and one that fails fails alone": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		const n = 200
		bad := func(i int) bool { return i%7 == 3 }
		stop := errors.New("stop")
		var wg sync.WaitGroup
		for i := range n {
			wg.Go(func() {
				r := role(orders, fmt.Sprintf("R%03d", i), 1, fmt.Sprint("k", i))
				err := f.s.Write(ctx, fence, func(t record.Tx) error {
					if err := t.PutRecord(&r, record.Step{Name: "s"}); err != nil || !bad(i) {
						return err
					}
					return stop
				})
				asExpected := err == nil && r.Rev == 1
				if bad(i) {
					asExpected = errors.Is(err, stop)
				}
				if !asExpected {
					f.Errorf("%d: error %v, revision %d", i, err, r.Rev)
				}
			})
		}
		wg.Wait()
		kept := map[string]bool{}
		for _, r := range f.records(orders) {
			kept[r.ID] = true
		}
		for i := range n {
			if id := fmt.Sprintf("R%03d", i); kept[id] == bad(i) {
				f.Errorf("%s kept: %v", id, kept[id])
			}
		}
		for i, step := range f.steps(orders, 0, 0) {
			if step.Seq != uint64(i+1) {
				f.Fatalf("step %d has number %d", i+1, step.Seq)
			}
		}
	},
	"only one of many writers of a revision wins": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		r := role(orders, "A", 1, "")
		f.must(f.put(fence, &r))
		won := make(chan bool, 20)
		var wg sync.WaitGroup
		for range cap(won) {
			wg.Go(func() {
				mine := r
				err := f.put(fence, &mine)
				if err != nil && !errors.Is(err, record.ErrConflict) {
					f.Error(err)
				}
				won <- err == nil
			})
		}
		wg.Wait()
		close(won)
		n := 0
		for w := range won {
			if w {
				n++
			}
		}
		if n != 1 {
			f.Errorf("%d won", n)
		}
	},
	"only one of many callers gets the lock": func(f *fixture) { // S33
		got := make(chan error, 10)
		var wg sync.WaitGroup
		for i := range cap(got) {
			s := f.s
			if i%2 == 0 {
				s = f.other()
			}
			wg.Go(func() {
				_, err := s.Acquire(ctx, lock(orders, fmt.Sprint("x", i)))
				got <- err
			})
		}
		wg.Wait()
		close(got)
		n := 0
		for err := range got {
			if err == nil {
				n++
			} else if _, ok := errors.AsType[*record.LockedError](err); !ok {
				f.Error(err)
			}
		}
		if n != 1 {
			f.Errorf("%d hold it", n)
		}
	},
	"a reader sees all of a transaction or nothing": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		const rounds = 25
		other := f.other()
		for i := range rounds {
			done := make(chan error, 1)
			go func() {
				done <- f.s.Write(ctx, fence, func(t record.Tx) error {
					a := role(orders, fmt.Sprint("A", i), 1, "")
					b := role(orders, fmt.Sprint("B", i), 1, "")
					return errors.Join(t.PutRecord(&a, record.Step{Name: "s"}), t.PutRecord(&b, record.Step{Name: "s"}))
				})
			}()
			// Read at least once, and up to four times while the write is under way.
			for reads := 0; reads == 0 || (reads < 4 && len(done) == 0); reads++ {
				f.must(other.Read(record.Latest(ctx), func(v record.View) error {
					list, bad, err := v.Records(orders)
					steps, stepsErr := v.Steps(orders, 0, 0)
					whole := len(list)%2 == 0 && len(steps) == len(list)
					if !whole || len(list) < 2*i || len(bad) > 0 {
						f.Errorf("saw %d records, %d steps, %v", len(list), len(steps), bad)
					}
					return errors.Join(err, stepsErr)
				}))
			}
			f.must(<-done)
		}
		if n := len(f.records(orders)); n != 2*rounds {
			f.Errorf("%d records in the end", n)
		}
	},
	"a cancelled context stops reads and writes": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		ended, cancel := context.WithCancel(ctx)
		cancel()
		f.refused(f.s.Write(ended, fence, func(record.Tx) error { f.Error("it ran"); return nil }), context.Canceled)
		f.refused(f.s.Read(ended, func(record.View) error { f.Error("it ran"); return nil }), context.Canceled)
	},
	"a panic reaches the caller that panicked and leaves nothing": func(f *fixture) {
		fence := f.acquire(orders, "x1")
		r := role(orders, "A", 1, "")
		func() {
			defer func() {
				if p := recover(); p != "oops" {
					f.Errorf("recovered %v", p)
				}
			}()
			_ = f.s.Write(ctx, fence, func(t record.Tx) error { // it panics
				if err := t.PutRecord(&r, record.Step{Name: "s"}); err != nil {
					return err
				}
				panic("oops")
			})
		}()
		f.must(f.put(fence, &r))
		if n := len(f.steps(orders, 0, 0)); n != 1 {
			f.Errorf("%d steps", n)
		}
	},
}
