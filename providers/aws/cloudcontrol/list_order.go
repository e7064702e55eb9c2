package cloudcontrol

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
)

// orderedLists has the paths of the lists whose order changes what a resource does, because the service runs the items
// in sequence or uses the first item that matches. Only in these lists is another order drift. The registry cannot
// decide that, because AWS reorders many lists that the registry calls ordered.
var orderedLists = map[string][]string{
	"AWS::Amplify::App":                  {"CustomRules"},
	"AWS::AppSync::Resolver":             {"PipelineConfig/Functions"},
	"AWS::AutoScaling::AutoScalingGroup": {"TerminationPolicies"},
	"AWS::CloudFront::Distribution": {
		"DistributionConfig/CacheBehaviors",
		"DistributionConfig/OriginGroups/Items/Members/Items",
	},
	"AWS::CodePipeline::Pipeline": {"Stages"},
	"AWS::ECS::Service":           {"PlacementStrategies"},
	"AWS::Glue::Table":            {"TableInput/PartitionKeys", "TableInput/StorageDescriptor/Columns"},
	"AWS::Logs::Transformer":      {"TransformerConfig"},
	"AWS::S3::Bucket":             {"CorsConfiguration/CorsRules", "WebsiteConfiguration/RoutingRules"},
	"AWS::SES::ReceiptRule":       {"Rule/Actions"},
	"AWS::SageMaker::Model":       {"Containers"},
}

// setName matches the names of lists that really are sets wherever the registry calls them unordered.
var setName = lazy.Regexp(`(Subnet|SecurityGroup|RouteTable|AvailabilityZone)(Id)?s$|Tags$|SecondaryIndexes$` +
	`|^(AttributeDefinitions|Replicas|SubnetMappings)$`)

// correctOrder adds what Reclaim knows about the order of the list at a path to what the registry says.
func correctOrder(f *resource.Field, typeName, path string) {
	f.Ordered = slices.Contains(orderedLists[typeName], path)
	f.Unordered = f.Unordered && !f.Ordered
	f.Set = f.Unordered && setName().MatchString(f.Name)
}
