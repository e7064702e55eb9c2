package cloudcontrol

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// repeated says when an update carries a property that nobody edited, where the rule of isRepeatedByDefault is wrong.
var repeated = map[string]condition{
	// Each write has an effect: it deploys code, or sets a password.
	"AWS::ElastiCache::User/AuthenticationMode":                                never,
	"AWS::ElastiCache::User/Passwords":                                         never,
	"AWS::Lambda::Function/Code":                                               never,
	"AWS::OpenSearchService::Domain/AdvancedSecurityOptions/MasterUserOptions": never,
	"AWS::SecretsManager::Secret/GenerateSecretString":                         never,
	"AWS::SecretsManager::Secret/SecretString":                                 never,

	// Measured on AWS: the handler acts on each of these, and keeps it if it is left out. Some must accompany certain edits.
	"AWS::Backup::BackupVault/LockConfiguration":                                editsMoreThan("BackupVaultTags"),
	"AWS::BedrockAgentCore::ApiKeyCredentialProvider/ApiKey":                    edits("ApiKeySecretConfig", "ApiKeySecretSource"),
	"AWS::BedrockAgentCore::OAuth2CredentialProvider/Oauth2ProviderConfigInput": never,
	"AWS::DataSync::LocationAzureBlob/AzureBlobSasConfiguration":                edits("AzureBlobAuthenticationType", "CmkSecretConfig", "CustomSecretConfig"),
	"AWS::EC2::VPNConnection/VpnTunnelOptionsSpecifications":                    never,
	"AWS::ElasticBeanstalk::Environment/OptionSettings":                         edits("PlatformArn", "TemplateName"),
	"AWS::KinesisAnalyticsV2::Application/ApplicationConfiguration":             restartsFlink,
	"AWS::KinesisAnalyticsV2::Application/RunConfiguration":                     restartsFlink,
	"AWS::MemoryDB::User/AuthenticationMode":                                    edits("AccessString"),
	"AWS::Route53Resolver::FirewallDomainList/Domains":                          edits("DomainFileUrl"),
	"AWS::SES::EmailIdentity/DkimSigningAttributes":                             editsMoreThan("Tags"),
	"AWS::Synthetics::Canary/Code":                                              edits("RuntimeVersion"),

	// Measured on AWS: the handler refuses an update that repeats one of these.
	"AWS::Bedrock::Flow/DefinitionString":                        edits("DefinitionSubstitutions"),
	"AWS::EFS::FileSystem/ReplicationConfiguration":              never,
	"AWS::ElastiCache::ReplicationGroup/NumNodeGroups":           never,
	"AWS::StepFunctions::StateMachineAlias/DeploymentPreference": never,

	// A read has the text that these locations name, so the update loses nothing without them.
	"AWS::AppSync::FunctionConfiguration/CodeS3Location":                    never,
	"AWS::AppSync::FunctionConfiguration/RequestMappingTemplateS3Location":  never,
	"AWS::AppSync::FunctionConfiguration/ResponseMappingTemplateS3Location": never,
	"AWS::AppSync::Resolver/CodeS3Location":                                 never,
	"AWS::AppSync::Resolver/RequestMappingTemplateS3Location":               never,
	"AWS::AppSync::Resolver/ResponseMappingTemplateS3Location":              never,

	// Not confirmed: repeating these is reported to reboot a broker, and to make the other types reject every edit.
	"AWS::AmazonMQ::Broker/Configuration":                      never,
	"AWS::AmazonMQ::Broker/EngineVersion":                      never,
	"AWS::AmazonMQ::Broker/Users":                              never,
	"AWS::Batch::ComputeEnvironment/ReplaceComputeEnvironment": not(allOf(onFargate, keepsInfrastructure)),
	"AWS::Batch::ComputeEnvironment/UpdatePolicy":              not(onFargate),
	"AWS::CloudFront::KeyValueStore/ImportSource":              never,

	"AWS::Amplify::App/CustomHeaders":                   always, // a read has them as JSON, which an update refuses
	"AWS::GuardDuty::Detector/Features":                 always, // a read has two features that exclude each other
	"AWS::IAM::VirtualMFADevice/Users":                  always, // required, and no read has them
	"AWS::SSM::Document/Attachments":                    always, // a new version has only those that come with it
	"AWS::StepFunctions::StateMachine/DefinitionString": always, // a read has the old substitutions filled in
}

