package e2e

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// person runs a command at a terminal with typed input. It returns the exit code, stdout and stderr.
func person(t *testing.T, dir string, lines []string, args ...string) (code int, out, questions string) {
	t.Helper()
	return atTerminal(dir, "", lines, args...)
}

// atTerminal is person with a value for the variable CI.
func atTerminal(dir, ci string, lines []string, args ...string) (code int, out, questions string) {
	a, stdout, stderr := inDir(dir)
	a.Getenv = withCI(ci)
	a.Stdin = strings.NewReader(strings.Join(lines, "\n"))
	a.Terminal = cli.Terminal{In: true, Out: true, Width: 80}
	code = a.Run(context.Background(), append(args, "--no-color"))
	return code, stdout.String(), stderr.String()
}

// inDir returns the program in a folder, with its output captured.
func inDir(dir string) (a *cli.App, stdout, stderr *strings.Builder) {
	a, stdout, stderr = newApp(nil), &strings.Builder{}, &strings.Builder{}
	a.Stdout, a.Stderr = stdout, stderr
	a.Terminal = cli.Terminal{}
	a.Getwd = func() (string, error) { return dir, nil }
	a.Getenv = withCI("")
	return a, stdout, stderr
}

// withCI is os.Getenv with a fixed value for CI, so that the program behaves the same wherever the tests run.
func withCI(ci string) func(string) string {
	return func(name string) string {
		if name == "CI" {
			return ci
		}
		return os.Getenv(name)
	}
}

