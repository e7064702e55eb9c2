package cloudcontrol

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// quirk corrects or completes the registry's schema of a type.
type quirk struct {
	ref      string                                             // the param or output that Ref gives, where it is not the whole identifier
	refOf    func(params, output value.Map) (value.Value, bool) // where it is neither
	identity resource.Class                                     // what a second create does
	space    resource.NameSpace
	counted  bool   // the identifier ends in a number that the service never gives again
	uniqueID string // the attribute that tells an object from a later one with the same name
	// undeletable is set where the delete handler cannot work with the identifier alone, and the object goes with its parent.
	undeletable bool

	nameKey string // the key param that can be generated although it is not called a name
	nameIn  string // the path of a nested property that names the object too
	given   bool   // the name has to be given
	longest int    // of a name
	lower   bool   // names are in lower case
	under   bool   // names have "_" and no "-"
	fold    bool   // the service compares names without case

	texts      string           // an object param whose members must be sent as texts, although the schema allows any JSON
	appendOnly string           // a list param whose items can only be added
	overlaid   string           // a shared list whose items the handler takes only with all the members that a read shows
	attributes []string         // extra attributes for GetAtt
	fields     map[string]field // by path, without "*"
	anywhere   map[string]field // by name, for a property that the type has in many places

	// seeds and generator are resource.Schema.Seeds and Generator.
	seeds     []string
	generator string
	// anyCase sets resource.Field.AnyCase throughout the type.
	anyCase bool
	// deriveKey is resource.Schema.DeriveKey.
	deriveKey func(params value.Map) value.Map
	// check is resource.Schema.Check.
	check func(params value.Map) []resource.Problem
	// stages splits a change that the handler takes only in steps. It returns nil if one patch will do.
	stages func(resource.Change) []stage
	// serial is resource.Schema.Serial.
	serial resource.Serial
	// refuses says why the service cannot make a change, or returns nil.
	refuses func(resource.Change) error
}

// field corrects or completes one property.
type field struct {
	equal  resource.Equivalence
	shared bool   // others add members: the service itself, or resources of other types
	adds   string // a word that the service puts into the text
	// fills names the items that the service adds to the list.
	fills []string
	// empty is the service's default. An update sends it explicitly, because a removal succeeds without effect.
	empty     any
	secret    bool // although its name does not say so
	stays     bool // cannot be unset
	needsItem bool // an update refuses the empty list that a read has
	replaces  bool // the handler accepts an edit, and ignores it
}

// apply puts the corrections into a field.
func (q field) apply(f *resource.Field) {
	if q.equal != "" {
		f.Equal = q.equal
	}
	f.Shared = f.Shared || q.shared
	f.Adds = q.adds
	f.Fills = q.fills
	f.Stays = q.stays
	f.Sensitive = f.Sensitive || q.secret
	if q.needsItem {
		f.Min = new(int64(1))
	}
	if q.replaces {
		f.Mode = resource.Immutable
	}
	if q.empty != nil {
		f.Default = value.Of(q.empty)
	}
}

var (
	shared    = field{shared: true}
	needsItem = field{needsItem: true}
)

// processorParameters are those of a Firehose processor. A Lambda processor gets defaults for the ones that it lacks.
var processorParameters = field{fills: []string{"BufferIntervalInSeconds", "BufferSizeInMBs", "NumberOfRetries", "RoleArn"}}

// standardAttributes are those that Cognito adds to the Schema of every user pool. It adds identities for federated sign-in.
var standardAttributes = strings.Fields(`address birthdate email email_verified family_name gender given_name identities locale
	middle_name name nickname phone_number phone_number_verified picture preferred_username profile sub updated_at website zoneinfo`)

// memberOf has the types whose objects another type can list too.
var memberOf = map[string]*resource.Member{
	"AWS::EC2::SecurityGroupEgress":  groupRule("SecurityGroupEgress", "DestinationSecurityGroupId", "DestinationPrefixListId"),
	"AWS::EC2::SecurityGroupIngress": groupRule("SecurityGroupIngress", "SourceSecurityGroupId", "SourceSecurityGroupName", "SourcePrefixListId"),
	"AWS::IAM::GroupPolicy":          {Type: "AWS::IAM::Group", Param: "Policies", Owner: "GroupName", By: []string{"PolicyName"}},
	"AWS::IAM::UserPolicy":           {Type: "AWS::IAM::User", Param: "Policies", Owner: "UserName", By: []string{"PolicyName"}},
	"AWS::SNS::Subscription": {
		Type:  "AWS::SNS::Topic",
		Param: "Subscription",
		Owner: "TopicArn",
		By:    []string{"Protocol", "Endpoint"},
	},
}

