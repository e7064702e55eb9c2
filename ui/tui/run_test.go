package tui

import (
	"errors"
	"slices"
	"testing"
	"time"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/prepare"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

// deploying waits for the answer to CreateRole, with a function still to come.
func (w *world) deploying() *user {
	w.write("shop.yaml", role("Pay", ""), function("Pay", 128, "pass"))
	w.slow(20*time.Second, "CreateRole")
	return w.open("shop.yaml").press("D Y").sees("⡷ + PayRole", "creating")
}

func TestARunGoesOnWhenItsScreenIsLeft(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		u := w.deploying().press("esc q").sees("is running", "shop 0 of 2").press("ctrl+z").sees("Not while").press("enter").sees("S stop")
		if u.press("esc t").sent("CreateRole", "CreateFunction"); u.quit {
			t.Error("q ended the UI during a run")
		}
	})
}

func TestStoppingFinishesWhatIsUnderWay(t *testing.T) {
	testtool.Concurrent(t)
	for _, keys := range []string{"S Y", "ctrl+c"} {
		inWorld(t, func(w *world) {
			w.deploying().press(keys).sees("stopping").sent("CreateRole").sees("deploy stopped", "1 resource done", "P continue…")
		})
	}
}

func TestStoppingNowLeadsToRecovery(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploying().press("S X").finish().sees("? PayRole").press("R Y").finish().sent("CreateRole").sees("recovered: 1 of 1")
	})
}

func TestASecondInterruptQuitsAndNamesWhatIsUnderWay(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		u := w.deploying().press("ctrl+c ctrl+c")
		if stopped, ok := errors.AsType[*StoppedError](u.m.result); !u.quit || !ok || !slices.Equal(stopped.Underway, []string{"PayRole"}) {
			t.Errorf("quit %v with %v", u.quit, u.m.result)
		}
	})
}

func TestARollbackFromTheHistoryIsReviewedFirst(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7))
		w.deploy("shop.yaml", logs("PayLogs", 7), role("Pay", ""))
		w.open("").press("h Z").sees("1 of 1 ticked").sent().press("D").sees("deletes the role").sent().press("Y").sent("DeleteRole")
	})
}

func TestARollbackFromTheHistoryUndoesAnUpdate(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 30))
		w.deploy("shop.yaml", logs("PayLogs", 7))
		w.open("").press("h Z").sees("7 → 30").size(200, 50).sees("same as: reclaim rollback").seesNo("--undo-updates").sent().press("D Y").sent("PutRetentionPolicy")
	})
}

func TestThePaletteDoesNotStopARunThatHasEnded(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) { w.deploying().press("esc :").finish().enters("stop deploy").asked(false) })
}

func TestASlowReadOpensNoScreenOverAnother(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""))
		w.open("").press("h").types("pt").settle().sees("BUILT IN")
	})
}

func TestADestroyedStackHasNoOutputs(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", "")+"\nOutputs: {Payer: {Value: !Ref PayRole}}")
		w.open("").sees("Payer").press("X D Y").enters("shop").finish().press("esc").sees("1 destroyed stack").seesNo("Payer")
	})
}

func TestTheEndOfATrialIsNotCalledADestruction(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		stack := map[string]any{"StackName": "shop", "TemplateBody": `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup"}}}`}
		w.must(w.cloud.Do(awssim.Action{Op: "CreateStack", Params: stack}))
		a := w.open("").m.app
		set, err := a.Handover.PlanImport(w.Context(), handover.ImportRequest{Targets: []string{"shop"}, KeepStack: true})
		w.must(err)
		_, err = a.Handover.Import(w.Context(), set, func(string) prepare.Control { return prepare.Control{} })
		w.must(err)

		u := w.open("").press("X D").sees("End the trial of shop?")
		u.press("Y").enters("shop").finish().sees("nothing deleted").seesNo("destroyed")
	})
}

func TestAPartialDestroyNeedsTheStacksName(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", role("Pay", ""), logs("PayLogs", 7))
		u := w.open("").press("X").on("PayLogs").press("space D Y").refused("enter").sent()
		u.enters("shop").finish().sent("DeleteRole").press("esc").sees("destroy left 1 resource")
	})
}

func TestARunThatWasLeftSaysWhyItDidNotStart(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.write("shop.yaml", role("Pay", ""))
		w.plan(w.as("dev"), "shop.yaml")
		u := w.open("").press("p D")
		w.fault(awssim.Denied, "GetCallerIdentity", -1)
		u.types("Yq").settle().sees("shop: not started:").sent()
	})
}

func TestARunCanBeStoppedFromAnotherScreen(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) { w.deploying().press("esc t S").asked(true).press("Y").sent("CreateRole") })
}

func TestARefreshedRollbackIsStillARollback(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7))
		w.deploy("shop.yaml", logs("PayLogs", 7), role("Pay", ""))
		w.open("").press("h Z r").sees("1 of 1 ticked").size(200, 50).sees("reclaim rollback").press("D Y").sent("DeleteRole")
	})
}
