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

// SideEffects implements resource.SideEffecter. The only ones that are known are those of a deployment on the stage that it names.
func (p *provider) SideEffects(_ context.Context, w resource.Work) (effects []resource.SideEffect) {
	if p.schema.Type != deploymentType {
		return nil
	}
	if name := w.Desired["StageName"]; !name.IsNil() {
		effects = append(effects, resource.SideEffect{With: resource.WithCreate, Routine: true,
			Does: words.PointsStage.With(name).String(), Stays: words.StageNotPointed.With(name).String()})
	}
	name := w.Recorded["StageName"]
	switch successorID := successorOfStage(w.Recorded, w.Successor); {
	case successorID != "":
		effects = append(effects, resource.SideEffect{With: resource.WithDelete, Routine: true, Does: words.PointsStageBack.With(name, successorID).String()})
	case !name.IsNil():
		effects = append(effects, resource.SideEffect{With: resource.WithDelete, Routine: true,
			Does: words.DeletesStage.With(name).String(), Removes: []resource.Object{{Type: stageType, Key: stageKey(w.Recorded)}}})
	}
	return effects
}

// successorOfStage returns the ID of the successor of a deployment if both name the same stage, and otherwise "".
func successorOfStage(deployment value.Map, successor *resource.Successor) string {
	if successor == nil || deployment.Text("StageName") == "" || !stageKey(deployment).Equal(stageKey(successor.Params)) {
		return ""
	}
	return successor.Key["DeploymentId"]
}

func stageKey(deployment value.Map) resource.Key {
	return resource.Key{"RestApiId": deployment.Text("RestApiId"), "StageName": deployment.Text("StageName")}
}

// stageCalls deletes the stage that a deployment made through its StageName, as SAM's do. API Gateway refuses to delete a deployment
// while a stage points to it, and the handler is not told the name.
//
// After a revert or a rollback, the successor is an older deployment whose create has pointed the stage to it long ago. The stage is
// then pointed to that deployment again, since deleting the stage would take the API offline.
func (p *provider) stageCalls(d resource.Delete) []resource.Call {
	name := d.Recorded.Text("StageName")
	if p.schema.Type != deploymentType || name == "" || d.Spare {
		return nil
	}
	successorID := successorOfStage(d.Recorded, d.Successor)
	run := func(ctx context.Context) error {
		schema, _ := Schema(stageType)
		stages := Provider(p.session, schema).(*provider)
		key := resource.Key{"RestApiId": d.Key["RestApiId"], "StageName": name}
		stage, err := stages.Read(ctx, key)
		if err != nil {
			return session.SkipGone(err)
		}
		movedOn := stage.Params.Text("DeploymentId") != d.Key["DeploymentId"]
		if movedOn || len(stage.Owner) > 0 { // a stage with ownership tags is a resource of its own
			return nil
		}
		if successorID == "" {
			return session.SkipGone(stages.deleteByHandler(ctx, key))
		}
		identifier, err := identifierOf(schema, key)
		if err != nil {
			return err
		}
		return stages.update(ctx, identifier, []step{{Op: "add", Path: "/DeploymentId", Value: successorID}})
	}
	if successorID != "" {
		return []resource.Call{{Name: "UpdateResource", Detail: "stage " + name, Run: run}}
	}
	return []resource.Call{{Name: "DeleteResource", Detail: "stage " + name, Run: run}}
}