// groupRule describes a rule as a member of its security group's list. peer names the properties that differ by direction.
func groupRule(list string, peer ...string) *resource.Member {
	return &resource.Member{
		Type:  "AWS::EC2::SecurityGroup",
		Param: list,
		Owner: "GroupId",
		By:    append(peer, "IpProtocol", "FromPort", "ToPort", "CidrIp", "CidrIpv6"),
	}
}

// accountWide lists services whose names are unique across the regions of an account.
var accountWide = []string{"Billing", "Budgets", "CE", "CUR", "Chatbot", "CloudFront", "GlobalAccelerator", "IAM", "NetworkManager",
	"Organizations", "Route53",
	"Route53RecoveryControl", "Route53RecoveryReadiness", "SSO", "Shield"}

// parameterGroups lists the types whose Parameters include static parameters, which a database applies when it reboots.
var parameterGroups = []string{
	"AWS::DocDB::DBClusterParameterGroup",
	"AWS::Neptune::DBClusterParameterGroup",
	"AWS::Neptune::DBParameterGroup",
	"AWS::RDS::DBClusterParameterGroup",
	"AWS::RDS::DBParameterGroup",
	"AWS::Redshift::ClusterParameterGroup",
}

// spaceOf says where the key of a type is unique.
func spaceOf(name string, q quirk) resource.NameSpace {
	switch {
	case q.space != "":
		return q.space
	case slices.Contains(accountWide, strings.Split(name, "::")[1]):
		return resource.PerAccount
	}
	return resource.PerRegion
}

