package awssim

import "strings"

// defaultGroupOperations know only the two rules that a VPC's default security group starts with.
func defaultGroupOperations() (all []operation) {
	for _, verb := range []string{"Revoke", "Authorize"} {
		for _, way := range []string{"Ingress", "Egress"} {
			all = append(all, operation{verb + "SecurityGroup" + way, []string{"GroupId"}, func(s *Server, c *call) (any, *failure) {
				return s.setDefaultRule(c, way, verb == "Revoke")
			}})
		}
	}
	return all
}

func (s *Server) setDefaultRule(c *call, way string, revoke bool) (any, *failure) {
	group := c.str("GroupId")
	vpc := find(s.resources(c, "AWS::EC2::VPC"), func(r *Resource) bool { return r.Model["DefaultSecurityGroup"] == any(group) })
	if vpc == nil {
		return nil, reject("InvalidGroup.NotFound", "The security group '%s' does not exist", group)
	}
	peer := map[string]string{"Ingress": `"Groups":[{"GroupId":"` + group + `"`, "Egress": `"IpRanges":[{"CidrIp":"0.0.0.0/0"}]`}[way]
	switch sent, revoked := string(mustJSON(c.params["IpPermissions"])), vpc.Parts["revoked "+way] == any(true); {
	case !strings.Contains(sent, peer) || !strings.Contains(sent, `"IpProtocol":"-1"`):
		return nil, reject("InvalidParameterValue", "The simulated cloud knows only a default group's first rules.")
	case revoke && revoked:
		return nil, reject("InvalidPermission.NotFound", "The specified rule does not exist in this security group.")
	case !revoke && !revoked:
		return nil, reject("InvalidPermission.Duplicate", "the specified rule already exists")
	}
	vpc.Parts = merged(vpc.Parts, map[string]any{"revoked " + way: revoke})
	return tree{"return": "true"}, nil
}
