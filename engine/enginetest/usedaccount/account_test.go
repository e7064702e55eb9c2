//go:build long

package usedaccount

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

func TestMain(m *testing.M) { rig.Main(m) }

// rest is longer than every delay of the cloud.
const rest = time.Hour

// An account is a simulated cloud with one stack of ours. Each command is a new start of the application.
type account struct {
	*testing.T
	cloud *awssim.Server
	dir   string
	stack record.StackID // known from the first plan on
}

func newAccount(t *testing.T, strangers int) *account {
	cloud, err := awssim.New(awssim.Config{Strangers: strangers})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cloud.Close() })
	return &account{T: t, cloud: cloud, dir: t.TempDir()}
}

func (a *account) must(err error) {
	a.Helper()
	if err != nil {
		a.Fatal(err)
	}
}

// run starts the application for one command, and then lets the cloud come to rest.
func (a *account) run(command func(*app.App)) {
	program := rig.NewApp(a.dir, a.cloud)
	defer program.Close()
	command(program)
	time.Sleep(rest)
}

func (a *account) plan(program *app.App, s stack, source string) *prepare.Change {
	a.Helper()
	file := filepath.Join(a.dir, s.file)
	a.must(os.WriteFile(file, []byte(source), 0o600))
	change, err := rig.Plan(a.Context(), program, rig.Request{Target: file, Parameters: s.parameters})
	a.must(err)
	a.stack = change.Plan.Stack
	return change
}

// apply runs a plan with the approvals that it lists.
func (a *account) apply(program *app.App, change *prepare.Change) {
	a.Helper()
	result, err := rig.Apply(a.Context(), program, change, rig.Approved(change), prepare.Control{})
	a.must(err)
	if result.Exit == deploy.ExitDone {
		return
	}
	for _, item := range result.Items {
		if item.Reason != "" {
			a.Errorf("%s %s is %s: %s", item.Action, item.ID, item.Result, item.Reason)
		}
	}
	a.Fatalf("exit %d: %s", result.Exit, result.Summary)
}

func (a *account) deploy(s stack, source string) {
	a.Helper()
	a.run(func(program *app.App) { a.apply(program, a.plan(program, s, source)) })
}

// checkSettled checks that the next plan is empty, and that nothing has drifted.
func (a *account) checkSettled(s stack, source string) {
	a.Helper()
	a.run(func(program *app.App) {
		for _, item := range a.plan(program, s, source).Plan.Items {
			if item.Action != action.Noop {
				a.Errorf("the next plan has %s %s: %s", item.Action, item.ID, item.Detail)
			}
		}
		drift, _, err := program.Repair.Drift(a.Context(), a.stack)
		a.must(err)
		for _, item := range drift.Items {
			if item.Drifted() || item.Unreadable() {
				a.Errorf("%s is %s: %s", item.ID, item.State, item.Detail)
			}
		}
	})
}

func (a *account) destroy() {
	a.Helper()
	a.run(func(program *app.App) {
		change, err := rig.PlanDestroy(a.Context(), program, a.stack)
		a.must(err)
		a.apply(program, change)
	})
}

// objects returns all that the account has.
func (a *account) objects() awssim.State {
	state := a.cloud.State()
	state.Requests = nil
	return state
}

// A stack is one of testdata/stacks/typical, with an ordinary edit.
type stack struct {
	file       string
	parameters []string
	edits      []edit
}

// An edit replaces the first place that has a text.
type edit struct{ old, new string }

func (s stack) source(t *testing.T) string {
	source, err := os.ReadFile(filepath.Join("../../../testdata/stacks/typical", s.file))
	if err != nil {
		t.Fatal(err)
	}
	return string(source)
}

func (s stack) edited(t *testing.T) string {
	source := s.source(t)
	for _, e := range s.edits {
		if !strings.Contains(source, e.old) {
			t.Fatalf("%s no longer has %q", s.file, e.old)
		}
		source = strings.Replace(source, e.old, e.new, 1)
	}
	return source
}
