//go:build long

package releases

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/providers/awssim"
)

// withNetwork runs a test on an archive of testdata/networks. Its name has the release, and how the deploy ended.
func withNetwork(t *testing.T, name string, cloud awssim.Config, test func(p *pinned)) {
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		synctest.Test(t, func(t *testing.T) {
			test(open(t, "../../../testdata/networks/"+name+".tar.gz", "network.plan", false, cloud))
		})
	})
}

// In a used account, Cloud Control's reads have all that AWS was seen to add, and so have the echoes in the records.
func TestANetworkFromCloudControlIsKeptEditedAndDestroyed(t *testing.T) {
	for name, cloud := range map[string]awssim.Config{"f0090e90-finished": {}, "755cd1ce-used-account": {Strangers: 1}} {
		withNetwork(t, name, cloud, func(p *pinned) {
			p.wantSettled(p.planNetwork("2"))
			p.deploy(p.planNetwork("2"))
			if sent := p.changingCalls(); len(sent) > 0 {
				p.Errorf("a deploy without an edit sent %v", sent)
			}
			p.editAndDestroyNetwork()
		})
	}
}

func TestCreatesThatCloudControlRanAreKept(t *testing.T) {
	for _, name := range []string{"f0090e90-accepted", "f0090e90-unanswered", "755cd1ce-unanswered"} {
		withNetwork(t, name, awssim.Config{}, func(p *pinned) {
			p.recoverNetwork()
			p.deploy(p.planNetwork("2"))
			if sent := p.changingCalls(); len(sent) > 0 {
				p.Errorf("everything was there, but %v was sent", sent)
			}
			p.wantSettled(p.planNetwork("2"))
			p.editAndDestroyNetwork()
		})
	}
}

// S19: EC2 has not seen a token that went to Cloud Control, so only the searches show that these creates made nothing.
func TestCreatesThatCloudControlNeverGotAreRepeatedUnasked(t *testing.T) {
	withNetwork(t, "f0090e90-lost", awssim.Config{}, func(p *pinned) {
		p.recoverNetwork()
		for _, create := range []string{"CreateVpc", "CreateSubnet", "CreateInternetGateway", "CreateRouteTable", "AllocateAddress",
			"CreateNatGateway", "AttachInternetGateway", "CreateRoute"} {
			if !slices.Contains(p.changingCalls(), create) {
				p.Errorf("%s was not sent", create)
			}
		}
		p.deploy(p.planNetwork("2"))
		p.wantSettled(p.planNetwork("2"))
		p.editAndDestroyNetwork()
	})
}

func (p *pinned) planNetwork(version string) *prepare.Change {
	p.Helper()
	associated := "yes"
	if strings.Contains(p.Name(), "f0090e90") {
		associated = "no"
	}
	return p.plan("network", "Version="+version, "Associated="+associated)
}

// recoverNetwork does what needs no decision. It takes the lock of a killed run.
func (p *pinned) recoverNetwork() {
	p.Helper()
	status, err := p.app.StackInfo.Status(p.Context(), p.stack("network"))
	must(p.T, err)
	if len(status.Uncertain) == 0 {
		p.Fatal("no create is uncertain")
	}
	request := deploy.RecoverRequest{Stack: status.ID, Auto: true}
	if status.Lock != nil {
		request.TakeLock = status.Lock.RunID
	}
	_, err = p.app.Repair.Recover(p.Context(), request, prepare.Control{})
	must(p.T, err)
}

// editAndDestroyNetwork also shows that nothing was made twice, since a duplicate would be left.
func (p *pinned) editAndDestroyNetwork() {
	p.Helper()
	edit := p.planNetwork("3")
	for _, item := range edit.Plan.Items {
		if item.Action == action.Replace && item.ID != "Association" {
			p.Errorf("the plan replaces %s", item.ID)
		}
	}
	p.deploy(edit)
	p.wantSettled(p.planNetwork("3"))

	destroy, err := rig.PlanDestroy(p.Context(), p.app, p.stack("network"))
	must(p.T, err)
	p.deploy(destroy)
	for _, object := range p.cloud.State().Resources {
		if madeByStranger := object.MadeBy == 0; !madeByStranger {
			p.Errorf("the cloud still has %s %s", object.Type, object.ID)
		}
	}
}
