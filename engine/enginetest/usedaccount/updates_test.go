//go:build long

package usedaccount

import (
	"encoding/json"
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
	"reclaim/engine/model/event"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/models"
)

// An update is an edit of one resource that AWS rejects or loses if the patch passes the read back as it is.
type update struct {
	typ        string // without "AWS::"
	properties string // YAML, in which %s stands for before or after
	before     string
	after      string
	others     string // further resources of the template

	// outside has values, by path, that change without a deploy before the edit. A deploy must try to keep such values.
	outside map[string]any
	// undoesDrift gives the project the setting drift: undo.
	undoesDrift bool
	// want has a part of the text that each path of the stored resource must have after the edit.
	want map[string]string
	// gone has the paths that the stored resource must no longer have after the edit.
	gone []string
}

const (
	launchTemplate = `
  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {ImageId: ami-0123456789abcdef0}}}`
	threeSubnets = `
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  A: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.1.0/24, AvailabilityZone: eu-west-1a}}
  B: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.2.0/24, AvailabilityZone: eu-west-1b}}
  C: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.3.0/24, AvailabilityZone: eu-west-1c}}`

	group       = `AvailabilityZones: [eu-west-1a], LaunchConfigurationName: web, `
	mixedGroup  = `MinSize: "1", MaxSize: "2", AvailabilityZones: [eu-west-1a], MixedInstancesPolicy: `
	database    = `Engine: postgres, MasterUsername: shop, ManageMasterUserPassword: true, `
	listener    = `LoadBalancerArn: balancer, Port: 443, DefaultActions: [{Type: fixed-response, FixedResponseConfig: {StatusCode: "404"}}], `
	searchIndex = `EngineVersion: OpenSearch_2.19, `
	visibility  = `VisibilityConfig: {CloudWatchMetricsEnabled: false, MetricName: front, SampledRequestsEnabled: false}`
	webACL      = `Scope: REGIONAL, DefaultAction: {Allow: {}}, ` + visibility + `, `
	destination = `{BucketARN: "arn:aws:s3:::logs", RoleARN: "arn:aws:iam::999999999999:role/firehose", Prefix: %s}`
	resolver    = `ApiId: api, TypeName: Query, FieldName: orders, `
	function    = "arn:aws:lambda:eu-west-1:123456789012:function:"
)

// byteMatch returns the rules of a web ACL, with a byte match inside another statement.
func byteMatch(search string) string {
	return `Rules: [{Name: admin, Priority: 1, Action: {Block: {}}, ` + visibility + `, Statement: {NotStatement: {Statement: {
      ByteMatchStatement: {` + search + `, FieldToMatch: {UriPath: {}}, PositionalConstraint: STARTS_WITH,
      TextTransformations: [{Priority: 0, Type: NONE}]}}}}}]`
}

