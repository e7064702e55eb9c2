package tui

import (
	"fmt"
	"testing"
)

// servedByAlias returns a function that uses a queue, with a version and an alias, and some further parameters.
func servedByAlias(queue string, parameters int) []string {
	resources := []string{role("Pay", ""),
		"Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: " + queue + "}}",
		"Pay: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: index.run, Role: !GetAtt PayRole.Arn, " +
			"Code: {ZipFile: pass}, Environment: {Variables: {JOBS: !Ref Jobs}}}}",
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
	for parameters, want := range map[int]string{5: "change the function's description", 30: "MAY BREAK: Version"} {
		t.Run(fmt.Sprint(parameters), func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.deploy("shop.yaml", servedByAlias("jobs", parameters)...)
				w.write("shop.yaml", servedByAlias("work", parameters)...)
				w.open("shop.yaml").sees(want, "ALL MESSAGES")
			})
		})
	}
}

func TestTheDetailOfAQueueHasItsNameInsteadOfItsURL(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", "Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: jobs}}")
		w.write("shop.yaml", "Jobs: {Type: AWS::SQS::Queue, Properties: {QueueName: work}}")
		w.open("shop.yaml").sees("deletes the queue jobs with").seesNo("https://").press("enter").sees("https://")
	})
}
