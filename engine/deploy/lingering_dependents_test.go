package deploy_test

import (
	"slices"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/providers/awssim"
)

const functionInVPC = `  Fn:
    Type: AWS::Lambda::Function
    Properties:
      Runtime: python3.13
      Handler: index.handler
      Role: !GetAtt Role.Arn
      Code: {ZipFile: "def handler(e, c): pass"}
      VpcConfig: {SubnetIds: [subnet-0a], SecurityGroupIds: [sg-0a]}
`

// wantRoleOutlivedInterface checks that the role was deleted only after a second look for the interface, which the first one showed.
func wantRoleOutlivedInterface(t *testing.T, w *world) {
	t.Helper()
	log := w.sim.Log()
	roleDeleted := slices.IndexFunc(log, func(r awssim.Request) bool { return r.Operation == "DeleteRole" })
	looks := slices.DeleteFunc(log[:max(roleDeleted, 0)], func(r awssim.Request) bool { return r.Operation != "DescribeNetworkInterfaces" })
	if len(looks) < 2 {
		t.Errorf("the role was deleted after %d looks for the network interface", len(looks))
	}
}

// S21
func TestAFunctionKeepsItsRoleUntilItsNetworkInterfaceIsGone(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, functionInVPC)))
	wantDone(t, w.destroy())
	wantRoleOutlivedInterface(t, w)
}

// S21
func TestTheNextRunWaitsForTheNetworkInterfaceToo(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, functionInVPC)))
	w.sim.AddFault(awssim.Fault{Operation: "DescribeNetworkInterfaces", Kind: awssim.Malformed})
	if o := w.destroy(); o.Exit == deploy.ExitDone || len(w.records()) != 2 {
		t.Fatalf("exit %d with %d records left; want a failure that keeps both", o.Exit, len(w.records()))
	}
	wantDone(t, w.destroy())
	wantRoleOutlivedInterface(t, w)
}

func TestADestroyNeedsNoRightToListNetworkInterfaces(t *testing.T) {
	w := newWorld(t)
	wantDone(t, w.deploy(stack(role, functionInVPC)))
	w.sim.AddFault(awssim.Fault{Operation: "DescribeNetworkInterfaces", Kind: awssim.Denied, Times: -1})
	wantDone(t, w.destroy())
}
