package cloudcontrol

import (
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Each row is an edit that AWS refused, ignored or did harm with when cdkd measured it, or a neighbour that must stay as it is.
func TestTheFirstPatchHasWhatAWSWasMeasuredToNeed(t *testing.T) {
	const (
		flink = `"ApplicationConfiguration":{"EnvironmentProperties":{"PropertyGroups":[{"PropertyGroupId":"a"}]},
			"FlinkApplicationConfiguration":{"MonitoringConfiguration":{"ConfigurationType":"DEFAULT"}}}`
		flinkRead = `{"ApplicationConfiguration":{"FlinkApplicationConfiguration":
			{"MonitoringConfiguration":{"ConfigurationType":"DEFAULT","LogLevel":"INFO"}}}}`
		environment = "ApplicationConfiguration.EnvironmentProperties"
		logLevel    = "ApplicationConfiguration.FlinkApplicationConfiguration.MonitoringConfiguration.LogLevel"
		tags        = `"Tags":[{"Key":"a","Value":"b"}]`
		canary      = `"Code":{"Handler":"h","Script":"s"}`
		canaryRead  = `{"Code":{"Handler":"h","SourceLocationArn":"arn"}}`
		volumeRead  = `{"VolumeType":"gp2","Size":8,"Iops":100}`
	)
	for name, r := range map[string]refusedPatch{
		"an app's headers": {typ: "Amplify::App", write: "Name", declared: `{"Name":"b"}`, read: `{"CustomHeaders":"[]"}`, lacks: "CustomHeaders"},
		"a canary's tag": {typ: "Synthetics::Canary", write: "Tags", declared: `{` + canary + `,` + tags + `}`, read: canaryRead,
			lacks: "Code.Script"},
		"a canary's runtime": {typ: "Synthetics::Canary", write: "RuntimeVersion", declared: `{` + canary + `,"RuntimeVersion":"b"}`,
			read: canaryRead, has: "Code.Script Code.SourceLocationArn"},
		"a Flink application's tag": {typ: "KinesisAnalyticsV2::Application", write: "Tags", declared: `{` + flink + `,` + tags + `}`,
			read: flinkRead, lacks: environment, has: logLevel},
		"a Flink application's runtime": {typ: "KinesisAnalyticsV2::Application", write: "RuntimeEnvironment",
			declared: `{` + flink + `,"RuntimeEnvironment":"b"}`, read: flinkRead, has: environment, lacks: logLevel},
		"a volume's tag":  {typ: "EC2::Volume", write: "Tags", declared: `{` + tags + `}`, read: volumeRead, has: "Iops"},
		"a volume's size": {typ: "EC2::Volume", write: "Size", declared: `{"Size":9}`, read: volumeRead, lacks: "Iops"},
		"a database in a managed directory": {typ: "RDS::DBInstance", write: "MultiAZ", declared: `{"MultiAZ":true,"Domain":"d"}`,
			read: `{"Domain":"d","DomainFqdn":"corp","DomainDnsIps":["a"]}`, lacks: "DomainFqdn DomainDnsIps"},
		"a database in its own directory": {typ: "RDS::DBInstance", write: "MultiAZ", declared: `{"MultiAZ":true}`,
			read: `{"DomainFqdn":"corp"}`, has: "DomainFqdn"},
		"a cluster leaves its global cluster": {typ: "RDS::DBCluster", write: "GlobalClusterIdentifier", declared: `{}`,
			read: `{"GlobalClusterIdentifier":"g","EnableGlobalWriteForwarding":false}`, lacks: "EnableGlobalWriteForwarding"},
		"an interface's prefixes": {typ: "EC2::NetworkInterface", write: "Ipv4PrefixCount", declared: `{"Ipv4PrefixCount":2}`,
			read: `{"Ipv4Prefixes":[{"Ipv4Prefix":"a"}],"Ipv6Prefixes":[{"Ipv6Prefix":"b"}]}`, lacks: "Ipv4Prefixes", has: "Ipv6Prefixes"},
		"an instance's mapping": {typ: "EC2::Instance", write: "BlockDeviceMappings",
			declared: `{"BlockDeviceMappings":[{"DeviceName":"/dev/xvda","Ebs":{"DeleteOnTermination":false}}]}`,
			read:     `{"BlockDeviceMappings":[{"DeviceName":"/dev/xvda","Ebs":{"DeleteOnTermination":true,"VolumeSize":8}}]}`,
			has:      "BlockDeviceMappings[0].Ebs.VolumeSize", lacks: "BlockDeviceMappings[1]"},
		"a bus policy": {typ: "Events::EventBusPolicy", write: "Principal", declared: `{"Principal":"1","Action":"events:PutEvents"}`,
			read: `{"Statement":{"Sid":"a"}}`, has: "Action", lacks: "Statement"},
		"a document's content": {typ: "SSM::Document", write: "Content", declared: `{"Content":"b"}`, read: `{"VersionName":"one"}`,
			lacks: "VersionName"},
		"an MFA device": {typ: "IAM::VirtualMFADevice", write: "Tags", declared: `{"Users":["a"],` + tags + `}`, read: `{}`, has: "Users"},
		"a pipeline's trigger": {typ: "CodePipeline::Pipeline", write: "ExecutionMode", declared: `{"ExecutionMode":"QUEUED"}`,
			read:  `{"Triggers":[{"GitConfiguration":{"PullRequest":[],"Push":[{"Branches":{"Includes":["main"],"Excludes":[]}}]}}]}`,
			has:   "Triggers.GitConfiguration.Push.Branches.Includes",
			lacks: "Triggers.GitConfiguration.PullRequest Triggers.GitConfiguration.Push.Branches.Excludes"},
		"an association's domains": {typ: "VpcLattice::ServiceNetworkVpcAssociation", write: "SecurityGroupIds",
			declared: `{"SecurityGroupIds":["a"]}`, read: `{"DnsOptions":{"PrivateDnsPreference":"ALL_DOMAINS","PrivateDnsSpecifiedDomains":["*"]}}`,
			lacks: "DnsOptions.PrivateDnsSpecifiedDomains"},
	} {
		r.check(t, name)
	}
}

func TestACreateHasANameAndNoReadOnlyValueWhereAWSNeedsThat(t *testing.T) {
	marks := resource.Tags{resource.TagStack: "Svc", resource.TagResource: "Orders", resource.TagNonce: "n"}
	body, err := offline("VpcLattice::Service").Body(resource.Create{Params: value.Map{}, Tags: marks})
	if err != nil || !strings.Contains(string(body), `"Name":"r-svc-orders-`) {
		t.Errorf("a service is created with %s, %v", body, err)
	}
	rule := paramsFrom(t, `{"Compliance":{"Type":"COMPLIANT"},"Description":"a"}`)
	body, err = offline("Config::ConfigRule").Body(resource.Create{Params: rule})
	if err != nil || string(body) != `{"Description":"a"}` {
		t.Errorf("a rule is created with %s, %v", body, err)
	}
}
