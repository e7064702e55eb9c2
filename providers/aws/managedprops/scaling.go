package managedprops

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

const autoScaling = "auto scaling"

// warmThroughput is what a table or index is ready to serve. DynamoDB raises it with the capacity.
const warmThroughput = "WarmThroughput"

// byTarget is a handover through a scalable target of one dimension. RegisterScalableTarget lists the dimensions, and the form of
// ResourceId for each.
func byTarget(dimension string, paths func(own value.Map, resourceID string) []value.Path) resource.ManagedProperties {
	return resource.ManagedProperties{
		Through: "AWS::ApplicationAutoScaling::ScalableTarget",
		To:      autoScaling,
		Paths: func(own, target value.Map) []value.Path {
			if target.Text("ScalableDimension") != dimension {
				return nil
			}
			return paths(own, target.Text("ResourceId"))
		},
	}
}

// scaled hands over paths to a target whose ResourceId ends in the object's name. That is the param or output called name.
func scaled(dimension, name string, paths ...value.Path) resource.ManagedProperties {
	return byTarget(dimension, func(own value.Map, resourceID string) []value.Path {
		return pathsIf(names(resourceID, own.Text(name)), paths...)
	})
}

// scaledIndex hands over one index's capacity, to a target for table/TABLE/index/INDEX.
func scaledIndex(units string) resource.ManagedProperties {
	return byTarget("dynamodb:index:"+units, func(own value.Map, resourceID string) []value.Path {
		index, ours := strings.CutPrefix(resourceID, "table/"+own.Text("TableName")+"/index/")
		at := value.Path("GlobalSecondaryIndexes").Item("IndexName", index)
		return pathsIf(ours, at.Child("ProvisionedThroughput").Child(units), at.Child(warmThroughput))
	})
}

// scaledConcurrency hands over an alias's or version's concurrency, to a target for function:NAME:QUALIFIER. Its ARN ends so too.
func scaledConcurrency(arn string) resource.ManagedProperties {
	return byTarget("lambda:function:ProvisionedConcurrency", func(own value.Map, resourceID string) []value.Path {
		return pathsIf(strings.HasSuffix(own.Text(arn), ":"+resourceID), "ProvisionedConcurrencyConfig")
	})
}

// scheduledLimits hands over the limits of a scalable target that one of its own ScalableTargetActions sets.
var scheduledLimits = resource.ManagedProperties{
	To: "its scheduled actions",
	Paths: func(own, _ value.Map) []value.Path {
		var paths []value.Path
		for _, limit := range []string{"MinCapacity", "MaxCapacity"} {
			sets := func(action value.Value) bool { return action.Get("ScalableTargetAction").Get(limit).IsSet() }
			if slices.ContainsFunc(own["ScheduledActions"].Items(), sets) {
				paths = append(paths, value.Path(limit))
			}
		}
		return paths
	},
}

const groupName = "AutoScalingGroupName"

// groupPolicy hands over the size of an Auto Scaling group (PutScalingPolicy).
var groupPolicy = resource.ManagedProperties{
	Through: "AWS::AutoScaling::ScalingPolicy",
	To:      autoScaling,
	Paths: func(own, policy value.Map) []value.Path {
		return pathsIf(names(policy.Text(groupName), own.Text(groupName)), "DesiredCapacity")
	},
}

// groupSchedule hands over the limits that PutScheduledUpdateGroupAction sets, and the size, which follows them.
var groupSchedule = resource.ManagedProperties{
	Through: "AWS::AutoScaling::ScheduledAction",
	To:      "a scheduled action",
	Paths: func(own, action value.Map) []value.Path {
		if !names(action.Text(groupName), own.Text(groupName)) {
			return nil
		}
		return slices.Concat([]value.Path{"DesiredCapacity"},
			pathsIf(action["MinSize"].IsSet(), "MinSize"),
			pathsIf(action["MaxSize"].IsSet(), "MaxSize"))
	},
}

// groupCapacityProvider hands the size to ECS. CreateCapacityProvider takes the group's name or ARN.
var groupCapacityProvider = resource.ManagedProperties{
	Through: "AWS::ECS::CapacityProvider",
	To:      autoScaling,
	Paths: func(own, provider value.Map) []value.Path {
		group := provider["AutoScalingGroupProvider"].Fields()
		scaling := group["ManagedScaling"]
		on := scaling.IsSet() && scaling.Fields().Text("Status") != "DISABLED"
		return pathsIf(on && names(group.Text("AutoScalingGroupArn"), own.Text(groupName)), "DesiredCapacity")
	},
}
