package deploy_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/action"
)

func TestAReplacedParentShowsInThePlanOfItsGrandchildren(t *testing.T) {
	const network = `Resources:
  Network: {Type: AWS::EC2::VPC, Properties: {CidrBlock: %s}}
  Acl: {Type: AWS::EC2::NetworkAcl, Properties: {VpcId: !Ref Network}}
  Entry:
    Type: AWS::EC2::NetworkAclEntry
    Properties: {NetworkAclId: !Ref Acl, RuleNumber: 100, Protocol: -1, RuleAction: allow, CidrBlock: 0.0.0.0/0}
`
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(fmt.Sprintf(network, "10.0.0.0/16")))
	if it := w.plan(w.graph(fmt.Sprintf(network, "10.1.0.0/16"))).Item("Entry", 0); it.Action != action.Replace {
		t.Errorf("%s (%s); want a replacement", it.Action, it.Detail)
	}
}
