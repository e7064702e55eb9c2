package app

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// customResource returns a template entry whose handler is the function Fn.
func customResource(id, properties string) string {
	return "  " + id + ": {Type: Custom::Thing, Properties: {ServiceToken: !GetAtt Fn.Arn, " + properties + "}}\n"
}

func (w *world) requestsFor(operation string) []awssim.Request {
	return lists.Filter(w.cloud.Log(), func(r awssim.Request) bool { return r.Operation == operation })
}

func (w *world) respondAfter(d time.Duration) {
	w.cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
		time.Sleep(d)
		r.Answer(nil)
	})
}

// runApproved runs a change with --yes, whatever its exit code.
func (w *world) runApproved(c *prepare.Change, ctl prepare.Control) runner.Result {
	approvals := plan.Approvals{}
	approvals.GiveAll(c.Plan, plan.ApprovalChange)
	return must(w.Runner.RunAlone(w.ctx, c, approvals.Items(c.Plan), ctl))
}

func TestStacksSendOneRequestAtATimeForOneTarget(t *testing.T) { // S39
	for bucket, wantOverlap := range map[string]bool{"uploads": false, "!Ref AWS::StackName": true} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t)
			w.respondAfter(time.Minute)
			w.write("reclaim.yaml", "stacks: {a: {template: app.yaml}, b: {template: app.yaml}}")
			w.write("app.yaml", function+customResource("Thing", "ServiceTimeout: 90, BucketName: "+bucket))
			p := must(w.Runner.Propose(w.ctx, must(w.Planner.Open(w.ctx, command.PlanOf("reclaim.yaml", "")))))
			p.Given.GiveAll(p.Plan, plan.ApprovalChange)
			must(w.Runner.Run(w.ctx, p, runner.Hooks{}))
			sent := w.requestsFor("Invoke")
			if len(sent) != 2 || len(w.checkedOrphans()) > 0 {
				t.Fatalf("%s: want two completed requests, got %+v", bucket, sent)
			}
			if gap := sent[1].At.Sub(sent[0].At); (gap < time.Minute) != wantOverlap {
				t.Errorf("%s: the requests were %s apart", bucket, gap)
			}
			if uploads := w.requestsFor("PutObject"); len(uploads) != 3 {
				t.Errorf("want one test upload and two responses, got %d uploads", len(uploads))
			}
		})
	}
}

func TestAnInterruptedRunSendsNoQueuedRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.respondAfter(2 * time.Minute)
		c := w.plan(function + customResource("A", "BucketName: uploads") + customResource("B", "BucketName: uploads"))
		stop := make(chan struct{})
		time.AfterFunc(time.Minute, func() { close(stop) })
		r := w.runApproved(c, prepare.Control{Stop: stop})
		if sent := len(w.requestsFor("Invoke")); sent != 1 || r.Exit != deploy.ExitInterrupted {
			t.Errorf("%d requests, exit code %d", sent, r.Exit)
		}
	})
}

// warningLog collects the warnings of a run.
type warningLog struct {
	mu   sync.Mutex
	text string
}

func (l *warningLog) Emit(e event.Envelope) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if warning, ok := e.Event.(event.Warning); ok {
		l.text += warning.Text + "\n"
	}
}

func TestAHandlersCrashIsShownOnceAndTheDeployKeepsWaiting(t *testing.T) { // S49
	const mayLog = "      ManagedPolicyArns: [arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole]\n"
	resources := strings.Replace(function, "  Fn:", mayLog+"  Fn:", 1) + customResource("Thing", "Key: !Ref Key")
	for secret, wantErrors := range map[bool]int{false: 1, true: 0} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t)
			w.cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
				r.Log("[ERROR] KeyError: 'Size'")
				time.Sleep(time.Minute)
				r.Answer(nil)
			})
			c := w.plan(fmt.Sprintf("Parameters: {Key: {Type: String, Default: hunter2, NoEcho: %t}}\n", secret) + resources)
			var shown warningLog
			r := w.runApproved(c, prepare.Control{Sink: &shown})
			if r.Exit != 0 || strings.Count(shown.text, "crash") != 1 || strings.Count(shown.text, "KeyError") != wantErrors {
				t.Errorf("secret %t: exit code %d, with these warnings:\n%s", secret, r.Exit, shown.text)
			}
		})
	}
}

func TestAHandlerThatCouldNotRespondIsNotInvoked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.cloud.RequireEncryption()
		r := w.apply(deploy.ExitError, w.plan(function+customResource("Thing", "ServiceTimeout: 10")))
		for _, want := range []string{"reclaim-answers-123456789012-eu-west-1", "service control policy"} {
			if !slices.ContainsFunc(r.Items, func(it deploy.ItemResult) bool { return strings.Contains(it.Reason, want) }) {
				t.Errorf("no result mentions %q: %+v", want, r.Items)
			}
		}
		if len(w.requestsFor("Invoke")) > 0 || len(w.checkedOrphans()) > 0 {
			t.Error("the request was sent or recorded")
		}
		if n := len(w.requestsFor("PutObject")); n != 1 {
			t.Errorf("%d test uploads, want 1", n)
		}
	})
}

