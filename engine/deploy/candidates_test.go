package deploy_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/providers/awssim"
)

// strikes returns why candidates were ruled out, by physical ID.
func strikes(f recovery.Finding) map[string]string {
	out := map[string]string{}
	for _, c := range f.Candidates {
		out[c.Physical] = string(c.RuledOutBy)
	}
	return out
}

// entered judges a record with an ID that an operator typed.
func (w *world) entered(id, physical string) recovery.Finding {
	w.t.Helper()
	e := w.env()
	g := recovery.Gatherer{Store: e.Store, Cloud: e.Cloud, Sealer: e.Sealer, Now: w.clock.Now}
	ev, err := g.Enter(w.t.Context(), w.records()[id], physical)
	must(w.t, err)
	return recovery.Judge(ev)
}

// wantNothing checks that no run acts automatically.
func (w *world) wantNothing(text string) {
	w.t.Helper()
	before := len(w.sim.Log())
	w.deploy(text)
	w.recover(deploy.RecoverRequest{Auto: true})
	w.deploy(text)
	if sent := w.changing(before); len(sent) != 0 {
		w.t.Errorf("sent %v", sent)
	}
}

// S15: the run must read a typed ID again, or the decision's facts would not match.
func TestAnObjectIsTakenOverByItsID(t *testing.T) {
	w, text := newWorld(t), stack(api)
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	w.killed(text, sending("Api"))
	made := w.sim.State().Apis[0]
	must(t, w.sim.Do(awssim.Action{Service: "apigateway", Op: "UntagResource", Region: "eu-west-1",
		Params: map[string]any{"resourceArn": "arn:aws:apigateway:eu-west-1::/apis/" + made.ID, "tagKeys": slices.Collect(maps.Keys(made.Tags))}}))
	w.elapse()
	w.wantRow("Api", "14")
	wantDone(t, w.recover(deploy.RecoverRequest{Decide: []record.Decision{decision(w.entered("Api", made.ID), action.Adopt, made.ID)}}))
	wantDone(t, w.deploy(text))
	w.wantNoop(text)
	if apis := w.sim.State().Apis; len(apis) != 1 || apis[0].ID != made.ID {
		t.Errorf("there are %d APIs", len(apis))
	}
}

// Ruled out by a: what another live record claims is never a candidate, nor adopted when its ID is typed.
func TestACandidateOfAnotherRecordIsRuledOut(t *testing.T) {
	text := stack(api, endpoint, duplicate)
	w := newWorld(t)
	wantDone(t, w.deploy(stack(api, endpoint)))
	has := w.records()["Endpoint"].Physical
	w.sim.AddFault(awssim.Fault{Operation: "CreateIntegration", Kind: awssim.NotExecutedUnanswered})
	w.killed(text, sending("Twin"))
	w.elapse()
	w.wantRow("Twin", "14")
	if got := w.findings()["Twin"].Candidates; len(got) > 0 {
		t.Errorf("the candidates are %v", got)
	}
	f := w.entered("Twin", has)
	if _, adopt := f.Option(action.Adopt, has); f.Row != "a" || f.Verdict != verdict.Foreign || adopt {
		t.Errorf("typed, it is judged by row %s (%s), adopt offered: %t", f.Row, f.Verdict, adopt)
	}
	w.wantNothing(text)
	wantDone(t, w.decideAs("Twin", action.Retry, ""))
	wantDone(t, w.deploy(text))
	if r := w.records(); len(w.integrations()) != 2 || r["Twin"].Physical == has || r["Endpoint"].Physical != has {
		t.Errorf("%d integrations; Twin has %s, Endpoint %s", len(w.integrations()), r["Twin"].Physical, r["Endpoint"].Physical)
	}
	w.wantNoop(text)
}

