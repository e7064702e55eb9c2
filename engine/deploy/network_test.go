package deploy_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

// networkObjects have IDs and tags. networkLinks connect them, and have neither tags nor, mostly, IDs.
const (
	networkObjects = `  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, EnableDnsHostnames: true}}
  Subnet: {Type: AWS::EC2::Subnet, Properties: {VpcId: !Ref Vpc, CidrBlock: 10.0.0.0/24, MapPublicIpOnLaunch: true}}
  Gateway: {Type: AWS::EC2::InternetGateway}
  Outward: {Type: AWS::EC2::EgressOnlyInternetGateway, Properties: {VpcId: !Ref Vpc}}
  Table: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref Vpc}}
  Address: {Type: AWS::EC2::EIP}
  Nat: {Type: AWS::EC2::NatGateway, Properties: {SubnetId: !Ref Subnet, AllocationId: !GetAtt Address.AllocationId}}
`
	networkLinks = `  Attachment: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway}}
  Association: {Type: AWS::EC2::SubnetRouteTableAssociation, Properties: {SubnetId: !Ref Subnet, RouteTableId: !Ref Table}}
  Route: {Type: AWS::EC2::Route, Properties: {RouteTableId: !Ref Table, DestinationCidrBlock: 0.0.0.0/0, GatewayId: !Ref Gateway}}
  Route6: {Type: AWS::EC2::Route, Properties: {RouteTableId: !Ref Table, DestinationIpv6CidrBlock: "::/0", NatGatewayId: !Ref Nat}}
`
	networkSize = 11
)

// wantOneNetwork checks that each resource has one object, and that a destroy leaves none.
func (w *world) wantOneNetwork() {
	w.t.Helper()
	w.elapse()
	w.wantNoop(stack(networkObjects, networkLinks))
	if n := len(w.sim.State().Resources); n != networkSize {
		w.t.Errorf("the cloud has %d objects, want %d", n, networkSize)
	}
	w.exits(deploy.ExitDone, w.destroy())
	if left := w.sim.State().Resources; len(left) > 0 {
		w.t.Errorf("%d objects are left, such as %s", len(left), left[0].ID)
	}
}

// S10
func TestAKilledCreateInANetworkIsRecoveredUnasked(t *testing.T) {
	testtool.Long(t)
	text := stack(networkObjects, networkLinks)
	for entry := range strings.Lines(networkObjects + networkLinks) {
		id, _, _ := strings.Cut(strings.TrimSpace(entry), ":")
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.killed(text, sending(id))
			w.elapse()
			wantDone(t, w.deploy(text))
			w.wantOneNetwork()
		})
	}
}

// S11: the search for the one-time tag finds nothing at first, and the first request runs after its repeat.
func TestALateCreateWithEC2sTokenMakesNoSecondObject(t *testing.T) {
	testtool.Long(t)
	for _, operation := range []string{"CreateRouteTable", "CreateNatGateway", "CreateEgressOnlyInternetGateway"} {
		t.Run(operation, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.ExecutedLate, Delay: 10 * time.Minute})
			wantDone(t, w.deploy(stack(networkObjects, networkLinks)))
			w.pass(time.Hour)
			if n := w.requests(operation); n != 2 {
				t.Errorf("it was sent %d times, want twice", n)
			}
			w.wantOneNetwork()
		})
	}
}

// S12, S14: EC2 answers "not found" to reads and to changes alike.
func TestANetworkIsDeployedWhileEC2MissesNewObjects(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Service: "ec2", Operation: "*", Kind: awssim.Lag, Delay: 5 * time.Second, Times: -1})
	wantDone(t, w.deploy(stack(networkObjects, networkLinks)))
	w.wantOneNetwork()
}

