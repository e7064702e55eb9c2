//go:build long

package releases

import (
	"testing"

	"reclaim/engine/deploy"
)

// Version 0.2 did not read the ID of a global table, so its record and its saved plan have none.
func TestAGlobalTableWithoutARecordedIDIsUnchangedAndItsSavedPlanIsDeployed(t *testing.T) {
	eachArchive(t, "global-table", "data.plan", upgraded(func(p *pinned) {
		p.exits(deploy.ExitDone, "plan", p.path("data.yaml"), "--detailed-exitcode")
		p.deploy(p.reopen("data.plan", "data.yaml"))
		if sent := p.changingCalls(); len(sent) != 1 || sent[0] != "UpdateResource" {
			p.Errorf("the saved plan sent %v, want one update", sent)
		}
		p.wantSettled(p.plan("data"))
	}))
}
