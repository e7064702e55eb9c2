package testtool

import (
	"bytes"
	_ "embed"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// Serve runs a server on a free port of 127.0.0.1 until the test ends. It returns the URL once the path health answers 200.
func Serve(t testing.TB, health string, command func(port string) *exec.Cmd) string {
	t.Helper()
	var err error
	for range 3 { // another process may take the port before the server binds it
		port := freePort(t)
		url := "http://127.0.0.1:" + port
		err = start(t, command(port), url+health)
		if err == nil {
			return url
		}
	}
	t.Fatal(err)
	return ""
}

func freePort(t testing.TB) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return fmt.Sprint(l.Addr().(*net.TCPAddr).Port)
}

// start returns an error if the server exits before it is healthy.
func start(t testing.TB, cmd *exec.Cmd, health string) error {
	var output bytes.Buffer
	cmd.Stdout = &output
	cmd.Stderr = &output
	cmd.WaitDelay = time.Second
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // a launcher may start the server as its child
	if err := cmd.Start(); err != nil {
		return err
	}
	exited := make(chan struct{})
	go func() {
		_ = cmd.Wait() // a server ends only by a kill or a failure
		close(exited)
	}()
	t.Cleanup(func() {
		select {
		case <-exited:
		default:
			syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
			<-exited
		}
	})
	timeout := time.After(2 * time.Minute)
	for !healthy(health) {
		select {
		case <-exited:
			return fmt.Errorf("%s exited:\n%s", cmd.Path, &output)
		case <-timeout:
			t.Fatalf("%s does not answer at %s", cmd.Path, health)
		case <-time.After(50 * time.Millisecond):
		}
	}
	return nil
}

func healthy(url string) bool {
	client := &http.Client{Timeout: time.Minute}
	resp, err := client.Get(url)
	if err != nil {
		return false
	}
	resp.Body.Close()
	return resp.StatusCode == http.StatusOK
}

// Environ returns this process's environment without its AWS settings, and with more.
func Environ(more ...string) []string {
	env := slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "AWS_") })
	env = append(env, "AWS_EC2_METADATA_DISABLED=true")
	return append(env, more...)
}

//go:embed lean_moto.py
var leanMoto []byte

// ManagedPolicies is a setting that gives moto AWS's own IAM policies. Loading them takes most of a second.
const ManagedPolicies = "MOTO_IAM_LOAD_MANAGED_POLICIES=true"

// Moto starts moto with settings for its environment, and returns its URL.
func Moto(t testing.TB, settings ...string) string {
	t.Helper()
	program := Need(t, "moto_server")
	modules := t.TempDir()
	if err := os.WriteFile(filepath.Join(modules, "sitecustomize.py"), leanMoto, 0o600); err != nil {
		t.Fatal(err)
	}
	return Serve(t, "/moto-api/", func(port string) *exec.Cmd {
		cmd := exec.Command(program, "-H", "127.0.0.1", "-p", port)
		cmd.Env = append(Environ(settings...), "PYTHONPATH="+modules, "MOTO_DISABLE_GLOBAL_CORS=true")
		return cmd
	})
}

// Ministack starts ministack and returns its URL.
func Ministack(t testing.TB) string {
	t.Helper()
	program := Need(t, "ministack")
	// ministack loads a service at its first request. Loading STS now keeps that time out of the program's first deadline.
	return Serve(t, "/?Action=GetCallerIdentity&Version=2011-06-15", func(port string) *exec.Cmd {
		cmd := exec.Command(program)
		cmd.Env = Environ("GATEWAY_PORT="+port, "BIND_HOST=127.0.0.1", "IOT_MTLS_ENABLED=0", "SFTP_ENABLED=0",
			"DOCKER_HOST=unix://"+t.TempDir()+"/none")
		return cmd
	})
}
