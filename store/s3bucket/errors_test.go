package s3bucket

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/store/bucket"
)

func TestAnEndedSSOSessionNamesTheSignInCommand(t *testing.T) {
	const profiles = `[profile dev]
sso_session = corp
sso_account_id = 123456789012
sso_role_name = Deploy
[sso-session corp]
sso_start_url = https://corp.example/start
sso_region = eu-west-1
`
	home := t.TempDir() // It has no cached token, so the SDK fails without sending a request.
	file := filepath.Join(home, "config")
	if err := os.WriteFile(file, []byte(profiles), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, value := range map[string]string{"HOME": home, "AWS_CONFIG_FILE": file, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull,
		"AWS_EC2_METADATA_DISABLED": "true"} {
		t.Setenv(name, value)
	}
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	t.Setenv("AWS_ENDPOINT_URL", server.URL)
	b, err := Open(t.Context(), Location{Bucket: "team", Profile: "dev"})
	if err != nil {
		t.Fatal(err)
	}
	_, err = b.Get(t.Context(), "store.json")
	if !errors.Is(err, bucket.ErrCredentials) || !strings.Contains(err.Error(), "aws sso login --profile dev") {
		t.Errorf("got %v", err)
	}
}