// Ruled out by b: an object tagged by CloudFormation or another store needs an explicit take-over.
func TestACandidateWithAnotherToolsTagsIsRuledOut(t *testing.T) {
	testtool.Long(t)
	for name, c := range map[string]struct {
		text, id, op, typed string
		params              map[string]any
		tags                map[string]string
		owner               string
	}{
		"a rule of CloudFormation": {stack(rule), "Rule", "PutRule", "default|nightly",
			map[string]any{"Name": "nightly", "ScheduleExpression": "rate(1 day)"},
			map[string]string{"aws:cloudformation:stack-id": "arn:aws:cloudformation:eu-west-1:123456789012:stack/theirs/1"}, "cloudformation"},
		"a table of another store": {stack(table), "Table", "CreateTable", "orders",
			map[string]any{"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
				"AttributeDefinitions": []any{map[string]any{"AttributeName": "id", "AttributeType": "S"}},
				"KeySchema":            []any{map[string]any{"AttributeName": "id", "KeyType": "HASH"}}},
			map[string]string{"reclaim:store": "s-other", "reclaim:stack": "orders", "reclaim:resource": "Table", "reclaim:nonce": "n-other"},
			"s-other"},
		"a log group of another store that says it is our resource": {stack(logs), "Logs", "CreateLogGroup",
			"/orders/app", map[string]any{"logGroupName": "/orders/app"},
			map[string]string{"reclaim:store": "s-other", "reclaim:stack": "STACK", "reclaim:resource": "Logs"}, "s-other"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: c.op, Kind: awssim.NotExecutedUnanswered})
			w.killed(c.text, sending(c.id))
			for k, v := range c.tags {
				c.tags[k] = strings.Replace(v, "STACK", w.stack.String(), 1)
			}
			must(t, w.sim.Do(awssim.Action{Service: serviceOf[c.op], Op: c.op, Params: c.params, Tags: c.tags}))
			w.elapse()
			w.wantRow(c.id, "b")
			f := w.findings()[c.id]
			o, ok := f.Option(action.Adopt, c.typed)
			if f.Verdict != verdict.Foreign || f.Auto || !ok || !strings.Contains(o.Typed, c.owner) {
				t.Errorf("%s, by itself: %t, adopting it asks to type %q", f.Verdict, f.Auto, o.Typed)
			}
			w.wantNothing(c.text)
			w.decideAs(c.id, action.Adopt, c.typed)
			wantDone(t, w.deploy(c.text))
			w.wantNoop(c.text)
		})
	}
}

// Ruled out by c: an object older than the intent is not ours, even if the earlier read missed it.
func TestAnOlderCandidateIsRuledOut(t *testing.T) {
	w := newWorld(t)
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app"})
	w.elapse()
	w.sim.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Lag, Delay: time.Hour, Times: 2}) // one read by the plan, one by the run
	w.lose("CreateLogGroup")
	o := w.deploy(stack(logs))
	if o.Exit != deploy.ExitUncertain || w.executed("CreateLogGroup") != 0 {
		t.Errorf("exit %d: %s", o.Exit, problems(o))
	}
	w.elapse()
	w.wantRow("Logs", "c")
	w.wantNothing(stack(logs))
	wantDone(t, w.decideAs("Logs", action.Abandon, ""))
	if it := w.plan(w.graph(stack(logs))).Item("Logs", 0); it.Action != action.Blocked || it.Reason != verdict.Foreign {
		t.Errorf("given up, it is planned as %s %s", it.Action, it.Reason)
	}
}

// Ruled out by d: the old generation has our tags, but is no candidate for the new one.
func TestTheReplacedGenerationIsRuledOut(t *testing.T) {
	next := stack(strings.Replace(api, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1))
	for name, executed := range map[string]bool{"the next was made": true, "the next was not made": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			wantDone(t, w.deploy(stack(api)))
			old := w.records()["Api"].Physical
			if !executed {
				w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.NotExecutedUnanswered})
			}
			w.killed(next, sending("Api"))
			w.elapse()
			row := map[bool]string{true: "2", false: "14"}[executed]
			w.wantRow("Api", row)
			if got := strikes(w.findings()["Api"]); got[old] != "d" {
				t.Errorf("the strikes are %v", got)
			}
			if !executed {
				w.wantNothing(next)
				wantDone(t, w.decideAs("Api", action.Retry, ""))
			}
			wantDone(t, w.deploy(next))
			w.elapse()
			wantDone(t, w.deploy(next))
			if apis := w.sim.State().Apis; len(apis) != 1 || apis[0].Protocol != "WEBSOCKET" {
				t.Errorf("%d APIs are there", len(apis))
			}
			w.wantNoop(next)
		})
	}
}

