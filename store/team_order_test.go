package store_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
)

func TestTwoStacksNeverShareALogOnADiskThatIgnoresCase(t *testing.T) {
	t.Parallel()
	team := newShared(t)
	want := stacksOf(t, deployed(t, team.machine(t), "Shop"))
	log := team.files(t, "log/*")[0]
	err := os.Symlink(log, filepath.Join(filepath.Dir(log), strings.ToLower(filepath.Base(log))))
	if !os.IsExist(err) { // or this disk ignores case by itself
		must(t, err)
	}
	s := team.machine(t)
	wantError(t, s.SavePlan(ctx, named("shop"), "plan", []byte("{}")), bucket.ErrRejected)
	wantError(t, tryLock(s, "shop"), bucket.ErrRejected)
	wantStacks(t, s, want)
}

func TestRunsKeepTheirOrderWhateverTheClocksSay(t *testing.T) { // S12
	t.Parallel()
	s := newStore(t)
	for i := range 3 {
		h, err := s.Acquire(ctx, record.Lock{Stack: stack, RunID: fmt.Sprint(i), Since: time.Unix(int64(1000-i), 0)})
		must(t, err, s.Release(ctx, h.Fence(), h.Begun()))
	}
	must(t, s.Read(ctx, func(v record.View) error {
		runs, err := v.Runs(stack)
		if got := runs[0].ID + runs[1].ID + runs[2].ID; got != "012" {
			t.Errorf("the order is %s", got)
		}
		return err
	}))
}
