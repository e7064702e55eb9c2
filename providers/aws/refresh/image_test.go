package refresh_test

import (
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/updatepolicy"
	"reclaim/providers/awssim"
)

func TestMatchingInstancesAreSkippedOnlyWhereAWSCanCompareTheImage(t *testing.T) {
	for name, c := range map[string]struct {
		image         string
		denied, skips bool
	}{
		"a fixed image":             {image: "ami-1", skips: true},
		"an image from a parameter": {image: "resolve:ssm:/shop/image"},
		"an unreadable template":    {image: "ami-1", denied: true},
	} {
		t.Run(name, func(t *testing.T) {
			simulated(t, func(f *fleet) {
				f.do("CreateResource", map[string]any{"TypeName": "AWS::EC2::LaunchTemplate",
					"DesiredState": `{"LaunchTemplateName":"web","LaunchTemplateData":{"ImageId":"` + c.image + `"}}`})
				f.do("UpdateResource", map[string]any{"TypeName": updatepolicy.Group, "Identifier": "web",
					"PatchDocument": `[{"op":"add","path":"/LaunchTemplate","value":{"LaunchTemplateName":"web","Version":"1"}}]`})
				time.Sleep(time.Second)
				if c.denied {
					f.Sim.AddFault(awssim.Fault{Operation: "DescribeLaunchTemplateVersions", Kind: awssim.Denied})
				}
				work := must(f.FollowUp(resource.Change{Key: key, Write: []string{"LaunchTemplate"}, Policy: resource.Policy{Update: parsed(rollingUpdate)}}))
				before := must(f.Prepare(f.t.Context(), *work)).Before
				if got := before["Preferences"].Get("SkipMatching").IsTrue(); got != c.skips {
					f.t.Errorf("SkipMatching is %t", got)
				}
				if _, err := f.Start(f.t.Context(), resource.Job{FollowUp: *work, Before: before}); err != nil {
					f.t.Error(err)
				}
			})
		})
	}
}
