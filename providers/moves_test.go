package providers

import (
	"slices"
	"testing"

	"reclaim/engine/model/value"
)

func TestWhichAttributesAnUpdateMoves(t *testing.T) {
	for _, c := range []struct {
		typ, attribute string
		updated        value.Path
		moves          bool
	}{
		{"AWS::EC2::LaunchTemplate", "LatestVersionNumber", "LaunchTemplateData.ImageId", true},
		{"AWS::EC2::LaunchTemplate", "LaunchTemplateId", "LaunchTemplateData.ImageId", false},
		{"AWS::StepFunctions::StateMachine", "StateMachineRevisionId", "DefinitionString", true},
		{"AWS::StepFunctions::StateMachine", "StateMachineRevisionId", "Tags[Key=team]", false},
		{"AWS::StepFunctions::StateMachine", "Arn", "DefinitionString", false},
		{"AWS::Batch::JobDefinition", "JobDefinitionArn", "ContainerProperties.Image", true},
		{"AWS::RDS::DBInstance", "DBInstanceStatus", "DBInstanceClass", true},
		{"AWS::RDS::DBInstance", "Endpoint.Address", "DBInstanceClass", false},
		{"AWS::RDS::DBInstance", "Endpoint.Port", "DBInstanceClass", false},
		{"AWS::RDS::DBInstance", "Endpoint.Port", "Port", true},
		{"AWS::EC2::VPC", "DefaultSecurityGroup", "EnableDnsHostnames", false},
		{"AWS::EC2::VPC", "CidrBlock", "EnableDnsHostnames", false},
		{"AWS::EC2::Subnet", "Ipv6CidrBlocks", "Ipv6CidrBlock", true},
		{"AWS::EC2::Subnet", "Ipv6CidrBlocks", "MapPublicIpOnLaunch", false},
	} {
		schema, _ := Lookup(c.typ)
		if got := schema.Moves(*schema.Output(c.attribute), c.updated); got != c.moves {
			t.Errorf("%s: an update of %s moves %s: %v", c.typ, c.updated, c.attribute, got)
		}
	}
}

func TestWhatAStackHandsOver(t *testing.T) {
	const target = "AWS::ApplicationAutoScaling::ScalableTarget"
	scaling := func(dimension, id string) string {
		return `{"ScalableDimension": "` + dimension + `", "ResourceId": "` + id + `"}`
	}
	for _, c := range []struct {
		typ, own, through, params string
		want                      []value.Path
	}{
		{"AWS::ECS::Service", `{"Name": "web"}`, target, scaling("ecs:service:DesiredCount", "service/main/web"), []value.Path{"DesiredCount"}},
		{"AWS::ECS::Service", `{"Name": "web"}`, target, scaling("ecs:service:DesiredCount", "service/main/old-web"), nil},
		{"AWS::ECS::Service", `{}`, target, scaling("ecs:service:DesiredCount", ""), nil},
		{"AWS::ECS::Service", `{"DeploymentController": {"Type": "ECS"}}`, "", `{}`, nil},
		{"AWS::ECS::Service", `{"DeploymentController": {"Type": "CODE_DEPLOY"}}`, "", `{}`,
			[]value.Path{"TaskDefinition", "LoadBalancers", "NetworkConfiguration", "PlatformVersion"}},
		{"AWS::DynamoDB::Table", `{"TableName": "t"}`, target, scaling("dynamodb:table:ReadCapacityUnits", "table/t"),
			[]value.Path{"ProvisionedThroughput.ReadCapacityUnits", "WarmThroughput"}},
		{"AWS::DynamoDB::Table", `{"TableName": "t"}`, target, scaling("dynamodb:index:WriteCapacityUnits", "table/t/index/byDay"),
			[]value.Path{"GlobalSecondaryIndexes[IndexName=byDay].ProvisionedThroughput.WriteCapacityUnits",
				"GlobalSecondaryIndexes[IndexName=byDay].WarmThroughput"}},
		{"AWS::Lambda::Alias", `{"AliasArn": "arn:aws:lambda:r:1:function:f:live"}`, target,
			scaling("lambda:function:ProvisionedConcurrency", "function:f:live"), []value.Path{"ProvisionedConcurrencyConfig"}},
		{target, `{"ScheduledActions": [{"ScalableTargetAction": {"MinCapacity": 0}}]}`, "", `{}`, []value.Path{"MinCapacity"}},
		{"AWS::AutoScaling::AutoScalingGroup", `{"AutoScalingGroupName": "g"}`, "AWS::AutoScaling::ScalingPolicy",
			`{"AutoScalingGroupName": "g"}`, []value.Path{"DesiredCapacity"}},
		{"AWS::AutoScaling::AutoScalingGroup", `{"AutoScalingGroupName": "g"}`, "AWS::AutoScaling::ScheduledAction",
			`{"AutoScalingGroupName": "g", "MinSize": 0}`, []value.Path{"DesiredCapacity", "MinSize"}},
		{"AWS::AutoScaling::AutoScalingGroup", `{"AutoScalingGroupName": "g"}`, "AWS::ECS::CapacityProvider",
			`{"AutoScalingGroupProvider": {"AutoScalingGroupArn": "g", "ManagedScaling": {"Status": "ENABLED"}}}`, []value.Path{"DesiredCapacity"}},
		{"AWS::RDS::DBInstance", `{"MaxAllocatedStorage": 100}`, "", `{}`, []value.Path{"EngineVersion", "AllocatedStorage"}},
		{"AWS::Neptune::DBInstance", `{"DBClusterIdentifier": "graph"}`, "", `{}`, []value.Path{"Port"}},
		{"AWS::RDS::DBInstance", `{"AutoMinorVersionUpgrade": false}`, "", `{}`, nil},
		{"AWS::ElasticLoadBalancingV2::ListenerRule", `{"RuleArn": "arn:rule"}`, "AWS::ECS::Service",
			`{"LoadBalancers": [{"AdvancedConfiguration": {"ProductionListenerRule": "arn:rule"}}]}`, []value.Path{"Actions"}},
		{"AWS::ElasticLoadBalancingV2::Listener", `{"ListenerArn": "arn:l"}`, "AWS::CodeDeploy::DeploymentGroup",
			`{"LoadBalancerInfo": {"TargetGroupPairInfoList": [{"ProdTrafficRoute": {"ListenerArns": ["arn:l"]}}]}}`, []value.Path{"DefaultActions"}},
	} {
		own, ownErr := value.ParseJSON([]byte(c.own))
		through, err := value.ParseJSON([]byte(c.params))
		if ownErr != nil || err != nil {
			t.Fatal(ownErr, err)
		}
		schema, _ := Lookup(c.typ)
		var got []value.Path
		for _, h := range schema.ManagedProperties {
			if h.Through == c.through {
				got = append(got, h.Paths(own.Fields(), through.Fields())...)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s %s with %s: got %v, want %v", c.typ, c.own, c.params, got, c.want)
		}
	}
}
