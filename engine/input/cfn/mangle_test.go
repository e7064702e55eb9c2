package cfn_test

import (
	"context"
	"strings"
	"testing"

	"reclaim/engine/input/cfn"
)

func TestAQuestionMarkIsReplacedOnlyWhereReadsLeaveNoDoubt(t *testing.T) {
	const head = "Resources:\n  A:\n    Properties:\n      Text: "
	for name, c := range map[string]struct {
		shown string
		read  []string
		want  string
	}{
		"whole":              {"caf?", []string{"café"}, "café"},
		"in a substitution":  {"!Sub caf? ${B} th?", []string{"café b thé"}, "!Sub café ${B} thé"},
		"a real one":         {"why?", []string{"why?"}, "why?"},
		"two candidates":     {"caf?", []string{"café", "cafè"}, "caf?"},
		"changed since":      {"caf?", []string{"thé"}, "caf?"},
		"real beside a lost": {"caf? ok?", []string{"café ok?"}, "café ok?"},
	} {
		s := &cfn.Stack{Template: []byte(head + c.shown + "\n")}
		if err := s.Unmangle(map[string][]string{"A": c.read}); err != nil || string(s.Template) != head+c.want+"\n" {
			t.Errorf("%s: got %q, %v", name, s.Template, err)
		}
	}
}

type showing struct{ cfn.Service }

func (showing) Inspect(context.Context, *cfn.Stack) error { return nil }

func TestAnOriginalCountsInEitherFormOfAFunction(t *testing.T) {
	for shown, original := range map[string]string{
		`{"A": {"Fn::Sub": "caf?"}}`:                 "A: !Sub café",
		`{"A": {"Fn::Join": ["", ["caf?"]]}}`:        "A: !Join ['', [café]]",
		`{"A": {"Fn::Base64": {"Fn::Sub": "caf?"}}}`: "A: !Base64 {'Fn::Sub': café}",
		"A: !Sub caf?": `{"A": {"Fn::Sub": "café"}}`,
	} {
		s := &cfn.Stack{Template: []byte(shown)}
		err := cfn.Remembering{Service: showing{}, Originals: [][]byte{[]byte(original)}}.Inspect(t.Context(), s)
		if err != nil || !strings.Contains(string(s.Template), "café") {
			t.Errorf("%s: got %s, %v", shown, s.Template, err)
		}
	}
}
