package awssim

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim/models"
)

// made creates an object, and returns its identifier. The model is a format for args.
func (k control) made(typeName, model string, args ...any) string {
	k.Helper()
	e := k.end(k.create(typeName, fmt.Sprintf(model, args...), ""))
	if e.ErrorCode != "" {
		k.Fatalf("create %s: %s", typeName, *e.StatusMessage)
	}
	return *e.Identifier
}

// createCode, setCode and deleteCode return the handler's error code, "" for success.
func (k control) createCode(typeName, model string, args ...any) string {
	k.Helper()
	return string(k.end(k.create(typeName, fmt.Sprintf(model, args...), "")).ErrorCode)
}

// setCode sets top-level properties, and removes those that are null.
func (k control) setCode(typeName, id, changes string) string {
	k.Helper()
	values, err := models.Decode(changes)
	if err != nil {
		k.Fatal(err)
	}
	patch := []map[string]any{}
	for name, v := range values {
		step := map[string]any{"op": "add", "path": "/" + name, "value": v}
		if v == nil {
			step = map[string]any{"op": "remove", "path": "/" + name}
		}
		patch = append(patch, step)
	}
	return string(k.end(k.update(typeName, &id, string(mustJSON(patch)))).ErrorCode)
}

func (k control) deleteCode(typeName, id string) string {
	k.Helper()
	return string(k.end(k.delete(typeName, &id)).ErrorCode)
}

// property returns what a read shows at a path, as text or JSON.
func (k control) property(typeName, id, path string) string {
	k.Helper()
	model, err := models.Decode(k.read(typeName, &id))
	if err != nil {
		k.Fatal(err)
	}
	return models.Text(model, path)
}

func (k control) want(what, got, want string) {
	k.Helper()
	if got != want {
		k.Errorf("%s: got %q, want %q", what, got, want)
	}
}

const (
	taskDefinition = "AWS::ECS::TaskDefinition"
	securityGroup  = "AWS::EC2::SecurityGroup"
	loadBalancer   = "AWS::ElasticLoadBalancingV2::LoadBalancer"
	listener       = "AWS::ElasticLoadBalancingV2::Listener"
	listenerRule   = "AWS::ElasticLoadBalancingV2::ListenerRule"

	listenerModel = `{"LoadBalancerArn":%q,"Port":80,"DefaultActions":[{"Type":"fixed-response"}]}`
	ruleModel     = `{"ListenerArn":%q,"Priority":%d,"Conditions":[],"Actions":[{"Type":"fixed-response"}]}`
)

func TestNoRevisionIsGivenTwice(t *testing.T) {
	file := filepath.Join(t.TempDir(), "cloud.json")
	k := newControl(t, Config{StateFile: file})
	register := func(family string) string {
		arn := k.made(taskDefinition, `{"Family":%q}`, family)
		k.deleteCode(taskDefinition, arn)
		return arn[strings.LastIndex(arn, "/")+1:]
	}
	k.want("the first", register("web"), "web:1")
	k.want("another family", register("jobs"), "jobs:1")
	if err := k.cloud.Close(); err != nil {
		t.Fatal(err)
	}
	k = newControl(t, Config{StateFile: file})
	k.want("after a delete and a restart", register("web"), "web:2")

	const layer = `{"LayerName":"tools","Content":{"S3Bucket":"b","S3Key":"k"}}`
	k.made("AWS::Lambda::LayerVersion", layer)
	k.want("a second layer version", k.made("AWS::Lambda::LayerVersion", layer), "arn:aws:lambda:eu-west-1:123456789012:layer:tools:2")
}

func TestAnUpdateMakesTheNextVersion(t *testing.T) {
	k := newControl(t, Config{})
	const launchTemplate, jobDefinition = "AWS::EC2::LaunchTemplate", "AWS::Batch::JobDefinition"
	id := k.made(launchTemplate, `{"LaunchTemplateData":{"ImageId":"ami-1"}}`)
	other := k.made(launchTemplate, `{"LaunchTemplateData":{"ImageId":"ami-1"}}`)
	k.setCode(launchTemplate, id, `{"LaunchTemplateData":{"ImageId":"ami-2"}}`)
	k.want("latest", k.property(launchTemplate, id, "LatestVersionNumber"), "2")
	k.want("default", k.property(launchTemplate, id, "DefaultVersionNumber"), "1")
	k.want("another template's", k.property(launchTemplate, other, "LatestVersionNumber"), "1")

	id = k.made(jobDefinition, `{"JobDefinitionName":"nightly","Type":"container"}`)
	k.setCode(jobDefinition, id, `{"PropagateTags":true}`)
	k.want("job definition", k.property(jobDefinition, id, "JobDefinitionArn"), "arn:aws:batch:eu-west-1:123456789012:job-definition/nightly:2")
}

