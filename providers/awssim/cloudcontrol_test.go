package awssim

import (
	"context"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/credentials"
	"github.com/aws/aws-sdk-go-v2/service/cloudcontrol"
	"github.com/aws/aws-sdk-go-v2/service/cloudcontrol/types"
	"github.com/google/go-cmp/cmp"
)

// control is Cloud Control as the SDK sees it, with a clock that only the test moves.
type control struct {
	*cloudcontrol.Client
	*testing.T
	ctx   context.Context
	cloud *Server
	ahead *atomic.Int64
}

func newControl(t *testing.T, cfg Config) control {
	t.Helper()
	var ahead atomic.Int64
	start := time.Date(2026, 8, 1, 12, 0, 0, 0, time.UTC)
	cfg.Now = func() time.Time { return start.Add(time.Duration(ahead.Load())) }
	s, url := newCloud(t, cfg)
	k := cloudcontrol.New(cloudcontrol.Options{Region: region, BaseEndpoint: aws.String(url), Retryer: aws.NopRetryer{},
		Credentials: credentials.NewStaticCredentialsProvider(plainKey, "secret", ""), HTTPClient: sdkClient{}})
	return control{k, t, context.Background(), s, &ahead}
}

func (k control) wait(d time.Duration) { k.ahead.Add(int64(d)) }

// end waits for a request, and returns how it ended.
func (k control) end(e *types.ProgressEvent, err error) *types.ProgressEvent {
	k.Helper()
	if err != nil {
		k.Fatal(err)
	}
	k.wait(time.Minute)
	out, err := k.GetResourceRequestStatus(k.ctx, &cloudcontrol.GetResourceRequestStatusInput{RequestToken: e.RequestToken})
	if err != nil {
		k.Fatal(err)
	}
	return out.ProgressEvent
}

func (k control) create(typeName, model, token string) (*types.ProgressEvent, error) {
	in := &cloudcontrol.CreateResourceInput{TypeName: &typeName, DesiredState: &model}
	if token != "" {
		in.ClientToken = &token
	}
	out, err := k.CreateResource(k.ctx, in)
	if err != nil {
		return nil, err
	}
	return out.ProgressEvent, nil
}

func (k control) update(typeName string, id *string, patch string) (*types.ProgressEvent, error) {
	out, err := k.UpdateResource(k.ctx, &cloudcontrol.UpdateResourceInput{TypeName: &typeName, Identifier: id, PatchDocument: &patch})
	if err != nil {
		return nil, err
	}
	return out.ProgressEvent, nil
}

func (k control) delete(typeName string, id *string) (*types.ProgressEvent, error) {
	out, err := k.DeleteResource(k.ctx, &cloudcontrol.DeleteResourceInput{TypeName: &typeName, Identifier: id})
	if err != nil {
		return nil, err
	}
	return out.ProgressEvent, nil
}

// read returns the properties, "" for what is missing.
func (k control) read(typeName string, id *string) string {
	k.Helper()
	out, err := k.GetResource(k.ctx, &cloudcontrol.GetResourceInput{TypeName: &typeName, Identifier: id})
	if refusalOf(err).Code == "ResourceNotFoundException" {
		return ""
	}
	if err != nil {
		k.Fatal(err)
	}
	return *out.ResourceDescription.Properties
}

const queue, vpc = "AWS::SQS::Queue", "AWS::EC2::VPC"

func TestATokenRepeatsItsFirstRequestAndNoOther(t *testing.T) {
	k := newControl(t, Config{})
	ask := func(model string) string {
		e, err := k.create(vpc, model, "mine")
		if err != nil {
			_, first, _ := strings.Cut(err.Error(), "with RequestToken ")
			return refusalOf(err).Code + " " + first
		}
		return *e.RequestToken
	}
	const small, large = `{"CidrBlock":"10.0.0.0/24"}`, `{"CidrBlock":"10.0.0.0/16"}`
	first := ask(small)
	made := k.end(&types.ProgressEvent{RequestToken: &first}, nil)
	got := []string{ask(small), ask(large)}
	k.end(k.delete(vpc, made.Identifier))
	got = append(got, ask(small)) // deleted since, and not made again
	if d := cmp.Diff([]string{first, "ClientTokenConflictException " + first, first}, got); d != "" {
		t.Error(d)
	}
	k.wait(36 * time.Hour)
	if second := ask(small); second == first {
		t.Error("a token lives on after 36 hours")
	}
}

