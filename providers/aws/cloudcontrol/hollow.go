package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
)

// For most types, the Cloud Control of AWS Emulator only keeps what it is sent. It reports SUCCESS for a new ECR
// repository that ECR never gets, and does not find a key that KMS has. ministack does the same. Such a Cloud Control
// is "hollow", and shows that by not knowing the event bus that every account has.

// IsHollow reports whether an emulator's Cloud Control is cut off from the other services. It makes no call to AWS
// itself, or to the simulated cloud. A failed read proves nothing.
func IsHollow(ctx context.Context, s *session.Session) bool {
	schema, isKnown := Schema("AWS::Events::EventBus")
	if !isKnown || !s.HasOtherCloudControl() {
		return false
	}
	_, err := Provider(s, schema).Read(ctx, resource.Key{"Name": "default"})
	return session.Gone(err)
}
