package session_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
)

const (
	otherAccount = "222222222222"
	deployRole   = "arn:aws:iam::" + otherAccount + ":role/deploy"
)

// withRole returns a cloud in which another account has a role that trusts a principal, and a session that is to assume it.
func withRole(t *testing.T, principal, key string) (*awssim.Server, *session.Session) {
	env(t, map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:0", "AWS_ACCESS_KEY_ID": key})
	cloud, err := awssim.New(awssim.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cloud.Close() })
	trust := `{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": ` + principal + `}]}`
	err = cloud.Do(awssim.Action{Op: "CreateRole", Account: otherAccount, Params: map[string]any{"RoleName": "deploy", "AssumeRolePolicyDocument": trust}})
	if err != nil {
		t.Fatal(err)
	}
	return cloud, open(t, session.Config{Role: deployRole, Transport: cloud})
}

// S2
func TestARoleIsRenewedAndVerifiedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cloud, s := withRole(t, `{"AWS": "123456789012"}`, "AKIDONE")
		for _, pause := range []time.Duration{0, 30 * time.Minute, 29*time.Minute + 30*time.Second} {
			time.Sleep(pause)
			if scope, err := s.Verify(t.Context()); err != nil || scope.Account != otherAccount {
				t.Fatalf("after %s: %v, %v", pause, scope, err)
			}
		}
		var calls []string
		for _, r := range cloud.Log() {
			calls = append(calls, r.Operation)
		}
		if got, want := strings.Join(calls, " "), "AssumeRole GetCallerIdentity AssumeRole GetCallerIdentity"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		if at, ends := s.Expires(t.Context()); ends {
			t.Errorf("keys that last renew the role for ever, but it is said to end at %s", at)
		}
	})
}

func TestARoleThatCannotBeAssumedSaysWhoseFaultThatIs(t *testing.T) {
	for _, c := range []struct {
		principal, key string
		kind           resource.Kind
		says           string
	}{
		{`{"Service": "cloudformation.amazonaws.com"}`, "AKIDONE", resource.AccessDenied, deployRole + " must trust you"},
		{`{"AWS": "123456789012"}`, "EXPIREDKEY", resource.Expired, "AWS_ACCESS_KEY_ID"},
	} {
		_, s := withRole(t, c.principal, c.key)
		if _, err := s.Verify(t.Context()); !resource.Is(err, c.kind) || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s with %s: got %v, want %s and %q", c.principal, c.key, err, c.kind, c.says)
		}
	}
}
