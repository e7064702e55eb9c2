package tui

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/ui/text/describe"
)

// writeRelease writes an app of three stacks that deploy in turn. Each release edits all of them.
func (w *world) writeRelease(n int) {
	version := fmt.Sprint("CheckoutFnVersion", n)
	w.chain(map[string][]string{
		"data": {role("Backup", fmt.Sprintf("MaxSessionDuration: %d", 3600*n))},
		"api": {
			role("Checkout", ""),
			logs("AuditLogs", 30*n),
			with("DependsOn: AuditLogs", function("Checkout", 512*n, "pass")),
			version + ": {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref CheckoutFn}}",
			"Serving: {Type: AWS::Lambda::Alias, Properties: {Name: serving, FunctionName: !Ref CheckoutFn, " +
				"FunctionVersion: !GetAtt " + version + ".Version}}",
			with("DependsOn: Serving", api("OrdersApi", fmt.Sprintf(`"https://%d.example"`, n))),
		},
		"web": {role("Site", fmt.Sprintf("Description: release %d", n))},
	})
}

// commitAll commits the templates.
func (w *world) commitAll() {
	testtool.Git(w, ".", "init")
	testtool.Git(w, ".", "add", ":(glob)*.yaml")
	testtool.Git(w, ".", "commit", "--message", "edit")
}

// killRelease deploys the first release, and kills the second while it waits for the response to an operation.
func (w *world) killRelease(operation string) {
	w.writeRelease(1)
	w.commitAll()
	later := time.After(50 * time.Hour) // No picture may depend on how fast the deploy was.
	w.deployWithYes()
	<-later
	w.writeRelease(2)
	w.commitAll()
	w.killRun(func(ctx context.Context) func() {
		wait := w.beginApp(ctx)
		time.Sleep(20 * time.Second)
		return wait
	}, operation)
	time.Sleep(4 * time.Minute)
}

const updateFunction = "UpdateFunctionConfiguration"

func TestARecoveryListsTheReleaseAndContinuesIt(t *testing.T) {
	testtool.Concurrent(t)
	inShortWorld(t, func(w *world) {
		w.killRelease(updateFunction)
		u := w.open("").picture("stacks-interrupted").sees("1 needs you", "is not done", "not started")
		u.press("enter").picture("recovery-release", tiny, wide)
		u.sees("deploy died 4m ago", "2 edits done, 1 may be done, 1 edit and 1 stack not done", "checked just now",
			"NOT DONE >? ~ api CheckoutFn", "AWS shows the new value", "web the whole stack", "DONE ✓ ~ data BackupRole",
			updateFunction+" sent", "function version is still 1", "P continue…")
		u.press("P").asked(true).sent().press("Y").finish().sees("Plan: ", "SiteRole").seesNo("BackupRole", "This folder has")
		u.on("CheckoutFn").sees("The function itself needs no change").seesNo("Nothing needs to be sent")
		u.press("D Y").finish().sees("run deployed: 3 of 3 edits").seesNo("still to do").press("esc").seesNo("needs you", "died", "+")
	})
}

func TestAnInterruptedReleaseNeedsTheUserUntilItIsRolledBack(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killRelease("UpdateApi")
		u := w.open("").press("enter").sees("3 edits done", "clean-up left").press("D Y").finish()
		u.press("D").sees("Plan: ").press("esc").sees("1 needs you").press("enter").sees("deploy interrupted", "3 edits done")
		u.press("Z").sees("back to edit").on("AuditLogs").press("space D Y").typesWord().finish()
		u.sees("api, data run rolled back").press("esc").seesNo("needs you", "interrupted", "not started", "+")
		if live := u.m.home.stacks; live[0].Live.Basis.Git != live[len(live)-1].Live.Basis.Git {
			w.Errorf("the stacks show different commits:\n%s", u.screen())
		}
	})
}

