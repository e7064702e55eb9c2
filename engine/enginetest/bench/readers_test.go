//go:build long

package bench

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"
)

// BenchmarkReaders times a deploy of 4,000 files alone, and with 100 status commands that start in its middle.
func BenchmarkReaders(b *testing.B) {
	const files, readers = 4000, 100
	bin := binary(b)
	deploy := func(n int) float64 {
		dir := lastingDir(b)
		write(b, filepath.Join(dir, "files.yaml"), filesTemplate(files))
		var all sync.WaitGroup
		all.Go(func() {
			for b.Context().Err() == nil && !exists(name(filepath.Join(dir, "out"), files/2)) {
				time.Sleep(5 * time.Millisecond)
			}
			for range n {
				all.Go(func() {
					if out, err := exec.Command(bin, "status", "--store", filepath.Join(dir, ".reclaim")).CombinedOutput(); err != nil {
						b.Errorf("status: %v\n%s", err, out)
					}
				})
			}
		})
		took := run(b, dir, "deploy", "files.yaml", "--yes").wall
		all.Wait()
		return took.Seconds()
	}
	for b.Loop() {
		b.ReportMetric(deploy(0), "s/alone")
		b.ReportMetric(deploy(readers), "s/with-readers")
	}
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
