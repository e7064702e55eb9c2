package awssim

import (
	"encoding/base64"
	"slices"

	"reclaim/providers/awssim/models"
)

// Some reads show one value in two forms, although the service accepts only one form in an update.
// The reads follow the answers that go-to-k/cdk-real-drift recorded from AWS, so only a used account shows both forms.

// eachObject calls visit for every object in a model, at any depth.
func eachObject(v any, visit func(object map[string]any)) {
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			eachObject(item, visit)
		}
	case map[string]any:
		visit(v)
		for _, member := range v {
			eachObject(member, visit)
		}
	}
}

// showSearchStrings shows each byte match of a web ACL or rule group both as text and in base64.
func showSearchStrings(_ *Resource, shown map[string]any) {
	eachObject(shown["Rules"], func(match map[string]any) {
		if text, ok := match["SearchString"].(string); ok {
			match["SearchStringBase64"] = base64.StdEncoding.EncodeToString([]byte(text))
			return
		}
		decoded, err := base64.StdEncoding.DecodeString(models.Text(match, "SearchStringBase64"))
		if err == nil && len(decoded) > 0 {
			match["SearchString"] = string(decoded)
		}
	})
}

// refuseTwoSearchStrings follows cloudformation-coverage-roadmap#2537.
func (s *Server) refuseTwoSearchStrings(_ *call, _, updated map[string]any) (f *failure) {
	eachObject(updated["Rules"], func(match map[string]any) {
		if match["SearchString"] != nil && match["SearchStringBase64"] != nil {
			f = fail("GeneralServiceException", 0, "You must only specify exactly one of SearchString and SearchStringBase64")
		}
	})
	return f
}

// conditionConfigs has, by a listener rule condition's Field, the member that repeats the condition's Values.
var conditionConfigs = map[string]string{"host-header": "HostHeaderConfig", "path-pattern": "PathPatternConfig"}

// showConditionValues shows the hosts or paths of a listener rule's condition both in Values and in its own member.
func showConditionValues(_ *Resource, shown map[string]any) {
	for _, condition := range mapped(several(shown, "Conditions"), asObject) {
		config := conditionConfigs[models.Text(condition, "Field")]
		switch {
		case config == "":
		case condition[config] != nil:
			condition["Values"] = several(condition[config], "Values")
		default:
			condition[config] = map[string]any{"Values": condition["Values"]}
		}
	}
}

// refuseTwoConditionValues follows RuleCondition in the API model of Elastic Load Balancing.
func (s *Server) refuseTwoConditionValues(_ *call, _, updated map[string]any) *failure {
	for _, condition := range mapped(several(updated, "Conditions"), asObject) {
		config := conditionConfigs[models.Text(condition, "Field")]
		if condition[config] != nil && len(several(condition, "Values")) > 0 {
			return fail("InvalidRequest", 0, "You cannot provide both Values and %s for one condition", config)
		}
	}
	return nil
}

// showSubnetMappings shows a load balancer's subnets both as IDs and as mappings.
func showSubnetMappings(_ *Resource, shown map[string]any) {
	if mappings := several(shown, "SubnetMappings"); len(mappings) > 0 {
		shown["Subnets"] = mapped(mappings, func(mapping any) any { return asObject(mapping)["SubnetId"] })
	} else if subnets := several(shown, "Subnets"); len(subnets) > 0 {
		shown["SubnetMappings"] = mapped(subnets, func(id any) any { return map[string]any{"SubnetId": id} })
	}
}

// showExtendedDestination shows a delivery stream's plain S3 destination as an extended one.
func showExtendedDestination(r *Resource, shown map[string]any) {
	if plain := asObject(r.Model["S3DestinationConfiguration"]); plain != nil {
		shown["ExtendedS3DestinationConfiguration"] = models.Copy(plain)
	}
}

// refuseSubnetOutsideZones follows UpdateAutoScalingGroup in the API model: a group's subnets must be in the zones that it lists.
func (s *Server) refuseSubnetOutsideZones(c *call, _, updated map[string]any) *failure {
	zones := texts(updated["AvailabilityZones"])
	for _, id := range texts(updated["VPCZoneIdentifier"]) {
		subnet := s.resource(c, subnetType, id)
		if subnet != nil && len(zones) > 0 && !slices.Contains(zones, models.Text(subnet.Model, "AvailabilityZone")) {
			return fail("InvalidRequest", 0, "The availability zones of the specified subnets and the Auto Scaling group do not match")
		}
	}
	return nil
}
