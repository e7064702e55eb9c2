//go:build long

package releases

import (
	"maps"
	"slices"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
)

// password is the secret parameter that the release deployed.
const password = "Password=swordfish"

func TestAStoreOpensWhole(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		p.wantWhole(2)
		state, err := p.app.State(p.Context(), p.stack("shop"))
		must(p.T, err)
		if len(state.Unreadable) > 0 {
			p.Errorf("unreadable records: %+v", state.Unreadable)
		}
		p.wantOutput("Logs", "/shop/app")
	})
}

// Reading a plan computes its fingerprint again, and refuses it if that differs.
func TestASavedPlanKeepsItsFingerprint(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		for _, file := range []string{"shop.plan", "jobs.plan"} {
			want := p.planHead(file).Fingerprint
			for _, name := range []string{p.path(file), want} {
				saved, err := p.app.StackInfo.LoadPlan(p.Context(), name)
				must(p.T, err)
				if saved.Fingerprint != want {
					p.Errorf("%s has the fingerprint %s, want %s", name, saved.Fingerprint, want)
				}
			}
		}
	})
}

func TestWhatAReleaseDeployedHasNoChangeAndNoDrift(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		p.wantSettled(p.planShop("2"))
		p.deploy(p.planShop("2"))
		if sent := p.changingCalls(); len(sent) > 0 {
			p.Errorf("a deploy without an edit sent %v", sent)
		}
	})
}

func TestTheCreatesOfAKilledReleaseAreFinished(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		p.finishJobs()
		p.wantSettled(p.plan("jobs"))
		for _, create := range []string{"CreateRole", "CreateApi"} {
			if slices.Contains(p.changingCalls(), create) {
				p.Errorf("%s was sent again", create)
			}
		}
		if n := p.objects()["AWS::ECS::Cluster"]; n != 1 {
			p.Errorf("there are %d clusters", n)
		}
	})
}

func TestASavedPlanIsDeployed(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		change := p.reopen("shop.plan", "shop.yaml", password)
		for _, kind := range []action.Kind{action.Create, action.Update, action.Replace, action.Delete} {
			if change.Plan.Counts()[kind] == 0 {
				p.Errorf("the plan has no %s", kind)
			}
		}
		p.deploy(change)
		p.wantSettled(p.planShop("3"))
		p.wantOutput("Logs", "/shop/orders")
	})
}

func TestWhatAReleaseDeployedIsEditedAndDestroyed(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		edit := p.planShop("4")
		if n := edit.Plan.Counts()[action.Replace]; n != 1 {
			p.Errorf("the plan replaces %d resources, want only the log group", n)
		}
		p.deploy(edit)
		p.wantSettled(p.planShop("4"))
		p.wantOutput("Rows", "20")

		p.finishJobs()
		for _, name := range []string{"jobs", "shop"} {
			destroy, err := rig.PlanDestroy(p.Context(), p.app, p.stack(name))
			must(p.T, err)
			p.deploy(destroy)
		}
		// No stack has the log group that Lambda made, or the bucket for the answers of custom resources.
		want := map[string]int{"AWS::Logs::LogGroup": 1, "AWS::S3::Bucket": 1}
		if left := p.objects(); !maps.Equal(left, want) {
			p.Errorf("the cloud has %v, want %v", left, want)
		}
	})
}

func TestADeployOfAReleaseIsRolledBack(t *testing.T) {
	eachPinned(t, func(p *pinned) {
		if p.release == beforeSources {
			return
		}
		p.deploy(p.planRollback("shop", password))
		p.wantSettled(p.planShop("1"))
	})
}

func (p *pinned) stack(name string) record.StackID {
	p.Helper()
	id, err := p.app.FindStack(p.Context(), name)
	must(p.T, err)
	return id
}

func (p *pinned) plan(stack string, parameters ...string) *prepare.Change {
	p.Helper()
	change, err := rig.Plan(p.Context(), p.app, rig.Request{Target: p.path(stack + ".yaml"), Stack: stack, Parameters: parameters})
	must(p.T, err)
	return change
}

func (p *pinned) planShop(version string) *prepare.Change {
	p.Helper()
	return p.plan("shop", "Version="+version, password)
}

// reopen checks a saved plan as its deploy does.
func (p *pinned) reopen(file, template string, secrets ...string) *prepare.Change {
	p.Helper()
	saved, err := p.app.StackInfo.LoadPlan(p.Context(), p.path(file))
	must(p.T, err)
	saved.Template.Path = p.path(template) // A plan names its template by the path on the machine that made it.
	change, err := rig.Reopen(p.Context(), p.app, saved, secrets...)
	must(p.T, err)
	return change
}

