package sandbox

import (
	"cmp"
	"fmt"

	"reclaim/providers/awssim"
)

// ordersTemplate takes the table's key, the function's memory, and the action and the resource of the policy.
const ordersTemplate = `{
  "Resources": {
    "Orders": {"Type": "AWS::DynamoDB::Table", "Properties": {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
      "AttributeDefinitions": [{"AttributeName": %[1]q, "AttributeType": "S"}],
      "KeySchema": [{"AttributeName": %[1]q, "KeyType": "HASH"}]}},
    "Jobs": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "orders-jobs", "VisibilityTimeout": 30}},
    "Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": "/orders", "RetentionInDays": 7}},
    "Role": {"Type": "AWS::IAM::Role", "Properties": {"RoleName": "orders-worker", "AssumeRolePolicyDocument": {"Version": "2012-10-17",
      "Statement": [{"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}}},
    "Policy": {"Type": "AWS::IAM::Policy", "Properties": {"PolicyName": "grants", "Roles": [{"Ref": "Role"}],
      "PolicyDocument": {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": %[3]q, "Resource": %[4]s}]}}},
    "Worker": {"Type": "AWS::Lambda::Function", "Properties": {"FunctionName": "orders-worker", "Runtime": "python3.13",
      "Handler": "index.handler", "MemorySize": %[2]d, "Role": {"Fn::GetAtt": ["Role", "Arn"]},
      "Code": {"ZipFile": "def handler(event, context): pass"}}}
  }
}
`

// Drift leaves a CloudFormation stack that somebody has changed by hand, and returns an edit of its template.
func (s *Sandbox) Drift(stack string) (edited string, err error) { return DriftStack(s.cloud, stack) }

// DriftStack is Drift in a cloud of the default account and region. The edit would fail, and opens access.
func DriftStack(cloud *awssim.Server, stack string) (edited string, err error) {
	deployed := fmt.Sprintf(ordersTemplate, "id", 128, "sqs:SendMessage", `{"Fn::GetAtt": ["Jobs", "Arn"]}`)
	return fmt.Sprintf(ordersTemplate, "pk", 256, "sqs:*", `"*"`), cmp.Or(
		cloud.BuildStack(stack, nil, deployed),
		cloud.Do(awssim.Action{Op: "SetQueueAttributes", Params: map[string]any{
			"QueueUrl":   "https://sqs.eu-west-1.amazonaws.com/123456789012/orders-jobs",
			"Attributes": map[string]any{"VisibilityTimeout": "99"},
		}}),
		cloud.Do(awssim.Action{Op: "DeleteLogGroup", Params: map[string]any{"logGroupName": "/orders"}}),
	)
}
