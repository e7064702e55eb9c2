package refresh

import (
	"context"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
)

// pollHealth judges a new group by its instances. Until its grace period has passed, AWS calls even a broken instance healthy.
// No read says when an instance went into service, so that period counts from the start of the wait, which follows the create.
func (f *follower) pollHealth(ctx context.Context, j resource.Job) (resource.Progress, error) {
	waited := time.Since(j.SentAt) // Taken before the read, since what that shows must be from after the grace period.
	g, err := f.readGroup(ctx, j.Key[nameParam])
	if err != nil {
		return resource.Progress{}, err
	}
	timeout := time.Duration(number(j.Request["Timeout"], 0)) * time.Second
	if g == nil { // Reads may lag behind the create.
		missing := resource.Progress{State: resource.JobRunning, Detail: words.GroupMissing.With(j.Key[nameParam]).String()}
		if waited > crash.Scale(timeout) {
			missing.State = resource.JobFailed
		}
		return missing, nil
	}
	have, all := g.healthyUnits, g.desired
	if count, counted := j.Request["Count"].Int(); counted {
		have, all = g.healthy, count
	}
	need := percentOf(all, number(j.Request["Percent"], 100))
	grace := time.Duration(g.grace) * time.Second
	count := words.GroupHealthy.With(have, need)
	switch {
	case need > 0 && waited < crash.Scale(grace):
		return resource.Progress{State: resource.JobRunning, Detail: words.GroupInGrace.With(count, g.grace).String()}, nil
	case have >= need:
		return resource.Progress{State: resource.JobSucceeded, Detail: count.String()}, nil
	case waited > crash.Scale(timeout+grace):
		return resource.Progress{State: resource.JobFailed, Detail: words.GroupUnhealthy.With(count, words.Span(timeout+grace)).String()}, nil
	}
	return resource.Progress{State: resource.JobRunning, Detail: count.String()}, nil
}
