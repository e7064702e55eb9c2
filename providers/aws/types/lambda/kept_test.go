package lambda_test

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/native"
)

func withVariables(variables map[string]any) value.Map {
	return value.Map{"Environment": value.Of(map[string]any{"Variables": variables})}
}

// S98
func TestWhatAFunctionKeepsForItsOldCode(t *testing.T) {
	join := native.Types["AWS::Lambda::Function"].Schema().Keeping.Join
	secret := value.Of("hunter22").AsSensitive()
	for name, c := range map[string]struct {
		recorded, live, template value.Map
		want                     string
	}{
		"a variable":                {live: withVariables(map[string]any{"OLD": "x"}), want: "[OLD]"},
		"a start-up hook":           {live: withVariables(map[string]any{"NODE_OPTIONS": "--require x"}), want: "[]"},
		"a variable with a secret":  {recorded: withVariables(map[string]any{"OLD": secret}), live: withVariables(map[string]any{"OLD": "hunter22"}), want: "[OLD (hidden)]"},
		"one that was set by hand":  {recorded: withVariables(map[string]any{"OLD": "x"}), live: withVariables(map[string]any{"OLD": "y"}), want: "[OLD (hidden)]"},
		"memory that was raised":    {recorded: value.Map{"MemorySize": value.Of(256)}, live: value.Map{"MemorySize": value.Of(512)}, want: "[MemorySize]"},
		"memory that is not known":  {live: value.Map{"MemorySize": value.Of(512)}, template: value.Map{"MemorySize": value.Wait("Size")}, want: "[]"},
		"variables that are not":    {live: withVariables(map[string]any{"OLD": "x"}), template: value.Map{"Environment": value.Wait("Config")}, want: "[]"},
		"nor is their map":          {live: withVariables(map[string]any{"OLD": "x"}), template: value.Map{"Environment": value.Of(map[string]any{"Variables": value.Wait("Config")})}, want: "[]"},
		"variables that do not fit": {live: withVariables(map[string]any{"OLD": strings.Repeat("x", 3000)}), template: withVariables(map[string]any{"NEW": strings.Repeat("x", 3000)}), want: "[]"},
	} {
		if c.recorded == nil {
			c.recorded = c.live
		}
		change := resource.Change{Desired: c.template, Recorded: c.recorded, Observed: &resource.Observation{Params: c.live}, Write: []string{"Code"}}
		kept := join(resource.Edit{Change: change, Template: c.template})
		got := lists.Map(kept.Keys(), func(path string) string {
			short := strings.TrimPrefix(path, "Environment.Variables.")
			if kept[path].Sensitive() {
				return short + " (hidden)"
			}
			return short
		})
		if fmt.Sprint(got) != c.want {
			t.Errorf("%s: got %v, want %s", name, got, c.want)
		}
	}
}
