package awssim

import (
	"cmp"
	"path"
	"strings"
)

const endpointConfigType = "AWS::SageMaker::EndpointConfig"

func endpointConfigOperations() []operation {
	name := []string{"EndpointConfigName", "ResourceArn"}
	tag := onEndpointConfig(func(_ *Server, c *call, r *Resource) (any, *failure) {
		retag(r, tagPairs(c.params["Tags"]), texts(c.params["TagKeys"]))
		return map[string]any{}, nil
	})
	return []operation{
		{"CreateEndpointConfig", name, (*Server).createEndpointConfig},
		{"DescribeEndpointConfig", name, onEndpointConfig(func(_ *Server, _ *call, r *Resource) (any, *failure) { return r.Parts, nil })},
		{"DeleteEndpointConfig", name, onEndpointConfig(func(s *Server, c *call, r *Resource) (any, *failure) {
			return nil, s.dropResource(c, r, c.now)
		})},
		{"ListTags", name, onEndpointConfig(func(_ *Server, _ *call, r *Resource) (any, *failure) {
			return map[string]any{"Tags": tagList(tagsOf(r), "Key", "Value")}, nil
		})},
		{"AddTags", name, tag},
		{"DeleteTags", name, tag},
	}
}

// onEndpointConfig finds the object. SageMaker has no code of its own for a missing one.
func onEndpointConfig(serve func(*Server, *call, *Resource) (any, *failure)) func(*Server, *call) (any, *failure) {
	return func(s *Server, c *call) (any, *failure) {
		name := cmp.Or(c.str("EndpointConfigName"), path.Base(c.str("ResourceArn")))
		r := s.seen(c, endpointConfigType, strings.ToLower(name))
		if r == nil {
			return nil, invalid(c.service, "Could not find endpoint configuration %q.", name)
		}
		return serve(s, c, r)
	}
}

func (s *Server) createEndpointConfig(c *call) (any, *failure) {
	a := c.args()
	id := strings.ToLower(a.need("EndpointConfigName", newShape(1, 63, `[a-zA-Z0-9](-*[a-zA-Z0-9])*`)))
	if f := a.failure(); f != nil {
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
