package deploy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func placementGroup(strategy string) string {
	return stack("  It: {Type: AWS::EC2::PlacementGroup, Properties: {Strategy: " + strategy + "}}\n")
}

func namedQuery(name, query string) string {
	return stack(fmt.Sprintf("  It: {Type: AWS::Athena::NamedQuery, Properties: {Name: %s, Database: shop, QueryString: %s}}\n", name, query))
}

func handlerFails(code, message string) awssim.Fault {
	return awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: code, Message: message}
}

// S22
func TestAReplacementThatTheOldObjectBlocksDeletesFirstNextTime(t *testing.T) {
	for name, c := range map[string]struct {
		before, after string
		fault         awssim.Fault
	}{
		"exists, under a token": {placementGroup("spread"), placementGroup("cluster"), handlerFails("AlreadyExists", "It is there.")},
		"exists, without tags":  {namedQuery("a", "one"), namedQuery("a", "two"), handlerFails("AlreadyExists", "It is there.")},
		"only one, with a new name": {namedQuery("a", "one"), namedQuery("b", "one"),
			handlerFails("InvalidRequest", "The database already has a query.")},
		"a native type": {
			stack("  It: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n"),
			stack("  It: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.1.0.0/16}}\n"),
			awssim.Fault{Operation: "CreateVpc", Kind: awssim.Refused, Code: "InvalidParameterValue", Message: "A VPC already exists."},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(c.before))
			w.elapse()
			o := w.deployAgainst(c.fault, c.after)
			if result(o, "It") != event.Failed || !strings.Contains(reason(o, "It"), "--allow-replace It=delete-first") {
				t.Fatalf("the refused replacement: %s", problems(o))
			}
			if old := w.records()["It"]; old.Gen != 1 || old.Status != record.Created {
				t.Errorf("generation %d is %s; want the old one in use again", old.Gen, old.Status)
			}
			it := w.plan(w.graph(c.after)).Item("It", 0)
			if it.Order != plan.DeleteFirst || !slices.Contains(it.Needs, plan.ApprovalDeleteFirst) || !it.Why.Has(words.OldConflicted) {
				t.Fatalf("planned %s, %s, which needs %v: %s", it.Action, it.Order, it.Needs, it.Detail)
			}
			if undone := w.plan(w.graph(c.before)).Item("It", 0); undone.Action == action.Replace {
				t.Errorf("without the edit, the plan still replaces: %s", undone.Detail)
			}
			sent := len(w.sim.Log())
			wantDone(t, w.deploy(c.after))
			if calls := w.changing(sent); !strings.HasPrefix(calls[0], "Delete") {
				t.Errorf("sent %v", calls)
			}
			w.wantNoop(c.after)
		})
	}
}

// S22
func TestOtherRefusalsOfAReplacementDeleteNothingFirst(t *testing.T) {
	retained := func(text string) string {
		return strings.Replace(text, "{Type:", "{UpdateReplacePolicy: Retain, Type:", 1)
	}
	for name, c := range map[string]struct {
		before, after string
		fault         awssim.Fault
	}{
		"the new name exists": {namedQuery("a", "one"), namedQuery("b", "one"), handlerFails("InvalidRequest", "b already exists.")},
		"no conflict":         {namedQuery("a", "one"), namedQuery("a", "two"), handlerFails("InvalidRequest", "The query is wrong.")},
		"the old object is retained": {retained(namedQuery("a", "one")), retained(namedQuery("a", "two")),
			handlerFails("InvalidRequest", "a already exists.")},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(c.before))
			w.elapse()
			if o := w.deployAgainst(c.fault, c.after); result(o, "It") != event.Failed || strings.Contains(reason(o, "It"), "delete-first") {
				t.Fatalf("the refused replacement: %s", problems(o))
			}
			sent := len(w.sim.Log())
			wantDone(t, w.deploy(c.after))
			if calls := w.changing(sent); !strings.HasPrefix(calls[0], "Create") {
				t.Errorf("sent %v", calls)
			}
		})
	}
}

// S10: the handler has met its own new object, which the search lists but cannot read.
func TestAConflictIsNotRecordedAfterAnIncompleteSearch(t *testing.T) {
	reachedCreate := false
	for allowedReads := range 5 {
		w := newWorld(t)
		wantDone(t, w.deploy(namedQuery("a", "one")))
		w.elapse()
		sent := len(w.sim.Log())
		w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HalfMadeUnnamed, Code: "AlreadyExists"})
		w.sim.AddFault(awssim.Fault{Operation: "GetResource", Kind: awssim.Denied, Skip: allowedReads, Times: -1})
		o := w.deploy(namedQuery("a", "two"))
		if len(w.changing(sent)) == 0 {
			continue
		}
		reachedCreate = true
		if rec := w.records()["It"]; rec.Gen != 2 {
			t.Errorf("after %d reads, the new object has no record: %s", allowedReads, problems(o))
		}
	}
	if !reachedCreate {
		t.Error("no deploy sent the create")
	}
}

// S14: the function's role is new, but no role can make a retired runtime acceptable.
func TestARetiredRuntimeIsNotRetried(t *testing.T) {
	w := newWorld(t)
	o := w.deploy(stack(role, `  It:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.7, Handler: index.run, Role: !GetAtt Role.Arn, Code: {ZipFile: pass}}
`))
	attempts := slices.DeleteFunc(w.sim.Log(), func(r awssim.Request) bool { return r.Operation != "CreateFunction" })
	if result(o, "It") != event.Failed || len(attempts) != 1 {
		t.Errorf("after %d attempts: %s", len(attempts), problems(o))
	}
}
