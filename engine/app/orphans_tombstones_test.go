package app

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/providers"
	"reclaim/providers/awssim"
)

const securityGroup = "Resources:\n  Group: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web}}\n"

// keyedByService has a template for each native type whose tag can prove it, and whose key only the answer to its create gives.
var keyedByService = map[string]string{
	"AWS::SQS::Queue":        "Resources:\n  R: {Type: AWS::SQS::Queue}",
	"AWS::SNS::Topic":        "Resources:\n  R: {Type: AWS::SNS::Topic, Properties: {TopicName: news}}",
	"AWS::ApiGatewayV2::Api": "Resources:\n  R: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}",
	"AWS::Lambda::Permission": function +
		"  R: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !Ref Fn, Action: 'lambda:InvokeFunction', Principal: s3.amazonaws.com}}",
	"AWS::Lambda::EventSourceMapping": function + "  Q: {Type: AWS::SQS::Queue}\n" +
		"  R: {Type: AWS::Lambda::EventSourceMapping, Properties: {FunctionName: !Ref Fn, EventSourceArn: !GetAtt Q.Arn}}",
	"AWS::ServiceDiscovery::HttpNamespace":       "Resources:\n  R: {Type: AWS::ServiceDiscovery::HttpNamespace, Properties: {Name: shop}}",
	"AWS::ServiceDiscovery::PublicDnsNamespace":  "Resources:\n  R: {Type: AWS::ServiceDiscovery::PublicDnsNamespace, Properties: {Name: shop.example}}",
	"AWS::ServiceDiscovery::PrivateDnsNamespace": "Resources:\n  R: {Type: AWS::ServiceDiscovery::PrivateDnsNamespace, Properties: {Name: shop.local, Vpc: vpc-1}}",
	"AWS::EC2::EIP":                       "Resources:\n  R: {Type: AWS::EC2::EIP}",
	"AWS::EC2::EgressOnlyInternetGateway": "Resources:\n  R: {Type: AWS::EC2::EgressOnlyInternetGateway, Properties: {VpcId: vpc-1}}",
	"AWS::EC2::InternetGateway":           "Resources:\n  R: {Type: AWS::EC2::InternetGateway}",
	"AWS::EC2::NatGateway":                "Resources:\n  R: {Type: AWS::EC2::NatGateway, Properties: {SubnetId: subnet-1, ConnectivityType: private}}",
	"AWS::EC2::RouteTable":                "Resources:\n  R: {Type: AWS::EC2::RouteTable, Properties: {VpcId: vpc-1}}",
	"AWS::EC2::Subnet":                    "Resources:\n  R: {Type: AWS::EC2::Subnet, Properties: {VpcId: vpc-1, CidrBlock: 10.0.0.0/24}}",
	"AWS::EC2::VPC":                       "Resources:\n  R: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}",
	"AWS::EC2::SecurityGroup":             "Resources:\n  R: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: web}}",
	"AWS::EC2::SecurityGroupEgress": securityGroup +
		"  R: {Type: AWS::EC2::SecurityGroupEgress, Properties: {GroupId: !GetAtt Group.GroupId, IpProtocol: '-1', CidrIp: 10.0.0.0/8}}",
	"AWS::EC2::SecurityGroupIngress": securityGroup +
		"  R: {Type: AWS::EC2::SecurityGroupIngress, Properties: {GroupId: !GetAtt Group.GroupId, IpProtocol: '-1', CidrIp: 10.0.0.0/8}}",
	"AWS::DLM::LifecyclePolicy": "Resources:\n  R: {Type: AWS::DLM::LifecyclePolicy, Properties: {Description: d, State: ENABLED, " +
		"ExecutionRoleArn: 'arn:aws:iam::123456789012:role/dlm', PolicyDetails: {ResourceTypes: [VOLUME]}}}",
}

// unanswered deploys a template whose resource R gets no answer to its create, and then answers the finding.
func (w *world) unanswered(content, typ string, kind awssim.FaultKind, delay time.Duration, answer action.Kind) record.StackID {
	w.t.Helper()
	schema, _ := w.Types.Lookup(typ)
	w.cloud.AddFault(awssim.Fault{Operation: schema.Create, Kind: kind, Delay: delay})
	c := w.plan(content)
	p := must(w.Runner.Propose(w.ctx, prepare.Alone(c, command.Invocation{Allow: command.Allow{Yes: true}, Run: command.Run{Strict: true}})))
	must(w.Runner.Run(w.ctx, p, runner.Hooks{}))
	time.Sleep(10 * time.Minute)
	f := w.onlyOrphan().Seen.Finding
	i := slices.IndexFunc(f.Offered, func(o recovery.Option) bool { return o.Choice == answer })
	request := deploy.RecoverRequest{Stack: f.Stack, Decide: []record.Decision{w.Repair.Decision(f, f.Offered[i])}}
	if r := must(w.Repair.Recover(w.ctx, request, prepare.Control{})); r.Exit != 0 {
		w.t.Fatalf("%s: %+v", answer, r)
	}
	time.Sleep(10 * time.Minute)
	return f.Stack
}

