package app

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// groups is a template of log groups G0, G1 and so on, with these retentions.
func groups(days ...int) string {
	text := "Resources:\n"
	for i, n := range days {
		text += fmt.Sprintf("  G%d: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: g%[1]d, RetentionInDays: %d}}\n", i, n)
	}
	return text
}

// after is a log group that refers to another resource.
func after(id, dependency string) string {
	return fmt.Sprintf("  %s: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: %s, Tags: [{Key: after, Value: !Ref %s}]}}\n",
		id, strings.ToLower(id), dependency)
}

func (w *world) planOnly(content string, only ...string) *prepare.Change {
	w.write("app.yaml", content)
	inv := command.PlanOf("app.yaml", "")
	inv.Only = only
	return w.planOne(inv)
}

// callsOf returns the calls that something makes, without the check of the identity.
func (w *world) callsOf(do func()) []awssim.Request {
	before := len(w.cloud.Log())
	do()
	return slices.DeleteFunc(w.cloud.LogAfter(before), func(r awssim.Request) bool { return r.Service == "sts" })
}

// wantRead checks which objects a plan has read, by its items and by the cloud's own log. The objects are named like their IDs.
func (w *world) wantRead(want string, makePlan func() *prepare.Change) (c *prepare.Change) {
	w.t.Helper()
	calls := w.callsOf(func() { c = makePlan() })
	var read []string
	for _, it := range c.Plan.Items {
		asked := slices.ContainsFunc(calls, func(r awssim.Request) bool { return r.Target == strings.ToLower(it.ID) })
		if asked == it.Unread {
			w.t.Errorf("%s: its item says unread %t, and the cloud was asked: %t", it.ID, it.Unread, asked)
		}
		if asked {
			read = append(read, it.ID)
		}
	}
	slices.Sort(read)
	if got := strings.Join(read, " "); got != want {
		w.t.Errorf("the plan read %q, want %q", got, want)
	}
	return c
}

func TestWithoutRefreshAPlanReadsTheEditsAndTheirDependents(t *testing.T) { // S69
	w := newWorld(t)
	chain := after("Near", "G1") + after("Far", "Near") + after("Other", "G2")
	w.apply(0, w.plan(groups(1, 1, 1)+chain))
	w.Asked.NoRefresh = true

	var c *prepare.Change
	if calls := w.callsOf(func() { c = w.plan(groups(1, 1, 1) + chain) }); len(calls) > 0 || !c.Plan.Unchanged() {
		t.Errorf("without an edit: %d calls, unchanged %t", len(calls), c.Plan.Unchanged())
	}
	if !c.Plan.NoRefresh || !slices.Contains(c.Plan.Notes, words.NoRefresh.With().String()) {
		t.Errorf("the plan does not say that it did not look for drift: %q", c.Plan.Notes)
	}
	w.apply(0, w.wantRead("Far G1 Near", func() *prepare.Change { return w.plan(groups(1, 3, 1) + chain) }))
	w.Asked.NoRefresh = false
	if c := w.plan(groups(1, 3, 1) + chain); !c.Plan.Unchanged() {
		t.Errorf("a full plan still has changes: %v", c.Plan.Counts())
	}
}

func TestWithoutRefreshDriftStaysForTheNextFullPlan(t *testing.T) {
	w := newWorld(t)
	w.apply(0, w.plan(groups(1, 1)))
	w.check(w.cloud.Do(awssim.Action{Op: "PutRetentionPolicy", Params: map[string]any{"logGroupName": "g0", "retentionInDays": 30}}))
	w.Asked.NoRefresh = true
	w.apply(0, w.wantRead("G1", func() *prepare.Change { return w.plan(groups(1, 3)) }))
	w.Asked.NoRefresh = false
	if it := w.plan(groups(1, 3)).Plan.Item("G0", 0); len(it.KeptDrift()) == 0 {
		t.Errorf("the drift is forgotten: %s", it.Detail)
	}
}

func TestAnUnfinishedRecordIsReadByEveryPlan(t *testing.T) { // S69
	w := newWorld(t)
	w.apply(0, w.plan(groups(1, 1, 1)))
	w.cloud.AddFault(awssim.Fault{Operation: "PutRetentionPolicy", Kind: awssim.Denied})
	c := w.plan(groups(1, 3, 1))
	w.apply(1, c)
	if r := must(w.Records(w.ctx, c.Plan.Stack)).Records; !slices.ContainsFunc(r, func(r record.Record) bool { return r.Status == record.Updating }) {
		t.Fatal("the failed update has left no unfinished record")
	}
	w.wantRead("G1 G2", func() *prepare.Change { return w.planOnly(groups(1, 1, 1), "G2") })
	w.Asked.NoRefresh = true
	w.wantRead("G1", func() *prepare.Change { return w.plan(groups(1, 1, 1)) })
}

