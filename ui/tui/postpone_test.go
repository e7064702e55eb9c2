package tui

import (
	"slices"
	"testing"
	"time"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
)

const slowCheck = 20 * time.Second

// during presses keys without waiting for the read that is under way, and fails if none is.
func (u *user) during(keys ...string) *user {
	u.Helper()
	for _, name := range keys {
		if !slices.ContainsFunc(u.m.screens, func(s screen) bool { return s.base().busy != "" }) {
			u.Fatalf("nothing is being read before %s:\n%s", name, u.screen())
		}
		u.send(keyPress(name))
		u.catchUp()
	}
	return u
}

// begins presses a key whose read takes a while, because one call is slow.
func (u *user) begins(key, slowCall string) *user {
	u.slow(slowCheck, slowCall)
	u.send(keyPress(key))
	return u.wait(time.Second)
}

func (w *world) callsOf(operation string) int {
	return len(lists.Filter(w.cloud.Log(), func(r awssim.Request) bool { return r.Operation == operation }))
}

func TestAKeyThatOpensAPlanTakesEffectWhenTheCheckEnds(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.killBeforeCreate()
		for key, want := range map[string]string{"P": "Recover, then plan the rest", "Z": "Unlock, then plan the rollback", "D": "Recover shop?"} {
			w.open("").begins("enter", "GetRole").during(key).sees(key + " then takes effect").asked(false).settle().asked(true).sees(want).sent()

			u := w.open("") // The release is not read yet either.
			u.send(keyPress("enter"))
			u.send(keyPress(key))
			u.settle().asked(true).sees(want).sent()
		}
	})
}

func TestAKeyThatWaitsConfirmsNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killBeforeCreate()
		w.open("").begins("enter", "GetRole").during("P", "Y", "D", "P").settle().asked(true).sent()
	})
}

func TestAKeyThatWaitsLapsesIfTheUserMovesOn(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killBeforeCreate()
		w.open("").begins("enter", "GetRole").during("P", "?", "esc").settle().asked(false)
		w.open("").begins("enter", "GetRole").during("P", "/").settle().sees("find:").seesNo("find: P").press("esc r").asked(false)
	})
	inWorld(t, func(w *world) {
		w.orphans()
		w.open("").begins("o", "GetApi").during("space", "down").settle().seesNo("[x]")
	})
}

func TestAKeyThatWaitsIsRefusedIfTheCheckFails(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killBeforeCreate()
		u := w.open("")
		w.cloud.AddFault(awssim.Fault{Operation: "GetCallerIdentity", Kind: awssim.Denied, Times: -1})
		u.send(keyPress("enter"))
		u.send(keyPress("P"))
		u.settle().asked(false).sees("AWS was not checked").sent()
	})
}

func TestKeysThatAreTypedAheadOfTheFirstCheckOfOrphansKeepTheirOrder(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("pr.yaml", logs("Logs", 7), with("DependsOn: Logs", role("Pay", "")))
		w.kill("pr.yaml", "CreateRole")
		time.Sleep(time.Hour)
		w.open("").begins("o", "GetRole").during("A", "D").settle().asked(true).sees("Clean up 1 stack?").sent()
		w.open("").begins("o", "GetRole").during("down", "enter").settle().sees(">○ reclaim it")
	})
}

func TestTheOrphansAreCheckedOnceAfterADeploy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.orphans()
		w.write("shop.yaml", role("Pay", ""))
		w.slow(5*time.Second, "CreateRole")
		u := w.open("shop.yaml").press("D Y")
		before := w.callsOf("DescribeTable")
		w.open("").press("o")
		once := w.callsOf("DescribeTable") - before

		for len(u.m.runs) > 0 { // The key follows the run's end before the first screen has read of it.
			u.send(<-u.messages)
		}
		before = w.callsOf("DescribeTable")
		u.press("o").wait(time.Minute).sees("Sessions")
		if got := w.callsOf("DescribeTable") - before; got != once || once == 0 {
			w.Errorf("the table was read %d times, and one check reads it %d times", got, once)
		}
	})
}

func TestAnAnswerStandsThroughARepeatedCheck(t *testing.T) {
	inWorld(t, func(w *world) {
		w.orphans()
		u := w.open("").press("o").begins("r", "GetApi").during("space").sees("[x] api OldApi")
		u.on("LoginLogs").during("enter", "up").settle().wait(slowCheck).sees(">○ forget it")
		u.press("enter D").sees("DELETES 1", "FORGETS 1").press("Y").sent("DeleteApi")
	})
}

// S17
func TestAnAnswerThatIsGivenDuringACheckIsVoidIfTheEvidenceChanges(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").press("enter")
		w.copyAPI("OrdersApi")
		u.begins("r", "GetRole").during("enter", "enter").sees("✓ reclaim the first").settle().sees("answer again: OrdersApi", "which is yours?")

		w.copyAPI("OrdersApi")
		u.begins("r", "GetRole").during("enter").wait(2*slowCheck).sees("4 match", "enter answer…")
	})
}

// S17, S25
func TestATypedNameCountsOnlyForTheEvidenceThatAskedForIt(t *testing.T) {
	for _, isReplaced := range []bool{false, true} {
		inWorld(t, func(w *world) {
			w.crash()
			time.Sleep(time.Hour)
			u := w.open("").press("enter").on("TrailLogs")
			if isReplaced {
				w.byHand("DeleteLogGroup", named("/shop/trail"), nil)
				w.byHand("CreateLogGroup", named("/shop/trail"), map[string]string{"team": "billing"})
			}
			u.begins("r", "GetRole").chooseFirst("take it over", func(c choice) bool { return c.purpose == describe.ToTakeOver })
			u.wait(2*slowCheck).enters("/shop/trail").expect(!isReplaced, []string{"✓ take it over"})
		})
	}
}

func TestTicksWaitWhileACleanUpIsPlanned(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("pr.yaml", logs("Logs", 7), with("DependsOn: Logs", role("Pay", "")))
		w.kill("pr.yaml", "CreateRole")
		time.Sleep(time.Hour)
		u := w.open("").press("o A").begins("D", "GetRole").during("space").settle()
		u.asked(true).press("esc").sees("[x] pr")
	})
}
