// Package e2e tests whole commands against the simulated cloud. Most scripts run them in this process, on a simulated
// clock. The other tests start the built program, with real signals and terminals.
package e2e

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/ui/cli"
	"reclaim/ui/program"
)

var buildProgram = sync.OnceValues(func() (string, error) {
	path, err := testtool.Build(fmt.Sprint("-race=", testtool.Racing))
	if err != nil {
		return "", err
	}
	// Fail at once if the program cannot start. Otherwise many tests would wait minutes for its first request.
	if out, err := exec.Command(path, "--version").CombinedOutput(); err != nil {
		return "", fmt.Errorf("the built program does not start: %w\n%s", err, out)
	}
	return path, os.Setenv("PATH", filepath.Dir(path)+string(os.PathListSeparator)+os.Getenv("PATH"))
})

// builtProgram returns the path of the real program. The first call builds it, and puts its folder first on PATH.
func builtProgram(t *testing.T) string {
	t.Helper()
	path, err := buildProgram()
	must(t, err)
	return path
}

func TestMain(m *testing.M) {
	flag.Parse()
	flag.Set("test.parallel", "10000") // turns limit the load instead
	// Under nohup the program would inherit an ignored SIGHUP. Handling it here restores the default for children.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	// The same goes for SIGINT, if a shell script has started the tests in the background.
	if signal.Ignored(os.Interrupt) {
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	}
	testtool.Run(m)
}

// turns limits how many tests run at once, so that none of them misses a deadline of the program.
type turns chan struct{}

var worldTurns = make(turns, 3*runtime.GOMAXPROCS(0))

// take waits for a free turn.
func (t turns) take() (done func()) {
	t <- struct{}{}
	return func() { <-t }
}

// newApp returns the program for a run in this process, without input or signals. The caller sets its output streams.
func newApp(transport http.RoundTripper) *cli.App {
	return &cli.App{
		Env:     program.Env(transport),
		Stdin:   strings.NewReader(""),
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} },
	}
}
