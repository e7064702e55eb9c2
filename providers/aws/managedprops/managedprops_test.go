package managedprops

import (
	"strings"
	"testing"

	"reclaim/engine/model/value"
)

func TestWhatAStackHandsOver(t *testing.T) {
	const (
		rule    = "AWS::ElasticLoadBalancingV2::ListenerRule"
		targets = "AWS::ElasticLoadBalancingV2::TargetGroup"
		service = "AWS::ECS::Service"
		scaling = "AWS::AutoScaling::AutoScalingGroup"
		action  = "AWS::AutoScaling::ScheduledAction"
		blue    = `{"TargetGroupArn": BLUE}`
		paired  = `{"LoadBalancerInfo": {"TargetGroupPairInfoList": [{"TargetGroups": [{"Name": "blue"}]}]}}`
	)
	parse := func(text string) value.Map {
		v, err := value.ParseJSON([]byte(strings.ReplaceAll(text, "BLUE", `"arn:aws:elasticloadbalancing:::targetgroup/blue/1"`)))
		if err != nil {
			t.Fatal(err)
		}
		return v.Fields()
	}
	for _, c := range []struct{ typ, own, through, other, want string }{
		{"AWS::EKS::Nodegroup", `{}`, "", `{}`, "ScalingConfig.DesiredSize"},
		{"AWS::Batch::ComputeEnvironment", `{}`, "", `{}`, "ComputeResources.DesiredvCpus"},
		{action, `{"Recurrence": "0 3 * * *"}`, "", `{}`, "StartTime"},
		{action, `{"Recurrence": "0 3 * * *", "StartTime": "2040-01-01T00:00:00Z"}`, "", `{}`, ""},
		{rule, `{"Actions": [` + blue + `]}`, deploymentGroup, paired, "Actions"},
		{rule, `{"Actions": [{"ForwardConfig": {"TargetGroups": [` + blue + `]}}]}`, deploymentGroup, paired, "Actions"},
		{rule, `{"Actions": [{"TargetGroupArn": "arn:::::targetgroup/blue-2/1"}]}`, deploymentGroup, paired, ""},
		{targets, blue, deploymentGroup, paired, "Targets"},
		{targets, blue, deploymentGroup, `{"LoadBalancerInfo": {"TargetGroupInfoList": [{"Name": "blue"}]}}`, "Targets"},
		{targets, blue, service, `{"LoadBalancers": [` + blue + `]}`, "Targets"},
		{targets, blue, service, `{"LoadBalancers": [{"AdvancedConfiguration": {"AlternateTargetGroupArn": BLUE}}]}`, "Targets"},
		{targets, blue, scaling, `{"TargetGroupARNs": [BLUE]}`, "Targets"},
		{targets, blue, scaling, `{"TrafficSources": [{"Identifier": BLUE}]}`, "Targets"},
		{targets, blue, scaling, `{}`, ""},
		{targets, `{"TargetGroupArn": BLUE, "Targets": [{"Id": "10.0.0.1"}]}`, deploymentGroup, paired, ""},
	} {
		var got strings.Builder
		for _, handover := range Of(c.typ) {
			if handover.Through != c.through {
				continue
			}
			for _, path := range handover.Paths(parse(c.own), parse(c.other)) {
				got.WriteString(string(path))
			}
		}
		if got.String() != c.want {
			t.Errorf("%s %s beside %s hands over %q, want %q", c.typ, c.own, c.other, &got, c.want)
		}
	}
}
