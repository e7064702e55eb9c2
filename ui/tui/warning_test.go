package tui

import (
	"fmt"
	"testing"
)

// servedByAlias returns a queue, a function with a variable, its pinned version and alias, and some further parameters.
func servedByAlias(queue, variable string, parameters int) []string {
	resources := []string{role("Pay", ""),
		"Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: " + queue + "}}",
		"Pay: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: index.run, Role: !GetAtt PayRole.Arn, " +
			"Code: {ZipFile: pass}, Environment: {Variables: {" + variable + "}}}}",
		"Version: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Pay}}",
		"Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Pay, FunctionVersion: !GetAtt Version.Version}}",
	}
	for i := range parameters {
		resources = append(resources,
			fmt.Sprintf("SettingWithALongName%d: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: %s%[1]d}}", i, queue))
	}
	return resources
}

func TestAWarningIsOnTheFirstScreen(t *testing.T) {
	for parameters, want := range map[int]string{5: "give Version a new logical ID", 30: "NOT LIVE: the published version"} {
		t.Run(fmt.Sprint(parameters), func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.deploy("shop.yaml", servedByAlias("jobs", "LEVEL: info", parameters)...)
				w.write("shop.yaml", servedByAlias("work", "LEVEL: debug", parameters)...)
				w.open("shop.yaml").sees(want, "ALL MESSAGES")
			})
		})
	}
}

func TestAPinnedVersionBlocksTheReplacementOfItsQueue(t *testing.T) {
	inWorld(t, func(w *world) {
		u := w.edited(servedByAlias("jobs", "JOBS: !Ref Jobs", 5), servedByAlias("work", "JOBS: !Ref Jobs", 5))
		u.sees("2 need you", "The pinned Version still uses Jobs", "Give Version a new logical ID")
	})
}

func TestTheDetailOfAQueueHasItsNameInsteadOfItsURL(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", "Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: jobs}}")
		w.write("shop.yaml", "Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: work}}")
		w.open("shop.yaml").sees("deletes the queue jobs with").seesNo("https://").press("z").sees("https://")
	})
}
