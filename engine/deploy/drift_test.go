package deploy_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
)

// S29
func TestDriftTellsFilledInFromSetOutside(t *testing.T) {
	const stream = "  Stream:\n    Type: AWS::Kinesis::Stream\n    Properties:\n      ShardCount: 1\n"
	w := newWorld(t, quickCloud)
	want := func(paths string) {
		t.Helper()
		d, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
		must(t, err)
		got := ""
		for _, f := range plan.Outside(d.Items[0].Fields) {
			got += string(f.Path)
		}
		if got != paths || d.Items[0].Drifted() != (paths != "") {
			t.Errorf("%s: %q set outside, want %q", d.Items[0].State, got, paths)
		}
	}
	wantDone(t, w.deploy(stack(stream)))
	want("")
	const encryption = `{"EncryptionType": "KMS", "KeyId": "alias/theirs"}`
	w.stranger("UpdateResource", map[string]any{"TypeName": "AWS::Kinesis::Stream", "Identifier": w.records()["Stream"].Physical,
		"PatchDocument": fmt.Sprintf(`[{"op": "add", "path": "/StreamEncryption", "value": %s}]`, encryption)})
	w.elapse()
	want("StreamEncryption")
	if n := w.plan(w.graph(stack(stream))).CountOutside(); n != 1 {
		t.Errorf("the plan counts %d", n)
	}
	const longer = stream + "      RetentionPeriodHours: 48\n"
	wantDone(t, w.deploy(stack(longer)))
	want("StreamEncryption")
	wantDone(t, w.deploy(stack(longer+"      StreamEncryption: "+encryption+"\n")))
	want("")
}

// S29
func TestARuleThatAnotherResourceDeclaresIsNotSetOutside(t *testing.T) {
	const group = "  Group:\n    Type: AWS::EC2::SecurityGroup\n    Properties: {GroupDescription: web}\n"
	const rule = "  Rule:\n    Type: AWS::EC2::SecurityGroupIngress\n" +
		"    Properties: {GroupId: !GetAtt Group.GroupId, IpProtocol: tcp, FromPort: 80, ToPort: 80, CidrIp: 10.0.0.0/8}\n"
	for text, outside := range map[string]bool{stack(group): true, stack(group, rule): false} {
		w := newWorld(t, quickCloud)
		wantDone(t, w.deploy(text))
		w.stranger("UpdateResource", map[string]any{"TypeName": "AWS::EC2::SecurityGroup", "Identifier": w.records()["Group"].Physical,
			"PatchDocument": `[{"op": "add", "path": "/SecurityGroupIngress",
			"value": [{"IpProtocol": "tcp", "FromPort": 80, "ToPort": 80, "CidrIp": "10.0.0.0/8", "Description": "filled in"}]}]`})
		w.elapse()
		if n := w.plan(w.graph(text)).CountOutside(); (n > 0) != outside {
			t.Errorf("%d set outside in\n%s", n, text)
		}
	}
}

func TestDriftNamesARoutesNewTarget(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(networkObjects, networkLinks)))
	gateway := w.records()["Gateway"].Physical
	w.stranger("ReplaceRoute", map[string]any{
		"RouteTableId": w.records()["Table"].Physical, "DestinationIpv6CidrBlock": "::/0", "GatewayId": gateway})
	w.elapse()
	d, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
	must(t, err)
	for _, it := range d.Items {
		if strings.Contains(it.Detail, gateway) != (it.ID == "Route6") {
			t.Errorf("%s: %q", it.ID, it.Detail)
		}
	}
}

// S29
func TestDriftDoesNotVouchForAValueThatWasJustSetBack(t *testing.T) {
	const queue = "  Jobs:\n    Type: AWS::SQS::Queue\n    Properties: {DelaySeconds: %d}\n"
	w := newWorld(t, quickCloud)
	want := func(state verdict.Kind) {
		t.Helper()
		d, err := planner.FindDrift(t.Context(), w.planEnv(), w.stack)
		must(t, err)
		if it := d.Items[0]; it.State != state || it.Missing() {
			t.Errorf("%s (missing: %t), want %s", it.State, it.Missing(), state)
		}
	}
	wantDone(t, w.deploy(stack(fmt.Sprintf(queue, 1))))
	wantDone(t, w.deploy(stack(fmt.Sprintf(queue, 2))))
	want(verdict.DriftNone)
	w.stranger("SetQueueAttributes", map[string]any{"QueueUrl": w.records()["Jobs"].Physical, "Attributes": map[string]any{"DelaySeconds": "1"}})
	want(verdict.NotVisible)
	w.elapse()
	want(verdict.DriftDiffers)
}

// S29
func TestAPlanTellsAStaleReadFromARevertedChange(t *testing.T) {
	const group = "  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: shop, RetentionInDays: %d}}\n"
	for want, catchesUp := range map[action.Kind]bool{action.Noop: true, action.Update: false} {
		w := newWorld(t)
		w.undoDrift()
		show := func(days int) {
			w.stranger("PutRetentionPolicy", map[string]any{"logGroupName": "shop", "retentionInDays": days})
		}
		released := stack(fmt.Sprintf(group, 7))
		wantDone(t, w.deploy(stack(fmt.Sprintf(group, 3))))
		wantDone(t, w.deploy(released))
		show(3)
		pauses := 0
		env := w.planEnv()
		env.Sleep = func(ctx context.Context, d time.Duration) error {
			pauses++
			if catchesUp {
				show(7)
			}
			return w.clock.Sleep(ctx, d)
		}
		p, err := planner.Make(t.Context(), env, w.graph(released), w.stack, planner.Options{})
		must(t, err)
		if got := p.Items[0].Action; got != want || (pauses == 1) != catchesUp {
			t.Errorf("got %s after %d pauses, want %s", got, pauses, want)
		}
	}
}
