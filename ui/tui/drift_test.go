package tui

import (
	"os"
	"testing"
)

func TestDriftIsCheckedWithoutTheTemplate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 14))
		w.must(os.Remove("shop.yaml"))
		u := w.open("").press(":").enters("drift").sees("reclaim drift shop").seesNo("PayLogs")
		w.retention("/shop/pay", 7)
		u.press("r").sees("PayLogs", "14 → 7").sent()
	})
}
