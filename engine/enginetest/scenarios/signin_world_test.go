package scenarios

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/credentials/ssocreds"

	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/support/signin"
	"reclaim/providers/providertest"
	"reclaim/providers/providertest/logincache"
)

const signInProfiles = `
[profile keys]
aws_access_key_id = simulated
aws_secret_access_key = x
[profile role]
source_profile = keys
role_arn = arn:aws:iam::123456789012:role/deploy
[profile mfa]
source_profile = keys
role_arn = arn:aws:iam::123456789012:role/admin
mfa_serial = arn:aws:iam::123456789012:mfa/ops
[profile role-after-mfa]
source_profile = mfa
role_arn = arn:aws:iam::123456789012:role/deploy
[profile login]
login_session = ops
[profile process]
credential_process = cat "$HOME/keys.json"
[profile sso]
sso_session = company
sso_account_id = 123456789012
sso_role_name = Deploy
[sso-session company]
sso_start_url = https://company.example/start
sso_region = eu-west-1
`

// A renewalMode says how a source behaves once its first keys are in their last minute.
type renewalMode string

const (
	renews      renewalMode = "renewed"
	repeatsKeys renewalMode = "unchanged" // until the keys have expired
	failsOnce   renewalMode = "failing briefly"
	isDown      renewalMode = "failing"
	refuses     renewalMode = "refusing"
	isSlow      renewalMode = "slow"
)

const (
	// transitTime is how long a request takes to reach AWS. Keys can expire meanwhile.
	transitTime = 2 * time.Second
	// firstToken is the session token of the first keys, as logincache.Write writes it.
	firstToken = "x"
)

// signInWorld adds the services that issue keys, and a user who types MFA codes. No request leaves the process.
type signInWorld struct {
	world
	signin.TTY
	ctx    context.Context
	mode   renewalMode
	expiry time.Time // of the first keys

	mu      sync.Mutex
	spent   map[string]bool // MFA codes and refresh tokens
	prompts int
}

func newSignInWorld(t *testing.T, profile string, mode renewalMode, life time.Duration) *signInWorld {
	w := &signInWorld{world: world{library.New(t)}, mode: mode, spent: map[string]bool{}}
	w.expiry = time.Now().Add(life)
	t.Setenv("HOME", w.Dir)
	t.Setenv("AWS_CONFIG_FILE", w.WriteFile("config", signInProfiles))
	for _, service := range []string{"SSO", "SSO_OIDC", "SIGNIN"} {
		t.Setenv("AWS_ENDPOINT_URL_"+service, os.Getenv("AWS_ENDPOINT_URL"))
	}
	logincache.Write(t, "ops", life)
	w.writeSSOToken()
	w.writeProcessKeys()
	for _, before := range []time.Duration{time.Minute, 50 * time.Second, 0} { // when any mode's behaviour changes
		timer := time.AfterFunc(max(life-before, time.Millisecond), w.writeProcessKeys)
		t.Cleanup(func() { timer.Stop() })
	}
	signIns := signin.New()
	signIns.SetTerminal(w)
	t.Cleanup(func() {
		signIns.Close()
		time.Sleep(time.Hour) // A renewal may still be running.
	})
	w.ctx = signin.With(t.Context(), signIns)
	w.Must(w.App.Close())
	w.App = rig.NewApp(w.Dir, w)
	w.App.Profile = profile
	return w
}

func (w *signInWorld) writeSSOToken() {
	path, err := ssocreds.StandardCachedTokenFilepath("company")
	w.Must(err)
	w.Must(os.MkdirAll(filepath.Dir(path), 0o700))
	token := members{"accessToken": "a", "expiresAt": w.expiry.Add(-time.Minute).UTC().Format(time.RFC3339),
		"refreshToken": "first", "clientId": "cli", "clientSecret": "x"}
	w.Must(os.WriteFile(path, []byte(w.json(token)), 0o600))
}

// writeProcessKeys replaces the file atomically, because the process may be reading it.
func (w *signInWorld) writeProcessKeys() {
	w.mu.Lock()
	defer w.mu.Unlock()
	token, expiry := w.issue()
	output := w.json(members{"Version": 1, "AccessKeyId": "simulated", "SecretAccessKey": "process-secret",
		"SessionToken": token, "Expiration": expiry})
	if w.isFailing() {
		output += " and an error"
	}
	w.Must(os.Rename(w.WriteFile("keys.tmp", output), filepath.Join(w.Dir, "keys.json")))
}

func (w *signInWorld) isDue() bool { return time.Until(w.expiry) <= time.Minute }

