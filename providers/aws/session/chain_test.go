package session_test

import (
	"bytes"
	"crypto/sha1"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
)

// configured writes an AWS configuration into a temporary home, and points the SDK at it and at endpoint.
func configured(t *testing.T, endpoint, text string) (home string) {
	t.Helper()
	home = t.TempDir()
	path := filepath.Join(home, "config")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	env(t, map[string]string{"AWS_ACCESS_KEY_ID": "", "AWS_SECRET_ACCESS_KEY": "",
		"AWS_CONFIG_FILE": path, "HOME": home, "AWS_ENDPOINT_URL": endpoint})
	return home
}

// signedIn writes the token that `aws sso login` leaves, by the name of the session or the start URL.
func signedIn(t *testing.T, home, name string, until time.Time) {
	t.Helper()
	sum := sha1.Sum([]byte(name))
	dir := filepath.Join(home, ".aws", "sso", "cache")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	token := fmt.Sprintf(`{"accessToken": "t", "expiresAt": %q}`, until.UTC().Format(time.RFC3339))
	if err := os.WriteFile(filepath.Join(dir, hex.EncodeToString(sum[:])+".json"), []byte(token), 0o600); err != nil {
		t.Fatal(err)
	}
}

const corporate = `[profile people]
sso_session = corp
sso_account_id = 123456789012
sso_role_name = Deploy
region = eu-north-1
[sso-session corp]
sso_start_url = https://corp.example/start
sso_region = eu-north-1
[profile legacy]
sso_start_url = https://old.example/start
sso_region = eu-north-1
sso_account_id = 123456789012
sso_role_name = Deploy
[profile chain]
role_arn = arn:aws:iam::123456789012:role/deployer
source_profile = people
[profile end of chain]
role_arn = arn:aws:iam::123456789012:role/last
source_profile = chain
`

// An ended sign-in is named, even at the root of a role chain. Nothing is sent.
func TestAnEndedSignInIsNamedByTheProfileThatSignsIn(t *testing.T) {
	home := configured(t, "http://127.0.0.1:1", corporate)
	signedIn(t, home, "corp", time.Now().Add(-time.Minute))
	signedIn(t, home, "https://old.example/start", time.Now().Add(-time.Minute))
	for profile, login := range map[string]string{
		"people": "aws sso login --profile people", "legacy": "aws sso login --profile legacy",
		"chain": "aws sso login --profile people", "end of chain": "aws sso login --profile people",
	} {
		s := open(t, session.Config{Profile: profile})
		_, err := s.Verify(t.Context())
		if !resource.Is(err, resource.Expired) || !resource.DefinitelyNotExecuted(err) ||
			!strings.HasSuffix(err.Error(), login) || s.Renew() != login {
			t.Errorf("%s: %v, renew by %q; want %q", profile, err, s.Renew(), login)
		}
	}
}

// A valid sign-in gives credentials with an expiry. If it ends during a run, the error names the login command.
func TestASignInThatEndsInTheMiddleNamesTheLogin(t *testing.T) {
	until := time.Now().Add(20 * time.Minute).Truncate(time.Millisecond)
	var ended atomic.Bool
	cloud := simulated(t)
	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !strings.HasPrefix(r.URL.Path, "/federation/credentials"):
			cloud.ServeHTTP(w, r)
		case ended.Load():
			w.Header().Set("X-Amzn-Errortype", "UnauthorizedException")
			w.WriteHeader(http.StatusUnauthorized)
			fmt.Fprint(w, `{"message": "Session token not found or invalid"}`)
		default:
			fmt.Fprintf(w, `{"roleCredentials": {"accessKeyId": "SSO", "secretAccessKey": "x", "sessionToken": "t", "expiration": %d}}`,
				until.UnixMilli())
		}
	}))
	t.Cleanup(portal.Close)
	home := configured(t, portal.URL, corporate)
	t.Setenv("AWS_ENDPOINT_URL_SSO", portal.URL)
	signedIn(t, home, "corp", time.Now().Add(time.Hour))
	s := open(t, session.Config{Profile: "people"})
	if scope, err := s.Verify(t.Context()); err != nil || scope.Account != "123456789012" {
		t.Fatalf("verify: %v, %v", scope, err)
	}
	if at, known := s.Expires(t.Context()); !known || !at.Equal(until) {
		t.Errorf("they run out at %v, %v; want %v", at, known, until)
	}
	ended.Store(true)
	again := open(t, session.Config{Profile: "people"})
	_, err := again.Verify(t.Context())
	if !resource.Is(err, resource.Expired) || !strings.HasSuffix(err.Error(), "aws sso login --profile people") {
		t.Errorf("verify: %v, want expired credentials and the login", err)
	}
}

