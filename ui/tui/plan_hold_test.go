package tui

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
)

// heldRun returns the run of the newest held release of a stack.
func (w *world) heldRun(stack string) string {
	w.Helper()
	holds := w.statusOf(stack).Holds
	if len(holds) == 0 {
		w.Fatalf("%s has no hold", stack)
	}
	return holds[len(holds)-1].Release
}

// rollBackAudit rolls back a release that has changed the log group Audit, but not Other.
func (w *world) rollBackAudit() {
	w.deploy("shop.yaml", logs("Audit", 7), logs("Other", 7))
	w.deploy("shop.yaml", logs("Audit", 14), logs("Other", 7))
	w.open("").press("Z").settle().on("Audit").press("space D Y").typesWord().finish()
}

func TestBothAnswersDuringAHoldNeedAWord(t *testing.T) {
	inWorld(t, func(w *world) {
		w.rollBackAudit()

		w.write("shop.yaml", logs("Audit", 14), logs("Other", 30))
		u := w.open("shop.yaml").sees("Deploys are held", "0 of 2 ticked", "rolled it back", "differ from the held release in Other")
		u.picture("plan-held").on("Other").seesNo("You have unticked").press("space").refused("D").sees("only a whole commit").sent()

		w.write("shop.yaml", logs("Audit", 30), logs("Other", 7))
		u = w.open("shop.yaml").press("A D Y").sees("type rolled-back").sent()
		u.enters("rolled-back").finish().sees("The hold stays")
		w.wantRetention("/shop/audit", 30)

		w.write("shop.yaml", logs("Audit", 60), logs("Other", 7))
		u = w.open("shop.yaml").press("A D").picture("confirm-held").press("E").sees("End the hold of shop?")
		u.enters("shop").sees("not the word fixed").press("esc").sent()
		u.press("D E").enters("fixed").sent("PutRetentionPolicy").sees("The hold has ended")

		w.write("shop.yaml", logs("Audit", 90), logs("Other", 7))
		w.open("shop.yaml").sees("1 of 1 ticked").seesNo("held").press("D").sees("Y Deploy ]")
	})
}

func TestARevertOutsideGitEndsTheHoldWithoutSendingAnything(t *testing.T) {
	inWorld(t, func(w *world) {
		w.rollBackAudit()
		w.write("shop.yaml", logs("Audit", 7), logs("Other", 7))
		u := w.open("shop.yaml").sees("your files match what is live").press("D").sees("End the hold of shop?").refused("Y")
		u.press("E").enters("fixed").sent().sees("The hold has ended")
		w.open("").seesNo("held")
	})
}

func TestADuringAHoldTicksNoLossOfData(t *testing.T) {
	inWorld(t, func(w *world) {
		w.rollBackAudit()
		w.write("shop.yaml", logs("Audit", 30))
		u := w.open("shop.yaml").press("A").sees("1 of 2 ticked")
		u.press("D E").enters("fixed").sent("PutRetentionPolicy").sees("The hold has ended")
	})
}

func TestARevertInGitEndsTheHoldAndAnOlderCheckoutIsRefused(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		git := func(args ...string) { testtool.GitAt(w, time.Now(), ".", args...) }
		release := func(days int) {
			w.write("shop.yaml", logs("Audit", days))
			git("add", "shop.yaml")
			git("commit", "--message", "Keep the audit log")
			w.deployCommand(command.PlanOf("shop.yaml", ""))
		}
		git("init")
		release(7)
		release(14)
		w.open("").press("Z").settle().on("Audit").press("space D Y").typesWord().finish()
		w.open("").sees("held Keep the audit log")

		git("revert", "--no-edit", "HEAD")
		w.open("shop.yaml").sees("Nothing to change: D ends the hold").press("D").sees("End the hold of shop?").press("Y").finish()
		git("checkout", "HEAD~")
		w.open("shop.yaml").on("Audit").sees("lacks the fix").press("space").refused("D").sent()
	})
}

