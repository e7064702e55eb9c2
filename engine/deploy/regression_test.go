package deploy_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/providers/awssim"
)

// Regression tests for bugs that the schedule explorer found.

// Another run has already removed the resource, so its record is nil.
func TestADeleteThatAnotherRunFinished(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	p := w.planDestroy()
	wantDone(t, w.destroy())
	before := len(w.sim.Log())
	o := w.run(approved(p, nil))
	if o.Exit != 0 || result(o, "Logs") != event.Unchanged || len(w.changing(before)) > 0 {
		t.Errorf("exit %d %+v, sent %v", o.Exit, o.Items, w.changing(before))
	}
}

// Row 11, S18: a put whose object is deleted before the first read needs no decision. Deploy recreates it; destroy drops the record.
func TestAnAcknowledgedPutThatIsGoneIsNotStuck(t *testing.T) {
	for name, next := range map[string]struct {
		run  func(*world) deploy.Outcome
		want int
	}{
		"deployed again": {func(w *world) deploy.Outcome { return w.deploy(stack(rule)) }, 1},
		"destroyed":      {(*world).destroy, 0},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			h := w.hook()
			h.answered = func(_, call string, err error) error {
				if call == "create" {
					w.stranger("DeleteRule", map[string]any{"Name": "nightly"})
				}
				return err
			}
			g := w.graph(stack(rule))
			p := w.plan(g)
			e := w.env()
			e.Store = &doomed{Store: w.store, die: func() {}, dead: func(r record.Record) bool { return r.Status == record.Acknowledged }}
			_, err := deploy.Run(t.Context(), e, approved(p, g))
			must(t, err)
			w.cloud = h.Cloud
			w.elapse()
			wantDone(t, w.recover(deploy.RecoverRequest{TakeLock: w.lockedBy(), Auto: true}))
			wantDone(t, next.run(w))
			if n := len(w.sim.State().Rules); n != next.want || len(w.records()) != next.want {
				t.Errorf("%d rules, records %v; want %d", n, w.records(), next.want)
			}
		})
	}
}

// A field that drifts during the run is not written, because the plan did not show it.
func TestAnAdoptionWritesOnlyWhatItsPlanShowed(t *testing.T) {
	w := newWorld(t)
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app"})
	w.stranger("PutRetentionPolicy", map[string]any{"logGroupName": "/orders/app", "retentionInDays": 14})
	w.hook().answered = func(_, call string, err error) error {
		if call == "TagResource" {
			w.stranger("PutRetentionPolicy", map[string]any{"logGroupName": "/orders/app", "retentionInDays": 7})
		}
		return err
	}
	o := w.adopting(stack(logs), "Logs")
	if result(o, "Logs") != event.Stale || w.sim.State().LogGroups[0].RetentionInDays != 7 {
		t.Errorf("%s, the retention is %d; want it stale and 7 left", problems(o), w.sim.State().LogGroups[0].RetentionInDays)
	}
}

// S20: an interrupted take-over of a type without identity leaves no evidence, so the plan must not delete.
func TestAnUnrecordedObjectIsNotPlannedForDeletion(t *testing.T) {
	w := newWorld(t)
	w.stranger("PutRule", map[string]any{"Name": "nightly", "ScheduleExpression": "rate(1 day)"})
	g := w.graph(stack(rule))
	opt := map[string]string{"Rule": ""}
	p, err := planner.Make(t.Context(), w.planEnv(), g, w.stack, planner.Options{Adopt: opt})
	must(t, err)
	e := w.env()
	e.Store = &doomed{Store: w.store, die: func() {}, dead: func(r record.Record) bool { return r.Status == record.Updating }}
	_, err = deploy.Run(t.Context(), e, deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Adopt: opt, Parallel: 1})
	must(t, err)
	w.recover(deploy.RecoverRequest{TakeLock: w.lockedBy()})
	w.elapse()
	if it := w.planDestroy().Item("Rule", 0); it.Action != action.Blocked || it.Reason != verdict.Foreign {
		t.Errorf("planned %s (%s): %s", it.Action, it.Reason, it.Detail)
	}
}

