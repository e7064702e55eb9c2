package awssim

import (
	"slices"

	"reclaim/providers/awssim/models"
)

const distributionType = "AWS::CloudFront::Distribution"

// usesAtEdge reports whether a distribution runs a version of a function.
func usesAtEdge(distribution, version *Resource) bool {
	config := distribution.Model["DistributionConfig"]
	behaviours := append(several(config, "CacheBehaviors"), asObject(config)["DefaultCacheBehavior"])
	return slices.ContainsFunc(behaviours, func(behaviour any) bool {
		return slices.ContainsFunc(several(behaviour, "LambdaFunctionAssociations"), func(association any) bool {
			return models.Text(asObject(association), "LambdaFunctionARN") == version.ID
		})
	})
}

// noteEdgeUse lets the replicas of the versions that a distribution has used until this update outlast it.
func (s *Server) noteEdgeUse(c *call, model map[string]any) *failure {
	if before := s.resource(c, distributionType, models.Text(model, "Id")); before != nil {
		s.endEdgeUse(c, before)
	}
	return nil
}

func (s *Server) endEdgeUse(c *call, distribution *Resource) {
	for _, version := range s.state.Resources {
		if version.Type == versionType && usesAtEdge(distribution, version) {
			version.ReplicatedTill = c.now.Add(s.takes("edge-replicas"))
		}
	}
}

// refuseReplicated keeps a version that a distribution uses, or has used a short while ago.
func (s *Server) refuseReplicated(c *call, version *Resource) *failure {
	inUse := slices.ContainsFunc(s.resources(c, distributionType), func(d *Resource) bool { return usesAtEdge(d, version) })
	if inUse || c.now.Before(version.ReplicatedTill) {
		return fail("InvalidRequest", 0, "Lambda was unable to delete %s because it is a replicated function.", version.ID)
	}
	return nil
}
