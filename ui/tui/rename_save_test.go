package tui

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"reclaim/engine/support/command"
)

// writeStages writes the assembly of an app whose stages Dev and Prod each have the stacks Data and Api. One of the two has
// the queue Jobs.
func (w *world) writeStages(stackOfJobs string) {
	var stages []string
	for _, stage := range []string{"Dev", "Prod"} {
		folder := "out/assembly-" + stage
		w.must(os.MkdirAll(folder, 0o700))
		var stacks []string
		for _, stack := range []string{"Data", "Api"} {
			path := stage + "/" + stack
			resources := []string{"Own: {Type: AWS::SNS::Topic, Properties: {DisplayName: " + stack + "}}"}
			if stack == stackOfJobs {
				resources = append(resources,
					"Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: 7}, Metadata: {aws:cdk:path: "+path+"/Jobs/Resource}}")
			}
			w.write(folder+"/"+stack+".yaml", resources...)
			stacks = append(stacks, fmt.Sprintf(`"%s%s": {"type": "aws:cloudformation:stack", "displayName": %q,
				"properties": {"templateFile": "%[2]s.yaml", "stackName": "%[1]s-%[2]s"}}`, stage, stack, path))
		}
		w.writeText(folder+"/manifest.json", `{"artifacts": {`+strings.Join(stacks, ", ")+"}}")
		stages = append(stages, fmt.Sprintf(`"assembly-%s": {"type": "cdk:cloud-assembly",
			"properties": {"directoryName": "assembly-%[1]s", "displayName": %[1]q}}`, stage))
	}
	w.writeText("out/manifest.json", `{"artifacts": {`+strings.Join(stages, ", ")+"}}")
}

func TestAMoveThatIsSavedInDevNeedsNoAnswerInProd(t *testing.T) {
	inWorld(t, func(w *world) {
		w.writeStages("Data")
		w.deployCommand(command.PlanOf("out", ""))
		w.writeStages("Api")
		planOf := func(stacks string) *user {
			return w.openWith(&command.Invocation{Verb: command.Plan, Targets: []string{"out", stacks}}).size(120, 40)
		}
		planOf("Dev/*").on("Data/Jobs").press("<keep>").sees("M save rename").press("M").seesNo("M save rename").press("D Y").finish()
		saved, err := os.ReadFile("reclaim.yaml")
		w.must(err)
		if !strings.Contains(string(saved), "*/Data:Jobs=*/Api:Jobs") {
			w.Errorf("reclaim.yaml has:\n%s", saved)
		}
		planOf("Prod/*").seesNo("renamed").press("D Y").finish()
		planOf("Prod/*").sees("Nothing to change")
		if created := w.countCalls(0, "CreateQueue"); created != 2 {
			w.Errorf("%d queues were created, want one for each stage", created)
		}
	})
}
