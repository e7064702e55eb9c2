package cloudcontrol

import (
	"context"
	"path"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
)

// A rolling update of 40 tasks can take half an hour, and one whose tasks keep crashing never ends. Cloud Control shows
// both as in progress, so only the service's tasks tell them apart.

var ecs = api.Service{ID: "ECS", Host: "ecs", Speaks: api.JSON("1.1", "AmazonEC2ContainerServiceV20141113")}

// crashLoop is how many failed tasks make a deployment unhealthy. It is the circuit breaker's lowest threshold.
const crashLoop = 3

// IsDeploymentHealthy implements resource.DeploymentReader. ECS lists a stopped task for at least an hour.
func (p *provider) IsDeploymentHealthy(ctx context.Context, key resource.Key, params value.Map) (bool, error) {
	revision := params.Text("TaskDefinition")
	wanted, err := p.tasksOf(ctx, key, revision, "RUNNING")
	if err != nil {
		return false, err
	}
	stopped, err := p.tasksOf(ctx, key, revision, "STOPPED")
	if err != nil {
		return false, err
	}
	runs := func(task value.Map) bool { return task.Text("lastStatus") == "RUNNING" }
	return slices.ContainsFunc(wanted, runs) && len(lists.Filter(stopped, hasCrashed)) < crashLoop, nil
}

// hasCrashed reports whether a task has stopped for a fault of its own, and not because the service was scaled in.
func hasCrashed(task value.Map) bool {
	code := task.Text("stopCode")
	return code == "EssentialContainerExited" || code == "TaskFailedToStart" || strings.Contains(task.Text("stoppedReason"), "health check")
}

// tasksOf returns a service's tasks of a task definition that have a desired status.
func (p *provider) tasksOf(ctx context.Context, service resource.Key, revision, status string) (tasks []value.Map, _ error) {
	client := api.Open(p.session, ecs)
	cluster := value.Map{"cluster": value.Of(service["Cluster"])}
	filter := cluster.With("serviceName", value.Of(path.Base(service["ServiceArn"]))).With("desiredStatus", value.Of(status))
	isOfRevision := func(task value.Map) bool { return path.Base(task.Text("taskDefinitionArn")) == path.Base(revision) }
	for {
		page, _, err := client.Call(ctx, api.Request{Operation: "ListTasks", Members: filter})
		if err != nil || len(page["taskArns"].Items()) == 0 {
			return tasks, err
		}
		found, _, err := client.Call(ctx, api.Request{Operation: "DescribeTasks", Members: cluster.With("tasks", page["taskArns"])})
		tasks = append(tasks, lists.Filter(lists.Map(found["tasks"].Items(), value.Value.Fields), isOfRevision)...)
		if err != nil || page.Text("nextToken") == "" {
			return tasks, err
		}
		filter = filter.With("nextToken", page["nextToken"])
	}
}
