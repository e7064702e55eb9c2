package cloudcontrol

import (
	"testing"
	"time"
)

// S20
func TestOnlyADrawnIdentifierIsAUniqueID(t *testing.T) {
	const in = ":eu-west-1:111122223333:"
	for _, tt := range []struct {
		typ, identifier, read string
		unique                bool
	}{
		{"EC2::VPC", "vpc-0123456789abcdef0", `{"Tags":[{"Key":"Name","Value":"vpc-0123456789abcdef0"}]}`, true},
		{"EC2::SecurityGroup", "sg-0123456789", `{"SecurityGroupIngress":[{"SourceSecurityGroupId":"sg-0123456789"}]}`, true},
		{"ApiGateway::Resource", "a1b2c3d4e5|fqzrkw", `{"PathPart":"kw"}`, true},
		{"ApiGateway::Deployment", "154753|a1b2c3d4e5", `{}`, true},
		{"SecretsManager::Secret", "arn:aws:secretsmanager" + in + "secret:orders-Ab12Cd", `{"Name":"orders"}`, true},
		{"ElasticLoadBalancingV2::TargetGroup", "arn:aws:elasticloadbalancing" + in + "targetgroup/orders/0123456789abcdef", `{"Name":"orders"}`, true},
		{"ECS::TaskDefinition", "arn:aws:ecs" + in + "task-definition/orders:7", `{"Family":"orders"}`, true},

		{"StepFunctions::StateMachine", "arn:aws:states" + in + "stateMachine:orders", `{"StateMachineName":"orders"}`, false},
		{"StepFunctions::StateMachineVersion", "arn:aws:states" + in + "stateMachine:orders:1", `{}`, false},
		{"SageMaker::ModelPackageGroup", "arn:aws:sagemaker" + in + "model-package-group/orders", `{"ModelPackageGroupName":"Orders"}`, false},
		{"ECS::Service", "arn:aws:ecs" + in + "service/shop/orders|shop", `{"ServiceName":"orders"}`, false},
		{"IAM::OIDCProvider", "arn:aws:iam::111122223333:oidc-provider/example.com", `{"Url":"https://example.com"}`, false},
		{"SES::Template", "welcome", `{"Template":{"TemplateName":"welcome"}}`, false},
		{"EC2::Route", "rtb-0123456789|0.0.0.0/0", `{"DestinationCidrBlock":"0.0.0.0/0"}`, false},
		{"ECR::ReplicationConfiguration", "111122223333", `{}`, false},
	} {
		s, _ := Schema("AWS::" + tt.typ)
		o, err := observe(s, tt.identifier, []byte(tt.read), time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		if got := !o.Identity.IsZero(); got != tt.unique {
			t.Errorf("%s is unique: %t, want %t", tt.identifier, got, tt.unique)
		}
	}
}
