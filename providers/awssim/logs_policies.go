package awssim

import "encoding/json"

func (s *Server) identifiedGroup(c *call) (*LogGroup, *failure) { return s.group(c, c.identified()) }

func (s *Server) putBearerTokens(c *call, g *LogGroup) (any, *failure) {
	g.BearerTokens = isTrue(c.boolean("bearerTokenAuthenticationEnabled"))
	return nil, nil
}

func (s *Server) putIndexPolicy(c *call, g *LogGroup) (any, *failure) {
	switch document := c.str("policyDocument"); {
	case !json.Valid([]byte(document)):
		return nil, badParameter("The index policy is no JSON document.")
	case g.Class != "STANDARD":
		return nil, badParameter("Field indexes are not available for a log group of class %s.", g.Class)
	default:
		g.IndexPolicy = document
	}
	return map[string]any{"indexPolicy": showIndexPolicy(g)}, nil
}

func showIndexPolicy(g *LogGroup) map[string]any {
	return map[string]any{"logGroupIdentifier": g.arn(), "policyDocument": g.IndexPolicy, "source": "LOG_GROUP"}
}

func (s *Server) deleteIndexPolicy(_ *call, g *LogGroup) (any, *failure) {
	g.IndexPolicy = ""
	return nil, nil
}

func (s *Server) describeIndexPolicies(c *call) (any, *failure) {
	policies := []any{}
	for _, name := range c.list("logGroupIdentifiers", groupIdentifierShape) {
		g, f := s.group(c, name)
		if f != nil {
			return nil, f
		}
		if g.IndexPolicy != "" {
			policies = append(policies, showIndexPolicy(g))
		}
	}
	return map[string]any{"indexPolicies": policies}, nil
}

// groupAtRevision finds the group whose resource policy a call changes. The account's own policies are not simulated.
func (s *Server) groupAtRevision(c *call) (*LogGroup, *failure) {
	g, f := s.group(c, c.nameFromARN(c.str("resourceArn")))
	if f == nil && c.str("expectedRevisionId") != g.PolicyRevision {
		return nil, reject("OperationAbortedException", "The resource policy has another revision than expected.")
	}
	return g, f
}

func (s *Server) putGroupPolicy(c *call, g *LogGroup) (any, *failure) {
	if !json.Valid([]byte(c.str("policyDocument"))) {
		return nil, badParameter("The resource policy is no JSON document.")
	}
	g.Policy = c.str("policyDocument")
	g.PolicyRevision = requestID()
	return map[string]any{"revisionId": g.PolicyRevision}, nil
}

func (s *Server) deleteGroupPolicy(_ *call, g *LogGroup) (any, *failure) {
	g.Policy = ""
	g.PolicyRevision = ""
	return nil, nil
}

func (s *Server) describeGroupPolicies(c *call) (any, *failure) {
	policies := []any{}
	g := s.findGroup(c, c.nameFromARN(c.str("resourceArn")))
	if g != nil && g.Policy != "" && c.str("policyScope") == "RESOURCE" {
		policies = append(policies,
			map[string]any{"resourceArn": g.arn(), "policyScope": "RESOURCE", "policyDocument": g.Policy, "revisionId": g.PolicyRevision})
	}
	return map[string]any{"resourcePolicies": policies}, nil
}