func TestWithoutRefreshNothingIsAddedToAStrangersObject(t *testing.T) { // S69
	const trust = `{"Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`
	const role = "Resources:\n  Role: {Type: AWS::IAM::Role, Properties: {RoleName: app, AssumeRolePolicyDocument: " + trust + "}}\n"
	w := newWorld(t)
	w.apply(0, w.plan(role))
	w.check(w.cloud.Do(awssim.Action{Op: "DeleteRole", Params: map[string]any{"RoleName": "app"}}))
	w.check(w.cloud.Do(awssim.Action{Op: "CreateRole", Params: map[string]any{"RoleName": "app", "AssumeRolePolicyDocument": trust}}))
	w.Asked.NoRefresh = true
	c := w.plan(role + `  Policy:
    Type: AWS::IAM::RolePolicy
    Properties: {RoleName: !Ref Role, PolicyName: all, PolicyDocument: {Statement: [{Effect: Allow, Action: "s3:*", Resource: "*"}]}}`)
	if it := c.Plan.Item("Policy", 0); it.Action != action.Blocked {
		t.Errorf("the policy is planned as %s: %s", it.Action, it.Detail)
	}
}

func TestOnlyReadsEveryEditAndSendsItsSelection(t *testing.T) { // S69
	w := newWorld(t)
	w.apply(0, w.plan(groups(1, 1, 1, 1)+after("Near", "G1")))
	edited := groups(3, 3, 3, 1, 1) + after("Near", "G1")
	c := w.wantRead("G0 G1 G2 G4 Near", func() *prepare.Change { return w.planOnly(edited, "Near") })
	announced := 0
	sink := event.SinkFunc(func(e event.Envelope) {
		if began, ok := e.Event.(event.Began); ok {
			announced = len(began.Items)
		}
	})
	approvals := plan.Approvals{}
	approvals.GiveAll(c.Plan, plan.ApprovalChange)
	calls := w.callsOf(func() {
		must(w.Runner.RunAlone(w.ctx, c, approvals.Items(c.Plan), prepare.Control{Sink: sink}))
	})
	if announced != 1 {
		t.Errorf("the run announced %d changes, want only that of its selection", announced)
	}
	for _, call := range calls {
		if call.Changing && call.Target != "g1" {
			t.Errorf("the run sent %s for %s", call.Operation, call.Target)
		}
	}
	if left := w.plan(edited).Plan.Counts(); left[action.Update] != 2 || left[action.Create] != 1 {
		t.Errorf("the next plan has %v, want the two other updates and the create", left)
	}
}

func TestOnlyReadsTheOtherEditsIfOneMayBeInItsWay(t *testing.T) { // S60
	w := newWorld(t)
	w.apply(0, w.plan(groups(1, 1, 1)))
	swapped := strings.Replace(groups(1, 1, 1), "g1", "moved", 1) + "  New: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: g1}}\n"
	narrow, full := w.planOnly(swapped, "New").Plan, w.plan(swapped).Plan
	for _, id := range []string{"G1", "New"} {
		got, want := narrow.Item(id, 0), full.Item(id, 0)
		if got.Action != want.Action || got.Detail != want.Detail {
			t.Errorf("%s: %s, %s; a full plan says %s, %s", id, got.Action, got.Detail, want.Action, want.Detail)
		}
	}
	if !narrow.Item("G2", 0).Unread {
		t.Error("a resource without an edit was read")
	}
}

func TestASavedPlanRemembersThatItDidNotRefresh(t *testing.T) {
	w := newWorld(t)
	w.apply(0, w.plan(groups(1, 1)))
	w.Asked.NoRefresh = true
	saved := must(plan.Decode(must(plan.Encode(w.plan(groups(1, 3)).Plan))))
	w.Asked.NoRefresh = false
	if !saved.NoRefresh || !slices.Contains(w.StackInfo.InvocationOf(saved).Args(), "--no-refresh") {
		t.Errorf("it is planned again by %q", w.StackInfo.InvocationOf(saved).Args())
	}
	w.apply(0, &prepare.Change{Plan: saved})
	if status := must(w.StackInfo.Status(w.ctx, saved.Stack)); status.Replan.NoRefresh {
		t.Errorf("status suggests %q", status.Next)
	}
}

func TestOnlyTheAssetOfAChangeIsCheckedAndOnlyOnce(t *testing.T) { // S51
	synctest.Test(t, checkAssetsOfOneEdit) // a function waits ten seconds for its new role
}

func checkAssetsOfOneEdit(t *testing.T) {
	w := newWorld(t)
	template := function[:strings.Index(function, "  Fn:")]
	for _, name := range []string{"a", "b", "c"} {
		w.check(os.Mkdir(name, 0o700))
		w.write(name+"/index.py", "print('"+name+"')")
		template += "  " + name + ": {Type: AWS::Lambda::Function, Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.handler, Code: " + name + "}}\n"
	}
	w.apply(0, w.plan(template))
	w.write("b/index.py", "print('edited')")
	w.Asked.NoRefresh = true
	var checked []string
	for _, call := range w.callsOf(func() { w.apply(0, w.plan(template)) }) {
		if call.Service == "iam" {
			t.Errorf("the role was read: %s", call.Operation)
		}
		if text := fmt.Sprint(call.Params); call.Service == "s3" && !call.Changing && strings.Contains(text, ".zip") {
			checked = append(checked, text)
		}
	}
	if len(checked) != 1 {
		t.Errorf("assets were checked %d times, want once: %q", len(checked), checked)
	}
}
