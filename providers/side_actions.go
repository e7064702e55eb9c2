package providers

import "slices"

// A sideNeed is what a service does with the caller's rights while it creates or updates an object. No handler's list names it.
type sideNeed struct {
	actions []string
	types   []string
}

// sideNeeds come from the pages on permissions in each service's guide.
var sideNeeds = []sideNeed{
	{ // The service gets a role, which the registry's list does not pass.
		actions: []string{"iam:PassRole"},
		types: []string{
			"AWS::CodeBuild::Project", "AWS::Config::ConfigurationRecorder", "AWS::DLM::LifecyclePolicy", "AWS::EMRContainers::Endpoint",
			"AWS::GameLift::Fleet", "AWS::SageMaker::EndpointConfig",
		},
	},
	{ // The first such object in an account makes the service's own role.
		actions: []string{"iam:CreateServiceLinkedRole"},
		types: []string{
			"AWS::ApiGateway::DomainName", "AWS::ApiGatewayV2::DomainName", "AWS::DocDB::DBCluster", "AWS::DocDB::DBInstance",
			"AWS::EC2::TransitGatewayVpcAttachment", "AWS::ECS::Service", "AWS::ElastiCache::ServerlessCache",
			"AWS::ElasticLoadBalancing::LoadBalancer", "AWS::ElasticLoadBalancingV2::LoadBalancer", "AWS::Elasticsearch::Domain",
			"AWS::OpenSearchService::Domain",
		},
	},
	{ // The service checks the network that the object joins.
		actions: []string{"ec2:DescribeSecurityGroups", "ec2:DescribeSubnets", "ec2:DescribeVpcs"},
		types: []string{
			"AWS::CodeBuild::Project", "AWS::ElasticLoadBalancing::LoadBalancer", "AWS::ElasticLoadBalancingV2::LoadBalancer",
			"AWS::Elasticsearch::Domain", "AWS::OpenSearchService::Domain",
		},
	},
	{ // A load balancer also looks for its way to the internet.
		actions: []string{"ec2:DescribeAccountAttributes", "ec2:DescribeAddresses", "ec2:DescribeInternetGateways"},
		types:   []string{"AWS::ElasticLoadBalancing::LoadBalancer", "AWS::ElasticLoadBalancingV2::LoadBalancer"},
	},
	{ // CloudWatch Logs delivers the object's logs.
		actions: []string{
			"logs:CreateLogDelivery", "logs:DeleteLogDelivery", "logs:DescribeLogGroups", "logs:DescribeResourcePolicies", "logs:GetLogDelivery",
			"logs:ListLogDeliveries", "logs:PutResourcePolicy", "logs:UpdateLogDelivery",
		},
		types: []string{"AWS::ApiGatewayV2::Stage"},
	},
	{ // Lambda reads a function's image.
		actions: []string{"ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"},
		types:   []string{"AWS::Lambda::Function"},
	},
	{ // A distribution checks its certificate.
		actions: []string{"acm:DescribeCertificate", "acm:ListCertificates"},
		types:   []string{"AWS::CloudFront::Distribution"},
	},
	{ // A distribution replicates its Lambda@Edge functions. CloudFront's guide requires the wildcards.
		actions: []string{
			"iam:CreateServiceLinkedRole", "lambda:DisableReplication*", "lambda:EnableReplication*", "lambda:GetFunction",
		},
		types: []string{"AWS::CloudFront::Distribution"},
	},
	{ // An edge-optimized domain name is served by a distribution of API Gateway's.
		actions: []string{"cloudfront:UpdateDistribution"},
		types:   []string{"AWS::ApiGateway::DomainName"},
	},
	{ // An endpoint's private DNS names are a hosted zone of the VPC.
		actions: []string{"route53:AssociateVPCWithHostedZone"},
		types:   []string{"AWS::EC2::VPCEndpoint"},
	},
}

// sideActions returns a type's side needs, by call.
func sideActions(typ string) map[string][]string {
	byCall := map[string][]string{}
	for _, need := range sideNeeds {
		if slices.Contains(need.types, typ) {
			byCall["create"] = append(byCall["create"], need.actions...)
			byCall["update"] = append(byCall["update"], need.actions...)
		}
	}
	return byCall
}
