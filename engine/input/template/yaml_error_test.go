package template

import (
	"strings"
	"testing"

	"reclaim/engine/words"
)

// soundYAML has a tab, an odd space and open quotes where they do no harm.
const soundYAML = "Description: \"two\n  lines\u00a0\"\nMetadata: |\n  it's\n  \tcode\n" + `Resources:
  A:
    Type: Test::Any
    Properties:
      Text: "one"
      List: [a, b]
      Doc:
        First: 1
        Second: 2
        Third: "three"
        Last: 4
`

func TestBrokenYAMLIsReportedAtItsCause(t *testing.T) {
	bind(t, soundYAML)
	for name, tt := range map[string]struct {
		old, new  string
		line, col int
		code      words.Code
		hint      string
	}{
		"a tab":                  {"        Second", "\tSecond", 14, 1, words.TabIndents, words.HintPlainSpaces},
		"a tab after spaces":     {"    Type", "  \tType", 8, 3, words.TabIndents, words.HintPlainSpaces},
		"odd spaces":             {"        Second", "\u00a0\u00a0Second", 14, 1, words.OddSpace, words.HintPlainSpaces},
		"an odd space after :":   {"Second: ", "Second:\u00a0", 14, 16, words.OddSpace, words.HintPlainSpaces},
		"a quote to the next":    {`"one"`, `"one`, 10, 13, words.QuoteNotClosed, words.HintCloseQuote},
		"a quote to the end":     {"Last: 4", "Last: 'it''s", 16, 15, words.QuoteNotClosed, words.HintCloseQuote},
		"a quote in line 1":      {"lines\u00a0\"", "lines", 1, 14, words.QuoteNotClosed, words.HintCloseQuote},
		"a bad escape":           {"lines", `\qlines`, 2, 3, words.NotYAML, words.HintSyntax},
		"too little indentation": {"  Second", " Second", 14, 8, words.NotYAML, words.HintIndentation},
		"too much indentation":   {"Second", " Second", 14, 10, words.NotYAML, words.HintStrayColon},
		"no colon":               {"Second:", "Second", 14, 9, words.NotYAML, words.HintColon},
		"an open bracket":        {"b]", "b", 11, 13, words.NotYAML, words.HintBracket},
		"a bare star":            {"Last: 4", "Last: *", 16, 9, words.NotYAML, words.HintQuoteText},
	} {
		for _, end := range []string{"\n", "\r\n"} {
			ps := problems(t, strings.ReplaceAll(strings.Replace(soundYAML, tt.old, tt.new, 1), "\n", end))
			if p := ps[0]; len(ps) != 1 || p.Line != tt.line || p.Col != tt.col || p.Code != tt.code || p.Hint != tt.hint {
				t.Errorf("%s: got %v", name, ps)
			}
		}
	}
}
