package awssim

import (
	"maps"
)

const (
	loadBalancerType = "AWS::ElasticLoadBalancingV2::LoadBalancer"
	// maxAttributes is the limit of one ModifyLoadBalancerAttributes request in the API model.
	maxAttributes     = 20
	tooManyAttributes = "Value at 'attributes' failed to satisfy constraint: Member must have length less than or equal to 20"
	// accessLogBucket cannot be set to "", even while the logs are off. Source: iann0036/former2#55.
	accessLogBucket = "access_logs.s3.bucket"
)

func attributeOperations() []operation {
	return []operation{modifyAttributes("LoadBalancer"), modifyAttributes("TargetGroup"), modifyAttributes("Listener")}
}

// modifyAttributes returns the operation that sets some attributes of a load balancer, target group or listener, and keeps the others.
func modifyAttributes(noun string) operation {
	serve := func(s *Server, c *call) (any, *failure) {
		c.require(noun+"Arn", "Attributes")
		if f := c.violations(); f != nil {
			return nil, f
		}
		r := s.resource(c, "AWS::ElasticLoadBalancingV2::"+noun, c.str(noun+"Arn"))
		if r == nil {
			return nil, reject(noun+"NotFound", "One or more resources not found")
		}
		sent := tagPairs(c.params["Attributes"])
		if r.Type == loadBalancerType && len(sent) > maxAttributes {
			return nil, invalid(c.service, tooManyAttributes)
		}
		if sent[accessLogBucket] == "" {
			return nil, invalid(c.service, "The value of '%s' cannot be empty", accessLogBucket)
		}
		all := tagList(merged(tagPairs(r.Model[noun+"Attributes"]), sent), "Key", "Value")
		r.Model[noun+"Attributes"] = all
		return tree{"Attributes": all}, nil
	}
	return operation{"Modify" + noun + "Attributes", []string{noun + "Arn"}, serve}
}

// refuseLongAttributeList rejects an edit of a load balancer's attributes if the list is too long for one request.
// The handler sends the whole list. Source: go-to-k/cdk-real-drift, commit 93fd03b8.
func (s *Server) refuseLongAttributeList(_ *call, read, updated map[string]any) *failure {
	attributes := tagPairs(updated["LoadBalancerAttributes"])
	isEdited := !maps.Equal(attributes, tagPairs(read["LoadBalancerAttributes"]))
	if isEdited && len(attributes) > maxAttributes {
		return fail("InvalidRequest", 0, tooManyAttributes)
	}
	return nil
}