// Signing in again would not help, because SSO issues a token to users who have no access to the profile's role.
func TestAnUnassignedSSORoleNamesTheProfilesSettings(t *testing.T) {
	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("X-Amzn-Errortype", "ForbiddenException")
		w.WriteHeader(http.StatusForbidden)
		fmt.Fprint(w, `{"message": "No access"}`)
	}))
	t.Cleanup(portal.Close)
	home := configured(t, portal.URL, corporate)
	t.Setenv("AWS_ENDPOINT_URL_SSO", portal.URL)
	signedIn(t, home, "corp", time.Now().Add(time.Hour))
	for _, profile := range []string{"people", "chain"} {
		_, err := open(t, session.Config{Profile: profile}).Verify(t.Context())
		text := fmt.Sprint(err)
		if !strings.Contains(text, "Deploy in account 123456789012") || !strings.Contains(text, "sso_role_name") {
			t.Errorf("%s: got %v", profile, err)
		}
	}
}

// simulated is a cloud with a chain of two assumable roles.
func simulated(t *testing.T) *awssim.Server {
	t.Helper()
	cloud, err := awssim.New(awssim.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cloud.Close() })
	for _, role := range [][2]string{{"deployer", "123456789012"}, {"last", "arn:aws:iam::123456789012:role/deployer"}} {
		trust := fmt.Sprintf(`{\"Version\":\"2012-10-17\",\"Statement\":{\"Effect\":\"Allow\",`+
			`\"Action\":\"sts:AssumeRole\",\"Principal\":{\"AWS\":\"%s\"}}}`, role[1])
		body := fmt.Sprintf(`{"op": "CreateRole", "params": {"RoleName": %q, "AssumeRolePolicyDocument": "%s"}}`, role[0], trust)
		w := httptest.NewRecorder()
		cloud.ServeHTTP(w, httptest.NewRequest(http.MethodPost, "/_sim/actions", bytes.NewReader([]byte(body))))
		if w.Code != http.StatusOK {
			t.Fatalf("make role %s: %s", role[0], w.Body)
		}
	}
	return cloud
}

// The SDK follows the profiles' role chain. A denied role is reported with its profile.
func TestRolesAreAssumedAlongTheChain(t *testing.T) {
	cloud := simulated(t)
	url, err := cloud.Listen("127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	configured(t, url, `[profile base]
aws_access_key_id = AKIABASE
aws_secret_access_key = x
[profile deployer]
role_arn = arn:aws:iam::123456789012:role/deployer
source_profile = base
[profile last]
role_arn = arn:aws:iam::123456789012:role/last
source_profile = deployer
[profile short cut]
role_arn = arn:aws:iam::123456789012:role/last
source_profile = base
[profile over]
aws_access_key_id = EXPIREDKEY
aws_secret_access_key = x
[profile on what is over]
role_arn = arn:aws:iam::123456789012:role/deployer
source_profile = over
[profile process]
credential_process = sh -c 'echo broken >&2; exit 3'
`)
	for profile, hops := range map[string]int{"deployer": 1, "last": 2} {
		before := len(cloud.Log())
		s := open(t, session.Config{Profile: profile})
		if scope, err := s.Verify(t.Context()); err != nil || scope.Account != "123456789012" {
			t.Errorf("%s: %v, %v", profile, scope, err)
		}
		if at, known := s.Expires(t.Context()); !known || time.Until(at) > time.Hour {
			t.Errorf("%s: they run out at %v, %v", profile, at, known)
		}
		if got, want := s.Renew(), "renew the credentials of profile base"; got != want {
			t.Errorf("%s: %q, want %q", profile, got, want)
		}
		assumed := 0
		for _, r := range cloud.Log()[before:] {
			if r.Operation == "AssumeRole" && r.Executed {
				assumed++
			}
		}
		if assumed != hops {
			t.Errorf("%s: %d roles were assumed, want %d", profile, assumed, hops)
		}
	}
	for profile, want := range map[string]struct {
		kind resource.Kind
		says string
	}{
		"short cut":       {resource.AccessDenied, "see which role profile short cut names, and whom that role trusts"},
		"on what is over": {resource.Expired, "renew the credentials of profile over"},
		"process":         {"", "run the credential_process of profile process by hand"},
	} {
		_, err := open(t, session.Config{Profile: profile}).Verify(t.Context())
		if err == nil || want.kind != "" && !resource.Is(err, want.kind) || !strings.Contains(err.Error(), want.says) {
			t.Errorf("%s: %v, want %s: %s", profile, err, want.kind, want.says)
		}
	}
}
