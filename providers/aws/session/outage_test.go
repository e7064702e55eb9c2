package session_test

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	smithyhttp "github.com/aws/smithy-go/transport/http"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/pace"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
)

// An outageCase is one call that fails at every attempt.
type outageCase struct {
	fault       awssim.Fault
	isFirstCall bool
	once        bool
	maxAttempts string
	deadline    time.Duration
	cancelAfter time.Duration

	// A case sets one of these.
	wantAttempts int
	wantTime     time.Duration
}

func TestHowLongAFailingCallIsRetried(t *testing.T) {
	dropped := awssim.Fault{Kind: awssim.NotExecutedUnanswered}
	status := func(code int) awssim.Fault { return awssim.Fault{Kind: awssim.Refused, Status: code} }
	for name, c := range map[string]outageCase{
		"dropped connection":          {fault: dropped, wantTime: 30 * time.Second},
		"status 503":                  {fault: status(503), wantTime: 30 * time.Second},
		"deadline":                    {fault: dropped, deadline: 20 * time.Second, wantTime: 10 * time.Second},
		"cancelled":                   {fault: dropped, cancelAfter: 4 * time.Second, wantTime: 4 * time.Second},
		"status 500 from an emulator": {fault: status(500), wantAttempts: 3},
		"status 501":                  {fault: status(501), wantAttempts: 1},
		"first call dropped":          {fault: dropped, isFirstCall: true, wantAttempts: 3},
		"first call gets status 502":  {fault: status(502), isFirstCall: true, wantAttempts: 3},
		"not repeatable":              {fault: dropped, once: true, wantAttempts: 1},
		"AWS_MAX_ATTEMPTS":            {fault: dropped, maxAttempts: "4", wantAttempts: 4},
		"throttled":                   {fault: awssim.Fault{Kind: awssim.Throttled, Status: 503}, wantAttempts: 12},
	} {
		t.Run(name, func(t *testing.T) {
			env(t, map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:9", "AWS_MAX_ATTEMPTS": c.maxAttempts})
			synctest.Test(t, c.run)
		})
	}
}

func (c outageCase) run(t *testing.T) {
	cloud, err := awssim.New(awssim.Config{})
	if err != nil {
		t.Fatal(err)
	}
	s := open(t, session.Config{Transport: cloud})
	if !c.isFirstCall {
		_, err = s.Verify(t.Context())
		if err != nil {
			t.Fatal(err)
		}
	}
	c.fault.Operation = "DescribeLogGroups"
	c.fault.Times = -1
	cloud.AddFault(c.fault)
	ctx, cancel := context.WithTimeout(t.Context(), cmp.Or(c.deadline, time.Hour))
	defer cancel()
	if c.cancelAfter > 0 {
		time.AfterFunc(c.cancelAfter, cancel)
	}
	earlier := len(cloud.Log())
	began := time.Now()
	_, _, err = api.Open(s, logsService).Call(ctx, api.Request{Operation: c.fault.Operation, Once: c.once})
	if err == nil || resource.Interrupted(err) != (c.cancelAfter > 0) {
		t.Errorf("unexpected result: %v", err)
	}
	if got := len(cloud.Log()) - earlier; c.wantAttempts > 0 && got != c.wantAttempts {
		t.Errorf("%d attempts, want %d", got, c.wantAttempts)
	}
	if got := time.Since(began); c.wantTime > 0 && got != c.wantTime {
		t.Errorf("the call took %s, want %s", got, c.wantTime)
	}
}

// The simulated cloud is a custom endpoint, so this test asks the retryer and sends no request.
func TestStatus500FromAWSGetsAFourthAttempt(t *testing.T) {
	env(t, nil)
	synctest.Test(t, func(t *testing.T) {
		control := pace.New(1)
		control.MarkReached("sqs")
		retryer := open(t, session.Config{Pace: control}).Retryer(t.Context(), "SQS")
		response := &smithyhttp.Response{Response: &http.Response{StatusCode: http.StatusInternalServerError}}
		_, err := retryer.RetryDelay(3, &smithyhttp.ResponseError{Response: response, Err: io.EOF})
		if err != nil {
			t.Error(err)
		}
	})
}
