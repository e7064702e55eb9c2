package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/store"
)

// slowScripts wait half a minute or more, mostly for the end of a dead call or of a consistency window.
// They take no turn, because one that started late would go on alone after all the others.
var slowScripts = []string{
	"advice-reverted-key", "app-delete-first", "app-repaired-export", "app-stream", "canary", "delete-first-only-waits",
	"export-new-values", "export-outside", "gateway-public", "group-refresh", "guards-canary", "import-trial-reused-id",
	"import-trial-stopped", "move-version", "move-version-outdated", "one-effect-other-stack", "one-effect-replacement",
	"pipeline", "recover-replace", "revert-unfinished-replacement", "rollback-deleted-first", "rollback-replaced",
	"secret-elsewhere", "throwaway-custom",
}

// The folders of the scripts. docs/dev/contributing.md says which scripts belong in fullScripts.
const (
	everydayScripts = "../../../testdata/scripts"
	fullScripts     = everydayScripts + "/full"
)

// TestScripts runs testdata/scripts. rebuild.txtar tests S59.
func TestScripts(t *testing.T) { runScripts(t, everydayScripts) }

func TestScriptsOfTheFullSuite(t *testing.T) {
	if testing.Short() {
		t.Skip("make test-full runs these scripts")
	}
	runScripts(t, fullScripts)
}

func TestEverySlowScriptExists(t *testing.T) {
	files := lists.Map(scriptsIn(t, everydayScripts, fullScripts), filepath.Base)
	for _, name := range slowScripts {
		if !slices.Contains(files, name+".txtar") {
			t.Errorf("slowScripts names %s, which does not exist", name)
		}
	}
}

func scriptsIn(t *testing.T, folders ...string) (scripts []string) {
	t.Helper()
	for _, folder := range folders {
		files, err := filepath.Glob(filepath.Join(folder, "*.txtar"))
		if err != nil || len(files) == 0 {
			t.Fatalf("no scripts in %s: %v", folder, err)
		}
		scripts = append(scripts, files...)
	}
	return scripts
}

// runScripts runs the scripts of one folder. The other tests wait for its end, because an emulator or the aws CLI could
// take minutes to start beside so many scripts.
func runScripts(t *testing.T, folder string) {
	releases, err := filepath.Abs("../../../testdata/library/out")
	if err != nil {
		t.Fatal(err)
	}
	canaries, err := filepath.Abs("../../../testdata/canary")
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Files:               scriptsIn(t, folder),
		RequireExplicitExec: true,
		ContinueOnError:     true,
		RequireUniqueNames:  true,
		Setup: func(env *testscript.Env) error {
			env.Setenv("HOME", filepath.Join(env.WorkDir, "home"))
			env.Setenv("MACHINE", store.MachineID())
			if err := copyMachineID(env.Getenv("HOME")); err != nil {
				return err
			}
			env.Setenv(testtool.MutantsVariable, os.Getenv(testtool.MutantsVariable))
			env.Setenv("LIBRARY", releases)
			env.Setenv("CANARY", canaries)
			env.Setenv("ROLLING", filepath.Join(canaries, "../rolling"))
			name := strings.TrimPrefix(filepath.Base(env.WorkDir), "script-")
			if !slices.Contains(slowScripts, name) {
				env.Defer(scriptTurns.take())
			}
			cloud, err := startCloud("sim-script")
			if err == nil {
				env.Values[cloudKey{}] = cloud
				env.Defer(cloud.stop)
			}
			return err
		},
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits": exits, "json": jsonHolds, "same": storeSame, "lock": makeLock, "sim": useCloud, "fault": addFault, "sent": wasSent,
			"mode": hasMode, "execution": setExecution, "says": says, "interrupts": interrupts, "loses-store": losesStore,
			"keyless": makeKeyless, "follows": followsNext, "faultless": dropFaults, "action": strangerActs,
			"unusable": makeUnusable, "torn": makeTornLock, "capture": capture, "settled": awaitStacks, "until": repeatUntil,
			"serves": serves,
		},
	})
}

// copyMachineID copies this user's machine ID into a script's home folder, so that $MACHINE is valid there.
// Only macOS needs the copy, because Linux has one ID for the whole system.
func copyMachineID(home string) error {
	if runtime.GOOS != "darwin" {
		return nil
	}
	const file = "Library/Application Support/reclaim/machine-id"
	id, err := os.ReadFile(filepath.Join(os.Getenv("HOME"), file))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Join(home, filepath.Dir(file)), 0o700); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(home, file), id, 0o600)
}

// exits CODE COMMAND ARGS… checks a command's exit code.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	err = ts.Exec(args[1], args[2:]...)
	got := 0
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		got = exit.ExitCode()
	} else {
		ts.Check(err)
	}
	if neg == (got == want) {
		ts.Fatalf("exit code is %d, want %d\nstdout: %s\nstderr: %s", got, want, ts.ReadFile("stdout"), ts.ReadFile("stderr"))
	}
	ts.Check(checkAgainstReference(ts.ReadFile("stdout")))
}

