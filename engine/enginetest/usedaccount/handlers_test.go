//go:build long

package usedaccount

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// inAccount runs a subtest in a new used account, on the simulated clock.
func inAccount(t *testing.T, name string, test func(*account)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) { test(newAccount(t, 1)) })
	})
}

// lastPatch returns the patch of the last UpdateResource request.
func (a *account) lastPatch() string {
	a.Helper()
	for _, r := range slices.Backward(a.cloud.Log()) {
		if r.Operation == "UpdateResource" {
			return fmt.Sprint(r.Params["PatchDocument"])
		}
	}
	a.Fatal("no patch was sent")
	return ""
}

func TestResourcesThatNeedAWorkaroundAreDeployedEditedAndDestroyed(t *testing.T) {
	const (
		proxy = `
  Proxy: {Type: AWS::RDS::DBProxy, Properties: {DBProxyName: shop, EngineFamily: MYSQL, RoleArn: role, VpcSubnetIds: [a, b]}}
  Writer: {Type: AWS::RDS::DBInstance, Properties: {Engine: aurora-mysql, DBClusterIdentifier: main, DBInstanceClass: db.r6g.large}}`
		targets   = `DBProxyName: !Ref Proxy, TargetGroupName: default, %s`
		statement = `{Version: "2012-10-17", Statement: [{Sid: %s, Effect: Allow, Principal: {AWS: [210987654321]}, `
	)
	for name, u := range map[string]update{
		"a proxy gets another database": {
			typ: "RDS::DBProxyTargetGroup", others: proxy, properties: targets,
			before: `DBInstanceIdentifiers: [old], Tags: [{Key: a, Value: b}]`,
			after:  `DBClusterIdentifiers: [main], Tags: [{Key: c, Value: d}]`,
			want:   map[string]string{"DBClusterIdentifiers": "main", "DBInstanceIdentifiers": "[]", "Tags": `[{"Key":"c"`},
		},
		"a proxy's pool loses settings": {
			typ: "RDS::DBProxyTargetGroup", others: proxy, properties: targets,
			before: `ConnectionPoolConfigurationInfo: {ConnectionBorrowTimeout: 5, SessionPinningFilters: [EXCLUDE_VARIABLE_SETS]}`,
			after:  `ConnectionPoolConfigurationInfo: {MaxConnectionsPercent: 40}`,
			want:   map[string]string{"ConnectionPoolConfigurationInfo": `120,"MaxConnectionsPercent":40,"SessionPinningFilters":[]`},
		},
		"a mail template": {typ: "SES::Template", properties: `Template: {TemplateName: welcome, SubjectPart: %s}`, before: "a", after: "b"},
		"numbers in a trust policy": {
			typ: "IAM::Role", before: "1", after: "2",
			properties: `RoleName: "", AssumeRolePolicyDocument: ` + statement + `Action: "sts:AssumeRole"}]}`,
		},
		"numbers in a queue policy": {
			typ: "SQS::QueuePolicy", others: "\n  Queue: {Type: AWS::SQS::Queue}", before: "1", after: "2",
			properties: `Queues: [!Ref Queue], PolicyDocument: ` + statement + `Action: "sqs:*", Resource: "*"}]}`,
		},
		"numbers in a key policy": {
			typ: "KMS::Key", properties: `KeyPolicy: ` + statement + `Action: "kms:*", Resource: "*"}]}`, before: "1", after: "2",
			want: map[string]string{"KeyPolicy": `["210987654321"]},"Resource":"*","Sid":"2"`},
		},
		"a zone name of one word": {
			typ: "Route53::RecordSet", before: "60", after: "90",
			others:     "\n    DependsOn: Zone\n  Zone: {Type: AWS::Route53::HostedZone, Properties: {Name: corp}}",
			properties: `HostedZoneName: corp., Name: db.corp., Type: A, ResourceRecords: [10.0.0.5], TTL: %s`,
		},
	} {
		inAccount(t, name, func(a *account) {
			u.check(a, false)
			a.destroy()
		})
	}
}

