//go:build long

package releases

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// eachKeptHotfix runs a test on stores with three stacks:
//
//	settings   a rollback has restored Mode, and has kept a later hotfix of Cache
//	shop       a rollback has restored Api, and has kept a later hotfix of Mail, with all the grants of their role
//	news       the last deploy had --only, and the rest of its template lacked an import
func eachKeptHotfix(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "kept-hotfix", "news.plan", upgraded(test))
}

func (p *pinned) wantSettings(want string) {
	p.Helper()
	settings := lists.Filter(p.cloud.State().Resources, func(r *awssim.Resource) bool { return r.Type == "AWS::SSM::Parameter" })
	values := lists.Map(settings, func(r *awssim.Resource) string { return fmt.Sprint(r.Model["Value"]) })
	if got := strings.Join(slices.Sorted(slices.Values(values)), " "); got != want {
		p.Errorf("the parameters are %q, want %q", got, want)
	}
}

// wantShop checks the code of both functions, and the actions of their role.
func (p *pinned) wantShop(want string) {
	p.Helper()
	state := p.cloud.State()
	live := lists.Map(state.Functions, func(f *awssim.Function) string { return f.Description })
	live = append(live, regexp.MustCompile(`s3:\w+`).FindAllString(fmt.Sprint(state.Roles[0].Inline), -1)...)
	if got := strings.Join(lists.Unique(slices.Sorted(slices.Values(live))), " "); got != want {
		p.Errorf("shop has %q, want %q", got, want)
	}
}

// stopsForHotfix checks that the rollback of a run is refused, because it would undo a hotfix.
func (p *pinned) stopsForHotfix(run string) {
	p.Helper()
	exit, stdout, stderr := p.run(append([]string{"rollback", run, "--release"}, consent...)...)
	if exit != deploy.ExitBlocked || !testtool.Says(stderr, words.ReleaseHasHotfix.With()) {
		p.Fatalf("the rollback exits %d:\n%s%s", exit, stdout, stderr)
	}
}

// endHold deploys a stack with some parameters, ends its hold, and returns the run.
func (p *pinned) endHold(stack string, parameters ...string) (run string) {
	p.Helper()
	held := p.status(stack).Holds[0].Release
	p.approved(deploy.ExitDone, append([]string{"deploy", p.path(stack + ".yaml"), "--stack", stack, "--end-hold", held, "--parameters"}, parameters...)...)
	return p.status(stack).Last.ID
}

func TestAKeptHotfixStaysUntilARollbackAsksForIt(t *testing.T) {
	eachKeptHotfix(t, func(p *pinned) {
		p.wantWhole(3)
		settings, shop := p.status("settings").Holds[0].Release, p.status("shop").Holds[0].Release
		p.stopsForHotfix(settings)
		p.stopsForHotfix(shop)
		p.wantWrites()
		p.wantSettings("fast good")
		p.wantShop("fixed good s3:GetObject s3:ListBucket s3:PutObject")

		p.approved(deploy.ExitDone, "rollback", "settings", settings, "--release")
		p.approved(deploy.ExitDone, "rollback", "shop", shop, "--release")
		p.wantSettings("good slow")
		p.wantShop("good old s3:GetObject")
	})
}

func TestALaterRollbackReturnsToAKeptHotfix(t *testing.T) {
	eachKeptHotfix(t, func(p *pinned) {
		p.approved(deploy.ExitDone, "rollback", p.endHold("settings", "ModeIs=next", "CacheIs=next"), "--release")
		p.wantSettings("fast good")
	})
}

// No template has the grants that the first rollback left.
func TestALaterRollbackReturnsToBeforeAHotfixWhoseGrantWasKept(t *testing.T) {
	eachKeptHotfix(t, func(p *pinned) {
		next := p.endHold("shop", "ApiCode=next", "MailCode=broken", "Actions=s3:GetObject")
		p.stopsForHotfix(next)
		p.wantShop("broken next s3:GetObject")
		p.approved(deploy.ExitDone, "rollback", "shop", next, "--release")
		p.wantShop("good old s3:GetObject")
	})
}

// wantMark checks that a saved plan has a JSON member.
func (p *pinned) wantMark(file, member string) {
	p.Helper()
	text, err := os.ReadFile(p.path(file))
	must(p.T, err)
	if !strings.Contains(string(text), `"`+member+`"`) {
		p.Fatalf("%s lacks %s", file, member)
	}
}

func TestAPlanWithTheMarksOfAMixtureOpens(t *testing.T) {
	eachKeptHotfix(t, func(p *pinned) {
		ofRollback := p.exits(deploy.ExitDone, "show", p.status("shop").Last.Plan, "--json")
		for _, mark := range []string{"keepsForHotfix", "keptFields", "forHotfix"} {
			if !strings.Contains(ofRollback, `"`+mark+`"`) {
				p.Errorf("the rollback's plan lacks %s", mark)
			}
		}
		p.wantMark("whole.plan", "runsWithout")
		p.deploy(p.reopen("whole.plan", "settings.yaml"))
		p.wantSettings("faster fixed")
	})
}

func TestASavedPartIsRefusedDuringAHold(t *testing.T) {
	eachKeptHotfix(t, func(p *pinned) {
		change := p.reopen("only.plan", "settings.yaml")
		_, err := rig.Apply(p.Context(), p.app, change, rig.Approved(change), prepare.Control{})
		if err == nil || !testtool.Says(err.Error(), words.HoldOnlyWhole.With()) {
			p.Errorf("got %v", err)
		}
		p.wantWrites()
	})
}

func TestARunThatLackedAnImportHasNoTemplate(t *testing.T) {
	eachKeptHotfix(t, func(p *pinned) {
		p.wantMark("news.plan", "missingImports")
		saved, err := p.app.StackInfo.LoadPlan(p.Context(), p.path("news.plan"))
		must(p.T, err)
		saved.Template.Path = p.path("news.yaml")
		if _, err := rig.Reopen(p.Context(), p.app, saved); err == nil || !strings.Contains(err.Error(), "absent") {
			p.Errorf("the saved plan gives %v", err)
		}
		// Only the template before that run is left, which would take its edit back.
		if out := p.approved(deploy.ExitBlocked, "deploy", "--as-of", p.status("news").Last.ID); !strings.Contains(out, "--allow-overwrite News") {
			p.Errorf("--as-of says %s", out)
		}
		p.wantWrites()
	})
}
