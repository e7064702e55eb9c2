package template

import (
	"errors"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// withTables gives the type Table a name, which both Ref and the attribute Name return.
func withTables(b *Binding) {
	others := b.Schemas
	b.Schemas = func(typ string) (*resource.Schema, bool) {
		if typ != "Table" {
			return others(typ)
		}
		return &resource.Schema{
			Type: typ, Key: []string{"TableName"}, Ref: "TableName", Name: &resource.NameRule{Param: "TableName", Lower: true},
			Params:  []resource.Field{{Name: "TableName", Type: resource.TString, Mode: resource.KeyParam, Pattern: ".+"}},
			Outputs: []resource.Output{{Name: "Name"}, {Name: "Arn"}},
		}, true
	}
}

// passes returns a parent that has a table with a name, and passes a value as the parameter P of a nested template.
func passes(tableName, argument, kid string) fileSet {
	return fileSet{"kid.yaml": kid, "main.yaml": nests("TemplateURL: kid.yaml, Parameters: {P: "+argument+"}") +
		"  Orders: {Type: Table, Properties: {TableName: " + tableName + "}}\n" +
		"Parameters: {Secret: {Type: String, NoEcho: true, Default: swordfish}}"}
}

const exportsByName = `Parameters: {P: {Type: String}}
Resources: {B: {Type: T, Properties: {V: !Ref P}}}
Outputs:
  One: {Value: x, Export: {Name: !Sub "${P}-one"}}
  Two: {Value: x, Export: {Name: !Sub "${P}-two"}}`

func TestANestedStackCanUseANameThatTheTemplateStates(t *testing.T) {
	for _, argument := range []string{"!Ref Orders", "!GetAtt Orders.Name"} {
		g := graphOf(t, passes(`!Sub "${AWS::StackName}-orders"`, argument, exportsByName), withTables)
		if out, err := g.ResolveOutputs(nil); err != nil || out[0].Export != "shop-orders-one" {
			t.Errorf("%s: the outputs are %v, %v", argument, out, err)
		}
		if v := resolve(t, g, "Kid/B", nil)["V"]; !v.HasUnknown() {
			t.Errorf("%s: a property is %v, and does not wait for the table", argument, v)
		}
	}
}

func TestAValueThatOnlyTheDeployKnowsIsReportedOnce(t *testing.T) {
	for name, files := range map[string]fileSet{
		"an ARN":                  passes("orders", "!GetAtt Orders.Arn", exportsByName),
		"a generated name":        passes(`""`, "!Ref Orders", exportsByName),
		"a name from a resource":  passes("!Ref A", "!Ref Orders", exportsByName),
		"a name that AWS changes": passes("Orders", "!Ref Orders", exportsByName),
		"a secret name":           passes("!Ref Secret", "!Ref Orders", exportsByName),
	} {
		_, err := bindFiles(t, files, withTables)
		if ps, _ := errors.AsType[Problems](err); len(ps) != 1 || ps[0].Code != words.NestedLate || ps[0].Count != 2 {
			t.Errorf("%s: %v", name, err)
		}
	}
	_, err := bindFiles(t, passes("!Ref Orders", "!Ref Orders", exportsByName), withTables)
	wantProblem(t, err, words.ResourcesInCircle)

	fromSSM := strings.Replace(exportsByName, "String", `"AWS::SSM::Parameter::Value<String>"`, 1)
	_, err = bindFiles(t, passes("orders", "!Ref Orders", fromSSM), withTables)
	wantProblem(t, err, words.NestedLate)
}

func TestAJoinedListOfIDsIsNotEmpty(t *testing.T) {
	const kid = `Parameters: {P: {Type: CommaDelimitedList}}
Conditions: {None: !Equals [!Join [",", !Ref P], ""]}
Resources: {B: {Type: T}, Fallback: {Type: T, Condition: None}}`
	for _, argument := range []string{"!Ref A", `!Join [",", [!Ref A, !GetAtt Orders.Arn]]`, `!Sub "${A},${A.Size}"`} {
		if g := graphOf(t, passes("orders", argument, kid), withTables); g.Resource("Kid/Fallback") != nil {
			t.Errorf("%s is taken for empty", argument)
		}
	}
	// The ID comes from a sibling's export, whose name contains a stated name.
	files := fileSet{
		"main.yaml": nests("TemplateURL: kid.yaml, Parameters: {P: !GetAtt Tables.Outputs.Name}") +
			"  Tables: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: tables.yaml}}",
		"tables.yaml": `Resources: {Policy: {Type: T}, Orders: {Type: Table, Properties: {TableName: orders}}}
Outputs: {Name: {Value: !Ref Orders}, Policy: {Value: !Ref Policy, Export: {Name: orders-policy}}}`,
		"kid.yaml": `Parameters: {P: {Type: String}}
Resources:
  User:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: user.yaml, Parameters: {P: {Fn::ImportValue: !Sub "${P}-policy"}}}`,
		"user.yaml": kid,
	}
	if graphOf(t, files, withTables).Resource("Kid/User/Fallback") != nil {
		t.Error("an imported ID is taken for empty")
	}
	_, err := bindFiles(t, passes("orders", `!Join [",", [!GetAtt A.Size]]`, kid), withTables)
	wantProblem(t, err, words.NestedLate)
}

func TestAnExportIsNotMissingWhileASiblingIsUnread(t *testing.T) {
	files := fileSet{
		"main.yaml": nests("TemplateURL: 's3://b/kid.yaml'") +
			"  User: {Type: AWS::CloudFormation::Stack, DependsOn: Kid, Properties: {TemplateURL: user.yaml}}",
		"user.yaml": "Resources: {B: {Type: T, Properties: {V: !ImportValue shared}}}",
	}
	answers := map[resource.Lookup]resource.Answer{{Kind: resource.LookupExport, Name: "shared"}: {}}
	online := func(b *Binding) { b.Answers = answers }
	sibling := graphOf(t, files, online).Lookups[0]

	answers[sibling] = resource.Answer{Value: value.Of("Resources: {B: {Type: T}}")}
	_, err := bindFiles(t, files, online)
	wantProblem(t, err, words.NothingThere)
}
