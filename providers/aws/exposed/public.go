package exposed

import (
	"strings"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
)

// The usual values of Switch.Open.
var (
	on    = []string{"true"}
	off   = []string{"false"}
	unset = []string{""}
	none  = []string{"NONE"}
)

var public = map[string][]exposure.Rule{
	"AWS::S3::Bucket": {publicAccessBlock, exposure.Switch{Area: exposure.Public, Name: "ACL", Path: "AccessControl", Default: "Private",
		Open: []string{"PublicRead", "PublicReadWrite", "AuthenticatedRead"}, OnCreate: exposure.Flagged}},
	"AWS::S3::AccessPoint":            {publicAccessBlock},
	"AWS::S3::MultiRegionAccessPoint": {publicAccessBlock},

	"AWS::Lambda::Url":                {signIn("sign-in for the URL", "AuthType", "")},
	"AWS::ApiGateway::Method":         {signIn("authorisation", "AuthorizationType", "HttpMethod")},
	"AWS::ApiGatewayV2::Route":        {signIn("authorisation", "AuthorizationType", "RouteKey")},
	"AWS::VpcLattice::Service":        {signIn("authorisation", "AuthType", "")},
	"AWS::VpcLattice::ServiceNetwork": {signIn("authorisation", "AuthType", "")},
	"AWS::AppSync::GraphQLApi": {exposure.Switch{Area: exposure.Public, Name: "authorisation", Path: "AuthenticationType",
		Open: []string{"API_KEY"}, OnCreate: exposure.Listed}},
	"AWS::Cognito::IdentityPool": {publicIf("guest access", "AllowUnauthenticatedIdentities", exposure.Flagged)},

	"AWS::NeptuneGraph::Graph":              {publicIf("public access", "PublicConnectivity", exposure.Flagged)},
	"AWS::EC2::Subnet":                      {publicIf("public addresses", "MapPublicIpOnLaunch", exposure.Unlisted)},
	"AWS::AutoScaling::LaunchConfiguration": {publicIf("public addresses", "AssociatePublicIpAddress", exposure.Listed)},
	"AWS::ECS::Service": {exposure.Switch{Area: exposure.Public, Name: "public addresses", Default: "DISABLED", Open: []string{"ENABLED"},
		Path: "NetworkConfiguration.AwsvpcConfiguration.AssignPublicIp", OnCreate: exposure.Listed}},
	"AWS::EKS::Cluster": {exposure.Switch{Area: exposure.Public, Name: "public endpoint", Path: "ResourcesVpcConfig.EndpointPublicAccess",
		Default: "true", Open: on, OnCreate: exposure.Listed}},
	"AWS::ElasticLoadBalancing::LoadBalancer":   {scheme},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {scheme},

	"AWS::EC2::SnapshotBlockPublicAccess": {exposure.Switch{Area: exposure.Public, Name: "block on public snapshots", Path: "State",
		Open: unset, Standalone: true}},
	"AWS::ImageBuilder::DistributionConfiguration": {exposure.Switch{Area: exposure.Public, Name: "images shared with", Default: "nobody",
		Path: "Distributions.AmiDistributionConfiguration.LaunchPermissionConfiguration.UserGroups", Open: []string{"all"}, OnCreate: exposure.Flagged}},
	"AWS::SecretsManager::ResourcePolicy": {exposure.Switch{Area: exposure.Public, Name: "block on public policies", Path: "BlockPublicPolicy",
		Open: off}},
}

var publicAccessBlock = exposure.Safeguards{Name: "public access block", Path: "PublicAccessBlockConfiguration",
	Members: []string{"BlockPublicAcls", "BlockPublicPolicy", "IgnorePublicAcls", "RestrictPublicBuckets"}}

var scheme = exposure.Switch{Area: exposure.Public, Name: "scheme", Path: "Scheme", Default: "internet-facing", Open: []string{"internet-facing"},
	OnCreate: exposure.Listed}

func publicIf(name, path string, onCreate exposure.Notice) exposure.Switch {
	return exposure.Switch{Area: exposure.Public, Name: name, Path: path, Default: "false", Open: on, OnCreate: onCreate}
}

// signIn reads how callers prove who they are. route is the property that names the method or route, if there is one.
func signIn(name, path, route string) exposure.Switch {
	// A browser sends its preflight request without credentials, and a WebSocket is authorised only when it connects.
	neverSignsIn := func(params value.Map) bool {
		key := params.Text(route)
		return strings.HasPrefix(key, "OPTIONS") || key == "$disconnect"
	}
	return exposure.Switch{Area: exposure.Public, Name: name, Path: path, Default: "NONE", Open: none, OnCreate: exposure.Flagged,
		Unless: neverSignsIn, Note: route}
}
