package template

import (
	"slices"
	"testing"

	"reclaim/engine/words"
)

func mayLack(in *Binding) { in.MayLackParameters = true }

const withoutEnv = `Transform: AWS::LanguageExtensions
Parameters: {Env: {Type: String}, Zones: {Type: CommaDelimitedList}, Name: {Type: String, Default: ""}}
Mappings: {Days: {prod: {Logs: 30}}}
Conditions: {Prod: !Equals [!Ref Env, prod], Dev: !Not [!Condition Prod], Named: !Not [!Equals [!Ref Name, ""]]}
Resources:
  Off: {Type: Test::Any, Condition: Named}
`

func TestMissingParametersCauseNoFalseProblems(t *testing.T) {
	logs := func(props string) string { return "  A: {Type: AWS::Logs::LogGroup, Properties: {" + props + "}}\n" }
	for name, rest := range map[string]string{
		"a mapping key":           logs("RetentionInDays: !FindInMap [Days, !Ref Env, Logs]"),
		"an item":                 logs("LogGroupName: !Select [2, !Ref Zones]"),
		"a default in a branch":   logs("LogGroupName: !If [Prod, !Ref Name, x]"),
		"a left-out resource":     logs("LogGroupName: !If [Prod, !Ref Off, x]"),
		"a condition in a branch": logs("Tags: !If [Prod, [{Key: a, Value: !If [Named, x, !Ref AWS::NoValue]}], []]"),
		"a default in a resource": "  A: {Type: AWS::Logs::LogGroup, Condition: Prod, Properties: {LogGroupName: !Ref Name}}\n",
		"either property": "  A: {Type: Std::FS::File, Properties: {Path: a, Content: !If [Prod, a, !Ref AWS::NoValue], " +
			"Source: !If [Dev, a, !Ref AWS::NoValue]}}\n",
		"half a cycle each": logs("LogGroupName: !If [Prod, !Ref B, x]") + "  B: {Type: Test::Any, Properties: {Text: !If [Dev, !Ref A, x]}}\n",
		"either export": logs("") +
			"Outputs: {P: {Condition: Prod, Value: !Ref Off, Export: {Name: x}}, D: {Condition: Dev, Value: b, Export: {Name: x}}}\n",
		"a loop": logs("LogGroupName: !Ref Ra") + "  Fn::ForEach::L: [Z, !Ref Zones, {'R${Z}': {Type: Test::Any}}]\n",
	} {
		t.Run(name, func(t *testing.T) {
			g := bind(t, withoutEnv+rest, mayLack)
			if !slices.Equal(g.Missing, []string{"Env", "Zones"}) || !says(g.Notices[0].Message, words.ParametersNeeded.With("Env, Zones")) {
				t.Errorf("missing %v, notices %v", g.Missing, g.Notices)
			}
			if !slices.Contains(g.Resources, g.Resource("A")) {
				t.Error("the graph lacks A")
			}
		})
	}
}

func TestMissingParametersHideNoOtherProblems(t *testing.T) {
	for code, rest := range map[words.Code]string{
		words.UnknownProperty:    "  A: {Type: Test::Any, Condition: Prod, Properties: {Txet: a}}\n",
		words.WrongValue:         "  A: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: !If [Prod, 15, 7]}}\n",
		words.LeftOutByCondition: "  A: {Type: Test::Any, Properties: {List: [!If [Prod, a, b], !Ref Off]}}\n",
		words.PropertiesDisagree: "  A: {Type: Std::FS::File, Properties: {Path: a, Content: !Ref Env, Source: !Ref Env}}\n",
		words.ResourcesInCircle:  "  A: {Type: Test::Any, Condition: Prod, Properties: {Text: !Ref A}}\n",
	} {
		if ps := problems(t, withoutEnv+rest, mayLack); len(ps) != 1 || ps[0].Code != code {
			t.Errorf("want %s, got %v", code, ps)
		}
	}
}

func TestMissingParametersAndNestedStacks(t *testing.T) {
	stack := func(condition, args string) string {
		return "{Type: AWS::CloudFormation::Stack, Condition: " + condition + ", Properties: {TemplateURL: kid.yaml, Parameters: {" + args + "}}}\n"
	}
	files := fileSet{"kid.yaml": "Parameters: {P: {Type: String, MinLength: 1}}\nResources: {R: {Type: T, Properties: {V: !Ref P}}}\n" +
		"Outputs: {O: {Value: a, Export: {Name: x}}}\n"}
	files["main.yaml"] = withoutEnv + "  A: " + stack("Prod", "P: !Ref Name") + "  B: " + stack("Dev", "P: !Ref Env")
	graphOf(t, files, mayLack)

	files["main.yaml"] = withoutEnv + "  A: " + stack("Prod", "")
	_, err := bindFiles(t, files, mayLack)
	wantProblem(t, err, words.NoValue) // no flag can give it
}
