package tui

import (
	"os"
	"testing"

	"reclaim/engine/enginetest/library"
	"reclaim/providers/awssim"
)

func TestWhatIsDeployedComesFromTheStoreAlone(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.deployRelease(library.NewCode)
		w.must(os.RemoveAll(library.Assembly))
		calls := len(w.cloud.Log())

		u := w.open("").size(120, 40).press("enter").sees("71 resources", "not from AWS").seesNo("Subnet")
		u.on("Lend").picture("resources", tiny).size(120, 40).sees("Runtime", "nodejs22.x", "reclaim resources Library Lend")
		u.press("]").sees("used by", "Api/Default/loans/GET", "Lend7E861951")
		u.press("]").sees("UpdateFunctionCode", "ops on laptop")
		u.press("c").sees("Copied: https://console.aws.amazon.com/")
		u.press("/").enters("10.20.0.0/18").sees("PublicSubnet1")
		if more := w.cloud.Log()[calls:]; len(more) > 0 {
			w.Errorf("AWS was asked: %s", more[0].Operation)
		}
	})
}

func TestAReadOfAWSMarksTheSameRows(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		u := w.open("").size(120, 40).press("d").sees("no drift", "--check").seesNo("CHANGED BY SOMEONE")
		w.tamper()
		u.press("d").sees("CHANGED BY SOMEONE 2", "+ in tcp 22 from EVERYONE").on("CatalogFirewall").picture("resources-drift", wide).size(120, 40)
		u.on("Reserve").sees("600", "→ trial", "TOKEN", "1 unverified").seesNo("hunter2")
		u.press("enter").sees("hunter2").press("esc")

		w.fault(awssim.Denied, "DescribeTable", 100)
		u.press("d").sees("COULD NOT BE READ 2")
	})
}

func TestDriftShowsTheOldAndTheNewValue(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 14))
		w.retention("/shop/pay", 7)
		w.open("").press(":").enters("drift").sees("PayLogs", "14 → 7").sent()
	})
}

func TestUnfinishedResourcesStandOnTop(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		w.open("").press("i").sees("UNFINISHED 4", "OrdersRole").press("d").sees("UNFINISHED 4").sent()
	})
}
