package deploy_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/providers/awssim"
)

// Failures that users of other tools reported and no other test shows; testdata/failures.md lists them all.

// S22: a service may answer the create of a replacement with the very object that it was to replace. Nothing is deleted then.
func TestAReplacementThatIsTheOldObjectDeletesNothing(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct{ id, first, next string }{
		"a role under a name of its own": {"Role", role, pathed(role)},
		"an API that keeps its ID": {"Api", api,
			strings.Replace(api, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1)},
	} {
		for also, moved := range map[string]bool{"the same key": false, "the same identity under another key": true} {
			t.Run(name+", "+also, func(t *testing.T) {
				w := newWorld(t)
				wantDone(t, w.deploy(stack(c.first)))
				old := w.records()[c.id]
				h := w.hook()
				h.reading = func(k resource.Key) resource.Key {
					return each(k, func(v string) string { return strings.TrimSuffix(v, "-2") })
				}
				h.create = func(string) (resource.Created, bool) {
					key := each(old.Key, func(v string) string { return v + map[bool]string{true: "-2"}[moved] })
					return resource.Created{Key: key, Identity: old.Identity, Output: old.Output}, true
				}
				before := len(w.sim.Log())
				for range 2 {
					if o := w.deploy(stack(c.next)); o.Exit == 0 {
						t.Errorf("it ended well: %+v", o.Items)
					}
					w.elapse()
				}
				for _, sent := range w.changing(before) {
					if strings.HasPrefix(sent, "Delete") {
						t.Errorf("sent %s", sent)
					}
				}
				if len(w.things()) != 1 {
					t.Errorf("left: %v", w.things())
				}
			})
		}
	}
}

// each changes every part of a key.
func each(k resource.Key, change func(string) string) resource.Key {
	out := resource.Key{}
	for name, v := range k {
		out[name] = change(v)
	}
	return out
}

// Two roles cannot share a fixed name, so the replacement deletes first.
func TestAFixedNameIsDeletedFirst(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(named(role, "worker"))))
	w.elapse()
	next := stack(strings.Replace(named(role, "worker"), "RoleName:", "Path: /orders/\n      RoleName:", 1))
	it := w.plan(w.graph(next)).Item("Role", 0)
	if it.Action != action.Replace || it.Order != plan.DeleteFirst || !slices.Contains(it.Needs, plan.ApprovalDeleteFirst) ||
		it.Reason == verdict.Foreign {
		t.Errorf("planned %s %s %v: %s", it.Action, it.Order, it.Needs, it.Detail)
	}
	wantDone(t, w.deploy(next))
	if roles := w.sim.State().Roles; len(roles) != 1 || roles[0].Path != "/orders/" || w.executed("CreateRole") != 2 {
		t.Errorf("%d roles, %d creates", len(roles), w.executed("CreateRole"))
	}
	w.wantNoop(next)
}

// An equal role without our nonce leaves the create uncertain. Nothing is written until the user takes it over.
func TestAnEqualRoleWithoutOurNonceIsNotOurs(t *testing.T) {
	plain, _, _ := strings.Cut(named(role, "worker"), "      Policies:")
	theirs := awssim.Action{Op: "CreateRole", Params: map[string]any{"RoleName": "worker", "AssumeRolePolicyDocument": trustPolicy("lambda")}}
	for name, fault := range map[string]awssim.Fault{
		"the create was answered with a failure": {Operation: "CreateRole", Kind: awssim.Refused, Then: []awssim.Action{theirs}},
		"the create was not answered":            {Operation: "CreateRole", Kind: awssim.NotExecutedUnanswered, Then: []awssim.Action{theirs}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.sim.AddFault(fault)
			before := len(w.sim.Log())
			o := w.deploy(stack(plain))
			if o.Exit != deploy.ExitUncertain || result(o, "Role") != event.Uncertain {
				t.Errorf("exit %d: %s", o.Exit, problems(o))
			}
			w.wantRow("Role", "7")
			w.elapse()
			w.recover(deploy.RecoverRequest{Auto: true})
			w.deploy(stack(plain))
			if sent := w.changing(before); len(sent) != 1 || len(w.sim.State().Roles) != 1 || len(w.sim.State().Roles[0].Tags) != 0 {
				t.Errorf("sent %v, want the first create only; roles %+v", sent, w.sim.State().Roles)
			}
			wantDone(t, w.decideAs("Role", action.Adopt, "worker"))
			w.wantNoop(stack(plain))
			if n := w.executed("CreateRole"); n != 0 || len(w.sim.State().Roles) != 1 {
				t.Errorf("%d creates of ours were carried out, and there are %d roles", n, len(w.sim.State().Roles))
			}
		})
	}
}

