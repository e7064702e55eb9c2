//go:build long

package edits

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
)

// stickyKinds have optional properties that AWS keeps, or refuses to remove, when an update drops them. They appear only in
// these stories, because the cloud after an ordinary removal differs from a fresh deploy.
var stickyKinds = []*kind{
	{name: "StickyTargets", typ: "AWS::ElasticLoadBalancingV2::TargetGroup", properties: []property{
		has("Protocol", required, "HTTP\nPort: 80\nVpcId: vpc-0a1b2c3d"),
		has("HealthCheckPath", optional, "/helth"),
		has("Matcher", optional, `{HttpCode: "204"}`),
		has("HealthCheckIntervalSeconds", optional, "30"), // the default
	}},
	{name: "StickyEndpoint", typ: "AWS::EC2::VPCEndpoint", properties: []property{
		has("VpcEndpointType", required, "Interface\nVpcId: vpc-0a1b2c3d\nServiceName: com.amazonaws.eu-west-1.sqs"),
		has("SecurityGroupIds", optional, "[sg-0a1b2c3d0a1b2c3d0]"),
	}},
	{name: "StickyApi", typ: "AWS::ApiGateway::RestApi", properties: []property{
		has("Name", required, "orders"),
		has("MinimumCompressionSize", optional, "10"),
	}},
}

// hadNoValue are the sticky properties of which AWS shows nothing until they are set, so that no value can be sent back.
var hadNoValue = []string{"MinimumCompressionSize"}

// S24: a release adds a sticky property, and edits a dependent. Its rollback is killed at each call in turn, with and
// without a second stack.
func TestARollbackTakesBackAnAddedPropertyOrNamesIt(t *testing.T) {
	t.Parallel()
	for _, k := range stickyKinds {
		base := settings{k.properties[0].name: k.properties[0].values[0]}
		release := func(own settings, value string) template {
			sticky := resourceOf(k.name, k.name+"1", own)
			sticky.exported = true
			return template{sticky, resourceOf("Parameter", "Parameter2", settings{
				"Type": "String", "Value": value, "Description": "!Ref <" + sticky.id + ">",
			})}
		}
		for i, added := range k.properties[1:] {
			t.Run(fmt.Sprint(k.name, "/", added.name), func(t *testing.T) {
				t.Parallel()
				edited := maps.Clone(base)
				edited[added.name] = added.values[0]
				s := undoStory{good: release(base, "good"), bad: release(edited, "bad"), hasReader: i == 0}
				if slices.Contains(hadNoValue, added.name) {
					s.mustName(t, added.name)
				} else {
					s.mustPlay(t)
				}
			})
		}
	}
}

// mustName plays a story whose rollback cannot take back a property, with a kill at each changing call.
func (s undoStory) mustName(t *testing.T, property string) {
	for call, wasKilled := 1, true; wasKilled; call++ {
		failed, log := inWorld(t, func(pl *player) {
			u := s.release(pl)
			args := u.approved(u.rollback)
			p := u.start()
			p.mishap = mishap{kind: killedAfterCall, after: call - 1}
			exit := u.runIn(p, append(args, "--parallel", "1"))
			wasKilled = p.struck()
			if wasKilled {
				exit = u.run(append(args, "--resume")...)
			}
			u.checkLeavesOnly(property, exit)
			u.checkLeavesOnly(property, u.run(args...))
		})
		if failed != nil {
			t.Fatalf("BROKEN: %s\n%s\n%s", failed.check, failed.detail, log)
		}
	}
}

// checkLeavesOnly checks that the last command has rolled back all but one property, and has said so.
func (u *undoer) checkLeavesOnly(property string, exit int) {
	output := strings.Join(strings.Fields(u.lastOutput()), " ")
	if exit != deploy.ExitBlocked || !strings.Contains(output, property+" is NOT rolled back") {
		fail("a rollback hides a value that stays", "exit %d", exit)
	}
	if strings.Contains(output, "next: reclaim rollback") {
		fail("a rollback that can get no further suggests itself", "")
	}
	got := u.picture()
	for _, line := range slices.Concat(got.minus(u.want), u.want.minus(got)) {
		if !strings.Contains(line, property) {
			fail("a rollback left what it did not name", "%s", line)
		}
	}
}
