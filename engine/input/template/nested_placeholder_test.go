package template

import (
	"errors"
	"strings"
	"testing"

	"reclaim/engine/words"
)

func TestANestedStackComparesAnIDWithAPlaceholder(t *testing.T) {
	const kid = `Parameters: {P: {Type: String}}
Conditions: {Omitted: !Equals [!Ref P, CONSTANT]}
Resources: {B: {Type: T}, Fallback: {Type: T, Condition: Omitted}}`
	for _, c := range []struct{ tableName, argument, constant, want string }{
		{"orders", "!Ref A", "none", "different"},
		{"orders", "!Ref A", "false", "different"},
		{"orders", `!Sub "${A},${A.Size}"`, "N/A", "different"},
		{"none", "!GetAtt Orders.Arn", "none", "different"},
		{"orders", "!GetAtt Orders.Arn", `"0"`, "different"},
		{`""`, "!Ref Orders", "none", "different"},
		{"!Ref A", "!Ref Orders", "none", "different"},
		{"orders", "!Ref Orders", "none", "different"},
		{"none", "!Ref Orders", "none", "equal"},
		{"None", "!Ref Orders", "none", "refused"},
		{"!Ref Secret", "!Ref Orders", "none", "refused"},
		{"!GetAtt A.Size", "!Ref Orders", "none", "refused"},
		{"orders", "!GetAtt A.Size", "none", "refused"},
		{"orders", "!Ref A", "vpc-12ab", "refused"},
		{"orders", "!GetAtt A.Arn", `"arn:aws:sns:::news"`, "refused"},
		{"orders", `!Sub "{{resolve:ssm:${A}}}"`, "none", "refused"},
	} {
		g, err := bindFiles(t, passes(c.tableName, c.argument, strings.Replace(kid, "CONSTANT", c.constant, 1)), withTables)
		problems, _ := errors.AsType[Problems](err)
		got := "different"
		switch {
		case len(problems) > 0 && problems[0].Code == words.NestedLate:
			got = "refused"
		case err != nil:
			got = err.Error()
		case g.Resource("Kid/Fallback") != nil:
			got = "equal"
		}
		if got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}

	fromSSM := strings.NewReplacer("String", `"AWS::SSM::Parameter::Value<String>"`, "CONSTANT", "none").Replace(kid)
	_, err := bindFiles(t, passes("orders", "!Ref A", fromSSM), withTables)
	wantProblem(t, err, words.NestedLate)
}
