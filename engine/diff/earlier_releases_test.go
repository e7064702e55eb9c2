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
	var filled diff.Filled
	for _, text := range []string{"", "Mode=a", "Denied", "Zones=x", "Zones=y"} { // as the last release with such hashes wrote them
		filled = append(filled, keyed(1).Sum([]byte(text))[:12])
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
