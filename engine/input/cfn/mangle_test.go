package cfn_test

import (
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