func TestAnotherMachineSeesTheSameRowsFromTheJournal(t *testing.T) {
	inWorld(t, func(w *world) {
		w.job = "https://ci.example.com/jobs/7"
		w.killRelease(updateFunction)
		w.must(os.RemoveAll(".reclaim/events"))
		w.alive.Store("ci", resource.Perhaps)
		w.writeRelease(3)
		w.commitAll()
		u := w.open("").seesNo("died").press("enter").picture("recovery-elsewhere").seesNo("died")
		u.sees("2 edits done, 1 may be done, 1 edit and 1 stack not done", "it may still be running",
			"from the store", "F plan this folder…")
		killed := "The unfinished deploy was of " + describe.Commit(u.m.home.stacks[0].Interrupted).Row
		u.press("F").sees(w.job).press("Y").enters("runner-7").finish().sees("This folder has", killed).press("D").sees(killed).sent()
	})
}

func TestEqualEditsAreListedByHowFarTheyGot(t *testing.T) {
	inShortWorld(t, func(w *world) {
		inTurn := func(days int) []string {
			return []string{logs("A", days), with("DependsOn: A", logs("B", days)), with("DependsOn: B", logs("C", days))}
		}
		w.deploy("shop.yaml", inTurn(7)...)
		w.write("shop.yaml", inTurn(30)...)
		w.cloud.AddFault(awssim.Fault{Operation: retention, Skip: 1, Kind: awssim.AnsweredLate, Delay: time.Hour})
		w.kill("shop.yaml")
		u := w.open("").press("enter").sees("NOT DONE >? ~ B", "· ~ C", "DONE ✓ ~ A")
		u.on("C").sees("is still 7").press("D Y").finish().press("esc enter")

		w.fault(awssim.Denied, retention, -1)
		w.deploy("shop.yaml", inTurn(60)...)
		u.wait(3*time.Second).sees("DONE ✓ ~ A", "A later run")
		w.open("").sees("1 needs you").press("enter").sees("FAILED >✗ ~ A", "The list includes earlier runs").press("G").sees("✓ ~ A retention 7 → 30")
	})
}

func TestAFailureBeforeTheKillIsListedWithOrWithoutEvents(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), role("Pay", ""))
		w.write("shop.yaml", logs("PayLogs", 30), role("Pay", "Description: new"))
		// The retry waits on the simulated clock, so the other update starts before the denial stops the run.
		w.fault(awssim.Throttled, "UpdateRole", 1)
		w.fault(awssim.Denied, "UpdateRole", 1)
		w.kill("shop.yaml", retention)
		w.open("").press("enter").sees("FAILED >✗ ~ PayRole", "NOT DONE ? ~ PayLogs")
		w.must(os.RemoveAll(".reclaim/events"))
		w.open("").press("enter").sees("FAILED >✗ ~ PayRole", "NOT DONE ? ~ PayLogs")
	})
}

func TestADeployThatOnlyLackedItsEndCanBeCompleted(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7))
		w.write("shop.yaml", logs("PayLogs", 7), role("Pay", ""))
		w.kill("shop.yaml", "CreateRole")
		u := w.open("").press("enter D Y").finish().press("esc").sees("1 needs you").press("enter").sees("DONE >✓ + PayRole")
		u.press("P").sees("Nothing to change").press("D Y").sent().press("esc").seesNo("needs you")
	})
}

func service(image string) []string {
	return []string{
		"Cluster: {Type: AWS::ECS::Cluster}",
		"Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: web, " +
			`ContainerDefinitions: [{Name: web, Image: "` + image + `", Memory: 128}]}}`,
		"Service: {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task, DesiredCount: 2}}",
	}
}

// S19: the create may end during the wait, or while the user still reads the question.
func TestASuccessfulWaitEndsTheRecovery(t *testing.T) {
	for _, reading := range []time.Duration{0, 5 * time.Minute} {
		inWorld(t, func(w *world) {
			w.deploy("shop.yaml", service("web:1")[:2]...)
			w.write("shop.yaml", service("web:1")...)
			w.cloud.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.Slow, Delay: 3 * time.Minute})
			w.kill("shop.yaml")
			w.open("").press("enter D").sees("wait Service").wait(reading).press("Y").sent().sees("recovered: 1 of 1")
		})
	}
}

