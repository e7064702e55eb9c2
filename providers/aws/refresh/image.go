package refresh

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
)

var ec2Service = api.Service{ID: "EC2", Host: "ec2", Speaks: api.EC2Query("2016-11-15"), Codes: map[string]resource.Kind{
	"InvalidLaunchTemplateId.NotFound":            resource.NotFound,
	"InvalidLaunchTemplateName.NotFoundException": resource.NotFound,
}}

// fromParameter begins the ID of an image that is read from Systems Manager at each launch.
const fromParameter = "resolve:ssm:"

// canSkipMatching reports whether AWS takes SkipMatching for a group. It does not if an image comes from a parameter, because it cannot
// compare that ("Use an instance refresh with skip matching", in Auto Scaling's user guide). Without the preference, a refresh only
// replaces more instances, so a launch template that cannot be read counts against it.
func (f *follower) canSkipMatching(ctx context.Context, g *group) bool {
	return !slices.ContainsFunc(g.launchTemplates, func(template value.Map) bool {
		image, err := f.imageOf(ctx, template)
		unreadable := err != nil && !resource.Is(err, resource.NotFound)
		return unreadable || strings.HasPrefix(image, fromParameter)
	})
}

// imageOf returns the ImageId in the version of a launch template that a group names.
func (f *follower) imageOf(ctx context.Context, template value.Map) (string, error) {
	version := cmp.Or(template.Text("Version"), "$Default")
	members := value.Map{"LaunchTemplateVersion": value.ListOf(value.Of(version))}
	if template.Text("LaunchTemplateId") != "" { // A read shows both, and EC2 takes only one.
		members["LaunchTemplateId"] = template["LaunchTemplateId"]
	} else {
		members["LaunchTemplateName"] = template["LaunchTemplateName"]
	}
	answer, _, err := f.ec2.Call(ctx, api.Request{Operation: "DescribeLaunchTemplateVersions", Members: members})
	versions := api.Items(answer["launchTemplateVersionSet"])
	if err != nil || len(versions) == 0 {
		return "", err
	}
	return versions[0].Get("launchTemplateData").Fields().Text("imageId"), nil
}

// launchTemplatesOf returns the launch templates that a group names, also those of single instance types.
func launchTemplatesOf(shown value.Map) (templates []value.Map) {
	const specification = "LaunchTemplateSpecification"
	mixed := shown["MixedInstancesPolicy"].Get("LaunchTemplate")
	named := []value.Value{shown["LaunchTemplate"], mixed.Get(specification)}
	for _, override := range api.Items(mixed.Get("Overrides")) {
		named = append(named, override.Get(specification))
	}
	for _, template := range named {
		if len(template.Fields()) > 0 {
			templates = append(templates, template.Fields())
		}
	}
	return templates
}
