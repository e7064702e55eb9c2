package decide

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S27, S30: a blocked field is not recorded as written. A field that cannot be unset stays recorded, for as long as the object has it.
func TestOnlyWhatWasWrittenIsRecorded(t *testing.T) {
	old := value.Of("old")
	s := recorded(named)
	s.Desired = value.Map{"Size": value.Of(4), "Note": value.Of("new")}
	s.Record.Params = value.Map{"Size": value.Of(3), "Note": old, "Kept": old, "Unread": old, "Ended": old}
	got := s.Deployed([]diff.Field{
		{Path: "Size.Deep", Verdict: diff.Blocked},
		{Path: "Note", Verdict: diff.Differs},
		{Path: "Kept", Verdict: diff.Unverified, By: diff.ByConfig, Observed: old},
		{Path: "Unread", Verdict: diff.Unverified, By: diff.ByConfig},
		{Path: "Filled", Verdict: diff.Unverified, By: diff.ByCloud, Observed: value.Of("in")},
		{Path: "Ended", Verdict: diff.Unverified, By: diff.ByConfig, Observed: old},
	}, &resource.Observation{Params: value.Map{"Kept": old}})
	if want := (value.Map{"Size": value.Of(3), "Note": value.Of("new"), "Kept": old}); !value.Equal(value.OfMap(got), value.OfMap(want)) {
		t.Errorf("got %v, want %v", got, want)
	}
}
