package e2e

import (
	"regexp"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// nextLine is a command to run next.
var nextLine = regexp.MustCompile("(?m)^next: +(reclaim .*)$")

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