func TestOnlySomeConditionalChangesAreRefused(t *testing.T) {
	const instance, balancer, document = "AWS::EC2::Instance", "AWS::ElasticLoadBalancing::LoadBalancer", "AWS::SSM::Document"
	disk := func(ebs string) string {
		return `{"BlockDeviceMappings":[{"DeviceName":"/dev/xvda","Ebs":` + ebs + `}]}`
	}
	k := newControl(t, Config{})
	for _, c := range []struct{ typeName, model, change, want string }{
		{instance, `{"UserData":"b25l","InstanceType":"t3.micro"}`, `{"UserData":"dHdv","InstanceType":"t3.small"}`, ""},
		{instance, disk(`{"VolumeSize":8}`), disk(`{"VolumeSize":8,"DeleteOnTermination":false}`), ""},
		{instance, disk(`{"VolumeSize":8}`), disk(`{"VolumeSize":9}`), "NotUpdatable"},
		{vpc, `{"InstanceTenancy":"dedicated"}`, `{"InstanceTenancy":"default"}`, ""},
		{vpc, `{}`, `{"InstanceTenancy":"dedicated"}`, "NotUpdatable"},
		{balancer, `{"Listeners":[],"Subnets":["a"]}`, `{"Subnets":["a","b"]}`, ""},
		{balancer, `{"Listeners":[],"Subnets":["a"]}`, `{"Subnets":null}`, "NotUpdatable"},
		{document, `{"Content":"one"}`, `{"Content":"two","UpdateMethod":"NewVersion"}`, ""},
		{document, `{"Content":"one"}`, `{"Content":"two"}`, "NotUpdatable"},
		{dbInstanceType, `{"DBSnapshotIdentifier":"old"}`, `{"MultiAZ":true}`, ""},
		{dbInstanceType, `{"DBSnapshotIdentifier":"old"}`, `{"MultiAZ":true,"DBSnapshotIdentifier":"old"}`, "NotUpdatable"},
	} {
		k.want(c.typeName+" "+c.change, k.setCode(c.typeName, k.made(c.typeName, "%s", c.model), c.change), c.want)
	}
}

func TestAnObjectIsHeldByWhatNamesIt(t *testing.T) {
	k := newControl(t, Config{})
	for _, c := range []struct{ typeName, model, name, userType, user string }{
		{"AWS::AutoScaling::LaunchConfiguration", `{"ImageId":"ami-1","InstanceType":"t3.micro"}`, "LaunchConfigurationName",
			"AWS::AutoScaling::AutoScalingGroup", `{"MinSize":"1","MaxSize":"1","LaunchConfigurationName":%q}`},
		{"AWS::RDS::DBParameterGroup", `{"DBParameterGroupName":"Tuned","Family":"postgres16","Description":"d"}`, "DBParameterGroupName",
			dbInstanceType, `{"DBParameterGroupName":%q}`},
		{"AWS::EC2::EIP", `{}`, "AllocationId", "AWS::EC2::NatGateway", `{"AllocationId":%q}`},
	} {
		id := k.made(c.typeName, "%s", c.model)
		user := k.made(c.userType, c.user, k.property(c.typeName, id, c.name))
		k.want(c.typeName+" in use", k.deleteCode(c.typeName, id), "InvalidRequest")
		k.deleteCode(c.userType, user)
		k.want(c.typeName+" free", k.deleteCode(c.typeName, id), "")
	}
}

func TestChildrenGoWithTheirParent(t *testing.T) {
	k := newControl(t, Config{})
	balancer := k.made(loadBalancer, `{}`)
	rule := k.made(listenerRule, ruleModel, k.made(listener, listenerModel, balancer), 1)
	k.want("delete", k.deleteCode(loadBalancer, balancer), "")
	k.want("its listener's rule", k.read(listenerRule, &rule), "")
	k.want("a listener on it", k.createCode(listener, listenerModel, balancer), "InvalidRequest")

	group := k.made(securityGroup, `{"GroupDescription":"peers"}`)
	k.made("AWS::EC2::SecurityGroupIngress", `{"IpProtocol":"-1","GroupId":%q,"SourceSecurityGroupId":%[1]q}`, group)
	k.want("a group that only its own rule names", k.deleteCode(securityGroup, group), "")
}

