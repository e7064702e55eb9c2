// Package guards says which keys of CreationPolicy and UpdatePolicy fit a type, and what they ask for.
//
// The source is CloudFormation's user guide on the two attributes.
package guards

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Of returns the guards of a type.
func Of(typ string) resource.Guards { return guards[typ] }

var guards = map[string]resource.Guards{
	"AWS::AutoScaling::AutoScalingGroup": {
		Update: map[string]func(value.Value) resource.UpdateGuard{
			"AutoScalingRollingUpdate":   rollInstances,
			"AutoScalingInstanceRefresh": rollInstances,
			"AutoScalingReplacingUpdate": replaceGroup,
			"AutoScalingScheduledAction": keepSizes,
		},
		SignalOptions: []string{"AutoScalingCreationPolicy"},
		BootsFrom:     []string{"AWS::EC2::LaunchTemplate", "AWS::AutoScaling::LaunchConfiguration"},
	},
	"AWS::Lambda::Alias": {
		Update: map[string]func(value.Value) resource.UpdateGuard{"CodeDeployLambdaAliasUpdate": shiftAlias},
	},
}

// launchParams are the params of a group that its running instances do not follow. The first four are the conditional create-only
// properties of its schema. That all three rollouts have the same triggers is not confirmed.
var launchParams = []string{"LaunchTemplate", "LaunchConfigurationName", "VPCZoneIdentifier", "MixedInstancesPolicy", "PlacementGroup"}

func rollInstances(setting value.Value) resource.UpdateGuard {
	return resource.UpdateGuard{Rollout: resource.RollMachines, Triggers: launchParams, Signals: mayBeOn(setting, "WaitOnResourceSignals")}
}

func replaceGroup(setting value.Value) resource.UpdateGuard {
	if !mayBeOn(setting, "WillReplace") {
		return resource.UpdateGuard{}
	}
	return resource.UpdateGuard{Rollout: resource.SwapMachines, Triggers: launchParams}
}

func keepSizes(setting value.Value) resource.UpdateGuard {
	if !mayBeOn(setting, "IgnoreUnmodifiedGroupSizeProperties") {
		return resource.UpdateGuard{}
	}
	return resource.UpdateGuard{HandsOver: []value.Path{"MinSize", "MaxSize", "DesiredCapacity"}}
}

// shiftAlias leaves all to the alias's follower, since what can be carried out depends on its versions.
func shiftAlias(value.Value) resource.UpdateGuard { return resource.UpdateGuard{} }

// mayBeOn reports whether a switch is on. A value that is not known yet counts as on, which is the careful side.
func mayBeOn(setting value.Value, name string) bool {
	on := setting.Get(name)
	return setting.Kind() == value.Unknown || (on.IsSet() && !on.IsFalse())
}
