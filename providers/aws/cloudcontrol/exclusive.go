package cloudcontrol

import (
	"net/netip"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

// unique excludes every other object with the same value of the param, among those that agree in the params of within.
func unique(param string, within ...string) resource.Exclusive {
	return resource.Exclusive{Param: param, Within: within}
}

// addressRange excludes every range that overlaps.
func addressRange(param string, within ...string) resource.Exclusive {
	return resource.Exclusive{
		Param:  param,
		Within: within,
		Clash: func(a, b value.Map) bool {
			x, errX := netip.ParsePrefix(a.Text(param))
			y, errY := netip.ParsePrefix(b.Text(param))
			return errX == nil && errY == nil && x.Overlaps(y)
		},
	}
}

// onlyOne excludes every other object that sets the param, whatever its value.
func onlyOne(param string, within ...string) resource.Exclusive {
	return resource.Exclusive{Param: param, Within: within, Clash: func(_, b value.Map) bool { return !b[param].IsNil() }}
}

// privateDNSName is the host name of a service, for which only one endpoint in a VPC can answer.
var privateDNSName = resource.Exclusive{
	Param:  "ServiceName",
	Within: []string{"VpcId", "ServiceName"},
	Clash:  func(a, b value.Map) bool { return a["PrivateDnsEnabled"].IsTrue() && b["PrivateDnsEnabled"].IsTrue() },
}

// uniqueNameIn is for a name that is a member of the param.
func uniqueNameIn(param string) resource.Exclusive {
	return resource.Exclusive{
		Param: param,
		Clash: func(a, b value.Map) bool {
			name := a[param].Fields().Text("Name")
			return name != "" && name == b[param].Fields().Text("Name")
		},
	}
}

// ofFunction is for a rule that involves a Lambda function, which a template may give by its name, its ARN or a partial ARN.
func ofFunction(e resource.Exclusive) resource.Exclusive {
	e.Canonical = func(params value.Map) value.Map {
		for _, param := range []string{"FunctionName", "TargetFunctionArn"} {
			if _, name, isARN := strings.Cut(params.Text(param), ":function:"); isARN {
				params = params.With(param, value.Of(name))
			}
		}
		return params
	}
	return e
}

// pathVariable excludes a second variable under one parent, whatever its name. The source is API Gateway's error: "A sibling ({id}) of
// this resource already has a variable path part -- only one is allowed".
var pathVariable = resource.Exclusive{
	Param:  "PathPart",
	Within: []string{"RestApiId", "ParentId"},
	Clash: func(a, b value.Map) bool {
		return strings.HasPrefix(a.Text("PathPart"), "{") && strings.HasPrefix(b.Text("PathPart"), "{")
	},
}

// domainOfPool excludes a second domain of the same kind, because a user pool has at most one prefix domain and one custom domain.
// The source is Cognito's error "User pool already has a domain configured" (aws/aws-cdk#10062).
var domainOfPool = resource.Exclusive{
	Param:  "UserPoolId",
	Within: []string{"UserPoolId"},
	Clash:  func(a, b value.Map) bool { return a["CustomDomainConfig"].IsNil() == b["CustomDomainConfig"].IsNil() },
}

// exclusives lists what a service gives to only one object at a time, although the object's identifier is something else.
// The source is each create operation in the service's API reference: the text of the parameter, or the error for a duplicate.
var exclusives = map[string][]resource.Exclusive{
	"AWS::ApiGateway::Authorizer":                {unique("Name", "RestApiId")},
	"AWS::ApiGateway::GatewayResponse":           {unique("ResponseType", "RestApiId")},
	"AWS::ApiGateway::Resource":                  {unique("PathPart", "RestApiId", "ParentId"), pathVariable},
	"AWS::ApiGateway::UsagePlanKey":              {unique("KeyId", "UsagePlanId")},
	"AWS::ApiGatewayV2::ApiMapping":              {unique("DomainName", "ApiMappingKey")},
	"AWS::AppSync::DataSource":                   {unique("Name", "ApiId")},
	"AWS::AppSync::Resolver":                     {unique("FieldName", "ApiId", "TypeName")},
	"AWS::ApplicationAutoScaling::ScalingPolicy": {unique("PolicyName", "ScalingTargetId", "ResourceId", "ScalableDimension")},
	"AWS::ApplicationAutoScaling::ScalableTarget": {
		unique("ResourceId", "ScalableDimension", "ServiceNamespace"),
	},
	"AWS::Batch::JobQueue":                     {unique("JobQueueName")},
	"AWS::CloudFront::Function":                {unique("Name")},
	"AWS::CloudFront::CachePolicy":             {uniqueNameIn("CachePolicyConfig")},
	"AWS::CloudFront::OriginAccessControl":     {uniqueNameIn("OriginAccessControlConfig")},
	"AWS::CloudFront::OriginRequestPolicy":     {uniqueNameIn("OriginRequestPolicyConfig")},
	"AWS::CloudFront::ResponseHeadersPolicy":   {uniqueNameIn("ResponseHeadersPolicyConfig")},
	"AWS::Cognito::IdentityPoolRoleAttachment": {unique("IdentityPoolId")},
	"AWS::Cognito::LogDeliveryConfiguration":   {unique("UserPoolId")},
	"AWS::Cognito::UserPoolDomain":             {domainOfPool, unique("Domain")},
	"AWS::EC2::NetworkInterfaceAttachment":     {unique("NetworkInterfaceId"), unique("DeviceIndex", "InstanceId")},
	"AWS::EC2::VPCDHCPOptionsAssociation":      {unique("VpcId")},
	"AWS::EC2::VPCGatewayAttachment": {
		onlyOne("InternetGatewayId", "VpcId"),
		onlyOne("VpnGatewayId", "VpcId"),
		unique("InternetGatewayId"),
	},
	"AWS::EC2::EIPAssociation":              {unique("AllocationId")},
	"AWS::EC2::LaunchTemplate":              {unique("LaunchTemplateName")},
	"AWS::EC2::NatGateway":                  {unique("AllocationId")},
	"AWS::EC2::NetworkAclEntry":             {unique("RuleNumber", "NetworkAclId", "Egress")},
	"AWS::EC2::SecurityGroup":               {unique("GroupName", "VpcId")},
	"AWS::EC2::SubnetNetworkAclAssociation": {unique("SubnetId")},
	"AWS::EC2::SubnetRouteTableAssociation": {unique("SubnetId")},
	"AWS::EC2::VolumeAttachment":            {unique("Device", "InstanceId"), unique("VolumeId")},
	"AWS::EC2::VPCEndpoint":                 {privateDNSName},
	"AWS::EC2::VPCCidrBlock":                {addressRange("CidrBlock", "VpcId")},
	"AWS::EC2::Subnet":                      {addressRange("CidrBlock", "VpcId"), addressRange("Ipv6CidrBlock", "VpcId")},
	"AWS::EC2::Route": {
		unique("DestinationCidrBlock", "RouteTableId"),
		unique("DestinationIpv6CidrBlock", "RouteTableId"),
		unique("DestinationPrefixListId", "RouteTableId"),
	},
	"AWS::EC2::SecurityGroupEgress": {
		unique("GroupId", "IpProtocol", "FromPort", "ToPort", "CidrIp", "CidrIpv6", "DestinationSecurityGroupId", "DestinationPrefixListId"),
	},
	"AWS::EC2::SecurityGroupIngress": {
		unique("GroupId", "IpProtocol", "FromPort", "ToPort", "CidrIp", "CidrIpv6", "SourceSecurityGroupId", "SourceSecurityGroupName",
			"SourcePrefixListId"),
	},
	"AWS::ECR::RegistryPolicy":                  {onlyOne("PolicyText")},
	"AWS::ECS::Service":                         {unique("ServiceName", "Cluster")},
	"AWS::EFS::MountTarget":                     {unique("SubnetId", "FileSystemId")},
	"AWS::EKS::Nodegroup":                       {unique("NodegroupName", "ClusterName")},
	"AWS::ElasticLoadBalancingV2::Listener":     {unique("Port", "LoadBalancerArn")},
	"AWS::ElasticLoadBalancingV2::ListenerRule": {unique("Priority", "ListenerArn")},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {unique("Name")},
	"AWS::ElasticLoadBalancingV2::TargetGroup":  {unique("Name")},
	"AWS::IAM::ManagedPolicy":                   {unique("ManagedPolicyName")},
	"AWS::IAM::OIDCProvider":                    {unique("Url")},
	"AWS::Lambda::Alias":                        {ofFunction(unique("Name", "FunctionName"))},
	"AWS::Lambda::EventSourceMapping": {
		ofFunction(unique("EventSourceArn", "FunctionName", "Topics", "Queues")),
		ofFunction(unique("SelfManagedEventSource", "FunctionName", "Topics")),
	},
	"AWS::Lambda::Url":                            {ofFunction(unique("TargetFunctionArn", "Qualifier"))},
	"AWS::SecretsManager::ResourcePolicy":         {unique("SecretId")},
	"AWS::SecretsManager::RotationSchedule":       {unique("SecretId")},
	"AWS::SecretsManager::SecretTargetAttachment": {unique("SecretId")},
	"AWS::SecretsManager::Secret":                 {unique("Name")},
	"AWS::ServiceDiscovery::Service":              {unique("Name", "NamespaceId")},
	"AWS::StepFunctions::Activity":                {unique("Name")},
	"AWS::StepFunctions::StateMachine":            {unique("StateMachineName")},
	"AWS::WAFv2::IPSet":                           {unique("Name", "Scope")},
	"AWS::WAFv2::RegexPatternSet":                 {unique("Name", "Scope")},
	"AWS::WAFv2::RuleGroup":                       {unique("Name", "Scope")},
	"AWS::WAFv2::WebACL":                          {unique("Name", "Scope")},
	"AWS::WAFv2::WebACLAssociation":               {unique("ResourceArn")},
}

// exclusivesOf falls back on the names that the registry lists as further identifiers.
// Those without a name prove nothing: some are only the ID of a parent.
func exclusivesOf(t *registry.Type, s *resource.Schema) []resource.Exclusive {
	if known, ok := exclusives[t.Name]; ok {
		return known
	}
	kind := t.Name[strings.LastIndexByte(t.Name, ':')+1:]
	var out []resource.Exclusive
	for _, names := range t.Also {
		assigned := slices.ContainsFunc(names, func(name string) bool { return s.Param(name) == nil })
		i := slices.IndexFunc(names, func(name string) bool { return name == "Name" || name == kind+"Name" })
		if i >= 0 && !assigned {
			out = append(out, unique(names[i], slices.Concat(names[:i], names[i+1:])...))
		}
	}
	return out
}

// inNetwork are the types and services whose objects keep network interfaces in subnets and security groups.
var inNetwork = []string{"AWS::EC2::Instance", "AWS::EC2::NatGateway", "AWS::EC2::NetworkInterface", "AWS::EC2::VPCEndpoint",
	"AWS::AutoScaling::AutoScalingGroup", "AWS::ECS::Service", "AWS::EFS::MountTarget", "AWS::EKS", "AWS::ElastiCache",
	"AWS::ElasticLoadBalancing::LoadBalancer", "AWS::ElasticLoadBalancingV2::LoadBalancer", "AWS::Lambda::Function",
	"AWS::OpenSearchService", "AWS::RDS", "AWS::Redshift"}

// withGroupRules are the types whose rules can name a security group.
var withGroupRules = []string{"AWS::EC2::SecurityGroup", "AWS::EC2::SecurityGroupEgress", "AWS::EC2::SecurityGroupIngress"}

// blockingUsers lists the types and services whose objects make a delete fail as "in use", or are deleted along with it.
// The source is each delete operation in the service's API reference.
var blockingUsers = map[string][]string{
	"AWS::ApiGateway::Resource":                 {"AWS::ApiGateway::Method", "AWS::ApiGateway::Resource"},
	"AWS::AutoScaling::LaunchConfiguration":     {"AWS::AutoScaling::AutoScalingGroup"},
	"AWS::Batch::ComputeEnvironment":            {"AWS::Batch::JobQueue"},
	"AWS::CloudFront::Function":                 {"AWS::CloudFront::Distribution"},
	"AWS::EC2::SecurityGroup":                   slices.Concat(inNetwork, withGroupRules),
	"AWS::EC2::Subnet":                          inNetwork,
	"AWS::ECS::Cluster":                         {"AWS::ECS::Service"},
	"AWS::ElastiCache::SubnetGroup":             {"AWS::ElastiCache"},
	"AWS::ElasticLoadBalancingV2::Listener":     {"AWS::ElasticLoadBalancingV2::ListenerRule"},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {"AWS::ElasticLoadBalancingV2::Listener"},
	"AWS::ElasticLoadBalancingV2::TargetGroup":  {"AWS::ElasticLoadBalancingV2::Listener", "AWS::ElasticLoadBalancingV2::ListenerRule"},
	"AWS::IAM::ManagedPolicy":                   {"AWS::IAM::Group", "AWS::IAM::Role", "AWS::IAM::User"},
	"AWS::RDS::DBClusterParameterGroup":         {"AWS::RDS::DBCluster"},
	"AWS::RDS::DBParameterGroup":                {"AWS::RDS::DBInstance"},
	"AWS::RDS::DBSubnetGroup":                   {"AWS::RDS::DBCluster", "AWS::RDS::DBInstance"},
	"AWS::WAFv2::IPSet":                         {"AWS::WAFv2::RuleGroup", "AWS::WAFv2::WebACL"},
	"AWS::WAFv2::RegexPatternSet":               {"AWS::WAFv2::RuleGroup", "AWS::WAFv2::WebACL"},
	"AWS::WAFv2::RuleGroup":                     {"AWS::WAFv2::WebACL"},
	"AWS::WAFv2::WebACL":                        {"AWS::CloudFront::Distribution", "AWS::WAFv2::WebACLAssociation"},
}
