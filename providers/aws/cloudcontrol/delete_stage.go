package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/session"
)

const (
	deploymentType = "AWS::ApiGateway::Deployment"
	stageType      = "AWS::ApiGateway::Stage"
)

// stages has the types whose create also creates or repoints a stage.
var stages = map[string]*resource.Stage{
	deploymentType: {Type: stageType, Param: "StageName", Serves: "DeploymentId", Canary: "DeploymentCanarySettings",
		DeleteCommand: deleteStageCommand},
}

func deleteStageCommand(key resource.Key) []string {
	return []string{"aws", "apigateway", "delete-stage", "--rest-api-id", key["RestApiId"], "--stage-name", key["StageName"]}
}

// SideEffects implements resource.SideEffecter. The only ones that are known are those of a deployment on the stage that it names.
func (p *provider) SideEffects(_ context.Context, w resource.Work) (effects []resource.SideEffect) {
	if p.schema.Type != deploymentType {
		return nil
	}
	if name := stageTakenBy(w.Desired); !name.IsNil() {
		effects = append(effects, resource.SideEffect{With: resource.WithCreate, Routine: true,
			Does: words.PointsStage.With(name).String(), Stays: words.StageNotPointed.With(name).String()})
	}
	name := stageTakenBy(w.Recorded)
	switch successorID := idOf(w.Successor); {
	case successorID != "":
		effects = append(effects, resource.SideEffect{With: resource.WithDelete, Routine: true, Does: words.PointsStageBack.With(name, successorID).String()})
	case w.Successor != nil: // Its create takes the stage.
	case !name.IsNil():
		effects = append(effects, resource.SideEffect{With: resource.WithDelete, Routine: true,
			Does: words.DeletesStage.With(name).String(), Removes: []resource.Object{{Type: stageType, Key: stageKey(w.Recorded)}}})
	}
	return effects
}

// stageTakenBy returns the name of the stage that a deployment takes over. It is not set for a canary.
func stageTakenBy(deployment value.Map) value.Value {
	if stages[deploymentType].IsCanary(deployment) {
		return value.Value{}
	}
	return deployment["StageName"]
}

// idOf returns the ID of a deployment's successor, or "" if none exists.
func idOf(successor *resource.Successor) string {
	if successor == nil {
		return ""
	}
	return successor.Key["DeploymentId"]
}

func stageKey(deployment value.Map) resource.Key {
	return resource.Key{"RestApiId": deployment.Text("RestApiId"), "StageName": deployment.Text("StageName")}
}

// PointStage implements resource.StagePointer.
func (p *provider) PointStage(key resource.Key, recorded value.Map, successor resource.Successor) []resource.Call {
	if idOf(&successor) == "" { // stageCalls would delete the stage.
		return nil
	}
	return p.stageCalls(resource.Delete{Key: key, Recorded: recorded, Successor: &successor})
}

// stageCalls deletes the stage that a deployment made through its StageName, as SAM's do. API Gateway refuses to delete a deployment
// while a stage points to it, and the handler is not told the name.
//
// After a revert or a rollback, the successor is an older deployment whose create has pointed the stage to it long ago. The stage is
// then pointed to that deployment again, since deleting the stage would take the API offline. A stage that the stack declares is
// never deleted here, because its delete has its own policy and approval.
func (p *provider) stageCalls(d resource.Delete) []resource.Call {
	name := d.Recorded.Text("StageName")
	if p.schema.Type != deploymentType || name == "" || d.Spare || p.schema.Stage.IsCanary(d.Recorded) {
		return nil
	}
	successorID := idOf(d.Successor)
	returnsOwnStage := successorID != "" && d.Successor.HasOwnStage
	run := func(ctx context.Context) error {
		schema, _ := Schema(stageType)
		handler := Provider(p.session, schema).(*provider)
		key := resource.Key{"RestApiId": d.Key["RestApiId"], "StageName": name}
		stage, err := handler.Read(ctx, key)
		if err != nil {
			return session.SkipGone(err)
		}
		movedOn := stage.Params.Text("DeploymentId") != d.Key["DeploymentId"]
		// Only Reclaim's tags show a resource of its own. CloudFormation also tags the stage that a StageName creates.
		isDeclared := stage.Owner[resource.TagStore] != ""
		if movedOn || (isDeclared && !returnsOwnStage) {
			return nil
		}
		if successorID == "" {
			return session.SkipGone(handler.deleteByHandler(ctx, key))
		}
		identifier, err := identifierOf(schema, key)
		if err != nil {
			return err
		}
		return session.SkipGone(handler.update(ctx, identifier, []step{{Op: "add", Path: "/DeploymentId", Value: successorID}}))
	}
	if successorID != "" {
		return []resource.Call{{Name: "UpdateResource", Detail: "stage " + name, Run: run}}
	}
	return []resource.Call{{Name: "DeleteResource", Detail: "stage " + name, Run: run}}
}
