package awssim

import (
	"fmt"

	"reclaim/providers/awssim/models"
)

// Some handlers derive a readable property from a write-only source. An update that starts from a read has the old property beside
// the new source. Nobody has reported which of the two wins, so the simulator takes the stricter side and keeps the old property.

// fetchResolverCode gives an AppSync resolver or function the code and mapping templates that its S3 locations name.
// The content is made up from the location, so that each location gives another text.
func (s *Server) fetchResolverCode(_ *call, model map[string]any) *failure {
	for _, name := range []string{"Code", "RequestMappingTemplate", "ResponseMappingTemplate"} {
		if location := model[name+"S3Location"]; location != nil && model[name] == nil {
			model[name] = fmt.Sprint("contents of ", location)
		}
	}
	return nil
}

// takePolicyFromBody gives a REST API the resource policy in its OpenAPI document.
func (s *Server) takePolicyFromBody(_ *call, model map[string]any) *failure {
	if policy := models.Get(model, "Body/x-amazon-apigateway-policy"); policy != nil && model["Policy"] == nil {
		model["Policy"] = policy
	}
	return nil
}

// takeNewPolicyFromBody applies an update's document before a removed Policy is put back, because the import replaces that policy.
func (s *Server) takeNewPolicyFromBody(c *call, _, updated map[string]any) *failure {
	return s.takePolicyFromBody(c, updated)
}
