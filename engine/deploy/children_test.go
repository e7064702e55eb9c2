package deploy_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// Rows 5 and 6: without name or tags, only a single equal object is presumed ours, after the window. With two, the user chooses.
func TestALostIntegrationIsPresumedOrChosen(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	text := stack(api, endpoint)
	t.Run("one equal candidate is presumed ours, after the window", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		w.killed(text, sending("Endpoint"))
		w.wantRow("Endpoint", "5") // taking over the lock outlasted the window
		before := len(w.sim.Log())
		wantDone(t, w.deploy(text))
		if sent := w.changing(before); len(sent) != 0 || len(w.integrations()) != 1 {
			t.Errorf("sent %v, %d integrations are there", sent, len(w.integrations()))
		}
		if r := w.records()["Endpoint"]; r.Origin != record.Presumed || r.Status != record.Created {
			t.Errorf("its origin is %s and its status %s", r.Origin, r.Status)
		}
		w.wantNoop(text)
		if it := w.planDestroy().Item("Endpoint", 0); !slices.Contains(it.Needs, plan.ApprovalPresumed) {
			t.Errorf("destroying what is presumed ours asks for %v", it.Needs)
		}
	})
	t.Run("an answer that was lost in the run is nothing to go by inside the window, and is for recover --yes after it", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.ExecutedUnanswered})
		g := w.graph(text)
		p := w.plan(g)
		if o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Strict: true}); o.Exit != deploy.ExitUncertain {
			t.Errorf("exit %d: %s", o.Exit, problems(o))
		}
		w.wantRow("Endpoint", "5w")
		w.elapse()
		wantDone(t, w.recover(deploy.RecoverRequest{Auto: true}))
		wantDone(t, w.deploy(text))
		if len(w.integrations()) != 1 || w.executed("CreateIntegration") != 1 {
			t.Errorf("%d integrations, %d creates", len(w.integrations()), w.executed("CreateIntegration"))
		}
		w.wantNoop(text)
	})
	t.Run("a run that may waits for the window itself", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.ExecutedUnanswered})
		began := w.clock.Now()
		wantDone(t, w.deploy(text))
		if waited := w.clock.Now().Sub(began); waited < 10*time.Second {
			t.Errorf("it waited %s, and the window is 10 s", waited)
		}
		if r := w.records()["Endpoint"]; r.Origin != record.Presumed || w.executed("CreateIntegration") != 1 {
			t.Errorf("its origin is %s, after %d creates", r.Origin, w.executed("CreateIntegration"))
		}
	})
	t.Run("two equal candidates are ambiguous, and one is chosen by its ID", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		w.killed(text, sending("Endpoint"))
		w.alike()
		w.elapse()
		w.wantRow("Endpoint", "6")
		before := len(w.sim.Log())
		if o := w.deploy(text); o.Exit != deploy.ExitUncertain {
			t.Errorf("exit %d: %s", o.Exit, problems(o))
		}
		chosen := w.findings()["Endpoint"].Candidates[1].Physical
		wantDone(t, w.decideAs("Endpoint", action.Reclaim, chosen))
		if r := w.records()["Endpoint"]; r.Physical != chosen || r.Origin != record.Presumed {
			t.Errorf("the record has %s by %s, want %s presumed", r.Physical, r.Origin, chosen)
		}
		wantDone(t, w.deploy(text))
		if sent := w.changing(before); len(sent) != 0 || len(w.integrations()) != 2 {
			t.Errorf("sent %v, %d integrations are there", sent, len(w.integrations()))
		}
		w.wantNoop(text)
	})
	t.Run("an equal sibling that was there before is no candidate", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		planned := w.request(text) // A plan that sees the sibling blocks the create.
		w.alike()
		w.killedRequest(planned, sending("Endpoint"))
		theirs := w.integrations()[0].ID
		w.elapse()
		w.wantRow("Endpoint", "5")
		wantDone(t, w.deploy(text))
		if r := w.records()["Endpoint"]; strings.Contains(r.Physical, theirs) || len(w.integrations()) != 2 {
			t.Errorf("the record has %s, which a stranger made; %d are there", r.Physical, len(w.integrations()))
		}
		w.wantNoop(text)
		w.destroyChild(t, "Endpoint", stack(api))
		if left := w.integrations(); len(left) != 1 || left[0].ID != theirs {
			t.Errorf("%d integrations are left", len(left))
		}
	})
	t.Run("only a sibling that was there before: nothing was made by us, and nobody knows what may come", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		planned := w.request(text) // A plan that sees the sibling blocks the create.
		w.alike()
		w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.NotExecutedUnanswered})
		w.killedRequest(planned, sending("Endpoint"))
		w.elapse()
		w.wantRow("Endpoint", "14")
		before := len(w.sim.Log())
		if o := w.deploy(text); o.Exit != deploy.ExitUncertain || len(w.changing(before)) != 0 {
			t.Errorf("exit %d, sent %v", o.Exit, w.changing(before))
		}
		wantDone(t, w.decideAs("Endpoint", action.Retry, ""))
		wantDone(t, w.deploy(text))
		if len(w.integrations()) != 2 {
			t.Errorf("%d integrations are there", len(w.integrations()))
		}
		w.wantNoop(text)
	})
}

