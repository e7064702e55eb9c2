package session

import (
	"testing"

	"github.com/aws/aws-sdk-go-v2/aws/retry"
	"github.com/aws/smithy-go"
)

func TestOnlyWhatIsThrottledIsAskedForMoreOftenThanTheSDKDoes(t *testing.T) {
	p := newRetryer("", 0)
	for code, often := range map[string]bool{"ThrottlingException": true, "TooManyRequestsException": true, "InternalServerError": false} {
		err := &smithy.GenericAPIError{Code: code}
		if _, gaveUp := p.RetryDelay(retry.DefaultMaxAttempts-1, err); gaveUp != nil {
			t.Errorf("%s: it gave up before the SDK does", code)
		}
		if _, gaveUp := p.RetryDelay(retry.DefaultMaxAttempts, err); (gaveUp == nil) != often {
			t.Errorf("%s: after the SDK's attempts: %v", code, gaveUp)
		}
	}
	if p.MaxAttempts() <= retry.DefaultMaxAttempts {
		t.Errorf("%d attempts", p.MaxAttempts())
	}
}
