package deploy_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

func handlerNamed(id string) string {
	return `  ` + id + `Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
      ManagedPolicyArns: [arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole]
  ` + id + `:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt ` + id + `Role.Arn, Runtime: python3.12, Handler: index.handler, Code: {ZipFile: pass}}
`
}

// customStack is a stack with one custom resource.
func customStack(properties string, more ...string) string {
	return stack(handlerNamed("Fn"), "  Thing: {Type: Custom::Thing, Properties: {ServiceToken: !GetAtt Fn.Arn, "+properties+"}}\n",
		strings.Join(more, ""))
}

const thingUser = "  User: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !GetAtt Thing.Size}}\n"

// customWorld is a world whose functions note their requests.
type customWorld struct {
	*world
	lock     sync.Mutex
	requests []*awssim.CustomRequest
}

func newCustomWorld(t *testing.T, with ...func(*awssim.Config)) *customWorld {
	w := &customWorld{world: newWorld(t, with...)}
	w.handle((*awssim.CustomRequest).AnswerByDefault)
	return w
}

func (w *customWorld) handle(h func(*awssim.CustomRequest)) {
	w.sim.HandleCustomResources(func(r *awssim.CustomRequest) {
		w.lock.Lock()
		w.requests = append(w.requests, r)
		w.lock.Unlock()
		h(r)
	})
}

func (w *customWorld) answer(members map[string]any) {
	w.handle(func(r *awssim.CustomRequest) { r.Answer(members) })
}

// got checks the types of the requests since the last call, and returns them.
func (w *customWorld) got(types ...string) []*awssim.CustomRequest {
	w.t.Helper()
	w.lock.Lock()
	defer w.lock.Unlock()
	all := w.requests
	w.requests = nil
	if !slices.EqualFunc(all, types, func(r *awssim.CustomRequest, typ string) bool { return r.RequestType == typ }) {
		text, _ := json.Marshal(all)
		w.t.Fatal("want ", types, ", got ", string(text))
	}
	return all
}

// interrupt stops a deploy as soon as the handler has its request.
func (w *customWorld) interrupt(text, requestType string) *awssim.CustomRequest {
	w.t.Helper()
	ctx, stop := context.WithCancel(w.t.Context())
	defer stop()
	w.handle(func(*awssim.CustomRequest) { stop() })
	o, err := deploy.Run(ctx, w.env(), w.request(text))
	must(w.t, err)
	w.exits(deploy.ExitUncertain, o)
	w.handle((*awssim.CustomRequest).AnswerByDefault)
	return w.got(requestType)[0]
}

// decides checks the verdict's row, and carries a choice out.
func (w *customWorld) decides(row string, c action.Kind) deploy.Outcome {
	w.t.Helper()
	f := w.findings()["Thing"]
	if f.Row != row {
		w.t.Fatal("row ", f.Row, ", want ", row, ": ", f.Summary)
	}
	return w.recover(deploy.RecoverRequest{Decide: []record.Decision{decision(f, c, "")}, AllowDataLoss: []string{"Thing"}})
}

func (w *customWorld) objects() (keys []string) {
	for _, r := range w.sim.State().Resources {
		for part := range r.Parts {
			if key, ok := strings.CutPrefix(part, "object "); ok {
				keys = append(keys, key)
			}
		}
	}
	return keys
}

func (w *customWorld) shown() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return fmt.Sprintf("%+v", w.events)
}

