package awssim

import (
	"cmp"
	"path"
	"strings"
)

const endpointConfigType = "AWS::SageMaker::EndpointConfig"

func endpointConfigOperations() []operation {
	name := []string{"EndpointConfigName", "ResourceArn"}
	tag := on((*Server).endpointConfig, func(_ *Server, c *call, r *Resource) (any, *failure) {
		retag(r, tagPairs(c.params["Tags"]), texts(c.params["TagKeys"]))
		return map[string]any{}, nil
	})
	return []operation{
		{"CreateEndpointConfig", name, (*Server).createEndpointConfig},
		{"DescribeEndpointConfig", name, on((*Server).endpointConfig, func(_ *Server, _ *call, r *Resource) (any, *failure) { return r.Parts, nil })},
		{"DeleteEndpointConfig", name, on((*Server).endpointConfig, func(s *Server, c *call, r *Resource) (any, *failure) {
			return nil, s.dropResource(c, r, c.now)
		})},
		{"ListTags", name, on((*Server).endpointConfig, func(_ *Server, _ *call, r *Resource) (any, *failure) {
			return map[string]any{"Tags": tagList(tagsOf(r), "Key", "Value")}, nil
		})},
		{"AddTags", name, tag},
		{"DeleteTags", name, tag},
	}
}

// endpointConfig finds the object. SageMaker has no code of its own for a missing one.
func (s *Server) endpointConfig(c *call) (*Resource, *failure) {
	name := cmp.Or(c.str("EndpointConfigName"), path.Base(c.str("ResourceArn")))
	r := s.seen(c, endpointConfigType, strings.ToLower(name))
	if r == nil {
		return nil, invalid(c.service, "Could not find endpoint configuration %q.", name)
	}
	return r, nil
}

func (s *Server) createEndpointConfig(c *call) (any, *failure) {
	id := strings.ToLower(c.need("EndpointConfigName", newShape(1, 63, `[a-zA-Z0-9](-*[a-zA-Z0-9])*`)))
	if f := c.violations(); f != nil {
		return nil, f
	}
	arn := "arn:aws:sagemaker:" + c.region + ":" + c.account + ":endpoint-config/" + id
	filled := map[string]any{"EndpointConfigArn": arn, "CreationTime": seconds(c.now), "EnableNetworkIsolation": false}
	r, made := s.store(c, endpointConfigType, id, merged(filled, c.params))
	if !made {
		return nil, invalid(c.service, "Cannot create already existing endpoint configuration %q.", arn)
	}
	delete(r.Parts, "Tags")
	retag(r, tagPairs(c.params["Tags"]), nil)
	return map[string]any{"EndpointConfigArn": arn}, nil
}
