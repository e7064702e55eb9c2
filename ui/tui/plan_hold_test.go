package tui

import (
	"testing"
	"time"
)

func TestDeployingARevertWithoutChangesEndsTheHold(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7))
		w.deploy("shop.yaml", logs("Audit", 14))
		w.open("").press("Z").settle().on("Audit").press("space D Y").typesWord().finish()

		w.write("shop.yaml", logs("Audit", 7))
		w.open("shop.yaml").sees("Nothing to change: D ends the hold").press("D").sees("End the hold of shop?").press("Y").finish()
		w.write("shop.yaml", logs("Audit", 30))
		w.open("shop.yaml").sees("1 of 1 ticked").seesNo("HELD")
	})
}

func TestOneTickApprovesAllThatARollbackHolds(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Audit", 7), logs("Trail", 7), logs("Other", 7))
		w.deploy("shop.yaml", logs("Audit", 14), logs("Trail", 14), logs("Other", 7))
		u := w.open("").press("Z").settle()
		u.on("Audit").press("space").on("Trail").press("space D Y").typesWord().finish()

		w.write("shop.yaml", logs("Audit", 14), logs("Trail", 14), logs("Other", 30))
		u = w.open("shop.yaml").sees("HELD AFTER A ROLLBACK", "1 of 3 ticked").on("Audit").sees("rolled it back").picture("plan-held")
		u.press("space").sees("3 of 3 ticked").on("Trail").press("space").sees("1 of 3 ticked")
		u.on("Trail").press("space D Y").finish()
		w.write("shop.yaml", logs("Audit", 30), logs("Trail", 14), logs("Other", 30))
		w.open("shop.yaml").sees("1 of 1 ticked").seesNo("HELD")
	})
}

// The run confirms the rollback's delete of Hook, and so has a journal entry for a create that it never began.
func TestAHeldCreateIsNotUncertain(t *testing.T) {
	inWorld(t, func(w *world) {
		const hook = `Hook: {Type: AWS::SNS::Topic, DependsOn: Audit}`
		w.deploy("shop.yaml", logs("Audit", 7), logs("Other", 7))
		w.write("shop.yaml", logs("Audit", 14), hook, logs("Other", 7))
		w.open("shop.yaml").press("D Y").finish() // The rollback follows before a read can prove a delete.
		w.open("").press("Z").settle().on("Audit").press("space").sees("2 of 2 ticked").press("D Y").typesWord().finish()
		time.Sleep(time.Hour)

		const waiting = `News: {Type: AWS::SNS::Topic, DependsOn: Hook}`
		w.write("shop.yaml", logs("Audit", 14), hook, waiting, logs("Other", 30))
		w.open("shop.yaml").press("D Y").finish().on("Hook").sees("not ticked").seesNo("uncertain", "may have been")
	})
}

func TestAnEditThatWaitsForAHoldDoesNotAskForItsTick(t *testing.T) {
	inWorld(t, func(w *world) {
		reader := func(value string) string {
			return `Hook: {Type: AWS::SSM::Parameter, DependsOn: Audit, Properties: {Type: String, Value: ` + value + `}}`
		}
		w.deploy("shop.yaml", logs("Audit", 7), reader("one"))
		w.deploy("shop.yaml", logs("Audit", 14), reader("one"))
		w.open("").press("Z").settle().on("Audit").press("space D Y").typesWord().finish()

		w.write("shop.yaml", logs("Audit", 14), reader("two"))
		w.open("shop.yaml").press("D").sees("Hook waits for Audit, which is held").seesNo("Tick that too")
	})
}

func TestTheFirstScreenShowsAHoldOutsideGitUntilItEnds(t *testing.T) {
	inWorld(t, func(w *world) {
		const hook, result = `Hook: {Type: AWS::SNS::Topic}`, "Later deploys hold the release"
		w.deploy("shop.yaml", logs("Audit", 7), logs("Other", 7))
		w.deploy("shop.yaml", logs("Audit", 14), hook, logs("Other", 7))
		u := w.open("").seesNo("held").press("Z").settle().on("Audit").press("space D Y").typesWord().finish().sees(result)
		u.press("esc").wait(longestPause).sees("1 release held", "What was rolled back is held")

		w.write("shop.yaml", logs("Audit", 14), hook, logs("Other", 30))
		w.open("shop.yaml").press("D Y").finish().seesNo(result)
		w.open("").sees("1 release held", "What was rolled back is held")

		w.open("shop.yaml").on("Audit").press("space D Y").finish()
		w.open("").seesNo("held")
	})
}

func TestATickApprovesOneOfTwoHeldReleases(t *testing.T) {
	inWorld(t, func(w *world) {
		app := func(first, second string) []string {
			return []string{role("Pay", "Description: "+first), role("Mail", "Description: "+first), role("Web", "Description: "+second)}
		}
		w.deploy("shop.yaml", app("good", "good")...)
		w.deploy("shop.yaml", app("bad", "good")...)
		w.open("").press("Z").settle().press("D Y").finish()
		time.Sleep(time.Hour)
		w.write("shop.yaml", app("bad", "bad")...)
		w.open("shop.yaml").sees("space ticks them all").press("D Y").finish().press("Z").settle().press("D Y").finish()
		time.Sleep(time.Hour)
		w.open("").sees("2 releases held")

		u := w.open("shop.yaml").sees("space ticks one release", "0 of 3 ticked").seesNo("them all")
		u.on("PayRole").press("space").sees("2 of 3 ticked", "[ ] ~ WebRole").press("D Y").sent("UpdateRole", "UpdateRole")
		w.open("").sees("1 release held")
		w.open("shop.yaml").sees("space ticks them all", "0 of 1 ticked", "[ ] ~ WebRole")
	})
}
