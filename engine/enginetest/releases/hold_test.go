//go:build long

package releases

import (
	"slices"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const heldTemplate = "repository/shop.yaml"

// eachHeld runs a test on stores in which the last release of "shop" is rolled back. The branch hotfix is checked out. It
// starts before that release, and edits another resource.
func eachHeld(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "held", "hotfix.plan", upgraded(test))
}

// eachEndedHold runs a test on stores in which a fix has ended that hold. One more commit follows the fix.
func eachEndedHold(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "hold-ended", "next.plan", upgraded(test))
}

func (p *pinned) checkOut(ref string) {
	testtool.Git(p.T, p.path("repository"), "checkout", "--quiet", ref)
}

func (p *pinned) deployHeld(exit int, flags ...string) {
	p.Helper()
	p.approved(exit, append([]string{"deploy", p.path(heldTemplate), "--stack", "shop"}, flags...)...)
}

// wantWrites checks all changing calls that the cloud has received.
func (p *pinned) wantWrites(want ...string) {
	p.Helper()
	writes := lists.Filter(p.cloud.Log(), func(r awssim.Request) bool { return r.Changing })
	if got := lists.Map(writes, func(r awssim.Request) string { return r.Operation }); !slices.Equal(got, want) {
		p.Errorf("the cloud received %v, want %v", got, want)
	}
}

func TestAStoredHoldStandsUntilAPersonEndsIt(t *testing.T) {
	eachHeld(t, func(p *pinned) {
		p.wantWhole(1)
		holds := p.status("shop").Holds
		if len(holds) != 1 || len(holds[0].Subjects) != 1 || holds[0].Subjects[0] != "Bad (dev)" {
			p.Fatalf("the holds are %+v", holds)
		}
		p.deployHeld(deploy.ExitBlocked)
		p.checkOut("main")
		p.deployHeld(deploy.ExitBlocked)
		p.wantWrites()

		p.deployHeld(deploy.ExitDone, "--end-hold", holds[0].Release)
		p.wantWrites("PutParameter")
		if left := p.status("shop").Holds; len(left) > 0 {
			p.Errorf("the holds are %+v", left)
		}
	})
}

// Version 0.9 held nothing in this plan, because git showed that the branch lacks the release.
func TestASavedPlanThatGuessedAboutAHoldOpensButIsRefused(t *testing.T) {
	eachHeld(t, func(p *pinned) {
		p.exits(deploy.ExitDone, "show", p.path("hotfix.plan"))
		change := p.reopen("hotfix.plan", heldTemplate)
		_, err := rig.Apply(p.Context(), p.app, change, rig.Approved(change), prepare.Control{})
		if err == nil || !testtool.Says(err.Error(), words.HoldNotInPlan.With()) {
			p.Errorf("got %v", err)
		}
		p.wantWrites()
	})
}

func TestAStoredHoldStaysEnded(t *testing.T) {
	eachEndedHold(t, func(p *pinned) {
		p.wantWhole(1)
		if holds := p.status("shop").Holds; len(holds) > 0 {
			p.Errorf("the holds are %+v", holds)
		}
		p.checkOut("main~2")
		p.deployHeld(deploy.ExitBlocked, "--allow-overwrite", "rolled-back")
		p.wantWrites()

		p.checkOut("main")
		p.deployHeld(deploy.ExitDone)
		p.wantWrites("SetTopicAttributes")
	})
}

func TestTheSavedPlanAfterAnEndedHoldIsDeployed(t *testing.T) {
	eachEndedHold(t, func(p *pinned) {
		p.deploy(p.reopen("next.plan", heldTemplate))
		p.wantWrites("SetTopicAttributes")
	})
}
