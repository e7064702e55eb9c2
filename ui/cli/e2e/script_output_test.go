package e2e

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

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

// capture NAME REGEXP [FILE] sets a variable to the first match on stdout or in FILE, or to the match's last group.
func capture(ts *testscript.TestScript, _ bool, args []string) {
	file := "stdout"
	if len(args) > 2 {
		file = args[2]
	}
	match := regexp.MustCompile("(?m)" + args[1]).FindStringSubmatch(ts.ReadFile(file))
	if match == nil || match[0] == "" {
		ts.Fatalf("%s has no match for %s", file, args[1])
	}
	ts.Setenv(args[0], match[len(match)-1])
}

// execution NAME [PATH] sets a variable to the ID of the run that the JSON on stdout names, at result.execution or at PATH.
func setRunID(ts *testscript.TestScript, _ bool, args []string) {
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

// held sets $HELD to the runs of all held releases, as --end-hold takes them.
func setHeld(ts *testscript.TestScript, _ bool, _ []string) {
	var reply struct{ Result []struct{ Holds []plan.Hold } }
	ts.Check(json.Unmarshal([]byte(runCommand(ts, "reclaim", []string{"status", "--json"}).stdout), &reply))
	var holds []plan.Hold
	for _, stack := range reply.Result {
		holds = append(holds, stack.Holds...)
	}
	if len(holds) == 0 {
		ts.Fatalf("nothing is held")
	}
	ts.Setenv("HELD", strings.Join(plan.RunsOf(holds), ","))
}

// mode PERM FILE checks a file's permissions.
func hasMode(ts *testscript.TestScript, _ bool, args []string) {
	info, err := os.Stat(ts.MkAbs(args[1]))
	ts.Check(err)
	if got := fmt.Sprintf("%04o", info.Mode().Perm()); got != args[0] {
		ts.Fatalf("%s has mode %s, want %s", args[1], got, args[0])
	}
}
