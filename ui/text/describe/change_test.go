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

func TestTheRowOfANewLifecycleRuleSaysWhatItDoes(t *testing.T) {
	rule := value.OfMap(value.Map{"ExpirationInDays": value.Of(30), "Prefix": value.Of("tmp/")})
	f := diff.Field{Path: "LifecycleConfiguration", Verdict: diff.Differs, Desired: value.OfMap(value.Map{"Rules": value.ListOf(rule)})}
	if got, want := ChangeOf(&f).Row, "+ lifecycle (expiration in days 30, prefix tmp/)"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
