package awssim

import "reclaim/providers/awssim/models"

const (
	restAPIType        = "AWS::ApiGateway::RestApi"
	restResourceType   = "AWS::ApiGateway::Resource"
	restMethodType     = "AWS::ApiGateway::Method"
	restDeploymentType = "AWS::ApiGateway::Deployment"
	restStageType      = "AWS::ApiGateway::Stage"
)

// freezeAPI gives a new deployment the body and the methods that its REST API has now.
// Later changes to the API, including the delete of a method, do not reach a stage that serves the deployment.
func (s *Server) freezeAPI(c *call, deployment *Resource) {
	apiID := models.Text(deployment.Model, "RestApiId")
	deployment.Frozen = properties{}
	if api := s.resource(c, restAPIType, apiID); api != nil {
		deployment.Frozen = copyOf(api.Model, "Body", "BodyS3Location")
	}
	for _, method := range s.resources(c, restMethodType) {
		if models.Text(method.Model, "RestApiId") != apiID {
			continue
		}
		route := models.Text(method.Model, "HttpMethod") + " /" + s.restPath(c, models.Text(method.Model, "ResourceId"))
		deployment.Frozen[route] = models.Copy(method.Model)
	}
}

// restPath returns the path of a REST API's resource, without the leading slash. The root resource has the empty path.
func (s *Server) restPath(c *call, resourceID string) string {
	r := find(s.resources(c, restResourceType), func(r *Resource) bool { return models.Text(r.Model, "ResourceId") == resourceID })
	if r == nil {
		return ""
	}
	part := models.Text(r.Model, "PathPart")
	if parent := s.restPath(c, models.Text(r.Model, "ParentId")); parent != "" {
		return parent + "/" + part
	}
	return part
}
