package deploy_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/planner"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const theirValue = "swordfish"

// wantUnsaid fails if the plan of text, or a record, has the value that a stranger set.
func (w *world) wantUnsaid(text string) {
	w.t.Helper()
	kept, err := json.Marshal([]any{w.plan(w.graph(text)), w.records()})
	if must(w.t, err); bytes.Contains(kept, []byte(theirValue)) {
		w.t.Errorf("the stranger's value would be stored for\n%s", text)
	}
}

// S26, S29, S32
func TestAVariableSetByHandCountsAndStays(t *testing.T) {
	app := func(name, more string) string {
		return "Parameters: {Key: {Type: String, NoEcho: true, Default: hidden-key}}\n" + stack(role,
			"  Fn: {Type: AWS::Lambda::Function, Properties: {FunctionName: "+name+", Role: !GetAtt Role.Arn, Runtime: python3.13,\n"+
				"    Handler: index.handler, Code: {ZipFile: pass}, "+more+"}}\n",
			"  May: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !Ref Fn, Action: lambda:InvokeFunction,\n"+
				"    Principal: s3.amazonaws.com}}\n")
	}
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(app("fn", "Environment: {Variables: {KEY: !Ref Key}}")))
	must(t, w.sim.Do(awssim.Action{Service: "lambda", Op: "UpdateFunctionConfiguration", Region: "eu-west-1", Params: map[string]any{
		"FunctionName": "fn", "Environment": map[string]any{"Variables": map[string]any{"KEY": "hidden-key", "SWITCH": theirValue}}}}))
	w.elapse()
	d, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
	if must(t, err); !d.Drifted() {
		t.Error("no drift")
	}
	for _, step := range [][2]string{
		{"Environment: {Variables: {ONE: one}}", `{"ONE":"one","SWITCH":"swordfish"}`},
		{"Environment: {Variables: {ONE: two}}", `{"ONE":"two","SWITCH":"swordfish"}`},
		{"", `{"SWITCH":"swordfish"}`},
		{"Environment: {Variables: {NEW: one}}", `{"NEW":"one","SWITCH":"swordfish"}`},
	} {
		text := app("fn", step[0])
		w.wantUnsaid(text)
		wantDone(t, w.deploy(text))
		w.elapse()
		w.wantUnsaid(text)
		if state, _ := json.Marshal(w.sim.State().Functions); !bytes.Contains(state, []byte(step[1])) {
			t.Fatalf("want %s in %s", step[1], state)
		}
		if p := w.plan(w.graph(text)); p.HasChanges() || p.CountOutside() != 1 {
			t.Errorf("after %q: %v, and %d set outside", step[0], p.Counts(), p.CountOutside())
		}
	}
	p := w.plan(w.graph(app("other", "Environment: {Variables: {NEW: one}}")))
	if it := p.Item("Fn", 0); !it.Why.Has(words.OutsideNotKept) || p.CountOutside() > 0 {
		t.Errorf("a replacement says %q", it.Detail)
	}
}

// S26, S29
func TestCloudControlKeepsTheEntriesOfOthers(t *testing.T) {
	const typ = "AWS::ElastiCache::ParameterGroup"
	group := func(more string) string {
		return stack("  Group: {Type: " + typ + ", Properties: {CacheParameterGroupFamily: redis7, Description: d, " + more + "}}\n")
	}
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(group("Properties: {ours: first}")))
	w.stranger("UpdateResource", map[string]any{"TypeName": typ, "Identifier": w.records()["Group"].Physical,
		"PatchDocument": `[{"op": "add", "path": "/Properties/theirs", "value": "` + theirValue + `"}]`})
	for _, more := range []string{"Properties: {ours: second}", "Properties: {ours: third}", ""} {
		w.elapse()
		w.wantUnsaid(group(more))
		wantDone(t, w.deploy(group(more)))
		state, _ := json.Marshal(w.sim.State().Resources)
		if !bytes.Contains(state, []byte(theirValue)) || strings.Contains(string(state), `"ours"`) != (more != "") {
			t.Fatalf("after %q: %s", more, state)
		}
	}
}