// A take-over is approved for one object, not for another that replaces it mid-run.
func TestAnAdoptionTakesOneObjectOver(t *testing.T) {
	w := newWorld(t)
	group := map[string]any{"logGroupName": "/orders/app"}
	w.stranger("CreateLogGroup", group)
	w.hook().answered = func(_, call string, err error) error {
		if call == "TagResource" {
			w.stranger("DeleteLogGroup", group)
			w.pass(time.Second)
			w.stranger("CreateLogGroup", group)
		}
		return err
	}
	o := w.adopting(stack(logs), "Logs")
	if result(o, "Logs") != event.Stale || len(w.sim.State().LogGroups[0].Tags) > 0 {
		t.Errorf("%s; tags %v: want it stale and the other one left alone", problems(o), w.sim.State().LogGroups[0].Tags)
	}
}

// S22: removals precede the delete of an old generation that they depend on, so one deploy is enough.
func TestAReplacedParentGoesAfterAChildThatIsRemoved(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.to(w.env(), stack(api, endpoint, route)))
	o := w.to(w.env(), stack(strings.Replace(api, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1)))
	if wantDone(t, o); len(w.sim.State().Apis) != 1 || len(w.records()) != 1 {
		t.Errorf("%d APIs, records %v: want one of each", len(w.sim.State().Apis), w.records())
	}
}

// S23: a rollback keeps an object that an unanswered update may refer to. A refused update does not count.
func TestARollbackKeepsWhatAnUnansweredUpdateMayReferTo(t *testing.T) {
	for executed, want := range map[resource.Tri]action.Kind{resource.Perhaps: action.Blocked, resource.No: action.Delete} {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(strings.Replace(file, `!Sub "url=${Api.ApiEndpoint} role=${Role.Arn}"`, "none", 1))))
		h := w.hook()
		h.changing = func(typ, call string) error {
			if typ != "Std::FS::File" {
				return nil
			}
			return &resource.Error{Kind: resource.AccessDenied, Op: call, Executed: executed, Err: errors.New("no")}
		}
		o := w.deploy(stack(role, api, logs, file))
		h.changing = nil
		if result(o, "File") != event.Failed {
			t.Fatalf("%s, want the update of the file to fail", problems(o))
		}
		for _, id := range []string{"Role", "Api"} {
			if it := w.planRollback(o.RunID).Item(id, 0); it.Action != want {
				t.Errorf("executed %v: %s is planned to %s: %s", executed, id, it.Action, it.Detail)
			}
		}
	}
}

// Row 2: the nonce picks the object, even if a copy with our other tags sorts first.
func TestOfSeveralObjectsTheOneWithTheNonceIsReclaimed(t *testing.T) {
	w := newWorld(t)
	h := w.hook()
	h.answered = func(_, call string, err error) error {
		if call != "create" {
			return err
		}
		tags := map[string]any{"reclaim:store": w.store.ID(), "reclaim:stack": w.stack.String(), "reclaim:resource": "Api", "reclaim:nonce": "copied"}
		for range 12 { // IDs are random; one must sort before ours
			w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP", "tags": tags})
		}
		return &resource.Error{Kind: resource.Uncertain, Op: call, Executed: resource.Perhaps, Err: errors.New("connection reset")}
	}
	wantDone(t, w.deploy(stack(api)))
	r := w.records()["Api"]
	for _, a := range w.sim.State().Apis {
		if mine := a.Tags["reclaim:nonce"] == r.Intent.Nonce; mine != (a.ID == r.Physical) {
			t.Errorf("the record says %s; the API with its nonce is %s: %v", r.Physical, a.ID, mine)
		}
	}
}

// The result of a planned wait names the action taken.
func TestAWaitIsReportedAsItsFinalAction(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	w.stranger("DeleteLogGroup", map[string]any{"logGroupName": "/orders/app"})
	g := w.graph(stack(logs))
	p := w.plan(g)
	if it := p.Item("Logs", 0); it.Action != action.Wait {
		t.Fatalf("planned %s (%s)", it.Action, it.Detail)
	}
	o := w.run(approved(p, g))
	if len(o.Items) != 1 || o.Items[0].Action != action.Create || o.Items[0].Result != event.Done {
		t.Errorf("%s, want one create that is done", problems(o))
	}
}

