package template

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestFormsAreEqualOnlyForWhatIsSurelyEqual(t *testing.T) {
	unread := func(string, string) (value.Value, bool) { return value.Value{}, false }
	form := func(property string) string {
		g := bind(t, "Resources:\n  A: {Type: Test::Any}\n  R: {Type: Test::Any, Properties: {Doc: {X: "+property+"}}}")
		return g.Resource("R").WrittenProperties(unread)["Doc"].Form
	}
	for _, c := range []struct {
		a, b  string
		equal bool
	}{
		{`80`, `"80"`, true},
		{`[a, !Ref "AWS::NoValue"]`, `[a]`, true},
		{`!Select [4, !Split [":", !Ref A]]`, `!Select [4, !Split [":", !Ref A]]`, true},
		{`!Select [4, !Split [":", !Ref A]]`, `!Select [5, !Split [":", !Ref A]]`, false},
		{`[a, b]`, `[b, a]`, false},
		{`[[a], b]`, `[[a, b]]`, false},
	} {
		if equal := form(c.a) == form(c.b); equal != c.equal {
			t.Errorf("%s and %s are equal: %v", c.a, c.b, equal)
		}
	}
}
