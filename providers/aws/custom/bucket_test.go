package custom_test

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/providers/aws/custom"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// signIn opens a client whose credentials come from an AWS config file.
func signIn(t *testing.T, config string) *custom.Client {
	file := filepath.Join(t.TempDir(), "config")
	must(t, os.WriteFile(file, []byte(config), 0o600))
	t.Setenv("AWS_CONFIG_FILE", file)
	s, err := session.Open(t.Context(), session.Config{Profile: "deploy"})
	must(t, err)
	_, err = s.Verify(t.Context())
	must(t, err)
	return custom.Open(s)
}

func TestCredentialsAreRenewedBeforeSigning(t *testing.T) {
	providertest.Sim(t).Listen(t)
	file := filepath.Join(t.TempDir(), "credentials")
	issue := func(key string, life time.Duration) {
		const format = `{"Version": 1, "AccessKeyId": %q, "SecretAccessKey": "x", "Expiration": %q}`
		must(t, os.WriteFile(file, fmt.Appendf(nil, format, key, time.Now().Add(life).Format(time.RFC3339)), 0o600))
	}
	issue("FIRST", 20*time.Minute)
	c := signIn(t, "[profile deploy]\ncredential_process = cat "+file+"\n")
	signs := func(timeout time.Duration, key string, life time.Duration) {
		t.Helper()
		box, err := c.Mailbox(t.Context(), "", "request", timeout)
		must(t, err)
		u, err := url.Parse(box.URL)
		must(t, err)
		if signer := u.Query().Get("X-Amz-Credential"); !strings.HasPrefix(signer, key+"/") || box.Life > life || box.Life < life*3/4 {
			t.Errorf("signed by %s for %s, want %s for %s", signer, box.Life, key, life)
		}
	}
	issue("SECOND", 40*time.Minute)
	signs(time.Minute, "FIRST", 20*time.Minute)
	signs(30*time.Minute, "SECOND", 40*time.Minute)

	must(t, os.WriteFile(file, []byte("the sign-in has ended"), 0o600))
	signs(time.Hour, "SECOND", 40*time.Minute)
	issue("THIRD", time.Hour)
	signs(time.Hour, "THIRD", time.Hour)
}

func TestAProfilesRoleOutlastsASlowHandler(t *testing.T) {
	const trust = `{"Statement": {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "123456789012"}}}`
	role := map[string]any{"RoleName": "deploy", "AssumeRolePolicyDocument": trust}
	sim, err := awssim.New(awssim.Config{Scale: 1e-9}) // the role can be assumed at once
	must(t, err)
	t.Cleanup(func() { sim.Close() })
	at, err := sim.Listen("127.0.0.1:0")
	must(t, err)
	providertest.OpenAt(t, at)
	must(t, sim.Do(awssim.Action{Op: "CreateRole", Params: role}))
	c := signIn(t, "[profile base]\naws_access_key_id = BASE\naws_secret_access_key = x\n"+
		"[profile deploy]\nrole_arn = arn:aws:iam::123456789012:role/deploy\nsource_profile = base\n")
	if box, err := c.Mailbox(t.Context(), "", "request", time.Hour); err != nil || box.Life < 45*time.Minute {
		t.Errorf("the URL works for %s: %v", box.Life, err)
	}
}
