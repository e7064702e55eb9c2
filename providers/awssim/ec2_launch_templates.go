package awssim

import (
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

// launchTemplate finds the launch template that a request or a group names. Only its latest version is kept.
func (s *Server) launchTemplate(c *call, named map[string]any) *Resource {
	id := models.Text(named, "LaunchTemplateId")
	name := models.Text(named, "LaunchTemplateName")
	return find(s.resources(c, "AWS::EC2::LaunchTemplate"), func(r *Resource) bool {
		return r.ID == id || (name != "" && models.Text(r.Model, "LaunchTemplateName") == name)
	})
}

func (s *Server) describeLaunchTemplateVersions(c *call) (any, *failure) {
	template := s.launchTemplate(c, c.params)
	if template == nil {
		return nil, reject("InvalidLaunchTemplateId.NotFound", "The specified launch template does not exist.")
	}
	version := tree{
		"launchTemplateId":   template.ID,
		"versionNumber":      template.Model["LatestVersionNumber"],
		"launchTemplateData": tree{"imageId": models.Text(template.Model, "LaunchTemplateData/ImageId")},
	}
	return tree{"launchTemplateVersionSet": list{"item", []any{version}}}, nil
}

// takesImageFromParameter reports whether a launch template of a group reads its image from Systems Manager.
func (s *Server) takesImageFromParameter(c *call, group *Resource) bool {
	mixed := asObject(group.Model["MixedInstancesPolicy"])["LaunchTemplate"]
	named := []any{group.Model["LaunchTemplate"]}
	for _, holder := range append(several(mixed, "Overrides"), mixed) {
		named = append(named, asObject(holder)["LaunchTemplateSpecification"])
	}
	return slices.ContainsFunc(named, func(specification any) bool {
		template := s.launchTemplate(c, asObject(specification))
		return template != nil && strings.HasPrefix(models.Text(template.Model, "LaunchTemplateData/ImageId"), "resolve:ssm:")
	})
}