var (
	onFargate = where("ComputeResources/Type", "FARGATE", "FARGATE_SPOT")
	// keepsInfrastructure holds unless the edit would replace a Fargate environment without ReplaceComputeEnvironment: false.
	keepsInfrastructure = allOf(
		not(changed("ComputeResources/SecurityGroupIds")),
		not(changed("ComputeResources/Subnets")),
		not(changed("ComputeResources/Type")),
	)
)

// repeat adds the unedited values that the update would lose, because the read that it starts from lacks them.
func (b *patch) repeat(path string, f *resource.Field, desired, observed value.Value) {
	if !wire.Set(desired) || fixed(f) {
		return
	}
	when, listed := repeated[b.p.schema.Type+path]
	switch {
	case listed && !when(b.states()):
	case f.WriteOnly:
		if listed || isRepeatedByDefault(path, f) {
			b.sendAgain(path, f, desired)
		}
	case f.Type == resource.TObject && observed.Kind() == value.Object:
		for i := range f.Fields {
			m := &f.Fields[i]
			b.repeat(pointer(path, m.Name), m, desired.Get(m.Name), observed.Get(m.Name))
		}
	case listed, (!f.Shared || !wire.Set(observed)) && hasWriteOnly(f, desired):
		b.sendAgain(path, f, desired)
	}
}

// sendAgain writes an unedited value.
func (b *patch) sendAgain(path string, f *resource.Field, desired value.Value) {
	before := len(b.steps)
	b.addPayload(path, f, desired)
	if len(b.steps) > before {
		b.repeated = append(b.repeated, pathOfPointer(path))
	}
}

// isRepeatedByDefault reports whether an unedited write-only property is sent. A handler compares the patched model with
// a read, so to it every repeated value is a change. RDS would set the password again, and refuse the snapshot that a
// database was restored from.
func isRepeatedByDefault(path string, f *resource.Field) bool {
	topLevel := path == pointer("", f.Name)
	password := topLevel && strings.HasSuffix(f.Name, "Password")
	return f.Required || (!password && f.Mode != resource.MaybeMutable)
}

// hasWriteOnly reports whether a value contains write-only parts that an update would lose.
func hasWriteOnly(f *resource.Field, v value.Value) bool {
	if f == nil || !wire.Set(v) || fixed(f) {
		return false
	}
	for name, e := range v.Fields() {
		if hasWriteOnly(cmp.Or(f.Lookup(name), f.Elem), e) {
			return true
		}
	}
	return f.WriteOnly || slices.ContainsFunc(v.Items(), func(e value.Value) bool { return hasWriteOnly(f.Elem, e) })
}

// addPayload writes the parts of a value that a patch may carry, if there are any.
func (b *patch) addPayload(path string, f *resource.Field, v value.Value) {
	if rest := carried(f, v, false); wire.Set(rest) {
		b.add(path, typed(f, rest))
	}
}

// carried returns a value without the parts that no patch may carry: read-only ones, and create-only ones that no read shows, which would
// count as changed. hidden says that a parent is write-only. An object that had only such parts is left out too.
func carried(f *resource.Field, v value.Value, hidden bool) value.Value {
	if f == nil {
		return v
	}
	hidden = hidden || f.WriteOnly
	if f.ReadOnly || (hidden && fixed(f)) {
		return value.Value{}
	}
	if f.Type != resource.TObject || len(v.Fields()) == 0 {
		return v
	}
	rest := value.Map{}
	for name, member := range v.Fields() {
		member = carried(f.Lookup(name), member, hidden)
		if wire.Set(member) {
			rest[name] = member
		}
	}
	if len(rest) == 0 {
		return value.Value{}
	}
	return value.OfMap(rest)
}
