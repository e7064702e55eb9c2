package deploy_test

import (
	"fmt"
	"slices"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/providers/awssim"
)

// attachedTo returns a stack whose VPC has a gateway. The simulated cloud takes IDs that it has not given out for objects elsewhere.
func attachedTo(gateway string) string {
	return stack(fmt.Sprintf("  Link: {Type: AWS::EC2::VPCGatewayAttachment, Properties: {VpcId: vpc-1, %s}}\n", gateway))
}

// wantOnlyGateway checks the cloud and the next plan.
func (w *world) wantOnlyGateway(text, want, former string) {
	w.t.Helper()
	w.elapse()
	w.wantInCloud(want, true)
	w.wantInCloud(former, false)
	w.wantNoop(text)
}

func TestAnotherGatewayIsAnUpdateUnlessItsKindDiffers(t *testing.T) {
	for _, c := range []struct {
		before, after string
		want          action.Kind
	}{
		{"InternetGatewayId", "InternetGatewayId", action.Update},
		{"VpnGatewayId", "VpnGatewayId", action.Update},
		{"InternetGatewayId", "VpnGatewayId", action.Replace},
		{"VpnGatewayId", "InternetGatewayId", action.Replace},
	} {
		t.Run(c.before+" to "+c.after, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t)
			wantDone(t, w.deploy(attachedTo(c.before+": gw-first")))
			after := attachedTo(c.after + ": gw-second")
			if it := w.plan(w.graph(after)).Item("Link", 0); it.Action != c.want {
				t.Errorf("planned %s, want %s: %s", it.Action, c.want, it.Detail)
			}
			wantDone(t, w.deploy(after))
			w.wantOnlyGateway(after, "gw-second", "gw-first")
		})
	}
}

func TestAPlanNamesTheCallsOfTheGatewaysKind(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	wantCalls := func(text string, want ...string) {
		t.Helper()
		if got := w.plan(w.graph(text)).Item("Link", 0).Calls; !slices.Equal(got, want) {
			t.Errorf("planned %v, want %v", got, want)
		}
	}
	vpn := attachedTo("VpnGatewayId: !Ref Vpn") + "  Vpn: {Type: AWS::EC2::VPNGateway, Properties: {Type: ipsec.1}}\n"
	wantCalls(vpn, "AttachVpnGateway")
	wantDone(t, w.deploy(vpn))
	wantCalls(attachedTo("InternetGatewayId: gw-second"), "DetachVpnGateway", "AttachInternetGateway")
}

func TestANewGatewayTakesThePlaceOfOneThatIsDeleted(t *testing.T) {
	t.Parallel()
	with := func(id string) string {
		return attachedTo("InternetGatewayId: !Ref "+id) + "  " + id + ": {Type: AWS::EC2::InternetGateway}\n"
	}
	w := newWorld(t)
	wantDone(t, w.deploy(with("Old")))
	former := w.records()["Old"].Physical
	wantDone(t, w.deploy(with("New")))
	w.wantOnlyGateway(with("New"), w.records()["New"].Physical, former)
}

func TestAnInterruptedSwapOfGatewaysIsFinished(t *testing.T) {
	for _, operation := range []string{"DetachInternetGateway", "AttachInternetGateway"} {
		for _, kind := range []awssim.FaultKind{awssim.ExecutedUnanswered, awssim.NotExecutedUnanswered} {
			t.Run(operation+" "+string(kind), func(t *testing.T) {
				t.Parallel()
				w := newWorld(t)
				wantDone(t, w.deploy(attachedTo("InternetGatewayId: igw-first")))
				after := attachedTo("InternetGatewayId: igw-second")
				w.sim.AddFault(awssim.Fault{Operation: operation, Kind: kind, Times: -1})
				if o := w.deploy(after); result(o, "Link") == event.Done {
					t.Fatal("the deploy was not interrupted")
				}
				w.sim.ClearFaults()
				w.elapse()
				wantDone(t, w.deploy(after))
				w.wantOnlyGateway(after, "igw-second", "igw-first")
			})
		}
	}
}
