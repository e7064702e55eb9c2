package decide

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
)

// S30: withheld fields are named, so they are not recorded as written.
func TestCallsWithABlockedFieldAreSkipped(t *testing.T) {
	change := resource.Change{Write: []string{"Label", "Note", "Shape"}, Desired: fakes.Params(), Observed: &resource.Observation{}}
	fields := []diff.Field{{Path: "Size.Deep", Verdict: diff.Blocked}, {Path: "Label", Verdict: diff.Differs}}
	calls, held, err := SyncCalls(fakes.Provider{Type: named}, change, fields)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"PutNote", "PutShape"}, callNames(calls)); d != "" {
		t.Errorf("calls (-want +got):\n%s", d)
	}
	if d := cmp.Diff([]string{"Label"}, held); d != "" {
		t.Errorf("held back (-want +got):\n%s", d)
	}
	unused := fakes.Provider{Type: named, OnSync: func(resource.Change) ([]resource.Call, error) { panic("Sync was called without changes") }}
	if calls, _, err := SyncCalls(unused, resource.Change{}, fields); err != nil || calls != nil {
		t.Errorf("without changes: calls %v, %v", calls, err)
	}
}

// S26: after an unfinished write, the members of both are ours.
func TestMembersOfAnUnfinishedWriteAreOursToo(t *testing.T) {
	got := state.JoinMembers(
		value.Map{"Tags": value.Of([]string{"a", "b"}), "Size": value.Of(1), "Old": value.Of("x"),
			"Vars": value.Of(map[string]string{"a": "1", "b": "1"})},
		value.Map{"Tags": value.Of([]string{"b", "c"}), "Size": value.Of(2), "New": value.Of("y"),
			"Vars": value.Of(map[string]string{"b": "2", "c": "2"})})
	want := value.Map{"Tags": value.Of([]string{"a", "b", "c"}), "Size": value.Of(2), "Old": value.Of("x"), "New": value.Of("y"),
		"Vars": value.Of(map[string]string{"a": "1", "b": "2", "c": "2"})}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
}