// S48
func TestCustomResourceGetsStringsAndNoNeedlessUpdate(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	w.exits(0, w.deploy(customStack("Size: 14, Deep: {List: [true, 1.5]}", thingUser)))
	create := w.got("Create")[0]
	want := map[string]any{"ServiceToken": create.ServiceToken, "Size": "14", "Deep": map[string]any{"List": []any{"true", "1.5"}}}
	if d := cmp.Diff(want, create.ResourceProperties); d != "" || create.LogicalID != "Thing" || create.PhysicalID != "" {
		t.Errorf("%+v\n%s", create, d)
	}
	w.wantNoop(customStack(`Size: "14", Deep: {List: ["true", "1.5"]}`, thingUser))
	w.exits(0, w.deploy(strings.Replace(customStack("ServiceTimeout: 900, Size: 14, Deep: {List: [true, 1.5]}", thingUser), "pass", "x = 1", 1)))
	w.got()

	w.exits(0, w.deploy(customStack("Size: 15", thingUser)))
	if u := w.got("Update")[0]; u.PhysicalID != create.RequestID || u.OldResourceProperties["Size"] != "14" || u.RequestID == create.RequestID {
		t.Errorf("%+v", u)
	}
	if got := w.records()["User"].Params.Text("Value"); got != "15" {
		t.Errorf("the dependent has %q", got)
	}
	w.exits(0, w.destroy())
	if d := w.got("Delete")[0]; d.PhysicalID != create.RequestID || d.ResourceProperties["Size"] != "15" || len(w.records())+len(w.objects()) > 0 {
		t.Errorf("%+v, left: %v %v", d, w.records(), w.objects())
	}
}

// S48
func TestCustomResourceWithANewIDIsReplaced(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	w.handle(func(r *awssim.CustomRequest) {
		r.Answer(map[string]any{"PhysicalResourceId": r.ResourceProperties["Size"], "Data": r.ResourceProperties})
	})
	sized := func(size string) string {
		return customStack("Size: "+size, thingUser, "  After: {Type: AWS::Logs::LogGroup, DependsOn: Thing}\n")
	}
	w.exits(0, w.deploy(sized("a")))
	w.exits(0, w.deploy(sized("b")))
	w.got("Create", "Update") // the Delete was not approved
	if it := w.plan(w.graph(sized("b"))).Item("Thing", 1); it == nil || it.Action != action.Delete {
		t.Fatalf("the old generation: %+v", it)
	}

	g := w.graph(sized("a")) // the ID of generation 1 comes back
	p := w.plan(g)
	replace := plan.ApprovedItem{ID: "Thing", Approvals: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDataLoss}}
	w.exits(0, w.run(deploy.Request{Plan: p, Graph: g, Approvals: append(approveAll(p), replace)}))
	if d := w.got("Update", "Delete")[1]; d.PhysicalID != "b" || d.ResourceProperties["Size"] != "b" {
		t.Errorf("%+v", d)
	}
	w.wantNoop(sized("a"))
}

// S63
func TestTheRunNamesTheFlagsThatDeleteAnOldPhysicalID(t *testing.T) {
	testtool.Concurrent(t)
	for flags, given := range map[string][]plan.Approval{
		"--allow-replace Thing --allow-data-loss Thing": nil,
		"--allow-data-loss Thing":                       {plan.ApprovalReplace},
		"--allow-replace Thing":                         {plan.ApprovalDataLoss},
	} {
		w := newCustomWorld(t)
		w.handle(func(r *awssim.CustomRequest) {
			r.Answer(map[string]any{"PhysicalResourceId": r.ResourceProperties["Size"]})
		})
		w.exits(0, w.deploy(customStack("Size: a")))
		r := w.request(customStack("Size: b"))
		r.Approvals = append(r.Approvals, plan.ApprovedItem{ID: "Thing", Approvals: given})
		o := w.run(r)
		w.got("Create", "Update")
		want := words.CustomOldStays.With("a", flags).String()
		if !slices.ContainsFunc(o.Items, func(it deploy.ItemResult) bool { return it.Reason == want }) {
			t.Errorf("no result says %q: %+v", want, o.Items)
		}
	}
}

