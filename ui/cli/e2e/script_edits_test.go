package e2e

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

// insert FILE before|after REGEXP LINE... adds lines beside the first line that matches.
func insertLines(ts *testscript.TestScript, _ bool, args []string) {
	if len(args) < 4 || !slices.Contains([]string{"before", "after"}, args[1]) {
		ts.Fatalf("usage: insert FILE before|after REGEXP LINE...")
	}
	file, side, pattern, added := args[0], args[1], args[2], args[3:]
	lines := strings.Split(ts.ReadFile(file), "\n")
	position := slices.IndexFunc(lines, regexp.MustCompile(pattern).MatchString)
	if position < 0 {
		ts.Fatalf("%s has no match for %s", file, pattern)
	}
	if side == "after" {
		position++
	}
	lines = slices.Insert(lines, position, added...)
	ts.Check(os.WriteFile(ts.MkAbs(file), []byte(strings.Join(lines, "\n")), 0o644))
}

// CI has only GNU's sed, so running the scripts does not show what the sed of macOS would reject.
func TestScriptsUseSedPortably(t *testing.T) {
	needsGNU := regexp.MustCompile(`(?m)^exec sed (-i |.*\\n).*`)
	for _, script := range scriptsIn(t, everydayScripts, fullScripts, processScripts) {
		text, err := os.ReadFile(script)
		must(t, err)
		for _, line := range needsGNU.FindAll(text, -1) {
			t.Errorf("%s: write -i.old, and add lines with insert: %s", script, line)
		}
	}
}
