package cli

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestAShortHelpFitsOneScreenAndListsWhatItNames(t *testing.T) {
	for path, short := range shortHelps {
		_, root := tree()
		c, _, err := root.Find(strings.Fields(path))
		if err != nil || commandName(c) != path {
			t.Fatalf("%s is not a command: %v", path, err)
		}
		help := helpText(c, []string{"-h"}, 80)
		if lines := strings.Count(help, "\n"); lines > 42 {
			t.Errorf("%s -h has %d lines:\n%s", path, lines, help)
		}
		for line := range strings.SplitSeq(help, "\n") {
			if utf8.RuneCountInString(line) > 80 {
				t.Errorf("%s -h has a line that is too long: %s", path, line)
			}
		}
		for flag := range strings.FieldsSeq(short.flags) {
			if _, flags, _ := strings.Cut(help, "Common flags:"); !strings.Contains(flags, "--"+flag+" ") {
				t.Errorf("%s -h lacks --%s", path, flag)
			}
		}
		for _, list := range short.commands {
			for name := range strings.FieldsSeq(list.names) {
				if !strings.Contains(help, "\n  "+name+" ") {
					t.Errorf("%s -h lacks the command %s", path, name)
				}
			}
		}
	}
}
