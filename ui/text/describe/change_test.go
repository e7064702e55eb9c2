package describe

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

func TestADiffAgainstTheRecordSaysSo(t *testing.T) {
	f := diff.Field{Path: "Code", Verdict: diff.Changed, Code: words.FieldChanged, Reason: "not returned", Desired: value.Of("new")}
	if why := ChangeOf(&f).Why; why != f.Reason {
		t.Errorf("without a record: %q", why)
	}
	f.Recorded = value.Of("old")
	if why := ChangeOf(&f).Why; why != words.FieldFromRecord.With().String() {
		t.Errorf("with a record: %q", why)
	}
}
