package cloudcontrol

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/revision"
	"reclaim/providers/aws/wire"
)

// A read contains values that an update of the same type rejects. CloudFormation never sends them, because it sends only the template.
// Cloud Control applies a patch to a read, so the patch must remove them. It never removes a value that the template asks for.
//
// Only known cases are removed, because handlers treat a missing value as an instruction: RDS would reset the security groups, for example.
// docs/dev/aws.md has the source of each case.

// exclusion is a value of a read that an update rejects under some condition.
type exclusion struct {
	path string // names joined by "/"
	when condition
}

// condition is a test of an update.
type condition func(states) bool

// states are the models of the object around an update.
type states struct {
	read     model // before the update
	patched  model // after the steps so far
	deployed model // what the last deploy declared
	desired  model // what the object should have now
	outputs  model // the attributes before the update

	edited []string // the params that the update changes
}

// model returns the value at a path of names joined by "/".
type model func(path string) value.Value

const (
	certificate = "DistributionConfig/ViewerCertificate/"
	spotOptions = "MixedInstancesPolicy/InstancesDistribution/"
	// bodyPolicy is the member of an OpenAPI document that sets a REST API's resource policy.
	bodyPolicy = "x-amazon-apigateway-policy"
)

// exclusions lists the known cases by type. They apply in their order, and each sees what the earlier ones have removed.
var exclusions = map[string][]exclusion{
	"AWS::Amplify::App":                   {{"CustomHeaders", always}}, // A read has them as JSON, and an update takes only YAML.
	"AWS::ApiGateway::RestApi":            {{"Policy", policyComesFromBody}},
	"AWS::AppSync::FunctionConfiguration": resolverSources,
	"AWS::AppSync::Resolver":              resolverSources,
	"AWS::AutoScaling::AutoScalingGroup": {
		outsideLimits("DesiredCapacity", "MinSize", "MaxSize"),
		{"AvailabilityZones", beside("VPCZoneIdentifier")},
		{"AvailabilityZoneIds", beside("VPCZoneIdentifier")},
		{spotOptions + "SpotInstancePools", not(where(spotOptions+"SpotAllocationStrategy", "", "lowest-price"))},
	},
	"AWS::AutoScaling::ScheduledAction": {
		// A read shows the next run as StartTime. An update that repeats it makes the action run once more at the old time.
		{"StartTime", beside("Recurrence")},
		{"EndTime", where("EndTime", "null")},
	},
	"AWS::Batch::ComputeEnvironment": {
		outsideLimits("ComputeResources/DesiredvCpus", "ComputeResources/MinvCpus", "ComputeResources/MaxvCpus"),
	},
	"AWS::Bedrock::Flow": {{"Definition", beside("DefinitionString", "DefinitionS3Location")}},
	"AWS::CloudFront::Distribution": {
		{certificate + "SslSupportMethod", not(beside(certificate+"AcmCertificateArn", certificate+"IamCertificateId"))},
		{certificate + "CloudFrontDefaultCertificate", beside(certificate+"AcmCertificateArn", certificate+"IamCertificateId")},
		{"DistributionConfig/Logging", allOf(not(beside("DistributionConfig/Logging/Bucket")), switchedOff("DistributionConfig/Logging"))},
		{"DistributionConfig/OriginGroups", where("DistributionConfig/OriginGroups/Quantity", "0")},
	},
	"AWS::Cognito::UserPool": slices.Concat(
		[]exclusion{ // the old and the new name of one setting
			{"AdminCreateUserConfig/UnusedAccountValidityDays", beside("Policies/PasswordPolicy/TemporaryPasswordValidityDays")},
			{"Policies/PasswordPolicy/TemporaryPasswordValidityDays", beside("AdminCreateUserConfig/UnusedAccountValidityDays")},
		},
		[]exclusion{{"AcrConfiguration", where("UserPoolTier", "LITE")}},
		mirrors("LambdaConfig/PreTokenGeneration", "LambdaConfig/PreTokenGenerationConfig"),
		mirrors("EmailVerificationMessage", "VerificationMessageTemplate/EmailMessage"),
		mirrors("EmailVerificationSubject", "VerificationMessageTemplate/EmailSubject"),
		mirrors("SmsVerificationMessage", "VerificationMessageTemplate/SmsMessage"),
	),
	"AWS::EC2::NetworkInterface": { // the addresses that EC2 has assigned for the old count
		{"PrivateIpAddresses", allOf(edits("SecondaryPrivateIpAddressCount"), beside("SecondaryPrivateIpAddressCount"))},
		{"Ipv4Prefixes", allOf(edits("Ipv4PrefixCount"), beside("Ipv4PrefixCount"))},
		{"Ipv6Prefixes", allOf(edits("Ipv6PrefixCount"), beside("Ipv6PrefixCount"))},
	},
	"AWS::EC2::VPCEndpoint": {{"PolicyDocument", hasDefaultEndpointPolicy}},
	"AWS::EC2::Volume": { // Beside new tags alone, a removal would make the handler ask for an empty modification.
		{"Iops", allOf(editsMoreThan("Tags"), where("VolumeType", "gp2", "sc1", "st1", "standard"))},
		{"Throughput", allOf(editsMoreThan("Tags"), where("VolumeType", "gp2", "io1", "io2", "sc1", "st1", "standard"))},
	},
	"AWS::ECS::Service": {{"DesiredCount", where("SchedulingStrategy", "DAEMON")}},
	// The handler treats any change of these as an update of the nodes' version, so they go only with such an update.
	"AWS::EKS::Nodegroup": {
		{"ReleaseVersion", changed("Version")},
		{"ReleaseVersion", allOf(changed("LaunchTemplate"), where("AmiType", "CUSTOM"))},
		{"Version", allOf(changed("LaunchTemplate"), where("AmiType", "CUSTOM"))},
		{"LaunchTemplate/Name", allOf(changed("LaunchTemplate"), beside("LaunchTemplate/Id"))},
		{"LaunchTemplate/Id", allOf(changed("LaunchTemplate"), beside("LaunchTemplate/Name"))},
	},
	"AWS::ElasticLoadBalancingV2::Listener": {
		{"SslPolicy", dropsTLS},
		{"AlpnPolicy", dropsTLS},
		{"MutualAuthentication", dropsTLS},
	},
	"AWS::ElasticLoadBalancingV2::TargetGroup": {
		{"HealthCheckPath", where("HealthCheckProtocol", "TCP")},
		{"Matcher", where("HealthCheckProtocol", "TCP")},
	},
	"AWS::Events::EventBusPolicy": {{"Statement", beside("Action", "Principal", "Condition")}},
	"AWS::Glue::Job": {
		{"AllocatedCapacity", beside("MaxCapacity", "WorkerType")},
		{"MaxCapacity", beside("AllocatedCapacity", "WorkerType")},
	},
	"AWS::GuardDuty::Detector": {{"DataSources", always}, {"Features", always}},
	"AWS::KinesisAnalyticsV2::Application": slices.Concat(
		flinkDefaults("CheckpointConfiguration", "CheckpointingEnabled", "CheckpointInterval", "MinPauseBetweenCheckpoints"),
		flinkDefaults("MonitoringConfiguration", "LogLevel", "MetricsLevel"),
		flinkDefaults("ParallelismConfiguration", "AutoScalingEnabled", "Parallelism", "ParallelismPerKPU"),
	),
	"AWS::KinesisFirehose::DeliveryStream": {{"ExtendedS3DestinationConfiguration", beside("S3DestinationConfiguration")}},
	// Lambda leaves a weight of 1 on the old version if the new one fails to start. The next version would get no calls.
	"AWS::Lambda::Alias":  {{"RoutingConfig", allOf(changed("FunctionVersion"), hasFullWeight)}},
	"AWS::Logs::Delivery": {{"S3EnableHiveCompatiblePath", deliversToLogGroup}, {"S3SuffixPath", deliversToLogGroup}},
	"AWS::OpenSearchService::Domain": {
		{"AdvancedOptions/override_main_response_version", always},
		{"AIMLOptions", switchedOff("AIMLOptions")},
		{"EBSOptions/Iops", where("EBSOptions/VolumeType", "gp2", "standard")},
		{"EBSOptions/Throughput", where("EBSOptions/VolumeType", "gp2", "io1", "standard")},
	},
	"AWS::RDS::DBCluster": {
		{"DBClusterParameterGroupName", allOf(changed("EngineVersion"), startsWith("DBClusterParameterGroupName", "default."))},
		{"EnableGlobalWriteForwarding", allOf(edits("GlobalClusterIdentifier"), not(beside("GlobalClusterIdentifier")))},
		{"PerformanceInsightsKmsKeyId", not(where("PerformanceInsightsEnabled", "true"))},
		{"PerformanceInsightsRetentionPeriod", not(where("PerformanceInsightsEnabled", "true"))},
	},
	"AWS::RDS::DBInstance": {
		{"DomainDnsIps", usesManagedDirectory},
		{"DomainFqdn", usesManagedDirectory},
		{"Iops", hasSmallGP3Volume},
		{"Iops", where("StorageType", "gp2", "standard")},
		{"StorageThroughput", hasSmallGP3Volume},
	},
	"AWS::SSM::Document":                    {{"VersionName", edits("Content")}},
	"AWS::StepFunctions::StateMachine":      {{"DefinitionString", beside("Definition", "DefinitionS3Location")}},
	"AWS::StepFunctions::StateMachineAlias": {{"RoutingConfiguration", beside("DeploymentPreference")}},
	"AWS::VpcLattice::ServiceNetworkVpcAssociation": {{
		"DnsOptions/PrivateDnsSpecifiedDomains",
		allOf(editsMoreThan("Tags"), where("DnsOptions/PrivateDnsPreference", "ALL_DOMAINS", "VERIFIED_DOMAINS_ONLY")),
	}},
}

