package assembly

import (
	"testing"

	"reclaim/engine/model/record"
)

func TestTheOutermostStageCounts(t *testing.T) {
	for template, want := range map[string]string{
		"/shop/cdk.out/Api.template.json":                                "",
		"/shop/cdk.out/assembly-Prod/Api.template.json":                  "Prod",
		"/shop/cdk.out/assembly-Prod/assembly-Prod-EU/Api.template.json": "Prod",
		"/shop/cdk.out/assembly-Pipeline-Prod/Api.template.json":         "Pipeline-Prod",
		"/assembly-line/cdk.out/Api.template.json":                       "",
	} {
		stack := &Stack{Template: template}
		run := record.Run{Verb: record.VerbDeploy, Template: template, Basis: record.Basis{CDK: record.CDK{Stack: "Api"}}}
		recovery := record.Run{Verb: record.VerbRecover}
		stored := StageOfRuns([]record.Run{run, recovery})
		if stack.Stage() != want || stored != want {
			t.Errorf("%s is in %q by its assembly and in %q by its runs; want %q", template, stack.Stage(), stored, want)
		}
	}
}

func TestAPlainTemplateHasNoStage(t *testing.T) {
	runs := []record.Run{
		{Verb: record.VerbDeploy, Template: "/cdk.out/assembly-Prod/Api.template.json", Basis: record.Basis{CDK: record.CDK{Stack: "Api"}}},
		{Verb: record.VerbDeploy, Template: "/assembly-line/api.yaml"},
	}
	if stage := StageOfRuns(runs); stage != "" {
		t.Errorf("the stack is in the stage %q", stage)
	}
}
