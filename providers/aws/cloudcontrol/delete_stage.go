package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
)

const (
	deploymentType = "AWS::ApiGateway::Deployment"
	stageType      = "AWS::ApiGateway::Stage"
)

// stageCalls deletes the stage that a deployment made through its StageName, as SAM's do. API Gateway refuses to delete a deployment
// while a stage points to it, and the handler is not told the name.
func (p *provider) stageCalls(d resource.Delete) []resource.Call {
	name := d.Recorded.Text("StageName")
	if p.schema.Type != deploymentType || name == "" {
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