// S5: the plan mentions a similar unrecorded object, unless it has an owner. Only an equal one without tags blocks a create.
func TestAPlanNamesAPossibleDuplicate(t *testing.T) {
	testtool.Concurrent(t)
	named := func(t *testing.T, w *world, text, id, physical string) {
		t.Helper()
		it := w.plan(w.graph(text)).Item(id, 0)
		if it.Action != action.Create || !slices.Equal(it.Needs, []plan.Approval{plan.ApprovalChange}) {
			t.Errorf("planned as %s, which needs %v", it.Action, it.Needs)
		}
		if says := strings.Contains(it.Detail, command.Shell("--take-over", id+"="+physical)); says != (physical != "") {
			t.Errorf("it says %q; want %q named", it.Detail, physical)
		}
	}
	take := func(w *world, text, id, physical string) deploy.Outcome {
		g, opt := w.graph(text), map[string]string{id: physical}
		p, err := planner.Make(t.Context(), w.planEnv(), g, w.stack, planner.Options{Adopt: opt})
		must(t, err)
		return w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Adopt: opt})
	}
	t.Run("an equal integration that was made by hand", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(stack(api)))
		w.alike()
		text := stack(api, endpoint)
		theirs := w.records()["Api"].Physical + "|" + w.integrations()[0].ID
		it := w.plan(w.graph(text)).Item("Endpoint", 0)
		if it.Action != action.Blocked || !strings.Contains(it.Detail, command.Shell("--take-over", "Endpoint="+theirs)) {
			t.Errorf("planned as %s: %s", it.Action, it.Detail)
		}
		named(t, w, strings.Replace(text, "example.com/orders", "example.com/others", 1), "Endpoint", "")
		wantDone(t, take(w, text, "Endpoint", theirs))
		if r := w.records()["Endpoint"]; r.Physical != theirs || r.Origin != record.ByAdopt || len(w.integrations()) != 1 {
			t.Errorf("the record has %s by %s; %d are there", r.Physical, r.Origin, len(w.integrations()))
		}
		named(t, w, stack(api, endpoint, duplicate), "Twin", "") // Endpoint stands for the equal one.
		wantDone(t, w.deploy(stack(api, endpoint, duplicate)))
		w.wantNoop(stack(api, endpoint, duplicate))
	})
	t.Run("an API of the same name", func(t *testing.T) {
		w := newWorld(t)
		w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP"})
		theirs := w.sim.State().Apis[0].ID
		named(t, w, stack(api), "Api", theirs)
		named(t, w, stack(strings.Replace(api, "Name: orders", "Name: others", 1)), "Api", "")
		wantDone(t, take(w, stack(api), "Api", theirs))
		if r := w.records()["Api"]; r.Physical != theirs || len(w.sim.State().Apis) != 1 {
			t.Errorf("the record has %s; %d are there", r.Physical, len(w.sim.State().Apis))
		}
		w.wantNoop(stack(api))
		named(t, w, stack(api, strings.Replace(api, "Api:", "Other:", 1)), "Other", "")
	})
}

// destroyChild deploys text without id, with every approval.
func (w *world) destroyChild(t *testing.T, id, text string) {
	t.Helper()
	o := w.deploy(text)
	if result(o, id) != event.Done {
		t.Errorf("%s: %s", id, problems(o))
	}
}