var updates = map[string]update{
	"a group gets another launch template version": {
		typ: "AutoScaling::AutoScalingGroup", others: launchTemplate, before: `"1"`, after: `"2"`,
		properties: `MinSize: "1", MaxSize: "2", AvailabilityZones: [eu-west-1a],
      LaunchTemplate: {LaunchTemplateId: !Ref Launch, Version: %s}`,
		outside: map[string]any{"LaunchTemplate/LaunchTemplateName": "renamed"},
		want:    map[string]string{"LaunchTemplate/Version": "2"},
	},
	"a mixed group gets a Spot strategy": {
		typ: "AutoScaling::AutoScalingGroup", others: launchTemplate,
		properties: mixedGroup + `{%s LaunchTemplate: {LaunchTemplateSpecification: {LaunchTemplateId: !Ref Launch, Version: "1"}}}`,
		after:      `InstancesDistribution: {SpotAllocationStrategy: capacity-optimized},`,
		outside:    map[string]any{"MixedInstancesPolicy/InstancesDistribution": map[string]any{"SpotInstancePools": 3}},
		want:       map[string]string{"MixedInstancesPolicy/InstancesDistribution/SpotAllocationStrategy": "capacity-optimized"},
	},
	"a group's minimum rises above its size": {
		typ: "AutoScaling::AutoScalingGroup", properties: group + `MinSize: %s, MaxSize: "9"`, before: `"1"`, after: `"4"`,
		outside: map[string]any{"DesiredCapacity": "2"},
		want:    map[string]string{"MinSize": "4"},
	},
	"a group's maximum falls below the size that its policy chose": {
		typ: "AutoScaling::AutoScalingGroup", properties: group + `MinSize: "1", DesiredCapacity: "1", MaxSize: %s`,
		before: `"9"`, after: `"4"`,
		others: `
  Policy: {Type: AWS::AutoScaling::ScalingPolicy, Properties: {AutoScalingGroupName: !Ref It, AdjustmentType: ChangeInCapacity}}`,
		outside: map[string]any{"DesiredCapacity": "7"},
		want:    map[string]string{"MaxSize": "4"},
	},
	"a group keeps a size within its new limits": {
		typ: "AutoScaling::AutoScalingGroup", properties: group + `MinSize: %s, MaxSize: "9"`, before: `"1"`, after: `"2"`,
		outside: map[string]any{"DesiredCapacity": "5"},
		want:    map[string]string{"MinSize": "2", "DesiredCapacity": "5"},
	},
	"a group gets a subnet in a new zone": {
		typ: "AutoScaling::AutoScalingGroup", others: threeSubnets, before: `!Ref B`, after: `!Ref B, !Ref C`,
		properties: `MinSize: "1", MaxSize: "2", LaunchConfigurationName: web, VPCZoneIdentifier: [!Ref A, %s]`,
		outside:    map[string]any{"AvailabilityZones": []string{"eu-west-1a"}},
	},
	"a scheduled action gets another recurrence": {
		typ: "AutoScaling::ScheduledAction", before: `"0 3 * * *"`, after: `"0 3 * * 6"`,
		properties: `AutoScalingGroupName: workers, DesiredCapacity: 0, Recurrence: %s`,
		outside:    map[string]any{"StartTime": "2040-01-03T03:00:00Z"},
		gone:       []string{"StartTime"},
	},
	"a compute environment's minimum rises": {
		typ: "Batch::ComputeEnvironment", before: "0", after: "4",
		properties: `Type: MANAGED, ComputeResources: {Type: EC2, Subnets: [subnet-1], MinvCpus: %s, MaxvCpus: 16}`,
		outside:    map[string]any{"ComputeResources/DesiredvCpus": 2},
		want:       map[string]string{"ComputeResources/MinvCpus": "4"},
	},
	"a node group with its own image gets another launch template version": {
		typ: "EKS::Nodegroup", before: `"1"`, after: `"2"`,
		properties: `ClusterName: main, NodeRole: role, Subnets: [subnet-1], AmiType: CUSTOM, LaunchTemplate: {Id: lt-1, Version: %s}`,
		outside:    map[string]any{"Version": "1.34"},
		want:       map[string]string{"LaunchTemplate/Version": "2"},
	},
	"a small gp3 database gets another class": {
		typ: "RDS::DBInstance", properties: database + `StorageType: gp3, AllocatedStorage: "20", DBInstanceClass: %s`,
		before: "db.t4g.micro", after: "db.t4g.small",
		outside: map[string]any{"Iops": 3100},
		want:    map[string]string{"DBInstanceClass": "db.t4g.small"},
	},
	"a large gp3 database keeps the IOPS that were set outside": {
		typ: "RDS::DBInstance", properties: database + `StorageType: gp3, AllocatedStorage: "500", DBInstanceClass: %s`,
		before: "db.t4g.micro", after: "db.t4g.small",
		outside: map[string]any{"Iops": 16000},
		want:    map[string]string{"Iops": "16000"},
	},
	"a database goes from gp3 to gp2": {
		typ: "RDS::DBInstance", properties: database + `StorageType: %s, AllocatedStorage: "500", DBInstanceClass: db.t4g.micro`,
		before: "gp3", after: "gp2",
		want: map[string]string{"StorageType": "gp2"},
	},
	"a cluster with the default parameter group gets a major version": {
		typ: "RDS::DBCluster", properties: `Engine: aurora-postgresql, MasterUsername: shop, ManageMasterUserPassword: true, EngineVersion: %s`,
		before: `"15.8"`, after: `"16.4"`,
		outside: map[string]any{"DBClusterParameterGroupName": "default.aurora-postgresql15"},
		want:    map[string]string{"EngineVersion": "16.4"},
	},
	"an endpoint of a service without policies gets private DNS": {
		typ: "EC2::VPCEndpoint", others: threeSubnets, before: "false", after: "true",
		properties: `VpcId: !Ref Vpc, VpcEndpointType: Interface, ServiceName: com.amazonaws.eu-west-1.email-smtp, PrivateDnsEnabled: %s`,
		outside:    map[string]any{"PolicyDocument/Version": "2008-10-17"},
		want:       map[string]string{"PrivateDnsEnabled": "true"},
	},
	"an endpoint keeps a policy that was set outside": {
		typ: "EC2::VPCEndpoint", others: threeSubnets, before: "false", after: "true",
		properties: `VpcId: !Ref Vpc, VpcEndpointType: Interface, ServiceName: com.amazonaws.eu-west-1.sqs, PrivateDnsEnabled: %s`,
		outside: map[string]any{"PolicyDocument/Statement": []any{
			map[string]any{"Effect": "Allow", "Principal": "*", "Action": "sqs:SendMessage", "Resource": "*"},
		}},
		want: map[string]string{"PolicyDocument": "sqs:SendMessage"},
	},
	"a load balancer gets another idle timeout": {
		typ: "ElasticLoadBalancingV2::LoadBalancer", others: threeSubnets, before: `"60"`, after: `"120"`,
		properties: `Subnets: [!Ref A, !Ref B], LoadBalancerAttributes: [{Key: idle_timeout.timeout_seconds, Value: %s}]`,
		outside: map[string]any{"LoadBalancerAttributes": []any{
			map[string]any{"Key": "idle_timeout.timeout_seconds", "Value": "60"},
			map[string]any{"Key": "routing.http2.enabled", "Value": "false"},
		}},
		want: map[string]string{"LoadBalancerAttributes": `"routing.http2.enabled","Value":"false"`},
	},
	"a load balancer's removed attribute gets its default": {
		typ: "ElasticLoadBalancingV2::LoadBalancer", others: threeSubnets, properties: `Subnets: [!Ref A, !Ref B], %s`,
		before: `LoadBalancerAttributes: [{Key: deletion_protection.enabled, Value: "true"}]`,
		want:   map[string]string{"LoadBalancerAttributes": `"deletion_protection.enabled","Value":"false"`},
	},
	"a load balancer's access logs are removed": {
		typ: "ElasticLoadBalancingV2::LoadBalancer", others: threeSubnets, properties: `Subnets: [!Ref A, !Ref B], %s`,
		before: `LoadBalancerAttributes: [{Key: access_logs.s3.enabled, Value: "true"}, {Key: access_logs.s3.bucket, Value: logs}]`,
		after:  `LoadBalancerAttributes: [{Key: deletion_protection.enabled, Value: "false"}]`,
		want:   map[string]string{"LoadBalancerAttributes": `"access_logs.s3.enabled","Value":"false"`},
	},
	"a load balancer gets a subnet and an attribute": {
		typ: "ElasticLoadBalancingV2::LoadBalancer", others: threeSubnets, properties: `%s`,
		before: `Subnets: [!Ref A, !Ref B]`,
		after:  `Subnets: [!Ref A, !Ref B, !Ref C], LoadBalancerAttributes: [{Key: routing.http2.enabled, Value: false}]`,
		want:   map[string]string{"LoadBalancerAttributes": `"routing.http2.enabled","Value":"false"`},
	},
	"a target group gets another attribute": {
		typ: "ElasticLoadBalancingV2::TargetGroup", before: `"30"`, after: `"5"`,
		properties: `Protocol: HTTP, Port: 80, TargetGroupAttributes: [{Key: deregistration_delay.timeout_seconds, Value: %s}]`,
		want:       map[string]string{"TargetGroupAttributes": `seconds","Value":"5"`},
	},
	"a listener loses a response header": {
		typ: "ElasticLoadBalancingV2::Listener", properties: listener + `Protocol: HTTP, %s`,
		before: `ListenerAttributes: [{Key: routing.http.response.x_frame_options.header_value, Value: DENY}]`,
		want:   map[string]string{"ListenerAttributes": `x_frame_options.header_value","Value":""`},
	},
	"a listener goes from HTTPS to HTTP": {
		typ: "ElasticLoadBalancingV2::Listener", properties: listener + `Protocol: %s`, before: "HTTPS", after: "HTTP",
		outside: map[string]any{"SslPolicy": "ELBSecurityPolicy-TLS13-1-2-2021-06"},
	},
	"a listener rule with a path condition gets another target group": {
		typ: "ElasticLoadBalancingV2::ListenerRule", before: "blue", after: "green",
		properties: `ListenerArn: listener, Priority: 1, Actions: [{Type: forward, TargetGroupArn: %s}],
      Conditions: [{Field: path-pattern, PathPatternConfig: {Values: [/api/*]}}, {Field: host-header, Values: [example.com]}]`,
		want: map[string]string{"Actions": "green", "Conditions": "example.com"},
	},
	"a web ACL with a byte match gets another description": {
		typ: "WAFv2::WebACL", properties: webACL + `Description: %s, ` + byteMatch("SearchString: /admin"), before: "first", after: "second",
		want: map[string]string{"Description": "second", "Rules": `"SearchString":"/admin"`},
	},
	"a web ACL gets another search string": {
		typ: "WAFv2::WebACL", properties: webACL + byteMatch("SearchStringBase64: %s"), before: "YQ==", after: "Yg==",
		want: map[string]string{"Rules": "Yg=="},
	},
	"a user pool gets another tier": {
		typ: "Cognito::UserPool", properties: `UserPoolTier: %s`, before: "LITE", after: "PLUS",
		want: map[string]string{"UserPoolTier": "PLUS", "Schema": "phone_number_verified"},
	},
	"a LITE pool gets a tag": {
		typ: "Cognito::UserPool", properties: `UserPoolTier: LITE, UserPoolTags: {team: %s}`, before: "shop", after: "billing",
		want: map[string]string{"UserPoolTags": "billing"},
	},
	"a sharded cache gets backups": {
		typ: "ElastiCache::ReplicationGroup", before: "1", after: "7",
		properties: `ReplicationGroupDescription: carts, NumNodeGroups: 2, SnapshotRetentionLimit: %s`,
		want:       map[string]string{"SnapshotRetentionLimit": "7", "NumNodeGroups": "2"},
	},
	"a file system with a replica in one zone gets another throughput mode": {
		typ: "EFS::FileSystem", before: "bursting", after: "elastic",
		properties: `ReplicationConfiguration: {Destinations: [{AvailabilityZoneName: eu-west-2a}]}, ThroughputMode: %s`,
		want:       map[string]string{"ThroughputMode": "elastic", "ReplicationConfiguration": "eu-west-2a"},
	},
	"a global table with two replicas gets a write limit": {
		typ: "DynamoDB::GlobalTable", before: "100", after: "500",
		properties: `BillingMode: PAY_PER_REQUEST, AttributeDefinitions: [{AttributeName: id, AttributeType: S}],
      KeySchema: [{AttributeName: id, KeyType: HASH}], StreamSpecification: {StreamViewType: NEW_AND_OLD_IMAGES},
      Replicas: [{Region: eu-west-1}, {Region: eu-west-2}], WriteOnDemandThroughputSettings: {MaxWriteRequestUnits: %s}`,
		want: map[string]string{"WriteOnDemandThroughputSettings": "500", "Replicas": "eu-west-2"},
	},
	"a state machine's alias gets another version": {
		typ: "StepFunctions::StateMachineAlias", before: "1", after: "2",
		properties: `Name: live, DeploymentPreference: {Type: ALL_AT_ONCE,
      StateMachineVersionArn: "arn:aws:states:eu-west-1:123456789012:stateMachine:orders:%s"}`,
		want: map[string]string{"RoutingConfiguration": "orders:2"},
	},
	"a delivery to a log group gets another delimiter": {
		typ: "Logs::Delivery", before: "a", after: "b",
		properties: `DeliverySourceName: api, DeliveryDestinationArn: "arn:aws:logs:eu-west-1:123456789012:delivery-destination:logs",
      FieldDelimiter: %s`,
		want: map[string]string{"FieldDelimiter": "b"},
	},
	"a user pool gets another attribute": {
		typ: "Cognito::UserPool", after: `, {Name: plan, AttributeDataType: String}`,
		properties: `Schema: [{Name: email, Required: true}, {Name: tenant, AttributeDataType: String}%s]`,
		want:       map[string]string{"Schema": `"plan"`},
	},
	"a user pool gets another pre-token function": {
		typ: "Cognito::UserPool", properties: `LambdaConfig: {PreTokenGeneration: "` + function + `%s"}`, before: "old", after: "new",
		outside: map[string]any{"LambdaConfig/PreTokenGenerationConfig": map[string]any{"LambdaArn": function + "old", "LambdaVersion": "V2_0"}},
		want:    map[string]string{"LambdaConfig/PreTokenGeneration": "new"},
	},
	"a search domain grows": {
		typ: "OpenSearchService::Domain", properties: searchIndex + `EBSOptions: {EBSEnabled: true, VolumeSize: %s}`, before: "10", after: `"20"`,
		want: map[string]string{"EBSOptions": `"VolumeSize":20`},
	},
	"a search domain gets a version, a tag, a policy and an option": {
		typ: "OpenSearchService::Domain", properties: `%s`, before: searchIndex,
		after: `EngineVersion: OpenSearch_2.21, Tags: [{Key: team, Value: shop}], AdvancedOptions: {indices.fielddata.cache.size: "40"},
      AccessPolicies: {Statement: [{Effect: Deny, Principal: "*", Action: "es:*", Resource: "*"}]}`,
		outside: map[string]any{"AdvancedOptions": map[string]any{"override_main_response_version": "true"}},
		want:    map[string]string{"EngineVersion": "2.21", "Tags": "shop", "AccessPolicies": "Deny", "AdvancedOptions": "40"},
	},
	"a delivery stream's plain S3 destination gets another prefix": {
		typ: "KinesisFirehose::DeliveryStream", properties: `S3DestinationConfiguration: ` + destination, before: "raw/", after: "logs/",
		want: map[string]string{"S3DestinationConfiguration/Prefix": "logs/"},
	},
	"a key's removed rotation period gets its default": {
		typ: "KMS::Key", properties: `EnableKeyRotation: true, %s`, before: "RotationPeriodInDays: 90",
		want: map[string]string{"RotationPeriodInDays": "365"},
	},
	"a resolver gets new code from S3": {
		typ: "AppSync::Resolver", properties: resolver + `CodeS3Location: "s3://code/%s.js"`, before: "one", after: "two",
		outside: map[string]any{"Code": "a hotfix"},
		want:    map[string]string{"Code": "two.js"},
	},
	"a hotfix of a resolver's code is undone": {
		typ: "AppSync::Resolver", properties: resolver + `CodeS3Location: "s3://code/one.js", MaxBatchSize: %s`, before: "1", after: "2",
		outside: map[string]any{"Code": "a hotfix"}, undoesDrift: true,
		want: map[string]string{"Code": "one.js"},
	},
	"a resolver goes from mapping templates in S3 to JavaScript": {
		typ: "AppSync::Resolver", properties: resolver + `%s`,
		before: `RequestMappingTemplateS3Location: "s3://code/request.vtl", ResponseMappingTemplateS3Location: "s3://code/response.vtl"`,
		after:  `CodeS3Location: "s3://code/one.js", Runtime: {Name: APPSYNC_JS, RuntimeVersion: 1.0.0}`,
		want:   map[string]string{"Code": "one.js"},
		gone:   []string{"RequestMappingTemplate", "ResponseMappingTemplate"},
	},
	"a resolver goes from JavaScript in S3 to a direct Lambda resolver": {
		typ: "AppSync::Resolver", properties: resolver + `%s`,
		before: `CodeS3Location: "s3://code/one.js", Runtime: {Name: APPSYNC_JS, RuntimeVersion: 1.0.0}`,
		gone:   []string{"Code", "Runtime"},
	},
	"an AppSync function gets one new mapping template from S3": {
		typ: "AppSync::FunctionConfiguration", before: "one", after: "two",
		properties: `ApiId: api, Name: orders, DataSourceName: table, RequestMappingTemplateS3Location: "s3://code/%s.vtl",
      ResponseMappingTemplateS3Location: "s3://code/response.vtl"`,
		outside: map[string]any{"RequestMappingTemplate": "a hotfix", "ResponseMappingTemplate": "another hotfix"},
		want:    map[string]string{"RequestMappingTemplate": "two.vtl", "ResponseMappingTemplate": "another hotfix"},
	},
	"a REST API gets another policy in its body": {
		typ: "ApiGateway::RestApi", properties: `Body: {swagger: "2.0", x-amazon-apigateway-policy: {Statement: [{Effect: %s}]}}`,
		before: "Allow", after: "Deny",
		outside: map[string]any{"Policy": map[string]any{"Id": "set outside"}},
		want:    map[string]string{"Policy": "Deny"},
	},
	"a change of the policy that a REST API's body sets is undone": {
		typ: "ApiGateway::RestApi", properties: `Body: {swagger: "2.0", x-amazon-apigateway-policy: {Id: declared}}%s`,
		outside: map[string]any{"Policy": map[string]any{"Id": "set outside"}}, undoesDrift: true,
		want: map[string]string{"Policy": "declared"},
	},
	"a REST API keeps a policy that its body does not set": {
		typ: "ApiGateway::RestApi", properties: `Body: {swagger: "2.0", basePath: %s}`, before: "/one", after: "/two",
		outside: map[string]any{"Policy": map[string]any{"Id": "set outside"}},
		want:    map[string]string{"Policy": "set outside"},
	},
}