// resolverSources removes the text that a read returns for an S3 location. Beside a new location, nobody has reported
// which of the two would win. After the template has dropped the location, the text would keep the old code running.
var resolverSources = []exclusion{
	{"Code", sentOrDropped("CodeS3Location")},
	{"RequestMappingTemplate", sentOrDropped("RequestMappingTemplateS3Location")},
	{"ResponseMappingTemplate", sentOrDropped("ResponseMappingTemplateS3Location")},
}

var dropsTLS = allOf(changed("Protocol"), not(where("Protocol", "HTTPS", "TLS")))

// restartsFlink holds for the edits with which a Flink application gets its whole configuration, and restarts.
var restartsFlink = edits("ApplicationConfiguration", "RunConfiguration", "RuntimeEnvironment", "ServiceExecutionRole")

// flinkDefaults returns the exclusions for the settings that a read shows beside the ConfigurationType DEFAULT.
func flinkDefaults(block string, settings ...string) []exclusion {
	parent := "ApplicationConfiguration/FlinkApplicationConfiguration/" + block + "/"
	return lists.Map(settings, func(name string) exclusion {
		return exclusion{parent + name, allOf(restartsFlink, where(parent+"ConfigurationType", "DEFAULT"))}
	})
}

func deliversToLogGroup(s states) bool { return s.outputs("DeliveryDestinationType").Reveal() == "CWL" }

