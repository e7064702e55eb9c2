package exposed

import (
	"regexp"
	"strings"
	"time"

	"reclaim/engine/model/exposure"
)

// permissions has the rules besides ordinary policy documents, which Rules finds by itself.
var permissions = map[string][]exposure.Rule{
	// Sources: EC2's reference of CreateVpcEndpoint, and "Default key policy" in the guide of KMS.
	"AWS::EC2::VPCEndpoint": {exposure.Policy{Path: "PolicyDocument", Filters: true}},
	"AWS::KMS::Key":         {exposure.Policy{Path: "KeyPolicy", AccountMay: "kms:*"}},

	"AWS::IAM::Role":                {managed("ManagedPolicyArns"), boundary},
	"AWS::IAM::User":                {managed("ManagedPolicyArns"), boundary, exposure.Attached{Noun: "member of", Path: "Groups"}},
	"AWS::IAM::Group":               {managed("ManagedPolicyArns")},
	"AWS::IAM::UserToGroupAddition": {exposure.Attached{Noun: "member of", Path: "GroupName", Holders: []string{"Users"}}},
	"AWS::RolesAnywhere::Profile":   {managed("ManagedPolicyArns")},
	"AWS::EKS::AccessEntry": {
		exposure.Attached{
			Noun:    "access policy",
			Path:    "AccessPolicies.PolicyArn",
			Holders: []string{"PrincipalArn"},
			Broad:   broadPolicy,
		},
		exposure.Attached{Noun: "member of", Path: "KubernetesGroups", Holders: []string{"PrincipalArn"}},
	},
	"AWS::SSO::PermissionSet": {managed("ManagedPolicies"), managed("CustomerManagedPolicyReferences.Name"), boundary},
	"AWS::SSO::Assignment":    {exposure.Grant{Holder: "TargetId", Action: "PermissionSetArn", Principal: "PrincipalId"}},
	"AWS::SSO::InstanceAccessControlAttributeConfiguration": {exposure.Attached{
		Noun: "access attribute",
		Path: "AccessControlAttributes",
	}},

	"AWS::Lambda::Permission": {exposure.Grant{
		Holder:     "FunctionName",
		Action:     "Action",
		Principal:  "Principal",
		Conditions: []string{"SourceArn", "SourceAccount", "PrincipalOrgID", "EventSourceToken", "FunctionUrlAuthType", "InvokedViaFunctionUrl"},
	}},
	"AWS::Lambda::LayerVersionPermission": {
		exposure.Grant{
			Holder:     "LayerVersionArn",
			Action:     "Action",
			Principal:  "Principal",
			Conditions: []string{"OrganizationId"},
		},
	},
	"AWS::Events::EventBusPolicy": {
		exposure.Grant{Holder: "EventBusName", Action: "Action", Principal: "Principal", Conditions: []string{"Condition"}},
		exposure.Policy{Path: "Statement", Holders: []string{"EventBusName"}},
	},
	"AWS::ACMPCA::Permission": {
		exposure.Grant{
			Holder:     "CertificateAuthorityArn",
			Action:     "Actions",
			Principal:  "Principal",
			Conditions: []string{"SourceAccount"},
		},
	},
	"AWS::EC2::NetworkInterfacePermission": {exposure.Grant{
		Holder:    "NetworkInterfaceId",
		Action:    "Permission",
		Principal: "AwsAccountId",
	}},
	"AWS::QBusiness::Permission": {
		exposure.Grant{
			Holder:     "ApplicationId",
			Action:     "Actions",
			Principal:  "Principal",
			Conditions: []string{"Conditions"},
		},
	},
	"AWS::Signer::ProfilePermission": {exposure.Grant{Holder: "ProfileName", Action: "Action", Principal: "Principal"}},
	"AWS::RAM::ResourceShare":        {exposure.Attached{Noun: "shared with", Path: "Principals"}},
	"AWS::DLM::LifecyclePolicy": {exposure.Attached{
		Noun: "snapshots shared with",
		Path: "PolicyDetails.Schedules.ShareRules.TargetAccounts",
	}},
}

// broadPolicy matches the policies of AWS that allow all actions of at least one service.
var broadPolicy = regexp.MustCompile(`/(AdministratorAccess|PowerUserAccess|\w*FullAccess\w*|\w*AdminPolicy)$`)

func managed(path string) exposure.Attached {
	return exposure.Attached{Noun: "managed policy", Path: path, Broad: broadPolicy}
}

var boundary = exposure.Switch{
	Area: exposure.Permissions,
	Name: "permissions boundary",
	Path: "PermissionsBoundary",
	Open: unset,
}

// policyHolders names the properties that say what a policy is attached to. Other types have their policy for themselves.
var policyHolders = map[string][]string{
	"AWS::APS::ResourcePolicy":               {"WorkspaceArn"},
	"AWS::Bedrock::KnowledgeBasePolicy":      {"KnowledgeBaseId"},
	"AWS::Bedrock::ResourcePolicy":           {"ResourceArn"},
	"AWS::CloudTrail::ResourcePolicy":        {"ResourceArn"},
	"AWS::EventSchemas::RegistryPolicy":      {"RegistryName"},
	"AWS::IAM::GroupPolicy":                  {"GroupName"},
	"AWS::IAM::ManagedPolicy":                {"Roles", "Users", "Groups"},
	"AWS::IAM::Policy":                       {"Roles", "Users", "Groups"},
	"AWS::IAM::RolePolicy":                   {"RoleName"},
	"AWS::IAM::UserPolicy":                   {"UserName"},
	"AWS::Kinesis::ResourcePolicy":           {"ResourceArn"},
	"AWS::Lex::ResourcePolicy":               {"ResourceArn"},
	"AWS::MSK::ClusterPolicy":                {"ClusterArn"},
	"AWS::MediaPackageV2::ChannelPolicy":     {"ChannelName"},
	"AWS::MediaTailor::ChannelPolicy":        {"ChannelName"},
	"AWS::S3::BucketPolicy":                  {"Bucket"},
	"AWS::S3::MultiRegionAccessPointPolicy":  {"MrapName"},
	"AWS::S3Express::BucketPolicy":           {"Bucket"},
	"AWS::S3ObjectLambda::AccessPointPolicy": {"ObjectLambdaAccessPoint"},
	"AWS::S3Outposts::BucketPolicy":          {"Bucket"},
	"AWS::S3Tables::TableBucketPolicy":       {"TableBucketARN"},
	"AWS::S3Tables::TablePolicy":             {"TableARN"},
	"AWS::SNS::TopicInlinePolicy":            {"TopicArn"},
	"AWS::SNS::TopicPolicy":                  {"Topics"},
	"AWS::SQS::QueueInlinePolicy":            {"Queue"},
	"AWS::SQS::QueuePolicy":                  {"Queues"},
	"AWS::SSM::ResourcePolicy":               {"ResourceArn"},
	"AWS::SecretsManager::ResourcePolicy":    {"SecretId"},
	"AWS::VpcLattice::AuthPolicy":            {"ResourceIdentifier"},
	"AWS::VpcLattice::ResourcePolicy":        {"ResourceArn"},
}

// PermissionDelay returns how long a change to an object of a type gets to take effect everywhere. IAM's policies and
// those of resources are eventually consistent, and AWS publishes no bound, so this is an estimate.
func PermissionDelay(typ string) time.Duration {
	grants := strings.HasSuffix(typ, "Permission") || typ == "AWS::Events::EventBusPolicy" || policyHolders[typ] != nil
	if grants || strings.Contains(typ, "::IAM::") {
		return 15 * time.Second
	}
	return 0
}
