//go:build long

package releases

import (
	"testing"

	"reclaim/engine/deploy"
)

// eachFailedRelease runs a test on stores whose last release published version 2 with a wrong timeout, and then failed at the alias.
func eachFailedRelease(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "failed-release", "api.plan", upgraded(test))
}

func TestAStoreWithAFailedReleaseOpensWhole(t *testing.T) {
	eachFailedRelease(t, func(p *pinned) {
		p.wantWhole(1)
		if last := p.status("api").Last; last.Exit != deploy.ExitError {
			p.Errorf("the last run has not failed: %+v", last)
		}
		p.wantAliasAt("1")
	})
}

func TestTheSavedPlanOfAFailedReleaseFinishesIt(t *testing.T) {
	eachFailedRelease(t, func(p *pinned) {
		p.deploy(p.reopen("api.plan", "api.yaml"))
		p.wantAliasAt("2")
	})
}

func TestAFailedReleaseIsFixedForward(t *testing.T) {
	eachFailedRelease(t, func(p *pinned) {
		p.approved(deploy.ExitDone, "deploy", p.path("api.yaml"), "--stack", "api", "--parameters", "Timeout=30", "--allow-revisions")
		p.wantAliasAt("3")
		p.wantSettled(p.plan("api"))
	})
}

// wantAliasAt checks to which version the cloud's only alias points.
func (p *pinned) wantAliasAt(version string) {
	p.Helper()
	var got any
	for _, r := range p.cloud.State().Resources {
		if r.Type == "AWS::Lambda::Alias" {
			got = r.Model["FunctionVersion"]
		}
	}
	if got != version {
		p.Errorf("the alias points to version %v, want %s", got, version)
	}
}