func (w *signInWorld) isFailing() bool {
	failsNow := w.mode == failsOnce && time.Until(w.expiry) > 50*time.Second
	return w.isDue() && (failsNow || w.mode == isDown || w.mode == refuses)
}

// issue returns the session token and the expiry of the keys that a source has now.
func (w *signInWorld) issue() (token string, expiry time.Time) {
	if !w.isDue() || (w.mode == repeatsKeys && time.Now().Before(w.expiry)) {
		return firstToken, w.expiry
	}
	return "renewed", time.Now().Add(24 * time.Hour)
}

// spend uses up a code or a refresh token, and returns the next refresh token.
func (w *signInWorld) spend(secret string) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.spent[secret] {
		w.Errorf("%q was sent twice", secret)
	}
	w.spent[secret] = true
	return secret + "+"
}

func (w *signInWorld) RoundTrip(r *http.Request) (*http.Response, error) {
	var body []byte
	if r.Body != nil {
		var err error
		body, err = io.ReadAll(r.Body)
		if err != nil {
			return nil, err
		}
	}
	r = r.Clone(r.Context())
	r.Body = io.NopCloser(bytes.NewReader(body))
	isTokenRequest := strings.HasSuffix(r.URL.Path, "/token")
	if isTokenRequest || r.URL.Path == "/federation/credentials" || bytes.HasPrefix(body, []byte("Action=AssumeRole&")) {
		response := httptest.NewRecorder()
		err := w.serveSignIn(response, r.URL.Path, body)
		return response.Result(), err
	}
	time.Sleep(transitTime)
	if r.Header.Get("X-Amz-Security-Token") == firstToken && time.Now().After(w.expiry) {
		// The simulator rejects a key with this prefix, in the format of each service.
		r.Header.Set("Authorization", strings.Replace(r.Header.Get("Authorization"), "Credential=", "Credential=EXPIRED", 1))
	}
	return w.Cloud.RoundTrip(r)
}

func (w *signInWorld) serveSignIn(out http.ResponseWriter, path string, body []byte) error {
	var grant struct{ RefreshToken string }
	var form url.Values
	var err error
	if strings.HasSuffix(path, "/token") {
		err = json.Unmarshal(body, &grant)
	} else {
		form, err = url.ParseQuery(string(body))
	}
	if err != nil {
		return err
	}
	if form.Has("TokenCode") {
		w.spend(form.Get("TokenCode"))
	}
	time.Sleep(time.Millisecond) // Parallel renewals overlap.
	if w.mode == isSlow && w.isDue() && path != "/token" {
		time.Sleep(100 * time.Second)
	}
	token, expiry := w.issue()
	keys := members{"accessKeyId": "simulated", "secretAccessKey": "x", "sessionToken": token, "expiration": expiry.UnixMilli()}
	switch {
	case w.isFailing():
		w.failSignIn(out, form)
	case path == "/token":
		fmt.Fprint(out, w.json(members{"accessToken": "a", "expiresIn": 3600, "refreshToken": w.spend(grant.RefreshToken)}))
	case path == "/v1/token":
		seconds := int(time.Until(expiry).Seconds())
		fmt.Fprint(out, w.json(members{"accessToken": keys, "expiresIn": seconds, "refreshToken": w.spend(grant.RefreshToken)}))
	case path == "/federation/credentials":
		fmt.Fprint(out, w.json(members{"roleCredentials": keys}))
	default:
		fmt.Fprint(out, providertest.AssumedRole("simulated", token, expiry))
	}
	return nil
}

func (w *signInWorld) failSignIn(out http.ResponseWriter, form url.Values) {
	switch {
	case w.mode != refuses:
		out.WriteHeader(http.StatusServiceUnavailable)
	case form.Has("TokenCode"):
		http.Error(out, providertest.WrongMFACode, http.StatusForbidden)
	case form.Has("RoleArn"):
		http.Error(out, "<ErrorResponse><Error><Code>InvalidClientTokenId</Code></Error></ErrorResponse>", http.StatusForbidden)
	default:
		out.Header().Set("X-Amzn-Errortype", "InvalidGrantException")
		http.Error(out, "{}", http.StatusBadRequest)
	}
}

func (w *signInWorld) IsFullScreen() bool { return false }

func (w *signInWorld) Lend(_ context.Context, use func(signin.Console) error) error { return use(w) }

// ReadLine types a new code. A slow user takes an hour to notice the prompt.
func (w *signInWorld) ReadLine(ctx context.Context, _ []string, _ string) (string, error) {
	if w.mode == isSlow && w.isDue() {
		select {
		case <-time.After(time.Hour):
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.prompts++
	return fmt.Sprintf("%06d", w.prompts), nil
}

func (w *signInWorld) codesTyped() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.prompts
}
