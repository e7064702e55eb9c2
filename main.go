// Command reclaim deploys CloudFormation templates, and recovers deploys that were killed.
//
// This package only connects the commands to the process. Package ui/program supplies the stores and the providers.
package main

import (
	"context"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"syscall"

	"golang.org/x/term"

	_ "reclaim/engine/support/crash/armed" // empty without the build tag "crash"
	"reclaim/providers/awssim"
	"reclaim/providers/awssim/sandbox"
	"reclaim/ui/cli"
	"reclaim/ui/program"
)

// version is what every build reports. The Makefile reads this line to name the packages.
const version = "v0.11.0"

// The linker sets commit and date for the packages of make dist. Other builds get them from Go's build information.
var commit, date string

// gcPercent replaces Go's default of 100. Commands are short, so they trade some memory for fewer garbage collections.
const gcPercent = 200

func main() {
	abortOnCrash()
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	os.Exit(newApp().Run(context.Background(), os.Args[1:]))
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

func newApp() *cli.App {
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
		Env:      program.Env(nil),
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

func newSim(o cli.SimOptions) (cli.Sim, error) {
	cfg := awssim.Config{Region: o.Region, StateFile: o.StateFile, Scale: o.DelayScale, LikeAWS: o.LikeAWS}
	if o.UsedAccount {
		cfg.Strangers = awssim.UsualStrangers
	}
	return sandbox.Start(o.Address, cfg)
}
