package tui

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// retiredTerms matches the words and signs that the screens have given up; the manual's table has their successors.
var retiredTerms = regexp.MustCompile(`(?i)\b(not compared|not read\b[^ ]|candidates?|unfinished creates?|left ?overs?|tombstones?|taken down|` +
	`dead|mixed|left out|leave it out|split|keep for now|ordinary|follows|kept on purpose|partly|unknown)\b|` +
	`\((old|new)\)|\[[.?]\]|≠|[▸▾] \+|[│>] ?[=*↑] [A-Za-z]\S*  `)

func TestTheMainScreensHaveNoRetiredTerm(t *testing.T) {
	for _, screen := range []string{"stacks", "stages", "app", "plan", "deploy", "destroy", "rollback", "run", "recovery", "orphans"} {
		files, err := filepath.Glob(filepath.Join(root, "testdata/screens", screen+"*.txt"))
		if err != nil || len(files) == 0 {
			t.Fatalf("no picture of %s: %v", screen, err)
		}
		for _, file := range files {
			picture, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if found := retiredTerms.FindAllString(string(picture), -1); found != nil {
				t.Errorf("%s has %q", filepath.Base(file), found)
			}
		}
	}
}
