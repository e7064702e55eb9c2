//go:build long

package releases

import (
	"os"
	"slices"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
)

// eachApp runs a test on every release's stores of the app. Its last commit is checked out, which the release deployed as version 4.
func eachApp(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "app", "app.data.plan", upgraded(func(p *pinned) {
		must(p.T, os.CopyFS(p.dir, os.DirFS(p.path("3"))))
		test(p)
	}))
}

func TestTheStoreOfAnAppOpensWhole(t *testing.T) {
	eachApp(t, func(p *pinned) {
		p.wantWhole(3)
		want := map[string][]string{
			"data": {"Carts", "Jobs", "Purchases"},
			"api":  {"Logins", "Release", "Tables"},
			"pr-7": {"Drafts", "Uploads"},
		}
		for stack, ids := range want {
			var got []string
			for _, r := range p.state(stack).Records {
				got = append(got, r.ID)
			}
			if !slices.Equal(got, ids) {
				p.Errorf("%s has the records %v, want %v", stack, got, ids)
			}
		}
		isRetainedTable := func(tombstone record.Tombstone) bool {
			return tombstone.ID == "Sessions" && tombstone.Why == record.WhyRetained
		}
		if tombstones := p.state("api").Tombstones; !slices.ContainsFunc(tombstones, isRetainedTable) {
			p.Errorf("the retained table is not among the notes %+v", tombstones)
		}
	})
}

func TestAnAppOfAReleaseHasNoChangeAndNoDrift(t *testing.T) {
	eachApp(t, func(p *pinned) {
		changes := append(p.planApp("4"), p.planPreview())
		for _, change := range changes {
			p.wantSettled(change)
			p.deploy(change)
		}
		if sent := p.changingCalls(); len(sent) > 0 {
			p.Errorf("a deploy without an edit sent %v", sent)
		}
	})
}

func TestTheSavedPlanOfAnAppIsDeployed(t *testing.T) {
	eachApp(t, func(p *pinned) {
		selection, err := p.app.Selector.Select(p.Context(), command.PlanOf(p.path("app.plan"), "").As(command.Deploy), prepare.Use{})
		must(p.T, err)
		for _, member := range selection.Members {
			member.Saved.Template.Path = p.path(member.Name + ".yaml") // A plan names its template by the path on the machine that made it.
		}
		planSet, err := p.app.Planner.Plan(p.Context(), selection)
		must(p.T, err)
		for _, step := range planSet.Steps {
			p.deploy(step.Change)
		}
		p.wantAppSettled("5")
	})
}

func TestOneStackOfASavedAppIsDeployed(t *testing.T) {
	eachApp(t, func(p *pinned) {
		p.deploy(p.reopen("app.data.plan", "data.yaml"))
		p.wantSettled(p.plan("data", "Version=5"))
	})
}

// The way back is the source that the release stored, so the checkout is not needed.
func TestAnAppOfAReleaseIsRolledBack(t *testing.T) {
	eachApp(t, func(p *pinned) {
		for _, stack := range []string{"api", "data"} {
			template := p.path(stack + ".yaml")
			must(p.T, os.Rename(template, template+".away"))
			p.deploy(p.planRollback(stack))
			must(p.T, os.Rename(template+".away", template))
		}
		p.wantAppSettled("3")
		if sent, want := p.changingCalls(), []string{"PutParameter", "SetQueueAttributes"}; !slices.Equal(sent, want) {
			p.Errorf("the rollbacks sent %v, want %v", sent, want)
		}
	})
}

func TestAThrowawayStackOfAReleaseGoesWithItsData(t *testing.T) {
	eachApp(t, func(p *pinned) {
		if !state.New(p.state("pr-7").Records, nil).Throwaway() {
			p.Fatal("the stack is no longer throwaway")
		}
		destroy, err := rig.PlanDestroy(p.Context(), p.app, p.stack("pr-7"))
		must(p.T, err)
		for _, item := range destroy.Plan.Items {
			if !item.Disposable {
				p.Errorf("the declaration does not cover %s", item.ID)
			}
		}
		p.deploy(destroy)
		if n := p.objects()["AWS::DynamoDB::Table"]; n != 4 {
			p.Errorf("%d tables are left, want the app's three and the retained one", n)
		}
	})
}

func (p *pinned) state(stack string) workspace.State {
	p.Helper()
	found, err := p.app.State(p.Context(), p.stack(stack))
	must(p.T, err)
	return found
}

func (p *pinned) planApp(version string) []*prepare.Change {
	p.Helper()
	inv := command.PlanOf(p.path("reclaim.yaml"), "")
	inv.Parameters = []string{"Version=" + version}
	planSet, err := p.app.Planner.Open(p.Context(), inv)
	must(p.T, err)
	var changes []*prepare.Change
	for _, step := range planSet.Steps {
		changes = append(changes, step.Change)
	}
	if len(changes) != 2 {
		p.Fatalf("%d stacks were planned", len(changes))
	}
	return changes
}

func (p *pinned) planPreview() *prepare.Change {
	p.Helper()
	change, err := rig.Plan(p.Context(), p.app, rig.Request{Target: p.path("preview.yaml"), Stack: "pr-7"})
	must(p.T, err)
	return change
}

func (p *pinned) wantAppSettled(version string) {
	p.Helper()
	for _, change := range p.planApp(version) {
		p.wantSettled(change)
	}
}
