package tui

import (
	"os"
	"testing"

	"reclaim/providers/awssim"
)

func TestHistoryRowsNameTheirVerb(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""))
		w.deploy("shop.yaml", role("Pay", ""), role("Cart", ""))
		w.fault(awssim.Denied, "DeleteRole", 1)
		w.open("").press("h Z space D Y").finish()
		w.open("").press("h down Z space D Y").finish()
		w.fault(awssim.Denied, "DeleteRole", 1)
		for range 2 {
			w.open("").press("X space D Y").enters("shop").finish()
		}
		w.open("").press("h").sees("destroyed: 1 done", "destroy failed: 1 failed", "rolled back: 1 done", "rollback failed: 1 failed",
			"deployed: 1 done")
	})
}

func TestAHistoryWithoutRunsOrEventsPlaysNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", ""))
		w.open("shop.yaml").press("h").refused("p").refused("enter").refused("Z")
		w.deploy("shop.yaml", role("Pay", ""))
		w.must(os.RemoveAll(".reclaim/events"))
		w.open("").press("h").refused("p").press("enter").sees("PayRole")
	})
}
