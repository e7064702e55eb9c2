package session_test

import (
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
)

// unusedEndpoint is only a name, because the tests replace the network.
const unusedEndpoint = "http://127.0.0.1:9"

var createGroup = api.Request{Operation: "CreateLogGroup", Members: value.Map{"logGroupName": value.Of("a")}, Once: true}

// S10
func TestACreateIsRetriedOnlyUntilItGetsAConnection(t *testing.T) {
	const gap = 10 * time.Second
	reset := awssim.Fault{Kind: awssim.ExecutedUnanswered}
	unavailable := awssim.Fault{Kind: awssim.ErrorAfterExecute, Status: http.StatusServiceUnavailable}
	for name, c := range map[string]struct {
		gap         time.Duration
		fault       awssim.Fault
		maxAttempts string

		wantReceived int
		wantError    resource.Kind
	}{
		"a short gap":               {gap: gap, wantReceived: 1},
		"a long gap":                {gap: time.Minute, wantError: resource.Rejected},
		"a reset":                   {fault: reset, wantReceived: 1, wantError: resource.Uncertain},
		"a 503":                     {fault: unavailable, wantReceived: 1, wantError: resource.Uncertain},
		"a gap, then a reset":       {gap: gap, fault: reset, wantReceived: 1, wantError: resource.Uncertain},
		"a gap, then a 503":         {gap: gap, fault: unavailable, wantReceived: 1, wantError: resource.Uncertain},
		"a throttle":                {fault: awssim.Fault{Kind: awssim.Throttled}, wantReceived: 1, wantError: resource.Throttled},
		"AWS_MAX_ATTEMPTS, a gap":   {maxAttempts: "2", gap: gap, wantError: resource.Rejected},
		"AWS_MAX_ATTEMPTS, a reset": {maxAttempts: "5", fault: reset, wantReceived: 1, wantError: resource.Uncertain},
	} {
		t.Run(name, func(t *testing.T) {
			env(t, map[string]string{"AWS_ENDPOINT_URL": unusedEndpoint, "AWS_MAX_ATTEMPTS": c.maxAttempts})
			synctest.Test(t, func(t *testing.T) {
				cloud := newCloud(t)
				cloud.AddFault(awssim.Fault{Operation: "GetCallerIdentity", Kind: awssim.Disconnected, Delay: c.gap})
				c.fault.Operation = createGroup.Operation
				cloud.AddFault(c.fault)
				s := openVerified(t, cloud)
				earlier := len(cloud.Log())
				_, _, err := api.Open(s, logsService).Call(t.Context(), createGroup)
				received := len(cloud.Log()) - earlier
				if received != c.wantReceived || session.Typed(err).Kind != c.wantError {
					t.Errorf("the cloud received %d creates, and the call returned %v", received, err)
				}
			})
		})
	}
}

// flakyDNS finds no host until a time, and then passes requests to the cloud.
type flakyDNS struct {
	cloud *awssim.Server
	until time.Time
}

func (d *flakyDNS) RoundTrip(r *http.Request) (*http.Response, error) {
	if time.Now().Before(d.until) {
		return nil, &net.OpError{Op: "dial", Err: &net.DNSError{Err: "no such host", Name: r.URL.Hostname(), IsNotFound: true}}
	}
	return d.cloud.RoundTrip(r)
}

func TestNoSuchHostIsAnOutageOnlyForAHostThatHasResponded(t *testing.T) {
	for endpoint, hasResponded := range map[string]bool{unusedEndpoint: true, "http://localhost:9": false} {
		env(t, map[string]string{"AWS_ENDPOINT_URL": unusedEndpoint, "AWS_ENDPOINT_URL_CLOUDWATCH_LOGS": endpoint})
		for _, request := range []api.Request{createGroup, {Operation: "DescribeLogGroups"}} {
			synctest.Test(t, func(t *testing.T) {
				dns := &flakyDNS{cloud: newCloud(t)}
				s := openVerified(t, dns)
				began := time.Now()
				dns.until = began.Add(20 * time.Second)
				_, _, err := api.Open(s, logsService).Call(t.Context(), request)
				wasRetried := time.Since(began) > 0
				if wasRetried != hasResponded || (err == nil) != hasResponded {
					t.Errorf("%s at %s returned %v after %s", request.Operation, endpoint, err, time.Since(began))
				}
			})
		}
	}
}

func newCloud(t *testing.T) *awssim.Server {
	t.Helper()
	cloud, err := awssim.New(awssim.Config{})
	if err != nil {
		t.Fatal(err)
	}
	return cloud
}

func openVerified(t *testing.T, network http.RoundTripper) *session.Session {
	t.Helper()
	s := open(t, session.Config{Transport: network})
	if _, err := s.Verify(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s
}
