package tui

import (
	"context"
	"testing"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/resource"
	"reclaim/providers/awssim"
)

const (
	previewAlerts = "Alerts: {Type: AWS::SNS::Topic}"
	previewFiles  = "Files: {Type: AWS::S3::Bucket}"
	previewJobs   = "Jobs: {Type: AWS::SQS::Queue}"
	previewJob    = "https://ci.example/shop/app/actions/runs/8110461"
)

// killPreview kills a user's first deploy of a stack. The topic is finished, the bucket exists, and the queue does not.
func (w *world) killPreview(user, name string) {
	w.write(name+".yaml", previewAlerts, previewFiles, previewJobs)
	w.fault(awssim.NotExecutedUnanswered, "CreateQueue", 1)
	w.killRun(func(ctx context.Context) func() { return w.begin(ctx, user, name+".yaml") }, "CreateBucket")
	w.alive.Store(user, resource.No)
	time.Sleep(24 * time.Hour)
}

func TestScreensOfUnfinishedDeploys(t *testing.T) {
	inWorld(t, func(w *world) {
		w.job = previewJob
		w.deploy("shop.yaml", role("Pay", ""), logs("PayLogs", 7))
		w.killPreview("qa", "pr-11")
		w.killPreview("ci", "pr-12")
		w.write("shop.yaml", role("Pay", ""), logs("PayLogs", 7), logs("Audit", 7))
		w.killRun(func(ctx context.Context) func() { return w.begin(ctx, "qa", "shop.yaml") }, "CreateLogGroup")
		w.alive.Store("ci", resource.Perhaps)
		time.Sleep(4 * time.Minute)

		u := w.open("").press("o").sees("2 need you 1 may be running").picture("orphans-deploys")
		u.press("X").picture("unlock").press("enter tab").sees(previewJob).picture("orphans-deploy-elsewhere")
		u.press("X").picture("unlock-elsewhere").press("enter tab").picture("orphans-deploy-in-service").refused("X")
		u.on("Files").picture("orphans-deploy-create").press("<keep> B").sees("0 more answered")
		u.press("D").sees("Unlock pr-11, then clean up").picture("orphans-unlock").press("enter").sent()
		u.press("f").enters("Audit").sees("shop stack", "Audit log group").seesNo("pr-12")
	})
}

func TestKilledPreviewsAreDestroyedOneAfterAnotherWithoutWaiting(t *testing.T) {
	inShortWorld(t, func(w *world) {
		previews := []string{"pr-9", "pr-10"}
		for _, name := range previews {
			w.killPreview("ci", name)
		}
		w.slow(20*time.Second, "DeleteTopic", "DeleteTopic")
		u := w.open("").press("o")
		for _, name := range previews {
			u.press("X Y D Y").enters(name).press("esc").seesNo(name + " stack")
		}
		u.sees("Still running: pr-10, pr-9").picture("orphans-running")
		u.sent("DeleteBucket", "DeleteBucket", "DeleteTopic", "DeleteTopic").wait(time.Second).settle()
		u.sees("nothing to do:", "2 not found").seesNo("need").press("esc").seesNo("need")
	})
}

func TestTheOrphansFollowARunOfAnotherProcess(t *testing.T) {
	inWorld(t, func(w *world) {
		awaitRun := w.interruptShop(firstDeploy, lockCase{isLive: true, seen: resource.Yes})
		defer awaitRun()
		u := w.open("").press("o").sees("Still running: shop").seesNo("Absent", "Every resource")
		awaitRun()
		u.wait(3 * time.Second).settle().sees("Absent").seesNo("Still running")
	})
}

