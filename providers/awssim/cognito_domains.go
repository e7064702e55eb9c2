package awssim

// refuseSecondDomain allows a user pool one prefix domain and one custom domain, and allows a domain only one pool.
// The messages are those in aws/aws-cdk#10062 and aws-samples/aws-cdk-examples#402.
func (s *Server) refuseSecondDomain(c *call, model map[string]any) *failure {
	for _, other := range s.resources(c, "AWS::Cognito::UserPoolDomain") {
		samePool := other.Model["UserPoolId"] == model["UserPoolId"]
		sameDomain := other.Model["Domain"] == model["Domain"]
		sameKind := (other.Model["CustomDomainConfig"] == nil) == (model["CustomDomainConfig"] == nil)
		switch {
		case sameDomain && !samePool:
			return fail("InvalidRequest", 0, "Domain already associated with another user pool.")
		case samePool && sameKind && !sameDomain:
			return fail("InvalidRequest", 0, "User pool already has a domain configured.")
		}
	}
	return nil
}