func TestUpdatesArriveDespiteTheValuesThatReadsAdd(t *testing.T) {
	for name, u := range updates {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { u.check(newAccount(t, 1), false) })
		})
		if u.outside == nil {
			continue
		}
		t.Run(name+" after an outside change", func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { u.check(newAccount(t, 1), true) })
		})
	}
}

func TestAFailedChangeOfASearchDomainIsNotDeployed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAccount(t, 1)
		u := updates["a search domain grows"]
		a.deploy(oneResource, u.template(u.before))
		a.cloud.AddFault(awssim.Fault{Operation: "UpdateDomainConfig", Kind: awssim.NeverReady})
		a.run(func(program *app.App) {
			change := a.plan(program, oneResource, u.template(u.after))
			if calls := change.Plan.Items[0].Calls; !slices.Equal(calls, []string{"UpdateDomainConfig (EBSOptions)"}) {
				t.Errorf("the plan lists %q", calls)
			}
			result, err := rig.Apply(t.Context(), program, change, rig.Approved(change), prepare.Control{})
			a.must(err)
			if item := result.Items[0]; item.Result != event.Failed || !strings.Contains(item.Reason, "ValidationFailed") {
				t.Errorf("the update is %s: %s", item.Result, item.Reason)
			}
		})
		a.deploy(oneResource, u.template(u.after))
		a.checkSettled(oneResource, u.template(u.after))
	})
}

