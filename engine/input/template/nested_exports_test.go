package template

import (
	"slices"
	"testing"

	"reclaim/engine/model/value"
)

func TestANestedStackImportsFromASiblingThatItWaitsFor(t *testing.T) {
	const base = `
  Base: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: base.yaml}}
  Between: {Type: Thing, DependsOn: Base}`
	for dependsOn, direct := range map[string]bool{"Base": true, "Between": true, "[]": false} {
		g := graphOf(t, fileSet{
			"main.yaml": "Resources:\n  App: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: app.yaml}, DependsOn: " + dependsOn + "}" + base,
			"base.yaml": "Resources: {Queue: {Type: Thing}}\nOutputs: {Arn: {Value: !GetAtt Queue.Arn, Export: {Name: queue}}}",
			"app.yaml":  "Resources: {Setting: {Type: Thing, Properties: {V: !ImportValue queue}}}",
		}, nil)
		if asks := len(g.Lookups) > 0; asks == direct {
			t.Errorf("after %s: lookups %v", dependsOn, g.Lookups)
		}
		if !direct {
			continue
		}
		setting := g.Resource("App/Setting")
		params, err := setting.Resolve(func(id, attr string) (value.Value, bool) { return value.Of(id + "." + attr), true })
		if err != nil || params.Text("V") != "Base/Queue.Arn" || !slices.Contains(setting.DependsOn, "Base/Queue") {
			t.Errorf("after %s: %v, %v, depends on %v", dependsOn, params, err, setting.DependsOn)
		}
	}
}
