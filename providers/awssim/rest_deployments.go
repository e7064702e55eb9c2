package awssim

import (
	"cmp"
	"slices"

	"reclaim/providers/awssim/models"
)

const (
	restAPIType        = "AWS::ApiGateway::RestApi"
	restResourceType   = "AWS::ApiGateway::Resource"
	restMethodType     = "AWS::ApiGateway::Method"
	restDeploymentType = "AWS::ApiGateway::Deployment"
	restStageType      = "AWS::ApiGateway::Stage"
)

// deployAPI completes a new deployment, and points the stage in its StageName to it. It creates that stage if it is
// missing. A canary gets only a share of the stage's traffic. Source: CreateDeployment in API Gateway's API model.
func (s *Server) deployAPI(c *call, deployment *Resource) {
	s.freezeAPI(c, deployment)
	if models.Text(deployment.Model, "StageName") == "" {
		return
	}
	stage := s.namedStage(c, deployment)
	if canary, isCanary := deployment.Model["DeploymentCanarySettings"].(map[string]any); isCanary && stage != nil {
		setting := copyOf(canary, "PercentTraffic", "StageVariableOverrides", "UseStageCache")
		setting["DeploymentId"] = deployment.Model["DeploymentId"]
		stage.Model["CanarySetting"] = setting
		return
	}
	if stage != nil {
		stage.Model["DeploymentId"] = deployment.Model["DeploymentId"]
		return
	}
	id := models.Text(deployment.Model, "RestApiId") + "|" + models.Text(deployment.Model, "StageName")
	stage, _ = s.store(c, restStageType, id, nil)
	stage.Model = copyOf(deployment.Model, "RestApiId", "StageName", "DeploymentId")
}

func (s *Server) refuseDeployment(c *call, model map[string]any) *failure {
	return cmp.Or(s.refuseAPIWithoutMethods(c, model), s.refuseCanaryWithoutStage(c, model))
}

// refuseAPIWithoutMethods refuses a new deployment of an API that has no method, with Config.LikeAWS. An OpenAPI
// document is taken to define one, unless its paths are empty.
// Sources: cloudtools/troposphere#496, aws-amplify/amplify-flutter#5913.
func (s *Server) refuseAPIWithoutMethods(c *call, model map[string]any) *failure {
	apiID := models.Text(model, "RestApiId")
	api := s.resource(c, restAPIType, apiID)
	isUpdate := model["DeploymentId"] != nil
	if api == nil || isUpdate || !s.cfg.LikeAWS {
		return nil
	}
	paths, hasPaths := models.Get(api.Model, "Body/paths").(map[string]any)
	isImported := len(copyOf(api.Model, "Body", "BodyS3Location", "CloneFrom")) > 0
	hasEmptyPaths := hasPaths && len(paths) == 0
	isOfAPI := func(method *Resource) bool { return models.Text(method.Model, "RestApiId") == apiID }
	if (isImported && !hasEmptyPaths) || slices.ContainsFunc(s.resources(c, restMethodType), isOfAPI) {
		return nil
	}
	return fail("InvalidRequest", 0, "The REST API doesn't contain any methods (Service: ApiGateway, Status Code: 400)")
}

// refuseCanaryWithoutStage refuses a canary deployment that names a missing stage. Source: "Create a canary release
// deployment" in API Gateway's developer guide, which does not quote the error.
func (s *Server) refuseCanaryWithoutStage(c *call, model map[string]any) *failure {
	namesStage := model["DeploymentCanarySettings"] != nil && models.Text(model, "StageName") != ""
	if namesStage && s.namedStage(c, &Resource{Type: restDeploymentType, Model: model}) == nil {
		return fail("InvalidRequest", 0, "A canary deployment needs an existing stage: %s", models.Text(model, "StageName"))
	}
	return nil
}

// namedStage returns the stage in a deployment's StageName, or nil. It returns nil for an object of any other type.
func (s *Server) namedStage(c *call, deployment *Resource) *Resource {
	if deployment.Type != restDeploymentType {
		return nil
	}
	id := models.Text(deployment.Model, "RestApiId") + "|" + models.Text(deployment.Model, "StageName")
	return s.resource(c, restStageType, id)
}

// tagNamedStage gives CloudFormation's tags to the stage in the StageName of a stack's new deployment.
// Source: serverless/serverless#9223.
func (r *stackRun) tagNamedStage(made *Resource, id string) {
	if stage := r.s.namedStage(r.c, made); stage != nil {
		stage.StackTags = r.ownerTags(id)
	}
}

// isServedByNamedStage reports whether an object is a deployment that the stage in its StageName serves. A stack that
// deletes such a deployment leaves both until their API is deleted. Source: serverless/serverless#6091.
func (s *Server) isServedByNamedStage(c *call, object *Resource) bool {
	stage := s.namedStage(c, object)
	return stage != nil && stage.Model["DeploymentId"] == object.Model["DeploymentId"]
}

// freezeAPI gives a new deployment the body and the methods that its REST API has now.
// Later changes to the API, including the delete of a method, do not reach a stage that serves the deployment.
func (s *Server) freezeAPI(c *call, deployment *Resource) {
	apiID := models.Text(deployment.Model, "RestApiId")
	deployment.Frozen = properties{}
	if api := s.resource(c, restAPIType, apiID); api != nil {
		deployment.Frozen = copyOf(api.Model, "Body", "BodyS3Location")
	}
	paths := s.restPaths(c)
	for _, method := range s.resources(c, restMethodType) {
		if models.Text(method.Model, "RestApiId") != apiID {
			continue
		}
		route := models.Text(method.Model, "HttpMethod") + " /" + paths(models.Text(method.Model, "ResourceId"))
		copied := models.Copy(method.Model)
		delete(copied, "ResourceId") // Callers see only the path, which keeps its meaning if it is created again.
		deployment.Frozen[route] = copied
	}
}
