//go:build long

package releases

import (
	"slices"
	"testing"

	"reclaim/engine/deploy"
)

// eachUnfinishedRequest runs a test on stores with two ECS services. The create of the stack "failed" has failed, and the
// update of the stack "killed" was killed. The release stored no token for that update.
func eachUnfinishedRequest(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "requests", "killed.plan", upgraded(test))
}

func TestAStoreWithUnfinishedRequestsOpensWhole(t *testing.T) {
	eachUnfinishedRequest(t, func(p *pinned) {
		p.wantWhole(2)
		p.exits(deploy.ExitDone, "show", p.path("failed.plan"))
		p.exits(deploy.ExitDone, "show", p.path("killed.plan"))
	})
}

func TestTheSavedPlanOfAFailedCreateFinishesIt(t *testing.T) {
	eachUnfinishedRequest(t, func(p *pinned) {
		p.deploy(p.reopen("failed.plan", "service.yaml"))
		p.wantChanges("UpdateResource")
	})
}

// The service shows its new task definition, but nothing proves that the killed rollout succeeded.
func TestAKilledUpdateIsRepeatedBeforeTheOldTaskDefinitionIsDeleted(t *testing.T) {
	eachUnfinishedRequest(t, func(p *pinned) {
		p.approved(deploy.ExitDone, "deploy", p.path("service.yaml"), "--stack", "killed", "--parameters", "Image=app:2",
			"--allow-revisions", "--take-lock", p.status("killed").Lock.RunID)
		p.wantChanges("UpdateResource", "DeleteResource")
		p.exits(deploy.ExitDone, "plan", p.path("service.yaml"), "--stack", "killed", "--detailed-exitcode")
	})
}

// wantChanges checks the changing calls that Cloud Control has received, in order.
func (p *pinned) wantChanges(want ...string) {
	p.Helper()
	var got []string
	for _, request := range p.cloud.Log() {
		switch request.Operation {
		case "CreateResource", "UpdateResource", "DeleteResource":
			got = append(got, request.Operation)
		}
	}
	if !slices.Equal(got, want) {
		p.Errorf("Cloud Control received %v, want %v", got, want)
	}
}