func TestOneTickIsOneRowDuringAHold(t *testing.T) {
	inWorld(t, func(w *world) {
		app := func(description string) []string {
			return []string{role("Pay", "Description: "+description), role("Mail", "Description: "+description),
				role("Web", "Description: "+description), role("Own", "Description: own "+description)}
		}
		w.deploy("shop.yaml", app("good")...)
		w.deploy("shop.yaml", app("bad")...)
		w.open("").press("Z").settle().press("D Y").finish()

		u := w.open("shop.yaml").on("OwnRole").press("space").sees("1 of 2 ticked")
		u.on("3 roles").press("space D").seesOnce("3 roles", "OwnRole")
	})
}

func TestAnEditWaitsForAHeldValueThatItNeeds(t *testing.T) {
	inWorld(t, func(w *world) {
		app := func(mode, title string) []string {
			return []string{`Mode: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: ` + mode + `}}`,
				`Copy: {Type: AWS::SNS::Topic, Properties: {DisplayName: !Sub "` + title + ` ${Mode.Value}"}}`,
				`Hook: {Type: AWS::SNS::Topic, Properties: {DisplayName: !Sub "` + title + ` ${Mode}"}}`}
		}
		w.deploy("shop.yaml", app("good", "one")...)
		w.deploy("shop.yaml", app("bad", "one")...)
		w.open("").press("Z").settle().press("D Y").finish()

		w.write("shop.yaml", app("bad", "two")...)
		u := w.open("shop.yaml").on("Copy").press("space D").sees("Copy waits for Mode, which is held").seesNo("Tick that too")
		u.on("Hook").press("space").refused("D").sent()
	})
}

func TestTheFirstScreenSaysWhoRolledBackAndWhy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "Description: good"))
		w.deploy("shop.yaml", role("Pay", "Description: bad"))
		u := w.open("").seesNo("held").press("Z").settle().press("D W").enters("checkout returns 500").sent("UpdateRole")
		u.sees("Deploys now stop").press("esc").wait(longestPause)
		u.sees("1 release held", "dev rolled it back", ": checkout returns 500")
	})
}

func TestATypedRunEndsOneOfTwoHolds(t *testing.T) {
	inWorld(t, func(w *world) {
		app := func(first, second string) []string {
			return []string{role("Pay", "Description: "+first), role("Web", "Description: "+second)}
		}
		w.deploy("shop.yaml", app("good", "good")...)
		w.deploy("shop.yaml", app("bad", "good")...)
		w.open("").press("Z").settle().press("D Y").finish()
		first := w.heldRun("shop")
		time.Sleep(time.Hour)
		w.write("shop.yaml", app("good", "bad")...)
		w.open("shop.yaml").on("WebRole").press("space D Y").enters("rolled-back").finish().press("Z").settle().press("D Y").finish()
		time.Sleep(time.Hour)
		w.open("").sees("2 releases held")

		w.write("shop.yaml", app("fixed", "good")...)
		u := w.open("shop.yaml").on("PayRole").press("space D E").seesNo("type e-")
		u.enters(first).sent("UpdateRole").sees("Not every hold has ended")
		w.open("").sees("1 release held").seesNo(first)
	})
}

func TestAHoldOfSeveralStacks(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		edit := func(data, api, web string) {
			w.chain(map[string][]string{"data": {role("Data", "Description: "+data)}, "api": {role("Api", "Description: "+api)},
				"web": {role("Web", "Description: "+web)}})
		}
		edit("good", "good", "one")
		w.deployWithYes()
		edit("bad", "worse", "one")
		w.openApp().press("D Y").finish().press("Z").settle().press("D Y").finish()

		edit("bad", "worse", "two")
		u := w.openApp().sees("0 of 3 ticked").on("WebRole").press("space D").seesOnce("rolled it back")
		u.press("Y").enters("rolled-back").sent("UpdateRole").sees("The hold stays")

		edit("fixed", "good", "two") // Only data has a row, but the hold ends in api too.
		w.openApp().on("DataRole").press("space D E").seesNo("hold of data?").enters("fixed").sent("UpdateRole").sees("The hold has ended")
		if holds := w.statusOf("api").Holds; len(holds) > 0 {
			w.Errorf("api has the holds %+v", holds)
		}
	})
}
