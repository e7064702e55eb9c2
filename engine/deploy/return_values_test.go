package deploy_test

import (
	"fmt"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

// S23, S63: a plan that returns to a replaced version knows that version's ID, and so what its dependents need.
func TestAReturnIsPlannedWithTheValuesOfTheOldVersion(t *testing.T) {
	t.Parallel()
	network := func(block, zone string) string {
		return fmt.Sprintf(`Resources:
  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: %s}}
  Group: {Type: AWS::EC2::SecurityGroup, Properties: {VpcId: !Ref Vpc, GroupDescription: web}}
  Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.3.0/24, AvailabilityZone: %s}}
`, block, zone)
	}
	w := newWorld(t)
	wantDone(t, w.deploy(network("10.0.0.0/17", "eu-west-1a")))
	onlyVpc := w.request(network("10.0.0.0/16", "eu-west-1a"))
	onlyVpc.Approvals = onlyVpc.Approvals[:1]
	w.exits(deploy.ExitBlocked, w.run(onlyVpc))
	w.elapse()

	back := network("10.0.0.0/17", "eu-west-1b")
	request := w.request(back)
	if it := request.Plan.Item("Group", 0); it.Action == action.Replace {
		t.Errorf("the group is replaced, although its network stays: %s", it.Detail)
	}
	if it := request.Plan.Item("Subnet", 0); it.Order != plan.DeleteFirst {
		t.Errorf("the new subnet needs the old one's range, and the plan says %q", it.Order)
	}
	wantDone(t, w.run(request))
	w.elapse()
	w.wantNoop(back)
	wantDone(t, w.destroy())
}