func TestAPatchCarriesWhatBelongsTogetherAndNothingHarmful(t *testing.T) {
	const (
		broker = `BrokerName: shop, DeploymentMode: SINGLE_INSTANCE, EngineType: ACTIVEMQ, HostInstanceType: mq.t3.micro,
      PubliclyAccessible: false, Users: [{Username: shop, Password: only-an-example}], `
		batch = `Type: MANAGED, ReplaceComputeEnvironment: false, UpdatePolicy: {JobExecutionTimeoutMinutes: 5}, ComputeResources: `
	)
	for name, c := range map[string]struct{ typ, properties, omit, has, lacks string }{
		"a broker's tag": {
			typ: "AmazonMQ::Broker", properties: broker + `EngineVersion: "5", Configuration: {Id: c, Revision: 1}, Tags: [{Key: a, Value: %s}]`,
			lacks: "Users EngineVersion Configuration",
		},
		"a broker's version": {typ: "AmazonMQ::Broker", properties: broker + `EngineVersion: "5.%s"`, has: "EngineVersion", lacks: "Users"},
		"a key-value store's comment": {
			typ: "CloudFront::KeyValueStore", properties: `Name: a, ImportSource: {SourceType: S3, SourceArn: b}, Comment: %s`,
			lacks: "ImportSource",
		},
		"a Fargate environment's size": {
			typ: "Batch::ComputeEnvironment", properties: batch + `{Type: FARGATE, Subnets: [a], MaxvCpus: %s}`, lacks: "Replace UpdatePolicy",
		},
		"a Fargate environment's subnet": {
			typ: "Batch::ComputeEnvironment", properties: batch + `{Type: FARGATE, Subnets: [a%s], MaxvCpus: 1}`, has: "Replace",
		},
		"an omitted write-only value": {
			typ: "Batch::ComputeEnvironment", properties: batch + `{Type: EC2, Subnets: [a], UpdateToLatestImageVersion: true, MaxvCpus: %s}`,
			omit: "UpdatePolicy, ComputeResources.UpdateToLatestImageVersion", has: "Replace", lacks: "UpdatePolicy LatestImage",
		},
		"an omitted value that is edited": {
			typ: "Batch::ComputeEnvironment", properties: `Type: MANAGED, UpdatePolicy: {JobExecutionTimeoutMinutes: %s}`,
			omit: "UpdatePolicy", has: "UpdatePolicy",
		},
	} {
		inAccount(t, name, func(a *account) {
			if c.omit != "" {
				a.must(os.WriteFile(filepath.Join(a.dir, "reclaim.yaml"), []byte("omit: {It: ["+c.omit+"]}"), 0o600))
			}
			update{typ: c.typ, properties: c.properties, before: "1", after: "2"}.check(a, false)
			patch := a.lastPatch()
			isSent := func(property string) bool { return strings.Contains(patch, property) }
			if !isSent(c.has) || slices.ContainsFunc(strings.Fields(c.lacks), isSent) {
				a.Errorf("the patch is %s", patch)
			}
		})
	}
	inAccount(t, "a search domain leaves a zone", func(a *account) {
		update{
			typ: "OpenSearchService::Domain", properties: searchIndex + `ClusterConfig: {ZoneAwarenessEnabled: %s}`,
			before: `true, ZoneAwarenessConfig: {AvailabilityZoneCount: 2}}, VPCOptions: {SubnetIds: [a, b]`,
			after:  `false}, VPCOptions: {SubnetIds: [a]`,
		}.check(a, false)
		if patch := a.lastPatch(); !strings.Contains(patch, "ZoneAwarenessEnabled") || !strings.Contains(patch, "SubnetIds") {
			a.Errorf("the patch is %s", patch)
		}
	})
}

func TestAnAPIAccountIsRepeatedWhileItsRoleIsTooNew(t *testing.T) {
	const source = `Resources:
  Account: {Type: AWS::ApiGateway::Account, Properties: {CloudWatchRoleArn: !GetAtt Role.Arn}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: apigateway.amazonaws.com}}]}`
	synctest.Test(t, func(t *testing.T) {
		a := newAccount(t, 1)
		a.cloud.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "InvalidRequest", Times: 3})
		a.deploy(oneResource, source)
		a.checkSettled(oneResource, source)
	})
}

// S21
func TestADeleteThatMissesAnExistingResourceFailsSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAccount(t, 1)
		a.deploy(oneResource, "Resources: {It: {Type: AWS::ECS::Cluster}}")
		a.cloud.AddFault(awssim.Fault{Operation: "DeleteResource", Kind: awssim.HandlerFails, Code: "NotFound", Times: -1})
		a.run(func(program *app.App) {
			change, err := rig.PlanDestroy(t.Context(), program, a.stack)
			a.must(err)
			began := time.Now()
			result, err := rig.Apply(t.Context(), program, change, rig.Approved(change), prepare.Control{})
			a.must(err)
			item := result.Items[0]
			isExplained := testtool.Says(item.Reason, words.DeleteMissesResource.With())
			if took := time.Since(began); item.Result != event.Failed || !isExplained || took > 2*time.Minute {
				t.Errorf("after %s, the delete is %s: %s", took, item.Result, item.Reason)
			}
		})
	})
}
