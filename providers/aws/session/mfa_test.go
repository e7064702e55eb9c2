package session

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAProfileWithMFAGetsANextStep(t *testing.T) {
	const profiles = `[profile keys]
aws_access_key_id = test
aws_secret_access_key = test
[profile admin]
source_profile = keys
role_arn = arn:aws:iam::123456789012:role/admin
mfa_serial = arn:aws:iam::123456789012:mfa/ops
`
	file := filepath.Join(t.TempDir(), "config")
	if err := os.WriteFile(file, []byte(profiles), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("AWS_CONFIG_FILE", file)
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", os.DevNull)
	const advice = "credential_process = aws configure export-credentials --profile admin"
	if _, err := Load(t.Context(), Config{Profile: "admin"}); err == nil || !strings.Contains(err.Error(), advice) {
		t.Errorf("got %v", err)
	}
}
