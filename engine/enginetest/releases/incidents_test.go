//go:build long

package releases

import (
	"testing"

	"reclaim/engine/deploy"
)

// eachIncident runs a test on stores with two stacks. The last update of "service" has failed. The rollback of
// "settings" has restored a parameter, but kept a queue.
func eachIncident(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "incidents", "service.plan", upgraded(test))
}

func TestAStoreWithIncidentsOpensWhole(t *testing.T) {
	eachIncident(t, func(p *pinned) {
		p.wantWhole(2)
		for stack, want := range map[string]int{"service": deploy.ExitError, "settings": deploy.ExitBlocked} {
			if got := p.status(stack).Last.Exit; got != want {
				p.Errorf("the last run of %s exited %d, want %d", stack, got, want)
			}
		}
	})
}

func TestTheSavedPlanCorrectsAFailedUpdate(t *testing.T) {
	eachIncident(t, func(p *pinned) {
		p.deploy(p.reopen("service.plan", "service.yaml"))
		p.wantSettled(p.plan("service"))
	})
}

// The service shows the values of its failed update, so only the stored failure causes the request.
func TestAStoredFailedUpdateIsSentAgain(t *testing.T) {
	eachIncident(t, func(p *pinned) {
		p.approved(deploy.ExitDone, "deploy", p.path("service.yaml"), "--parameters", "Image=app:2", "--allow-revisions")
		p.wantChanges("UpdateResource", "DeleteResource")
	})
}

func TestARollbackThatKeptAQueueCanBeFinished(t *testing.T) {
	eachIncident(t, func(p *pinned) {
		badRelease := p.status("settings").Last.Of
		p.approved(deploy.ExitBlocked, "rollback", badRelease, "--undo-updates")
		p.approved(deploy.ExitDone, "rollback", badRelease, "--undo-updates",
			"--allow-delete", "Jobs", "--allow-data-loss", "Jobs")
		p.exits(deploy.ExitDone, "plan", p.path("settings.yaml"), "--parameters", "Release=good", "--detailed-exitcode")
	})
}

func TestAStoredRollbackHoldsItsRelease(t *testing.T) {
	eachIncident(t, func(p *pinned) {
		redeploy := []string{"deploy", p.path("settings.yaml"), "--parameters", "Release=bad"}
		p.approved(deploy.ExitBlocked, redeploy...)
		p.approved(deploy.ExitDone, append(redeploy, "--allow-overwrite", "rolled-back")...)
	})
}