func TestARequestGoesThroughItsStates(t *testing.T) {
	k := newControl(t, Config{})
	e, err := k.create(vpc, `{"CidrBlock":"10.0.0.0/24"}`, "")
	if err != nil {
		t.Fatal(err)
	}
	got := []types.OperationStatus{e.OperationStatus}
	for range 2 {
		k.wait(60 * time.Millisecond)
		out, err := k.GetResourceRequestStatus(k.ctx, &cloudcontrol.GetResourceRequestStatusInput{RequestToken: e.RequestToken})
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, out.ProgressEvent.OperationStatus)
		e = out.ProgressEvent
	}
	if d := cmp.Diff([]types.OperationStatus{"PENDING", "IN_PROGRESS", "SUCCESS"}, got); d != "" {
		t.Error(d)
	}
	if !strings.HasPrefix(*e.Identifier, "vpc-") || k.read(vpc, e.Identifier) == "" {
		t.Errorf("made %s", *e.Identifier)
	}
}

func TestAFailedCreateMayHaveMadeSomething(t *testing.T) {
	for kind, want := range map[FaultKind]struct {
		named bool
		made  int
	}{HandlerFails: {false, 0}, HalfMade: {true, 1}, HalfMadeUnnamed: {false, 1}} {
		k := newControl(t, Config{})
		k.cloud.AddFault(Fault{Operation: "CreateResource", Target: queue, Kind: kind, Code: "InvalidRequest"})
		e := k.end(k.create(queue, `{"QueueName":"orders","DelaySeconds":5}`, ""))
		if e.OperationStatus != "FAILED" || e.ErrorCode != "InvalidRequest" || (e.Identifier != nil) != want.named ||
			len(k.cloud.State().Resources) != want.made {
			t.Errorf("%s: %s %s, identifier %v, %d made", kind, e.OperationStatus, e.ErrorCode, e.Identifier, len(k.cloud.State().Resources))
		}
	}
}

func TestAnUpdateIsJudgedWhole(t *testing.T) {
	k := newControl(t, Config{})
	made := k.end(k.create(queue, `{"QueueName":"orders"}`, ""))
	for patch, want := range map[string]string{
		`[{"op":"add","path":"/Arn","value":"x"}]`:                 "ValidationException",
		`[{"op":"add","path":"/Nothing","value":"x"}]`:             "ValidationException",
		`[{"op":"add","path":"/DelaySeconds","value":"x"}]`:        "ValidationException",
		`[{"op":"replace","path":"/RedrivePolicy","value":{}}]`:    "ValidationException",
		`[{"op":"add","path":"/QueueName","value":"other"}]`:       "NotUpdatableException",
		`[{"op":"remove","path":"/MaximumMessageSize"}]`:           "",
		`[{"op":"test","path":"/DelaySeconds","value":7}]`:         "ValidationException",
		`[{"op":"add","path":"/VisibilityTimeout","value":45}]`:    "",
		`[{"op":"add","path":"/Tags","value":[{"Key":"a"}]}]`:      "ValidationException",
		`{"op":"add","path":"/VisibilityTimeout","value":"array"}`: "ValidationException",
	} {
		e, err := k.update(queue, made.Identifier, patch)
		if got := refusalOf(err).Code; got != want {
			t.Errorf("%s: %q, want %q", patch, got, want)
		}
		if err == nil {
			k.end(e, nil)
		}
	}
	if got := k.read(queue, made.Identifier); !strings.Contains(got, `"VisibilityTimeout":45`) || !strings.Contains(got, `"MaximumMessageSize"`) {
		t.Errorf("the queue is now %s", got)
	}
}

