// Package auxiliary says which objects with data only serve others: keys, log groups, and buckets that only receive logs.
// Construct libraries rename them in ordinary releases, so their successors wait for no approval, unless a key
// protects the app's data.
//
// The names of the properties are those of AWS's resource schemas.
package auxiliary

import (
	"slices"

	"reclaim/engine/model/resource"
)

var (
	keys = []string{"AWS::KMS::Key", "AWS::KMS::ReplicaKey"}
	logs = []string{"AWS::Logs::LogGroup", "AWS::Logs::LogStream"}
)

// logsTo has the properties in which a type names the bucket for its logs.
var logsTo = map[string][]string{
	"AWS::CloudFront::Distribution":             {"DistributionConfig.Logging"},
	"AWS::CloudTrail::Trail":                    {"S3BucketName"},
	"AWS::CodeBuild::Project":                   {"LogsConfig"},
	"AWS::Config::DeliveryChannel":              {"S3BucketName"},
	"AWS::EC2::FlowLog":                         {"LogDestination"},
	"AWS::ElasticLoadBalancing::LoadBalancer":   {"AccessLoggingPolicy"},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {"LoadBalancerAttributes"},
	"AWS::Logs::DeliveryDestination":            {"DestinationResourceArn"},
	"AWS::Redshift::Cluster":                    {"LoggingProperties"},
	"AWS::S3::Bucket":                           {"LoggingConfiguration"},
	"AWS::WAFv2::LoggingConfiguration":          {"LogDestinationConfigs"},
}

// reencrypts has the types whose data AWS encrypts again with a new key. S3, for example, leaves each object as it is.
var reencrypts = []string{"AWS::DynamoDB::GlobalTable", "AWS::DynamoDB::Table"}

// passesToCode has the property through which a type can hand a key to the app's code.
var passesToCode = map[string]string{
	"AWS::ECS::TaskDefinition": "ContainerDefinitions",
	"AWS::Lambda::Function":    "Environment",
	"AWS::SSM::Parameter":      "Value",
}

// partOf has the types whose IDs are built into the apps that use some data, each with the type of that data.
var partOf = map[string]string{"AWS::Cognito::UserPoolClient": "AWS::Cognito::UserPool"}

// Describe marks the schema of such an object, of one that writes logs or uses a key, or of a part of some data.
func Describe(s *resource.Schema) {
	s.EncryptsData = slices.Contains(keys, s.Type)
	s.Auxiliary = s.EncryptsData || slices.Contains(logs, s.Type)
	s.Reencrypts = slices.Contains(reencrypts, s.Type)
	s.PassesToCode = passesToCode[s.Type]
	s.LogsTo = logsTo[s.Type]
	s.PartOf = partOf[s.Type]
}