func TestCustomFailures(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	failure := map[string]any{"Status": "FAILED", "Reason": "no luck", "PhysicalResourceId": "half"}
	w.answer(failure)
	w.exits(1, w.deploy(customStack("Size: 1")))
	if it := w.plan(w.graph(customStack("Size: 1"))).Item("Thing", 0); !slices.Contains(it.Needs, plan.ApprovalDeleteFirst) {
		t.Errorf("the clean-up needs only %v", it.Needs)
	}
	w.answer(nil)
	w.exits(0, w.deploy(customStack("Size: 2")))
	if d := w.got("Create", "Delete", "Create")[1]; d.PhysicalID != "half" || d.ResourceProperties["Size"] != "1" {
		t.Errorf("%+v", d)
	}

	w.answer(failure)
	w.exits(1, w.deploy(customStack("Size: 3")))
	w.exits(1, w.deploy(customStack("Size: 2")))
	w.answer(nil)
	w.exits(0, w.deploy(customStack("Size: 2")))
	if back := w.got("Update", "Update", "Update")[2]; back.OldResourceProperties["Size"] != "3" || back.ResourceProperties["Size"] != "2" {
		t.Errorf("%+v", back)
	}

	w.answer(failure)
	w.exits(1, w.destroy())
	if len(w.records()) != 3 {
		t.Errorf("the handler went before its Delete succeeded: %v", w.records())
	}
	w.answer(nil)
	w.exits(0, w.destroy())
}

func TestCustomRollbackDeletesAFailedCreate(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	const marker = "AWSCDK::CustomResourceProviderFramework::CREATE_FAILED"
	w.handle(func(r *awssim.CustomRequest) {
		r.Answer(map[string]any{"Status": map[string]string{"Create": "FAILED", "Delete": "SUCCESS"}[r.RequestType], "PhysicalResourceId": marker})
	})
	g := w.graph(customStack("Size: 1"))
	p := w.plan(g)
	w.exits(1, w.run(deploy.Request{Plan: p, Graph: g, Approvals: yes(p), OnFailure: &deploy.OnFailure{}}))
	if d := w.got("Create", "Delete")[1]; d.PhysicalID != marker || len(w.records()) > 0 {
		t.Errorf("%+v, left: %v", d, w.records())
	}
}

// S47
func TestCustomRequestIsResumedNotRepeated(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	for _, step := range [][2]string{{"Create", customStack("Size: 1")}, {"Update", customStack("Size: 2")}, {"Delete", stack(handlerNamed("Fn"))}} {
		r := w.interrupt(step[1], step[0])
		r.Answer(map[string]any{"RequestId": "another"})
		if f := w.findings()["Thing"]; f.Row != "r4" {
			t.Fatalf("%s: row %s", step[0], f.Row)
		}
		w.clock.wake = r.AnswerByDefault
		w.exits(0, w.deploy(step[1]))
		w.got()
		w.wantNoop(step[1])
	}
}

// S47
func TestCustomDestroyWaitsForAnOpenCreate(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	r := w.interrupt(customStack("Size: 1"), "Create")
	w.clock.wake = func() { r.Answer(map[string]any{"PhysicalResourceId": "late"}) }
	w.exits(0, w.destroy())
	if d := w.got("Delete")[0]; d.PhysicalID != "late" {
		t.Errorf("%+v", d)
	}
}

// S47
func TestCustomTimeout(t *testing.T) {
	testtool.Concurrent(t)
	text := customStack("ServiceTimeout: 200")
	silent := func(t *testing.T) (*customWorld, *awssim.CustomRequest) {
		w := newCustomWorld(t)
		w.handle(func(r *awssim.CustomRequest) { r.Log("KeyError at " + r.ResponseURL) })
		w.exits(3, w.deploy(text))
		w.exits(3, w.deploy(text))
		w.answer(nil)
		return w, w.got("Create")[0]
	}
	t.Run("shows the log and takes a late answer", func(t *testing.T) {
		w, r := silent(t)
		_, signature, _ := strings.Cut(r.ResponseURL, "X-Amz-Signature=")
		if !strings.Contains(w.shown(), "KeyError") || strings.Contains(w.shown(), signature) {
			t.Error(w.shown())
		}
		r.Answer(nil)
		w.exits(0, w.decides("r1", action.Reclaim))
		w.wantNoop(text)
	})
	t.Run("retry keeps the request ID", func(t *testing.T) {
		w, r := silent(t)
		if w.exits(0, w.decides("r6", action.Retry)); w.got("Create")[0].RequestID != r.RequestID {
			t.Error("another request ID")
		}
	})
	t.Run("delete", func(t *testing.T) {
		w, r := silent(t)
		if w.exits(0, w.decides("r6", action.Delete)); w.got("Delete")[0].PhysicalID != r.RequestID || len(w.records()) != 2 {
			t.Error(w.records())
		}
	})
	t.Run("giving an Update up keeps the resource", func(t *testing.T) {
		w := newCustomWorld(t)
		w.exits(0, w.deploy(customStack("Size: 1")))
		w.got("Create")
		w.interrupt(customStack("Size: 2"), "Update")
		w.exits(0, w.decides("r4", action.Abandon))
		w.exits(0, w.deploy(customStack("Size: 2")))
		w.got("Update")
	})
}

