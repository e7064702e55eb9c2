//go:build long

package month

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
)

var months = flag.Uint64("months", 10, "how many months to play")

func TestMain(m *testing.M) { rig.Main(m) }

// A team has a folder, a cloud, and a seed for its choices.
type team struct {
	*testing.T
	random *rand.Rand
	dir    string
	cloud  *awssim.Server
	output string // of the last command
}

// playMonths gives each seed a new team, on a simulated clock.
func playMonths(t *testing.T, play func(tm *team, seed uint64)) {
	for seed := range *months {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			synctest.Test(t, func(t *testing.T) {
				tm := &team{T: t, random: rand.New(rand.NewPCG(seed, 0)), dir: dir}
				cloud, err := awssim.New(awssim.Config{ID: "sim-month"})
				tm.must(err)
				tm.cloud = cloud
				defer time.Sleep(time.Hour) // Every timer runs out.
				defer cloud.Close()
				defer tm.logLastOutput()
				play(tm, seed)
			})
		})
	}
}

func (tm *team) logLastOutput() {
	if tm.Failed() {
		tm.Log("the last command printed", tm.output)
	}
}

func (tm *team) must(err error) {
	tm.Helper()
	if err != nil {
		tm.Fatal(err)
	}
}

func (tm *team) oneIn(n int) bool { return tm.random.IntN(n) == 0 }

func (tm *team) path(name string) string { return filepath.Join(tm.dir, name) }
