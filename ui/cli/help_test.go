package cli

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/words"
)

func tree() (*session, *cobra.Command) {
	s, _ := testSession("", 80)
	s.Build.Version = "1.2.3"
	root := s.root()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd("completion")
	return s, root
}

func TestEveryCommandAndFlagIsInTheManual(t *testing.T) {
	s, root := tree()
	for _, c := range visibleCommands(root) {
		page, err := s.manPage(c)
		if err != nil || c.Short == "" {
			t.Fatalf("%s: summary %q, %v", c.CommandPath(), c.Short, err)
		}
		want := []string{".TH ", ".SH NAME", ".SH SYNOPSIS", ".SH EXIT STATUS", c.Short, manName(c)}
		c.Flags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden {
				want = append(want, "--"+f.Name)
			}
		})
		if c.HasParent() {
			want = append(want, manName(c.Parent())+"(1)")
		}
		for _, w := range want {
			if !bytes.Contains(page, []byte(w)) {
				t.Errorf("the page of %s lacks %q", c.CommandPath(), w)
			}
		}
	}
}

func TestEveryHelpExampleParses(t *testing.T) {
	_, root := tree()
	examples := 0
	for _, c := range visibleCommands(root) {
		for line := range strings.Lines(c.Example) {
			examples++
			line, _, _ = strings.Cut(line, "|")
			words := strings.Fields(line)
			_, fresh := tree() // with default flags
			of, rest, err := fresh.Find(words[1:])
			if err != nil || words[0] != "reclaim" || !strings.HasPrefix(of.CommandPath(), c.CommandPath()) {
				t.Errorf("%s is an example of %s, and calls %s: %v", line, c.CommandPath(), of.CommandPath(), err)
				continue
			}
			if err := of.ParseFlags(rest); err != nil {
				t.Errorf("%s: %v", line, err)
			}
		}
	}
	if examples < 5 {
		t.Errorf("only %d examples", examples)
	}
}

func TestEveryHelpFitsEightyColumns(t *testing.T) {
	_, root := tree()
	for _, c := range visibleCommands(root) {
		if strings.Contains(c.CommandPath(), "completion") { // cobra's own texts
			continue
		}
		for line := range strings.SplitSeq(fullHelp(c, 80), "\n") {
			if utf8.RuneCountInString(line) > 80 {
				t.Errorf("%s: %s", c.CommandPath(), line)
			}
		}
	}
}

func TestTheMainHelpHasOneHeadingForPlanningFlags(t *testing.T) {
	_, root := tree()
	_, section, _ := strings.Cut(arrangeFlags(root, root.UsageString(), 80), "\nPlanning options:\n")
	section, _, _ = strings.Cut(section, "\n\n")
	for _, flag := range []string{"--tags", "--config-env", "--no-refresh", "--ignore-cloudformation"} {
		if !strings.Contains(section, flag) {
			t.Errorf("%s is missing from the planning options:\n%s", flag, section)
		}
	}
}

func TestNoHelpHasABannedWord(t *testing.T) {
	_, root := tree()
	for _, c := range visibleCommands(root) {
		help := c.Short + "\n" + c.Long + "\n" + strings.ReplaceAll(c.UsageString(), "--", "") // flags count too
		if banned := words.Banned(help); len(banned) > 0 {
			t.Errorf("the help of %s has %q", c.CommandPath(), banned)
		}
	}
}

func TestOnlyHarmlessWordsAreOfferedToAShell(t *testing.T) {
	for w, want := range map[string]bool{"orders-prod": true, "a@123456789012/eu-west-1+x": true, "": false, "$(rm)": false, "a b": false,
		"`x`": false, "a\x1b": false} {
		var c completion
		c.add(w, "\x1b[2J\n")
		if got := strings.Join(c.words, ""); (got != "") != want || strings.ContainsAny(got, "\x1b\n") {
			t.Errorf("%q is offered as %q", w, got)
		}
	}
}
