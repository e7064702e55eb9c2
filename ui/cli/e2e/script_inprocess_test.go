package e2e

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dlclark/regexp2/v2"
	"github.com/rogpeppe/go-internal/testscript"
	"github.com/rogpeppe/go-internal/txtar"
)

// A simulated clock stands still while the program computes. These steps give each request and each run its own time,
// as the order of runs requires.
const (
	requestTime = time.Millisecond
	commandTime = 50 * time.Millisecond
)

// inProcessHost is the address of a cloud that has no socket.
const inProcessHost = "127.0.0.1:9"

// simulatedT runs each script on its own simulated clock.
type simulatedT struct{ *testing.T }

func (t simulatedT) Run(name string, script func(testscript.T)) {
	t.T.Run(name, func(t *testing.T) {
		now := time.Now()
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(time.Until(now))      // The program compares its clock with the times of files.
			defer regexp2.StopTimeoutClock() // Its goroutine must not outlive the simulated clock.
			script(simulatedT{t})
		})
	})
}

// Parallel does nothing, because a command takes over the environment and the working folder of this process.
// testtool.Share keeps the other cores busy instead.
func (simulatedT) Parallel() {}

func (simulatedT) Verbose() bool { return testing.Verbose() }

// inProcess runs a script's reclaim commands inside the test's process.
type inProcess struct {
	cloud     *cloud
	workDir   string
	variables []string // the names of the environment variables that the script may have

	checksFirstDeploy bool // see watchedDeploy.readRuns
}

var (
	envLine        = regexp.MustCompile(`(?m)^(\[\S+\] )*env .*`)
	shortCondition = regexp.MustCompile(`(?m)^\[!?short\]`)
	assignment     = regexp.MustCompile(`(\w+)=`)
	startsProcess  = regexp.MustCompile(`(?m)^(! )?(exec reclaim|interrupts|loses-store|(exec|exits \d+) sh .*\breclaim [a-z]).*`)
)

// newInProcess reads the names of the variables from the script's text, because testscript cannot list them.
func newInProcess(file string, env *testscript.Env, cloud *cloud) (*inProcess, error) {
	archive, err := txtar.ParseFile(file)
	if err != nil {
		return nil, err
	}
	script := string(archive.Comment)
	if line := startsProcess.FindString(script); line != "" {
		return nil, fmt.Errorf("%q needs a process; use the script command reclaim, or move the script to testdata/scripts/process", line)
	}
	// CI does not repeat TestScripts without -short, so it would never run what [short] skips.
	if shortCondition.MatchString(script) {
		return nil, errors.New("only process scripts may use [short]; a slow script belongs in testdata/scripts/full")
	}
	p := &inProcess{cloud: cloud, workDir: env.WorkDir, checksFirstDeploy: filepath.Base(filepath.Dir(file)) == filepath.Base(fullScripts)}
	cloud.export(func(name, _ string) { p.variables = append(p.variables, name) })
	settings := append(envLine.FindAllString(script, -1), env.Vars...)
	for _, match := range assignment.FindAllStringSubmatch(strings.Join(settings, "\n"), -1) {
		p.variables = append(p.variables, match[1])
	}
	return p, nil
}

func (p *inProcess) run(ts *testscript.TestScript, args []string) result {
	previousDir, err := os.Getwd()
	ts.Check(err)
	previousEnv := os.Environ()
	defer func() { ts.Check(enterProcess(previousDir, previousEnv)) }()
	ts.Check(enterProcess(ts.MkAbs("."), p.environment(ts)))

	var stdout, stderr output
	app := newApp(p)
	app.Stdout = &stdout
	app.Stderr = &stderr
	deploy := p.watchDeploy(app, args)
	code := app.Run(context.Background(), args)
	time.Sleep(commandTime)
	r := result{code, stdout.String(), stderr.String()}
	if err := deploy.checkNothingLeft(r); err != nil {
		publish(ts, r)
		ts.Fatalf("%v", err)
	}
	return r
}

func (p *inProcess) environment(ts *testscript.TestScript) []string {
	env := []string{"PWD=" + ts.MkAbs(".")}
	for _, name := range p.variables {
		if value := ts.Getenv(name); value != "" {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// enterProcess replaces the working folder and the whole environment of this process.
func enterProcess(dir string, env []string) error {
	err := os.Chdir(dir)
	os.Clearenv()
	for _, setting := range env {
		name, value, _ := strings.Cut(setting, "=")
		err = errors.Join(err, os.Setenv(name, value))
	}
	return err
}

// RoundTrip passes a request to the script's cloud. Every other address refuses the connection.
func (p *inProcess) RoundTrip(r *http.Request) (*http.Response, error) {
	time.Sleep(requestTime)
	if r.URL.Host != inProcessHost {
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}
	}
	return p.cloud.sim.RoundTrip(r)
}