func (w *world) checkedOrphans() []repair.Orphan {
	list := must(w.Repair.Orphans(w.ctx, repair.OrphanQuery{}))
	w.check(errors.Join(w.Repair.CheckOrphans(w.ctx, list, nil), w.Repair.FindDuplicates(w.ctx, list)))
	return list.Orphans
}

func (w *world) onlyOrphan() repair.Orphan {
	w.t.Helper()
	all := w.checkedOrphans()
	if len(all) != 1 {
		w.t.Fatalf("want one orphan, got %+v", all)
	}
	return all[0]
}

// S18, S21: the note has no key, and the resource appears after it was written.
func TestATombstoneFindsAResourceWhoseKeyWasNeverAnswered(t *testing.T) {
	testtool.Long(t)
	for _, typ := range providers.Native() {
		if s, _ := providers.Lookup(typ); !s.Taggable() || s.KeyByParams() {
			continue
		}
		t.Run(typ, func(t *testing.T) {
			if keyedByService[typ] == "" {
				t.Fatal("keyedByService needs a template for this type")
			}
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				w.unanswered(keyedByService[typ], typ, awssim.ExecutedLate, time.Hour, action.Abandon)
				before := w.onlyOrphan()
				time.Sleep(time.Hour)
				after := w.onlyOrphan()
				if before.Seen.State != verdict.OrphanAbsent || after.Seen.State != verdict.OrphanFound {
					t.Errorf("before it ran: %+v\nafter: %+v", before.Seen, after.Seen)
				}
				if s, _ := w.Types.Lookup(typ); s.Name != nil && (before.Physical == "" || !strings.HasSuffix(after.Seen.Physical, before.Physical)) {
					t.Errorf("the note names %q, and %q was created", before.Physical, after.Seen.Physical)
				}
			})
		})
	}
}

func TestATombstoneKeepsTheKeyThatItsRecoveryFound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, typ := newWorld(t), "AWS::SQS::Queue"
		w.unanswered(keyedByService[typ], typ, awssim.ExecutedUnanswered, 0, action.Abandon)
		if o := w.onlyOrphan(); o.Seen.State != verdict.OrphanFound || o.Tombstone.Key["QueueUrl"] != o.Seen.Physical {
			t.Errorf("%+v: %+v", o.Tombstone, o.Seen)
		}
	})
}

// resolve applies an answer to a note, as far as that takes no plan.
func (w *world) resolve(o repair.Orphan, to action.Kind) runner.Result {
	w.t.Helper()
	return must(w.Repair.Restore(w.ctx, must(w.Repair.CheckTombstones(w.ctx, []repair.Orphan{o}, to)).Found, to, prepare.Control{}))
}

func TestAReclaimedResourceNeedsNoChange(t *testing.T) {
	const content = `Resources:
  Dead: {Type: AWS::SQS::Queue, DeletionPolicy: Retain}
  Queue: {Type: AWS::SQS::Queue, DeletionPolicy: Retain, DependsOn: Dead, Properties: {DelaySeconds: 5}}
  Topic: {Type: AWS::SNS::Topic, DeletionPolicy: Retain}
  Table:
    Type: AWS::DynamoDB::Table
    DeletionPolicy: Retain
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
`
	for name, older := range map[string]bool{"notes of this version": false, "notes without settings": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				w.apply(0, w.plan(content))
				w.apply(0, w.plan(logGroup))
				for _, o := range w.checkedOrphans() {
					if older {
						o.Tombstone.Params, o.Tombstone.DependsOn = nil, nil
					}
					w.resolve(o, action.Reclaim)
				}
				c := w.plan(content)
				for _, it := range c.Plan.Items {
					if !it.Removal && (len(it.Calls) > 0 || !older && it.Action != action.Noop) {
						t.Errorf("%s: %s %v: %s", it.ID, it.Action, it.Calls, it.Detail)
					}
				}
				w.apply(0, c, plan.ApprovalDelete, plan.ApprovalDataLoss)
			})
		})
	}
}

func TestATombstoneBesideANewerResourceSuggestsOnlyWhatWorks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const content = "Resources: {Keep: {Type: AWS::SQS::Queue, DeletionPolicy: Retain}}"
		w := newWorld(t)
		w.apply(0, w.plan(content))
		w.apply(0, w.plan(logGroup))
		if next := w.onlyOrphan().Next; !strings.Contains(next[0], "Keep reclaim") {
			t.Errorf("while it can be reclaimed: %q", next)
		}
		w.apply(0, w.plan(content), plan.ApprovalDelete, plan.ApprovalDataLoss)
		o := w.onlyOrphan()
		_, err := w.Repair.CheckTombstones(w.ctx, []repair.Orphan{o}, action.Reclaim)
		if text := fmt.Sprint(err); strings.Contains(text, "Keep delete") || !strings.Contains(text, "reclaim rollback e-") {
			t.Errorf("whoever wants it back is told: %s", text)
		}
		_, err = w.Repair.CheckTombstones(w.ctx, []repair.Orphan{o}, action.Forget)
		for _, text := range []string{strings.Join(o.Next, " "), fmt.Sprint(err)} {
			if strings.Contains(text, "Keep reclaim") || !strings.Contains(text, "Keep delete") || !strings.Contains(text, "Keep --note --gen 1") {
				t.Error(text)
			}
		}
	})
}
