package scenarios

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// These tests are about the users of a role that are not functions (S98).

func TestWhateverRunsWithARoleWaitsForItsGrant(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const service = `  Cluster: {Type: AWS::ECS::Cluster}
  Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: shop, TaskRoleArn: !GetAtt Role.Arn, ContainerDefinitions: [{Name: app, Image: "app:%d", Memory: 128}]}}
  Web: {Type: AWS::ECS::Service, Properties: {ServiceName: web, Cluster: !Ref Cluster, TaskDefinition: !Ref Task}}
`
	for name, c := range map[string]struct {
		resources, call string
		isNew           bool
	}{
		"a state machine": {call: "UpdateResource", resources: `  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties: {RoleArn: !GetAtt Role.Arn, Definition: {StartAt: Step, States: {Step: {Type: Pass, Result: %d, End: true}}}}
`},
		"a rule": {call: "PutTargets", resources: `  One: {Type: AWS::Events::EventBus, Properties: {Name: bus1}}
  Two: {Type: AWS::Events::EventBus, Properties: {Name: bus2}}
  Forward:
    Type: AWS::Events::Rule
    DependsOn: [One, Two]
    Properties:
      EventPattern: {source: [shop]}
      Targets: [{Id: bus, Arn: "arn:aws:events:eu-west-1:123456789012:event-bus/bus%d", RoleArn: !GetAtt Role.Arn}]
`},
		"a service":     {call: "UpdateResource", resources: service},
		"a new service": {call: "CreateResource", resources: service, isNew: true},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				earlier, next := withFeatures(1), withFeatures(2, "Audit")
				if !c.isNew {
					earlier.extra = fmt.Sprintf(c.resources, 1)
				}
				next.extra = fmt.Sprintf(c.resources, 2)
				trusting := strings.NewReplacer("lambda.amazonaws.com", "[lambda.amazonaws.com, events.amazonaws.com, states.amazonaws.com]").Replace
				w.deployShop(trusting(earlier.template()), deploy.ExitDone)
				// The function stays as it is, so that its wait cannot delay the others.
				w.deployShop(strings.Replace(trusting(next.template()), next.function("Api", "Policy"), earlier.function("Api", "Policy"), 1),
					deploy.ExitDone, "--visibility-delay", "10m", "--allow-revisions")
				w.want("it has waited", w.delayOf(c.call) >= 10*time.Minute, "true")
			})
		})
	}
}

func TestAMappingThatStaysKeepsItsGrant(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		const queue = "  Jobs: {Type: AWS::SQS::Queue}\n"
		const mapping = "  Source: {Type: AWS::Lambda::EventSourceMapping, Properties: {FunctionName: !Ref Api, EventSourceArn: !GetAtt Jobs.Arn}}\n"
		w.deployShop(withFeatures(1, "Audit").template()+queue+mapping, deploy.ExitDone)
		_, out := w.deployShop(withFeatures(2).template()+queue, deploy.ExitBlocked)
		w.wantSays(out, words.AccessStayed)
		w.wantSent(putCode, 1)
		w.wantGrants("Audit")
		w.deployShop(withFeatures(2).template()+queue, deploy.ExitDone, "--allow-delete", "Source")
		w.wantGrants()
	})
}