// S47
func TestCustomInvokeIsRepeatedOnlyWhenRefused(t *testing.T) {
	testtool.Concurrent(t)
	for kind, exit := range map[awssim.FaultKind]int{awssim.Throttled: 0, awssim.ExecutedUnanswered: 0, awssim.ErrorAfterExecute: 0,
		awssim.Denied: 1, awssim.NotExecutedUnanswered: 3} {
		t.Run(string(kind), func(t *testing.T) {
			w, text := newCustomWorld(t), customStack("ServiceTimeout: 200")
			w.sim.AddFault(awssim.Fault{Operation: "Invoke", Kind: kind})
			if w.exits(exit, w.deploy(text)); exit == 3 {
				w.exits(0, w.decides("r5", action.Retry))
			}
			w.exits(0, w.deploy(text))
			w.got("Create")
		})
	}
}

// S49
func TestCustomSecretsStayOutOfTheStore(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	text := "Parameters: {Password: {Type: String, NoEcho: true, Default: s3cret-in}}\n" + customStack("Login: {Password: !Ref Password}")
	w.answer(map[string]any{"NoEcho": true, "Data": map[string]any{"Size": "s3cret-out"}})
	w.exits(0, w.deploy(text))
	w.exits(0, w.deploy(text+thingUser))
	w.wantNoop(text + thingUser)
	if cloud, _ := json.Marshal(w.sim.State()); !bytes.Contains(cloud, []byte("s3cret-out")) || len(w.objects()) != 1 {
		t.Errorf("a later run did not get the attribute; objects: %v", w.objects())
	}
	w.handle(func(r *awssim.CustomRequest) {
		r.Log("s3cret-in")
		r.Answer(map[string]any{"Status": "FAILED", "Reason": "bad password s3cret-in"})
	})
	w.exits(1, w.destroy())
	w.answer(nil)
	w.exits(0, w.destroy())
	if d := w.got("Create", "Delete", "Delete")[2]; fmt.Sprint(d.ResourceProperties["Login"]) != "map[Password:s3cret-in]" {
		t.Errorf("%+v", d)
	}
	db, err := os.ReadFile(filepath.Join(w.dir, ".reclaim", "store.db"))
	must(t, err)
	if strings.Contains(string(db)+w.shown(), "s3cret") || len(w.objects()) > 0 {
		t.Errorf("a secret leaked, or is left in %v", w.objects())
	}
}

// S48
func TestCustomHandlerBehindATopicOutlivesTheDelete(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	text := stack(`  Thing: {Type: AWS::CloudFormation::CustomResource, Properties: {ServiceToken: !Ref Topic}}
  Topic: {Type: AWS::SNS::Topic}
  Sub: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref Topic, Protocol: lambda, Endpoint: !GetAtt Fn.Arn}}
  May:
    Type: AWS::Lambda::Permission
    Properties: {FunctionName: !Ref Fn, Action: lambda:InvokeFunction, Principal: sns.amazonaws.com, SourceArn: !Ref Topic}
  Policy:
    Type: AWS::IAM::Policy
    Properties: {PolicyName: a, Roles: [!Ref FnRole], PolicyDocument: &d {Statement: [{Effect: Allow, Action: "s3:*", Resource: "*"}]}}
  Later: {Type: AWS::IAM::Policy, DependsOn: Thing, Properties: {PolicyName: b, Roles: [!Ref FnRole], PolicyDocument: *d}}
`, handlerNamed("Fn"))
	if got := w.graph(text).Resource("Thing").DependsOn; !slices.Equal(got, []string{"May", "Policy", "Sub", "Topic"}) {
		t.Errorf("it depends on %v", got)
	}
	w.exits(0, w.deploy(text))
	w.exits(0, w.destroy())
	w.got("Create", "Delete")
}

