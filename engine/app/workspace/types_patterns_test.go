package workspace

import (
	"errors"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

func TestAPatternIsRefusedOnlyIfItCanNeverFit(t *testing.T) {
	const queue = "AWS::SQS::Queue"
	types := Types{
		Lookup:  func(typ string) (*resource.Schema, bool) { return nil, typ == queue },
		Names:   func() []string { return []string{queue} },
		Refused: func(string) string { return "" },
	}
	for _, c := range []struct {
		approval plan.Approval
		pattern  string
		want     words.Code
	}{
		{plan.ApprovalDelete, queue, ""},
		{plan.ApprovalDelete, "AWS::Future::*", ""},
		{plan.ApprovalDelete, "Api/*", ""},
		{plan.ApprovalDelete, "AWS::SQS::Quue", words.TypeMisspelt},
		{plan.ApprovalDelete, queue + "=delete-first", words.OrderOfNoReplacement},
		{plan.ApprovalReplace, queue + "=delete-first", ""},
		{plan.ApprovalReplace, queue + "=later", words.BadOrder},
	} {
		err := types.CheckPattern(c.pattern, c.approval)
		if got, _ := errors.AsType[words.Message](err); got.Code != c.want || (err == nil) != (c.want == "") {
			t.Errorf("%s %s: got %v, want the code %q", c.approval.Flag(), c.pattern, err, c.want)
		}
	}
}
