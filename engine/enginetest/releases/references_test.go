//go:build long

package releases

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
)

// eachWithReferences runs a test on stores whose saved plan turns a function's variable, and a member of a rule's JSON
// document, into a second reference. Version 0.1 did not hash the live values at those places.
func eachWithReferences(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "references", "api.plan", upgraded(test))
}

func TestASavedPlanWithASecondReferenceIsDeployed(t *testing.T) {
	eachWithReferences(t, func(p *pinned) {
		p.deploy(p.reopen("api.plan", "api.yaml"))
		state, err := json.Marshal(p.cloud.State())
		must(p.T, err)
		if !strings.Contains(string(state), `"MAIL":"hunter2"`) || !slices.Contains(p.changingCalls(), "PutRule") {
			p.Errorf("after %v, the cloud has %s", p.changingCalls(), state)
		}
		p.wantSettled(p.plan("api"))
	})
}

func TestASavedPlanWithASecondReferenceIsStaleIfTheLiveValueHasChanged(t *testing.T) {
	eachWithReferences(t, func(p *pinned) {
		variables := map[string]any{"DB": "swordfish", "MAIL": "hotfix"}
		must(p.T, p.cloud.Do(awssim.Action{Op: "UpdateFunctionConfiguration", Params: map[string]any{
			"FunctionName": "api", "Environment": map[string]any{"Variables": variables},
		}}))
		time.Sleep(time.Hour)

		change := p.reopen("api.plan", "api.yaml")
		result, err := rig.Apply(p.Context(), p.app, change, rig.Approved(change), prepare.Control{})
		must(p.T, err)
		if result.Exit != deploy.ExitBlocked || slices.Contains(p.changingCalls(), "UpdateFunctionConfiguration") {
			p.Errorf("exit %d after sending %v: %+v", result.Exit, p.changingCalls(), result.Items)
		}
	})
}

func TestADeployWithoutChangesStoresTheJSONAroundASecret(t *testing.T) {
	eachWithReferences(t, func(p *pinned) {
		export := []string{"export", "api", "--to-cloudformation", "--dry-run"}
		if p.release == "fab9b27c" { // Later versions store that JSON at once.
			p.exits(deploy.ExitBlocked, export...)
		}
		p.approved(deploy.ExitDone, "deploy", p.path("api.yaml"))
		p.wantSent()
		p.exits(deploy.ExitDone, export...)
	})
}
