// Package s3test runs a real S3 server, and a proxy that breaks requests to it, for tests of the team store.
package s3test

import (
	"fmt"
	"net"
	"net/http"
	"os/exec"
	"testing"
	"time"
)

// The server's only credentials.
const (
	AccessKey = "AKIDEXAMPLE"
	SecretKey = "not-a-secret"
)

// MinIO starts a server on the loopback for the length of a test and returns its URL. Without minio it skips the test.
func MinIO(t testing.TB) string {
	t.Helper()
	program, err := exec.LookPath("minio")
	if err != nil {
		t.Skip("minio is not installed; .ci/run installs it")
	}
	address, dir := freeAddress(t), t.TempDir()
	server := exec.Command(program, "server", "--quiet", "--address", address, dir+"/data")
	server.Env = []string{"HOME=" + dir, "MINIO_ROOT_USER=" + AccessKey, "MINIO_ROOT_PASSWORD=" + SecretKey,
		"MINIO_UPDATE=off", "MINIO_CALLHOME_ENABLE=off", "MINIO_BROWSER=off", "MINIO_CI_CD=1", "MINIO_API_REQUESTS_MAX=1000"}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Process.Kill(); server.Wait() })
	for deadline := time.Now().Add(2 * time.Minute); !ready(address); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("minio did not start")
		}
	}
	return "http://" + address
}

func freeAddress(t testing.TB) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

func ready(address string) bool {
	resp, err := http.Get("http://" + address + "/minio/health/cluster")
	if err != nil {
		return false
	}
	resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}

// URL returns the location of a store on a server.
func URL(server, prefix string) string {
	return fmt.Sprintf("s3://team/%s?endpoint=%s", prefix, server)
}