// S5
func TestAStrangersLinkInANetworkIsLeftAlone(t *testing.T) {
	testtool.Long(t)
	type link struct {
		operation string
		parent    [2]string // its member, and the resource of ours that it names
		members   map[string]any
	}
	inTable := [2]string{"RouteTableId", "Table"}
	for id, theirs := range map[string]link{
		"Attachment":  {"AttachInternetGateway", [2]string{"VpcId", "Vpc"}, map[string]any{"InternetGatewayId": "theirs"}},
		"Association": {"AssociateRouteTable", [2]string{"SubnetId", "Subnet"}, map[string]any{"RouteTableId": "theirs"}},
		"Route":       {"CreateRoute", inTable, map[string]any{"DestinationCidrBlock": "0.0.0.0/0", "GatewayId": "theirs"}},
		"Route6":      {"CreateRoute", inTable, map[string]any{"DestinationIpv6CidrBlock": "::/0", "GatewayId": "theirs"}},
	} {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(networkObjects)))
			theirs.members[theirs.parent[0]] = w.records()[theirs.parent[1]].Physical
			must(t, w.sim.Do(awssim.Action{Service: "ec2", Op: theirs.operation, Region: "eu-west-1", Params: theirs.members}))

			text := stack(networkObjects, networkLinks)
			if it := w.plan(w.graph(text)).Item(id, 0); it.Action != action.Blocked || it.Reason != verdict.Foreign {
				t.Errorf("planned %s %s: %s", it.Action, it.Reason, it.Detail)
			}
			w.exits(deploy.ExitBlocked, w.deploy(text))
			if _, recorded := w.records()[id]; recorded || !w.cloudMentions("theirs") {
				t.Errorf("recorded: %v; theirs is still there: %v", recorded, w.cloudMentions("theirs"))
			}
		})
	}
}

// In a default VPC, EC2 would accept the release and take the address off that instance.
func TestAnAddressOnAStrangersInstanceIsNotReleased(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack("  Address: {Type: AWS::EC2::EIP}\n")))
	w.elapse()
	w.stranger("AssociateAddress", map[string]any{"AllocationId": w.records()["Address"].Key["AllocationId"], "InstanceId": "i-theirs"})
	w.exits(1, w.destroy())
	for _, r := range w.sim.Log() {
		if r.Operation == "ReleaseAddress" || r.Operation == "DisassociateAddress" {
			t.Fatalf("%s was sent", r.Operation)
		}
	}
}

// S20
func TestAGatewayThatAStrangerPutInPlaceOfOursIsNotDetached(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	w := newWorld(t)
	wantDone(t, w.deploy(stack(networkObjects, networkLinks)))
	w.elapse()
	vpc := w.records()["Vpc"].Physical
	w.stranger("DeleteNatGateway", map[string]any{"NatGatewayId": w.records()["Nat"].Physical})
	w.stranger("DetachInternetGateway", map[string]any{"VpcId": vpc, "InternetGatewayId": w.records()["Gateway"].Physical})
	w.stranger("AttachInternetGateway", map[string]any{"VpcId": vpc, "InternetGatewayId": "igw-theirs"})

	// A public NAT gateway would make EC2 refuse the detach, and so hide a wrong call.
	private := strings.Replace(networkObjects, "AllocationId: !GetAtt Address.AllocationId", "ConnectivityType: private", 1)
	w.deploy(stack(private, networkLinks))
	w.deploy(stack(private))
	if !w.cloudMentions("igw-theirs") {
		t.Error("their gateway was detached")
	}
}

func TestANatGatewayThatFailsSaysWhyAndIsReplaced(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const why = "Network vpc-1 has no Internet gateway attached"
	w := newWorld(t)
	text := stack(networkObjects, networkLinks)
	w.sim.AddFault(awssim.Fault{Operation: "CreateNatGateway", Kind: awssim.HalfMade, Code: "Gateway.NotAttached", Message: why})
	if o := w.deploy(text); result(o, "Nat") != event.Failed || !strings.Contains(reason(o, "Nat"), why) {
		t.Errorf("it is %s: %s", result(o, "Nat"), reason(o, "Nat"))
	}
	request := w.request(text)
	request.Approvals = append(request.Approvals, plan.ApprovedItem{ID: "Nat", Approvals: []plan.Approval{plan.ApprovalReplace, plan.ApprovalDeleteFirst}})
	wantDone(t, w.run(request))
	w.wantOneNetwork()
}

