//go:build long

package bench

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"reclaim/providers/awssim"
	"reclaim/store/s3test"
)

const (
	teamRoles    = 100
	teamCallTime = 50 * time.Millisecond
	storeTime    = 30 * time.Millisecond
)

// BenchmarkTeamStore deploys 100 roles from machines that have no copy of the store yet.
// Targets: at most 3 times the local store's time, and four machines with four stacks in at most 1.6 times the time of one.
func BenchmarkTeamStore(b *testing.B) {
	binary(b)
	for b.Loop() {
		var local, one, four []time.Duration
		for range rounds {
			local = append(local, deployFrom(b, 1, ".reclaim"))
			one = append(one, deployFrom(b, 1, newTeamStore(b)))
			four = append(four, deployFrom(b, 4, newTeamStore(b)))
		}
		b.ReportMetric(median(local).Seconds(), "s/local")
		b.ReportMetric(median(one).Seconds(), "s/team")
		b.ReportMetric(median(four).Seconds(), "s/four")
		b.ReportMetric(medianRatio(one, local), "team/local")
		b.ReportMetric(medianRatio(four, one), "four/one")
	}
}

func newTeamStore(b *testing.B) string {
	url := s3test.URL(s3test.Memory(b, storeTime), "bench")
	run(b, b.TempDir(), "store", "init", url, "--yes")
	return url
}

// deployFrom deploys one stack per machine at once, and returns the time of the slowest.
func deployFrom(b *testing.B, machines int, store string) time.Duration {
	startCloud(b, awssim.Config{Latency: teamCallTime})
	var deploys []*exec.Cmd
	for m := range machines {
		dir, text := b.TempDir(), bytes.NewBufferString("Resources:\n")
		for i := range teamRoles {
			fmt.Fprintf(text, "  R%d:"+role.template, i, m*teamRoles+i, "nothing")
		}
		write(b, filepath.Join(dir, "roles.yaml"), text.Bytes())
		cmd := exec.Command(binary(b), "deploy", "roles.yaml", "--stack", fmt.Sprint("roles", m), "--store", store, "--yes", "--scope", cloudScope)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "HOME="+dir, "XDG_CACHE_HOME=", "CI=")
		deploys = append(deploys, cmd)
	}
	began := time.Now()
	var wg sync.WaitGroup
	for _, cmd := range deploys {
		wg.Go(func() {
			if out, err := cmd.CombinedOutput(); err != nil {
				b.Errorf("deploy: %v\n%s", err, out[max(0, len(out)-2000):])
			}
		})
	}
	wg.Wait()
	return time.Since(began)
}
