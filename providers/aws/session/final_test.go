package session_test

import (
	"testing"

	"reclaim/providers/aws/session"
)

// S14
func TestWhichRefusalsNoNewDependencyExplains(t *testing.T) {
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

		{"SetQueueAttributes", "InvalidAttributeValue", "Invalid value for the parameter Policy.", false},
		{"CreateNatGateway", "InvalidElasticIpID.NotFound", "", false},
		{"CreateResource", "AccessDenied", denied + "sqs:ReceiveMessage on resource: q", false},
		{"PutBucketPolicy", "AccessDenied", denied + "s3:PutBucketPolicy because of the block public access setting", false},
		{"CreateGrant", "AccessDeniedException", denied + "kms:CreateGrant because no resource-based policy allows it", false},
	} {
		if got := session.Final(c.operation, c.code, c.message); got != c.final {
			t.Errorf("%s, %s, %q: final is %v", c.operation, c.code, c.message, got)
		}
	}
}
