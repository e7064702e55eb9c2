package tui

import (
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
)

// The keys that lead to each kind of question that takes a lock.
var lockQuestions = map[string]string{"unlock": "X", "recovery": "R D", "clean-up": "o down <keep> D"}

func TestAQuestionRefusesOnceTheRunThatHasTheLockWrites(t *testing.T) {
	for name, keys := range lockQuestions {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.write("pr.yaml", previewAlerts, previewJobs)
				w.slow(10*time.Second, "CreateQueue")
				w.slow(25*time.Second, "CreateTopic")
				w.alive.Store("ci", resource.Perhaps)
				awaitDeploy := w.begin(w.Context(), "ci", "pr.yaml")
				time.Sleep(time.Second)
				u := w.open("").press(keys).asked(true).press("Y").wait(12 * time.Second)
				u.enters("runner-7").sees("has just written")
				awaitDeploy()
				if last := w.statusOf("pr").Last; !last.Complete() {
					w.Errorf("the deploy did not finish: %+v", last)
				}
				u.wait(2 * time.Second).sees(lockHasChanged)
			})
		})
	}
}

func TestOneHostNameDoesNotUnlockTwoJobs(t *testing.T) {
	inWorld(t, func(w *world) {
		for _, name := range []string{"pr-1", "pr-2"} {
			w.job = "https://ci.example/" + name
			w.deploy(name+".yaml", previewAlerts) // The stack is in service.
			w.killPreview("ci", name)
		}
		w.alive.Store("ci", resource.Perhaps)
		u := w.open("").press("o down <let-go> tab down <let-go> D").sees("Different jobs").asked(false)
		u.press("esc U D Y").enters("runner-7").sent()
		if w.statusOf("pr-1").Lock != nil || w.statusOf("pr-2").Lock == nil {
			w.Error("only pr-1 should be unlocked")
		}
	})
}

func TestUnlockingForAPlanWarnsAboutAnotherCommit(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killRelease("UpdateFunctionConfiguration")
		w.writeRelease(3)
		w.commitAll()
		u := w.open("").press("P G enter D").sees("Unlock, then plan again").press("Y").sent()
		u.sees("The unfinished deploy was of").press("D").asked(true).sees("The unfinished deploy was of")
	})
}

func TestTheRowOfAKilledAppUnlocksForARollbackOrADestroy(t *testing.T) {
	for key, want := range map[string][2]string{"Z": {planTheRollback, "─ Roll back"}, "X": {planTheDestroy, "─ Destroy"}} {
		inWorld(t, func(w *world) {
			w.killRelease("UpdateFunctionConfiguration")
			w.open("").sees("o orphans").press(key).sees("Unlock, then " + want[0]).press("Y").sent().sees(want[1])
		})
	}
}

func TestContinuingARemovalRepeatsNoCreate(t *testing.T) {
	for _, run := range []string{command.Destroy, command.Rollback} {
		inWorld(t, func(w *world) {
			w.interruptShop(run, lockCase{seen: resource.No})
			time.Sleep(time.Hour)
			w.open("").press("enter").sees("not created", "plans the rest of the "+run).press("P").sees("rest of the " + run).press("Y").sent()
		})
	}
}

func TestReclaimingStatesItsChangeInThePlansWords(t *testing.T) {
	inWorld(t, func(w *world) {
		const backups = "PointInTimeRecoverySpecification: {PointInTimeRecoveryEnabled: true}, BillingMode"
		w.write("pr.yaml", strings.Replace(table("Notes", "id"), "BillingMode", backups, 1))
		w.kill("pr.yaml", "CreateTable")
		time.Sleep(time.Minute)
		w.open("").press("enter").picture("recovery-one-change").sees("● reclaim it backups false → true").seesNo("overwrites", `{"`)
	})
}

func TestAProvenResourceWithoutDataIsDeletedWithoutAWord(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("pr.yaml", previewAlerts, table("Notes", "id"))
		w.kill("pr.yaml", "CreateTopic", "CreateTable")
		u := w.open("").press("enter").on("Notes").press("<delete>").sees("● delete it").press("U")
		u.on("Alerts").press("<delete> D").sees("delete").press("Y").sent("DeleteTopic")
	})
}