// planRollback plans to undo all that a stack's last run did.
func (p *pinned) planRollback(stack string, secrets ...string) *prepare.Change {
	p.Helper()
	change, err := rig.PlanRollback(p.Context(), p.app, p.status(stack).Last.ID, true, secrets...)
	must(p.T, err)
	return change
}

// deploy runs a plan with its approvals, and lets the cloud come to rest.
func (p *pinned) deploy(change *prepare.Change) {
	p.Helper()
	result, err := rig.Apply(p.Context(), p.app, change, rig.Approved(change), prepare.Control{})
	must(p.T, err)
	if result.Exit != deploy.ExitDone {
		p.Fatalf("exit %d: %s\n%+v", result.Exit, result.Summary, result.Items)
	}
	time.Sleep(time.Hour)
}

// finishJobs does what `deploy --take-lock` does.
func (p *pinned) finishJobs() {
	p.Helper()
	jobs := p.stack("jobs")
	status, err := p.app.StackInfo.Status(p.Context(), jobs)
	must(p.T, err)
	if status.Lock == nil || len(status.Uncertain) != 3 {
		p.Fatalf("want the killed run's lock and three uncertain creates, got %+v", status)
	}
	_, err = p.app.Repair.Recover(p.Context(), deploy.RecoverRequest{Stack: jobs, TakeLock: status.Lock.RunID, Auto: true}, prepare.Control{})
	must(p.T, err)
	p.deploy(p.plan("jobs"))
}

// wantWhole checks that the store has no flaw, and so many stacks.
func (p *pinned) wantWhole(stacks int) {
	p.Helper()
	check, err := p.app.Repair.CheckStore(p.Context())
	must(p.T, err)
	if len(check.Flaws) > 0 || check.Stacks != stacks {
		p.Errorf("the check gives %+v", check)
	}
}

// wantSettled checks that a plan is empty, and that its stack has no drift.
func (p *pinned) wantSettled(change *prepare.Change) {
	p.Helper()
	for _, item := range change.Plan.Items {
		if item.Action != action.Noop {
			p.Errorf("the plan says %s %s: %s\n%+v", item.Action, item.ID, item.Detail, item.Fields)
		}
	}
	if change.OnlyOutputs {
		p.Error("the plan changes outputs")
	}
	drift, _, err := p.app.Repair.Drift(p.Context(), change.Plan.Stack)
	must(p.T, err)
	for _, item := range drift.Items {
		if item.Drifted() || item.Unreadable() || item.State == verdict.DriftUnfinished {
			p.Errorf("drift says %s is %s: %s\n%+v", item.ID, item.State, item.Detail, item.Fields)
		}
	}
}

func (p *pinned) wantOutput(name, want string) {
	p.Helper()
	outputs, err := p.app.StackInfo.Outputs(p.Context(), p.stack("shop"))
	must(p.T, err)
	for _, output := range outputs.Run.Outputs {
		if output.Name == name && output.Value.Reveal() == want {
			return
		}
	}
	p.Errorf("want the output %s = %s, got %+v", name, want, outputs.Run.Outputs)
}

// wantSent checks all changing calls of this version, in their order.
func (p *pinned) wantSent(want ...string) {
	p.Helper()
	if sent := p.changingCalls(); !slices.Equal(sent, want) {
		p.Errorf("sent %v, want %v", sent, want)
	}
}

// changingCalls lists the changing operations that this version has sent.
func (p *pinned) changingCalls() []string {
	var operations []string
	for _, request := range p.cloud.Log() {
		if request.Changing {
			operations = append(operations, request.Operation)
		}
	}
	return operations
}

// objects counts what the cloud has, by type.
func (p *pinned) objects() map[string]int {
	state := p.cloud.State()
	counts := map[string]int{
		"AWS::IAM::Role":         len(state.Roles),
		"AWS::Lambda::Function":  len(state.Functions),
		"AWS::DynamoDB::Table":   len(state.Tables),
		"AWS::ApiGatewayV2::Api": len(state.Apis),
		"AWS::Logs::LogGroup":    len(state.LogGroups),
	}
	for _, object := range state.Resources {
		if object.GoneAt.IsZero() {
			counts[object.Type]++
		}
	}
	maps.DeleteFunc(counts, func(_ string, n int) bool { return n == 0 })
	return counts
}
