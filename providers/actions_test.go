package providers_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/access"
	"reclaim/engine/model/resource"
	"reclaim/providers"
)

// testdata/calls.md has the calls that were seen. API Gateway's actions are those of HTTP, "apigateway:GET".
func TestEveryCallThatWasSeenIsAmongTheActions(t *testing.T) {
	page, err := os.ReadFile("../testdata/calls.md")
	if err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile("(?m)^\\| `([^`]+)` \\|(.*)$").FindAllStringSubmatch(string(page), -1)
	if len(rows) == 0 {
		t.Fatal("the page has no calls")
	}
	for _, row := range rows {
		var actions []string
		for _, list := range providers.Actions(row[1]) {
			actions = append(actions, list...)
		}
		for _, call := range regexp.MustCompile(`\b[A-Z][a-z]+[A-Z]\w+`).FindAllString(row[2], -1) {
			if !strings.HasPrefix(row[1], "AWS::ApiGatewayV2::") && !slices.ContainsFunc(actions, func(a string) bool {
				return strings.HasSuffix(a, ":"+call)
			}) {
				t.Errorf("%s calls %s, which is not among its actions", row[1], call)
			}
		}
	}
}

func TestTypesWithoutAProviderNeedCloudControlToo(t *testing.T) {
	got := providers.Actions("AWS::KMS::Key")["create"]
	for _, want := range []string{"cloudformation:CreateResource", "kms:CreateKey"} {
		if !slices.Contains(got, want) {
			t.Errorf("a create needs %q, without %s", got, want)
		}
	}
	if got := providers.Actions("Std::FS::File"); len(got) > 0 {
		t.Errorf("a file needs %v", got)
	}
}

func TestCustomResourcesNeedNoCloudControl(t *testing.T) {
	for typ, want := range map[string]string{
		"Custom::Seed": "lambda:InvokeFunction", resource.WaitHandle: "s3:PutObject", resource.WaitCondition: "s3:GetObjectVersion",
	} {
		got := providers.Actions(typ)["create"]
		if !slices.Contains(got, want) || slices.Contains(got, "cloudformation:CreateResource") || !slices.IsSorted(got) {
			t.Errorf("%s needs %q; want them sorted, with %s and without Cloud Control", typ, got, want)
		}
	}
}

func TestActionsGoBeyondTheMainOperation(t *testing.T) {
	for _, c := range []struct{ typ, call, action string }{
		{"Custom::VpcRestrictDefaultSG", "create", "ec2:RevokeSecurityGroupIngress"},
		{"Custom::VpcRestrictDefaultSG", "delete", "ec2:AuthorizeSecurityGroupEgress"},
		{"Custom::LogRetention", "update", "logs:PutRetentionPolicy"},
		{"Custom::LogRetention", "read", "logs:DescribeLogGroups"},
		{"Custom::S3AutoDeleteObjects", "delete", "s3:DeleteObjectVersion"},
		{"AWS::Budgets::Budget", "create", "budgets:ModifyBudget"},
		{"AWS::Budgets::Budget", "read", "budgets:ViewBudget"},
		{"AWS::Config::ConfigurationRecorder", "create", "config:StartConfigurationRecorder"},
		{"AWS::CodeBuild::Project", "create", "iam:PassRole"},
		{"AWS::SageMaker::EndpointConfig", "create", "iam:PassRole"},
		{"AWS::ApiGatewayV2::Stage", "update", "logs:CreateLogDelivery"},
		{"AWS::ApiGatewayV2::Stage", "create", "apigateway:*"},
		{"AWS::ElasticLoadBalancingV2::LoadBalancer", "create", "iam:CreateServiceLinkedRole"},
		{"AWS::ElasticLoadBalancingV2::LoadBalancer", "create", "ec2:DescribeInternetGateways"},
		{"AWS::Lambda::Function", "update", "ecr:BatchGetImage"},
		{"AWS::AppSync::GraphQLSchema", "update", "s3:GetObject"},
		{"AWS::ApplicationAutoScaling::ScalableTarget", "read", "application-autoscaling:ListTagsForResource"}, // for a newer property
		{"AWS::ECS::Cluster", "read", "cloudformation:GetResourceRequestStatus"},
		{"AWS::EFS::MountTarget", "create", "ec2:CreateNetworkInterface"},
		{"AWS::EFS::MountTarget", "read", "ec2:DescribeNetworkInterfaceAttribute"},
		{"AWS::EFS::MountTarget", "delete", "ec2:DeleteNetworkInterface"},
		{"AWS::CloudFront::Distribution", "update", "lambda:EnableReplication*"},
		{"AWS::ECR::Repository", "read", "ecr:ListImages"},
	} {
		if got := providers.Actions(c.typ)[c.call]; !slices.Contains(got, c.action) {
			t.Errorf("%s of %s needs %q, without %s", c.call, c.typ, got, c.action)
		}
	}
}

