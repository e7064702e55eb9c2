package custom_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"reclaim/providers/providertest"
	"reclaim/providers/providertest/logincache"
)

func TestLoginKeysAreRenewedBeforeTheyExpire(t *testing.T) {
	providertest.Sim(t).Listen(t)
	var renewals atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if renewals.Add(1) == 1 {
			http.Error(w, "{}", http.StatusBadRequest)
			return
		}
		fmt.Fprint(w, `{"expiresIn": 900, "refreshToken": "second-token",
			"accessToken": {"accessKeyId": "NEW", "secretAccessKey": "x", "sessionToken": "x"}}`)
	}))
	t.Cleanup(server.Close)
	t.Setenv("AWS_ENDPOINT_URL_SIGNIN", server.URL)
	cache := logincache.Write(t, "alice", 5*time.Minute)
	c := signIn(t, "[profile deploy]\nlogin_session = alice\n")

	for _, want := range []struct {
		when, key, token string
		renewals         int32
	}{
		{"after a failed renewal", "OLD", "first-token", 1},
		{"after a renewal", "NEW", "second-token", 2},
		{"with fresh keys", "NEW", "second-token", 2},
	} {
		box, err := c.Mailbox(t.Context(), "", "request", time.Hour)
		must(t, err)
		if !strings.Contains(box.URL, "Credential="+want.key) || renewals.Load() != want.renewals {
			t.Errorf("%s: %d renewals, and the URL is %s", want.when, renewals.Load(), box.URL)
		}
		cached, err := os.ReadFile(cache)
		must(t, err)
		files, err := os.ReadDir(filepath.Dir(cache))
		must(t, err)
		if !strings.Contains(string(cached), want.token) || len(files) != 1 {
			t.Errorf("%s: want one file with %s, got %v", want.when, want.token, files)
		}
	}
}