// until REGEXP COMMAND ARGS… repeats a command until its stdout has a match.
func repeatUntil(ts *testscript.TestScript, _ bool, args []string) {
	wanted := regexp.MustCompile(args[0])
	matches := func() bool {
		err := ts.Exec(args[1], args[2:]...)
		return err == nil && wanted.MatchString(ts.ReadFile("stdout"))
	}
	if !eventually(matches) {
		ts.Fatalf("stdout never has a match for %s", wanted)
	}
}

// says FILE CODE ARGS… checks for the sentence of a code in engine/words. A missing argument, or * in one, matches anything.
func says(ts *testscript.TestScript, neg bool, args []string) {
	message := words.Message{Code: words.Code(args[1]), Args: args[2:]}
	if message.Code.With().String() == args[1] {
		ts.Fatalf("unknown code %s", message.Code)
	}
	if testtool.Says(ts.ReadFile(args[0]), message) == neg {
		ts.Fatalf("%s has %q: %t", args[0], message, neg)
	}
}

// json FILE PATH=VALUE … compares values at paths such as a.b.0.c as text. PATH=* checks presence; PATH@ is a list's length.
func jsonHolds(ts *testscript.TestScript, neg bool, args []string) {
	dec := json.NewDecoder(strings.NewReader(ts.ReadFile(args[0])))
	var doc any
	ts.Check(dec.Decode(&doc))
	if _, err := dec.Token(); err != io.EOF {
		ts.Fatalf("%s holds more than one JSON value", args[0])
	}
	ts.Check(checkAgainstReference(ts.ReadFile(args[0])))
	for _, a := range args[1:] {
		path, want, _ := strings.Cut(a, "=")
		got, ok := at(doc, path)
		if hit := ok && (want == "*" || got == want); hit == neg {
			ts.Fatalf("%s is %s, want %s, in\n%s", path, got, want, ts.ReadFile(args[0]))
		}
	}
}

func at(doc any, path string) (string, bool) {
	path, length := strings.CutSuffix(path, "@")
	for step := range strings.SplitSeq(path, ".") {
		switch d := doc.(type) {
		case map[string]any:
			var ok bool
			if doc, ok = d[step]; !ok {
				return "absent", false
			}
		case []any:
			i, err := strconv.Atoi(step)
			if err != nil || i >= len(d) {
				return "absent", false
			}
			doc = d[i]
		default:
			return "absent", false
		}
	}
	if list, ok := doc.([]any); ok && length {
		return strconv.Itoa(len(list)), true
	}
	if text, ok := doc.(string); ok {
		return text, true
	}
	b, _ := json.Marshal(doc)
	return string(b), true
}

// same DIR COMMAND ARGS… checks that the command changes nothing in DIR.
func storeSame(ts *testscript.TestScript, neg bool, args []string) {
	before, err := checksums(ts.MkAbs(args[0]))
	ts.Check(err)
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		ts.Logf("%v", err)
	}
	after, err := checksums(ts.MkAbs(args[0]))
	ts.Check(err)
	if same := before == after; same == neg {
		ts.Fatalf("%s left unchanged by %v: %v", args[0], args[1:], same)
	}
}

// capture NAME REGEXP sets a variable to the first match on stdout.
func capture(ts *testscript.TestScript, _ bool, args []string) {
	match := regexp.MustCompile(args[1]).FindString(ts.ReadFile("stdout"))
	if match == "" {
		ts.Fatalf("stdout has no match for %s", args[1])
	}
	ts.Setenv(args[0], match)
}

// execution NAME [PATH] sets a variable to the execution that the JSON on stdout names, at result.execution or at PATH.
func setExecution(ts *testscript.TestScript, _ bool, args []string) {
	path := "result.execution"
	if len(args) > 1 {
		path = args[1]
	}
	var doc any
	ts.Check(json.Unmarshal([]byte(ts.ReadFile("stdout")), &doc))
	id, ok := at(doc, path)
	if !ok || !strings.HasPrefix(id, "e-") {
		ts.Fatalf("%s is %q, want an execution, in\n%s", path, id, ts.ReadFile("stdout"))
	}
	ts.Setenv(args[0], id)
}

// mode PERM FILE checks a file's permissions.
func hasMode(ts *testscript.TestScript, _ bool, args []string) {
	info, err := os.Stat(ts.MkAbs(args[1]))
	ts.Check(err)
	if got := fmt.Sprintf("%04o", info.Mode().Perm()); got != args[0] {
		ts.Fatalf("%s has mode %s, want %s", args[1], got, args[0])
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
	err := ts.Exec("sh", "-c", strings.Join(append([]string{line}, args...), " "))
	if (err != nil) != neg {
		ts.Fatalf("%s: %v\nstdout: %s\nstderr: %s", line, err, ts.ReadFile("stdout"), ts.ReadFile("stderr"))
	}
}