// killRollback deploys two releases, and kills the rollback in its first stack. It returns a run of the second release.
func (w *world) killRollback() *record.Run {
	for n := range 2 {
		w.writeRelease(n + 1)
		w.commitAll()
		w.deployWithYes()
		time.Sleep(time.Hour)
	}
	bad := current[*stack](&w.open("").on("web").m.home.view).Live
	rollback := command.ReleaseRollback(bad.ID)
	w.killRun(func(ctx context.Context) func() { return w.beginCommand(ctx, rollback) }, "UpdateRole")
	return bad
}

func TestAKilledRollbackIsNotLive(t *testing.T) {
	inWorld(t, func(w *world) {
		bad := w.killRollback()
		u := w.open("").sees("1 needs you", "rollback not started")
		u.on("data").press("enter").sees("rollback died", "P continue plans the rest of the rollback").press("P Y").finish()
		u.on("AuditLogs").press("space D Y").typesWord().finish()
		u.press("esc").sees("Stacks").seesNo("needs you", "not started", "ci "+describe.Commit(bad).Row)
	})
}

func TestAKilledRollbackIsOfferedUntilADeployEndsItsHold(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 30))
		w.deploy("shop.yaml", logs("PayLogs", 7))
		ci := w.as("ci")
		back, err := ci.Planner.OpenRollback(w.Context(), w.open("").m.home.stacks[0].Live.ID, "")
		w.must(err)
		time.Sleep(time.Minute)
		w.killRun(func(ctx context.Context) func() { return w.apply(ctx, ci, back.Steps[0].Change) }, "DescribeLogGroups")
		u := w.open("").press("enter D Y").finish().press("esc P").sees("D marks the deploy as complete")
		u.press("D Y").enters("rolled-back").sent().press("esc").sees("Stacks", "rollback interrupted")
		approved := command.PlanOf("shop.yaml", "")
		approved.EndHolds = []string{w.heldRun("shop")}
		w.deployCommand(approved)
		w.open("").sees("Stacks").seesNo("needs you", "+")
	})
}

func TestADeployThatSentNothingCanBeRolledBack(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7))
		w.write("shop.yaml", logs("PayLogs", 30))
		ci := w.as("ci")
		change := w.plan(ci, "shop.yaml")
		time.Sleep(time.Hour)
		w.killRun(func(ctx context.Context) func() { return w.apply(ctx, ci, change) }, "DescribeLogGroups")
		u := w.open("").press("enter Z Y").finish().sees("D marks the rollback as complete")
		u.press("D Y").sent().press("esc").sees("Stacks").seesNo("needs you", "+")
	})
}

func TestAKilledDeployAddsNoOrphanAndHidesNone(t *testing.T) {
	inShortWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7), logs("Unused", 7), logs("Serving", 7))
		w.write("shop.yaml", logs("PayLogs", 14), logs("Serving", 7))
		w.open("shop.yaml").press("D Y").finish().wait(time.Minute)
		w.write("shop.yaml", logs("PayLogs", 30))
		w.kill("shop.yaml", retention)
		w.open("").sees("orphans 1;").press("o").sees("Unused").seesNo("Serving")
	})
}

func TestAFinishedRowAnnouncesNoWait(t *testing.T) {
	queue := plan.Item{ID: "Jobs", Type: "AWS::SQS::Queue"}
	queue.Act(action.Wait, plan.ApprovalChange, words.ReadIsLate.With("VisibilityTimeout"))
	review := describe.NewReview(describe.Alone(&plan.Plan{Verb: plan.VerbRollback, Items: []plan.Item{queue}}))
	edit := newEditList(review, func(*describe.Entry) bool { return false }).edits[0]
	for stage, want := range map[describe.Stage]string{
		describe.StageRunning: queue.Detail,
		describe.StageDone:    "finished after waiting for AWS",
	} {
		if got := edit.row(stage, "").Text; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestTheTopLineSaysThatARollbackIsRunning(t *testing.T) {
	inWorld(t, func(w *world) {
		for n := range 2 {
			w.writeRelease(n + 1)
			w.deployWithYes()
			time.Sleep(time.Hour)
		}
		u := w.open("").on("web")
		release := current[*stack](&u.m.home.view).Live
		w.slow(20*time.Second, "UpdateRole")
		wait := w.beginCommand(w.Context(), command.ReleaseRollback(release.ID))
		defer wait()
		u.wait(2 * time.Second).sees("1 rolling back").seesNo("deploying")
	})
}
