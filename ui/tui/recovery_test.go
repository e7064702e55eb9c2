package tui

import (
	"testing"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// S19: only certain findings are answered in advance.
func TestUnansweredResourcesStayUncertain(t *testing.T) {
	testtool.Concurrent(t)
	inShortWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").press("enter").on("Orders").press("B").sees("2 need you")
		u.press("D Y").sent("CreateRole").press("esc").sees("2 uncertain")
	})
}

// S17: an answer is void once the facts have changed.
func TestAnAnswerIsBoundToItsEvidence(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").press("enter <keep> <keep>").sees("1 needs you").press("tab <let-go> r esc enter").sees("all answered")
		w.copyAPI("OrdersApi")
		u.press("r").sees("1 needs you", "again: OrdersApi")
	})
}

// S33: a lock is never taken from a run that is alive, and from one elsewhere only with the runner's name.
func TestTakingALock(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.write("orders.yaml", role("Orders", ""))
		w.kill("orders.yaml", "CreateRole")
		w.open("orders.yaml").press("D").sees("Unlock, then plan again").asked(true)
		w.alive.Store("ci", resource.Yes)
		u := w.open("").press("R").sees("Not now").refused("X").refused("Z")
		w.alive.Store("ci", resource.Perhaps)
		u.wait(6 * time.Second).seesNo("died").press("R D Y").refused("enter").enters("runner-7").finish().sees("recovered")
	})
}

func TestNothingIsRecoveredWithoutACheck(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.crash()
		w.fault(awssim.Denied, "GetCallerIdentity", -1)
		w.open("").press("enter D").sees("not checked").press("Y").sent()
	})
}

// S15: a typed ID is checked before it can be chosen.
func TestATypedIDIsCheckedFirst(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.fault(awssim.NotExecutedUnanswered, "CreateApi", 1)
		w.deploy("shop.yaml", api("Api", origin))
		w.byHand("CreateApi", map[string]any{"name": "other", "protocolType": "HTTP"}, nil)
		id := w.cloud.State().Apis[0].ID
		u := w.open("").press("enter").picture("recovery-cannot-tell").press("<name>").enters(id).sees(id, "1 needs you",
			words.TakesOverAs.With().Row())
		u.press("r").sees(id).press("D").asked(false).sent()
	})
}

func TestARecoveryChecksAgainWhenAWaitIsOver(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.crash()
		w.open("").size(120, 40).press("enter").sees(words.NothingYet.With().Row()).wait(3 * time.Minute).sees("not created").sent()
	})
}

func TestABlockedRowOpensItsRecoveryWhereAnAnswerCanBeTakenBack(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("orders.yaml").on("TrailLogs").press("R").sees("/shop/trail", "2 need you")
		u.refused("U").press("<let-go>").sees("1 needs you").press("U").sees("2 need you").sent()
	})
}

func TestALockWithNothingUncertainCanBeReleased(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.small()
		w.kill("shop.yaml", retention)
		time.Sleep(time.Hour)
		w.open("").sees("died").press("R D").asked(true).press("Y").sent()
		w.open("shop.yaml").press("D").asked(true)
	})
}

func TestReplacingInARecoveryDeletesAndCreates(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.write("orders.yaml", table("Orders", "id"))
		w.kill("orders.yaml", "CreateTable")
		u := w.open("").press("enter <replace> D").sees("-+ replace", "LOSES DATA: ").sent()
		u.press("Y").typesWord().finish().sent("DeleteTable", "CreateTable").sees("recovered")
	})
}

func TestTheLastQuestionFitsOneScreenForFifteenAnswers(t *testing.T) {
	inShortWorld(t, func(w *world) {
		names := many(15, func(n string) string { return "TranscriptionMediaDownloadTaskDefinitionExecution" + n })
		w.write("orders.yaml", lists.Map(names, func(name string) string { return role(name, "") })...)
		w.cloud.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.NotExecutedUnanswered, Times: -1})
		w.kill("orders.yaml")
		time.Sleep(time.Hour)
		u := w.open("").size(80, 24).press("enter D").sees("15 answers", "Go back")
		u.sees(lists.Map(names, func(name string) string { return name[len(name)-28:] })...)
		u.press("x").sees(words.RetriesSafely.With().String())
	})
}

func TestARecoveryCanGoOnToThePlanOfTheRest(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.write("orders.yaml", role("Orders", ""), function("Orders", 128, "pass"))
		w.kill("orders.yaml", "CreateRole")
		w.open("").press("enter D").sees("then plan the rest").press("P").finish().sees("Plan", "function").sent()
	})
}

func TestLaterDoesNotWaitForThePostponedResource(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.write("orders.yaml", table("Orders", "id"))
		w.kill("orders.yaml", "CreateTable")
		w.open("").press("enter <later> D Y").wait(2 * time.Second).sees("1 left for later").seesNo("waiting").sent()
		w.open("").press("enter D Y").sees("waiting").finish().sees("recovered: 1 of 1")
	})
}

func TestATypedIDMayBeAnARN(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.fault(awssim.NotExecutedUnanswered, "CreateApi", 1)
		w.deploy("shop.yaml", api("Api", origin))
		w.byHand("CreateApi", map[string]any{"name": "other", "protocolType": "HTTP"}, nil)
		id := w.cloud.State().Apis[0].ID
		u := w.open("").press("enter <name>").enters(`"arn:aws:apigateway:eu-west-1::/apis/` + id + `",`)
		u.sees("api "+id, words.TakesOverAs.With().Row())
	})
}

// Layer versions have no tags, and no read returns their content, so all versions of a layer look the same.
func TestAResourceThatAnotherRecordOwnsIsNoCandidate(t *testing.T) {
	layer := func(archive string) string {
		return "Layer: {Type: AWS::Lambda::LayerVersion, Properties: {LayerName: rules, Content: {S3Bucket: code, S3Key: " + archive + "}}}"
	}
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", layer("1.zip"))
		w.write("shop.yaml", layer("2.zip"))
		w.kill("shop.yaml", "CreateResource")
		time.Sleep(time.Hour)
		u := w.open("")
		killed := u.m.home.stacks[0].Lock.RunID
		u.press("enter <later> D Y").finish()
		a := w.as("ops")
		rollback, err := rig.PlanRollback(w.Context(), a, killed, true)
		w.must(err)
		w.apply(w.Context(), a, rollback)()

		w.deploy("shop.yaml", layer("3.zip"))
		u = w.open("shop.yaml").seesNo("candidates").sees("probably yours", "rules:2")
		u.press("space").enters("Layer").press("D Y").enters("rolled-back").sent("DeleteResource")
		w.open("shop.yaml").sees("Nothing to change")
	})
}
