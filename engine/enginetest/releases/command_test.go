//go:build long

package releases

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"time"

	"reclaim/ui/cli"
)

// exits runs a command line, checks its exit code, and returns what it has printed.
func (p *pinned) exits(want int, args ...string) string {
	p.Helper()
	exit, stdout, stderr := p.run(args...)
	if exit != want {
		p.Fatalf("%v: exit %d, want %d\n%s%s", args, exit, want, stdout, stderr)
	}
	return stdout
}

// run runs a command line in this process, and lets the cloud come to rest.
func (p *pinned) run(args ...string) (exit int, stdout, stderr string) {
	var printed, notes strings.Builder
	program := &cli.App{
		Env:     p.app.Env,
		Stdin:   strings.NewReader(""),
		Stdout:  &printed,
		Stderr:  &notes,
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} },
	}
	exit = program.Run(p.Context(), slices.Concat(args, []string{"--store", p.app.StorePath}))
	time.Sleep(time.Hour)
	return exit, printed.String(), notes.String()
}

// approved is exits for a command that changes something.
func (p *pinned) approved(want int, args ...string) string {
	p.Helper()
	return p.exits(want, slices.Concat(args, consent)...)
}

var consent = []string{"--yes", "--scope", "123456789012/eu-west-1"}

// result reads the result from what a command has printed with --json.
func (p *pinned) result(printed string, into any) {
	p.Helper()
	must(p.T, json.Unmarshal([]byte(printed), &struct{ Result any }{into}))
}

// enter makes a folder of the archive the current one.
func (p *pinned) enter(folder string) {
	p.app.Getwd = func() (string, error) { return p.path(folder), nil }
	p.app.ReloadProject()
}
