package tui

import (
	"testing"
	"time"

	"reclaim/providers/awssim"
)

func TestEIsOfferedOnceOnlyOneStackIsLeftToRestore(t *testing.T) {
	for name, reach := range map[string]func(*user){
		"on the result":      func(u *user) { u.on("dataRole").picture("rollback-blocked") },
		"in the next review": func(u *user) { u.press("esc Z").sees("planned just now") },
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.releaseInBoth(logs("apiOne", 7))
				w.openApp().on("apiTwo").press("space").enters("/shop/apitwo").press("D Y").finish()
				time.Sleep(time.Hour)
				groups := len(w.cloud.State().LogGroups)
				u := w.open("").size(200, 40).press("Z").on("apiTwo").seesNo(asOfWord)
				reach(u.press("D Y").finish().seesNo("To create a deleted resource again"))
				u.press("E").press("D Y").finish()
				if now := len(w.cloud.State().LogGroups); now != groups+1 {
					w.Errorf("%d log groups, want the deleted one back beside %d others", now, groups)
				}
			})
		})
	}
}

func TestEIsNotOfferedWhileAnotherStackHasTheRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseInBoth(logs("apiOne", 7))
		w.openApp().on("apiTwo").press("space").enters("/shop/apitwo").press("D Y").finish()
		time.Sleep(time.Hour)
		w.cloud.AddFault(awssim.Fault{Operation: "UpdateRole", Target: "shop-data", Kind: awssim.Denied, Times: -1})
		w.open("").size(200, 40).press("Z").press("D Y").finish().sees("failed").seesNo(asOfWord)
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
		w.open("shop.yaml").sees("Jobs (old)")
		u := w.open("").press("Z").sees("Jobs (new)").seesNo("(old)").picture("rollback-replaced")
		u.press("D Y").finish().seesNo("(old)")
		u.press("esc Z").sees("Jobs (new)").seesNo("(old)")
	})
}