// S13: equal untaggable siblings are created in turn, so neither claims the other's object.
func TestEqualSiblingsAreMadeOneAtATime(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	text := stack(api, endpoint, duplicate)
	between := func(w *world) (ops []string) {
		for _, r := range w.sim.Log() {
			if r.Operation == "CreateIntegration" || r.Operation == "GetIntegrations" {
				ops = append(ops, r.Operation)
			}
		}
		first := slices.Index(ops, "CreateIntegration")
		return slices.Compact(ops[first:]) // the second's first read races with the first create
	}
	do := func(w *world, strict bool) deploy.Outcome {
		g := w.graph(text)
		p := w.plan(g)
		return w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Parallel: 16, Strict: strict})
	}
	run := func(w *world) deploy.Outcome { return do(w, false) }
	t.Run("all well", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, run(w))
		if ops := between(w); !slices.Equal(ops, []string{"CreateIntegration", "GetIntegrations", "CreateIntegration"}) {
			t.Errorf("sent %v", ops)
		}
		r := w.records()
		if len(w.integrations()) != 2 || r["Endpoint"].Physical == r["Twin"].Physical {
			t.Errorf("%d integrations; Endpoint has %s, Twin %s", len(w.integrations()), r["Endpoint"].Physical, r["Twin"].Physical)
		}
		w.wantNoop(text)
	})
	t.Run("the answer of the first is lost", func(t *testing.T) {
		w := newWorld(t)
		w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.ExecutedUnanswered})
		run(w)
		w.elapse()
		run(w)
		run(w)
		r := w.records()
		if len(w.integrations()) != 2 || r["Endpoint"].Physical == r["Twin"].Physical || w.executed("CreateIntegration") != 2 {
			t.Errorf("%d integrations; Endpoint has %q, Twin %q", len(w.integrations()), r["Endpoint"].Physical, r["Twin"].Physical)
		}
		w.wantNoop(text)
	})
	t.Run("the first is unresolved", func(t *testing.T) {
		w := newWorld(t)
		w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.ExecutedUnanswered})
		o := do(w, true) // nobody waits
		first, second := "Endpoint", "Twin"
		if result(o, first) == event.Blocked {
			first, second = second, first
		}
		if result(o, first) != event.Uncertain || result(o, second) != event.Blocked || w.executed("CreateIntegration") != 1 || len(w.records()) != 2 {
			t.Fatalf("%s; %d were made", problems(o), w.executed("CreateIntegration"))
		}
		it := w.plan(w.graph(text)).Item(second, 0)
		if !slices.Contains(it.DependsOn, first) {
			t.Errorf("%s is planned as %s, after %v", second, it.Action, it.DependsOn)
		}
		if strings.Contains(it.Detail, "--take-over") { // the existing one is probably the first's
			t.Errorf("%s is offered what %s may have made: %s", second, first, it.Detail)
		}
		w.elapse()
		wantDone(t, run(w))
		if r := w.records(); r[first].Origin != record.Presumed || r[second].Origin == record.Presumed || len(w.integrations()) != 2 {
			t.Errorf("%s is %s, %s is %s; %d are there", first, r[first].Origin, second, r[second].Origin, len(w.integrations()))
		}
		w.wantNoop(text)
	})
	t.Run("the first is for an operator to decide", func(t *testing.T) {
		w := newWorld(t)
		w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.NotExecutedUnanswered})
		do(w, true)
		w.elapse()
		p := w.plan(w.graph(text))
		first, second := "Endpoint", "Twin"
		if p.Item(first, 0).Finding == nil {
			first, second = second, first
		}
		if it := p.Item(second, 0); it.Action != action.Blocked || !strings.Contains(it.Detail, first) {
			t.Errorf("%s is planned as %s: %s", second, it.Action, it.Detail)
		}
		before := w.executed("CreateIntegration")
		run(w)
		if w.executed("CreateIntegration") != before {
			t.Error("an equal one was made beside an unresolved create")
		}
		wantDone(t, w.decideAs(first, action.Retry, ""))
		wantDone(t, run(w))
		w.wantNoop(text)
	})
}