func TestOnlyAStackWithNothingToKeepCanBeDestroyedFromTheOrphans(t *testing.T) {
	killWithAPI := func(w *world, resources ...string) {
		w.write("pr.yaml", append(resources, api("Api", origin))...)
		w.kill("pr.yaml", "CreateApi")
	}
	for name, c := range map[string]struct {
		prepare   func(*world)
		isOffered bool
	}{
		"first deploy, killed twice": {isOffered: true, prepare: func(w *world) {
			w.killPreview("ci", "pr")
			w.unlock("pr")
			killWithAPI(w, previewAlerts, previewFiles, previewJobs)
		}},
		"unlocked": {isOffered: true, prepare: func(w *world) {
			w.killPreview("ci", "pr")
			w.unlock("pr")
		}},
		"throwaway and live": {isOffered: true, prepare: func(w *world) {
			a := w.as("ops")
			a.Asked.Throwaway = "pr"
			w.write("pr.yaml", previewAlerts)
			w.apply(w.Context(), a, w.plan(a, "pr.yaml"))()
			killWithAPI(w, previewAlerts)
		}},
		"live": {prepare: func(w *world) {
			w.deploy("pr.yaml", previewAlerts)
			killWithAPI(w, previewAlerts)
		}},
		"a failed deploy created a resource": {prepare: func(w *world) {
			w.fault(awssim.Denied, "CreateRole", 1)
			w.deploy("pr.yaml", previewAlerts, with("DependsOn: Alerts", role("Pay", "")))
			killWithAPI(w, previewAlerts)
		}},
		"took a resource over": {prepare: func(w *world) {
			w.byHand("CreateLogGroup", named("/shop/audit"), nil)
			w.write("pr.yaml", logs("Audit", 7), api("Api", origin))
			w.killPlanned(rig.Request{Target: "pr.yaml", TakeOver: []string{"Audit"}}, "CreateApi")
		}},
		"moved a resource": {prepare: func(w *world) {
			w.write("pr.yaml", logs("Audit", 7), previewFiles)
			w.kill("pr.yaml", "CreateBucket")
			w.unlock("pr")
			time.Sleep(time.Hour)
			w.write("pr.yaml", logs("AuditLogs", 7), previewFiles, api("Api", origin))
			w.killPlanned(rig.Request{Target: "pr.yaml", Moves: []string{"Audit=AuditLogs"}}, "CreateApi")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				c.prepare(w)
				u := w.open("").press("o").sees("UNFINISHED DEPLOYS 1", "1 needs you")
				if !c.isOffered {
					u.seesNo("destroy").refused("X")
					return
				}
				u.press("X")
				if w.statusOf("pr").Lock != nil {
					u.press("Y")
				}
				u.press("D Y").enters("pr").finish()
				if left := w.statusOf("pr").Counts; len(left) > 0 {
					w.Errorf("the stack still has %v:\n%s", left, u.screen())
				}
			})
		})
	}
}

func (w *world) killPlanned(r rig.Request, operation string) {
	w.killRun(func(ctx context.Context) func() {
		a := w.as("ci")
		c, err := rig.Plan(ctx, a, r)
		w.must(err)
		return w.apply(ctx, a, c)
	}, operation)
}

func TestDestroyingOneStackOfAKilledAppUnlocksAllAndLeavesTheOthers(t *testing.T) {
	inWorld(t, func(w *world) {
		w.killApp()
		u := w.open("").press("o").sees("UNFINISHED DEPLOYS 2", "leaves the release's other stacks")
		name := u.m.top().subject().Name
		u.press("X Y").sent().press("D Y").enters(name).finish().press("esc").sees("UNFINISHED DEPLOYS 1")
		u.press("X").sees("Destroy:")
	})
}

func TestOnlyTheUnfinishedCreatesOfALockedStackHaveAnswers(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", api("OldApi", origin))
		w.deployCreates("shop.yaml", role("Pay", ""))
		w.write("shop.yaml", role("Pay", ""), previewAlerts, previewJobs)
		w.fault(awssim.NotExecutedUnanswered, "CreateQueue", 1)
		w.kill("shop.yaml", "CreateTopic")
		u := w.open("").press("o").on("OldApi").sees("a rollback may need").picture("orphans-locked").lacksAnswer("<delete>")
		u.on("Alerts").press("<delete> D").sees("Unlock shop, then clean up").press("Y").sent("DeleteTopic").sees("cleaned up: 1 of 1")
	})
}

func TestCreatesThatWereLetGoNeedNobodyUntilTheyAppear(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("pr.yaml", api("Api", origin), api("Admin", origin), previewAlerts, previewJobs)
		w.fault(awssim.NotExecutedUnanswered, "CreateApi", 2)
		w.cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.ExecutedLate, Delay: time.Hour})
		w.kill("pr.yaml", "CreateTopic")
		time.Sleep(30 * time.Minute)
		u := w.open("").press("o X Y D Y").enters("pr").press("esc").finish().wait(time.Second).settle()
		u.sees("2 need you", "cannot tell").press("<let-go> B D Y").sent("DeleteTopic").press("esc").sees("3 not found").seesNo("need")
		u.press("esc").sees("1 destroyed stack").seesNo("need")
		time.Sleep(time.Hour)
		u.press("o").sees("1 needs you", "created late", "2 not found")
		w.fault(awssim.Denied, "GetApis", -1)
		u.press("r").sees("3 need you")
	})
}

func TestADestroyLeavesAResourceThatAppearsAfterItsPlan(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("pr.yaml", previewAlerts, previewJobs)
		w.cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.ExecutedLate, Delay: 20 * time.Second})
		w.kill("pr.yaml", "CreateTopic")
		u := w.open("").press("o X Y D Y").enters("pr").sent("DeleteTopic")
		u.press("P D").sees("Jobs").press("Y").enters("pr").sent("DeleteQueue", "DeleteTopic")
	})
}