// Row 8: lasting throttling is a quota. The run fails after bounded retries, having created nothing.
func TestAQuotaEndsTheRun(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateTable", Kind: awssim.Refused, Code: "LimitExceededException", Times: -1})
	began := w.clock.Now()
	o := w.deploy(stack(table))
	if o.Exit != deploy.ExitError || result(o, "Table") != event.Failed || w.clock.Now().Sub(began) > 2*time.Minute {
		t.Errorf("exit %d after %s: %s", o.Exit, w.clock.Now().Sub(began), problems(o))
	}
	attempts := w.records()["Table"].Intent.Attempts
	if len(attempts) < 2 || slices.ContainsFunc(attempts, func(a record.Attempt) bool { return a.Outcome != verdict.Rejected }) {
		t.Errorf("attempts %+v; want several, all refused", attempts)
	}
	w.wantRow("Table", "8")
	w.sim.ClearFaults()
	wantDone(t, w.deploy(stack(table)))
	if n := w.executed("CreateTable"); n != 1 {
		t.Errorf("%d creates", n)
	}
}

// S8: an acknowledged create stays recorded while reads are denied, and resumes later.
func TestAnUnreadableNewObjectIsKept(t *testing.T) {
	testtool.Long(t)
	for _, c := range []struct{ id, create, read, text string }{
		{"Table", "CreateTable", "DescribeTable", stack(table)},
		{"Role", "CreateRole", "GetRole", stack(role)},
		{"Logs", "CreateLogGroup", "DescribeLogGroups", stack(logs)},
		{"Rule", "PutRule", "DescribeRule", stack(rule)},
		{"Api", "CreateApi", "GetApi", stack(api)},
	} {
		t.Run(c.id, func(t *testing.T) {
			w := newWorld(t)
			w.undoDrift()
			w.hook().answered = func(_, call string, err error) error {
				if call == "create" {
					w.sim.AddFault(awssim.Fault{Operation: c.read, Kind: awssim.Denied, Times: -1})
				}
				return err
			}
			w.deploy(c.text)
			if r := w.records()[c.id]; len(r.Key) == 0 || r.AckedAt.IsZero() {
				t.Fatalf("the record is %s with key %v", r.Status, r.Key)
			}
			w.elapse()
			before := len(w.sim.Log())
			if o := w.deploy(c.text); o.Exit == 0 || len(w.changing(before)) != 0 || w.records()[c.id].ID == "" {
				t.Errorf("while it is denied: exit %d, sent %v", o.Exit, w.changing(before))
			}
			w.sim.ClearFaults()
			wantDone(t, w.deploy(c.text))
			if n := w.executed(c.create); n != 1 {
				t.Errorf("%d creates", n)
			}
			w.wantNoop(c.text)
		})
	}
}

// S8, S12: an object that stays invisible longer than a run waits keeps its record, and is found by the next run.
func TestAnInvisibleObjectIsNotCreatedTwice(t *testing.T) {
	for _, c := range []struct{ id, create, text string }{{"Api", "CreateApi", stack(api)},
		{"Table", "CreateTable", stack(table)}, {"Rule", "PutRule", stack(rule)}} {
		t.Run(c.id, func(t *testing.T) {
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: c.create, Kind: awssim.Lag, Delay: 10 * time.Minute})
			w.deploy(c.text)
			if r := w.records()[c.id]; len(r.Key) == 0 || r.AckedAt.IsZero() {
				t.Fatalf("the record is %s with key %v", r.Status, r.Key)
			}
			w.elapse()
			wantDone(t, w.deploy(c.text))
			if n := w.executed(c.create); n != 1 {
				t.Errorf("%d creates", n)
			}
			w.wantNoop(c.text)
		})
	}
}

