//go:build crash

package store_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
	"reclaim/store"
)

func init() {
	crash.Enable()
	// whole locks the stack, writes one record and unlocks it.
	childVerbs["whole"] = func(dir string) error {
		s, f, err := openAndLock(dir, "child")
		if err != nil {
			return err
		}
		defer s.Close()
		r := fileRecord(f.Stack, 1)
		at := crash.With(ctx, r.ID)
		err = s.Write(at, f, func(t record.Tx) error { return t.PutRecord(&r, record.Step{Name: "s"}) })
		return errors.Join(err, s.Release(ctx, f, record.Run{ID: "x1", Stack: f.Stack}))
	}
}

// A kill before a commit leaves none of it. A kill after it leaves all.
func TestKillsAroundCommits(t *testing.T) {
	t.Parallel()
	of := named("child")
	for at, want := range map[string]struct{ held, written bool }{
		"hold-taken@-#1":            {held: true},
		"before-commit@File00001#1": {held: true},
		"after-commit@File00001#1":  {held: true, written: true},
		"before-release@-#1":        {held: true, written: true},
		"nowhere":                   {written: true},
	} {
		t.Run(at, func(t *testing.T) {
			t.Parallel()
			s := newStore(t)
			c := start(t, "whole", s.Dir(), "RECLAIM_CRASH_AT="+at)
			if err := c.cmd.Wait(); (err == nil) != (at == "nowhere") {
				t.Errorf("the child ended with %v", err)
			}
			after := openStore(t, s.Dir(), store.Options{})
			if got := len(recordsOf(t, after, of)) == 1; got != want.written {
				t.Errorf("written: %v", got)
			}
			err := after.Read(ctx, func(v record.View) error {
				_, found, err := v.Lock(of)
				if found != want.held {
					t.Errorf("held: %v", found)
				}
				return err
			})
			if err != nil {
				t.Error(err)
			}
			wantNoFlaws(t, after)
		})
	}
}

func TestPointsAreRecordedInOrder(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	list := filepath.Join(t.TempDir(), "points")
	must(t, start(t, "whole", s.Dir(), "RECLAIM_CRASH_RECORD="+list).cmd.Wait())
	b, err := os.ReadFile(list)
	must(t, err)
	want := []string{"hold-taken@-#1", "before-commit@File00001#1", "after-commit@File00001#1", "before-release@-#1"}
	if d := cmp.Diff(want, strings.Fields(string(b))); d != "" {
		t.Error(d)
	}
}
