package updatepolicy

import (
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Group is the type of an Auto Scaling group.
const Group = "AWS::AutoScaling::AutoScalingGroup"

// The keys of a group's UpdatePolicy that bring an edit to its instances.
const (
	RollingUpdate   = "AutoScalingRollingUpdate"
	InstanceRefresh = "AutoScalingInstanceRefresh"
	replacingUpdate = "AutoScalingReplacingUpdate"
)

// LaunchParams are the params of a group that its running instances do not follow. The first four are the conditional create-only
// properties of its schema. That all three rollouts have the same triggers is not confirmed.
var LaunchParams = []string{"LaunchTemplate", "LaunchConfigurationName", "VPCZoneIdentifier", "MixedInstancesPolicy", "PlacementGroup"}

var ofGroup = resource.UpdatePolicySupport{
	Update: map[string]func(value.Value) resource.UpdateGuard{
		RollingUpdate:                rollInstances,
		InstanceRefresh:              rollInstances,
		replacingUpdate:              replaceGroup,
		"AutoScalingScheduledAction": keepSizes,
	},
	SignalOptions: []string{"AutoScalingCreationPolicy"},
	BootsFrom:     []string{"AWS::EC2::LaunchTemplate", "AWS::AutoScaling::LaunchConfiguration"},
}

// WillReplace reports whether an UpdatePolicy asks for a new group. That wins over its other rollouts.
func WillReplace(update value.Map) bool { return mayBeOn(update[replacingUpdate], "WillReplace") }

// WaitsOnSignals reports whether an UpdatePolicy asks each new instance for a signal.
func WaitsOnSignals(update value.Map) bool { return rollInstances(update[RollingUpdate]).Signals }

func rollInstances(setting value.Value) resource.UpdateGuard {
	return resource.UpdateGuard{Rollout: resource.RollMachines, Triggers: LaunchParams, Signals: mayBeOn(setting, "WaitOnResourceSignals")}
}

func replaceGroup(setting value.Value) resource.UpdateGuard {
	if !mayBeOn(setting, "WillReplace") {
		return resource.UpdateGuard{}
	}
	return resource.UpdateGuard{Rollout: resource.SwapMachines, Triggers: LaunchParams}
}

func keepSizes(setting value.Value) resource.UpdateGuard {
	if !mayBeOn(setting, "IgnoreUnmodifiedGroupSizeProperties") {
		return resource.UpdateGuard{}
	}
	return resource.UpdateGuard{HandsOver: []value.Path{"MinSize", "MaxSize", "DesiredCapacity"}}
}

// mayBeOn reports whether a switch is on. A value that is not known yet counts as on, which is the careful side.
func mayBeOn(setting value.Value, name string) bool {
	on := setting.Get(name)
	isOff := on.IsNil() || strings.EqualFold(on.Reveal(), "false")
	return setting.Kind() == value.Unknown || !isOff
}
