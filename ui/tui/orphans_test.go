package tui

import (
	"fmt"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
)

// S25: a retained resource with data is deleted by its typed name, and never in bulk.
func TestARetainedResourceIsDeletedByName(t *testing.T) {
	testtool.Concurrent(t)
	inWorld(t, func(w *world) {
		a, b := leftover{"A", "table"}, leftover{"B", "table"}
		w.deploy("auth.yaml", a.yaml(), b.yaml())
		w.deploy("auth.yaml", role("Auth", ""))
		w.must(w.cloud.Do(a.write("a")))
		w.must(w.cloud.Do(b.write("b")))
		u := w.open("").press("o down <delete> B").sees("0 more answered")
		u.press("D").sees("LOSES DATA 1").press("Y").enters("A").sent().press("esc Y").typesWord()
		u.sent("DeleteTable").sees("cleaned up: 1 of 1").press("o").sees(b.name())
	})
}

func TestARetainedResourceNeedsNoAnswerWhileItExists(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("auth.yaml", with(retain, logs("Audit", 7)))
		w.deploy("auth.yaml", role("Auth", ""))
		u := w.open("").press("o").sees("retained", "● let it go").seesNo("needs you").refused("D")
		w.byHand("DeleteLogGroup", named("/shop/audit"), nil)
		u.wait(time.Minute).press("r").sees("1 needs you")
	})
}

func TestAStrangersResourceCannotBeDeletedAsAnOrphan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.orphans()
		w.open("").press("o").on("LoginLogs").lacksAnswer("<delete>").lacksAnswer("<let-go>").sees("7 need you").refused("space").press("<forget> D Y").sent()
	})
}

// S17: an answer is void once the facts have changed, on the screen and in the run.
func TestAnAnswerForAnOrphanIsBoundToItsEvidence(t *testing.T) {
	inWorld(t, func(w *world) {
		w.orphans()
		u := w.open("").press("o G <forget> esc o").sees("2 need you")
		w.byHand("CreateLogGroup", named("/shop/job03"), nil)
		u.press("r").sees("3 need you", "again: Job03").on("OldApi").press("<delete> D")
		w.deploy("api.yaml", api("OldApi", origin), role("Api", "")) // it is wanted again
		u.wait(time.Second).press("Y").sent().sees("! - api:OldApi")
	})
}

func TestTheRowOfAKilledDeployLeadsToItsRecovery(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		w.open("").press("o").lacksAnswer("<delete>").sees("1 needs you").press("enter").sees("4 uncertain")
		w.open("").press("o").on("TrailLogs").press("R").sees("4 uncertain", ">! TrailLogs")
	})
}

func TestUnfinishedCreatesAreReclaimedTogether(t *testing.T) {
	inWorld(t, func(w *world) {
		w.fault(awssim.ExecutedUnanswered, "CreateApi", 2)
		w.deploy("one.yaml", api("Api", origin))
		w.deploy("two.yaml", api("Api", origin))
		w.open("").press("o <keep> B D Y").sent().sees("cleaned up: 2 of 2").press("o").sees("No orphans")
	})
}

func TestARecoveryLeavesNoMisleadingOrphans(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").press("enter <keep> tab <let-go>").on("Orders").press("<delete> D Y").enters("orders").finish()
		u.press("o").on(w.cloud.State().Apis[1].ID).sees("somebody's copy", "3 need you").seesNo("YOURS 1", "reclaim it")
	})
}

func TestAnOrphanInUseCannotBeDeleted(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", api("Api", origin), role("Pay", "Description: !Ref Api"))
		w.deployCreates("shop.yaml", role("Pay", ""), logs("PayLogs", 7))
		w.open("shop.yaml").press("o").lacksAnswer("<delete>").sees("PayRole", "NOTHING TO DO 1")
	})
}

func TestOrphansFollowARunThatEndsBehindThem(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		w.open("").press("enter <keep> tab <let-go> D Y esc o").sees("Still running: orders").finish().wait(time.Second).settle().sees("TrailLogs")
	})
}

