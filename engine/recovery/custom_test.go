package recovery_test

import (
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

func TestATimeoutNamesCredentialsThatCutItShort(t *testing.T) {
	sent := time.Unix(0, 0)
	for _, c := range []struct {
		wait, urlLife time.Duration
		want          words.Code
	}{
		{15 * time.Minute, 15 * time.Minute, words.CustomURLExpired},
		{time.Minute, 15 * time.Minute, words.CustomTimedOut},
		{59 * time.Minute, 59 * time.Minute, words.CustomTimedOut},
	} {
		got := recovery.TimedOut(&record.Request{SentAt: sent, Deadline: sent.Add(c.wait), URLExpires: sent.Add(c.urlLife)})
		if got.Code != c.want {
			t.Errorf("a wait of %s with a URL that lasts %s: %s", c.wait, c.urlLife, got)
		}
	}
}
