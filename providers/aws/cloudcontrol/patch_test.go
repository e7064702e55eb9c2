package cloudcontrol

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

func TestPatchDocuments(t *testing.T) {
	const login = `[{"AuthenticateOidcConfig":{"ClientId":"a","ClientSecret":"s"}}]`
	for name, tt := range map[string]struct{ typ, write, was, want, read, patch string }{
		"one leaf, tested first": {"EC2::VPCEndpoint", "DnsOptions", `{}`, `{"DnsOptions":{"DnsRecordIpType":"ipv6"}}`,
			`{"DnsOptions":{"DnsRecordIpType":"ipv4","PrivateDnsPreference":"ALL_DOMAINS"}}`,
			`[{"op":"test","path":"/DnsOptions/DnsRecordIpType","value":"ipv4"},{"op":"add","path":"/DnsOptions/DnsRecordIpType","value":"ipv6"}]`},
		"a secret is not tested": {"AppConfig::Application", "Description", `{"Description":"{{resolve:secretsmanager:a}}"}`,
			`{"Description":"b"}`, `{"Description":"s"}`,
			`[{"op":"add","path":"/Description","value":"b"}]`},
		"what no read shows is not removed": {"AppConfig::Application", "Description", `{"Description":"a"}`, `{}`, `{}`, `null`},
		"restoring an alternative removes the other": {"WAFv2::WebACL", "DefaultAction", `{"DefaultAction":{"Allow":{}}}`,
			`{"DefaultAction":{"Allow":{}}}`, `{"DefaultAction":{"Block":{"CustomResponse":{"ResponseCode":403}}}}`,
			`[{"op":"add","path":"/DefaultAction","value":{"Allow":{}}}]`},
		"a new order is sent although the registry calls the list unordered": {"AppSync::Resolver", "CachingConfig", `{}`,
			`{"CachingConfig":{"CachingKeys":["b","a"]}}`, `{"CachingConfig":{"CachingKeys":["a","b"]}}`,
			`[{"op":"add","path":"/CachingConfig/CachingKeys","value":["b","a"]}]`},
		"members of others stay": {"IAM::User", "Groups", `{"Groups":["old"]}`, `{"Groups":["new"]}`, `{"Groups":["theirs","old"]}`,
			`[{"op":"add","path":"/Groups","value":["theirs","new"]}]`},
		"a member that the service renamed stays as it was read": {"Cognito::UserPool", "Schema", `{"Schema":[{"Name":"a"}]}`,
			`{"Schema":[{"Name":"a"},{"Name":"b"}]}`, `{"Schema":[{"Name":"email"},{"Name":"dev:custom:a"},{"Name":"custom:theirs"}]}`,
			`[{"op":"add","path":"/Schema","value":[{"Name":"email"},{"Name":"dev:custom:a"},{"Name":"custom:theirs"},{"Name":"b"}]}]`},
		"a member that the service filled in is sent once": {"ElasticLoadBalancingV2::LoadBalancer", "LoadBalancerAttributes", `{}`,
			`{"LoadBalancerAttributes":[{"Key":"a","Value":"2"}]}`, `{"LoadBalancerAttributes":[{"Key":"a","Value":"1"},{"Key":"b","Value":"1"}]}`,
			`[{"op":"add","path":"/LoadBalancerAttributes","value":[{"Key":"b","Value":"1"},{"Key":"a","Value":"2"}]}]`},
		"an option of another namespace stays": {"ElasticBeanstalk::ConfigurationTemplate", "OptionSettings", `{}`,
			`{"OptionSettings":[{"Namespace":"x","OptionName":"o","Value":"2"}]}`,
			`{"OptionSettings":[{"Namespace":"x","OptionName":"o","Value":"1"},{"Namespace":"y","OptionName":"o","Value":"1"}]}`,
			`[{"op":"add","path":"/OptionSettings","value":[{"Namespace":"y","OptionName":"o","Value":"1"},{"Namespace":"x","OptionName":"o","Value":"2"}]}]`},
		"a write-only value in a list is sent again": {"ElasticLoadBalancingV2::Listener", "Port", `{}`, `{"Port":1,"DefaultActions":` + login + `}`,
			`{"DefaultActions":[{"AuthenticateOidcConfig":{"ClientId":"a"}}]}`,
			`[{"op":"add","path":"/Port","value":1},{"op":"add","path":"/DefaultActions","value":` + login + `}]`},
		"a password is not generated again": {"SecretsManager::Secret", "Description", `{}`,
			`{"Description":"a","GenerateSecretString":{"PasswordLength":9}}`, `{}`,
			`[{"op":"add","path":"/Description","value":"a"}]`},
		"an empty list of tags goes if the schema forbids it": {"KinesisVideo::Stream", "DataRetentionInHours", `{}`,
			`{"DataRetentionInHours":2}`, `{"Tags":[]}`, `[{"op":"add","path":"/DataRetentionInHours","value":2},{"op":"remove","path":"/Tags"}]`},
		"empty objects of the read go": {"Lambda::EventSourceMapping", "BatchSize", `{}`, `{"BatchSize":5}`, `{"DestinationConfig":{"OnFailure":{}}}`,
			`[{"op":"add","path":"/BatchSize","value":5},{"op":"remove","path":"/DestinationConfig"}]`},
		"an unchanged password is not set again": {"RDS::DBInstance", "DBInstanceClass", `{}`,
			`{"DBInstanceClass":"b","MasterUserPassword":"p","AllowMajorVersionUpgrade":true}`, `{}`,
			`[{"op":"add","path":"/DBInstanceClass","value":"b"},{"op":"add","path":"/AllowMajorVersionUpgrade","value":true}]`},
		"an edited password is sent": {"RDS::DBInstance", "MasterUserPassword", `{}`, `{"MasterUserPassword":"p"}`, `{}`,
			`[{"op":"add","path":"/MasterUserPassword","value":"p"}]`},
		"the snapshot of a restored database is not repeated": {"RDS::DBInstance", "DBInstanceClass", `{}`,
			`{"DBInstanceClass":"b","DBSnapshotIdentifier":"s"}`, `{}`, `[{"op":"add","path":"/DBInstanceClass","value":"b"}]`},
		"create-only parts of a write-only value stay out": {"Pipes::Pipe", "Description", `{}`,
			`{"Description":"a","SourceParameters":{"FilterCriteria":{},"KinesisStreamParameters":{"StartingPosition":"LATEST","BatchSize":1}}}`, `{}`,
			`[{"op":"add","path":"/Description","value":"a"},{"op":"add","path":"/SourceParameters","value":{"FilterCriteria":{}}}]`},
		"new substitutions meet the template's definition": {"StepFunctions::StateMachine", "DefinitionSubstitutions", `{}`,
			`{"DefinitionString":"${a}","DefinitionSubstitutions":{"a":"new"}}`, `{"DefinitionString":"old"}`,
			`[{"op":"add","path":"/DefinitionSubstitutions","value":{"a":"new"}},{"op":"add","path":"/DefinitionString","value":"${a}"}]`},
		"a second form of the definition goes": {"StepFunctions::StateMachine", "Definition", `{}`, `{"Definition":{"StartAt":"A"}}`,
			`{"DefinitionString":"old"}`, `[{"op":"add","path":"/Definition","value":{"StartAt":"A"}},{"op":"remove","path":"/DefinitionString"}]`},
		"the default certificate takes no SSL method": {"CloudFront::Distribution", "DistributionConfig", `{}`, `{"DistributionConfig":{"Comment":"a"}}`,
			`{"DistributionConfig":{"ViewerCertificate":{"CloudFrontDefaultCertificate":true,"SslSupportMethod":"vip"}}}`,
			`[{"op":"add","path":"/DistributionConfig/Comment","value":"a"},` +
				`{"op":"remove","path":"/DistributionConfig/ViewerCertificate/SslSupportMethod"}]`},
		"a certificate that was set outside keeps its SSL method": {"CloudFront::Distribution", "DistributionConfig", `{}`,
			`{"DistributionConfig":{"Comment":"a"}}`, `{"DistributionConfig":{"ViewerCertificate":{"AcmCertificateArn":"c","SslSupportMethod":"vip"}}}`,
			`[{"op":"add","path":"/DistributionConfig/Comment","value":"a"}]`},
		"of two names for one setting, one stays": {"Cognito::UserPool", "UserPoolTier", `{}`, `{"UserPoolTier":"PLUS"}`,
			`{"AdminCreateUserConfig":{"UnusedAccountValidityDays":3},"Policies":{"PasswordPolicy":{"TemporaryPasswordValidityDays":3}}}`,
			`[{"op":"add","path":"/UserPoolTier","value":"PLUS"},{"op":"remove","path":"/AdminCreateUserConfig/UnusedAccountValidityDays"}]`},
		"an edit of a message removes its mirror": {"Cognito::UserPool", "SmsVerificationMessage", `{}`, `{"SmsVerificationMessage":"b"}`,
			`{"VerificationMessageTemplate":{"SmsMessage":"a"}}`,
			`[{"op":"add","path":"/SmsVerificationMessage","value":"b"},{"op":"remove","path":"/VerificationMessageTemplate/SmsMessage"}]`},
		"logging that is off goes": {"CloudFront::Distribution", "DistributionConfig", `{}`, `{"DistributionConfig":{"Comment":"a"}}`,
			`{"DistributionConfig":{"Logging":{"Bucket":"","IncludeCookies":false},"OriginGroups":{"Quantity":0}}}`,
			`[{"op":"add","path":"/DistributionConfig/Comment","value":"a"},{"op":"remove","path":"/DistributionConfig/Logging"},` +
				`{"op":"remove","path":"/DistributionConfig/OriginGroups"}]`},
		"a policy goes with the body's": {"ApiGateway::RestApi", "Body", `{"Body":{"x-amazon-apigateway-policy":{"Id":"a"}}}`,
			`{"Body":{"swagger":"2.0"}}`, `{"Policy":{"Id":"a"}}`,
			`[{"op":"add","path":"/Body","value":{"swagger":"2.0"}},{"op":"remove","path":"/Policy"}]`},
		"a new Kubernetes version drops the old release": {"EKS::Nodegroup", "Version", `{}`, `{"Version":"1.34"}`,
			`{"ReleaseVersion":"1.33.0","LaunchTemplate":{"Id":"a","Name":"b"}}`,
			`[{"op":"add","path":"/Version","value":"1.34"},{"op":"remove","path":"/ReleaseVersion"}]`},
		"the options of Performance Insights go with it": {"RDS::DBCluster", "PerformanceInsightsEnabled", `{}`,
			`{"PerformanceInsightsEnabled":false}`, `{"PerformanceInsightsRetentionPeriod":7}`,
			`[{"op":"add","path":"/PerformanceInsightsEnabled","value":false},{"op":"remove","path":"/PerformanceInsightsRetentionPeriod"}]`},
		"without a template, the form that loses nothing stays": {"ElasticLoadBalancingV2::LoadBalancer", "Tags", `{}`,
			`{"Tags":[{"Key":"a","Value":"b"}]}`, `{"Subnets":["s"],"SubnetMappings":[{"SubnetId":"s","AllocationId":"e"}]}`,
			`[{"op":"add","path":"/Tags","value":[{"Key":"a","Value":"b"}]},{"op":"remove","path":"/Subnets"}]`},
		"a rule's parameters are texts": {"Config::ConfigRule", "InputParameters", `{}`, `{"InputParameters":{"days":90,"strict":true}}`, `{}`,
			`[{"op":"add","path":"/InputParameters","value":{"days":"90","strict":"true"}}]`},
		"an empty text that breaks the pattern goes": {"WAFv2::IPSet", "Addresses", `{}`, `{"Addresses":["10.0.0.0/8"]}`, `{"Description":""}`,
			`[{"op":"add","path":"/Addresses","value":["10.0.0.0/8"]},{"op":"remove","path":"/Description"}]`},
		"an empty text that is valid stays": {"AppConfig::Application", "Name", `{}`, `{"Name":"a"}`, `{"Description":""}`,
			`[{"op":"add","path":"/Name","value":"a"}]`},
		"an invalid value in a list goes, and an empty action stays": {"WAFv2::WebACL", "Description", `{}`, `{"Description":"abc"}`,
			`{"Rules":[{"Name":"r","Action":{"Block":{}},"CaptchaConfig":{"ImmunityTimeProperty":{}}}]}`,
			`[{"op":"add","path":"/Description","value":"abc"},` +
				`{"op":"add","path":"/Rules","value":[{"Action":{"Block":{}},"CaptchaConfig":{},"Name":"r"}]}]`},
		"a removal writes the nested default": {"ECR::Repository",
			"ImageScanningConfiguration", `{"ImageScanningConfiguration":{"ScanOnPush":true}}`, `{}`,
			`{"ImageScanningConfiguration":{"ScanOnPush":true}}`, `[{"op":"add","path":"/ImageScanningConfiguration/ScanOnPush","value":false}]`},
		"a change of tags is never dropped": {"AppFlow::Flow", "Tags", `{}`, `{"Tags":[{"Key":"a","Value":"b"}]}`, `{}`,
			`[{"op":"add","path":"/Tags","value":[{"Key":"a","Value":"b"}]}]`},
	} {
		t.Run(name, func(t *testing.T) {
			parse := func(text string) value.Map {
				v, err := value.ParseJSON([]byte(text))
				if err != nil {
					t.Fatal(err)
				}
				return v.Fields()
			}
			facts, _ := registry.Lookup("AWS::" + tt.typ)
			p := &provider{schema: schemaOf(facts), facts: facts}
			b := p.build(resource.Change{Write: []string{tt.write}, Recorded: parse(tt.was), Desired: parse(tt.want),
				Observed: &resource.Observation{Params: parse(tt.read)}})
			if got, err := encode(b.steps); err != nil || string(got) != tt.patch {
				t.Errorf("got  %s, %v\nwant %s", got, err, tt.patch)
			}
		})
	}
}

