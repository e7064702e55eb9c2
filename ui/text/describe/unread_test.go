package describe

import (
	"errors"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
)

func TestAFailedReadIsCountedAndNamesWhatIsDenied(t *testing.T) {
	denied := func(answer string) diff.Field {
		err := resource.Error{Kind: resource.AccessDenied, Op: "GetBucketTagging", Err: errors.New(answer)}
		return diff.Field{Verdict: diff.Blocked, Reason: "denied: " + err.Error()}
	}
	named := denied("User: ci is not authorized to perform: s3:GetBucketTagging on resource: files")
	with := func(fields ...diff.Field) plan.DriftItem {
		return plan.DriftItem{ID: "Files", State: verdict.DriftNone, Fields: fields}
	}
	for want, it := range map[string]plan.DriftItem{
		"": with(diff.Field{Verdict: diff.Unverified, Reason: "write-only"}),
		"2 properties of 1 resource (Files): s3:GetBucketTagging is denied": with(named, named),
		"1 property of 1 resource (Files): GetBucketTagging is denied":      with(denied("You are not authorized to perform this operation.")),
		"1 property of 1 resource (Files)":                                  with(diff.Field{Verdict: diff.Invalid, Reason: "not a JSON document"}),
		"all of 1 resource (Files)":                                         {ID: "Files", State: verdict.ReadFailed, Detail: "no answer"},
	} {
		if got := UnreadOfDrift(&plan.Drift{Items: []plan.DriftItem{it}}).What(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
