package words

import (
	"testing"
	"time"
)

func TestAgesUseOneUnit(t *testing.T) {
	noon := time.Date(2026, 3, 5, 12, 0, 0, 0, time.UTC)
	for want, ago := range map[string]time.Duration{"just now": -time.Second, "0s ago": 0, "59s ago": 59 * time.Second, "1m ago": 61 * time.Second,
		"23h ago": 23*time.Hour + 59*time.Minute, "2d ago": 49 * time.Hour} {
		if got := Age(noon, noon.Add(-ago)); got != want {
			t.Errorf("%s: got %q, want %q", ago, got, want)
		}
	}
	if got := Age(noon, time.Time{}); got != "never" {
		t.Errorf("no time: got %q", got)
	}
}
