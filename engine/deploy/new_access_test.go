package deploy

import (
	"testing"
	"time"

	"reclaim/engine/model/resource"
)

// S98
func TestOnlyAWSTakesTenSecondsToApplyAGrant(t *testing.T) {
	for _, c := range []struct {
		endpoint   string
		flag, want time.Duration
	}{
		{"", 0, 10 * time.Second},
		{"", time.Second, 10 * time.Second},
		{"", time.Minute, time.Minute},
		{"sim-1", 0, 0},
		{"localhost:4566", time.Second, time.Second},
	} {
		if got := grantDelay(resource.Scope{Endpoint: c.endpoint}, c.flag); got != c.want {
			t.Errorf("%q with --visibility-delay %s: got %s, want %s", c.endpoint, c.flag, got, c.want)
		}
	}
}
