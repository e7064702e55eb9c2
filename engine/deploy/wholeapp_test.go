package deploy_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/providers/awssim"
)

// wholeApp uses every type of an HTTP API in front of a function.
var wholeApp = stack(role, attachment, logs, table, api, `  Code:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: orders
      Role: !GetAtt Role.Arn
      Runtime: nodejs22.x
      Handler: index.handler
      ReservedConcurrentExecutions: 5
      Environment: {Variables: {TABLE: !Ref Table}}
      Code: {ZipFile: "exports.handler = async () => null"}
  Endpoint:
    Type: AWS::ApiGatewayV2::Integration
    Properties: {ApiId: !Ref Api, IntegrationType: AWS_PROXY, IntegrationUri: !GetAtt Code.Arn, PayloadFormatVersion: "1.0"}
  Route:
    Type: AWS::ApiGatewayV2::Route
    Properties: {ApiId: !Ref Api, RouteKey: $default, Target: !Sub "integrations/${Endpoint}"}
  Stage:
    Type: AWS::ApiGatewayV2::Stage
    Properties: {ApiId: !Ref Api, StageName: live, Description: orders}
  Permission:
    Type: AWS::Lambda::Permission
    Properties:
      FunctionName: !Ref Code
      Action: lambda:InvokeFunction
      Principal: apigateway.amazonaws.com
      SourceArn: !Sub "arn:aws:execute-api:eu-west-1:123456789012:${Api}/*"
  Rule:
    Type: AWS::Events::Rule
    Properties:
      Name: nightly
      ScheduleExpression: rate(1 day)
      Targets: [{Id: code, Arn: !GetAtt Code.Arn}, {Id: again, Arn: !GetAtt Code.Arn}]
`)

// moves are the template changes under test.
var moves = map[string]struct {
	from bool // the whole app is there already
	to   func(string) string
}{
	"made from nothing": {false, func(s string) string { return s }},
	"the API is replaced, with all its children": {true, func(s string) string {
		return strings.Replace(s, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1)
	}},
	"role and function are replaced, with what hangs on them": {true, func(s string) string {
		return strings.NewReplacer("FunctionName: orders", "FunctionName: orders-2",
			"Properties:\n      Assume", "Properties:\n      Path: /two/\n      Assume").Replace(s)
	}},
	"rule and table are replaced": {true, func(s string) string {
		return strings.NewReplacer("Name: nightly", "Name: hourly", "AttributeName: id,", "AttributeName: key,").Replace(s)
	}},
	"changed in place": {true, func(s string) string {
		return strings.NewReplacer("=> null", "=> 1", "$default", "GET /hello", ", {Id: again, Arn: !GetAtt Code.Arn}", "",
			"Description: orders", "Description: new",
			"PAY_PER_REQUEST", "PROVISIONED\n      ProvisionedThroughput: {ReadCapacityUnits: 1, WriteCapacityUnits: 1}").Replace(s)
	}},
	"destroyed": {true, func(string) string { return "" }},
}

// settle finishes the stack after a crash, approving automatic recovery (S19) and every plan.
func (w *world) settle(text string) deploy.Outcome {
	var o deploy.Outcome
	for range 12 {
		w.recoverFromKill()
		if o = w.to(w.env(), text); o.Exit == 0 {
			return o
		}
	}
	return o
}

// recoverFromKill waits, takes the lock of a dead process and settles what that left uncertain.
func (w *world) recoverFromKill() {
	w.elapse()
	r := deploy.RecoverRequest{Auto: true}
	if w.state().Lock != nil {
		r.TakeLock = w.lockedBy()
	}
	for _, f := range w.findings() {
		if f.Row == "14" { // here an unanswered call was never executed
			r.Decide = append(r.Decide, decision(f, action.Retry, ""))
		}
	}
	w.recover(r)
	w.elapse()
}

// to deploys text, or destroys where it is "".
func (w *world) to(e deploy.Env, text string) deploy.Outcome {
	pe := decide.Env{Store: e.Store, Cloud: e.Cloud, Sealer: e.Sealer, Now: w.clock.Now, Sleep: w.clock.Sleep}
	r := deploy.Request{Parallel: 1}
	var err error
	if text == "" {
		r.Plan, err = planner.MakeDestroy(w.t.Context(), pe, w.stack)
	} else {
		r.Graph = w.graph(text)
		r.Plan, err = planner.Make(w.t.Context(), pe, r.Graph, w.stack, planner.Options{})
	}
	if err != nil {
		return deploy.Outcome{Exit: deploy.ExitError, Summary: err.Error()}
	}
	r.Approvals = approveAll(r.Plan)
	for i, a := range r.Approvals { // approve possible replacements too
		if it := r.Plan.Item(a.ID, a.Gen); len(it.MaybeReplace) > 0 {
			r.Approvals[i].Approvals = append(slices.Clone(a.Approvals), plan.ApprovalReplace, plan.ApprovalDeleteFirst)
		}
	}
	o, err := deploy.Run(w.t.Context(), e, r)
	if err != nil {
		return deploy.Outcome{Exit: deploy.ExitError, Summary: err.Error()}
	}
	return o
}

