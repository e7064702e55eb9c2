// Package e2e tests the built program with real processes, signals and terminals. Only the cloud is simulated.
package e2e

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers"
	"reclaim/store"
	"reclaim/ui/cli"
)

// program is the built binary; its folder is first on PATH.
var program string

func TestMain(m *testing.M) {
	flag.Parse()
	flag.Set("test.parallel", "10000") // turns limit the load instead
	// Under nohup the program would inherit an ignored SIGHUP. Handling it here restores the default for children.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	// The same goes for SIGINT, if a shell script has started the tests in the background.
	if signal.Ignored(os.Interrupt) {
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	}
	testtool.Run(m, func() (err error) {
		program, err = testtool.Build(fmt.Sprint("-race=", racing))
		os.Setenv("PATH", filepath.Dir(program)+string(os.PathListSeparator)+os.Getenv("PATH"))
		return err
	})
}

// turns limits how many tests run at once, so that none of them misses a deadline of the program.
type turns chan struct{}

var (
	worldTurns = make(turns, 3*runtime.GOMAXPROCS(0))
	// A script waits about fifteen times as long as it computes.
	scriptTurns = make(turns, 16*runtime.GOMAXPROCS(0))
)

// take waits for a free turn.
func (t turns) take() (done func()) {
	t <- struct{}{}
	return func() { <-t }
}

// wired returns the program as main wires it, without streams.
func wired() *cli.App {
	return &cli.App{
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} },
		Env: workspace.Env{
			Getenv: os.Getenv,
			Clock:  deploy.WallClock(),
			OpenStore: func(dir string, o workspace.StoreOptions) (workspace.Store, error) {
				return store.Open(dir, store.Options{Create: o.Create, ReadOnly: o.ReadOnly,
					Log: func(format string, a ...any) { o.Note(fmt.Sprintf(format, a...)) }})
			},
			Discover: store.Discover,
			Types: workspace.Types{Lookup: providers.Lookup, Slow: providers.Slow, Wait: providers.Wait,
				Names: providers.Names, Native: providers.Native, Refused: providers.Refused, Actions: providers.Actions},
			OpenCloud: func(ctx context.Context, c workspace.CloudConfig, types []string) (workspace.Cloud, error) {
				return providers.Open(ctx, providers.Config{Region: c.Region, Profile: c.Profile, Machine: c.Machine,
					MinWindow: c.MinWindow, Pace: c.Pace}, types)
			},
			MachineID: store.MachineID,
			Owner:     store.Owner,
			Alive:     store.Alive,
		},
	}
}
