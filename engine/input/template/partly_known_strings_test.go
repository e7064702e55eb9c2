package template

import (
	"strings"
	"testing"

	"reclaim/engine/model/value"
)

// outlineOf writes an Unknown's gaps between < and >.
func outlineOf(v value.Value) (text string) {
	for _, p := range v.Parts() {
		text += p.Text
		if p.IsGap() {
			text += "<" + strings.Join(p.Waits, ",") + ">"
		}
	}
	return text
}

func TestATextWithAnUnknownValueKeepsItsKnownParts(t *testing.T) {
	for expression, want := range map[string]string{
		`!Sub "${B.Arn}/private/*"`:                                 "<B.Arn>/private/*",
		`!Join [":", [a, !Ref B, !Sub "${AWS::Region}-${B.Size}"]]`: "a:<B>:r-<B.Size>",
		`!Join ["-", !Split [",", !Ref B]]`:                         "<B>",
		`!Join ["", [x, !Select [0, !Split [",", !Sub "a,${B}"]]]]`: "x<B>",
		`{"Fn::Base64": !Sub "echo ${B}"}`:                          "echo <B>",
		`!Join ["", [x, {"Fn::Base64": !Sub "echo ${B}"}]]`:         "x<B>",
		`{"Fn::ToJsonString": {a: [1, !Sub "\"${B}"]}}`:             `{"a":[1,"\"<B>"]}`,
		`!Sub "user:${Secret}@${B}"`:                                "<B>",
		`!Sub ["a ${V}", {V: !Sub "${Secret}${B}"}]`:                "<B>",
		`{"Fn::Base64": !Sub "${Secret} ${B}"}`:                     "<B>",
		`{"Fn::ToJsonString": [!Ref Secret, !Ref B]}`:               "<B>",
	} {
		g, err := bindFiles(t, fileSet{"main.yaml": `
Transform: AWS::LanguageExtensions
Parameters: {Secret: {Type: String, NoEcho: true, Default: hunter2}}
Resources:
  B: {Type: Thing}
  A: {Type: Thing, Properties: {V: ` + expression + `}}`}, nil)
		if err != nil {
			t.Fatalf("%s: %v", expression, err)
		}
		if v := resolve(t, g, "A", nil)["V"]; v.Kind() != value.Unknown || outlineOf(v) != want {
			t.Errorf("%s gives %s, want %s", expression, outlineOf(v), want)
		}
	}
}

func TestANestedStackGetsKnownPartsUnlessItsParameterIsSecret(t *testing.T) {
	for noEcho, want := range map[string]string{"false": "user:hunter2@<B>", "true": "<B>"} {
		g, err := bindFiles(t, fileSet{"main.yaml": `
Resources:
  B: {Type: Thing}
  Child:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: child.yaml, Parameters: {Address: !Sub "user:hunter2@${B}"}}`, "child.yaml": `
Parameters: {Address: {Type: String, NoEcho: ` + noEcho + `}}
Resources:
  A: {Type: Thing, Properties: {V: !Ref Address}}`}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := outlineOf(resolve(t, g, "Child/A", nil)["V"]); got != want {
			t.Errorf("with NoEcho %s: %s, want %s", noEcho, got, want)
		}
	}
}
