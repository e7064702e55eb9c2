package tui

import (
	"context"
	"testing"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
)

func TestAFailedDestroyNeedsYouAlthoughARowWasLeftOut(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", api("Api", origin), logs("PayLogs", 7))
		w.fault(awssim.NotExecutedUnanswered, "DeleteApi", -1)
		u := w.open("").press("X").on("PayLogs").press("space D Y").enters("shop").finish().seesNo("deploy")
		u.press("esc").sees("1 needs you", "destroy failed").seesNo("blocked").press("enter D").sees("Destroy: 2")
	})
}

func TestAKilledDestroyNamesItsDeleteAndIsResumed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", api("Api", origin))
		a := w.as("ci")
		c, err := rig.PlanDestroy(w.Context(), a, w.open("").m.home.subject())
		w.must(err)
		w.killRun(func(ctx context.Context) func() { return w.apply(ctx, a, c) }, "DeleteApi")
		time.Sleep(time.Hour)
		u := w.open("").size(200, 50).press("enter").sees("Api", "--yes --scope").press("D Y").finish()
		u.press("esc").sees("1 needs you", "destroy interrupted")
		u.press("enter").sees(">✓ - Api api deleted", "P continue plans the rest of the destroy").refused("Z").press("P").sees("Destroy: 1")
	})
}

func TestAPartialRollbackCanBeResumed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", api("Api", origin), role("Pay", "")+"\nOutputs: {Payer: {Value: !GetAtt PayRole.Arn}}")
		w.open("").press("h Z").on("PayRole").press("space D Y").sent("DeleteRole")
		u := w.open("").size(120, 40).sees("rollback left 1", "BEFORE THE ROLLBACK").seesNo("1 needs you", ">~")
		u.press("enter").sees("Roll back: 1").press("esc P").sees("Plan: 1")
		u.press("esc h Z space D Y").sent("DeleteApi")
	})
}

func TestHistoryTellsLeftOutFromBlocked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", api("Api", origin), role("Pay", "Description: !Ref Api"), logs("PayLogs", 7))
		w.open("shop.yaml").on("Api").press("space D Y").finish().press("h").sees("1 left out").seesNo("blocked")
		w.byHand("CreateLogGroup", named("/shop/audit"), auditTeam)
		w.write("shop.yaml", role("Cart", ""), logs("AuditLogs", 7))
		w.open("shop.yaml").press("D Y").finish().press("h").sees("partly blocked", "1 blocked")
	})
}

func TestOrphansNameTheirStackAndACommandThatNeedsNoTerminal(t *testing.T) {
	inWorld(t, func(w *world) {
		for _, file := range []string{"one.yaml", "two.yaml"} {
			w.deploy(file, api("Api", origin))
			w.deployCreates(file, logs(file[:3], 7))
		}
		w.open("").size(200, 50).press("o").sees("[ ] one Api", "[ ] two Api").press("<delete> D").sees("--yes", "--scope", "--allow-delete Api")
	})
}

func TestTheNoteOfADeletedResourceSaysSo(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", api("Api", origin))
		w.kill("shop.yaml", "CreateApi")
		w.open("").press("enter D Y").finish()
		w.open("").press("X D Y").enters("shop").sent("DeleteApi")
		a := w.as("dev")
		a.VisibilityDelay = time.Hour
		tombstones, err := a.Repair.OrphansOfStage(w.Context(), "", repair.CheckAll)
		w.must(err)
		for _, seen := range []*recovery.OrphanCheck{nil, &tombstones[0].Seen} {
			if got := describe.Orphan(&tombstones[0].Orphan, seen); got.Row != "deleted" || testtool.Says(got.Full, words.OrphanEarly.With()) {
				t.Error(got)
			}
		}
	})
}
