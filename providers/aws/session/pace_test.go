package session_test

import (
	"context"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/pace"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
)

const callTime = 100 * time.Millisecond

var logsService = api.Service{ID: "CloudWatch Logs", Host: "logs", Speaks: api.JSON("1.1", "Logs_20140328")}

// crowd counts the requests that are under way at a simulated cloud.
type crowd struct {
	cloud     *awssim.Server
	mu        sync.Mutex
	now, most int
}

func newCrowd(t *testing.T) *crowd {
	sim, err := awssim.New(awssim.Config{Latency: callTime})
	if err != nil {
		t.Fatal(err)
	}
	return &crowd{cloud: sim}
}

func (c *crowd) add(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now += n
	c.most = max(c.most, c.now)
}

func (c *crowd) RoundTrip(r *http.Request) (*http.Response, error) {
	c.add(1)
	defer c.add(-1)
	return c.cloud.RoundTrip(r)
}

func (c *crowd) open(t *testing.T, p *pace.Control) *session.Session {
	s, err := session.Open(t.Context(), session.Config{Region: "eu-west-1", Pace: p, Transport: c})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// listGroups makes n reads at once, and returns how long they took.
func listGroups(t *testing.T, n int, clients ...*api.Client) time.Duration {
	began := time.Now()
	var calls sync.WaitGroup
	for i := range n {
		calls.Go(func() {
			if _, _, err := clients[i%len(clients)].Call(t.Context(), api.Request{Operation: "DescribeLogGroups"}); err != nil {
				t.Error(err)
			}
		})
	}
	calls.Wait()
	return time.Since(began)
}

func TestSessionsShareOneLimitOnCalls(t *testing.T) {
	env(t, map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:9"})
	synctest.Test(t, func(t *testing.T) {
		cloud, shared := newCrowd(t), pace.New(2)
		first, second := cloud.open(t, shared), cloud.open(t, shared)
		derived := second.Derive("us-east-1", "", "")
		listGroups(t, 30, api.Open(first, logsService), api.Open(second, logsService), api.Open(derived, logsService))
		if cloud.most != 2 {
			t.Errorf("%d calls were under way at once", cloud.most)
		}
	})
}

// S40: the engine retries such a change, as one that AWS has throttled.
func TestAChangeThatGetsNoTurnIsNotSent(t *testing.T) {
	env(t, map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:9"})
	synctest.Test(t, func(t *testing.T) {
		cloud, shared := newCrowd(t), pace.New(1)
		client := api.Open(cloud.open(t, shared), logsService)
		leave, _ := shared.Enter(t.Context(), pace.Ordinary)
		defer leave()
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		defer cancel()
		_, _, err := client.Call(ctx, api.Request{Operation: "CreateLogGroup", Members: value.Map{"logGroupName": value.Of("a")}})
		if !resource.Is(err, resource.Throttled) || !resource.DefinitelyNotExecuted(err) || ctx.Err() != nil || len(cloud.cloud.Log()) > 0 {
			t.Errorf("%v, after %d requests", err, len(cloud.cloud.Log()))
		}
	})
}

func TestAThrottleSlowsOnlyItsServiceAndRegion(t *testing.T) {
	env(t, map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:9"})
	synctest.Test(t, func(t *testing.T) {
		cloud := newCrowd(t)
		s := cloud.open(t, nil)
		here, elsewhere := api.Open(s, logsService), api.Open(s.Derive("us-east-1", "", ""), logsService)
		cloud.cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Throttled})
		listGroups(t, 1, here)
		if took := listGroups(t, 20, here); took < 2*time.Second {
			t.Errorf("the throttled service got 20 calls in %s", took)
		}
		if took := listGroups(t, 20, elsewhere); took != callTime {
			t.Errorf("20 calls in another region took %s", took)
		}
	})
}

func TestACeilingAppliesOnlyWhereThereAreRateLimits(t *testing.T) {
	env(t, map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:9"})
	service := logsService
	service.Quotas = session.ReadAndChangeQuotas(pace.Ceiling{PerSecond: 1, Burst: 1}, pace.Ceiling{})
	for likeAWS, want := range map[bool]time.Duration{false: callTime, true: 4*time.Second + callTime} {
		synctest.Test(t, func(t *testing.T) {
			sim, err := awssim.New(awssim.Config{Latency: callTime, LikeAWS: likeAWS})
			if err != nil {
				t.Fatal(err)
			}
			s := open(t, session.Config{Transport: sim})
			if _, err := s.Verify(t.Context()); err != nil {
				t.Fatal(err)
			}
			if took := listGroups(t, 5, api.Open(s, service)); took != want {
				t.Errorf("five calls took %s, want %s", took, want)
			}
		})
	}
}
