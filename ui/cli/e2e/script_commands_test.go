package e2e

import (
	"errors"
	"io"
	"os/exec"
	"regexp"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"reclaim/engine/support/lists"
)

// A launcher runs reclaim with some arguments, in the folder and the environment of a script.
type launcher func(ts *testscript.TestScript, args []string) result

type launcherKey struct{}

func launchProcess(ts *testscript.TestScript, args []string) result {
	return runProcess(ts, "reclaim", args...)
}

func runProcess(ts *testscript.TestScript, name string, args ...string) result {
	err := ts.Exec(name, args...)
	r := result{stdout: ts.ReadFile("stdout"), stderr: ts.ReadFile("stderr")}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		r.code = exit.ExitCode()
		return r
	}
	ts.Check(err)
	return r
}

// runCommand runs reclaim, a pasted line or another program.
func runCommand(ts *testscript.TestScript, name string, args []string) result {
	launch := ts.Value(launcherKey{}).(launcher)
	switch name {
	case "reclaim":
		return launch(ts, args)
	case "pastes":
		return launch(ts, shellArguments(ts, strings.Join(args, " ")))
	}
	return runProcess(ts, name, args...)
}

// shellArguments returns the arguments that reclaim gets if a shell reads the line.
func shellArguments(ts *testscript.TestScript, line string) []string {
	const endOfArgument, endOfCommand = "\037", "\036"
	parsed := runProcess(ts, "sh", "-c", `reclaim() { printf '%s\037' "$@"; printf '\036'; }; `+line)
	args, rest, found := strings.Cut(parsed.stdout, endOfArgument+endOfCommand)
	if parsed.code != 0 || !found || rest != "" {
		ts.Fatalf("%s is not a single reclaim command", line)
	}
	return strings.Split(args, endOfArgument)
}

// publish makes a command's output the stdout and stderr of the script's next lines.
func publish(ts *testscript.TestScript, r result) {
	isPublished := r.stdout == ts.ReadFile("stdout") && r.stderr == ts.ReadFile("stderr")
	if !isPublished {
		io.WriteString(ts.Stdout(), r.stdout)
		io.WriteString(ts.Stderr(), r.stderr)
	}
}

func wantSuccess(ts *testscript.TestScript, neg bool, r result) {
	publish(ts, r)
	if (r.code == 0) == neg {
		ts.Fatalf("unexpected exit code %d", r.code)
	}
}

// reclaim ARGS… runs the program, which must succeed.
func runReclaim(ts *testscript.TestScript, neg bool, args []string) {
	wantSuccess(ts, neg, runCommand(ts, "reclaim", args))
}

// pastes WORDS… runs a reclaim command with the quoting of a shell, as a user does who pastes a printed line.
func pastes(ts *testscript.TestScript, neg bool, args []string) {
	wantSuccess(ts, neg, runCommand(ts, "pastes", args))
}

// exits CODE COMMAND ARGS… checks a command's exit code.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	r := runCommand(ts, args[1], args[2:])
	publish(ts, r)
	if neg == (r.code == want) {
		ts.Fatalf("exit code is %d, want %d", r.code, want)
	}
	ts.Check(checkAgainstReference(r.stdout))
}

// until REGEXP COMMAND ARGS… repeats a command until its stdout has a match.
func repeatUntil(ts *testscript.TestScript, _ bool, args []string) {
	wanted := regexp.MustCompile(args[0])
	var last result
	matched := eventually(func() bool {
		last = runCommand(ts, args[1], args[2:])
		return last.code == 0 && wanted.MatchString(last.stdout)
	})
	publish(ts, last)
	if !matched {
		ts.Fatalf("stdout never has a match for %s", wanted)
	}
}

// repeats N COMMAND ARGS… runs a command N times, with the number of the round in place of each %d. Each run must succeed.
func repeats(ts *testscript.TestScript, _ bool, args []string) {
	rounds, err := strconv.Atoi(args[0])
	ts.Check(err)
	var last result
	for round := 1; round <= rounds && last.code == 0; round++ {
		numbered := lists.Map(args[2:], strings.NewReplacer("%d", strconv.Itoa(round)).Replace)
		last = runCommand(ts, args[1], numbered)
	}
	wantSuccess(ts, false, last)
}

// same DIR COMMAND ARGS… checks that the command changes nothing in DIR.
func storeSame(ts *testscript.TestScript, neg bool, args []string) {
	before, err := checksums(ts.MkAbs(args[0]))
	ts.Check(err)
	publish(ts, runCommand(ts, args[1], args[2:]))
	after, err := checksums(ts.MkAbs(args[0]))
	ts.Check(err)
	if same := before == after; same == neg {
		ts.Fatalf("%s left unchanged by %v: %v", args[0], args[1:], same)
	}
}

// nextLine is a command to run next.
var nextLine = regexp.MustCompile("(?m)^(?:next:|  next) +(reclaim .*)$")

// follows [FROM→TO] [WORDS] runs the first "next:" command on stdout, with FROM replaced by TO and WORDS appended.
func followsNext(ts *testscript.TestScript, neg bool, args []string) {
	m := nextLine.FindStringSubmatch(ts.ReadFile("stdout"))
	if m == nil {
		ts.Fatalf("nothing is said to be next in\n%s", ts.ReadFile("stdout"))
	}
	line := m[1]
	if len(args) > 0 && strings.Contains(args[0], "→") {
		from, to, _ := strings.Cut(args[0], "→")
		if !strings.Contains(line, from) {
			ts.Fatalf("%s does not hold %s", line, from)
		}
		line, args = strings.Replace(line, from, to, 1), args[1:]
	}
	pastes(ts, neg, append([]string{line}, args...))
}
