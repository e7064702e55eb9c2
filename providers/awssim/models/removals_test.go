package models

import "testing"

func TestARemovalEndsAsMeasured(t *testing.T) {
	for name, c := range map[string]struct{ typ, before, sent, want string }{
		"kept":    {"ElasticLoadBalancingV2::TargetGroup", `{"HealthCheckPath":"/helth"}`, `{}`, `{"HealthCheckPath":"/helth"}`},
		"reset":   {"CloudWatch::Alarm", `{"TreatMissingData":"breaching"}`, `{}`, `{}`},
		"refused": {"EC2::VPCEndpoint", `{"SecurityGroupIds":["sg-1"]}`, `{}`, ""},
		"empty":   {"EC2::VPCEndpoint", `{"SecurityGroupIds":[]}`, `{}`, `{}`},
		"displaced by a rival": {
			"AutoScaling::AutoScalingGroup", `{"LaunchTemplate":{"Version":"1"}}`, `{"MixedInstancesPolicy":{}}`, `{"MixedInstancesPolicy":{}}`,
		},
	} {
		typ := typeOf(t, "AWS::"+c.typ)
		before, after := model(t, c.before), model(t, c.sent)
		got := ""
		if !RefusesRemoval(typ, before, after) {
			Keep(typ, before, after)
			got = encode(after)
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