func TestCustomChangesThatSendNothing(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	text := customStack("Size: 1", handlerNamed("Other"))
	w.answer(nil)
	if o := w.deploy(text + thingUser); result(o, "User") != event.Failed {
		t.Errorf("a missing attribute: %+v", o.Items)
	}
	w.exits(0, w.deploy(text))
	w.exits(4, w.deploy(strings.Replace(text, "Custom::Thing", "Custom::Else", 1)))
	w.exits(4, w.deploy(strings.Replace(text, "Fn.Arn", "Other.Arn", 1)))
	w.exits(0, w.deploy(strings.Replace(text, "Type: Custom", "DeletionPolicy: Retain, Type: Custom", 1)))
	w.exits(0, w.destroy())
	w.got("Create")
}

// S48
func TestCustomAutoDeleteEmptiesOnlyABucketThatGoes(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	const fn = "CustomS3AutoDeleteObjectsCustomResourceProviderHandler9D90184F"
	bucket := "  Bucket: {Type: AWS::S3::Bucket, Properties: {BucketName: pages, VersioningConfiguration: {Status: Enabled}, " +
		"Tags: [{Key: 'aws-cdk:auto-delete-objects', Value: 'true'}]}}\n"
	auto := ": {Type: Custom::S3AutoDeleteObjects, Properties: {ServiceToken: !GetAtt " + fn + ".Arn, BucketName: !Ref Bucket}}\n"
	w.exits(0, w.deploy(stack(handlerNamed(fn), bucket, "  Auto"+auto)))
	for range 3 {
		must(t, w.sim.Do(awssim.Action{Op: "PutObject", Params: map[string]any{"Bucket": "pages", "Key": "a", "Body": "x"}}))
	}
	w.exits(0, w.deploy(stack(handlerNamed(fn), bucket, "  Renamed"+auto)))
	p, err := planner.MakeDestroy(t.Context(), w.planEnv(), w.stack)
	must(t, err)
	it := p.Item("Bucket", 0)
	it.Needs = []plan.Approval{plan.ApprovalDelete}
	if w.exits(4, w.run(approved(p, nil))); len(w.objects()) != 1 || !strings.Contains(it.Loss, "3") {
		t.Fatalf("objects %v, loss %q", w.objects(), it.Loss)
	}
	if w.exits(0, w.destroy()); len(w.objects()) > 0 || w.executed("DeleteBucket") != 1 {
		t.Error(w.objects())
	}
	w.got()
}

func TestCustomDefaultGroupIsRestrictedNatively(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newCustomWorld(t, quickCloud)
	const fn = "CustomVpcRestrictDefaultSGCustomResourceProviderHandlerDC833E5E"
	text := stack(handlerNamed(fn), `  Thing:
    Type: Custom::VpcRestrictDefaultSG
    Properties: {ServiceToken: !GetAtt `+fn+`.Arn, DefaultSecurityGroupId: !GetAtt Vpc.DefaultSecurityGroup, Account: !Ref AWS::AccountId}
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
`)
	w.sim.AddFault(awssim.Fault{Operation: "RevokeSecurityGroupIngress", Kind: awssim.Denied})
	w.exits(3, w.deploy(text))
	w.exits(0, w.decides("r3", action.Retry))
	w.exits(0, w.deploy(strings.Replace(text, "Thing", "Renamed", 1)))
	if w.executed("RevokeSecurityGroupIngress")+w.executed("RevokeSecurityGroupEgress") != 2 || w.executed("AuthorizeSecurityGroupEgress") > 0 {
		t.Error(w.changing(0))
	}
	if w.exits(0, w.destroy()); w.executed("AuthorizeSecurityGroupIngress")+w.executed("AuthorizeSecurityGroupEgress") != 2 {
		t.Error(w.changing(0))
	}
	w.got()
}

