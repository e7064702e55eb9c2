package tui

import (
	"testing"
	"time"

	"reclaim/engine/support/command"
	"reclaim/providers/awssim"
)

// fixOneStack leaves a release that is live in data and never started web, and a later fix of api alone.
func (w *world) fixOneStack() {
	w.prepareHalfUpdate()
	w.attempt(wholeApp(command.Deploy))
	w.writeClinic(30, 1024, "new")
	w.attempt(deployOf("api"))
}

func TestScreensAfterAFixOfOneStack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.fixOneStack()
		u := w.open("").sees("1 needs you", "deploy unfinished", "deploy not started").picture("stacks-waiting")
		u.press("enter").sees(liveJobLogs, "256 → 1024", "web the whole stack").seesNo("CAUSE")
		u.sees("Z first rolls back the later deploy of api. Z leaves changes in data.").picture("recovery-after-fix")
		u.press("P").sees("SiteLogs").press("D Y").sent("PutRetentionPolicy")
		w.open("").seesNo("need", "unfinished", "not started")
	})
}

func TestEachRollbackAfterAFixGoesBackOneCommand(t *testing.T) {
	inWorld(t, func(w *world) {
		w.fixOneStack()
		w.open("").press("enter Z").sees("1024 → 256").seesNo("JobLogs").press("D Y").finish()
		time.Sleep(time.Minute)
		u := w.open("").sees("deploy unfinished").press("enter").sees(liveJobLogs).seesNo("PayFn", "Z first", "Z leaves")
		u.press("Z").sees("30 → 7").press("space D Y").typesWord().sent("PutRetentionPolicy")
		w.open("").seesNo("need", "unfinished", "not started")
	})
}

// A stack without a run would otherwise be treated as unchanged.
func TestAnUntickedStackKeepsWaiting(t *testing.T) {
	inWorld(t, func(w *world) {
		w.fixOneStack()
		w.writeClinic(30, 2048, "new")
		w.open("").press("P G enter").on("SiteLogs").press("space D Y").sent("UpdateFunctionConfiguration")
		w.open("").sees("1 needs you", "not started")
	})
}

func TestScreensOfAHalfFinishedDestroy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.writeClinic(7, 256, "old")
		w.write("web.yaml", role("Site", "Description: !ImportValue pay"), logs("SiteLogs", 7), logs("EdgeLogs", 7))
		w.attempt(wholeApp(command.Deploy))
		w.fault(awssim.Denied, "DeleteLogGroup", -1)
		w.attempt(wholeApp(command.Destroy))
		w.cloud.ClearFaults()
		cleanUp := command.Invocation{Verb: command.Destroy, Targets: []string{"web"}}
		cleanUp.Only = []string{"EdgeLogs"}
		w.attempt(cleanUp)
		u := w.open("").sees("1 needs you", "destroy failed", "destroy not started").picture("stacks-half-destroyed")
		u.press("o").sees("SiteLogs").seesNo("EdgeLogs")

		cleanUp.Only = []string{"SiteLogs"}
		w.attempt(cleanUp)
		w.open("").sees("2 need you", "destroy unfinished").press("enter P").sees("JobLogs", "PayFn")
	})
}

func TestARecoveryFromADestroysPlanPreselectsNoCreate(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killBeforeCreate()
		w.unlockAll()
		w.open("").press("R").sees("Reclaim has proposed each answer")
		w.open("").press("X R").sees("1 needs you").seesNo("✓ create it")
	})
}