// census counts our objects and snapshots the strangers'.
func (w *world) census() (ours map[string]int, theirs string) {
	s := w.sim.State()
	ours = map[string]int{}
	var foreign []any
	add := func(kind string, madeBy int, object any) {
		if madeBy == 0 {
			foreign = append(foreign, object)
			return
		}
		ours[kind]++
	}
	for _, o := range s.Roles {
		add("role", o.MadeBy, o)
		if o.MadeBy > 0 {
			ours["attached"] += len(o.Attached)
		}
	}
	for _, o := range s.LogGroups {
		add("log group", o.MadeBy, o)
	}
	for _, o := range s.Tables {
		add("table", o.MadeBy, o)
	}
	for _, o := range s.Functions {
		add("function", o.MadeBy, o)
		ours["statement"] += len(o.Policy)
	}
	for _, o := range s.Rules {
		add("rule", o.MadeBy, o)
		if o.MadeBy > 0 {
			ours["target"] += len(o.Targets)
		}
	}
	for _, o := range s.Apis {
		add("api", o.MadeBy, o)
		if o.MadeBy > 0 {
			ours["integration"] += len(o.Integrations)
			ours["route"] += len(o.Routes)
			ours["stage"] += len(o.Stages)
		}
	}
	raw, err := json.Marshal(foreign)
	must(w.t, err)
	return ours, string(raw)
}

// strangers creates copies of our objects, with the same name where the service allows it.
func (w *world) strangers() {
	w.stranger("CreateApi", map[string]any{"name": "orders", "protocolType": "HTTP"})
	w.stranger("CreateIntegration", alikeParams(w.sim.State().Apis[0].ID))
	w.stranger("PutRule", map[string]any{"Name": "theirs", "ScheduleExpression": "rate(1 day)"})
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app/theirs"})
}

func worldBeforeMove(t *testing.T, deployed bool) *world {
	w := newWorld(t)
	w.strangers()
	if deployed {
		wantDone(t, w.deploy(wholeApp))
		w.elapse()
	}
	return w
}

// After a crash anywhere, the stack can go forward, back or be destroyed. Nothing is lost or duplicated, and strangers are untouched.
func TestTheWholeAppSurvivesACrashAnywhere(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for _, name := range testtool.Sample(t, len(moves), slices.Sorted(maps.Keys(moves))) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := moves[name]
			text := m.to(wholeApp)
			want := map[string]string{}
			for _, end := range []string{text, wholeApp, ""} {
				w := worldBeforeMove(t, m.from)
				wantDone(t, w.to(w.env(), end))
				ours, _ := w.census()
				want[end] = fmt.Sprint(ours)
			}
			for n, alive := 1, false; !alive; n += *stride {
				end := []string{text, wholeApp, ""}[(*after + n / *stride)%3]
				t.Run(fmt.Sprint(n), func(t *testing.T) {
					w := worldBeforeMove(t, m.from)
					_, theirs := w.census()
					e := w.env()
					dying := &mortal{left: n}
					dying.wrap(&e)
					w.to(e, text)
					alive = dying.left >= 0
					if alive {
						testtool.WantPlayed(t, "crash points", n-dying.left, 10)
					}
					o := w.settle(end)
					if o.Exit == deploy.ExitBlocked && end == wholeApp { // the old generation keeps the name until it is deleted
						w.settle(text)
						o = w.settle(end)
					}
					if o.Exit != 0 {
						t.Fatalf("exit %d: %s %s", o.Exit, o.Summary, problems(o))
					}
					w.elapse()
					ours, foreign := w.census()
					if got := fmt.Sprint(ours); got != want[end] {
						t.Errorf("there is %s, want %s", got, want[end])
					}
					if foreign != theirs {
						t.Errorf("what strangers made was %s, and is %s", theirs, foreign)
					}
					if end != "" {
						w.wantNoop(end)
					}
				})
			}
		})
	}
}

// Each changing call fails once. Only calls that were not executed are repeated.
func TestTheWholeAppWithEveryAnswerLost(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, m := range moves {
		kinds := []awssim.FaultKind{awssim.ExecutedUnanswered, awssim.NotExecutedUnanswered}
		if !m.from {
			kinds = append(kinds, awssim.ErrorAfterExecute, awssim.Malformed)
		}
		for _, kind := range testtool.Sample(t, len(kinds), kinds) {
			t.Run(name+", "+string(kind), func(t *testing.T) {
				t.Parallel()
				text := m.to(wholeApp)
				w := worldBeforeMove(t, m.from)
				began := len(w.sim.Log())
				wantDone(t, w.to(w.env(), text))
				want, _ := w.census()
				ops := map[string]bool{}
				for _, r := range w.sim.Log()[began:] {
					if r.Changing {
						ops[r.Operation] = true
					}
				}
				testtool.WantPlayed(t, "changing operations", len(ops), 2)
				w = worldBeforeMove(t, m.from)
				_, theirs := w.census()
				for op := range ops {
					w.sim.AddFault(awssim.Fault{Operation: op, Kind: kind})
				}
				w.to(w.env(), text)
				if o := w.settle(text); o.Exit != 0 {
					t.Fatalf("exit %d: %s %s", o.Exit, o.Summary, problems(o))
				}
				w.elapse()
				if got, foreign := w.census(); fmt.Sprint(got) != fmt.Sprint(want) || foreign != theirs {
					t.Errorf("there is %v, want %v; what strangers made was %s, and is %s", got, want, theirs, foreign)
				}
				if text != "" {
					w.wantNoop(text)
				}
			})
		}
	}
}

// stride spaces the crashes that are tried.
var (
	stride = flag.Int("stride", 17, "acts between the deaths that are tried; 1 tries every one")
	after  = flag.Int("after", 0, "what the template says after the first death: 0, 1 or 2")
)
