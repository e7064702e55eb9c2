// Command reclaim deploys CloudFormation templates, and recovers deploys that were killed.
//
// This package only connects the commands to the store, the providers and the process.
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"syscall"

	"golang.org/x/term"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	_ "reclaim/engine/support/crash/armed" // empty without the build tag "crash"
	"reclaim/engine/support/trace"
	"reclaim/providers"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/sandbox"
	"reclaim/store"
	"reclaim/store/locate"
	"reclaim/ui/cli"
)

// Set by the linker: -X main.version=1.2.3.
var version, commit, date string

// gcPercent replaces Go's default of 100. Commands are short, so they trade some memory for fewer garbage collections.
const gcPercent = 200

func main() {
	abortOnCrash()
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	os.Exit(program().Run(context.Background(), os.Args[1:]))
}

// abortOnCrash makes a panic, or a lack of memory, end the process with SIGABRT.
// Go's own exit code is 2, which a pipeline reads as "changes found".
func abortOnCrash() {
	// A core file would hold credentials and secrets. Where the limit cannot be set, the system's own applies.
	var core syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_CORE, &core) == nil {
		core.Cur = 0
		_ = syscall.Setrlimit(syscall.RLIMIT_CORE, &core)
	}
	debug.SetTraceback("crash")
}

func program() *cli.App {
	// A closed pipe must not kill a run halfway.
	signal.Ignore(syscall.SIGPIPE)
	return &cli.App{
		Build:    build(),
		Stdin:    os.Stdin,
		Stdout:   os.Stdout,
		Stderr:   os.Stderr,
		Terminal: terminal(),
		Signals:  signals,
		Sim:      newSim,
		Env:      environment(),
	}
}

func environment() workspace.Env {
	return workspace.Env{
		Getenv:        os.Getenv,
		Getwd:         os.Getwd,
		Clock:         deploy.WallClock(),
		OpenStore:     openStore,
		NewStoreAdmin: func(o workspace.StoreOptions) workspace.StoreAdmin { return storeAdmin(o) },
		Discover:      store.Discover,
		Types: workspace.Types{
			Lookup:      providers.Lookup,
			Names:       providers.Names,
			Native:      providers.Native,
			Slow:        providers.Slow,
			Wait:        providers.Wait,
			Refused:     providers.Refused,
			Actions:     providers.Actions,
			Permissions: providers.Permissions,
		},
		OpenCloud: openCloud,
		MachineID: store.MachineID,
		Owner:     store.Owner,
		Alive:     store.Alive,
	}
}

func build() cli.Build {
	b := cli.Build{Version: version, Commit: commit, Date: date, Go: runtime.Version(), OS: runtime.GOOS, Arch: runtime.GOARCH}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return b
	}
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision" && b.Commit == "":
			b.Commit = s.Value
		case s.Key == "vcs.time" && b.Date == "":
			b.Date = s.Value
		}
	}
	if b.Version == "" {
		b.Version = info.Main.Version
	}
	return b
}

func terminal() cli.Terminal {
	t := cli.Terminal{
		In:  term.IsTerminal(int(os.Stdin.Fd())),
		Out: term.IsTerminal(int(os.Stdout.Fd())),
		Err: term.IsTerminal(int(os.Stderr.Fd())),
	}
	if w, _, err := term.GetSize(int(os.Stdout.Fd())); err == nil {
		t.Width = w
	}
	if out, err := os.Stdout.Stat(); err == nil {
		if notes, err := os.Stderr.Stat(); err == nil {
			t.Together = os.SameFile(out, notes)
		}
	}
	return t
}

// signals delivers requests to stop, except those that the parent ignores (nohup).
func signals() (<-chan os.Signal, func()) {
	ch := make(chan os.Signal, 4)
	for _, s := range []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGHUP} {
		if !signal.Ignored(s) {
			signal.Notify(ch, s)
		}
	}
	return ch, func() { signal.Stop(ch) }
}

func openStore(location string, o workspace.StoreOptions) (workspace.Store, error) {
	admin := storeAdmin(o)
	place, err := admin.Place(trace.With(context.Background(), o.Tracer), location)
	if err != nil {
		return nil, err
	}
	if place.Team != nil {
		place.Team.Offline = o.Offline
		place.Team.Background = o.Background
	}
	s, err := store.Open(place.Dir, store.Options{
		Team:     place.Team,
		Log:      admin.Log,
		Create:   o.Create,
		Import:   o.Import,
		ReadOnly: o.ReadOnly,
		AsItIs:   o.AsItIs,
	})
	if err != nil {
		return nil, err
	}
	return s, nil
}

func storeAdmin(o workspace.StoreOptions) locate.Admin {
	return locate.Admin{
		Defaults: locate.Defaults{Region: o.Region, Profile: o.Profile},
		Log:      func(format string, a ...any) { o.Note(fmt.Sprintf(format, a...)) },
	}
}

func openCloud(ctx context.Context, c workspace.CloudConfig, types []string) (workspace.Cloud, error) {
	return providers.Open(ctx, providers.Config{
		Region:    c.Region,
		Profile:   c.Profile,
		Role:      c.Role,
		Machine:   c.Machine,
		MinWindow: c.MinWindow,
		Timeouts:  c.Timeouts,
		Pace:      c.Pace,
	}, types)
}

func newSim(o cli.SimOptions) (cli.Sim, error) {
	cfg := awssim.Config{Region: o.Region, StateFile: o.StateFile, Scale: o.DelayScale, LikeAWS: o.LikeAWS}
	if o.UsedAccount {
		cfg.Strangers = awssim.UsualStrangers
	}
	return sandbox.Start(o.Address, cfg)
}