// A route's key is unique in its API.
func TestARouteIsIdentifiedByItsNaturalKey(t *testing.T) {
	testtool.Concurrent(t)
	testtool.Long(t)
	text := stack(api, route)
	theirs := func(w *world) {
		w.stranger("CreateRoute", map[string]any{"apiId": w.sim.State().Apis[0].ID, "routeKey": "POST /orders", "operationName": "theirs"})
	}
	t.Run("a stranger's is foreign, and can be adopted", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		theirs(w)
		if it := w.plan(w.graph(text)).Item("Route", 0); it.Action != action.Blocked || it.Reason != verdict.Foreign {
			t.Errorf("planned %s %s: %s", it.Action, it.Reason, it.Detail)
		}
		before := len(w.sim.Log())
		if o := w.deploy(text); o.Exit != deploy.ExitBlocked || len(w.changing(before)) != 0 {
			t.Errorf("exit %d, sent %v", o.Exit, w.changing(before))
		}
		wantDone(t, w.adopting(text, "Route"))
		if got := w.routes(); len(got) != 1 || got[0].OperationName != "order" || w.records()["Route"].Origin != record.ByAdopt {
			t.Errorf("there are %d routes, the record is by %s", len(got), w.records()["Route"].Origin)
		}
		w.wantNoop(text)
	})
	t.Run("a lost answer is presumed ours by key and params", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		w.killed(text, sending("Route"))
		w.elapse()
		w.wantRow("Route", "5")
		wantDone(t, w.deploy(text))
		if w.executed("CreateRoute") != 1 || len(w.routes()) != 1 {
			t.Errorf("%d creates, %d routes", w.executed("CreateRoute"), len(w.routes()))
		}
		w.wantNoop(text)
	})
	t.Run("S3: two resources with one natural key are refused", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		both := stack(api, route, strings.Replace(route, "Route:", "Again:", 1))
		if o := w.deploy(both); o.Exit != deploy.ExitBlocked || len(w.routes()) != 0 {
			t.Errorf("exit %d: %s; %d routes", o.Exit, problems(o), len(w.routes()))
		}
		wantDone(t, w.deploy(text))
		if it := w.plan(w.graph(both)).Item("Again", 0); it.Reason != verdict.ClaimedTwice ||
			!strings.Contains(it.Detail, w.records()["Route"].Physical) {
			t.Errorf("planned %s %s: %s", it.Action, it.Reason, it.Detail)
		}
		if o := w.deploy(both); result(o, "Again") != event.Blocked || result(o, "Route") != event.Unchanged || len(w.routes()) != 1 {
			t.Errorf("%s; %d routes", problems(o), len(w.routes()))
		}
	})
	t.Run("S3: two of them in an API that is made in the same run: one is made, and the other refused", func(t *testing.T) {
		w := newWorld(t)
		o := w.deploy(stack(api, route, strings.Replace(route, "Route:", "Again:", 1)))
		if o.Exit == 0 || w.executed("CreateRoute") != 1 || len(w.records()) != 2 {
			t.Errorf("exit %d, %d routes made, records %v", o.Exit, w.executed("CreateRoute"), w.records())
		}
	})
	t.Run("a key that changes in place keeps the ID", func(t *testing.T) {
		w := newWorld(t)
		wantDone(t, w.deploy(text))
		id := w.routes()[0].ID
		moved := strings.Replace(text, "POST /orders", "PUT /orders", 1)
		wantDone(t, w.deploy(moved))
		if got := w.routes(); len(got) != 1 || got[0].ID != id || got[0].RouteKey != "PUT /orders" {
			t.Errorf("%d routes, the first is %+v", len(got), got[0])
		}
		w.wantNoop(moved)
	})
	t.Run("a stranger's that came between plan and create is not ours", func(t *testing.T) {
		w := newWorld(t)
		w.deploy(stack(api))
		w.sim.AddFault(awssim.Fault{Operation: "CreateRoute", Kind: awssim.NotExecutedUnanswered, Then: []awssim.Action{{Op: "CreateRoute",
			Params: map[string]any{"apiId": w.sim.State().Apis[0].ID, "routeKey": "POST /orders", "operationName": "theirs"}}}})
		o := w.deploy(text)
		if o.Exit == 0 || len(w.routes()) != 1 || w.routes()[0].OperationName != "theirs" {
			t.Errorf("exit %d, the route is %+v", o.Exit, w.routes()[0])
		}
		w.pass(time.Hour)
		w.wantRow("Route", "7")
	})
}

