// Package refresh does the work that follows a write to an Auto Scaling group: an instance refresh, or the wait for a new group's health.
//
// CloudFormation's rolling update is a loop of its own, which no API offers. So both kinds of update become an instance refresh, which AWS
// carries on while Reclaim is not running. policy.go reads the template, preferences.go makes the request, calls.go starts and follows it,
// and health.go stands in for signals.
package refresh

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

var service = api.Service{
	ID:     "Auto Scaling",
	Host:   "autoscaling",
	Speaks: api.Query("2011-01-01"),
	Codes: map[string]resource.Kind{
		"InstanceRefreshInProgress":     resource.Busy,
		"ActiveInstanceRefreshNotFound": resource.NotFound,
	},
	Messages: map[string]resource.Kind{"AutoScalingGroup name not found": resource.NotFound},
}

// nameParam is a group's key, and its name in every request.
const nameParam = "AutoScalingGroupName"

type follower struct{ client, ec2 *api.Client }

// Open returns the follower of groups. It reads them through Auto Scaling, since Cloud Control shows no instances.
func Open(s *session.Session, _ resource.Provider) resource.RolloutProvider {
	return &follower{client: api.Open(s, service), ec2: api.Open(s, ec2Service)}
}

// Prepare implements resource.RolloutProvider.
func (f *follower) Prepare(ctx context.Context, work resource.FollowUp) (resource.Prepared, error) {
	if work.Kind == resource.AwaitHealth {
		return resource.Prepared{}, nil
	}
	return f.prepareRefresh(ctx, work)
}

// Poll implements resource.RolloutProvider.
func (f *follower) Poll(ctx context.Context, j resource.Job) (resource.Progress, error) {
	switch {
	case j.Kind == resource.AwaitHealth:
		return f.pollHealth(ctx, j)
	case j.ID == "":
		return f.search(ctx, j)
	}
	return f.pollRefresh(ctx, j)
}
