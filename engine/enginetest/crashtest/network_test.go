//go:build crash

package crashtest

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/network"
)

// withLatency returns the URL of a delaying proxy. Without latency, few kills would fall between a create and its answer.
func withLatency(t *testing.T, service string, there, back time.Duration) string {
	t.Helper()
	srv, err := network.Start(service, func(c *network.Call) {
		time.Sleep(there)
		if !c.SenderIsGone() {
			c.Deliver()
			time.Sleep(back)
		}
	})
	must(t, err)
	t.Cleanup(srv.Close)
	return srv.URL
}