// usesManagedDirectory holds if a database is in a directory of Directory Service, before or after the update.
func usesManagedDirectory(s states) bool { return !wire.Empty(s.read("Domain")) || beside("Domain")(s) }

// mirrors returns the exclusions for two properties that must agree. An edit of one removes the read's old value of the other.
func mirrors(a, b string) []exclusion { return []exclusion{{a, changed(b)}, {b, changed(a)}} }

// outsideLimits returns the exclusion for a size that must be within two limits. Without the size, the service adjusts it.
func outsideLimits(size, least, most string) exclusion {
	return exclusion{size, func(s states) bool {
		return isLess(s.patched(size), s.patched(least)) || isLess(s.patched(most), s.patched(size))
	}}
}

// isLess reports whether both values are integers, and the first is the smaller.
func isLess(a, b value.Value) bool {
	x, errX := strconv.Atoi(a.Reveal())
	y, errY := strconv.Atoi(b.Reveal())
	return errX == nil && errY == nil && x < y
}

// hasSmallGP3Volume holds if a database was too small for provisioned gp3 performance. Its read then shows the baseline, which RDS
// rejects both at that size and as too low for a larger one.
func hasSmallGP3Volume(s states) bool {
	const thresholdGiB = 400
	return s.patched("StorageType").Reveal() == "gp3" && isLess(s.read("AllocatedStorage"), value.Of(thresholdGiB))
}

// hasFullWeight holds if an alias sends every call to another version than its FunctionVersion.
func hasFullWeight(s states) bool { return revision.WithFullWeight(s.patched("RoutingConfig")).IsSet() }

// hasDefaultEndpointPolicy holds if an endpoint's policy allows everything, as the policy does that EC2 shows in place of none.
func hasDefaultEndpointPolicy(s states) bool {
	allowAll := value.Of(map[string]string{"Effect": "Allow", "Principal": "*", "Action": "*", "Resource": "*"})
	return value.Equal(wire.Parsed(s.patched("PolicyDocument")).Get("Statement"), value.ListOf(allowAll))
}

