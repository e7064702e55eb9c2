package tui

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// commitLinks commits an app of two functions and an alarm.
func (w *world) commitLinks(subject, code string, memory int) {
	w.write("links.yaml", role("Shorten", ""), role("Resolve", ""), function("Shorten", memory, code), function("Resolve", memory, "pass"),
		alarm("ShortenErrors", ""))
	w.commitAs(subject)
}

// goodLinks lets a pipeline deploy the good release, and then commits the bad one.
func (w *world) goodLinks() {
	testtool.Git(w, ".", "init", "--initial-branch", "main")
	w.put(".gitignore", ".reclaim\n.cache\n")
	w.commitLinks("Give Shorten more memory", "wait(5)", 512)
	w.deployCommand(command.PlanOf("links.yaml", ""))
	time.Sleep(2 * time.Hour)
	w.commitLinks("Fail fast on slow lookups", "wait(2)", 128)
}

// badLinks lets the pipeline deploy both releases.
func (w *world) badLinks() {
	w.goodLinks()
	w.deployCommand(command.PlanOf("links.yaml", ""))
}

func TestAnIncidentFromTheAlarmToTheFix(t *testing.T) {
	inWorld(t, func(w *world) {
		w.goodLinks()
		u := w.open("links.yaml").press("D Y").finish().seesNo("ALARM")
		w.fire("shortenerrors")
		u.wait(2*time.Minute).sees("ALARM ShortenErrors fires", "Press Z to plan the rollback").picture("incident-alarm")

		u.press("Z").settle().sees("undoes Fail fast on slow lookups", "back to Give Shorten more memory").picture("incident-rollback")
		u.press("D").sees("undoes Fail fast", "back to Give Shorten").press("W").enters("lookups time out").finish().wait(2 * time.Minute)
		u.sees("The earlier code is live again", "live Give Shorten more memory", "held Fail fast on slow lookups", "ShortenErrors still fires",
			"then press P").picture("incident-result")

		u.press("esc").wait(longestPause).sees(`held: "Fail fast on slow lookups"`).seesNo("Z roll back").picture("incident-held")
		u.press("Z").settle().sees(`Already rolled back to "Give Shorten more memory". h lists releases.`)
		u.press("h").sees(`back to "Give Shorten more memory"`, "slow lookups rolled back, held", "more memory live")
		u.wait(noticeTime).picture("incident-history")

		w.setAlarm("shortenerrors", "OK", "quiet")
		w.commitLinks("Allow four seconds for lookups", "wait(4)", 256)
		u.press("esc P").settle().sees("0 of 2 ticked", "lookups time out", "your files Allow four seconds", "press A").picture("incident-fix")
		u.press("A").sees("2 of 2 ticked", "Press D, then E").press("D").picture("incident-confirmation")
		u.press("E").sees(`fix or revert "Fail fast on slow lookups"?`, "type fixed").picture("incident-word")
		u.enters("fixed").finish().sees("The hold has ended")
	})
}

func TestFilesWithoutAFixNeedTheRunToEndTheHold(t *testing.T) {
	inWorld(t, func(w *world) {
		w.badLinks()
		w.open("").press("Z").settle().press("D Y").finish()
		u := w.open("links.yaml").sees("would send the held release again").picture("incident-no-fix")
		u.press("D Y").sent() // Habit sends nothing.
		u.press("A D Y enter").sees("type rolled-back").sent()
		u.press("esc E").enters("fixed").sees("not the run of a held release").sent()
		u.press("esc D E").enters(w.heldRun("links")).finish().sees("The hold has ended")
	})
}

func TestAResultSaysFirstThatTheEarlierCodeIsNotBack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.badLinks()
		u := w.open("").press("Z").settle().on("ShortenFn").press("space D Y").finish()
		u.sees("✗ The earlier code is NOT live in ShortenFn").seesNo("live again").picture("incident-code-left")
		u.sees("Press Z").press("Z").settle().press("space D Y").finish().sees("The earlier code is live again")
	})
}

func TestARollbackWhoseCodeIsRefusedSaysThatTheBadCodeIsLive(t *testing.T) {
	inWorld(t, func(w *world) {
		w.badLinks()
		w.fault(awssim.Denied, "UpdateFunctionCode", -1)
		u := w.open("").press("Z").settle().press("D Y").finish().wait(time.Minute)
		u.picture("incident-code-refused").sees("The earlier code is NOT live in ShortenFn").seesNo("live again")
	})
}

func TestTwoHeldReleasesEachHaveTheirName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.badLinks()
		w.open("").press("Z").settle().press("D W").enters("lookups time out").finish()
		first := w.heldRun("links")
		time.Sleep(time.Hour)
		w.commitLinks("Skip the cache", "skip()", 1024)
		w.open("links.yaml").press("A D Y").enters("rolled-back").finish().press("Z").settle().press("D W").enters("too slow").finish()
		time.Sleep(time.Hour)
		w.open("").sees("2 releases held").picture("holds-list")

		w.commitLinks("Allow four seconds for lookups", "wait(4)", 256)
		u := w.open("links.yaml").sees("held Fail fast", "held Skip the cache").picture("holds-plan")
		u.press("A D E").seesNo("type fixed").picture("holds-word").enters(first).finish().wait(longestPause)
		u.sees("Not every hold has ended", "held Skip the cache").seesNo("held Fail fast").picture("holds-result")
	})
}

func TestTheRollbackOfOneStageLeavesTheOtherStagesReleaseAlone(t *testing.T) {
	inWorld(t, func(w *world) {
		w.stagedApp()
		w.deployStages()
		w.setDelay("ApiA", 2)
		w.commitAs("api: coupons")
		w.deployStages("Prod")
		w.setDelay("DataA", 3)
		w.commitAs("data: refunds")
		w.deployStages("Dev")

		u := w.open("").on("Prod").press("Z").settle().sees("undoes api: coupons", "back to open the shop").press("D Y").finish()
		u.sees("live open the shop", "held api: coupons").picture("stage-rolled-back")
		u.press("esc").askGit().sees(`held: "api: coupons"`).picture("stage-held")
		w.hasDelays("Prod", "1 1 1 1")
		w.hasDelays("Dev", "2 1 3 1")
		u.on("cdk.json").press("h").picture("stage-history").sees("data: refunds live in Dev", "api: coupons rolled back, held").
			seesNo("live in Dev, rolled back")
	})
}
