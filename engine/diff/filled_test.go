package diff_test

import (
	"bytes"
	"slices"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// S29
func TestOnlyChangesAfterTheCreateAreSetOutside(t *testing.T) {
	schema := &resource.Schema{Params: []resource.Field{
		{Name: "Mode", Type: resource.TString, Loose: true},
		{Name: "Note", Type: resource.TString, Loose: true},
		{Name: "Denied", Type: resource.TString, Loose: true},
		{Name: "Password", Type: resource.TString, Loose: true, Sensitive: true},
		{Name: "Zones", Type: resource.TList, Loose: true},
		{Name: "Config", Type: resource.TObject, Loose: true,
			Fields: []resource.Field{{Name: "State", Type: resource.TString, Loose: true, ReadOnly: true}}},
	}}
	keyed := func(b byte) value.Sealer {
		s, err := value.NewSealer(bytes.Repeat([]byte{b}, 32))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	first := value.Of(map[string]any{"Mode": "a", "Zones": []any{"x", "y"}, "Password": "one"}).Fields()
	filled := diff.FilledIn(schema, nil,
		&resource.Observation{Params: first, Gaps: map[value.Path]resource.Gap{"Denied": {Kind: resource.GapDenied}}}, keyed(1))
	if len(filled) != 5 {
		t.Errorf("%d hashes, want the key, Mode, Denied and two zones", len(filled))
	}
	for name, c := range map[string]struct {
		param   string
		now     any
		sealer  value.Sealer
		outside bool
	}{
		"changed":               {"Mode", "b", keyed(1), true},
		"added":                 {"Note", "a", keyed(1), true},
		"added to a list":       {"Zones", []any{"x", "y", "z"}, keyed(1), true},
		"reordered":             {"Zones", []any{"y", "x"}, keyed(1), false},
		"unreadable at first":   {"Denied", "b", keyed(1), false},
		"secret":                {"Password", "two", keyed(1), false},
		"read-only":             {"Config", map[string]any{"State": "up"}, keyed(1), false},
		"newer than the schema": {"Config", map[string]any{"New": "b"}, keyed(1), false},
		"another key":           {"Mode", "b", keyed(2), false},
		"no key":                {"Mode", "b", value.Sealer{}, false},
	} {
		res := diff.Compare(diff.Input{Schema: schema, Filled: filled, Sealer: c.sealer,
			Observed: &resource.Observation{Params: first.With(c.param, value.Of(c.now))}})
		if got := slices.ContainsFunc(res.Fields, func(f diff.Field) bool { return f.Outside }); got != c.outside {
			t.Errorf("%s: set outside is %v", name, got)
		}
	}
}

// S26, S29
func TestAWriteDoesNotRepeatTheEntriesOfTheService(t *testing.T) {
	schema := &resource.Schema{Params: []resource.Field{{Name: "Details", Type: resource.TMap, Loose: true}}}
	sealer, err := value.NewSealer(bytes.Repeat([]byte{1}, 32))
	if err != nil {
		t.Fatal(err)
	}
	details := func(entries map[string]string) value.Map { return value.Map{"Details": value.Of(entries)} }
	first := details(map[string]string{"Metadata": "old", "Dropped": "on", "Derived": "from old", "a.b": "on", "Edited": "off"})
	filled := diff.FilledIn(schema, details(map[string]string{"Metadata": "old", "Dropped": "on"}), &resource.Observation{Params: first}, sealer)
	read := details(map[string]string{"Metadata": "old", "Dropped": "on", "Derived": "from old", "a.b": "on", "c.d": "on", "Edited": "on"})
	want := details(map[string]string{"Metadata": "new"})
	res := diff.Compare(diff.Input{Schema: schema, Desired: want, Recorded: details(map[string]string{"Metadata": "old"}), Sealer: sealer,
		Filled: filled.Except(sealer, []string{"Details"}), Observed: &resource.Observation{Params: read}, Stored: true})
	sent := diff.WithKept(want, read, res.Fields)["Details"].Fields().Keys()
	if !slices.Equal(sent, []string{"Dropped", "Edited", "Metadata", "c.d"}) {
		t.Errorf("sends %v", sent)
	}
}
