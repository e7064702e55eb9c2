package updatepolicy

import (
	"slices"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func TestSwitchesOfAGroup(t *testing.T) {
	update := Of("AWS::AutoScaling::AutoScalingGroup").Update
	for _, c := range []struct {
		setting value.Value
		on      bool
	}{{value.Value{}, false}, {value.Of(false), false}, {value.Of("false"), false}, {value.Of("False"), false},
		{value.Of("true"), true}, {value.Wait("Other"), true}} {
		with := func(name string) value.Value { return value.OfMap(value.Map{name: c.setting}) }
		replaces := update["AutoScalingReplacingUpdate"](with("WillReplace")).Rollout == resource.SwapMachines
		signals := update["AutoScalingRollingUpdate"](with("WaitOnResourceSignals")).Signals
		sizes := update["AutoScalingScheduledAction"](with("IgnoreUnmodifiedGroupSizeProperties"))
		keepsSizes := slices.Contains(sizes.HandsOver, "MinSize")
		if got := []bool{replaces, signals, keepsSizes}; slices.Contains(got, !c.on) {
			t.Errorf("%v: replaces, signals and keeps sizes are %v", c.setting, got)
		}
		if sizes.Rollout != resource.NoRollout {
			t.Errorf("%v: keeping the sizes asks for the rollout %q", c.setting, sizes.Rollout)
		}
	}
}
