package session_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
)

// S14
func TestWhichRefusalsAreCertainToLast(t *testing.T) {
	const denied = "User: arn:aws:sts::111122223333:assumed-role/r/s is not authorized to perform: "
	for _, c := range []struct {
		operation, code, message string
		final                    bool
	}{
		{"CreateVpc", "VpcLimitExceeded", "", true},
		{"CreateBucket", "TooManyBuckets", "", true},
		{"CreateListener", "DuplicateListener", "", true},
		{"CreateResource", "GeneralServiceException", "The maximum number of addresses has been reached.", true},
		{"CreateResource", "InvalidRequest", "A policy called p already exists.", true},
		{"CreateResource", "ValidationException", "Model validation failed (#: extraneous key [Colour] is not permitted)", true},
		{"CreateFunction", "ValidationException", "1 validation error detected: Value at 'memorySize' failed to satisfy constraint", true},
		{"CreateQueue", "AccessDenied", denied + "sqs:createqueue on resource: q", true},
		{"CreateFunction", "InvalidParameterValueException",
			"The runtime parameter of python3.7 is no longer supported for creating or updating AWS Lambda functions.", true},
		{"CreateFunction", "InvalidParameterValueException",
			"Value node at 'runtime' failed to satisfy constraint: Member must satisfy enum value set", true},
		{"CreateFunction", "InvalidParameterValueException", "the environment variables you have provided exceeded the 4KB limit.", true},
		{"PutRolePolicy", "MalformedPolicyDocument", "Syntax errors in policy.", true},
		{"CreateRole", "MalformedPolicyDocument", "Has prohibited field Resource", true},
		{"PutBucketPolicy", "MalformedPolicy", "Policy has invalid action", true},
		{"CreateResource", "InvalidRequest", "The policy failed legacy parsing (Service: Iam, Status Code: 400)", true},
		{"CreateResource", "InvalidRequest", "Invalid State Machine Definition: 'MISSING_TRANSITION_TARGET'", true},

		{"SetQueueAttributes", "InvalidAttributeValue", "Invalid value for the parameter Policy.", false},
		{"CreateRole", "MalformedPolicyDocument", `Invalid principal in policy: "AWS":"arn:aws:iam::111122223333:role/new"`, false},
		{"PutBucketPolicy", "MalformedPolicy", "Invalid principal in policy", false},
		{"CreateResource", "InvalidRequest", "Policy contains a statement with one or more invalid principals.", false},
		{"UpdateResource", "InvalidRequest",
			"Invalid parameter at 'PolicyText' failed to satisfy constraint: 'Principal not found'", false},
		{"CreateResource", "InvalidRequest", "Some input subnets in :[subnet-1, subnet-2] are invalid.", false},
		{"CreateFunction", "InvalidParameterValueException", "The role defined for the function cannot be assumed by Lambda.", false},
		{"CreateNatGateway", "InvalidElasticIpID.NotFound", "", false},
		{"CreateResource", "AccessDenied", denied + "sqs:ReceiveMessage on resource: q", false},
		{"PutBucketPolicy", "AccessDenied", denied + "s3:PutBucketPolicy because of the block public access setting", false},
		{"PutBucketPolicy", "AccessDenied", denied + "s3:PutBucketPolicy because of a setting in S3 Block Public Access.", false},
		{"CreateFunction", "InvalidParameterValueException", "EC2 Error Code: RequestLimitExceeded. Request limit exceeded.", false},
		{"CreateGrant", "AccessDeniedException", denied + "kms:CreateGrant because no resource-based policy allows it", false},
	} {
		if got := session.Final(c.operation, c.code, c.message); got != c.final {
			t.Errorf("%s, %s, %q: final is %v", c.operation, c.code, c.message, got)
		}
	}
}

// S14
func TestWhatARefusalsWordsSuggest(t *testing.T) {
	const deployer = "arn:aws:sts::111122223333:assumed-role/deploy/ci"
	for want, messages := range map[resource.Hint][]string{
		resource.DeployerDenied: {"User: " + deployer + " is not authorized to perform: iam:PassRole on resource: r"},
		resource.MayPass: {
			"User: " + deployer + "2 is not authorized to perform: kms:Decrypt",
			"The state machine IAM Role is not authorized to access the Log Destination",
			"The provided execution role does not have permissions to call SendMessage on SQS",
			"The secret is being deleted",
			"Your request has been throttled by EC2",
		},
		"": {
			"Invalid value for the parameter Policy.",
			"Dead letter target does not exist",
			"The role with name worker cannot be found.",
			"Layer version arn:aws:lambda:eu-west-1:111122223333:layer:auth-roles:12 does not exist.",
			"Invalid AccessLogSettings format (Service: ApiGateway, Status Code: 400)",
			"Invalid storage size for engine name postgres and storage type gp2: 20",
		},
	} {
		for _, message := range messages {
			if got := session.HintOf(deployer, "InvalidRequest", message); got != want {
				t.Errorf("%q: got %q, want %q", message, got, want)
			}
		}
	}
}