// A destroy after a kill and an unlock also deletes unacknowledged creates.
func TestADestroyTakesUncertainCreatesAlong(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(logs)))
	text := stack(logs, api, role)
	h := w.hook()
	h.answered = func(_, call string, err error) error {
		if call == "create" {
			return lost
		}
		return err
	}
	g := w.graph(text)
	p := w.plan(g)
	w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Strict: true})
	h.answered = nil
	if f := w.findings(); len(f) != 2 {
		t.Fatalf("%d creates are uncertain, want the API's and the role's", len(f))
	}
	w.elapse()
	it := w.planDestroy()
	for _, id := range []string{"Api", "Role", "Logs"} {
		if i := it.Item(id, 0); i == nil || !i.CanRun() {
			t.Errorf("the plan of the destroy does not delete %s", id)
		}
	}
	for range 2 { // reclaimed first, if found
		wantDone(t, w.destroy())
	}
	if len(w.things()) != 0 || len(w.records()) != 0 || w.executed("CreateApi") != 1 || w.executed("CreateRole") != 1 {
		t.Errorf("left: %v, records %v", w.things(), w.records())
	}
}

// S3: a new logical ID for an object that has data or is retained blocks both the delete and the create.
func TestARenamedLogicalIDDeletesNothing(t *testing.T) {
	testtool.Long(t)
	retained := strings.NewReplacer("    Type:", "    DeletionPolicy: Retain\n    Type:").Replace
	for name, c := range map[string]struct{ first, next string }{
		"a log group":     {logs, strings.Replace(logs, "Logs:", "Journal:", 1)},
		"a retained role": {retained(named(role, "worker")), retained(strings.Replace(named(role, "worker"), "Role:", "Worker:", 1))},
		"a file":          {plainFile, strings.Replace(plainFile, "File:", "Env:", 1)},
		"a table":         {table, strings.Replace(table, "Table:", "Orders:", 1)},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(c.first)))
			w.elapse()
			p := w.plan(w.graph(stack(c.next)))
			for _, it := range p.Items {
				if it.CanRun() || it.Reason != verdict.ClaimedTwice {
					t.Errorf("%s is %s (%s): %s", it.ID, it.Action, it.Reason, it.Detail)
				}
			}
			before := len(w.sim.Log())
			if o := w.deploy(stack(c.next)); o.Exit != deploy.ExitBlocked || len(w.changing(before)) != 0 {
				t.Errorf("exit %d, sent %v", o.Exit, w.changing(before))
			}
			w.wantNoop(stack(c.first))
		})
	}
	t.Run("handed over, as the plan says", func(t *testing.T) {
		renamed := stack(strings.Replace(logs, "Logs:", "Journal:", 1))
		w := newWorld(t)
		wantDone(t, w.deploy(stack(logs)))
		w.elapse()
		wantDone(t, w.forget(deploy.ForgetRequest{ID: "Logs", Gen: 1, Rev: w.records()["Logs"].Rev}))
		wantDone(t, w.adopting(renamed, "Journal"))
		w.wantNoop(renamed)
		if n := w.executed("CreateLogGroup") + w.executed("DeleteLogGroup"); n != 1 {
			t.Errorf("%d creates and deletes, want the first create", n)
		}
	})
}