func TestOneChangeOfAnObjectAtATime(t *testing.T) {
	k := newControl(t, Config{})
	made := k.end(k.create(queue, `{"QueueName":"orders"}`, ""))
	first, err := k.delete(queue, made.Identifier)
	if err != nil {
		t.Fatal(err)
	}
	_, err = k.update(queue, made.Identifier, `[{"op":"add","path":"/DelaySeconds","value":1}]`)
	if refusalOf(err).Code != "ConcurrentOperationException" || !strings.HasSuffix(err.Error(), "with RequestToken "+*first.RequestToken) {
		t.Errorf("a second change was answered %v", err)
	}
	k.end(first, nil)
	if e := k.end(k.delete(queue, made.Identifier)); e.ErrorCode != "NotFound" {
		t.Errorf("a second delete ended %s %s", e.OperationStatus, e.ErrorCode)
	}
	if e := k.end(k.create(queue, `{"QueueName":"orders"}`, "")); e.ErrorCode != "" {
		t.Errorf("a minute after its delete the name is refused: %s", *e.StatusMessage)
	}
}

func TestWhatIsInUseIsNotDeleted(t *testing.T) {
	k := newControl(t, Config{})
	net := k.end(k.create(vpc, `{"CidrBlock":"10.0.0.0/16"}`, ""))
	subnet := k.end(k.create("AWS::EC2::Subnet", `{"CidrBlock":"10.0.0.0/24","VpcId":"`+*net.Identifier+`"}`, ""))
	if e := k.end(k.delete(vpc, net.Identifier)); e.ErrorCode != "InvalidRequest" {
		t.Errorf("a VPC with a subnet: %s %s", e.OperationStatus, e.ErrorCode)
	}
	k.end(k.delete("AWS::EC2::Subnet", subnet.Identifier))
	if e := k.end(k.delete(vpc, net.Identifier)); e.OperationStatus != "SUCCESS" {
		t.Errorf("an empty VPC: %s", *e.StatusMessage)
	}
}

func TestAListWantsTheParent(t *testing.T) {
	k := newControl(t, Config{})
	api := k.end(k.create("AWS::ApiGateway::RestApi", `{"Name":"orders"}`, ""))
	k.end(k.create("AWS::ApiGateway::Resource", `{"RestApiId":"`+*api.Identifier+`","ParentId":"root","PathPart":"a"}`, ""))
	in := &cloudcontrol.ListResourcesInput{TypeName: aws.String("AWS::ApiGateway::Resource")}
	if _, err := k.ListResources(k.ctx, in); refusalOf(err).Code != "InvalidRequestException" {
		t.Errorf("without a parent: %v", err)
	}
	in.ResourceModel = aws.String(`{"RestApiId":"` + *api.Identifier + `"}`)
	out, err := k.ListResources(k.ctx, in)
	if err != nil || len(out.ResourceDescriptions) != 1 {
		t.Errorf("with its parent: %v %v", out, err)
	}
}

func TestAnAcceptedRequestOutlivesTheServer(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cloud.json")
	k := newControl(t, Config{StateFile: file})
	e, err := k.create(queue, `{"QueueName":"orders"}`, "")
	if err != nil {
		t.Fatal(err)
	}
	if err := k.cloud.Close(); err != nil {
		t.Fatal(err)
	}
	k = newControl(t, Config{StateFile: file})
	if e = k.end(e, nil); e.OperationStatus != "SUCCESS" || k.read(queue, e.Identifier) == "" {
		t.Errorf("after a restart it is %s", e.OperationStatus)
	}
}

func TestAListShowsWhatOtherTypesPutThere(t *testing.T) {
	k := newControl(t, Config{})
	group := k.end(k.create("AWS::EC2::SecurityGroup",
		`{"GroupDescription":"web","SecurityGroupIngress":[{"IpProtocol":"tcp","FromPort":80,"ToPort":80,"CidrIp":"10.0.0.0/8"}]}`, ""))
	rule := k.end(k.create("AWS::EC2::SecurityGroupIngress",
		`{"GroupId":"`+*group.Identifier+`","IpProtocol":"tcp","FromPort":443,"ToPort":443,"CidrIp":"10.0.0.0/8"}`, ""))
	if got := k.read("AWS::EC2::SecurityGroup", group.Identifier); !strings.Contains(got, `"FromPort":443`) ||
		!strings.Contains(got, `"FromPort":80`) {
		t.Errorf("the group shows %s", got)
	}
	k.end(k.update("AWS::EC2::SecurityGroup", group.Identifier, `[{"op":"add","path":"/SecurityGroupIngress","value":[]}]`))
	if k.read("AWS::EC2::SecurityGroupIngress", rule.Identifier) != "" {
		t.Error("a rule outlives its group's new list, which leaves it out")
	}
}
