//go:build long

package edits

import (
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/seeded"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
)

var (
	onlyKinds   = flag.String("kinds", ".", "regular expression of the kinds of resources in the random stories")
	onlyMishaps = flag.String("mishaps", ".", "regular expression of the mishaps in the random stories")
	rollbacks   = flag.Int("rollbacks", 6, "one in this many steps of the random stories is rolled back")
	releases    = flag.Int("releases", 2, "one in this many of the random stories is a story of releases; 0 is none")
	undos       = flag.Int("undos", 8, "how many random releases are undone")
	firstUndo   = flag.Int("first-undo", 1, "the seed of the first of those releases")
	finishes    = flag.Int("finishes", 4, "how many random releases are killed at each occasion, and finished")
	apiStories  = flag.Int("api-stories", 8, "how many random stories of a REST API's stages are played")
	firstAPI    = flag.Int("first-api-story", 1, "the seed of the first of those stories")
	unitStories = flag.Int("unit-stories", 8, "how many random stories of groups that must not be split are played")
	firstUnit   = flag.Int("first-unit-story", 1, "the seed of the first of those stories")
	reviews     = flag.Int("reviews", 12, "how many random stories of grants and indexes compare each run with its review")
	firstReview = flag.Int("first-review", 1, "the seed of the first of those stories")
	publishing  = flag.Int("publishing", 4, "one in this many of the random stories is about what an alias or stage serves; 0 is none")
)

func TestMain(m *testing.M) {
	flag.Set("rapid.checks", "33")
	flag.Set("rapid.nofailfile", "true")
	flag.Set("rapid.shrinktime", "0") // shrink does that
	rig.Main(m)
}

func TestRandomEdits(t *testing.T) {
	t.Parallel()
	search(t, rapid.Custom(chosenSubject(t).drawKeeping))
}

func TestRandomEditsUnderUndo(t *testing.T) {
	t.Parallel()
	search(t, rapid.Custom(chosenSubject(t).drawUndoing))
}

// search plays random stories, and explains the first that fails.
func search(t *testing.T, stories *rapid.Generator[story]) {
	var failing story
	var failed *failure
	var happened string
	defer func() {
		if failed != nil {
			t.Log(explain(t, failing, *failed, happened))
		}
	}()
	var drawn, deployed int
	seeded.Check(t, func(rt *rapid.T) {
		s := stories.Draw(rt, "story")
		drawn++
		got, log := inWorld(t, func(pl *player) {
			pl.play(s)
			deployed += pl.checkedDeploys
		})
		if got != nil {
			failing = s
			happened = log
			failed = got
			rt.Fatal(got.check)
		}
	})
	// A blocked plan passes too. On average, a story must get further than its first deploy and its destroy.
	testtool.WantPlayed(t, "complete deploys", deployed, 2*drawn+1)
}

// chosenSubject returns the subject that the flags name.
func chosenSubject(t *testing.T) subject {
	kinds, mishaps := regexp.MustCompile(*onlyKinds), regexp.MustCompile(*onlyMishaps)
	isChosenKind := func(k *kind) bool { return kinds.MatchString(k.name) }
	isChosenMishap := func(m mishapKind) bool { return mishaps.MatchString(string(m)) }
	about := subject{
		kinds:         lists.Filter(catalog, isChosenKind),
		mishaps:       lists.Filter(usualMishaps, isChosenMishap),
		rollbackEvery: *rollbacks,

		releasedKinds:  lists.Filter(lists.Map(releasedKinds, kindNamed), isChosenKind),
		releaseMishaps: lists.Filter(releaseMishaps, isChosenMishap),

		entryKinds: lists.Filter(lists.Map(entryKinds, kindNamed), isChosenKind),
	}
	if len(about.entryKinds) > 0 && len(about.releaseMishaps) > 0 {
		about.publishingEvery = *publishing
	}
	if len(about.releasedKinds) > 0 && len(about.releaseMishaps) > 0 {
		about.releasesEvery = *releases
	}
	drawsEdits := about.publishingEvery != 1
	if drawsEdits && (len(about.kinds) == 0 || len(about.mishaps) == 0) {
		t.Fatal("-kinds or -mishaps matches nothing")
	}
	return about
}

// Each property takes each of its values in turn, is dropped if it may be, and goes back to the first.
func TestEveryValueOfEveryProperty(t *testing.T) {
	t.Parallel()
	tours := map[string]story{}
	for _, k := range catalog {
		for _, p := range k.properties {
			if p.varies() {
				tours[k.name+"/"+p.name] = tour(k, p)
			}
		}
	}
	testtool.WantPlayed(t, "properties", len(tours), 200)
	for _, name := range testtool.Sample(t, 30, slices.Sorted(maps.Keys(tours))) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if failed, log := play(t, tours[name]); failed != nil {
				t.Fatal(explain(t, tours[name], *failed, log))
			}
		})
	}
}

// explain shrinks a story that failed, and tells what happens in it.
// A failure that depends on the order of parallel tasks may not come again, and is then told as it first happened.
func explain(t *testing.T, s story, failed failure, log string) string {
	shortest := shrink(t, s, failed)
	if again, shortLog := play(t, shortest); again != nil {
		s = shortest
		failed = *again
		log = shortLog
	}
	return fmt.Sprintf("BROKEN: %s\n%s\nThe story:\n%s\nWhat happened:\n%s", failed.check, indent(failed.detail, "  "), s, log)
}
