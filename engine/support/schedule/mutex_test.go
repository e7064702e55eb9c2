package schedule

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestHoldersOfAMutexSleepOneAfterTheOtherOnASimulatedClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var lock Mutex
		var holders sync.WaitGroup
		start := time.Now()
		for range 3 {
			holders.Go(func() {
				lock.Lock()
				defer lock.Unlock()
				time.Sleep(time.Minute)
			})
		}
		holders.Wait()
		if took := time.Since(start); took != 3*time.Minute {
			t.Errorf("three holders of a minute each took %s", took)
		}
	})
}