// A planned wait shows no fields, so drift found after it is left to the next plan.
func TestAChangeToAnInvisibleObjectIsNotOverwritten(t *testing.T) {
	w := newWorld(t)
	w.undoDrift()
	w.deploy(stack(logs))
	w.sim.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Lag, Delay: time.Hour})
	g := w.graph(stack(logs))
	p := w.plan(g)
	if it := p.Item("Logs", 0); it.Action != action.Wait {
		t.Fatalf("planned %s (%s)", it.Action, it.Detail)
	}
	w.sim.ClearFaults()
	w.stranger("PutRetentionPolicy", map[string]any{"logGroupName": "/orders/app", "retentionInDays": 7})
	o := w.run(approved(p, g))
	if result(o, "Logs") != event.Stale || w.sim.State().LogGroups[0].RetentionInDays != 7 {
		t.Errorf("%s, the retention is %d; want it stale and 7 left", problems(o), w.sim.State().LogGroups[0].RetentionInDays)
	}
	wantDone(t, w.deploy(stack(logs)))
	if got := w.sim.State().LogGroups[0].RetentionInDays; got != 14 {
		t.Errorf("the next deploy left %d", got)
	}
}

// S19: equal settings were the only evidence of ownership, so reverting drift needs approval.
func TestAPresumedObjectIsNotRevertedWithoutApproval(t *testing.T) {
	w := newWorld(t)
	text := stack(api, endpoint)
	w.deploy(stack(api))
	w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.ExecutedUnanswered})
	g := w.graph(text)
	p := w.plan(g)
	e := w.env()
	e.Sink = event.SinkFunc(func(n event.Envelope) {
		if j, ok := n.Event.(event.Judged); ok && j.Row == "5" {
			at := w.integrations()[0]
			w.stranger("UpdateIntegration", map[string]any{"apiId": w.sim.State().Apis[0].ID, "integrationId": at.ID, "integrationMethod": "PUT"})
		}
	})
	o, err := deploy.Run(t.Context(), e, approved(p, g))
	must(t, err)
	if result(o, "Endpoint") != event.Blocked || w.executed("UpdateIntegration") != 0 {
		t.Errorf("%s, %d updates of ours: want it blocked, and none", problems(o), w.executed("UpdateIntegration"))
	}
	if it := w.plan(g).Item("Endpoint", 0); !slices.Contains(it.Needs, plan.ApprovalPresumed) {
		t.Errorf("changing it back asks for %v", it.Needs)
	}
	wantDone(t, w.deploy(text)) // with every approval
	w.wantNoop(text)
}

// A refused create made nothing, so a new name needs no recovery first.
func TestARefusedCreateDoesNotBlockARename(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.Refused, Code: "MalformedPolicyDocument",
		Message: "Syntax errors in policy."})
	if o := w.deploy(stack(named(role, "one"))); result(o, "Role") != event.Failed {
		t.Fatalf("the refused create: %s", problems(o))
	}
	wantDone(t, w.deploy(stack(named(role, "two"))))
	if roles, r := w.sim.State().Roles, w.records()["Role"]; len(roles) != 1 || roles[0].Name != "two" || r.Gen != 2 {
		t.Errorf("roles %v, generation %d", roles, r.Gen)
	}
	w.wantNoop(stack(named(role, "two")))
}

// Our object is gone and a stranger has the new name, so the plan blocks and offers a take-over.
func TestAnObjectThatBlocksARecreateCanBeAdopted(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	w.elapse()
	moved := stack(strings.Replace(logs, "/orders/app", "/orders/new", 1))
	w.stranger("DeleteLogGroup", map[string]any{"logGroupName": "/orders/app"})
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/new"})
	if it := w.plan(w.graph(moved)).Item("Logs", 0); it.Action != action.Blocked || !strings.Contains(it.Detail, "--take-over Logs=/orders/new") {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
	wantDone(t, w.adopting(moved, "Logs"))
	w.wantNoop(moved)
}