func write(t *testing.T, dir, name, content string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	must(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

const page = `Resources:
  Page:
    Type: Std::FS::File
    Properties: {Path: ./out/page.html, Content: hello}
`

func TestADeployAtATerminalRunsOnlyWhenYesIsTyped(t *testing.T) {
	dir := t.TempDir()
	file := write(t, dir, "site.yaml", page)
	for _, typed := range [][]string{nil, {""}, {"y"}, {"YES"}, {"Page"}} {
		code, _, questions := person(t, dir, typed, "deploy", file)
		if code != 1 || exists(filepath.Join(dir, "out")) {
			t.Errorf("typed %q: exit %d, made: %v", typed, code, exists(filepath.Join(dir, "out")))
		}
		if !strings.Contains(questions, "type yes") {
			t.Errorf("typed %q: stderr says\n%s", typed, questions)
		}
	}
	code, out, _ := person(t, dir, []string{"yes"}, "deploy", file)
	if code != 0 || !exists(filepath.Join(dir, "out/page.html")) {
		t.Errorf("typed yes: exit %d\n%s", code, out)
	}
	if plan, outcome := strings.Index(out, "+  Page  file"), strings.Index(out, "done      Page"); plan < 0 || outcome < plan {
		t.Errorf("the plan stands at %d, the outcome at %d:\n%s", plan, outcome, out)
	}
}

func TestYesAtATerminalAsksNothing(t *testing.T) {
	dir := t.TempDir()
	code, _, questions := person(t, dir, nil, "deploy", write(t, dir, "site.yaml", page), "--yes")
	if code != 0 || strings.Contains(questions, "type ") {
		t.Errorf("exit %d, stderr\n%s", code, questions)
	}
}

// uncertain returns a world in which the create of an API was executed and never answered.
func uncertain(t *testing.T) *world {
	t.Helper()
	w := newWorld(t).enter()
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	if code, out, q := person(t, w.dir, nil, "deploy", w.file("api.yaml", oneApi), "--yes", "--strict"); code != 3 {
		t.Fatalf("exit %d, want 3\n%s\n%s", code, out, q)
	}
	return w
}

// deployedSite returns a folder in which page is deployed as the stack site.
func deployedSite(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if code, _, q := person(t, dir, []string{"yes"}, "deploy", write(t, dir, "site.yaml", page)); code != 0 {
		t.Fatalf("exit %d: %s", code, q)
	}
	return dir
}

func TestRecoverAtATerminalStepsThroughAndSendsNothingBeforeTheSummary(t *testing.T) {
	w := uncertain(t)
	for why, typed := range map[string][]string{
		"nothing typed leaves it for later":     {""},
		"later":                                 {"later"},
		"stopped":                               {"q", "reclaim", "yes"},
		"the summary not confirmed":             {"reclaim", "no"},
		"a choice that is not offered, then on": {"retry", ""},
		"looked at again, then left":            {"look", ""},
	} {
		code, out, questions := person(t, w.dir, typed, "recover", "api")
		if code != 3 || !strings.Contains(out, "reclaim: Adds") || len(w.status().Uncertain) != 1 {
			t.Errorf("%s: exit %d\n%s\n%s", why, code, out, questions)
		}
	}
	w.wantsSent("CreateApi", 1)
	w.wantsSent("DeleteApi", 0)
	code, _, questions := person(t, w.dir, []string{"reclaim", "yes"}, "recover", "api")
	if code != 0 {
		t.Errorf("reclaim, yes: exit %d\n%s", code, questions)
	}
	w.wantsSent("CreateApi", 1)
}

func TestASignalEndsAQuestion(t *testing.T) {
	for sig, want := range map[os.Signal]int{os.Interrupt: 130, syscall.SIGTERM: 143} {
		dir := t.TempDir()
		a, _, stderr := inDir(dir)
		in, _ := io.Pipe() // nobody ever types
		a.Stdin, a.Terminal = in, cli.Terminal{In: true, Out: true}
		ch := make(chan os.Signal, 1)
		a.Signals = func() (<-chan os.Signal, func()) { return ch, func() {} }
		a.Stderr = writer(func(b []byte) (int, error) {
			if strings.Contains(string(b), "type yes") {
				ch <- sig
			}
			return stderr.Write(b)
		})
		if code := a.Run(context.Background(), []string{"deploy", write(t, dir, "site.yaml", page)}); code != want {
			t.Errorf("%s: exit %d, want %d\n%s", sig, code, want, stderr)
		}
		if exists(filepath.Join(dir, "out")) || !strings.HasSuffix(stderr.String(), "\nreclaim: interrupted\n") {
			t.Errorf("%s: something was made, or stderr ends in other words than that it was interrupted:\n%s", sig, stderr)
		}
	}
}

type writer func([]byte) (int, error)

func (w writer) Write(b []byte) (int, error) { return w(b) }

func TestAClosedPipeEndsNoRunAndIsNoSuccess(t *testing.T) {
	dir := t.TempDir()
	a, _, stderr := inDir(dir)
	a.Stdout = writer(func([]byte) (int, error) { return 0, syscall.EPIPE })
	code := a.Run(context.Background(), []string{"deploy", write(t, dir, "site.yaml", page), "--yes"})
	if code != 1 || !exists(filepath.Join(dir, "out/page.html")) {
		t.Errorf("exit %d, deployed: %v", code, exists(filepath.Join(dir, "out/page.html")))
	}
	if !strings.Contains(stderr.String(), "broken pipe") {
		t.Errorf("stderr does not say why:\n%s", stderr)
	}
}

func TestColoursAreOnlyForTerminalsThatWantThem(t *testing.T) {
	dir := t.TempDir()
	file := write(t, dir, "site.yaml", page)
	coloured := func(env string, terminal bool, args ...string) bool {
		a, out, _ := inDir(dir)
		a.Terminal.Out = terminal
		a.Getenv = func(k string) string {
			if k == "NO_COLOR" {
				return env
			}
			return ""
		}
		if code := a.Run(context.Background(), append([]string{"plan", file}, args...)); code != 0 {
			t.Fatalf("exit %d", code)
		}
		return strings.Contains(out.String(), "\x1b[")
	}
	for why, got := range map[string]bool{
		"a file": coloured("", false), "NO_COLOR=0, which is not empty": coloured("0", true), "--no-color": coloured("", true, "--no-color"),
		"--plain": coloured("", true, "--plain"), "--json": coloured("", true, "--json"),
	} {
		if got {
			t.Errorf("%s: there are colours", why)
		}
	}
	if !coloured("", true) {
		t.Error("a terminal gets no colours")
	}
}

// S25
func TestADecisionToDeleteAsksAboutDataLoss(t *testing.T) {
	w := newWorld(t).enter()
	w.file("logs.yaml", "Resources:\n  Logs:\n    Type: AWS::Logs::LogGroup\n    Properties: {LogGroupName: /orders}\n")
	w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.ExecutedUnanswered})
	w.exits(3, "deploy", "logs.yaml", "--yes", "--scope", scope, "--strict")
	code, _, questions := person(t, w.dir, []string{"delete", "/orders", "", "yes"}, "recover", "logs")
	if code != 3 || w.sent("DeleteLogGroup") != 0 || !strings.Contains(questions, "type Logs") {
		t.Fatalf("without consent: exit %d, deleted %d times\n%s", code, w.sent("DeleteLogGroup"), questions)
	}
	code, _, questions = person(t, w.dir, []string{"delete", "/orders", "Logs", "yes"}, "recover", "logs")
	if code != 0 || w.sent("DeleteLogGroup") != 1 {
		t.Errorf("with consent: exit %d, deleted %d times\n%s", code, w.sent("DeleteLogGroup"), questions)
	}
}

func TestStatusIsBriefOnlyForAPersonAtATerminal(t *testing.T) {
	w := uncertain(t)
	_, brief, _ := person(t, w.dir, nil, "status", "api")
	wants(t, "a terminal", brief, "uncertain create: Api", "next: reclaim recover api\n")
	if strings.Count(brief, "\n") > 6 || strings.Contains(brief, "records") {
		t.Errorf("status prints\n%s", brief)
	}
	_, inCI, _ := atTerminal(w.dir, "true", nil, "status", "api")
	_, plain, _ := person(t, w.dir, nil, "status", "api", "--plain")
	for _, long := range []string{inCI, plain, w.exits(0, "status", "api").stdout} {
		wants(t, "the long form", long, "records    1 creating")
	}
}
