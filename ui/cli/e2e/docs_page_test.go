package e2e

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestWhatAPageShowsIsComparedWithWhatIsPrinted(t *testing.T) {
	for name, c := range map[string]struct {
		want   string
		output string
		same   bool
	}{
		"the same":                               {"one\ntwo", "one\ntwo\n", true},
		"nothing and nothing":                    {"", "", true},
		"a last line without an end":             {"one", "one", true},
		"another word":                           {"one", "two\n", false},
		"a line more than the page shows":        {"one", "one\ntwo\n", false},
		"a line less than the page shows":        {"one\ntwo", "one\n", false},
		"output where the page shows none":       {"", "one\n", false},
		"an ellipsis is any text of one line":    {"plan … made", "plan 1 was made\n", true},
		"an ellipsis does not cross a line":      {"plan … made", "plan\nmade\n", false},
		"a line of it is any lines":              {"one\n…\nfour", "one\ntwo\nthree\nfour\n", true},
		"a line of it is no line, too":           {"one\n…\ntwo", "one\ntwo\n", true},
		"what comes after it must come":          {"one\n…\nfour", "one\ntwo\n", false},
		"the characters of patterns are literal": {"a.c (1)", "abc (1)\n", false},
	} {
		t.Run(name, func(t *testing.T) {
			var want []string
			if c.want != "" {
				want = strings.Split(c.want, "\n")
			}
			if got := printed(want, c.output); got != c.same {
				t.Errorf("the same is %v, want %v", got, c.same)
			}
		})
	}
}

func TestAPageIsReadAsStepsInOrder(t *testing.T) {
	p, err := parsePage(strings.ReplaceAll(`# Page
It names 'reclaim plan' and 'reclaim fly'.
<!-- file: a.yaml -->
'''yaml
A: 1
'''
<!-- screen: plan -->
'''text
$ this is on a screen
'''
'''console
$ reclaim plan a.yaml  # exit 2
two changes
$ true
'''
'''sh
make test
reclaim deploy  # answer yes
'''
| cdk | 'reclaim' |
| 'synth' | 'validate' |
`, "'", "`"))
	if err != nil {
		t.Fatal(err)
	}
	want := docPage{
		steps: []docStep{
			{line: 4, file: "a.yaml", text: "A: 1\n"},
			{line: 12, command: "reclaim plan a.yaml  # exit 2", output: []string{"two changes"}, exit: 2},
			{line: 14, command: "true"},
			{line: 18, command: "reclaim deploy  # answer yes", answer: "yes", output: []string{"…"}},
		},
		mentions: []docStep{
			{line: 2, command: "reclaim plan"}, {line: 2, command: "reclaim fly"}, {line: 17, command: "make test"},
			{line: 20, command: "reclaim"}, {line: 21, command: "validate"},
		},
	}
	if d := cmp.Diff(want, p, cmp.AllowUnexported(docPage{}, docStep{})); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

func TestAPageCannotHideACommandFromTheRunner(t *testing.T) {
	for name, page := range map[string]string{
		"an indented block":         "Type:\n\n    reclaim plan\n",
		"a block in a list":         "- Type:\n  '''sh\n  reclaim plan\n  '''\n",
		"a block with tildes":       "~~~sh\nreclaim plan\n~~~\n",
		"a command in a diagram":    "<!-- diagram -->\n'''\nreclaim plan\n'''\n",
		"an unknown language":       "'''zsh\nreclaim plan\n'''\n",
		"a block that does not end": "'''console\n$ reclaim plan\n",
		"output before any command": "'''console\nreclaim plan\n'''\n",
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := parsePage(strings.ReplaceAll(page, "'", "`")); err == nil {
				t.Error("the page is accepted")
			}
		})
	}
}

func TestTheShellOfAPage(t *testing.T) {
	sh := newShell(t)
	for _, c := range []struct {
		command, output string
		exit            int
	}{
		{"export A=1", "", 0},
		{"echo $A; echo $HOME >&2; (exit 3)", "1\n" + sh.home + "\n", 3},
		{"sleep 600 & B=$!", "", 0},
		{"kill -0 $B && echo runs", "runs\n", 0},
		{"echo ${AWS_PROFILE-none} ${RECLAIM_STORE-none} ${CI-none}", "none none none\n", 0},
	} {
		if output, exit := sh.run(c.command); output != c.output || exit != c.exit {
			t.Errorf("%s: printed %q and exits %d, want %q and %d", c.command, output, exit, c.output, c.exit)
		}
	}
}
