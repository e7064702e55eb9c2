//go:build long

package bench

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// BenchmarkPeers deploys n resources and plans them again, here and with each peer. The peers get the easier job: terraform_data
// needs no provider process, and writes and reads no files.
func BenchmarkPeers(b *testing.B) {
	for _, peer := range []string{"tofu", "terraform"} {
		for _, n := range []int{1000, 2000} {
			b.Run(fmt.Sprint(peer, "/", n), func(b *testing.B) {
				if _, err := exec.LookPath(peer); err != nil {
					b.Skipf("needs %s", peer)
				}
				for b.Loop() {
					compareWithPeer(b, peer, n)
				}
			})
		}
	}
}

func compareWithPeer(b *testing.B, peer string, n int) {
	dir := lastingDir(b)
	var config []byte
	for i := range n {
		config = fmt.Appendf(config, "resource \"terraform_data\" \"file%05d\" {\n  input = %q\n}\n", i, content(i))
	}
	write(b, filepath.Join(dir, "main.tf"), config)
	write(b, filepath.Join(dir, "files.yaml"), filesTemplate(n))
	parallel := fmt.Sprint("-parallelism=", workers)

	runPeer(b, peer, dir, "init")
	deploy := run(b, dir, "deploy", "files.yaml", "--yes", "--parallel", fmt.Sprint(workers)).wall
	b.ReportMetric(deploy.Seconds(), "s/deploy")
	b.ReportMetric(runPeer(b, peer, dir, "apply", "-auto-approve", parallel).Seconds(), "s/peer-apply")
	plan := run(b, dir, "plan", "files.yaml", "--detailed-exitcode").wall
	b.ReportMetric(plan.Seconds(), "s/plan")
	b.ReportMetric(runPeer(b, peer, dir, "plan", "-detailed-exitcode", parallel).Seconds(), "s/peer-plan")
}

func runPeer(b *testing.B, peer, dir string, args ...string) time.Duration {
	b.Helper()
	cmd := exec.Command(peer, append(args, "-input=false", "-no-color")...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "CHECKPOINT_DISABLE=1") // no update check over the network
	began := time.Now()
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%s %s: %v\n%s", peer, args[0], err, out)
	}
	return time.Since(began)
}