// The registry says only that some changes of these properties replace. The plan knows which.
func TestThePlanKnowsWhichEditsOfANetworkReplace(t *testing.T) {
	testtool.Long(t)
	const (
		vpc      = "  It: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, InstanceTenancy: %s}}\n"
		subnet   = "  It: {Type: AWS::EC2::Subnet, Properties: {VpcId: vpc-1, Ipv6CidrBlock: '2001:db8:%s::/64'}}\n"
		assigns  = "  It: {Type: AWS::EC2::Subnet, Properties: {VpcId: vpc-1, Ipv6CidrBlock: '2001:db8:%s::/64', AssignIpv6AddressOnCreation: true}}\n"
		regional = "  It: {Type: AWS::EC2::NatGateway, Properties: {VpcId: vpc-1, AvailabilityMode: regional, AvailabilityZoneAddresses: %s}}\n"
		route    = "  It: {Type: AWS::EC2::Route, Properties: {RouteTableId: rtb-1, DestinationCidrBlock: 0.0.0.0/0, %s}}\n"
	)
	inZone := func(allocation string) string {
		return "[{AvailabilityZone: eu-west-1a, AllocationIds: [" + allocation + "]}]"
	}
	for _, c := range []struct {
		entry, before, after string
		want                 action.Kind
	}{
		{vpc, "dedicated", "default", action.Update},
		{vpc, "default", "dedicated", action.Replace},
		{subnet, "1", "2", action.Update},
		{assigns, "1", "2", action.Replace},
		{regional, inZone("eipalloc-1"), inZone("eipalloc-2"), action.Update},
		{regional, "!Ref AWS::NoValue", inZone("eipalloc-1"), action.Replace},
		{route, "GatewayId: igw-1", "VpcEndpointId: vpce-1", action.Update},
		{route, "VpcEndpointId: vpce-1", "NatGatewayId: nat-1", action.Update},
	} {
		t.Run(c.before+" to "+c.after, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(stack(fmt.Sprintf(c.entry, c.before))))
			after := stack(fmt.Sprintf(c.entry, c.after))
			if it := w.plan(w.graph(after)).Item("It", 0); it.Action != c.want {
				t.Errorf("planned %s, want %s", it.Action, c.want)
			}
			wantDone(t, w.deploy(after))
			w.wantNoop(after)
		})
	}
}

// S29
func TestWhatAnotherResourceGivesASubnetOrAnAddressIsNoDrift(t *testing.T) {
	t.Parallel()
	const givers = `  Range: {Type: AWS::EC2::SubnetCidrBlock, Properties: {SubnetId: !Ref Subnet, Ipv6CidrBlock: "2001:db8::/64"}}
  Use: {Type: AWS::EC2::EIPAssociation, Properties: {AllocationId: !GetAtt Address.AllocationId, InstanceId: i-1}}
`
	w := newWorld(t)
	wantDone(t, w.deploy(stack(networkObjects)))
	text := stack(networkObjects, givers)
	wantDone(t, w.deploy(text))
	w.elapse()
	w.wantNoop(text)
	for _, it := range w.plan(w.graph(text)).Items {
		for _, field := range it.Fields {
			if field.Outside {
				t.Errorf("%s of %s counts as set outside", field.Path, it.ID)
			}
		}
	}
}

// cloudMentions reports whether a property of some object has the text.
func (w *world) cloudMentions(text string) bool {
	for _, r := range w.sim.State().Resources {
		for _, v := range r.Model {
			if v == any(text) {
				return true
			}
		}
	}
	return false
}
