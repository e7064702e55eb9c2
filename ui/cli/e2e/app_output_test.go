package e2e

import (
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/ui/cli"
)

func TestOnlyATerminalCollapsesTheOutputOfAnAppThatSucceeds(t *testing.T) {
	testtool.Concurrent(t)
	t.Setenv("TERM", "xterm")
	terminal := cli.Terminal{In: true, Out: true, Err: true, Together: true, Width: 80}
	for name, c := range map[string]struct {
		terminal  cli.Terminal
		flags     []string
		fails     bool
		collapses bool
	}{
		"a terminal":      {terminal: terminal, collapses: true},
		"--all":           {terminal: terminal, flags: []string{"--all"}},
		"a screen reader": {terminal: terminal, flags: []string{"--plain"}},
		"a failure":       {terminal: terminal, fails: true},
		"a pipe":          {},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t).enter()
			t.Chdir(w.dir)
			w.file("cdk.json", `{"app": "seq -f 'Bundling %g' 9; test ! -e broken && cp manifest.json t.json cdk.out"}`)
			w.file("manifest.json", `{"artifacts": {"Shop": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "t.json"}}}}`)
			w.file("t.json", `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup"}}}`)
			if c.fails {
				w.file("broken", "")
			}
			a, _, stderr := inDir(w.dir)
			a.Terminal = c.terminal
			if code := a.Run(t.Context(), append([]string{"plan"}, c.flags...)); (code != 0) != c.fails {
				t.Fatalf("exit %d:\n%s", code, stderr)
			}
			want := 9
			if c.collapses {
				want = 0
			}
			if kept := strings.Count(stderr.String(), "reclaim: Bundling"); kept != want {
				t.Errorf("%d lines of the app stay, want %d:\n%s", kept, want, stderr)
			}
			if testtool.Says(stderr.String(), words.AppRanHiding.With()) != c.collapses {
				t.Errorf("the summary line is wrong:\n%s", stderr)
			}
		})
	}
}
