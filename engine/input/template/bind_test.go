package template_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/input/template"
	"reclaim/engine/words"
)

func bindIn(dir, text string) (*template.Graph, error) {
	parsed, _ := template.Parse(filepath.Join(dir, "t.yaml"), []byte(text)) // Bind repeats its problems
	return parsed.Bind(template.Binding{Stack: "s", MayBeEmpty: true})
}

func TestAnIncludedFileCountsAsASource(t *testing.T) { // S52
	dir, digests := t.TempDir(), map[string]bool{}
	for _, part := range []string{"A: {Value: planned}", "A: {Value: edited}"} {
		written := os.WriteFile(filepath.Join(dir, "part.yaml"), []byte(part), 0o600)
		g, err := bindIn(dir, "Outputs: {Fn::Transform: {Name: AWS::Include, Parameters: {Location: part.yaml}}}")
		if err := errors.Join(written, err); err != nil {
			t.Fatal(err)
		}
		digests[g.Sources] = true
	}
	if len(digests) != 2 {
		t.Error("a saved plan would deploy the edited file")
	}
}

func TestAnUncheckedAssertionDoesNotHideABrokenOne(t *testing.T) {
	_, err := bindIn(".", "Rules: {R: {Assertions: [Assert: !Contains [!RefAll AWS::EC2::VPC::Id, a], Assert: !Equals [a, b]]}}")
	if problems, _ := errors.AsType[template.Problems](err); len(problems) != 1 || problems[0].Code != words.RuleBroken {
		t.Errorf("got %v", err)
	}
}

func TestARefusalAfterTooManyProblems(t *testing.T) {
	text := "Resources:\n"
	for i := range 1000 {
		text += fmt.Sprintf("  R%d: {}\n", i)
	}
	_, err := bindIn(".", text+"  A: {Type: AWS::CloudFormation::Macro}\n  B: {Type: AWS::CloudFormation::Macro}\n")
	if problems, _ := errors.AsType[template.Problems](err); len(problems) != 1000 {
		t.Errorf("%d problems", len(problems))
	}
}