// The next deploy recognizes an object that a rollback retained.
func TestAnObjectThatARollbackKeptIsReused(t *testing.T) {
	w := newWorld(t)
	text := stack(withPolicy(logs, "DeletionPolicy", "Retain"))
	o := w.deploy(text)
	if back := w.rollback(o.RunID); back.Exit != 0 || len(w.sim.State().LogGroups) != 1 || len(w.state().Tombstones()) != 1 {
		t.Fatalf("rollback: exit %d, tombstones %v", back.Exit, w.state().Tombstones())
	}
	w.elapse()
	if it := w.plan(w.graph(text)).Item("Logs", 0); it.Action != action.Reclaim {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
	wantDone(t, w.deploy(text))
	if n := w.executed("CreateLogGroup"); n != 1 {
		t.Errorf("%d creates", n)
	}
	w.wantNoop(text)
}

func TestARefusedUpdateIsNoReplacement(t *testing.T) {
	for _, c := range []struct{ id, op, text, from, to string }{
		{"Logs", "PutRetentionPolicy", stack(logs), "RetentionInDays: 14", "RetentionInDays: 30"},
		{"Api", "UpdateApi", stack(api), "Name: orders", "Name: shop"},
		{"Table", "UpdateTable", stack(table), "TableName:", "TableClass: STANDARD_INFREQUENT_ACCESS\n      TableName:"},
	} {
		t.Run(c.id, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(c.text))
			w.elapse()
			w.sim.AddFault(awssim.Fault{Operation: c.op, Kind: awssim.Refused, Code: "UnsupportedOperationException", Times: -1})
			before := len(w.sim.Log())
			o := w.deploy(strings.Replace(c.text, c.from, c.to, 1))
			if o.Exit != deploy.ExitError || result(o, c.id) != event.Failed {
				t.Errorf("exit %d: %s", o.Exit, problems(o))
			}
			for _, sent := range w.changing(before) {
				if !strings.HasPrefix(sent, c.op) {
					t.Errorf("sent %s", sent)
				}
			}
		})
	}
}

// S25: a retained object loses no data, so it needs no such approval.
func TestARetainedObjectNeedsNoDataLossApproval(t *testing.T) {
	renamed := strings.Replace(logs, "/orders/app", "/orders/next", 1)
	for policy, want := range map[string][]plan.Approval{
		"Retain": {plan.ApprovalReplace}, "Delete": {plan.ApprovalReplace, plan.ApprovalDataLoss},
	} {
		t.Run(policy, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(withPolicy(logs, "UpdateReplacePolicy", policy))))
			w.elapse()
			next := stack(withPolicy(renamed, "UpdateReplacePolicy", policy))
			it := w.plan(w.graph(next)).Item("Logs", 0)
			if d := cmp.Diff(want, it.Needs); d != "" {
				t.Errorf("needs (-want +got):\n%s", d)
			}
			wantDone(t, w.deploy(next))
			if kept := len(w.sim.State().LogGroups) == 2; kept != (policy == "Retain") {
				t.Errorf("%d groups", len(w.sim.State().LogGroups))
			}
		})
	}
}

// Credentials that fail in any step of planning or running change no record.
func TestFailingCredentialsChangeNoRecord(t *testing.T) {
	w := newWorld(t)
	text := stack(role, api, logs)
	wantDone(t, w.deploy(text))
	changed := strings.Replace(text, "RetentionInDays: 14", "RetentionInDays: 30", 1)
	g := w.graph(changed)
	p, d := w.plan(g), w.planDestroy()
	before := w.state().Records()
	w.hook().verify = func() (resource.Scope, error) {
		return resource.Scope{}, &resource.Error{Kind: resource.Expired, Op: "GetCallerIdentity", Executed: resource.No, Err: errors.New("expired")}
	}
	w.elapse()
	_, _ = planner.Make(t.Context(), w.planEnv(), g, w.stack, planner.Options{})
	for _, r := range []deploy.Request{{Plan: p, Graph: g, Approvals: approveAll(p)}, {Plan: d, Approvals: approveAll(d)}} {
		if o, err := deploy.Run(t.Context(), w.env(), r); err == nil && o.Exit == 0 {
			t.Errorf("it ended well: %+v", o.Items)
		}
	}
	after := w.state().Records()
	if d := cmp.Diff(before, after, cmp.Comparer(func(a, b value.Value) bool { return value.Equal(a, b) })); d != "" {
		t.Errorf("records (-before +after):\n%s", d)
	}
}
