//go:build long

package releases

import (
	"fmt"
	"strings"
	"testing"
)

// Version 0.2 saved a state machine's live definition in plain text, where this version compares a hash.
func TestASavedPlanWithSecretSubstitutionsIsDeployed(t *testing.T) {
	eachArchive(t, "substitutions", "flows.plan", upgraded(func(p *pinned) {
		const key = "Key=hunter2"
		p.wantSettled(p.plan("flows", "Comment=first", key))
		p.deploy(p.reopen("flows.plan", "flows.yaml", key))

		var definitions strings.Builder
		for _, r := range p.cloud.State().Resources {
			fmt.Fprintln(&definitions, r.Model["DefinitionString"])
		}
		for _, comment := range []string{"second public", "second swordfish", "second hunter2", "swordfish second"} {
			if !strings.Contains(definitions.String(), comment) {
				p.Errorf("no definition has %q:\n%s", comment, &definitions)
			}
		}
		p.wantSettled(p.plan("flows", "Comment=second", key))
	}))
}