// policyComesFromBody holds if the update sends an OpenAPI document that sets the API's policy, or that no longer sets it.
func policyComesFromBody(s states) bool {
	hasPolicy := func(m model) bool { return wire.Set(wire.Parsed(m("Body")).Get(bodyPolicy)) }
	return wire.Set(s.patched("Body")) && (hasPolicy(s.patched) || hasPolicy(s.deployed))
}

func always(states) bool { return true }

func never(states) bool { return false }

func not(c condition) condition {
	return func(s states) bool { return !c(s) }
}

func allOf(conditions ...condition) condition {
	return func(s states) bool {
		return !slices.ContainsFunc(conditions, func(c condition) bool { return !c(s) })
	}
}

// beside holds if one of the paths has a value.
func beside(paths ...string) condition {
	return func(s states) bool {
		return slices.ContainsFunc(paths, func(path string) bool { return !wire.Empty(s.patched(path)) })
	}
}

// sentOrDropped holds if the update sends a write-only property, or if the template no longer declares that property.
func sentOrDropped(path string) condition {
	return func(s states) bool {
		isDropped := !wire.Empty(s.deployed(path)) && wire.Empty(s.desired(path))
		return beside(path)(s) || isDropped
	}
}

// where holds if the path has one of the texts. "" stands for no value.
func where(path string, texts ...string) condition {
	return func(s states) bool { return slices.Contains(texts, s.patched(path).Reveal()) }
}

func startsWith(path, prefix string) condition {
	return func(s states) bool { return strings.HasPrefix(s.patched(path).Reveal(), prefix) }
}

// changed holds if the patch changes or removes the value at the path.
func changed(path string) condition {
	return func(s states) bool { return !value.Equal(s.read(path), s.patched(path)) }
}

// edits holds if the update changes one of the params. Unlike changed, it also sees write-only values, and no repeats.
func edits(params ...string) condition {
	return func(s states) bool {
		return slices.ContainsFunc(s.edited, func(param string) bool { return slices.Contains(params, param) })
	}
}

// editsMoreThan holds if the update changes another param than this one.
func editsMoreThan(param string) condition {
	return func(s states) bool {
		return slices.ContainsFunc(s.edited, func(other string) bool { return other != param })
	}
}

// switchedOff holds if nothing within the value at the path is true.
func switchedOff(path string) condition {
	return func(s states) bool {
		on := false
		s.patched(path).Walk("", func(_ value.Path, v value.Value) bool {
			on = on || v.IsTrue()
			return !on
		})
		return !on
	}
}

// states returns the models that a condition tests.
func (b *patch) states() states {
	return states{
		read:     func(path string) value.Value { return at(b.c.Observed.Params, path) },
		patched:  func(path string) value.Value { return b.model.At(pathOf(path)) },
		deployed: func(path string) value.Value { return at(b.c.Recorded, path) },
		desired:  func(path string) value.Value { return at(b.c.Desired, path) },
		outputs:  func(path string) value.Value { return at(b.c.Observed.Output, path) },
		edited:   b.c.Write,
	}
}

// dropExcluded removes the values that the type's exclusions name, unless the template asks for them.
func (b *patch) dropExcluded() {
	s := b.states()
	for _, e := range exclusions[b.p.schema.Type] {
		path := pathOf(e.path)
		if b.comesFromRead(path) && e.when(s) {
			b.leaveOut(path)
			b.excluded = append(b.excluded, path)
		}
	}
}

// comesFromRead reports whether the patched model has a value at a path that the template does not ask for. Either the template does not
// declare the path, or the engine has put the live value in place of the declared one because something else manages it.
func (b *patch) comesFromRead(path value.Path) bool {
	if b.model.At(path).IsNil() {
		return false
	}
	declared := value.OfMap(b.c.Declared).At(path)
	if declared.IsNil() {
		return true
	}
	desired := value.OfMap(b.c.Desired).At(path)
	isLive := value.Equal(desired, value.OfMap(b.c.Observed.Params).At(path))
	return isLive && !value.Equal(desired, declared) && !declared.HasReference()
}

// at returns the value at a path of names joined by "/".
func at(params value.Map, path string) value.Value { return value.OfMap(params).At(pathOf(path)) }

// pathOf converts names joined by "/".
func pathOf(names string) (path value.Path) {
	for name := range strings.SplitSeq(names, "/") {
		path = path.Child(name)
	}
	return path
}
