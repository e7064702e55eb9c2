package deploy_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/providers/awssim"
)

// What the schedule explorer found, each by itself.

// A plan that removes a resource is carried out after another run has removed it: there is nothing left to do, and the run
// says so. It was a nil record.
func TestARemovalThatAnotherRunHasMade(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	p := w.planDestroy()
	wantDone(t, w.destroy())
	before := len(w.sim.Log())
	o := w.run(deploy.Request{Plan: p, Approvals: approveAll(p)})
	if o.Exit != 0 || result(o, "Logs") != event.Unchanged || len(w.changing(before)) > 0 {
		t.Errorf("exit %d %+v, sent %v", o.Exit, o.Items, w.changing(before))
	}
}

// Row 11, S18: a put that was acknowledged and whose object is deleted before a read could prove it is gone, which nobody has
// to decide: recovering leaves it to a plan, and the next deploy makes it again, the next destroy lets its record go. Both said
// "decide it", and nothing was offered.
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
			_, err := deploy.Run(t.Context(), e, deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Parallel: 1})
			must(t, err)
			w.cloud = h.Cloud
			w.elapse()
			wantDone(t, w.recover(deploy.RecoverRequest{TakeHold: w.heldBy(), Auto: true}))
			wantDone(t, next.run(w))
			if n := len(w.sim.State().Rules); n != next.want || len(w.records()) != next.want {
				t.Errorf("%d rules, records %v; want %d", n, w.records(), next.want)
			}
		})
	}
}

// A field that matched when the plan was made, and that somebody else changes after the run has begun on the resource, is not
// written: the plan did not show it. Every compared field counted as shown.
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
		t.Errorf("%s, the retention is %d; want it stale and 7 left", told(o), w.sim.State().LogGroups[0].RetentionInDays)
	}
}

// S20: an adoption that dies before anything of the object is recorded leaves a record that nothing tells the object by, where
// the type has no identity. A plan says that it will not be deleted; it used to plan a deletion that the service call refuses,
// again and again.
func TestWhatNothingIsRecordedOfIsNotPlannedToBeDeleted(t *testing.T) {
	w := newWorld(t)
	w.stranger("PutRule", map[string]any{"Name": "nightly", "ScheduleExpression": "rate(1 day)"})
	g := w.graph(stack(rule))
	opt := map[string]string{"Rule": ""}
	p, err := plan.Make(t.Context(), w.planEnv(), g, w.stack, plan.Options{Adopt: opt})
	must(t, err)
	e := w.env()
	e.Store = &doomed{Store: w.store, die: func() {}, dead: func(r record.Record) bool { return r.Status == record.Updating }}
	_, err = deploy.Run(t.Context(), e, deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Adopt: opt, Parallel: 1})
	must(t, err)
	w.recover(deploy.RecoverRequest{TakeHold: w.heldBy()})
	w.elapse()
	if it := w.planDestroy().Item("Rule", 0); it.Action != plan.Blocked || it.Reason != plan.Foreign {
		t.Errorf("planned %s (%s): %s", it.Action, it.Reason, it.Detail)
	}
}

// An adoption is approved of one object. What somebody else puts into its place while the run is at it is not taken over too.
func TestAnAdoptionTakesOneObjectOver(t *testing.T) {
	w := newWorld(t)
	group := map[string]any{"logGroupName": "/orders/app"}
	w.stranger("CreateLogGroup", group)
	w.hook().answered = func(_, call string, err error) error {
		if call == "TagResource" {
			w.stranger("DeleteLogGroup", group)
			must(t, w.clock.Sleep(t.Context(), time.Second))
			w.stranger("CreateLogGroup", group)
		}
		return err
	}
	o := w.adopting(stack(logs), "Logs")
	if result(o, "Logs") != event.Stale || len(w.sim.State().LogGroups[0].Tags) > 0 {
		t.Errorf("%s; tags %v: want it stale and the other one left alone", told(o), w.sim.State().LogGroups[0].Tags)
	}
}

// S22: what a run removes is gone before the replaced generation that it depends on goes, so that one deploy is enough. The old
// generation stayed, and needed another.
func TestAReplacedParentGoesAfterAChildThatIsRemoved(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.to(w.env(), stack(api, endpoint, route)))
	o := w.to(w.env(), stack(strings.Replace(api, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1)))
	if wantDone(t, o); len(w.sim.State().Apis) != 1 || len(w.records()) != 1 {
		t.Errorf("%d APIs, records %v: want one of each", len(w.sim.State().Apis), w.records())
	}
}

// S23: what an unanswered update may have made something refer to is not rolled back. Until the update was finished, the record named
// only what it had referred to before, and the new object was deleted under it. A refused update has changed nothing.
func TestARollbackKeepsWhatAnUnansweredUpdateMayReferTo(t *testing.T) {
	for executed, want := range map[resource.Tri]plan.Action{resource.Perhaps: plan.Blocked, resource.No: plan.Delete} {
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
			t.Fatalf("%s, want the update of the file to fail", told(o))
		}
		for _, id := range []string{"Role", "Api"} {
			if it := w.planRollback(o.Execution).Item(id, 0); it.Action != want {
				t.Errorf("executed %v: %s is planned to %s: %s", executed, id, it.Action, it.Detail)
			}
		}
	}
}

