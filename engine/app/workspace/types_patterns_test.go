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
		grant   plan.Grant
		pattern string
		want    words.Code
	}{
		{plan.GrantDelete, queue, ""},
		{plan.GrantDelete, "AWS::Future::*", ""},
		{plan.GrantDelete, "Api/*", ""},
		{plan.GrantDelete, "AWS::SQS::Quue", words.TypeMisspelt},
		{plan.GrantDelete, queue + "=delete-first", words.OrderOfNoReplacement},
		{plan.GrantReplace, queue + "=delete-first", ""},
		{plan.GrantReplace, queue + "=later", words.BadOrder},
	} {
		err := types.CheckPattern(c.pattern, c.grant)
		if got, _ := errors.AsType[words.Message](err); got.Code != c.want || (err == nil) != (c.want == "") {
			t.Errorf("%s %s: got %v, want the code %q", c.grant.Flag(), c.pattern, err, c.want)
		}
	}
}