// S25: deleting an API deletes its retained children too, so it needs a data-loss approval.
func TestAnAPIWithARetainedChildIsNotDeleted(t *testing.T) {
	testtool.Concurrent(t)
	kept := strings.Replace(endpoint, "Properties", "DeletionPolicy: Retain\n    UpdateReplacePolicy: Retain\n    Properties", 1)
	without := func(p *plan.Plan) []plan.ApprovedItem {
		all := approveAll(p)
		for i := range all {
			all[i].Approvals = slices.DeleteFunc(slices.Clone(all[i].Approvals), func(approval plan.Approval) bool { return approval == plan.ApprovalDataLoss })
		}
		return all
	}
	for how, next := range map[string]func(w *world) (*plan.Plan, *template.Graph){
		"destroyed": func(w *world) (*plan.Plan, *template.Graph) { return w.planDestroy(), nil },
		"replaced": func(w *world) (*plan.Plan, *template.Graph) {
			g := w.graph(stack(strings.Replace(api, "ProtocolType: HTTP",
				`ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1), kept))
			return w.plan(g), g
		},
	} {
		t.Run(how, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(api, kept)))
			old := w.records()["Api"].Physical
			there := func() bool {
				return slices.ContainsFunc(w.sim.State().Apis, func(a *awssim.Api) bool { return a.ID == old && len(a.Integrations) == 1 })
			}
			p, g := next(w)
			i := slices.IndexFunc(p.Items, func(it plan.Item) bool { return it.ID == "Api" && slices.Contains(it.Needs, plan.ApprovalDataLoss) })
			if i < 0 || !strings.Contains(p.Items[i].Loss, "Endpoint") {
				t.Fatalf("no consent is asked for the API: %+v", p.Items)
			}
			w.run(deploy.Request{Plan: p, Graph: g, Approvals: without(p)})
			if !there() {
				t.Fatal("the API was deleted with what is to be kept")
			}
			p, g = next(w)
			w.run(deploy.Request{Plan: p, Graph: g, Approvals: without(p)})
			if !there() {
				t.Fatal("the API was deleted with what was kept")
			}
			var o deploy.Outcome
			for range 3 { // the integration's replacement is known only once the new API exists
				p, g = next(w)
				o = w.run(approved(p, g))
			}
			if there() {
				t.Errorf("it stays, though its loss was agreed to: %s", problems(o))
			}
		})
	}
}

// S3, S25, S95: deleting an API that contains another stack's route needs an override and an approval.
func TestDeletingAnotherStacksChildrenNeedsApproval(t *testing.T) {
	testtool.Concurrent(t)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(api)))
	w.stack.Name = "partner"
	apiID := w.sim.State().Apis[0].ID
	wantDone(t, w.deploy("Resources:\n  Route: {Type: AWS::ApiGatewayV2::Route, Properties: {ApiId: "+apiID+", RouteKey: GET /partner}}\n"))
	w.stack.Name = "orders"
	if it := w.planDestroy().Item("Api", 0); it.CanRun() {
		t.Errorf("the route does not hold its API: %s", it.Detail)
	}
	env := w.planEnv()
	env.Unguarded = []string{"Api"}
	p, err := planner.MakeDestroy(t.Context(), env, w.stack)
	must(t, err)
	it := p.Item("Api", 0)
	if !slices.Contains(it.Needs, plan.ApprovalDataLoss) || !testtool.Says(it.Loss, words.InsideOfStack.With("*", "*", "partner")) {
		t.Errorf("it needs %v and loses %q", it.Needs, it.Loss)
	}
	o := w.run(deploy.Request{Plan: p, Approvals: []plan.ApprovedItem{{ID: "Api", Gen: 1, Approvals: []plan.Approval{plan.ApprovalDelete}}}})
	if o.Exit == 0 || len(w.routes()) != 1 {
		t.Errorf("exit %d, %d routes", o.Exit, len(w.routes()))
	}
}
