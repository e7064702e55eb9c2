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
