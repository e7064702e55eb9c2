package tui

import (
	"fmt"
	"os"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

func TestAReleaseCanBeRolledBackIfItsKilledStackHadChangedNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.releaseChain()
		w.chain(map[string][]string{
			"data": {logs("dataOne", 7), logs("dataTwo", 7), role("data", "Description: new")},
			"api":  {logs("apiOne", 7), logs("apiTwo", 7), role("api", ""), table("Orders", "id")},
		})
		w.cloud.AddFault(awssim.Fault{Operation: "DescribeTable", Skip: 1, Kind: awssim.AnsweredLate, Delay: time.Hour})
		w.killRun(w.beginApp)
		u := w.open("").press("enter").sees("1 edit done, 1 not done").press("Z Y").finish()
		u.press("D Y").sent("UpdateRole").press("esc").seesNo("needs you", "interrupted")
	})
}

func TestWithoutItsPlanAReleaseListsTheResourcesOfItsJournal(t *testing.T) {
	inWorld(t, func(w *world) {
		w.small()
		w.fault(awssim.Denied, "UpdateRole", 1) // The first plan after a good release is never pruned.
		w.deploy("shop.yaml", logs("MailLogs", 14), role("Mail", "Description: first try"), logs("PayLogs", 14))
		w.write("shop.yaml", logs("PayLogs", 30))
		w.kill("shop.yaml", retention)
		u := w.open("").press("enter D Y").finish().press("esc enter")
		killed := u.m.home.stacks[0].Interrupted
		w.fault(awssim.Denied, "UpdateRole", -1)
		for n := range 25 {
			w.deploy("shop.yaml", role("Mail", fmt.Sprint("Description: try", n)), with("DependsOn: MailRole", logs("PayLogs", 30)))
		}
		kept, err := u.m.app.StackInfo.PlanOfRun(w.Context(), killed.Plan)
		if kept != nil || err != nil {
			w.Fatalf("the plan was not pruned: %v", err)
		}
		w.must(os.RemoveAll(".reclaim/events"))
		u.press("r").sees("NOT DONE ? ~ PayLogs log group may have been updated no response")
		u.sees("more may have changed")
	})
}

func TestADeleteThatAWSAcceptedIsNotShownAsUnanswered(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), "Cluster: {Type: AWS::ECS::Cluster}")
		w.write("shop.yaml", logs("PayLogs", 7))
		w.kill("shop.yaml", "GetResourceRequestStatus")
		w.open("").press("enter").sees("DONE >✓ - Cluster cluster deleted").seesNo("no response", "NOT DONE")
	})
}

func TestTheSameCommitIsNotNamedTwice(t *testing.T) {
	dirty := record.Git{Commit: "0123456789abcdef", Dirty: true}
	for _, checkout := range []record.Git{dirty, {Commit: dirty.Commit}} {
		got := otherCommitWarning(&record.Run{Basis: record.Basis{Git: dirty}}, checkout)
		if got != "The unfinished deploy had uncommitted changes." {
			t.Errorf("with %+v: %s", checkout, got)
		}
	}
}
