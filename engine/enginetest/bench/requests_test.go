//go:build long

package bench

import (
	"net/http"
	"path/filepath"
	"sync/atomic"
	"testing"

	"reclaim/providers/awssim"
	"reclaim/store/s3test"
)

// BenchmarkTeamRequests counts what first deploys of orders.yaml ask of S3, for docs/dev/benchmarks.md.
func BenchmarkTeamRequests(b *testing.B) {
	binary(b)
	orders, err := filepath.Abs("../../../testdata/stacks/orders.yaml")
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		startCloud(b, awssim.Config{Latency: teamCallTime})
		proxy := s3test.NewProxy(b, s3test.Memory(b, storeTime))
		url := s3test.URL(proxy.URL, "bench")
		run(b, b.TempDir(), "store", "init", url, "--yes")
		deploy := func(stack, region, home string) { // the template's names fit once into a region
			b.Setenv("HOME", home)
			b.Setenv("XDG_CACHE_HOME", "")
			defer countRequests(b, proxy, stack)()
			run(b, home, "deploy", orders, "--stack", stack, "--store", url, "--yes",
				"--region", region, "--scope", "123456789012/"+region, "--parameters", "OutDir="+b.TempDir())
		}
		runner := b.TempDir()
		deploy("alone", "eu-west-1", b.TempDir())
		deploy("beside-one", "eu-west-2", runner)
		deploy("beside-two-copied", "eu-west-3", runner)
	}
}

// countRequests counts by price: S3 bills a LIST like a PUT.
func countRequests(b *testing.B, proxy *s3test.Proxy, name string) (report func()) {
	var gets, puts, size atomic.Int64
	proxy.Break(func(r *s3test.Request) {
		if size.Add(r.ContentLength); r.Method == http.MethodGet && !r.URL.Query().Has("list-type") {
			gets.Add(1)
		} else {
			puts.Add(1)
		}
	})
	return func() {
		b.ReportMetric(float64(gets.Load()), "GET/"+name)
		b.ReportMetric(float64(puts.Load()), "PUT/"+name)
		b.ReportMetric(float64(size.Load())/1000, "KB/"+name)
	}
}
