package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

const checkout = "../../.."

func TestEveryCommandOfThePagesDoesWhatTheySay(t *testing.T) {
	t.Parallel()
	for _, path := range testtool.Pages(t, checkout) {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(filepath.Join(checkout, path))
			if err != nil {
				t.Fatal(err)
			}
			p, err := parsePage(string(text))
			if err != nil {
				t.Fatal(err)
			}
			for _, m := range p.mentions {
				if err := checkMention(m.command); err != nil {
					t.Errorf("line %d: `%s`: %v", m.line, m.command, err)
				}
			}
			if len(p.steps) > 0 {
				p.run(t)
			}
		})
	}
}

func (p docPage) run(t *testing.T) {
	testtool.Need(t, "curl")
	sh := newShell(t)
	for _, s := range p.steps {
		if strings.Contains(s.command+s.text, "jq ") {
			testtool.Need(t, "jq")
		}
		if s.file != "" {
			sh.save(filepath.Join(sh.dir, s.file), s.text)
			continue
		}
		if s.keys != "" {
			keyStories[s.keys](sh, sh.world.terminal(80, 24))
			continue
		}
		output, exit := sh.runStep(s)
		t.Logf("$ %s\n%s", s.command, output)
		if exit != s.exit {
			t.Fatalf("line %d: %s\nexit code is %d, the page says %d\n%s", s.line, s.command, exit, s.exit, output)
		}
		if !printed(s.output, output) {
			t.Fatalf("line %d: %s\nthe page says:\n%s\nit printed:\n%s", s.line, s.command, strings.Join(s.output, "\n"), output)
		}
	}
}

// printed reports whether output is what a page shows: … in a line stands for any text, a line of only … for any lines.
func printed(want []string, output string) bool {
	pattern := "^"
	for _, line := range want {
		if line == "…" {
			pattern += `(?:.*\n)*`
			continue
		}
		pattern += strings.ReplaceAll(regexp.QuoteMeta(line), "…", ".*") + `[ ]*\n`
	}
	if output != "" && !strings.HasSuffix(output, "\n") {
		output += "\n"
	}
	return regexp.MustCompile(pattern + "$").MatchString(output)
}