func TestCustomLogRetentionIsNativeOnlyWithTheCDKsFunction(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	const cdk = "LogRetentionaae0aa3c5b4d4f87b02d85b201efdd8aFD4BFC8A"
	text := func(fn, properties string) string {
		return stack(handlerNamed(fn),
			"  Thing: {Type: Custom::LogRetention, Properties: {ServiceToken: !GetAtt "+fn+".Arn, LogGroupName: /a, "+properties+"}}\n")
	}
	if w.exits(0, w.deploy(text(cdk, "RetentionInDays: 90"))); w.sim.State().LogGroups[0].RetentionInDays != 90 {
		t.Error("no retention")
	}
	shorter := text(cdk, "RetentionInDays: 7, RemovalPolicy: destroy")
	if it := w.plan(w.graph(shorter)).Item("Thing", 0); !slices.Contains(it.Needs, plan.ApprovalDataLoss) {
		t.Errorf("a shorter retention needs only %v", it.Needs)
	}
	w.exits(0, w.deploy(shorter))
	if w.exits(0, w.destroy()); len(w.sim.State().LogGroups) > 0 {
		t.Error("the group stays")
	}
	w.got()
	w.exits(0, w.deploy(text("Mine", "RetentionInDays: 7")))
	w.got("Create")
}

func TestCustomRequestWaitsForNewPermissions(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	wantWait := func(text, permission string) {
		t.Helper()
		w.exits(0, w.deploy(text))
		if r := w.records(); r["Thing"].TouchedAt.Sub(r[permission].TouchedAt) < 15*time.Second {
			t.Errorf("the handler ran before %s had spread", permission)
		}
		w.pass(time.Hour)
	}
	wantWait(customStack("Size: 1"), "FnRole")
	wantWait(customStack("After: !Ref Allow", "  Allow: {Type: AWS::Lambda::Permission, "+
		"Properties: {FunctionName: !Ref Fn, Action: 'lambda:InvokeFunction', Principal: s3.amazonaws.com}}\n"), "Allow")
}

func TestAHandlersLogGroupOutlivesItsLastLines(t *testing.T) {
	testtool.Long(t)
	w := newCustomWorld(t)
	text := customStack("Size: 1", "  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: !Sub '/aws/lambda/${Fn}'}}\n")
	w.exits(0, w.deploy(text))
	w.pass(time.Hour)
	w.exits(0, w.destroy())
	last := map[string]time.Time{}
	for _, r := range w.sim.Log() {
		last[r.Operation] = r.At
	}
	if gap := last["DeleteLogGroup"].Sub(last["Invoke"]); gap < 5*time.Second || gap > 20*time.Second {
		t.Errorf("the group was deleted %s after the last invocation", gap)
	}
}

// Handlers tell their resources apart by StackId and LogicalResourceId.
func TestCustomResourcesGetTheirNestedStacksID(t *testing.T) {
	testtool.Concurrent(t)
	w := newCustomWorld(t)
	must(t, os.WriteFile(filepath.Join(w.dir, "inner.yaml"), []byte(customStack("Stack: !Ref AWS::StackId")), 0o644))
	const nested = ": {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: inner.yaml}}\n"
	outer, err := template.Parse(filepath.Join(w.dir, "outer.yaml"), []byte(stack("  A"+nested, "  B"+nested)))
	must(t, err)
	in := template.Binding{Stack: w.stack.Name, Scope: w.stack.Scope, Schemas: providers.Lookup}
	g, err := planner.Bind(t.Context(), w.planEnv(), outer, in, w.stack, w.runs(), nil)
	must(t, err)
	p := w.plan(g)
	w.exits(0, w.run(approved(p, g)))
	w.exits(0, w.destroy())
	for _, r := range w.got("Create", "Create", "Delete", "Delete") {
		if r.StackID != r.ResourceProperties["Stack"] {
			t.Errorf("%s has the StackId %s in stack %s", r.RequestType, r.StackID, r.ResourceProperties["Stack"])
		}
	}
}
