//go:build long

package inputs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

func TestMain(m *testing.M) { rig.Main(m) }

const scope = "123456789012/eu-west-1"

// A world is a project's folder, which is the current one. The folder also has the store and the simulated cloud's state.
type world struct {
	*testing.T
	dir string
}

func newWorld(t *testing.T) *world {
	w := &world{T: t, dir: t.TempDir()}
	t.Chdir(w.dir)
	return w
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) write(name, text string) {
	w.Helper()
	w.must(os.WriteFile(name, []byte(text), 0o600))
}

// A result is what a command has printed and sent.
type result struct {
	exit           int
	stdout, stderr string
	calls          []awssim.Request
}

// run runs a command line as a new process would. wrap may replace the store, and may be nil.
func (w *world) run(line string, wrap func(workspace.Store) workspace.Store) result {
	w.Helper()
	cloud, err := awssim.New(awssim.Config{ID: "sim-inputs", StateFile: filepath.Join(w.dir, "cloud.json")})
	w.must(err)
	earlierCalls := len(cloud.Log())

	env := rig.NewApp(w.dir, cloud).Env
	open := env.OpenStore
	env.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
		st, err := open(location, o)
		if err != nil || wrap == nil {
			return st, err
		}
		return wrap(st), nil
	}
	var stdout, stderr strings.Builder
	program := cli.App{Env: env, Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr,
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} }}
	exit := program.Run(w.Context(), strings.Fields(line))

	r := result{exit: exit, stdout: stdout.String(), stderr: stderr.String(), calls: cloud.Log()[earlierCalls:]}
	w.must(cloud.Close())
	return r
}

// succeed runs a command line that must exit with 0.
func (w *world) succeed(line string) {
	w.Helper()
	if r := w.run(line, nil); r.exit != 0 {
		w.Fatalf("%s: exit %d\n%s%s", line, r.exit, r.stdout, r.stderr)
	}
}