func TestAPlanNamesTheOutsideValueThatAnExclusionRemoves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAccount(t, 1)
		u := updates["a listener goes from HTTPS to HTTP"]
		a.deploy(oneResource, u.template(u.before))
		a.changeOutside(u.typ, u.outside)
		a.run(func(program *app.App) {
			if item := a.plan(program, oneResource, u.template(u.after)).Plan.Items[0]; !item.Why.Has(words.OutsideNotKept) {
				t.Errorf("the plan says only: %s", item.Detail)
			}
		})
	})
}

var oneResource = stack{file: "app.yaml"}

func (u update) template(variant string) string {
	return fmt.Sprintf("Resources:\n  It:\n    Type: AWS::%s\n    Properties: {%s}%s\n", u.typ, fmt.Sprintf(u.properties, variant), u.others)
}

// check deploys the template and its edit. A wanted value that comes from the outside change is checked only after that change.
func (u update) check(a *account, withOutsideChange bool) {
	if u.undoesDrift {
		a.must(os.WriteFile(filepath.Join(a.dir, "reclaim.yaml"), []byte("drift: undo"), 0o600))
	}
	a.deploy(oneResource, u.template(u.before))
	if withOutsideChange {
		a.changeOutside(u.typ, u.outside)
	}
	a.deploy(oneResource, u.template(u.after))
	if !withOutsideChange {
		a.checkSettled(oneResource, u.template(u.after))
	}
	for path, part := range u.want {
		isAboutOutsideChange := !withOutsideChange && strings.Contains(a.asJSON(u.outside), part)
		if got := models.Text(a.ours(u.typ).Model, path); !isAboutOutsideChange && !strings.Contains(got, part) {
			a.Errorf("%s is %s, want %s in it", path, got, part)
		}
	}
	for _, path := range u.gone {
		if got := models.Get(a.ours(u.typ).Model, path); got != nil {
			a.Errorf("%s is still %v", path, got)
		}
	}
}

// ours returns the newest object of a type.
func (a *account) ours(typ string) *awssim.Resource {
	a.Helper()
	for _, r := range slices.Backward(a.cloud.State().Resources) {
		if r.Type == "AWS::"+typ {
			return r
		}
	}
	a.Fatalf("the account has no %s", typ)
	return nil
}

// changeOutside sets stored values as the service or a person in the console would, which is without Cloud Control.
func (a *account) changeOutside(typ string, values map[string]any) {
	a.Helper()
	a.must(a.cloud.SetProperties("AWS::"+typ, a.ours(typ).ID, values))
	time.Sleep(rest)
}

func (a *account) asJSON(v any) string {
	a.Helper()
	text, err := json.Marshal(v)
	a.must(err)
	return string(text)
}
