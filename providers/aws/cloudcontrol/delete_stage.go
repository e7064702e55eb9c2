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
	if name := w.Recorded["StageName"]; !name.IsNil() {
		effects = append(effects, resource.SideEffect{With: resource.WithDelete, Routine: true,
			Does: words.DeletesStage.With(name).String(), Removes: []resource.Object{{Type: stageType, Key: stageKey(w.Recorded)}}})
	}
	return effects
}

func stageKey(deployment value.Map) resource.Key {
	return resource.Key{"RestApiId": deployment.Text("RestApiId"), "StageName": deployment.Text("StageName")}
}

// stageCalls deletes the stage that a deployment made through its StageName, as SAM's do. API Gateway refuses to delete a deployment
// while a stage points to it, and the handler is not told the name.
func (p *provider) stageCalls(d resource.Delete) []resource.Call {
	name := d.Recorded.Text("StageName")
	if p.schema.Type != deploymentType || name == "" || d.Spare {
		return nil
	}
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
		return session.SkipGone(stages.deleteByHandler(ctx, key))
	}
	return []resource.Call{{Name: "DeleteResource", Detail: "stage " + name, Run: run}}
}