func TestWhatExcludesEachOtherIsRefused(t *testing.T) {
	k := newControl(t, Config{})
	balancer := k.made(loadBalancer, `{"Name":"web"}`)
	port := k.made(listener, listenerModel, balancer)
	k.made(listenerRule, ruleModel, port, 1)
	second := k.made(listenerRule, ruleModel, port, 2)
	k.want("a name", k.createCode(loadBalancer, `{"Name":"web"}`), "AlreadyExists")
	k.want("a port", k.createCode(listener, listenerModel, balancer), "AlreadyExists")
	k.want("a priority", k.createCode(listenerRule, ruleModel, port, 1), "AlreadyExists")
	k.want("a priority, by an update", k.setCode(listenerRule, second, `{"Priority":1}`), "AlreadyExists")

	const subnet = `{"VpcId":%q,"CidrBlock":%q}`
	first := k.made(subnetType, subnet, "vpc-1", "10.0.0.0/23")
	k.want("a part of a range", k.createCode(subnetType, subnet, "vpc-1", "10.0.1.0/24"), "AlreadyExists")
	k.want("the next range", k.createCode(subnetType, subnet, "vpc-1", "10.0.2.0/24"), "")
	k.want("in another VPC", k.createCode(subnetType, subnet, "vpc-2", "10.0.1.0/24"), "")
	k.want("its own range", k.setCode(subnetType, first, `{"MapPublicIpOnLaunch":true}`), "")

	const route = `{"RouteTableId":"rtb-1","DestinationCidrBlock":"0.0.0.0/0","GatewayId":%q}`
	k.made("AWS::EC2::Route", route, "igw-1")
	k.want("a destination", k.createCode("AWS::EC2::Route", route, "igw-2"), "AlreadyExists")

	const attachment = "AWS::EC2::VPCGatewayAttachment"
	k.made(attachment, `{"VpcId":"vpc-1","InternetGatewayId":"igw-1"}`)
	k.want("a second internet gateway", k.createCode(attachment, `{"VpcId":"vpc-1","InternetGatewayId":"igw-2"}`), "AlreadyExists")
	k.want("a VPN gateway beside it", k.createCode(attachment, `{"VpcId":"vpc-1","VpnGatewayId":"vgw-1"}`), "")
}

func TestAVpcShowsTheRangesThatWereAddedLater(t *testing.T) {
	k := newControl(t, Config{})
	id := k.made(vpc, `{"CidrBlock":"10.0.0.0/16"}`)
	k.want("at first", k.property(vpc, id, "Ipv6CidrBlocks"), "[]")
	block := k.made(vpcRangeType, `{"VpcId":%q,"AmazonProvidedIpv6CidrBlock":true}`, id)
	k.setCode(vpc, id, `{"EnableDnsHostnames":true}`)
	k.want("with a block", k.property(vpc, id, "Ipv6CidrBlocks"), `["2001:db8:0:100::/56"]`)
	k.deleteCode(vpcRangeType, block)
	k.want("without it", k.property(vpc, id, "Ipv6CidrBlocks"), "[]")
}

func TestDeletingADatabaseLeavesASnapshotUnlessItIsInACluster(t *testing.T) {
	k := newControl(t, Config{})
	cluster := k.made(dbClusterType, `{"DBClusterIdentifier":"Shared"}`)
	k.deleteCode(dbInstanceType, k.made(dbInstanceType, `{"DBInstanceIdentifier":"member","DBClusterIdentifier":"Shared"}`))
	k.deleteCode(dbClusterType, cluster)
	k.deleteCode(dbInstanceType, k.made(dbInstanceType, `{"DBInstanceIdentifier":"alone"}`))
	left := mapped(k.cloud.State().Resources, func(r *Resource) string {
		return r.Type + " of " + models.Text(r.Model, "DBClusterIdentifier") + models.Text(r.Model, "DBInstanceIdentifier")
	})
	k.want("left", strings.Join(left, ", "), "AWS::RDS::DBClusterSnapshot of shared, AWS::RDS::DBSnapshot of alone")
}

