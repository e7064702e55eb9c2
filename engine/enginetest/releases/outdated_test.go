//go:build long

package releases

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/support/command"
)

// The saved plan has format 7, in which only an explanation says that the replacement of Release1 publishes an edit. So
// --yes covers that replacement, and the approvals that it used to need are still accepted.
func TestASavedPlanReplacesAnOutdatedDeploymentWithTheSameApprovals(t *testing.T) {
	for name, approvals := range map[string]command.Allow{
		"only --yes":      {Yes: true, Deletes: []string{"Release2"}},
		"its delete":      {Yes: true, Deletes: []string{"Release1", "Release2"}},
		"its replacement": {Yes: true, Deletes: []string{"Release2"}, Replaces: []string{"Release1"}},
		"revisions":       {Yes: true, Deletes: []string{"Release2"}, Revisions: new(true)},
	} {
		t.Run(name, func(t *testing.T) {
			eachArchive(t, "outdated", "api.plan", upgraded(func(p *pinned) {
				p.wantWhole(1)
				saved := p.reopen("api.plan", "api.yaml")
				tooFew := command.Allow{Yes: true}
				if err := p.deployWhole(saved, tooFew); err == nil || !strings.Contains(err.Error(), "Release2") {
					p.Fatalf("without an approval of Release2: %v", err)
				}
				must(p.T, p.deployWhole(saved, approvals))

				cloud := p.cloud.State()
				served, err := json.Marshal(cloud.ServedBy(p.live("AWS::ApiGateway::Stage")[0]).Frozen)
				must(p.T, err)
				if function := cloud.Functions[0].Name; !strings.Contains(string(served), function) {
					p.Errorf("the stage does not call the new function %s: %s", function, served)
				}
				p.wantSettled(p.plan("api"))
			}))
		})
	}
}

// deployWhole runs a plan with --all-or-nothing and approval flags, and lets the cloud come to rest.
func (p *pinned) deployWhole(change *prepare.Change, flags command.Allow) error {
	asked := command.Invocation{Verb: command.Deploy, Allow: flags, Run: command.Run{AllOrNothing: new(true)}}
	proposal, err := p.app.Runner.Propose(p.Context(), prepare.Alone(change, asked))
	if err != nil {
		return err
	}
	_, err = p.app.Runner.Run(p.Context(), proposal, runner.Hooks{})
	time.Sleep(time.Hour)
	return err
}
