package project

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestAWorkTreeLacksAReleaseOnlyIfEachEditedLineIsAsBefore(t *testing.T) {
	// Each word is a line of one file. The last of commits is the release.
	tests := map[string]struct {
		commits []string
		now     string
		lacks   bool
	}{
		"reverted beside another edit":        {[]string{"a b c", "a b c bad"}, "new a b c", true},
		"kept beside another edit":            {[]string{"a b c", "a b c bad"}, "new a b c bad", false},
		"reworded":                            {[]string{"a b c", "a b c bad"}, "a b c worse", false},
		"moved":                               {[]string{"a b c d", "a b c d bad"}, "bad a b c d", false},
		"moved, and no new line":              {[]string{"a b c d", "a b c d b"}, "b a b c d", false},
		"one of its lines moved":              {[]string{"a b c d", "a b c d bad too"}, "bad a b c d", false},
		"another edit has a common line":      {[]string{"a b c d", "a b c d bad b"}, "new b a b c d", true},
		"one of two edits reverted":           {[]string{"a b c", "bad a b c worse"}, "a b c worse", false},
		"a removed line is back":              {[]string{"a b guard c", "a b c"}, "new a b guard c", true},
		"a removed line is still gone":        {[]string{"a b guard c", "a b c"}, "new a b c", false},
		"two releases of one line reverted":   {[]string{"a b 1", "a b 2", "a b 3"}, "new a b 1", true},
		"two adjacent releases reverted":      {[]string{"a b", "a b first", "a b first second"}, "a b", true},
		"the release was itself a revert":     {[]string{"a b 1", "a b 2", "a b 1"}, "new a b 1", false},
		"the release was in part a revert":    {[]string{"a b 1", "a b 2", "bad a b 1"}, "a b 1", false},
		"an older version lacks a guard, too": {[]string{"a 1 c", "a 2 guard c", "a 2 c"}, "a 1 c", false},
		"binary":                              {[]string{"\x00 a b", "\x00 a b bad"}, "\x00 new a b", false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			write := func(words string) {
				t.Helper()
				err := os.WriteFile(filepath.Join(dir, "file"), []byte(strings.ReplaceAll(words, " ", "\r\n")+"\r\n"), 0o600)
				if err != nil {
					t.Fatal(err)
				}
			}
			testtool.Git(t, dir, "init", "--quiet")
			for _, words := range test.commits {
				write(words)
				testtool.Git(t, dir, "add", "file")
				testtool.Git(t, dir, "commit", "--quiet", "--message", "Edit")
			}
			write(test.now)
			history, err := OpenHistory(t.Context(), dir)
			if err != nil {
				t.Fatal(err)
			}
			lacks, err := history.LacksEdits(t.Context(), testtool.Git(t, dir, "rev-parse", "HEAD~"), history.Head, nil)
			if lacks != test.lacks || err != nil {
				t.Errorf("got %v, %v", lacks, err)
			}
		})
	}
}
