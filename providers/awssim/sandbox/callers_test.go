package sandbox

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"reclaim/providers/awssim"
)

// The simulated cloud's own tests need the SDK's clients, which take too long to compile for the race detector. This one needs none.
func TestManyCallersAtOnce(t *testing.T) {
	const callers, roles = 16, 4
	s, err := Start("127.0.0.1:0", awssim.Config{Region: "eu-west-1", StateFile: filepath.Join(t.TempDir(), "cloud.json")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.cloud.Close()
	var running sync.WaitGroup
	var made atomic.Int32
	for range callers {
		running.Go(func() {
			for n := range roles {
				status, err := createRole(s, fmt.Sprint("same-", n))
				if err != nil {
					t.Error(err)
				}
				if status == http.StatusOK {
					made.Add(1)
				}
				s.cloud.State()
				s.cloud.Log()
			}
		})
	}
	running.Wait()
	if made.Load() != roles || len(s.cloud.State().Roles) != roles || len(s.cloud.Log()) != callers*roles {
		t.Errorf("%d creates succeeded and %d roles are there, want %d; %d requests", made.Load(), len(s.cloud.State().Roles), roles, len(s.cloud.Log()))
	}
}

func createRole(s *Sandbox, name string) (status int, err error) {
	const trust = `{"Statement":[{"Effect":"Allow","Principal":{"Service":"lambda.amazonaws.com"},"Action":"sts:AssumeRole"}]}`
	form := url.Values{"Action": {"CreateRole"}, "Version": {"2010-05-08"}, "RoleName": {name}, "AssumeRolePolicyDocument": {trust}}
	request, err := http.NewRequest(http.MethodPost, s.URL(), strings.NewReader(form.Encode()))
	if err != nil {
		return 0, err
	}
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	request.Header.Set("Authorization", "AWS4-HMAC-SHA256 Credential=simulated/20260101/us-east-1/iam/aws4_request, SignedHeaders=host, Signature=0")
	request.Close = true
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, response.Body)
	return response.StatusCode, err
}
