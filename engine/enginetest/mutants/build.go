package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
)

const (
	// scriptsFolder has the tests that start the built program.
	scriptsFolder = "ui/cli/e2e"
	// withLimits is a shell script that limits a process to 5 seconds of CPU time and 4 GB, because a mutant can loop
	// for ever, and a long search would be repeated for each suspect. Unlike a short timeout, these limits do not
	// depend on the machine's load.
	withLimits = `ulimit -t 5; ulimit -d 4000000; exec "$0" "$@"`
)

// scriptsByTest has the scripts that each test runs. Each script is treated as a test of its own.
var scriptsByTest = map[string]string{
	"TestScripts":               "testdata/scripts/*.txtar",
	"TestScriptsOfTheFullSuite": "testdata/scripts/full/*.txtar",
	"TestScriptsWithProcesses":  "testdata/scripts/process/*.txtar",
}

// scenarioFolders have the whole runs of the application on a simulated clock.
var scenarioFolders = []string{"engine/app", "engine/enginetest/scenarios", "engine/move"}

// A build compiles and runs tests with the instrumented sources.
type build struct {
	dir     string   // a temporary folder for the overlay and the binaries
	folders []string // the mutated packages
}

// A test is a top-level test or a script.
type test struct{ folder, name string }

func (t test) String() string { return t.folder + " " + t.name }

// runsEvenIfSlow reports whether a test runs without -short. Scenarios and scripts do, because many conditions have no
// other test.
func (t test) runsEvenIfSlow() bool {
	parent, _, _ := strings.Cut(t.name, "/")
	_, isScript := scriptsByTest[parent]
	return isScript || slices.Contains(scenarioFolders, t.folder)
}

func (b build) overlay() string    { return filepath.Join(b.dir, "overlay.json") }
func (b build) program() string    { return filepath.Join(b.dir, "reclaim") }
func (b build) testBinary() string { return filepath.Join(b.dir, "suite.test") }

// compile builds the suite of a folder in place of the previous suite, and returns its tests.
// It returns no tests if they import none of the mutated packages.
func (b build) compile(ctx context.Context, suite string) ([]test, error) {
	folder := filepath.Clean(suite)
	listing, err := output(exec.CommandContext(ctx, "go", "list", "-test", "-deps", "./"+folder))
	if err != nil {
		return nil, err
	}
	isListed := func(pkg string) bool { return strings.Contains(listing, "/"+pkg+"\n") }
	hasTests := isListed(folder + ".test")
	isAffected := slices.ContainsFunc(b.folders, isListed)
	if !hasTests || !isAffected {
		return nil, nil
	}
	if folder == scriptsFolder {
		if err := b.link(ctx, b.program(), ".", "build"); err != nil {
			return nil, err
		}
	}
	if err := b.link(ctx, b.testBinary(), "./"+folder, "test", "-c"); err != nil {
		return nil, err
	}
	return b.listTests(ctx, folder)
}

func (b build) link(ctx context.Context, binary, pkg string, command ...string) error {
	args := slices.Concat(command, []string{"-overlay", b.overlay(), "-ldflags=-s", "-o", binary, pkg})
	_, err := output(exec.CommandContext(ctx, "go", args...))
	return err
}

func (b build) listTests(ctx context.Context, folder string) ([]test, error) {
	names, err := output(b.command(ctx, folder, "-test.list", "^(Test|Fuzz)"))
	if err != nil {
		return nil, err
	}
	var tests []test
	for name := range strings.FieldsSeq(names) {
		pattern, runsScripts := scriptsByTest[name]
		if !runsScripts {
			tests = append(tests, test{folder, name})
			continue
		}
		scripts, err := filepath.Glob(pattern)
		if err != nil {
			return nil, err
		}
		for _, script := range scripts {
			tests = append(tests, test{folder, name + "/" + strings.TrimSuffix(filepath.Base(script), ".txtar")})
		}
	}
	return tests, nil
}

// passes runs one test of the compiled suite without the dropped conditions.
func (b build) passes(ctx context.Context, t test, dropped []condition) (bool, error) {
	ids := lists.Map(dropped, func(c condition) string { return strconv.Itoa(c.id) })
	return b.runTest(ctx, t, strings.Join(ids, " "))
}

// trace runs one test without a mutant. It returns those of the conditions that were ever decisive in that run.
func (b build) trace(ctx context.Context, t test, conditions []condition) (decisive []condition, passed bool, _ error) {
	file, err := os.CreateTemp(b.dir, "trace-")
	if err != nil {
		return nil, false, err
	}
	defer file.Close()
	passed, err = b.runTest(ctx, t, ":"+file.Name())
	if err != nil {
		return nil, false, err
	}
	text, err := io.ReadAll(file)
	ids := strings.Fields(string(text))
	isDecisive := func(c condition) bool { return slices.Contains(ids, strconv.Itoa(c.id)) }
	return lists.Filter(conditions, isDecisive), passed, err
}

// runTest reports whether a test passes with a setting of the switch. See switchSource.
func (b build) runTest(ctx context.Context, t test, setting string) (bool, error) {
	pattern := "^" + strings.ReplaceAll(t.name, "/", "$/^") + "$"
	short := "-test.short=" + strconv.FormatBool(!t.runsEvenIfSlow())
	cmd := b.command(ctx, t.folder, "-test.run", pattern, short, "-test.failfast", "-test.timeout=3m")
	cmd.Env = append(cmd.Env, testtool.MutantsVariable+"="+setting)
	// A test that panics leaves its child processes running, so end the whole process group.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return false, err
	}
	defer syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
	err := cmd.Wait()
	if _, failed := errors.AsType[*exec.ExitError](err); failed {
		return false, ctx.Err()
	}
	return err == nil, err
}

func (b build) command(ctx context.Context, folder string, flags ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "sh", append([]string{"-c", withLimits, b.testBinary()}, flags...)...)
	cmd.Dir = folder
	cmd.Env = append(cmd.Environ(), testtool.ProgramVariable+"="+b.program(), "TMPDIR="+b.dir,
		"RAPID_NOFAILFILE=true", "RAPID_SHRINKTIME=0s")
	return cmd
}

// output runs a command, passes its error messages on, and returns its standard output.
func output(cmd *exec.Cmd) (string, error) {
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w", cmd, err)
	}
	return string(out), nil
}
