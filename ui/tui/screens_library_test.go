package tui

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/library"
	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// These pictures come from the CDK app in testdata/library. Those in screens_test.go show states that take a stack of their own.

func TestScreensOfAFirstPlan(t *testing.T) {
	inWorld(t, func(w *world) {
		library.Bootstrap(w, w.cloud)
		w.release(library.First)
		w.openLibrary().picture("plan-first", wide)
	})
}

func TestScreensOfARelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.release(library.Mixed)
		u := w.openLibrary().picture("plan", tiny, wide)
		u.press("?").picture("help").press("esc :").types("cat").picture("commands").press("esc")
		u.on("Waitlist").press("y").picture("copy").press("esc")
		u.on("ChargeFine's policy").press("enter").picture("plan-policy").press("esc")
		u.on("Catalog").press("space").sees("[x] +- Catalog").press("D Y").types("Lib").picture("plan-typed", tiny).press("esc esc")
		u.press("D").picture("deploy-question", tiny)
	})
}

func TestScreensOfAKilledRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crashLibrary()
		u := w.open("").sees("Overdue/Role").press("enter").picture("recovery-app").sees("Search/Logs", "▸ 26 more")
		u.press("y").sees("logical ID")
	})
}

func TestScreensOfAWholeApp(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.release(library.NewRoute)
		u := w.openWith(new(command.PlanOf(library.Assembly, ""))).picture("whole-plan", wide).sees("Library, Reports plan", "Library POST /renewals")
		const size = "3 edits"
		u.sees("Plan: "+size).press("D").picture("whole-question", wide).sees("Deploy Library, Reports?", size)
		w.slow(20*time.Second, "AddPermission")
		u.press("Y").wait(10*time.Second).picture("whole-run", wide)
		u.finish().picture("whole-done", wide).sees("Reports run deployed: 3 of " + size)
	})
}

func TestScreensOfWhatAReleaseLeaves(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.deployRelease(library.NewImage)
		w.release(library.NewKey)
		u := w.openLibrary().on("Loans").press("space")
		u.press("D").sees("2 edits")
		w.slow(20*time.Second, "CreateTable")
		w.fault(awssim.Denied, "DeleteTable", 1)
		u.press("Y").typesWord().wait(5*time.Second).picture("release-run", wide).sees("1 of 2 edits")
		u.finish().picture("release-done", wide).sees("live, clean-up failed").seesNo("table Library-Loans")
		w.open("").press("up h").picture("release-history", wide)
		w.open("").press("o").picture("release-orphans", wide).sees("Loans")
	})
}