// Row 0: a failed read proves nothing, so nothing is sent.
func TestAFailedReadProvesNothing(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for _, c := range []struct{ id, look, text string }{
		{"Role", "GetRole", stack(role)},
		{"Table", "DescribeTable", stack(table)},
		{"Rule", "DescribeRule", stack(rule)},
		{"Rule", "ListTagsForResource", stack(rule)},
		{"Endpoint", "GetIntegrations", stack(api, endpoint)},
		{"Route", "GetRoutes", stack(api, route)},
		{"Permission", "GetPolicy", stack(role, code, permission)},
		{"Attachment", "ListAttachedRolePolicies", stack(role, attachment)},
		{"Code", "GetFunction", stack(role, code)},
	} {
		t.Run(c.id+" "+c.look, func(t *testing.T) {
			w := newWorld(t)
			w.killed(c.text, sending(c.id))
			for _, kind := range []awssim.FaultKind{awssim.Denied, awssim.Malformed, awssim.Refused} {
				w.sim.AddFault(awssim.Fault{Operation: c.look, Kind: kind, Times: -1,
					Code: map[awssim.FaultKind]string{awssim.Refused: "SomethingNew"}[kind]})
				if kind == awssim.Refused { // Until then, the object may be too new to be read.
					w.elapse()
				}
				w.wantRow(c.id, "0")
				before := len(w.sim.Log())
				o := w.deploy(c.text)
				if sent := w.changing(before); o.Exit == 0 ||
					len(sent) != 0 && slices.ContainsFunc(sent, func(s string) bool { return !strings.HasPrefix(s, "PutRole") }) {
					t.Errorf("%s: exit %d, sent %v", kind, o.Exit, sent)
				}
				w.sim.ClearFaults()
			}
			w.elapse()
			wantDone(t, w.deploy(c.text))
			w.elapse()
			w.wantNoop(c.text)
		})
	}
}

// Row 10: inside the window, the run waits for a missing object.
func TestRecoveryWaitsForALaggingRead(t *testing.T) {
	testtool.Long(t)
	for _, c := range []struct{ id, create, text string }{
		{"Role", "CreateRole", stack(role)},
		{"Table", "CreateTable", stack(table)},
		{"Rule", "PutRule", stack(rule)},
		{"Code", "CreateFunction", stack(role, code)},
		{"Permission", "AddPermission", stack(role, code, permission)},
		{"Route", "CreateRoute", stack(api, route)},
		{"Endpoint", "CreateIntegration", stack(api, endpoint)},
	} {
		t.Run(c.id, func(t *testing.T) {
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: c.create, Kind: awssim.Lag, Delay: 5 * time.Second})
			w.sim.AddFault(awssim.Fault{Operation: c.create, Kind: awssim.ExecutedUnanswered})
			g := w.graph(c.text)
			p := w.plan(g)
			o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Strict: true})
			if o.Exit != deploy.ExitUncertain || result(o, c.id) != event.Uncertain {
				t.Errorf("exit %d: %s", o.Exit, problems(o))
			}
			w.wantRow(c.id, "10")
			if o := w.deploy(c.text); o.Exit != 0 { // an untaggable one is equal before its window has passed
				w.elapse()
				wantDone(t, w.deploy(c.text))
			}
			if n := w.executed(c.create); n != 1 {
				t.Errorf("%d creates", n)
			}
			w.wantNoop(c.text)
		})
	}
}

