//go:build long

package edits

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	model "reclaim/engine/model/resource"
	"reclaim/providers"
	"reclaim/providers/aws/registry"
)

// Reasons why the catalog has no value for a property.
const (
	origin        = "it says from what a new object is made, and the simulated cloud makes none that way"
	manner        = "it says how a call is carried out, and leaves nothing that could be compared"
	notSimulated  = "the simulated cloud lacks the feature, and would only keep the value as it keeps those in the catalog"
	retired       = "AWS has retired the feature"
	shownNatively = "only Cloud Control leaves it out, and the type's own service shows it"
	partOfKey     = "it is a part of the object's key, so a wrong value finds no object"
)

// leftOut has the properties that no story sets, by type. A path covers those below it.
var leftOut = map[string]map[string]string{
	"AWS::ApiGateway::RestApi":           {"CloneFrom": origin},
	"AWS::ApiGatewayV2::Route":           {"AuthorizerId": shownNatively, "RequestParameters": shownNatively},
	"AWS::AutoScaling::AutoScalingGroup": {"InstanceId": origin, "SkipZonalShiftValidation": manner},
	"AWS::AutoScaling::LaunchConfiguration": {
		"InstanceId": origin, "ClassicLinkVPCId": retired, "ClassicLinkVPCSecurityGroups": retired, "KernelId": notSimulated, "RamDiskId": notSimulated,
	},
	"AWS::EC2::EIP": {"Address": origin, "IpamPoolId": origin, "TransferAddress": origin},
	"AWS::EC2::Instance": {
		"LaunchTemplate": origin, "AdditionalInfo": notSimulated, "BlockDeviceMappings": notSimulated, "Ipv6AddressCount": notSimulated,
		"Ipv6Addresses": notSimulated, "PropagateTagsToVolumeOnCreation": notSimulated,
	},
	"AWS::EC2::NatGateway":    {"MaxDrainDurationSeconds": manner},
	"AWS::EC2::SecurityGroup": {"SecurityGroupIngress/*/SourceSecurityGroupName": "it needs a default VPC, which no story has"},
	"AWS::EC2::Subnet": {
		"Ipv4IpamPoolId": origin, "Ipv4NetmaskLength": origin, "Ipv6IpamPoolId": origin, "Ipv6NetmaskLength": origin,
		"EnableLniAtDeviceIndex": notSimulated,
	},
	"AWS::EC2::VPC":                             {"Ipv4IpamPoolId": origin, "Ipv4NetmaskLength": origin, "VpcEncryptionControl": notSimulated},
	"AWS::ECS::Service":                         {"Monitoring": notSimulated, "VolumeConfigurations": notSimulated, "GatewayConnectors": notSimulated},
	"AWS::ECS::TaskDefinition":                  {"TrustedExecutionConfiguration": notSimulated},
	"AWS::ElasticLoadBalancingV2::TargetGroup":  {"QuicCidEncryptionEnabled": notSimulated},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {"EnableCapacityReservationProvisionStabilize": manner},
	"AWS::RDS::DBInstance": {
		"DBSnapshotIdentifier": origin, "RestoreTime": origin, "SourceDBInstanceAutomatedBackupsArn": origin, "SourceDBInstanceIdentifier": origin,
		"SourceDbiResourceId": origin, "SourceRegion": origin, "UseLatestRestorableTime": origin,
		"CertificateRotationRestart": manner, "DeleteAutomatedBackups": manner, "UseDefaultProcessorFeatures": notSimulated,
		"AutomaticBackupReplicationKmsKeyId": notSimulated, "MasterUserAuthenticationType": notSimulated, "TdeCredentialPassword": notSimulated,
	},
	"AWS::Route53::RecordSet": {"HostedZoneName": partOfKey, "SetIdentifier": partOfKey},
	"AWS::S3::Bucket":         {"ReplicationConfiguration/Rules/*/Prefix": shownNatively, "BucketNamePrefix": origin, "BucketNamespace": origin},
	"AWS::SSM::Parameter":     {"Policies": shownNatively},
}

// No read shows whether such a value has arrived, so only a comparison with a fresh deploy can.
func TestTheCatalogHasEveryWriteOnlyPropertyAndEverySourceOfADerivedOne(t *testing.T) {
	t.Parallel()
	inCatalog := map[string]map[string]bool{}
	for _, k := range catalog {
		if inCatalog[k.typ] == nil {
			inCatalog[k.typ] = map[string]bool{}
		}
		k.addPaths(inCatalog[k.typ])
	}
	for _, typ := range slices.Sorted(maps.Keys(inCatalog)) {
		needless := maps.Clone(leftOut[typ])
		for _, path := range opaquePaths(typ) {
			if inCatalog[typ][path] {
				continue
			}
			excuse := excuseFor(typ, path)
			if excuse == "" {
				t.Errorf("%s: the catalog has no value for %s. Add one, or give a reason in leftOut", typ, path)
			}
			delete(needless, excuse)
		}
		for path := range needless {
			t.Errorf("%s: leftOut needs no entry for %s", typ, path)
		}
	}
	for typ := range leftOut {
		if inCatalog[typ] == nil {
			t.Errorf("leftOut has %s, and the catalog does not", typ)
		}
	}
}

// excuseFor returns the entry of leftOut that covers a path, or "".
func excuseFor(typ, path string) string {
	for entry, reason := range leftOut[typ] {
		if reason != "" && strings.HasPrefix(path+"/", entry+"/") {
			return entry
		}
	}
	return ""
}

// opaquePaths lists what the registry or the provider calls write-only, and the sources of derived values, as far as a template may set them.
func opaquePaths(typ string) []string {
	schema, _ := providers.Lookup(typ)
	var paths []string
	if facts, known := registry.Lookup(typ); known {
		paths = slices.Clone(facts.WriteOnly)
	}
	for i := range schema.Params {
		paths = appendWriteOnly(paths, schema.Params[i].Name, &schema.Params[i])
	}
	for _, sources := range schema.Derived {
		for _, source := range sources {
			paths = append(paths, strings.ReplaceAll(source, ".", "/"))
		}
	}
	slices.Sort(paths)
	return slices.DeleteFunc(slices.Compact(paths), func(path string) bool {
		top, _, _ := strings.Cut(path, "/")
		return schema.Param(top) == nil
	})
}

func appendWriteOnly(paths []string, path string, f *model.Field) []string {
	const deepest = 6 // A list may contain itself.
	if f == nil || strings.Count(path, "/") > deepest {
		return paths
	}
	if f.WriteOnly {
		return append(paths, path)
	}
	for i := range f.Fields {
		paths = appendWriteOnly(paths, path+"/"+f.Fields[i].Name, &f.Fields[i])
	}
	return appendWriteOnly(paths, path+"/*", f.Elem)
}

// addPaths adds the path of everything that a kind's values set, such as Code/S3Key or Actions/*/Type.
func (k *kind) addPaths(paths map[string]bool) {
	var add func(prefix string, value any)
	add = func(prefix string, value any) {
		paths[strings.TrimSuffix(prefix, "/")] = true
		switch value := value.(type) {
		case map[string]any:
			for name, member := range value {
				add(prefix+name+"/", member)
			}
		case []any:
			for _, item := range value {
				add(prefix+"*/", item)
			}
		}
	}
	for _, p := range k.properties {
		for _, value := range p.values {
			var setting any
			check(yaml.Unmarshal([]byte(p.setting(value)), &setting))
			add("", setting)
		}
	}
}
