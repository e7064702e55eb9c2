package tui

import (
	"testing"
	"time"

	"reclaim/providers/awssim"
)

func TestARollbackCreatesADeletedResourceAgain(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseInBoth(logs("apiOne", 7))
		w.openApp().on("apiTwo").press("space D Y").typesWord().finish()
		time.Sleep(time.Hour)
		groups := len(w.cloud.State().LogGroups)
		w.open("").press("Z").on("apiTwo").sees("created again").press("D Y").finish().seesNo("in part")
		if now := len(w.cloud.State().LogGroups); now != groups+1 || w.hasNewRole() {
			w.Errorf("%d log groups, want the deleted one back beside %d others, and the earlier roles", now, groups)
		}
	})
}

// S90
func TestAQueueComesBackOnlyOnceItsNameIsTyped(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", "Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: jobs}}", role("Pay", "Description: !Ref Jobs"))
		time.Sleep(time.Hour)
		w.deploy("shop.yaml", role("Pay", "Description: none"))
		time.Sleep(time.Hour)
		u := w.open("").press("Z").on("Jobs").press("space").sees("comes back empty").picture("rollback-comes-back-empty")
		u.press("D Y").typesWord().finish().sees("rolled back").seesNo("in part")
	})
}

func TestHomeSaysThatARollbackIsUnderWay(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseChain()
		w.deployWithYes()
		time.Sleep(time.Hour)
		w.slow(20*time.Second, "UpdateRole", "UpdateRole")
		u := w.open("").press("Z").press("D Y").press("esc").wait(25 * time.Second)
		u.sees("reclaim.yaml rolling back").seesNo("in part").saveInColour("home-rolling-back")
		u.finish().wait(time.Minute).seesNo("rolling back")
	})
}

func TestARollbackCallsTheReplacementNew(t *testing.T) {
	queue := func(name string) string {
		return "Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: " + name + "}}"
	}
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", queue("first"), role("Pay", "Description: !Ref Jobs"))
		time.Sleep(time.Hour)
		w.fault(awssim.Denied, "UpdateRole", 1)
		w.deploy("shop.yaml", queue("second"), role("Pay", "Description: !Ref Jobs"))
		time.Sleep(time.Hour)
		w.open("shop.yaml").sees("- first", "was Jobs")
		u := w.open("").press("Z").sees("- second", "it was Jobs").seesNo("- Jobs").picture("rollback-replaced")
		u.press("D Y").finish().seesNo("(old)")
		u.press("esc Z").sees("- second", "it was Jobs").seesNo("- Jobs")
	})
}
