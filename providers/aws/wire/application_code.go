package wire

import (
	"errors"
	"fmt"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// applicationBuckets starts the names of the buckets to which the Serverless Application Repository copies code.
const applicationBuckets = "awsserverlessrepo-changesets-"

// ExplainApplicationCode adds advice to err if Lambda could not read an application's code. code is a function's Code
// or a layer's Content. Lambda has no error code for this case, but its messages name the operation of S3.
func ExplainApplicationCode(err error, code value.Value) error {
	bucket := code.Fields().Text("S3Bucket")
	refusal, isTyped := errors.AsType[*resource.Error](err)
	if !isTyped || !strings.HasPrefix(bucket, applicationBuckets) || !strings.Contains(refusal.Answer(), "GetObject") {
		return err
	}
	explained := *refusal
	explained.Err = fmt.Errorf("%w. Lambda responded: %w", words.ApplicationCodeUnreadable.With(bucket), refusal.Err)
	return &explained
}