// Rows 12 and 14: destroy drops a named create that never arrived. One with an assigned ID stays until the user lets it go.
func TestAnOrphanThatNeverExisted(t *testing.T) {
	for _, c := range []struct{ id, create, text, row string }{
		{"Logs", "CreateLogGroup", stack(logs), "12"},
		{"Table", "CreateTable", stack(table), "12"},
		{"Rule", "PutRule", stack(rule), "12"},
		{"Api", "CreateApi", stack(api), "14"},
		{"Endpoint", "CreateIntegration", stack(api, endpoint), "14"},
	} {
		t.Run(c.id, func(t *testing.T) {
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: c.create, Kind: awssim.NotExecutedUnanswered})
			w.killed(c.text, sending(c.id))
			w.elapse()
			w.wantRow(c.id, c.row)
			before := len(w.sim.Log())
			o := w.destroy()
			if c.row == "14" {
				if o.Exit != deploy.ExitUncertain || w.records()[c.id].ID == "" {
					t.Errorf("exit %d: %s", o.Exit, problems(o))
				}
				w.decideAs(c.id, action.Abandon, "")
				o = w.destroy()
			}
			wantDone(t, o)
			s := w.state()
			if len(s.Records()) != 0 || !slices.ContainsFunc(s.Tombstones(), func(t record.Tombstone) bool { return t.ID == c.id && len(t.Nonces) > 0 }) {
				t.Errorf("records %v, tombstones %v", s.Records(), s.Tombstones())
			}
			for _, sent := range w.changing(before) {
				if !strings.HasPrefix(sent, "DeleteApi") || c.id == "Api" {
					t.Errorf("sent %s", sent)
				}
			}
		})
	}
}

// A name that differs only in case is found by listing, and needs an explicit take-over.
func TestARoleOfAnotherCaseIsFoundByTheList(t *testing.T) {
	text := stack(strings.Replace(role, "Properties:\n", "Properties:\n      RoleName: orders-role\n", 1))
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Then: []awssim.Action{{Op: "CreateRole", Params: map[string]any{"RoleName": "ORDERS-role",
		"AssumeRolePolicyDocument": trustPolicy("ec2")}}}})
	o := w.deploy(text)
	if o.Exit != deploy.ExitBlocked || !strings.Contains(reason(o, "Role"), "Role=ORDERS-role") {
		t.Errorf("exit %d: %s", o.Exit, problems(o))
	}
	w.elapse()
	wantDone(t, w.takingOver(text, map[string]string{"Role": "ORDERS-role"}))
	w.wantNoop(text)
	if roles := w.sim.State().Roles; len(roles) != 1 || roles[0].Name != "ORDERS-role" || roles[0].Tags["reclaim:nonce"] != "" {
		t.Errorf("there are %d roles", len(roles))
	}
}

// Row 9: "exists" after a lost try, but nothing is found. Only the user can retry, which reads again and starts a new intent.
func TestAnObjectThatExistsAndCannotBeRead(t *testing.T) {
	for _, c := range []struct{ id, create, code, text string }{
		{"Role", "CreateRole", "EntityAlreadyExists", stack(role)},
		{"Logs", "CreateLogGroup", "ResourceAlreadyExistsException", stack(logs)},
	} {
		t.Run(c.id, func(t *testing.T) {
			w := newWorld(t)
			w.lose(c.create)
			w.sim.AddFault(awssim.Fault{Operation: c.create, Kind: awssim.Refused, Code: c.code})
			if o := w.deploy(c.text); o.Exit != deploy.ExitUncertain {
				t.Errorf("exit %d: %s", o.Exit, problems(o))
			}
			w.elapse()
			w.wantRow(c.id, "9")
			w.wantNothing(c.text)
			wantDone(t, w.decideAs(c.id, action.Retry, ""))
			wantDone(t, w.deploy(c.text))
			if n := w.executed(c.create); n != 1 {
				t.Errorf("%d creates", n)
			}
			if len(w.records()[c.id].Former) != 1 {
				t.Error("the first intent is not kept")
			}
			w.wantNoop(c.text)
		})
	}
}
