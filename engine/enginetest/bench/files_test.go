//go:build long

package bench

import (
	"fmt"
	"path/filepath"
	"testing"
	"time"
)

// Compares a deploy of n files with plain writes. Target: linear growth.
func BenchmarkDeployFiles(b *testing.B) {
	for _, n := range sizes {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			binary(b)
			for b.Loop() {
				var deploy, bare, durable []time.Duration
				var peak int64
				for range rounds {
					dir := lastingDir(b)
					write(b, filepath.Join(dir, "files.yaml"), filesTemplate(n))
					bare = append(bare, baseline(b, bareFiles, folder(b, dir, "bare"), n))
					durable = append(durable, baseline(b, durableFiles, folder(b, dir, "durable"), n))
					ran := run(b, dir, "deploy", "files.yaml", "--yes", "--parallel", fmt.Sprint(workers))
					deploy = append(deploy, ran.wall)
					peak = max(peak, ran.peakMemory)
				}
				b.ReportMetric(median(deploy).Seconds(), "s/deploy")
				b.ReportMetric(median(bare).Seconds(), "s/write+sync")
				b.ReportMetric(median(durable).Seconds(), "s/durable")
				b.ReportMetric(medianRatio(deploy, bare), "x/write+sync")
				b.ReportMetric(medianRatio(deploy, durable), "x/durable")
				b.ReportMetric(float64(peak)/1e6, "MB-peak")
			}
		})
	}
}

// BenchmarkPlanUnchanged: a plan of n unchanged files against parsing the template and reading and hashing the files.
// Targets: linear growth, and under 500 MB for 10,000 files.
func BenchmarkPlanUnchanged(b *testing.B) {
	for _, n := range sizes {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			dir := b.TempDir()
			write(b, filepath.Join(dir, "files.yaml"), filesTemplate(n))
			run(b, dir, "deploy", "files.yaml", "--yes")
			for b.Loop() {
				var plan, raw []time.Duration
				var peak int64
				for range rounds {
					raw = append(raw, baseline(b, parseHash, dir, n))
					ran := run(b, dir, "plan", "files.yaml", "--detailed-exitcode")
					plan = append(plan, ran.wall)
					peak = max(peak, ran.peakMemory)
				}
				b.ReportMetric(median(plan).Seconds(), "s/plan")
				b.ReportMetric(median(raw).Seconds(), "s/parse+hash")
				b.ReportMetric(medianRatio(plan, raw), "ratio")
				b.ReportMetric(float64(peak)/1e6, "MB-peak")
			}
		})
	}
}