// Row 2: what carries the nonce is reclaimed, whatever is listed beside it. A run by itself took the first object that no strike
// ruled out, in the order of their IDs: a stranger's, with our tags copied by hand, and ours was lost.
func TestOfSeveralObjectsTheOneWithTheNonceIsReclaimed(t *testing.T) {
	w := newWorld(t)
	h := w.hook()
	h.answered = func(_, call string, err error) error {
		if call != "create" {
			return err
		}
		tags := map[string]any{"reclaim:store": w.store.ID(), "reclaim:stack": w.stack.String(), "reclaim:resource": "Api", "reclaim:nonce": "copied"}
		for range 12 { // their IDs are drawn, and one comes before ours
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

// What came of a planned wait is called by what was done.
func TestAWaitIsToldAsWhatItLedTo(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	w.stranger("DeleteLogGroup", map[string]any{"logGroupName": "/orders/app"})
	g := w.graph(stack(logs))
	p := w.plan(g)
	if it := p.Item("Logs", 0); it.Action != plan.Wait {
		t.Fatalf("planned %s (%s)", it.Action, it.Detail)
	}
	o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p)})
	if len(o.Items) != 1 || o.Items[0].Action != string(plan.Create) || o.Items[0].Result != event.Done {
		t.Errorf("%s, want one create that is done", told(o))
	}
}

// A plan that waits for what cannot be seen yet shows no field of it. What somebody else has changed by the time it is seen is
// not written over: it is for the next plan to show.
func TestWhatChangedWhileItCouldNotBeSeenIsNotWrittenOver(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	w.sim.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Lag, Delay: time.Hour})
	g := w.graph(stack(logs))
	p := w.plan(g)
	if it := p.Item("Logs", 0); it.Action != plan.Wait {
		t.Fatalf("planned %s (%s)", it.Action, it.Detail)
	}
	w.sim.ClearFaults()
	w.stranger("PutRetentionPolicy", map[string]any{"logGroupName": "/orders/app", "retentionInDays": 7})
	o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p)})
	if result(o, "Logs") != event.Stale || w.sim.State().LogGroups[0].RetentionInDays != 7 {
		t.Errorf("%s, the retention is %d; want it stale and 7 left", told(o), w.sim.State().LogGroups[0].RetentionInDays)
	}
	wantDone(t, w.deploy(stack(logs)))
	if got := w.sim.State().LogGroups[0].RetentionInDays; got != 14 {
		t.Errorf("the next deploy left %d", got)
	}
}

// S19: what is only presumed ours was taken for ours because it was as we had sent it. What somebody else changes on it from then on
// is not changed back without being asked about: it may be his. The run that had reclaimed it did that by itself.
func TestWhatIsPresumedOursIsNotChangedBackUnasked(t *testing.T) {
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
	o, err := deploy.Run(t.Context(), e, deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Parallel: 1})
	must(t, err)
	if result(o, "Endpoint") != event.Blocked || w.executed("UpdateIntegration") != 0 {
		t.Errorf("%s, %d updates of ours: want it blocked, and none", told(o), w.executed("UpdateIntegration"))
	}
	if it := w.plan(g).Item("Endpoint", 0); !slices.Contains(it.Needs, plan.GrantPresumed) {
		t.Errorf("changing it back asks for %v", it.Needs)
	}
	wantDone(t, w.deploy(text)) // with every approval
	w.wantNoop(text)
}

// The service refuses a create, so that nothing was made, and config gives the resource another name: it is made under that one, and the
// refused one is given up. It was blocked, for a recovery that would only have sent the refused one again.
func TestARefusedCreateDoesNotHoldUpAnotherName(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.Refused, Code: "MalformedPolicyDocument"})
	if o := w.deploy(stack(named(role, "one"))); result(o, "Role") != event.Failed {
		t.Fatalf("the refused create: %s", told(o))
	}
	wantDone(t, w.deploy(stack(named(role, "two"))))
	if roles, r := w.sim.State().Roles, w.records()["Role"]; len(roles) != 1 || roles[0].Name != "two" || r.Gen != 2 {
		t.Errorf("roles %v, generation %d", roles, r.Gen)
	}
	w.wantNoop(stack(named(role, "two")))
}

// What is recorded is gone, and at the place that config names now is a stranger's: the plan says whose it is and how to take it over. It
// planned a create, which every deploy refused to send.
func TestWhatIsInTheWayOfWhatIsGoneCanBeAdopted(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	w.elapse()
	moved := stack(strings.Replace(logs, "/orders/app", "/orders/new", 1))
	w.stranger("DeleteLogGroup", map[string]any{"logGroupName": "/orders/app"})
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/new"})
	if it := w.plan(w.graph(moved)).Item("Logs", 0); it.Action != plan.Blocked || !strings.Contains(it.Detail, "--take-over Logs=/orders/new") {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
	wantDone(t, w.adopting(moved, "Logs"))
	w.wantNoop(moved)
}
