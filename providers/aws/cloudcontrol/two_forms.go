package cloudcontrol

import (
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// twoForms are two members of one object that say the same. A read shows both, and an update accepts only one.
// The object may be anywhere in the model, also in a list.
type twoForms struct {
	full  string // stays if the template declares neither, because it loses nothing
	other string
}

var searchStrings = []twoForms{{"SearchStringBase64", "SearchString"}}

// secondForms lists the known pairs by type. docs/dev/aws.md has their sources.
var secondForms = map[string][]twoForms{
	"AWS::AutoScaling::AutoScalingGroup":        {{"LaunchTemplateId", "LaunchTemplateName"}, {"AvailabilityZones", "AvailabilityZoneIds"}},
	"AWS::CloudFormation::StackSet":             {{"TemplateURL", "TemplateBody"}},
	"AWS::ElasticLoadBalancingV2::ListenerRule": {{"HostHeaderConfig", "Values"}, {"PathPatternConfig", "Values"}},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {{"SubnetMappings", "Subnets"}},
	"AWS::WAFv2::RuleGroup":                     searchStrings,
	"AWS::WAFv2::WebACL":                        searchStrings,
}

// dropSecondForms removes the undeclared member of each pair from the patched model.
//
// A list that the patch writes has the template's order, so its items are found in the template by their index. A list from the read
// may have another order. That does no harm, because both forms agree in a read.
func (b *patch) dropSecondForms() {
	for _, pair := range secondForms[b.p.schema.Type] {
		b.model.Walk("", func(path value.Path, object value.Value) bool {
			if !wire.Set(object.Get(pair.full)) || !wire.Set(object.Get(pair.other)) {
				return true
			}
			declared := value.OfMap(b.c.Declared).At(path)
			switch {
			case wire.Empty(declared.Get(pair.other)):
				b.leaveOut(path.Child(pair.other))
			case wire.Empty(declared.Get(pair.full)):
				b.leaveOut(path.Child(pair.full))
			}
			return true
		})
	}
}
