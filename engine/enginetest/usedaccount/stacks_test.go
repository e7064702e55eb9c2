//go:build long

package usedaccount

import (
	"testing"
	"testing/synctest"

	"github.com/google/go-cmp/cmp"

	"reclaim/providers/awssim"
)

var (
	network = stack{file: "network.yaml", edits: []edit{
		{"EnableDnsHostnames: true", "EnableDnsHostnames: false"},
		{"MapPublicIpOnLaunch: true", "MapPublicIpOnLaunch: false"},
		{"0.0.0.0/0\n      GatewayId: !Ref Gateway", "0.0.0.0/0\n      NatGatewayId: !Ref Nat"},
		{"FromPort: 80, ToPort: 80", "FromPort: 8080, ToPort: 8080"},
		{"ToPort: 5432", "ToPort: 5433"},
	}}
	containerService = stack{file: "container-service.yaml", parameters: []string{"VpcId=vpc-0a1b2c3d"}, edits: []edit{
		{"Image: !Ref Image", "Image: nginx:1.30"},
		{"Scheme: internet-facing", "Scheme: internet-facing\n      LoadBalancerAttributes: [{Key: idle_timeout.timeout_seconds, Value: '120'}]"},
		{"TargetType: ip\n      Protocol: HTTP\n      Port: 80", "TargetType: ip\n      Protocol: HTTP\n      Port: 8080"},
	}}
	typicalStacks = []stack{
		network,
		containerService,
		{file: "help-desk.yaml", edits: []edit{{"TTL: 300", "TTL: 60"}, {"Name: help-desk", "Name: front-desk"}}},
		{file: "invoice-run.yaml", edits: []edit{{`"StartAt": "Make"`, `"StartAt": "Keep"`}, {"Threshold: 1", "Threshold: 2"}}},
		{file: "members.yaml", edits: []edit{
			{"MinimumLength: 12", "MinimumLength: 14"},
			{"[openid, email]", "[openid]"},
			{"EnableKeyRotation: true", "EnableKeyRotation: false"},
			{"Signs the sessions", "Signs the cookies"},
		}},
		{file: "parcel-events.json", edits: []edit{ // the new event source needs a right that the role gets in the same run
			{`"sqs:ReceiveMessage"`, `"sqs:Receive*"`},
			{`"EventSourceArn": {"Fn::GetAtt": ["ScansE40D9B62"`, `"EventSourceArn": {"Fn::GetAtt": ["DeadLetters5C0B7A21"`},
		}},
		{file: "sensor-pipeline.yaml", edits: []edit{{"Prefix: readings/", "Prefix: raw/"}}},
		{file: "static-site.json", edits: []edit{{`"http2and3"`, `"http2"`}}},
		{file: "watch.yaml", parameters: []string{"Team=shop"}, edits: []edit{{"Period: 60", "Period: 120"}}},
		{file: "weather-api.json", edits: []edit{{`"version": "1.0"`, `"version": "1.1"`}}},
		{file: "web-api.yaml", parameters: []string{"AlertMail=team@example.com"}, edits: []edit{{"Timeout: 10", "Timeout: 20"}}},
	}
)

func TestTypicalStacksLeaveAUsedAccountAsTheyFoundIt(t *testing.T) {
	for _, s := range typicalStacks {
		t.Run(s.file, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := newAccount(t, awssim.UsualStrangers)
				before := a.objects()
				for _, source := range []string{s.source(t), s.edited(t), s.source(t)} {
					a.deploy(s, source)
					a.checkSettled(s, source)
				}
				a.destroy()
				if d := cmp.Diff(before, a.objects()); d != "" {
					t.Errorf("the account changed (-before +after):\n%s", d)
				}
			})
		})
	}
}

func TestStrangersCostADeployFewCalls(t *testing.T) {
	calls := func(strangers int) (n int) {
		synctest.Test(t, func(t *testing.T) {
			a := newAccount(t, strangers)
			for _, s := range []stack{network, containerService} {
				a.deploy(s, s.source(t))
			}
			n = len(a.cloud.Log())
		})
		return n
	}
	empty, used := calls(0), calls(1000)
	t.Logf("%d calls in an empty account, %d beside 1,000 objects", empty, used)
	if float64(used) > 1.3*float64(empty) {
		t.Error("that is more than 1.3 times as many")
	}
}
