package cloudcontrol

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/registry"
)

// The registry does not say which attributes an update changes, so their names decide. IDs, ARNs, names, endpoints and times of creation
// stay, unless they are those of a version. All others may move.
var (
	lastingName = lazy.Regexp(`(Id|ID|Identifier|Arn|ARN|Name|Alias|Url|URL|Uri|URI|End[pP]oint|Address|Port|Dns|Domain)$|[cC]reat(ed|ion|e)`)
	versionName = lazy.Regexp(`Version|Revision|Latest`)
)

// movement corrects what the name of an attribute suggests.
type movement struct {
	unstable bool
	follows  []value.Path
	renewed  bool
	expires  bool
	filledBy []string
}

var (
	lasts   = movement{}
	revised = movement{unstable: true}
)

func follows(params ...value.Path) movement { return movement{follows: params} }

// An instance gets another public address when an update stops and starts it, and when an Elastic IP is attached.
var publicAddress = movement{unstable: true, filledBy: []string{"AWS::EC2::EIP", "AWS::EC2::EIPAssociation"}}

// movements has the exceptions by type and attribute. An entry also covers the attribute's members.
// The source is each attribute's description in the service's API reference.
var movements = map[string]map[string]movement{
	// Every update registers a revision, and the ARN ends in its number. A job definition's update also deregisters
	// the old revision, unless SkipDeregisterOnUpdate is set.
	"AWS::Batch::JobDefinition":               {"JobDefinitionArn": {unstable: true, expires: true, follows: []value.Path{"Tags"}}},
	"AWS::GameLift::ContainerGroupDefinition": {"ContainerGroupDefinitionArn": revised},

	"AWS::DynamoDB::GlobalTable": {"StreamArn": {follows: []value.Path{"StreamSpecification.StreamViewType"}, renewed: true}},
	"AWS::EC2::Instance":         {"PrivateIp": lasts, "PublicIp": publicAddress, "PublicDnsName": publicAddress},
	"AWS::EC2::LaunchTemplate":   {"LatestVersionNumber": {unstable: true, follows: []value.Path{"LaunchTemplateData"}}},
	"AWS::EC2::Subnet": {
		"Ipv6CidrBlocks":          {follows: []value.Path{"Ipv6CidrBlock"}, filledBy: []string{"AWS::EC2::SubnetCidrBlock"}},
		"NetworkAclAssociationId": {filledBy: []string{"AWS::EC2::SubnetNetworkAclAssociation"}},
	},
	"AWS::EC2::VPC": {
		"CidrBlockAssociations": {filledBy: []string{"AWS::EC2::VPCCidrBlock"}},
		"Ipv6CidrBlocks":        {filledBy: []string{"AWS::EC2::VPCCidrBlock"}},
		"DefaultNetworkAcl":     lasts,
		"DefaultSecurityGroup":  lasts,
	},
	"AWS::EKS::Cluster": {"CertificateAuthorityData": lasts},
	"AWS::ElastiCache::ReplicationGroup": {
		"ConfigurationEndPoint": follows("ClusterMode", "TransitEncryptionEnabled"),
		"PrimaryEndPoint":       follows("ClusterMode", "TransitEncryptionEnabled"),
		"ReaderEndPoint":        follows("ClusterMode", "TransitEncryptionEnabled"),
	},
	"AWS::ElasticLoadBalancingV2::TargetGroup": {
		"LoadBalancerArns": {filledBy: []string{"AWS::ElasticLoadBalancingV2::Listener", "AWS::ElasticLoadBalancingV2::ListenerRule"}},
	},
	"AWS::Lambda::Version": {"Version": lasts}, // a published version keeps its number
	"AWS::RDS::DBCluster": {
		"Endpoint.Port":    follows("Port"),
		"MasterUserSecret": follows("ManageMasterUserPassword"),
	},
	"AWS::RDS::DBInstance": {
		"Endpoint.Port":    follows("Port"),
		"MasterUserSecret": follows("ManageMasterUserPassword"),
	},
	"AWS::Redshift::Cluster": {
		"Endpoint.Port":           follows("Port"),
		"MasterPasswordSecretArn": follows("ManageMasterPassword"),
	},
	"AWS::Route53::HostedZone": {"NameServers": lasts},
	"AWS::StepFunctions::StateMachine": {
		"StateMachineRevisionId": {
			unstable: true,
			follows:  []value.Path{"Definition", "DefinitionS3Location", "DefinitionSubstitutions"},
		},
	},
}

// output describes an attribute, and what changes it.
func output(t *registry.Type, name string) resource.Output {
	needs := neededParams[t.Name][name]
	top, _, _ := strings.Cut(name, ".")
	for _, listed := range []string{name, top} {
		if m, ok := movements[t.Name][listed]; ok {
			return resource.Output{
				Name: name, Unstable: m.unstable, Follows: m.follows, IsRenewed: m.renewed, Expires: m.expires,
				FilledBy: m.filledBy, Needs: needs,
			}
		}
	}
	return resource.Output{Name: name, Unstable: mayMove(t, name), Needs: needs}
}

// neededParams has resource.Output.Needs by type and attribute. The source is each attribute's description in the
// service's API reference.
var neededParams = map[string]map[string]string{
	"AWS::DynamoDB::GlobalTable": {"StreamArn": "StreamSpecification"},
	"AWS::RDS::DBCluster":        {"MasterUserSecret.SecretArn": "ManageMasterUserPassword"},
	"AWS::RDS::DBInstance":       {"MasterUserSecret.SecretArn": "ManageMasterUserPassword"},
}

// mayMove reports whether an attribute is read-only, and neither a part of the identifier nor lasting by its name.
// The others repeat a param, and move only with that.
func mayMove(t *registry.Type, name string) bool {
	readOnly := slices.ContainsFunc(t.ReadOnly, func(path string) bool {
		return value.Path(name).Within(value.Path(dotted(path)))
	})
	if !readOnly || slices.Contains(keyNames(t), name) {
		return false
	}
	return versionName().MatchString(name) || !lastingName().MatchString(name)
}
