//go:build long

package operator

import (
	"cmp"
	"flag"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
)

var (
	firstSeed = flag.Uint64("seed", testtool.Seed(), "the seed of the first story; the next ones count up")
	stories   = flag.Uint64("stories", 0, "how many stories to play (default 50, or 8 with -short)")
	keepGoing = flag.Bool("keep-going", false, "go on after a failure, and tell the first story that fails each check")
	pinFolder = flag.String("pin", "", "a folder that gets the commands and the advice of each story, to compare before and after a change")
)

func TestMain(m *testing.M) { rig.Main(m) }

func TestStories(t *testing.T) {
	s := &search{stories: cmp.Or(*stories, 50)}
	if testtool.Short(t) {
		s.stories = cmp.Or(*stories, 8)
	}
	t.Cleanup(func() {
		t.Logf("detours: %d", s.detours.Load())
		testtool.WantPlayed(t, "steps", int(s.steps.Load()), int(s.stories))
	})
	for worker := range runtime.GOMAXPROCS(0) {
		t.Run(fmt.Sprint(worker), func(t *testing.T) {
			t.Parallel()
			s.work(t)
		})
	}
}

// Each of these seeds has found a bug, in the program or in the operator. Add the seed of each new finding.
func TestSeedsThatFoundABug(t *testing.T) {
	for _, seed := range []uint64{70452, 80355, 202746, 930006, 930058} {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			drawn := drawStory(seed)
			failed, log := play(t, drawn)
			if failed != nil {
				t.Error(explain(t, drawn, *failed, log))
			}
		})
	}
}

// A search hands stories to its workers.
type search struct {
	stories uint64
	begun   atomic.Uint64
	steps   atomic.Int64 // of the stories that were played to their end
	detours atomic.Int64
	told    sync.Map // the checks whose failure is told already
	over    atomic.Bool
}

func (s *search) work(t *testing.T) {
	for !s.over.Load() {
		n := s.begun.Add(1)
		if n > s.stories {
			return
		}
		seed := *firstSeed + n - 1
		drawn := drawStory(seed)
		failed, log := play(t, drawn)
		s.detours.Add(int64(strings.Count(log, detour)))
		if *pinFolder != "" {
			pin(t, seed, log)
		}
		if failed == nil {
			s.steps.Add(int64(len(drawn.steps)))
			if s.stories == 1 {
				t.Log("\n" + log)
			}
			continue
		}
		s.over.Store(!*keepGoing)
		t.Errorf("story %d (-seed %d -stories 1) BROKEN: %s", n, seed, failed.check)
		_, told := s.told.LoadOrStore(failed.check, true)
		if !told {
			t.Log(explain(t, drawn, *failed, log))
		}
	}
}

// explain shrinks a story that failed, and tells what happens in it.
// A failure that depends on the order of parallel tasks may not come again, and is then told as it first happened.
func explain(t *testing.T, s story, failed failure, log string) string {
	again, shortLog := play(t, shrink(t, s, failed))
	if again != nil {
		failed = *again
		log = shortLog
	}
	return fmt.Sprintf("the simplest story that fails so:\n%s%s: %s", log, failed.check, failed.detail)
}
