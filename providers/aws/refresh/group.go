package refresh

import (
	"context"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// group is what DescribeAutoScalingGroups shows. Times are in seconds.
type group struct {
	desired     int64
	grace       int64
	warmUp      int64     // what a refresh takes if it names none
	maintenance value.Map // nil without a policy
	suspended   []string

	launchTemplates []value.Map

	// healthy counts the instances that are in service and healthy. healthyUnits adds up their weights, as the desired capacity does.
	healthy, healthyUnits int64
}

// readGroup returns nil if there is no such group.
func (f *follower) readGroup(ctx context.Context, name string) (*group, error) {
	const operation = "DescribeAutoScalingGroups"
	answer, _, err := f.client.Call(ctx, api.Request{
		Operation: operation,
		Members:   value.Map{"AutoScalingGroupNames": value.ListOf(value.Of(name))},
	})
	found := api.Items(answer["AutoScalingGroups"])
	if err != nil || len(found) == 0 {
		return nil, err
	}
	shown := found[0].Fields()
	desired, ok := shown["DesiredCapacity"].Int()
	if !ok {
		return nil, session.Invalid(operation, "the response does not include the size of the group")
	}
	g := &group{desired: desired, grace: number(shown["HealthCheckGracePeriod"], 0), launchTemplates: launchTemplatesOf(shown)}
	g.warmUp = g.grace
	if own := number(shown["DefaultInstanceWarmup"], -1); own >= 0 { // -1 is how a setting is cleared.
		g.warmUp = own
	}
	if policy := shown["InstanceMaintenancePolicy"]; number(policy.Get("MinHealthyPercentage"), -1) >= 0 {
		g.maintenance = policy.Fields()
	}
	for _, process := range api.Items(shown["SuspendedProcesses"]) {
		g.suspended = append(g.suspended, process.Fields().Text("ProcessName"))
	}
	for _, instance := range api.Items(shown["Instances"]) {
		i := instance.Fields()
		if i.Text("LifecycleState") == "InService" && i.Text("HealthStatus") == "Healthy" {
			g.healthy++
			g.healthyUnits += number(i["WeightedCapacity"], 1)
		}
	}
	return g, nil
}
