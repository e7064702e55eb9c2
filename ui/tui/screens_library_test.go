package tui

import (
	"testing"

	"reclaim/engine/enginetest/library"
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
		u.on("ChargeFine/ServiceRole/DefaultPolicy").press("enter").picture("plan-policy").press("esc")
		u.on("Catalog").press("space").types("Cata").picture("plan-typed", tiny).enters("log").sees("[x] +- Catalog")
		u.press("D").picture("deploy-question", tiny)
	})
}

func TestScreensOfAKilledRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crashLibrary()
		u := w.open("").sees("Overdue/Role").press("enter").picture("recovery-app").sees("Search/Logs")
		u.press("y").sees("logical ID")
	})
}
