// Package logincache imitates `aws login` for tests. It imports no provider, so the tests of session can use it cheaply.
package logincache

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/credentials/logincreds"
)

// Write writes the file that `aws login` leaves, with keys that expire after life, and returns its path.
func Write(t *testing.T, session string, life time.Duration) string {
	t.Helper()
	dir := t.TempDir()
	t.Setenv("AWS_LOGIN_CACHE_DIRECTORY", dir)
	path, err := logincreds.StandardCachedTokenFilepath(session, dir)
	if err != nil {
		t.Fatal(err)
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	der, err := x509.MarshalECPrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	content := fmt.Appendf(nil, `{"clientId": "cli", "refreshToken": "first-token", "dpopKey": %q, "accessToken":
		{"accessKeyId": "OLD", "secretAccessKey": "x", "sessionToken": "x", "accountId": "111122223333", "expiresAt": %q}}`,
		pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: der}), time.Now().Add(life).Format(time.RFC3339))
	err = os.WriteFile(path, content, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	return path
}