func TestAStateMachineKeepsOneFilledInDefinition(t *testing.T) {
	const machine = "AWS::StepFunctions::StateMachine"
	k := newControl(t, Config{})
	id := k.made(machine, `{"RoleArn":"arn:aws:iam::210987654321:role/flow","Definition":{"Comment":"${a}, ${n}"},
		"DefinitionSubstitutions":{"a":"hello","n":2}}`)
	k.want("read", k.property(machine, id, "DefinitionString"), `{"Comment":"hello, 2"}`)
	k.want("two forms", k.setCode(machine, id, `{"Definition":{}}`), "InvalidRequest")
	k.want("one form", k.setCode(machine, id, `{"Definition":{},"DefinitionString":null}`), "")
	k.want("read again", k.property(machine, id, "DefinitionString"), `{}`)
}

func TestAGlobalTableForgetsThatEncryptionIsOff(t *testing.T) {
	const table = "AWS::DynamoDB::GlobalTable"
	k := newControl(t, Config{})
	for sent, want := range map[bool]string{false: "", true: `{"SSEEnabled":true}`} {
		id := k.made(table, `{"Replicas":[{"Region":"eu-west-1"}],"SSESpecification":{"SSEEnabled":%t}}`, sent)
		k.want("read", k.property(table, id, "SSESpecification"), want)
	}
}

func TestAGlobalTableFillsOneIndexAtATime(t *testing.T) {
	const keys = `"KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]`
	indexes := func(names ...string) string {
		all := mapped(names, func(name string) string {
			return `{"IndexName":"` + name + `",` + keys + `,"Projection":{"ProjectionType":"ALL"}}`
		})
		return `{"GlobalSecondaryIndexes":[` + strings.Join(all, ",") + `]}`
	}
	k := newControl(t, Config{})
	id := k.made(globalTableType, `{"Replicas":[{"Region":"eu-west-1"}],"AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],%s}`, keys)
	k.cloud.AddFault(Fault{Operation: "UpdateTable", Kind: Slow, Delay: 24 * time.Hour, Times: -1})
	k.want("the first index", k.setCode(globalTableType, id, indexes("byDay")), "")
	k.want("a second meanwhile", k.setCode(globalTableType, id, indexes("byDay", "byUser")), "ServiceLimitExceeded")
	k.wait(25 * time.Hour)
	k.want("a second later", k.setCode(globalTableType, id, indexes("byDay", "byUser")), "")
	k.want("the removal of the filling one", k.setCode(globalTableType, id, indexes("byDay")), "")
}

func TestAnUpdateKeepsThePasswordThatItDoesNotRepeat(t *testing.T) {
	k := newControl(t, Config{})
	stored := func() string { return models.Text(k.cloud.State().Resources[0].Model, "MasterUserPassword") }
	id := k.made(dbInstanceType, `{"MasterUserPassword":"sesame"}`)
	k.setCode(dbInstanceType, id, `{"MultiAZ":true}`)
	k.want("after another change", stored(), "sesame")
	k.setCode(dbInstanceType, id, `{"ManageMasterUserPassword":true}`)
	k.want("once RDS manages it", stored(), "")
}

func TestABucketPolicyNamesAnOriginIdentityByItsARN(t *testing.T) {
	const identityType = "AWS::CloudFront::CloudFrontOriginAccessIdentity"
	k := newControl(t, Config{})
	id := k.made(identityType, `{"CloudFrontOriginAccessIdentityConfig":{"Comment":"site"}}`)
	k.made(bucketType, `{"BucketName":"site"}`)
	const policy = `{"Statement":[{"Effect":"Allow","Principal":%s}],"Version":"2012-10-17"}`
	sent := fmt.Sprintf(policy, `{"CanonicalUser":"`+k.property(identityType, id, "S3CanonicalUserId")+`"}`)
	if err := k.cloud.Do(Action{Op: "PutBucketPolicy", Params: map[string]any{"Bucket": "site", "Body": sent}}); err != nil {
		t.Fatal(err)
	}
	stored, _ := k.cloud.State().Resources[1].part("policy")
	k.want("policy", stored, fmt.Sprintf(policy, `{"AWS":"arn:aws:iam::cloudfront:user/CloudFront Origin Access Identity `+id+`"}`))
}
