package tui

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

// S33: the wait itself stays, and the next run repeats it.
func TestAStopEndsTheWaitForADeadRunsUpdate(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Reports", 7))
		w.write("shop.yaml", logs("Reports", 30))
		w.kill("shop.yaml", "PutRetentionPolicy")
		w.open("").press("R D Y").finish()
		w.write("shop.yaml", logs("Reports", 60))
		for range 2 {
			u := w.open("shop.yaml").press("D Y").sees("60 days waits 0:", "earlier run")
			u.press("ctrl+c").wait(time.Second).sees("deploy stopped", "1 not done").sent()
		}
	})
}

func TestAStopEndsTheWaitForALostCreate(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("shop.yaml", api("Api", origin))
		w.fault(awssim.NotExecutedUnanswered, "CreateApi", 1)
		u := w.open("shop.yaml").press("D Y").sees("Api waits 0:")
		u.press("ctrl+c").wait(time.Second).sees("UNCERTAIN CREATES", "● wait").seesNo("Stopping")
	})
}
