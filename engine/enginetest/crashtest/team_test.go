//go:build crash

package crashtest

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store/s3test"
)

const (
	deadRunners = 20
	runnerJob   = "https://ci.example.com/jobs/7"
)

// A runner is killed at a random moment of a deploy, and its folder is deleted. A machine that shares only the bucket
// sees who has the lock, takes it, recovers and finishes (S54).
func TestAnotherMachineFinishesADeadRunnersDeploy(t *testing.T) {
	server, seed := s3test.MinIO(t), *killSeed
	t.Logf("repeat with: -seed %d", seed)
	first := newRunner(t, s3test.URL(server, "measured"))
	first.measure(life[0])
	length := len(first.passed()) // progress, unlike time, does not depend on the machine's load
	for n := range deadRunners {
		t.Run(fmt.Sprint("moment ", n+1), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, uint64(n)))
			for progress := (n*length + random.IntN(length)) / deadRunners; ; progress -= 5 { // a deploy that ended first does not count
				runner := newRunner(t, s3test.URL(server, fmt.Sprint("kill", n, "-", progress)))
				if runner.loseMachine(progress, time.Duration(random.IntN(10_000))*time.Microsecond) {
					return
				}
				if progress < 0 {
					t.Fatal("no kill left a lock")
				}
			}
		})
	}
}

func newRunner(t *testing.T, url string) *world {
	w := newWorld(t, "0.03", "4")
	w.cloud, w.team = slowSim(t).cloud, url
	w.exits(0, "store", "init", "--yes")
	return w
}

func (w *world) teamEnv() []string {
	if w.team == "" {
		return nil
	}
	return []string{"RECLAIM_STORE=" + w.team, "AWS_ACCESS_KEY_ID=" + s3test.AccessKey, "AWS_SECRET_ACCESS_KEY=" + s3test.SecretKey,
		"XDG_CACHE_HOME=" + w.path("cache"), "RECLAIM_JOB_URL=" + runnerJob}
}

// storeDir returns the folder of the store, or of this machine's copy.
func (w *world) storeDir() string {
	if copies, _ := filepath.Glob(w.path("cache/reclaim/stores/*")); len(copies) > 0 {
		return copies[0]
	}
	return w.path("store")
}

// loseMachine kills a deploy shortly after it has passed some crash points, and finishes it from another machine.
// It returns false if the deploy had already ended.
func (w *world) loseMachine(points int, delay time.Duration) bool {
	r, began := w.begin("first")
	for len(w.passed()) < points && time.Since(began) < w.lasted(began)+5*time.Second {
		time.Sleep(5 * time.Millisecond)
	}
	time.Sleep(delay)
	r.cmd.Process.Kill()
	r.wait()
	there := w.cloud.objects(w.t)
	must(w.t, os.RemoveAll(w.dir))

	laptop := newWorld(w.t, w.scale, w.parallel)
	laptop.cloud, laptop.team = w.cloud, w.team
	lock := laptop.shownLock()
	if lock == nil {
		return false
	}
	if lock.Owner.PID != r.cmd.Process.Pid || lock.Owner.Job != runnerJob || lock.LastWrite.IsZero() {
		w.t.Errorf("status shows the lock as %+v", lock)
	}
	records := laptop.records()
	w.t.Logf("killed after %d points with %d records; uncertain: %q", points, len(records), uncertain(records, there))
	if a := laptop.reclaim(nil, laptop.verb("first")...); a.Exit != 5 {
		if laptop.lock() == nil && a.Exit == 0 { // the release was on its way
			return false
		}
		w.t.Fatalf("a deploy of the locked stack ended with %d:\n%s", a.Exit, a.text)
	}
	laptop.recover()
	laptop.finish("first")
	if d := laptop.damage(life[0], there); d != (damage{}) {
		w.t.Errorf("%+v", d)
	}
	return true
}

type shownLock struct {
	record.Lock
	LastWrite time.Time
}

func (w *world) shownLock() *shownLock {
	var stacks []struct {
		Lock *shownLock `json:"hold"`
	}
	if a := w.reclaim(nil, "status"); json.Unmarshal(a.Result, &stacks) != nil || len(stacks) != 1 {
		w.t.Fatal(a.text)
	}
	return stacks[0].Lock
}
