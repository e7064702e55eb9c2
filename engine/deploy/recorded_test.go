package deploy

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
)

// S27, S30: blocked or withheld fields are not recorded as written. Fields that cannot be unset stay recorded.
func TestOnlyWhatWasWrittenIsRecorded(t *testing.T) {
	s := &decide.Subject{}
	s.Desired = value.Map{"Size": value.Of(4), "Label": value.Of("new"), "Note": value.Of("new"), "Extra": value.Of("new")}
	s.Record = &record.Record{Params: value.Map{"Size": value.Of(3), "Label": value.Of("old"), "Note": value.Of("old"), "Gone": value.Of("old"),
		"Kept": value.Of("old"), "Unread": value.Of("old")}}
	it := &plan.Item{Fields: []diff.Field{{Path: "Size.Deep", Verdict: diff.Blocked}, {Path: "Note", Verdict: diff.Differs},
		{Path: "Kept", Verdict: diff.Unverified, By: diff.ByConfig, Observed: value.Of("old")},
		{Path: "Unread", Verdict: diff.Unverified, By: diff.ByConfig},
		{Path: "Filled", Verdict: diff.Unverified, By: diff.ByCloud, Observed: value.Of("in")}}}
	got := (&task{shared: &shared{}}).recorded(s, it, []string{"Label", "Extra", "Gone"})
	want := value.Map{"Size": value.Of(3), "Label": value.Of("old"), "Note": value.Of("new"), "Gone": value.Of("old"), "Kept": value.Of("old")}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}
