package store_test

import (
	"errors"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
)

// A release reads the latest state of all stacks when it starts its next stack.
func TestTeamReadOfAllStacksRetriesFor30Seconds(t *testing.T) {
	t.Parallel()
	for gap, want := range map[time.Duration]error{25 * time.Second: nil, 40 * time.Second: bucket.ErrUnreachable} {
		synctest.Test(t, func(t *testing.T) {
			var isDown atomic.Bool
			team := newShared(t)
			team.before = func(bool, string) error {
				if isDown.Load() {
					return syscall.ECONNRESET
				}
				return nil
			}
			place := team.place(t)
			place.Team.Wait = 0 // the default
			s := openPlace(t, place)
			isDown.Store(true)
			time.AfterFunc(gap, func() { isDown.Store(false) })
			time.Sleep(time.Second)
			if err := s.Read(record.LatestOfAll(ctx), readNothing); !errors.Is(err, want) {
				t.Errorf("with a gap of %s: got %v, want %v", gap, err, want)
			}
		})
	}
}
