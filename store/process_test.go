package store_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store"
)

func TestTwoProcessesWriteOneStore(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	f := lockStack(t, s)
	c := start(t, "some", s.Dir())
	c.count(0) // both write from here on
	for i := range 100 {
		must(t, putFile(s, f, i))
	}
	for c.next() {
	}
	must(t, c.cmd.Wait())
	other := openStore(t, s.Dir(), store.Options{})
	for _, of := range []record.StackID{stack, {Name: "child", Scope: stack.Scope}} {
		if n := len(recordsOf(t, other, of)); n != 100 {
			t.Errorf("%s has %d records, want 100", of, n)
		}
	}
	wantNoFlaws(t, other)
}

func TestAKilledWriterLosesNothingItReported(t *testing.T) {
	t.Parallel()
	for round := range 8 {
		t.Run(fmt.Sprint(round), func(t *testing.T) {
			t.Parallel()
			s := newStore(t)
			c := start(t, "write", s.Dir())
			c.count(5 + 7*round)
			last := c.kill()
			if n := len(recordsOf(t, s, named("writer"))); n < last+1 || n > last+2 {
				t.Errorf("%d records after %d was reported", n, last)
			}
			must(t, s.ClearLock(ctx, named("writer"), "x1"), lock(t, s, "writer").drop("File00000"))
			wantNoFlaws(t, s)
		})
	}
}

func TestASuspendedReaderBlocksNobody(t *testing.T) {
	t.Parallel()
	for _, verb := range []string{"inside", "read"} {
		t.Run(verb, func(t *testing.T) {
			t.Parallel()
			dir, f := sampleStore(t)
			s := openStore(t, dir, store.Options{})
			next := 1000
			for range 10 {
				c := start(t, verb, s.Dir())
				c.count(0)
				must(t, c.cmd.Process.Signal(syscall.SIGSTOP))
				// A write that had to wait for the reader would end in ErrLocked.
				other := openStore(t, dir, store.Options{})
				if err := errors.Join(putFile(s, f, next), putFile(other, f, next+1)); err != nil {
					t.Error(err)
				}
				next += 2
				c.kill()
				if verb == "inside" {
					return
				}
			}
		})
	}
}

func TestAReaderGetsInBetweenTheCommitsOfABusyWriter(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	c := start(t, "write", s.Dir())
	c.count(10)
	r := openStore(t, s.Dir(), store.Options{ReadOnly: true})
	of := named("writer")
	seen := 0
	for range 15 {
		n := len(recordsOf(t, r, of))
		if n <= seen {
			t.Errorf("%d records after %d", n, seen)
		}
		seen = n
		c.count(n) // a commit that this read did not see
	}
	if last := c.kill(); seen < 10 || seen > last+2 {
		t.Errorf("saw %d of %d", seen, last)
	}
}

func TestAFullDiskRefusesTheWriteAndLosesNothing(t *testing.T) { // S36
	t.Parallel()
	for _, verb := range []string{"full disk", "full growth"} {
		t.Run(verb, func(t *testing.T) {
			t.Parallel()
			s := newStore(t)
			c := start(t, verb, s.Dir())
			c.count(1)
			must(t, c.cmd.Wait())
			if n := len(recordsOf(t, s, named("child"))); n != c.at {
				t.Errorf("%d records, want %d", n, c.at)
			}
			wantNoFlaws(t, s)
		})
	}
}

func TestALockedStoreNamesWhoKeepsIt(t *testing.T) { // S35
	s := newStore(t)
	f := lockStack(t, s)
	c := start(t, "locked", s.Dir())
	c.count(0)
	w := openStore(t, s.Dir(), store.Options{LockWait: 20 * time.Millisecond})
	err := putFile(w, f, 1)
	if !errors.Is(err, record.ErrLocked) {
		t.Fatalf("got %v, want ErrLocked", err)
	}
	if _, statErr := os.Stat("/proc/locks"); statErr == nil && !strings.Contains(err.Error(), fmt.Sprintf(" %d ", c.cmd.Process.Pid)) {
		t.Errorf("%q does not name process %d", err, c.cmd.Process.Pid)
	}
	if n := len(recordsOf(t, w, stack)); n != 0 {
		t.Errorf("a reader, who needs no lock, saw %d records", n)
	}
	c.kill()
	if err := putFile(w, f, 1); err != nil {
		t.Errorf("after the lock was let go: %v", err)
	}
}
