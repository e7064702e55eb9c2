//go:build long

package releases

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
)

// withLostCode are the functions that lack v3, although their records name it.
var withLostCode = []string{"AfterFailure", "AfterHotfix", "AfterKill", "BehindAlias", "FromImage"}

// undoingDrift is what the upgrade's steps ask for, because these records cannot tell lost code from a hotfix.
const undoingDrift = "--undo-drift=AWS::Lambda::Function"

func TestTheFirstPlanShowsLostCode(t *testing.T) {
	eachWithLostCode(t, func(p *pinned) {
		var kept, planned struct{ Items []plan.Item }
		p.result(p.exits(deploy.ExitDone, p.ofFunctions("plan", "--json")...), &kept)
		for _, item := range kept.Items {
			if slices.Contains(withLostCode, item.ID) && item.Action == action.Noop && len(item.KeptDrift()) == 0 {
				p.Errorf("a plan that keeps drift does not list %s", item.ID)
			}
		}
		p.result(p.exits(deploy.ExitChanges, p.ofFunctions("plan", undoingDrift, "--detailed-exitcode", "--json")...), &planned)
		var changed []string
		for _, item := range planned.Items {
			if item.Action == action.Noop {
				continue
			}
			changed = append(changed, item.ID)
			sendsCode := slices.ContainsFunc(item.Calls, func(call string) bool { return strings.HasPrefix(call, "UpdateFunctionCode") })
			if item.Action != action.Update || !sendsCode || !slices.ContainsFunc(item.Fields, isOtherCode) {
				p.Errorf("the plan says %s %s with the calls %v, want an update of its code: %+v", item.Action, item.ID, item.Calls, item.Fields)
			}
		}
		slices.Sort(changed)
		if !slices.Equal(changed, withLostCode) {
			p.Errorf("the plan changes %v, want %v", changed, withLostCode)
		}
	})
}

func isOtherCode(f diff.Field) bool {
	differs := f.Verdict == diff.Differs || f.Verdict == diff.Changed
	return differs && strings.HasPrefix(string(f.Path), "Code")
}

func TestLostCodeIsSentOnce(t *testing.T) {
	eachWithLostCode(t, func(p *pinned) {
		p.approved(deploy.ExitDone, p.ofFunctions("deploy", undoingDrift)...)
		p.wantCode(released("v3", "hotfix"))
		p.exits(deploy.ExitDone, p.ofFunctions("plan", "--detailed-exitcode")...)
		p.exits(deploy.ExitDone, "drift", "functions", "--detailed-exitcode")
		p.approved(deploy.ExitDone, p.ofFunctions("deploy")...)
		p.wantOnlyCodeSent(withLostCode...)
	})
}

func TestAcceptedCodeIsNamedAndStaysUntilItsSourceIsEdited(t *testing.T) {
	eachWithLostCode(t, func(p *pinned) {
		printed := p.exits(deploy.ExitDone, p.ofFunctions("plan")...)
		if !strings.Contains(printed, "AcceptedHotfix") {
			p.Errorf("the plan does not name the function:\n%s", printed)
		}
		p.approved(deploy.ExitDone, p.ofFunctions("deploy", undoingDrift)...)
		p.wantCode(released("v3", "hotfix"))

		p.approved(deploy.ExitDone, p.ofFunctions("deploy", "--parameters", "OfAccepted=v3")...)
		p.wantCode(released("v3", "v3"))
		p.wantOnlyCodeSent(append([]string{"AcceptedHotfix"}, withLostCode...)...)
		p.exits(deploy.ExitDone, p.ofFunctions("plan", "--detailed-exitcode")...)
		p.exits(deploy.ExitDone, "drift", "functions", "--detailed-exitcode")
	})
}

// The first deploy of most teams has new code anyway.
func TestAReleaseReachesFunctionsWithLostCode(t *testing.T) {
	eachWithLostCode(t, func(p *pinned) {
		p.deployV4()
		p.wantCode(released("v4", "hotfix"))
		p.exits(deploy.ExitDone, p.ofFunctions("plan", "--detailed-exitcode")...)
		p.exits(deploy.ExitDone, "drift", "functions", "--detailed-exitcode")
	})
}

// The saved plan says that it sends these functions nothing. So it may be stale, but must not pass for deployed while they lack its code.
func TestASavedPlanLosesNoMoreCode(t *testing.T) {
	eachWithLostCode(t, func(p *pinned) {
		change := p.reopen("functions.plan", "functions.yaml")
		result, err := rig.Apply(p.Context(), p.app, change, rig.Approved(change), prepare.Control{})
		must(p.T, err)
		if result.Exit == deploy.ExitBlocked {
			p.deployV4()
		} else if result.Exit != deploy.ExitDone {
			p.Errorf("exit %d: %s", result.Exit, result.Summary)
		}
		p.wantCode(released("v4", "hotfix"))
	})
}

func (p *pinned) deployV4() {
	p.Helper()
	p.approved(deploy.ExitDone, p.ofFunctions("deploy", "--allow-revisions", "--parameters", "Release=v4", "OfFailure=v4", "OfKill=v4")...)
}

// ofFunctions returns a command for the stack. A parameter that it does not give keeps its deployed value.
func (p *pinned) ofFunctions(verb string, flags ...string) []string {
	return append([]string{verb, p.path("functions.yaml"), "--stack", "functions"}, flags...)
}

// released gives every function the same code, except the one whose hotfix was accepted.
func released(code, ofAccepted string) map[string]string {
	want := map[string]string{"Healthy": code, "AcceptedHotfix": ofAccepted}
	for _, function := range withLostCode {
		want[function] = code
	}
	return want
}

// wantOnlyCodeSent checks that this version has sent each of these functions its code once, and has changed nothing else.
func (p *pinned) wantOnlyCodeSent(functions ...string) {
	p.Helper()
	want := map[string]int{}
	for _, function := range functions {
		want["UpdateFunctionCode "+function] = 1
	}
	sent := map[string]int{}
	for _, request := range p.cloud.Log() {
		if request.Changing {
			sent[request.Operation+" "+request.Target]++
		}
	}
	if !maps.Equal(sent, want) {
		p.Errorf("sent %v, want %v", sent, want)
	}
}
