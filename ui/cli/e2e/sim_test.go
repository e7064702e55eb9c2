package e2e

import (
	"encoding/json"
	"io"
	"math"
	"net/http"
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

// serveSim starts reclaim sim with some flags, and returns its URL.
func serveSim(t *testing.T, flags ...string) string {
	t.Helper()
	w := newShortWorld(t)
	p := w.start(append([]string{"sim", "--json"}, flags...)...)
	w.until("sim prints its address", func() bool { return json.Valid([]byte(p.stdout.String())) })
	var served struct{ URL string }
	result{stdout: p.stdout.String()}.decode(t, &served)
	return served.URL
}

func fetch(t *testing.T, request *http.Request) (body string, header http.Header) {
	t.Helper()
	response, err := http.DefaultClient.Do(request)
	must(t, err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	must(t, err)
	if response.StatusCode != http.StatusOK {
		t.Fatalf("%s: %s\n%s", request.URL, response.Status, text)
	}
	return string(text), response.Header
}

func simState(t *testing.T, url string) (state string, header http.Header) {
	t.Helper()
	request, err := http.NewRequest(http.MethodGet, url+"/_sim/state", nil)
	must(t, err)
	return fetch(t, request)
}

func TestSimStretchesItsDelays(t *testing.T) {
	t.Parallel()
	url := serveSim(t, "--delay-scale", "10000")
	create, err := http.NewRequest(http.MethodPost, url, strings.NewReader(`{"TypeName": "AWS::EC2::VPC", "DesiredState": "{}"}`))
	must(t, err)
	create.Header.Set("Authorization", "AWS4-HMAC-SHA256 Credential=test/20260101/eu-west-1/cloudcontrolapi/aws4_request, "+
		"SignedHeaders=host, Signature="+strings.Repeat("0", 64))
	create.Header.Set("Content-Type", "application/x-amz-json-1.0")
	create.Header.Set("X-Amz-Target", "CloudApiService.CreateResource")
	body, _ := fetch(t, create)

	var response struct {
		ProgressEvent struct{ EventTime, RetryAfter float64 }
	}
	must(t, json.Unmarshal([]byte(body), &response))
	seconds := response.ProgressEvent.RetryAfter - response.ProgressEvent.EventTime
	if math.Round(seconds/60) != 20 {
		t.Errorf("the request takes %.0f s, want 20 minutes", seconds)
	}
	state, _ := simState(t, url)
	wants(t, "the state", state, `"started":false`)
}

func TestSimHasRateLimitsAndObjectsOnlyOnRequest(t *testing.T) {
	t.Parallel()
	state, header := simState(t, serveSim(t))
	if header.Get(awssim.LimitsHeader) != "" || strings.Contains(state, "createdAt") {
		t.Errorf("the default cloud has rate limits or objects: %v\n%s", header, state)
	}
	_, header = simState(t, serveSim(t, "--like-aws"))
	if header.Get(awssim.LimitsHeader) == "" {
		t.Errorf("--like-aws announces no rate limits: %v", header)
	}
	state, _ = simState(t, serveSim(t, "--used-account"))
	wants(t, "a used account", state, "AWS::EC2::VPC")
}
