package cli

import (
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/input/params"
	"reclaim/engine/support/signin"
)

func TestParametersAreSplitFromOtherArguments(t *testing.T) {
	for why, c := range map[string]struct{ args, given, rest, params []string }{
		"without the flag, an argument with = is a file": {args: []string{"A=1"}, rest: []string{"A=1"}},
		"several after the file": {args: []string{"f.yaml", "B=2"}, given: []string{"A=1"}, rest: []string{"f.yaml"},
			params: []string{"A=1", "B=2"}},
		"several before the file": {args: []string{"B=2", "f.yaml"}, given: []string{"A=1"}, rest: []string{"f.yaml"},
			params: []string{"A=1", "B=2"}},
		"a path with = in it stays a path": {args: []string{"./a=b.yaml"}, given: []string{"A=1"}, rest: []string{"./a=b.yaml"},
			params: []string{"A=1"}},
		"a file of parameters": {args: []string{"f.yaml", "file://p.json"}, given: []string{"A=1"}, rest: []string{"f.yaml"},
			params: []string{"A=1", "file://p.json"}},
	} {
		rest, given := splitParameters(c.args, c.given, params.IsArgument)
		if d := cmp.Diff([][]string{c.rest, c.params}, [][]string{rest, given}); d != "" {
			t.Errorf("%s: %s", why, d)
		}
	}
}

func TestTheFirstSignalDrainsAndTheSecondStops(t *testing.T) {
	var out strings.Builder
	stopped := false
	in := &interrupts{stderr: &out, signIns: signin.New(), cancel: func() { stopped = true }}
	drain := in.graceful()
	in.signal(syscall.SIGTERM)
	select {
	case <-drain:
	default:
		t.Fatal("the first signal did not drain")
	}
	if stopped || !strings.Contains(out.String(), "Ctrl-C") {
		t.Errorf("stopped %v, out %q", stopped, &out)
	}
	in.signal(os.Interrupt)
	if !stopped || in.Code() != exitTerminated {
		t.Errorf("after the second: stopped %v, code %d; the code is the first signal's", stopped, in.Code())
	}
}

func TestTheSearchForAFreeFolderEndsAtAnError(t *testing.T) {
	if name := os.DevNull + "/demo"; freeFolder(name) != name {
		t.Errorf("got %s", freeFolder(name))
	}
}

// testSession reads the given input and collects all output.
func testSession(input string, width int) (*session, *strings.Builder) {
	out := &strings.Builder{}
	a := &App{Env: workspace.Env{Clock: deploy.WallClock()}, Stdin: strings.NewReader(input), Stdout: out, Stderr: out, Terminal: Terminal{Width: width}}
	return a.newSession(), out
}
