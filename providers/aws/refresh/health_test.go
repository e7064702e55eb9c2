package refresh_test

import (
	"io"
	"net/http"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/refresh"
	"reclaim/providers/providertest"
)

// The simulated cloud has neither weights nor long grace periods.
func TestHealthCountsAfterTheGracePeriodAndByWeight(t *testing.T) {
	const instance = `<member><LifecycleState>InService</LifecycleState><HealthStatus>Healthy</HealthStatus><WeightedCapacity>4</WeightedCapacity></member>`
	s := providertest.Serving(t, func(w http.ResponseWriter, _ *http.Request) {
		io.WriteString(w, `<Response><DescribeAutoScalingGroupsResult><AutoScalingGroups><member><DesiredCapacity>8</DesiredCapacity>`+
			`<HealthCheckGracePeriod>600</HealthCheckGracePeriod><Instances>`+instance+instance+
			`</Instances></member></AutoScalingGroups></DescribeAutoScalingGroupsResult></Response>`)
	})
	f := &fleet{RolloutProvider: refresh.Open(s, nil), t: t}
	for _, c := range []struct {
		signal string
		waited time.Duration
		want   resource.JobState
	}{
		{`{}`, 9 * time.Minute, resource.JobRunning},
		{`{}`, 11 * time.Minute, resource.JobSucceeded},
		{`{"Count":3}`, 14 * time.Minute, resource.JobRunning},
		{`{"Count":3}`, 16 * time.Minute, resource.JobFailed},
	} {
		policy := resource.Policy{Creation: parsed(`{"ResourceSignal":` + c.signal + `}`), New: true}
		work := must(f.FollowUp(resource.Change{Key: key, Policy: policy}))
		f.is(resource.Job{FollowUp: *work, SentAt: time.Now().Add(-c.waited)}, c.want)
	}
}
