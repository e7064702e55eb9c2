package tui

import (
	"strings"
	"testing"
	"time"
)

func TestADeleteIsInThePresentTenseUntilItIsDone(t *testing.T) {
	inWorld(t, func(w *world) {
		const planned = "deletes the log group"
		w.small()
		w.slow(10*time.Second, "DeleteLogGroup")
		u := w.open("shop.yaml").sees(planned, "deletes the role").seesNo("deleted", "lost")
		u.on("MailRole").press("space").on("MailLogs").press("space")
		u.press("D").sees(planned).press("Y").typesWord().wait(time.Second).sees(planned).seesNo("events lost")
		u.finish().sees("log group deleted: all log events lost", "role deleted")
	})
}

func TestAReplacedTableIsNotCalledLostBeforeItsDelete(t *testing.T) {
	inWorld(t, func(w *world) {
		w.replaceSessions()
		w.slow(20*time.Second, retention)
		u := w.open("shop.yaml").on("Sessions").press("space D Y").typesWord().wait(10 * time.Second)
		u.sees("✓ +- Sessions replaces the table").seesNo("items lost").finish().sees("table replaced, all items lost")
	})
}

func TestAnEmptyStackCountsWhatItRetained(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", with(retain, logs("Audit", 7)), role("Pay", ""))
		w.deploy("shop.yaml", with("Condition: Never", role("Pay", ""))+"\nConditions: {Never: !Equals [a, b]}")
		w.open("").sees("empty, 1 retained in AWS").picture("stacks-empty")
	})
}

func TestOrphansThatAreInUseOrWereRejectedNeedNobody(t *testing.T) {
	inWorld(t, func(w *world) {
		reader := role("Pay", "Description: !Ref Sessions")
		w.deploy("shop.yaml", unnamedTable("Sessions", "id"), reader)
		w.deployDenied("CreateLogGroup", unnamedTable("Sessions", "token"),
			with("DependsOn: Sessions", logs("Audit", 7)), with("DependsOn: Audit", reader))
		u := w.open("").press("o").sees("NOTHING TO DO 2", "still used by PayRole", "Audit").seesNo("need you", "needs you")
		u.picture("orphans-nothing-to-do")
	})
}

func TestAnEmptyListOfOrphansPointsToWhatARollbackLeft(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7))
		w.deployDenied(retention, strings.Replace(logs("Audit", 7), "/audit", "/trail", 1))
		w.open("").press("Z").settle().press("D Y").finish()
		w.open("").press("o").sees("No orphans", "reclaim status shop").picture("orphans-after-rollback")
	})
}
