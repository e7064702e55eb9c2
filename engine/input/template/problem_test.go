package template

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

func TestAllProblemsAreFoundAtOnce(t *testing.T) {
	ps := problems(t, "Hooks: x\nResources:\n  A: {Type: Test::Any, UpdatePolice: {}, Properties: {Text: !Ref Nope, Doc: !Foo x}}\n"+
		"Outputs: {O: {Value: !Cidr x}}\n")
	var got []string
	for _, p := range ps {
		got = append(got, format("%d:%d %s", p.Line, p.Col, p.Where))
	}
	want := []string{"1:1 Hooks", "3:24 Resources.A.UpdatePolice", "3:61 Resources.A.Properties.Text", "3:77 Resources.A.Properties.Doc",
		"4:22 Outputs.O.Value"}
	if d := cmp.Diff(want, got); d != "" {
		t.Error(d)
	}
}

func TestSyntaxAndTypeProblemsAreReportedTogetherInFileOrder(t *testing.T) {
	ps := problems(t, `Parameters:
  Key: {Type: String}
Resources:
  A:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupNam: a, RetentionInDays: soon}
  B:
    Type: AWS::IAM::Rolle
    UpdatePolice: {}
  C:
    Type: AWS::Logs::LogGroup
    DependsOn: [Ghost, D]
    Properties: {LogGroupName: !Sub "${Ghost}", RetentionInDays: !Foo 3}
  D:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: !Ref C}
Outputs:
  O: {Value: !GetAtt A.Arm}
`)
	want := []struct {
		line, col   int
		code        words.Code
		names, hint string
	}{
		{2, 3, words.NoValue, "", "--parameters Key=…"},
		{6, 18, words.UnknownProperty, `"LogGroupNam"`, "LogGroupName"},
		{6, 51, words.WrongValue, `"soon"`, ""},
		{8, 11, words.UnknownType, "AWS::IAM::Rolle", "AWS::IAM::Role"},
		{9, 5, words.UnknownKey, "UpdatePolice", "UpdatePolicy"},
		{12, 17, words.UnknownDependency, "Ghost", ""},
		{12, 24, words.ResourcesInCircle, "C → D → C", "references"},
		{13, 32, words.UnknownRef, "Ghost", ""},
		{13, 66, words.UnsupportedTag, "!Foo", ""},
		{18, 14, words.UnknownAttribute, `"Arm"`, "Arn"},
	}
	if len(ps) != len(want) {
		t.Fatalf("want %d problems, got\n%v", len(want), ps)
	}
	for i, p := range ps {
		w := want[i]
		hinted := strings.Contains(p.Hint, w.hint) && (p.Hint == "") == (w.hint == "")
		if p.Line != w.line || p.Col != w.col || p.Code != w.code || !strings.Contains(p.Text, w.names) || !hinted {
			t.Errorf("got %v (%s), want %+v", p, p.Code, w)
		}
	}
}

func TestMessagesNeverCarryControlCharacters(t *testing.T) {
	const esc = "\x1b[31m\u202e"
	for _, src := range []string{
		`{"Resources": {"A": {"Type": "\u001b[31m\u202e"}}}`,
		`{"\u001b[31m\u202e": 1, "Resources": {"A": {"Type": "Test::Any"}}}`,
		`{"Resources": {"A": {"Type": "Test::Any", "Properties": {"Doc": {"\u001b[31m\u202e": {"Ref": "\u001b[31m\u202e"}}}}}}`,
		`{"Resources": {"A": {"Type": "AWS::Logs::LogGroup", "Properties": {"RetentionInDays": "\u001b[31m\u202e", "\u001b[31m\u202e": 1}}}}`,
		`{"Parameters": {"P": {"Type": "String", "Default": "\u001b[31m\u202e", "AllowedPattern": "\u001b[31m\u202e?(",
			"AllowedValues": ["\u001b[31m\u202e1"], "ConstraintDescription": "\u001b[31m\u202e"}}, "Resources": {"A": {"Type": "Test::Any"}}}`,
		"Resources: {A: {Type: Test::Any, Properties: {Text: !Sub \"${\\e[31m\\u202e}\"}}}\n",
		"a: *x\u202e\n",
	} {
		text := problems(t, src).Error()
		if strings.ContainsAny(text, esc[:1]+"\u202e") {
			t.Errorf("raw control characters in %q", text)
		}
	}
}

func TestTheNumberOfProblemsIsLimited(t *testing.T) {
	testtool.Long(t)
	ps := problems(t, "Resources: {A: {Type: Test::Any, Properties: {List: ["+strings.Repeat("~,", 200_000)+"]}}}\n")
	if len(ps) != maxProblems || !says(ps[len(ps)-1:], words.MoreProblems.With()) {
		t.Errorf("%d problems, last %v", len(ps), ps[len(ps)-1])
	}
}
