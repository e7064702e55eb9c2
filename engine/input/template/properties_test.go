package template

import (
	"strings"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// oneResource returns a template with the resource R, a true and a false condition, and some parameters.
func oneResource(typ, properties string) fileSet {
	return fileSet{"main.yaml": `Conditions: {Same: !Equals [a, a], Other: !Equals [a, b]}
Parameters:
  Setting: {Type: "AWS::SSM::Parameter::Name<String>", Default: /shop}
  Salt: {Type: "AWS::SecretsManager::Secret::Name<String>", Default: salt}
  Roles: {Type: "List<AWS::IAM::Role::Arn>", Default: "a,b"}
Resources: {A: {Type: T}, R: {Type: ` + typ + `, Properties: ` + properties + `}}`}
}

func TestSpellingsThatCloudFormationAccepts(t *testing.T) {
	for _, c := range []struct{ typ, properties, want string }{
		{"T", `!If [Same, {V: 1, Code: c}, {V: 2, Code: c}]`, `{"V": 1, "Code": "c"}`},
		{"T", `{"Fn::If": [Other, {V: !Ref A}, !If [Same, {Code: c}, {V: 3}]]}`, `{"Code": "c"}`},
		{"T", `!If [Other, {V: 1}, !Ref "AWS::NoValue"]`, `{}`},
		{"T", `{V: !Ref Setting, Code: !Ref Roles}`, `{"V": "/shop", "Code": ["a", "b"]}`},
		{"Table", `{TableName: ""}`, `{}`},
		{"T", `{V: ""}`, `{"V": ""}`},
	} {
		got := value.OfMap(resolve(t, graphOf(t, oneResource(c.typ, c.properties), withTables), "R", nil))
		if want, err := value.ParseJSON([]byte(c.want)); err != nil || !value.Equal(got, want) {
			t.Errorf("%s gives %v, want %s (%v)", c.properties, got, c.want, err)
		}
	}
}

func TestMistakesInConditionalProperties(t *testing.T) {
	for properties, code := range map[string]words.Code{
		`!If [Same, {V: 1}, text]`:      words.WantsMap,
		`!If [Missing, {V: 1}, {V: 2}]`: words.UnknownCondition,
		`!If [Same, {W: 1}, {}]`:        words.UnknownProperty,
		`{"Fn::If": [Same, {V: 1}]}`:    words.ComputedProperties,
	} {
		_, err := bindFiles(t, oneResource("T", properties), nil)
		wantProblem(t, err, code)
	}
}

func TestASelectionByCloudFormationsTagsGetsAWarning(t *testing.T) {
	for v, want := range map[string]bool{
		`[{Key: "tag:aws:cloudformation:stack-name"}]`:           true,
		`{"aws:ResourceTag/aws:cloudformation:stack-id": x}`:     true,
		`!Sub '{"aws:cloudformation:logical-id": "${A}"}'`:       true,
		`!If [Other, "aws:cloudformation:stack-name", app]`:      false,
		`{Description: "not by aws:cloudformation:stack-name"}`:  false,
		`{"aws:TagKeys": ["aws:cloudformation:stack-name"]}`:     false,
		`"arn:aws:cloudformation:eu-west-1:1:stack/stack-name/"`: false,
	} {
		files := fileSet{"main.yaml": nests("TemplateURL: kid.yaml"), "kid.yaml": oneResource("T", "{V: "+v+"}")["main.yaml"]}
		notices := graphOf(t, files, nil).Notices
		warns := len(notices) == 1 && notices[0].Code == words.LikelyMistake && strings.Contains(notices[0].String(), "Kid/R")
		if warns != want {
			t.Errorf("%s gives the notices %v", v, notices)
		}
	}
}
