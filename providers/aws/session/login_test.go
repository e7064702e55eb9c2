package session_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/trace"
	"reclaim/providers/aws/session"
	"reclaim/providers/providertest/logincache"
)

const loginProfiles = `
[profile dev]
login_session = alice
region = us-east-2
[profile nowhere]
login_session = alice
[profile local]
login_session = alice
region = eu-west-1
`

func TestALoginIsRenewedInItsProfilesRegionFirst(t *testing.T) {
	const home, stack = "us-east-2", "eu-west-1"
	const role = "arn:aws:iam::123456789012:role/deploy"
	for name, c := range map[string]struct {
		profile  string
		role     string
		life     time.Duration // of the cached keys
		refusals int32

		wantRegions []string
		wantNext    string
	}{
		"expired keys":                  {wantRegions: []string{home}},
		"an early renewal":              {life: 5 * time.Minute, wantRegions: []string{home}},
		"a profile without a Region":    {profile: "nowhere", wantRegions: []string{stack}},
		"a login in the stack's Region": {refusals: 1, wantRegions: []string{home, stack}},
		"an early renewal there":        {life: 5 * time.Minute, refusals: 1, wantRegions: []string{home, stack}},
		"both Regions refuse":           {refusals: 2, wantRegions: []string{home, stack}, wantNext: "aws login --profile dev"},
		"both refuse, with a role": {
			role: role, refusals: 2, wantRegions: []string{home, stack}, wantNext: "aws login --profile dev",
		},
		"the only Region refuses": {
			profile: "local", refusals: 1, wantRegions: []string{stack}, wantNext: "aws login --profile local",
		},
	} {
		t.Run(name, func(t *testing.T) {
			cloud := httptest.NewServer(newCloud(t))
			t.Cleanup(cloud.Close)
			configured(t, cloud.URL, loginProfiles)
			serveSignIn(t, c.refusals)
			logincache.Write(t, "alice", c.life)
			var calls bytes.Buffer
			tracer := trace.New("test")
			tracer.Start(&calls, "plan")
			ctx := trace.With(t.Context(), tracer)
			s, err := session.Open(ctx, session.Config{Profile: cmp.Or(c.profile, "dev"), Region: stack, Role: c.role})
			if err != nil {
				t.Fatal(err)
			}
			if c.life > 0 {
				s.RenewBefore(ctx, time.Hour)
			}
			_, err = s.Verify(ctx)
			if c.wantNext == "" && err != nil {
				t.Error(err)
			}
			advisesLogin := resource.Is(err, resource.Expired) && strings.HasSuffix(err.Error(), c.wantNext)
			if c.wantNext != "" && !advisesLogin {
				t.Errorf("want the advice %q, got %v", c.wantNext, err)
			}
			if got := regionsOfRenewals(t, calls.Bytes()); !slices.Equal(got, c.wantRegions) {
				t.Errorf("the renewal asked %v, want %v", got, c.wantRegions)
			}
		})
	}
}

// serveSignIn starts a sign-in service that refuses its first requests, as a Region does that has not issued the token.
func serveSignIn(t *testing.T, refusals int32) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) <= refusals {
			w.Header().Set("X-Amzn-Errortype", "ValidationException")
			http.Error(w, `{"error": "INVALID_REQUEST", "message": "unknown grant"}`, http.StatusBadRequest)
			return
		}
		fmt.Fprint(w, `{"expiresIn": 900, "refreshToken": "next",
			"accessToken": {"accessKeyId": "NEW", "secretAccessKey": "x", "sessionToken": "x"}}`)
	}))
	t.Cleanup(server.Close)
	t.Setenv("AWS_ENDPOINT_URL_SIGNIN", server.URL)
}

// regionsOfRenewals reads the Regions from a trace, because a request to a custom endpoint does not show its Region.
func regionsOfRenewals(t *testing.T, calls []byte) (regions []string) {
	t.Helper()
	for line := range bytes.Lines(calls) {
		var call struct{ Operation, Region string }
		if err := json.Unmarshal(line, &call); err != nil {
			t.Fatal(err)
		}
		if call.Operation == "CreateOAuth2Token" {
			regions = append(regions, call.Region)
		}
	}
	return regions
}