var quirks = map[string]quirk{
	"AWS::ApiGateway::ApiKey":            {fields: map[string]field{"Value": {secret: true}}},
	"AWS::ApiGateway::Authorizer":        {ref: "AuthorizerId"},
	"AWS::ApiGateway::Deployment":        {ref: "DeploymentId", serial: resource.Serial{Of: "AWS::ApiGateway::RestApi", By: []string{"RestApiId"}}},
	"AWS::ApiGateway::DocumentationPart": {ref: "DocumentationPartId"},
	"AWS::ApiGateway::DomainName":        {given: true},
	"AWS::ApiGateway::Model":             {ref: "Name"},
	"AWS::ApiGateway::RequestValidator":  {ref: "RequestValidatorId"},
	"AWS::ApiGateway::Resource":          {ref: "ResourceId"},
	"AWS::ApiGateway::RestApi": {fields: map[string]field{
		"ApiKeySourceType":          {empty: "HEADER"},
		"DisableExecuteApiEndpoint": {empty: false},
	}},
	"AWS::ApiGateway::Stage":                     {ref: "StageName"},
	"AWS::ApiGatewayV2::ApiMapping":              {ref: "ApiMappingId"},
	"AWS::ApiGatewayV2::Authorizer":              {ref: "AuthorizerId"},
	"AWS::ApiGatewayV2::Deployment":              {ref: "DeploymentId"},
	"AWS::ApiGatewayV2::Integration":             {ref: "IntegrationId"},
	"AWS::ApiGatewayV2::IntegrationResponse":     {ref: "IntegrationResponseId"},
	"AWS::ApiGatewayV2::Model":                   {ref: "ModelId"},
	"AWS::ApiGatewayV2::Route":                   {ref: "RouteId"},
	"AWS::ApiGatewayV2::RouteResponse":           {ref: "RouteResponseId"},
	"AWS::ApiGatewayV2::Stage":                   {ref: "StageName"},
	"AWS::AppConfig::ConfigurationProfile":       {ref: "ConfigurationProfileId"},
	"AWS::AppConfig::Deployment":                 {ref: "DeploymentNumber"},
	"AWS::AppConfig::Environment":                {ref: "EnvironmentId"},
	"AWS::AppConfig::HostedConfigurationVersion": {ref: "VersionNumber"},
	"AWS::AppSync::GraphQLApi":                   {ref: "Arn"},
	"AWS::ApplicationAutoScaling::ScalingPolicy": {ref: "Arn", deriveKey: withScalableDimension},
	"AWS::Athena::PreparedStatement":             {ref: "StatementName"},
	"AWS::AutoScaling::AutoScalingGroup": {fields: map[string]field{
		"TargetGroupARNs":   shared,
		"LoadBalancerNames": shared,
	}},
	"AWS::AutoScaling::LifecycleHook":   {ref: "LifecycleHookName"},
	"AWS::AutoScaling::ScheduledAction": {ref: "ScheduledActionName"},
	"AWS::Backup::BackupSelection":      {ref: "SelectionId"},
	"AWS::Batch::JobDefinition":         {identity: resource.Upsert, ref: "JobDefinitionArn"}, // a second one is a revision
	"AWS::Cassandra::Keyspace":          {under: true, longest: 48},
	"AWS::Cassandra::Table":             {under: true, longest: 48},
	"AWS::CodeDeploy::DeploymentGroup":  {ref: "DeploymentGroupName"},
	"AWS::CodePipeline::Pipeline": {anywhere: map[string]field{ // the filters of a trigger
		"Events": needsItem, "Excludes": needsItem, "Includes": needsItem, "PullRequest": needsItem, "Push": needsItem,
	}},
	"AWS::CodePipeline::Webhook": {ref: "Name"},
	"AWS::Cognito::UserPool": {appendOnly: "Schema", fields: map[string]field{
		"DeletionProtection": {empty: "INACTIVE"},
		"MfaConfiguration":   {empty: "OFF"},
		"Schema":             {shared: true, fills: standardAttributes},
		"Schema/Name":        {equal: resource.Qualified},
	}},
	"AWS::Cognito::UserPoolClient":           {ref: "ClientId"},
	"AWS::Cognito::UserPoolDomain":           {ref: "Domain"},
	"AWS::Cognito::UserPoolGroup":            {ref: "GroupName"},
	"AWS::Cognito::UserPoolIdentityProvider": {ref: "ProviderName"},
	"AWS::Cognito::UserPoolResourceServer":   {ref: "Identifier"},
	"AWS::Cognito::UserPoolUser":             {ref: "Username"},
	"AWS::Config::AggregationAuthorization":  {ref: "AggregationAuthorizationArn"},
	"AWS::Config::ConfigRule":                {texts: "InputParameters"},
	"AWS::DynamoDB::GlobalTable":             {uniqueID: "TableId", stages: indexStages, refuses: otherExpiry},
	"AWS::EC2::EIP":                          {ref: "PublicIp"},
	"AWS::EC2::FlowLog":                      {anyCase: true}, // The CDK writes fileFormat.
	"AWS::EC2::Instance": {overlaid: "BlockDeviceMappings", fields: map[string]field{
		"MetadataOptions":     {stays: true},
		"Volumes":             shared,
		"BlockDeviceMappings": shared,
		"NetworkInterfaces":   shared,
	}},
	"AWS::EC2::KeyPair": {fields: map[string]field{"PublicKeyMaterial": {equal: resource.SSHKey}}},
	"AWS::EC2::SecurityGroup": {
		refOf:  groupRef,
		fields: map[string]field{"SecurityGroupIngress": shared, "SecurityGroupEgress": shared},
	},
	"AWS::EC2::Subnet": {fields: map[string]field{
		"AssignIpv6AddressOnCreation": {empty: false},
		"EnableDns64":                 {empty: false},
		"MapPublicIpOnLaunch":         {empty: false},
	}},
	"AWS::EC2::TransitGatewayRouteTablePropagation": {refOf: propagationRef},
	"AWS::EC2::VPC":              {fields: map[string]field{"EnableDnsHostnames": {empty: false}, "EnableDnsSupport": {empty: true}}},
	"AWS::EC2::VPCCidrBlock":     {ref: "Id"},
	"AWS::ECR::PublicRepository": {lower: true},
	"AWS::ECR::Repository": {
		lower: true,
		fields: map[string]field{
			"ImageTagMutability":                    {empty: "MUTABLE"},
			"ImageScanningConfiguration/ScanOnPush": {empty: false},
		},
	},
	"AWS::ECS::Cluster":                         {fields: map[string]field{"ClusterSettings": {stays: true}, "CapacityProviders": shared}},
	"AWS::ECS::Service":                         {ref: "ServiceArn", fields: map[string]field{"Cluster": {empty: "default"}}},
	"AWS::ECS::TaskDefinition":                  {counted: true, fields: map[string]field{"TrustedExecutionConfiguration": {replaces: true}}},
	"AWS::ElastiCache::CacheCluster":            {fold: true, longest: 50},
	"AWS::ElastiCache::ParameterGroup":          {fold: true},
	"AWS::ElastiCache::ReplicationGroup":        {fold: true, nameKey: "ReplicationGroupId", longest: 40},
	"AWS::ElastiCache::SubnetGroup":             {fold: true},
	"AWS::ElastiCache::User":                    {fields: map[string]field{"AccessString": {adds: "-@all"}}},
	"AWS::ElasticBeanstalk::ApplicationVersion": {ref: "Id"},
	"AWS::ElasticBeanstalk::ConfigurationTemplate": {
		ref:    "TemplateName",
		fields: map[string]field{"OptionSettings": shared},
	},
	"AWS::ElasticBeanstalk::Environment":       {longest: 40, fields: map[string]field{"OptionSettings": shared}},
	"AWS::ElasticLoadBalancing::LoadBalancer":  {longest: 32, fields: map[string]field{"Instances": shared}},
	"AWS::ElasticLoadBalancingV2::Listener":    {fields: map[string]field{"Certificates": shared}},
	"AWS::ElasticLoadBalancingV2::TargetGroup": {fields: map[string]field{"Targets": shared}},
	"AWS::Events::EventBusPolicy":              {given: true, fields: map[string]field{"EventBusName": {empty: "default"}}},
	"AWS::Glue::Database":                      {lower: true, nameIn: "DatabaseInput/Name"},
	"AWS::GuardDuty::Filter":                   {ref: "Name"},
	"AWS::GuardDuty::IPSet":                    {ref: "Id"},
	"AWS::GuardDuty::Master":                   {ref: "MasterId"},
	"AWS::GuardDuty::Member":                   {ref: "MemberId"},
	"AWS::GuardDuty::PublishingDestination":    {ref: "Id"},
	"AWS::GuardDuty::ThreatIntelSet":           {ref: "Id"},
	"AWS::IAM::Group":                          {fields: map[string]field{"Policies": shared, "ManagedPolicyArns": shared}},
	"AWS::IAM::ManagedPolicy":                  {fields: map[string]field{"Roles": shared, "Users": shared, "Groups": shared}},
	"AWS::IAM::Role":                           {fields: map[string]field{"Policies": shared, "ManagedPolicyArns": shared}},
	"AWS::IAM::User":                           {fields: map[string]field{"Policies": shared, "ManagedPolicyArns": shared, "Groups": shared}},
	"AWS::IoT::TopicRule":                      {under: true},
	"AWS::KMS::Key":                            {fields: map[string]field{"RotationPeriodInDays": {empty: 365}}},
	"AWS::Kinesis::Stream":                     {fields: map[string]field{"RetentionPeriodHours": {empty: 24}}},
	"AWS::KinesisFirehose::DeliveryStream":     {anywhere: map[string]field{"Parameters": processorParameters}},
	"AWS::Lambda::Alias":                       {fields: map[string]field{"Description": {empty: ""}}},
	"AWS::Lambda::LayerVersion":                {counted: true},
	"AWS::Lambda::Permission":                  {ref: "Id"},
	"AWS::Lambda::Url":                         {fields: map[string]field{"InvokeMode": {empty: "BUFFERED"}}},
	"AWS::Lambda::Version":                     {counted: true},
	"AWS::Logs::LogStream":                     {ref: "LogStreamName"},
	"AWS::Logs::MetricFilter":                  {ref: "FilterName"},
	"AWS::Logs::SubscriptionFilter":            {ref: "FilterName"},
	"AWS::MemoryDB::User":                      {fields: map[string]field{"AccessString": {adds: "-@all"}}},
	"AWS::Neptune::DBCluster": {
		fold:    true,
		nameKey: "DBClusterIdentifier",
		fields:  map[string]field{"AssociatedRoles": shared},
	},
	"AWS::Neptune::DBClusterParameterGroup": {fold: true},
	"AWS::Neptune::DBInstance":              {fold: true, nameKey: "DBInstanceIdentifier"},
	"AWS::Neptune::DBParameterGroup":        {fold: true},
	"AWS::Neptune::DBSubnetGroup":           {fold: true},
	"AWS::Neptune::GlobalCluster":           {fold: true, nameKey: "GlobalClusterIdentifier"},
	"AWS::OpenSearchService::Domain":        {lower: true, longest: 28},
	"AWS::RDS::DBCluster": {
		fold:    true,
		nameKey: "DBClusterIdentifier",
		fields:  map[string]field{"AssociatedRoles": shared},
	},
	"AWS::RDS::DBClusterParameterGroup": {fold: true},
	"AWS::RDS::DBInstance": {
		fold:    true,
		nameKey: "DBInstanceIdentifier",
		fields: map[string]field{
			"AutoMinorVersionUpgrade": {empty: true},
			"BackupRetentionPeriod":   {empty: 1},
			"DeletionProtection":      {empty: false},
			"MonitoringInterval":      {empty: 0},
			"MultiAZ":                 {empty: false},
			"AssociatedRoles":         shared,
		},
	},
	"AWS::RDS::DBParameterGroup":                 {fold: true},
	"AWS::RDS::DBProxyTargetGroup":               {undeletable: true},
	"AWS::RDS::DBShardGroup":                     {fold: true, nameKey: "DBShardGroupIdentifier"},
	"AWS::RDS::DBSubnetGroup":                    {fold: true},
	"AWS::RDS::GlobalCluster":                    {fold: true, nameKey: "GlobalClusterIdentifier"},
	"AWS::RDS::OptionGroup":                      {fold: true},
	"AWS::Redshift::Cluster":                     {fold: true, nameKey: "ClusterIdentifier"},
	"AWS::Redshift::ClusterParameterGroup":       {fold: true},
	"AWS::Redshift::ClusterSubnetGroup":          {fold: true},
	"AWS::ResourceGroups::Group":                 {check: checkGroupQuery},
	"AWS::Route53::HostedZone":                   {fields: map[string]field{"VPCs": shared}},
	"AWS::Route53RecoveryReadiness::ResourceSet": {under: true},
	"AWS::S3::Bucket":                            {space: resource.Global, lower: true},
	"AWS::S3::MultiRegionAccessPoint":            {space: resource.PerAccount},
	"AWS::S3Express::DirectoryBucket":            {given: true},
	"AWS::S3Tables::Namespace":                   {ref: "Namespace"},
	"AWS::S3Tables::Table":                       {ref: "TableName"},
	"AWS::SNS::Subscription":                     {fields: map[string]field{"FilterPolicyScope": {empty: "MessageAttributes"}}},
	"AWS::SNS::Topic":                            {fields: map[string]field{"Subscription": shared}},
	"AWS::SSM::MaintenanceWindowTarget":          {ref: "WindowTargetId"},
	"AWS::SSM::MaintenanceWindowTask":            {ref: "WindowTaskId"},
	"AWS::SSM::Parameter":                        {identity: resource.Named, attributes: []string{"Type", "Value"}}, // its put does not overwrite
	"AWS::SageMaker::Device":                     {ref: "DeviceFleetName"},
	"AWS::SecretsManager::Secret": {
		seeds:     []string{"GenerateSecretString", "SecretString"},
		generator: "GenerateSecretString",
	},
	"AWS::StepFunctions::StateMachine": {fields: map[string]field{
		"LoggingConfiguration/Level":   {empty: "OFF"},
		"TracingConfiguration/Enabled": {empty: false},
	}},
	"AWS::Transfer::User": {ref: "UserName"},

	// The CDK does not translate members such as singleHeader's name, and these handlers accept them (aws/aws-cdk#27993).
	"AWS::WAFv2::RuleGroup": {anyCase: true},
	"AWS::WAFv2::WebACL":    {anyCase: true},
}