func TestAnEditThatNoPatchCanCarryIsImmutable(t *testing.T) {
	s, _ := Schema("AWS::Pipes::Pipe")
	for source, want := range map[string]resource.Mode{"KinesisStreamParameters": resource.Immutable, "SqsQueueParameters": ""} {
		if got := s.Param("SourceParameters").Lookup(source).Mode; got != want {
			t.Errorf("%s is %q, want %q", source, got, want)
		}
	}
}

// A rule for a missing property would be silently ignored.
func TestRulesForUpdatesAreOfWhatThereIs(t *testing.T) {
	paths := slices.AppendSeq(slices.Clone(lastingPlaceholders), maps.Keys(repeated))
	for typ, rules := range exclusions {
		for _, rule := range rules {
			paths = append(paths, typ+"/"+rule.path)
			note := func(path string) value.Value {
				paths = append(paths, typ+"/"+path)
				return value.Value{}
			}
			rule.when(states{read: note, patched: note, deployed: note, desired: note, outputs: note})
		}
	}
	for _, path := range paths {
		names := strings.Split(path, "/")
		facts, _ := registry.Lookup(names[0])
		parent := propertyAt(&facts.Root, names[1:len(names)-1])
		isMap := parent != nil && len(parent.Fields) == 0
		if !isMap && propertyAt(&facts.Root, names[1:]) == nil {
			t.Errorf("there is no %s", path)
		}
	}
}

func TestTheValueOfAnAPIKeyIsSecret(t *testing.T) {
	facts, _ := registry.Lookup("AWS::ApiGateway::ApiKey")
	o, err := observe(schemaOf(facts), "k1", []byte(`{"Value":"generated"}`), time.Time{})
	if err != nil || !o.Output["Value"].Sensitive() {
		t.Errorf("read %+v, %v", o, err)
	}
}