func TestEveryTombstoneOfOneResourceCanBeAnswered(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		w.copyAPI("OrdersApi")
		time.Sleep(time.Hour)
		w.open("").press("enter <keep> tab <let-go> D Y").finish().press("o tab <let-go> tab <let-go> tab <forget>").seesNo("what to do?")
	})
}

func TestATypedNameCountsOnlyForTheRowThatAsked(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		u := w.open("").press("enter <keep> tab <let-go> D Y").finish().press("o").on(w.cloud.State().Apis[1].ID).refused("space").press("<delete>")
		_, asked := u.m.top().(*orphansScreen).selected()
		u.before = len(w.cloud.Log())
		u.send(tea.MouseWheelMsg{Button: tea.MouseWheelDown})
		u.enters(asked.physical).press("D").sees("may belong to somebody else").press("Y").sent("DeleteApi")
	})
}

func TestACleanUpNeedsAnAnswerAndCanBeStopped(t *testing.T) {
	inWorld(t, func(w *world) {
		for _, file := range []string{"one.yaml", "two.yaml"} {
			w.deploy(file, api("Api", origin))
			w.deployCreates(file, logs(file[:3], 7))
		}
		w.slow(20*time.Second, "DeleteApi")
		w.open("").press("o").refused("D").press("<delete> tab <delete>").sees("all answered").press("D Y S Y").sent("DeleteApi")
	})
}

func TestOnlyADeleteIsListedAsOne(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		time.Sleep(time.Hour)
		sections := map[string]bool{}
		for _, asked := range w.open("").press("o").m.top().(*orphansScreen).topics {
			for _, a := range asked.answers {
				sections[a.section] = true
				if (a.Purpose == describe.ToDelete) != (a.section == deletes) || (a.Purpose == describe.ToForget) != (a.section == forgets) {
					w.Errorf("%s: %d is %q", asked.id, a.Purpose, a.Row)
				}
			}
		}
		if !sections[deletes] || !sections[forgets] || !sections[letsGo] {
			w.Errorf("the rows offer only %v", sections)
		}
	})
	inWorld(t, func(w *world) {
		w.orphans()
		w.open("").press("o").on("Sessions").sees("○ reclaim it", "● let it go", "○ delete it", "○ later")
	})
}

func TestAnOrphansRowDoesNotSayThatItsLiveSuccessorIsDeleted(t *testing.T) {
	for operation, resource := range map[string]string{"CreateApi": api("Orders", origin), "CreateTable": table("Orders", "id")} {
		inWorld(t, func(w *world) {
			w.write("orders.yaml", resource)
			w.kill("orders.yaml", operation)
			u := w.open("").press("enter")
			_, asked := u.m.top().(*recoveryScreen).selected()
			u.press("<replace> D Y")
			if asked.answerTo(action.Replace, "").losesData() {
				u.typesWord()
			}
			u.finish().press("o G")
			u.sees("nothing to do: 1 deleted").press("x G").sees("earlier "+describe.Noun(asked.typ)+": deleted", "not the current Orders")
		})
	}
}

func TestARetainedBucketWithObjectsIsRefusedBeforeItsNameIsAskedFor(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", with(retain, "Files: {Type: AWS::S3::Bucket, Properties: {BucketName: shop-files}}"))
		w.deploy("shop.yaml", role("Pay", ""))
		object := map[string]any{"Bucket": "shop-files", "Key": "a"}
		w.byHand("PutObject", object, nil)
		u := w.open("").press("o").seesNo("○ delete it").sees("is not empty").seesNo("has objects").lacksAnswer("<delete>").refused("space").sees("has objects")
		tombstones, err := u.m.app.Repair.Orphans(w.Context(), repair.OrphanQuery{})
		w.must(err)
		if _, err := u.m.app.Repair.CheckTombstones(w.Context(), tombstones.Orphans, action.Delete); workspace.ExitCode(err) != deploy.ExitBlocked {
			w.Errorf("the command is not refused: %v", err)
		}
		w.byHand("DeleteObject", object, nil)
		u.press("r <delete> D Y").finish().sees("cleaned up: 1 of 1")
	})
}