// S29
func TestUndoingAChangeDropsWhatCameInItsPlace(t *testing.T) {
	const queue = "arn:aws:sqs:eu-west-1:123456789012:q"
	text := stack("  Rule: {Type: AWS::Events::Rule, Properties: {Name: r, ScheduleExpression: rate(1 hour),\n" +
		"    Targets: [{Id: t, Arn: '" + queue + "', Input: '{}'}]}}\n")
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(text))
	input := map[string]any{"InputPathsMap": map[string]any{"id": "$.id"}, "InputTemplate": `"<id>"`}
	must(t, w.sim.Do(awssim.Action{Service: "events", Op: "PutTargets", Region: "eu-west-1", Params: map[string]any{
		"Rule": "r", "Targets": []any{map[string]any{"Id": "t", "Arn": queue, "InputTransformer": input}}}}))
	w.elapse()
	w.undoDrift()
	if it := w.plan(w.graph(text)).Item("Rule", 0); !it.Why.Has(words.OutsideNotKept) {
		t.Errorf("the plan says %q", it.Detail)
	}
	wantDone(t, w.deploy(text))
}

// S26, S29
func TestAnUpdateDoesNotCallAnAcceptedMemberLost(t *testing.T) {
	described := func(description string) string {
		return stack("  Role: {Type: AWS::IAM::Role, Properties: {RoleName: r, Description: " + description + ",\n" +
			"    AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]},\n" +
			"    Policies: [{PolicyName: ours, PolicyDocument: {Statement: [{Effect: Allow, Action: 's3:*', Resource: '*'}]}}]}}\n")
	}
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(described("first")))
	w.stranger("PutRolePolicy", map[string]any{"RoleName": "r", "PolicyName": "theirs", "PolicyDocument": `{"Statement":` + denied + `}`})
	w.elapse()
	drift, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
	must(t, err)
	if len(drift.SetOutside()) != 1 {
		t.Fatalf("drift shows %+v", drift.Items)
	}
	_, err = deploy.Accept(t.Context(), w.env(), drift)
	must(t, err)

	if it := w.plan(w.graph(described("second"))).Item("Role", 0); it.Why.Has(words.OutsideNotKept) {
		t.Errorf("the plan says %q", it.Detail)
	}
	wantDone(t, w.deploy(described("second")))
	if roles, _ := json.Marshal(w.sim.State().Roles); !bytes.Contains(roles, []byte("theirs")) {
		t.Errorf("the other policy is gone: %s", roles)
	}
}

func TestAReplacementNamesTheRuleThatItLoses(t *testing.T) {
	group := func(description string) string {
		return stack("  Firewall: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: " + description + "}}\n")
	}
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(group("one")))
	w.strangerAuthorizes("22")
	w.elapse()
	if it := w.plan(w.graph(group("two"))).Item("Firewall", 0); !strings.Contains(it.Detail, "tcp 22 10.0.0.0/16") {
		t.Errorf("a replacement says %q", it.Detail)
	}
}

func TestATagSetByHandIsDriftEvenIfADependentHasThatTag(t *testing.T) {
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(stack(
		"  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, Tags: [{Key: team, Value: shop}]}}\n",
		"  Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24,\n"+
			"    Tags: [{Key: stage, Value: test}]}}\n")))
	must(t, w.sim.Do(awssim.Action{Service: "ec2", Op: "CreateTags", Region: "eu-west-1", Params: map[string]any{
		"ResourceId": []any{w.records()["Vpc"].Physical}, "Tag": []any{map[string]any{"Key": "stage", "Value": "test"}}}}))
	w.elapse()
	d, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
	must(t, err)
	if !d.Drifted() {
		t.Error("the added tag is not reported")
	}
}