func TestAWaitHandleWarnsOfAnEncryptionPolicy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.cloud.RequireEncryption()
		c := w.plan(`Resources:
  Handle: {Type: AWS::CloudFormation::WaitConditionHandle}
  Wait: {Type: AWS::CloudFormation::WaitCondition, Properties: {Handle: !Ref Handle, Count: 0, Timeout: 1}}`)
		var shown warningLog
		r := w.runApproved(c, prepare.Control{Sink: &shown})
		if r.Exit != 0 || !strings.Contains(shown.text, "reclaim-signals-") {
			t.Errorf("exit code %d, with these warnings:\n%s", r.Exit, shown.text)
		}
	})
}

// defaultIDWorld has a handler whose physical ID is the name of a log stream. The property Size selects the stream.
type defaultIDWorld struct {
	*world
	deletes chan *awssim.CustomRequest
}

func logStream(size any) string { return fmt.Sprint("2026/01/31/[$LATEST]", size) }

func thingOfSize(size string) string { return function + customResource("Thing", "Size: "+size) }

func newDefaultIDWorld(t *testing.T) *defaultIDWorld {
	w := &defaultIDWorld{newWorld(t), make(chan *awssim.CustomRequest, 10)}
	w.cloud.HandleCustomResources(func(r *awssim.CustomRequest) {
		if r.RequestType == "Delete" {
			w.deletes <- r
		}
		r.Answer(map[string]any{"PhysicalResourceId": logStream(r.ResourceProperties["Size"])})
	})
	w.apply(0, w.plan(thingOfSize("1")))
	return w
}

// wantOrphaned checks that a template plans no change, and that the ID of oldSize is the only orphan.
func (w *defaultIDWorld) wantOrphaned(template, oldSize string) {
	w.t.Helper()
	if p := w.plan(template).Plan; p.Any(func(it *plan.Item) bool { return it.Action != action.Noop }) {
		w.t.Errorf("the next plan has changes: %+v", p.Items)
	}
	if o := w.onlyOrphan(); o.Physical != logStream(oldSize) || len(w.deletes) > 0 {
		w.t.Errorf("%d Delete requests, and the orphan is %+v", len(w.deletes), o)
	}
}

// wantDeleted checks that the ID of oldSize got the only Delete, with its own properties.
func (w *defaultIDWorld) wantDeleted(oldSize string) {
	w.t.Helper()
	if orphans := w.checkedOrphans(); len(w.deletes) != 1 || len(orphans) > 0 {
		w.t.Fatalf("%d Delete requests, and the orphans are %+v", len(w.deletes), orphans)
	}
	r := <-w.deletes
	if r.PhysicalID != logStream(oldSize) || r.ResourceProperties["Size"] != oldSize || r.StackID == "" {
		w.t.Errorf("the Delete is %+v", r)
	}
}

func TestAnOldDefaultID(t *testing.T) { // S48
	testtool.Long(t)
	for name, test := range map[string]func(*defaultIDWorld){
		"is deleted if that is approved": func(w *defaultIDWorld) {
			approval := plan.ApprovedItem{ID: "Thing", Approvals: []plan.Approval{plan.ApprovalChange, plan.ApprovalReplace, plan.ApprovalDataLoss}}
			must(w.Runner.RunAlone(w.ctx, w.plan(thingOfSize("2")), []plan.ApprovedItem{approval}, prepare.Control{}))
			w.wantDeleted("1")
		},
		"is otherwise an orphan that can be deleted later": func(w *defaultIDWorld) {
			w.apply(0, w.plan(thingOfSize("2")))
			w.wantOrphaned(thingOfSize("2"), "1")
			o := w.onlyOrphan()
			w.resolve(o, action.Delete)
			removal := must(w.Planner.PlanRemoval(w.ctx, o.Stack, record.Ref{ID: o.ID, Gen: o.Gen}))
			w.apply(0, removal, plan.ApprovalDelete, plan.ApprovalDataLoss)
			w.wantDeleted("1")
		},
		"is no orphan once the handler returns to it": func(w *defaultIDWorld) {
			w.apply(0, w.plan(thingOfSize("2")))
			w.apply(0, w.plan(thingOfSize("1")))
			w.wantOrphaned(thingOfSize("1"), "2")
		},
		"does not block the deploy after a failed one": func(w *defaultIDWorld) {
			template := thingOfSize("2") + "  Queue: {Type: AWS::SQS::Queue, DependsOn: Thing}\n"
			w.cloud.AddFault(awssim.Fault{Operation: "CreateQueue", Kind: awssim.Denied})
			w.apply(deploy.ExitError, w.plan(template))
			w.apply(0, w.plan(template))
			w.wantOrphaned(template, "1")
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(newDefaultIDWorld(t)) })
		})
	}
}