func TestRetainedVersionsAreFoldedAndCheckedOnRequest(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", with(retain, table("Coupons", "id")))
		for n := 1; n <= 3; n++ {
			version := fmt.Sprintf("Version%d: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref PayFn}}", n)
			w.deploy("shop.yaml", role("Pay", ""), function("Pay", 128*n, "pass"), with(retain, version))
		}
		u := w.open("").sees("orphans 1;").press("o").picture("orphans-folded")
		u.sees("all answered", "Coupons", "nothing to do: 2 retained versions").seesNo("Version1")
		u.press("G").sees("were not checked in AWS")
		u.press("/").enters("Version1").sees("Version1", "were not checked in AWS").seesNo("delete it").press("esc")
		u.press("x").sees("all answered", "Version1", "Version2").on("Version1").sees("○ delete it").press("x G")
		u.sees("nothing to do: 2 retained versions").seesNo("were not checked")
		w.fault(awssim.Denied, "GetResource", -1)
		u.press("r").sees("2 need you", "Version1").seesNo("nothing to do")
		u.press("esc o").sees("all answered", "nothing to do: 2 retained versions")
	})
}

func TestAStrangersTableHasTheSameWordsInARecoveryAndAsAnOrphan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", table("Refunds", "id"))
		key := map[string]any{"AttributeName": "id", "KeyType": "HASH"}
		attribute := map[string]any{"AttributeName": "id", "AttributeType": "S"}
		w.cloud.AddFault(awssim.Fault{Operation: "CreateTable", Kind: awssim.NotExecutedUnanswered, Then: []awssim.Action{{Op: "CreateTable",
			Params: map[string]any{"TableName": "shop-refunds", "BillingMode": "PAY_PER_REQUEST", "KeySchema": []any{key}, "AttributeDefinitions": []any{attribute}}}}})
		w.kill("shop.yaml")
		time.Sleep(time.Hour)
		u := w.open("").press("enter").sees("maybe yours").press("o").on("Refunds").sees("maybe yours").press("<let-go> D Y").finish()
		u.press("esc").wait(time.Second).settle().sees("Refunds", "maybe yours").seesNo("probably not yours", "PROBABLY NOT YOURS")
	})
}

func TestACopyThatIsLetGoNoLongerNeedsTheUser(t *testing.T) {
	inWorld(t, func(w *world) {
		w.crash()
		w.copyAPI("OrdersApi")
		time.Sleep(time.Hour)
		w.open("").press("enter <keep> tab <let-go> D Y").finish()
		copies := w.cloud.State().Apis[1:]
		u := w.open("").press("o").sees("4 need you").on(copies[0].ID).press("<let-go>").on(copies[1].ID).press("<let-go> D").sees("LETS GO 2")
		u.press("Y").sent().sees("cleaned up: ", "Still to decide: orders, orders:TrailLogs.")

		u = w.open("").press("o").sees("2 need you").on(copies[0].ID).sees("somebody's copy", "● let it go").refused("space")
		u.press("<delete>").sees("To confirm, type " + copies[0].ID) // It still may be somebody else's (S25).
		if p := w.plan(w.as("ops"), "orders.yaml").Plan; p.Item("OrdersApi", 0).Action != action.Noop {
			w.Errorf("the API is planned as %s", p.Item("OrdersApi", 0).Action)
		}
	})
}

func TestTheResultOfACleanUpNamesOnlyWhatIsStillListed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("pr.yaml", "Alerts: {Type: AWS::SNS::Topic}")
		w.kill("pr.yaml", "CreateTopic")
		time.Sleep(time.Hour)
		w.open("").press("o down <delete> D Y").sent("DeleteTopic").sees("No orphan needs you")
	})
}

func TestACleanUpKeepsThePlanOfItsDestroy(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("pr.yaml", role("Pay", ""), api("Api", origin))
		w.fault(awssim.NotExecutedUnanswered, "CreateApi", 1)
		w.kill("pr.yaml", "CreateRole")
		time.Sleep(time.Hour)
		w.open("").press("o A D Y").sent("DeleteRole")
		if c := w.statusOf("pr").Condition; c == nil || c.LacksPlans {
			w.Errorf("the condition is %+v", c)
		}
		w.open("").press("h").sees("recover uncertain")
	})
}
