package managedprops

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

const deploymentGroup = "AWS::CodeDeploy::DeploymentGroup"

// codeDeployRule hands over the actions of a listener rule that forwards to one of a deployment group's paired target
// groups. CodeDeploy rewrites such a rule as it does the listener's default action.
var codeDeployRule = resource.ManagedProperties{
	Through: deploymentGroup,
	To:      "blue/green deployments",
	Paths: func(rule, group value.Map) []value.Path {
		var targets []value.Value
		for _, action := range rule["Actions"].Items() {
			targets = append(targets, action)
			targets = append(targets, action.Get("ForwardConfig").Get("TargetGroups").Items()...)
		}
		isPaired := func(target value.Value) bool { return hasGroup(pairedGroups(group), target.Get("TargetGroupArn")) }
		return pathsIf(slices.ContainsFunc(targets, isPaired), "Actions")
	},
}

// registeredTargets are the ways in which a service registers targets in a target group.
var registeredTargets = []resource.ManagedProperties{
	targetsOf("AWS::ECS::Service", "ECS", func(service value.Map, arn value.Value) bool {
		return slices.ContainsFunc(service["LoadBalancers"].Items(), func(balancer value.Value) bool {
			alternate := balancer.Get("AdvancedConfiguration").Get("AlternateTargetGroupArn")
			return arn.Equal(balancer.Get("TargetGroupArn")) || arn.Equal(alternate)
		})
	}),
	targetsOf(deploymentGroup, "CodeDeploy", func(group value.Map, arn value.Value) bool {
		return hasGroup(pairedGroups(group), arn) || hasGroup(group["LoadBalancerInfo"].Get("TargetGroupInfoList").Items(), arn)
	}),
	targetsOf("AWS::AutoScaling::AutoScalingGroup", "auto scaling", func(group value.Map, arn value.Value) bool {
		isSource := func(source value.Value) bool { return arn.Equal(source.Get("Identifier")) }
		return slices.ContainsFunc(group["TargetGroupARNs"].Items(), arn.Equal) || slices.ContainsFunc(group["TrafficSources"].Items(), isSource)
	}),
}

// targetsOf hands over the undeclared targets of a target group that a resource of another type uses.
func targetsOf(through, to string, uses func(user value.Map, arn value.Value) bool) resource.ManagedProperties {
	paths := func(own, user value.Map) []value.Path {
		arn := own["TargetGroupArn"]
		isUndeclared := len(own["Targets"].Items()) == 0
		return pathsIf(isUndeclared && arn.IsSet() && uses(user, arn), "Targets")
	}
	return resource.ManagedProperties{Through: through, To: to, Paths: paths}
}

// pairedGroups returns the TargetGroupInfo of each target group between which a deployment group moves the traffic.
func pairedGroups(group value.Map) (infos []value.Value) {
	for _, pair := range group["LoadBalancerInfo"].Get("TargetGroupPairInfoList").Items() {
		infos = append(infos, pair.Get("TargetGroups").Items()...)
	}
	return infos
}

// hasGroup reports whether a list of CodeDeploy's TargetGroupInfo has the name in a target group's ARN.
func hasGroup(infos []value.Value, arn value.Value) bool {
	return slices.ContainsFunc(infos, func(info value.Value) bool {
		return strings.Contains(arn.Reveal(), ":targetgroup/"+info.Fields().Text("Name")+"/")
	})
}
