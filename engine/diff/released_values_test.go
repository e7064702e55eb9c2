package diff_test

import (
	"fmt"
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

// S24
func TestAReleasedScalarIsLeftOnlyIfTheReadHasItAndNobodyWantsIt(t *testing.T) {
	type members = map[string]any
	items := func(limits ...any) value.Map {
		var list []any
		for _, limit := range limits {
			list = append(list, members{"Limit": limit})
		}
		return value.Map{"Methods": value.Of(list)}
	}
	for name, c := range map[string]struct {
		path          value.Path
		written       value.Value
		read, desired value.Map
		want          string
	}{
		"it is at another position":  {"Methods[0].Limit", value.Of(1), items(9, 1), nil, "[Methods.Limit]"},
		"its item has a name":        {"Methods[Name=get].Limit", value.Of(1), items(1), nil, "[Methods.Limit]"},
		"the whole list was written": {"Methods", items(1)["Methods"], items(1), nil, "[Methods.Limit]"},
		"it is spelled differently":  {"Methods[0].Limit", value.Of("1.0"), items(1), nil, "[Methods.Limit]"},
		"its name needs quotes":      {`Labels["a.b"]`, value.Of("x"), value.Map{"Labels": value.Of(members{"a.b": "x"})}, nil, `[Labels["a.b"]]`},
		"its name is a number":       {"Codes.404", value.Of("x"), value.Map{"Codes": value.Of(members{"404": "x"})}, nil, "[Codes.404]"},
		"it is gone":                 {"Methods[0].Limit", value.Of(1), items(9), nil, "[]"},
		"another member has it":      {"Methods[0].Burst", value.Of(1), items(1), nil, "[]"},
		"the template wants it":      {"Methods[0].Limit", value.Of(1), items(1), items(1), "[]"},
	} {
		released := diff.Leaves{}
		released.Add(c.path, c.written)
		if got := fmt.Sprint(diff.StillShown(released.ByPath(), c.read, c.desired)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

// S32: a plan stores the set.
func TestLeavesHaveNoSecret(t *testing.T) {
	for name, secret := range map[string]value.Value{
		"a sensitive text":   value.Of("swordfish").AsSensitive(),
		"a sensitive object": value.Of(map[string]any{"Key": "swordfish"}).AsSensitive(),
		"a hash":             value.HashOf("0a1b2c3d"),
	} {
		leaves := diff.Leaves{}
		leaves.Add("Password", secret)
		if stored := leaves.ByPath(); stored != nil {
			t.Errorf("%s: got %v", name, stored)
		}
	}
}