// The registry lists what CloudFormation calls, which is not all that a native type calls.
func TestActionsIncludeThoseOfTheTable(t *testing.T) {
	if got := providers.Actions("AWS::Lambda::Function")["read"]; !slices.Contains(got, "lambda:ListTags") {
		t.Error(got)
	}
}

func TestNoTypeNeedsAnActionThatIAMDoesNotKnow(t *testing.T) {
	list, err := os.ReadFile("aws/registry/unlisted_actions.txt")
	if err != nil {
		t.Fatal(err)
	}
	unlisted := strings.Split(string(list), "\n")
	if !slices.Contains(unlisted, "s3:rest.put.object") {
		t.Error("the list lacks an action that the registry is known to have wrong")
	}
	wellFormed := regexp.MustCompile(`^[a-z0-9-]+:[a-z0-9*-]+$`) // IAM has vpc-lattice:AssociateViaAWSService-EventsAndStates.
	for _, typ := range providers.Names() {
		for call, actions := range providers.Actions(typ) {
			for _, action := range actions {
				action = strings.ToLower(action)
				planMayChange := action == "apigateway:*" && (call == "read" || call == "list")
				if slices.Contains(unlisted, action) || !wellFormed.MatchString(action) || planMayChange {
					t.Errorf("%s of %s needs %q", call, typ, action)
				}
			}
		}
	}
}

func TestUpdatesThatBypassCloudControlHaveTheirActions(t *testing.T) {
	for typ, wanted := range map[string][]string{
		"AWS::ElasticLoadBalancingV2::Listener":     {"elasticloadbalancing:ModifyListenerAttributes"},
		"AWS::ElasticLoadBalancingV2::LoadBalancer": {"elasticloadbalancing:ModifyLoadBalancerAttributes"},
		"AWS::ElasticLoadBalancingV2::TargetGroup":  {"elasticloadbalancing:ModifyTargetGroupAttributes"},
		"AWS::OpenSearchService::Domain":            {"es:UpdateDomainConfig", "es:DescribeDomain"},
	} {
		for _, action := range wanted {
			if !slices.Contains(providers.Actions(typ)["update"], action) {
				t.Errorf("an update of %s lacks %s", typ, action)
			}
		}
	}
}

// The registry lists what CloudFormation's handlers call, also for the properties that a native type refuses.
func TestNoActionIsNamedAfterARefusedProperty(t *testing.T) {
	for _, name := range []string{"Abac", "DefaultStorageClass", "MetadataTable", "s3tables:", "ScalingConfig", "CapacityProvider", "Import"} {
		usage := access.Usage{Types: []string{"AWS::S3::Bucket", "AWS::Lambda::Function", "AWS::DynamoDB::Table"}}
		for _, statement := range providers.Permissions(usage) {
			if i := slices.IndexFunc(statement.Action, func(action string) bool { return strings.Contains(action, name) }); i >= 0 {
				t.Errorf("a deploy needs %s", statement.Action[i])
			}
		}
	}
}

func TestAnExportReadsEvenTheRefusedProperties(t *testing.T) {
	statements := providers.Permissions(access.Usage{Export: true, Types: []string{"AWS::S3::Bucket"}})
	if !slices.ContainsFunc(statements, func(s access.Statement) bool { return slices.Contains(s.Action, "s3:GetBucketAbac") }) {
		t.Errorf("an export gets %v", statements)
	}
}
