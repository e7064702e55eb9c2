package catalog_test

import (
	"testing"

	"reclaim/providers/aws/native"
)

func TestTheRefOfAPolicyOnSeveralTargetsIsATextAndNotTheirList(t *testing.T) {
	for _, typ := range []string{"AWS::SQS::QueuePolicy", "AWS::SNS::TopicPolicy"} {
		s := native.Types[typ].Schema()
		if s.Ref != "Id" || !s.HasOutput("Id") || s.Alias("Id") != nil {
			t.Errorf("%s: Ref gives %s, and the outputs are %v", typ, s.Ref, s.Outputs)
		}
	}
}
