//go:build long

package values

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/providers/awssim"
)

func TestMain(m *testing.M) { rig.Main(m) }

// stack is one stack in a simulated cloud of its own.
type stack struct {
	*testing.T
	app   *app.App
	cloud *awssim.Server
	dir   string
}

func withStack(t *testing.T, test func(s *stack)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &stack{T: t, dir: t.TempDir()}
		var err error
		s.cloud, err = awssim.New(awssim.Config{})
		s.must(err)
		s.app = rig.NewApp(s.dir, s.cloud)
		t.Cleanup(func() { s.must(errors.Join(s.app.Close(), s.cloud.Close())) })
		test(s)
	})
}

func (s *stack) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *stack) write(name, text string) {
	s.Helper()
	s.must(os.WriteFile(filepath.Join(s.dir, name), []byte(text), 0o600))
	s.app.ReloadProject() // One App stands for many commands.
}

func (s *stack) undoDrift() { s.write("reclaim.yaml", "drift: undo") }

// plan plans a template, given from below its "Resources:".
func (s *stack) plan(resources string) *prepare.Change {
	s.Helper()
	s.write("web.yaml", "Resources:"+resources)
	change, err := s.planAgain()
	s.must(err)
	return change
}

func (s *stack) planAgain() (*prepare.Change, error) {
	return rig.Plan(s.Context(), s.app, rig.Request{Target: filepath.Join(s.dir, "web.yaml")})
}

// run runs a plan with its own approvals and no others, and lets the cloud come to rest.
func (s *stack) run(change *prepare.Change) runner.Result {
	s.Helper()
	result, err := rig.Apply(s.Context(), s.app, change, rig.Approved(change), prepare.Control{})
	s.must(err)
	time.Sleep(time.Hour)
	return result
}

// apply is run for a plan that must succeed, and leave neither a change nor drift.
func (s *stack) apply(change *prepare.Change) runner.Result {
	s.Helper()
	result := s.run(change)
	if result.Exit != deploy.ExitDone {
		s.Fatalf("exit %d: %s\n%+v", result.Exit, result.Summary, result.Items)
	}
	s.wantSettled()
	return result
}

func (s *stack) deploy(resources string) runner.Result {
	s.Helper()
	return s.apply(s.plan(resources))
}

func (s *stack) wantSettled() {
	s.Helper()
	change, err := s.planAgain()
	s.must(err)
	for _, it := range change.Plan.Items {
		if it.Action != action.Noop {
			s.Errorf("the next plan says %s %s: %s", it.Action, it.ID, it.Detail)
		}
	}
	if change.OnlyOutputs {
		s.Error("the next plan changes outputs")
	}
	if drift := s.drift(); drift.Drifted() {
		s.Errorf("there is drift: %+v", drift.Items)
	}
}

func (s *stack) drift() *plan.Drift {
	s.Helper()
	id, err := s.app.FindStack(s.Context(), "web")
	s.must(err)
	drift, _, err := s.app.Repair.Drift(s.Context(), id)
	s.must(err)
	return drift
}

// wantAction returns a resource's item, which must have the action.
func (s *stack) wantAction(change *prepare.Change, id string, want action.Kind) *plan.Item {
	s.Helper()
	it := change.Plan.Item(id, 0)
	if it.Action != want {
		s.Fatalf("the plan says %s %s, want %s: %s", it.Action, id, want, it.Detail)
	}
	return it
}

func (s *stack) wantResult(result runner.Result, id string, want event.Result) {
	s.Helper()
	for _, it := range result.Items {
		if it.ID == id && it.Result != want {
			s.Errorf("%s ended as %s, want %s: %s", id, it.Result, want, it.Reason)
		}
	}
}

// object returns the only object of a type.
func (s *stack) object(typ string) *awssim.Resource {
	s.Helper()
	var found []*awssim.Resource
	for _, r := range s.cloud.State().Resources {
		if r.Type == typ && r.GoneAt.IsZero() {
			found = append(found, r)
		}
	}
	if len(found) != 1 {
		s.Fatalf("the cloud has %d of %s", len(found), typ)
	}
	return found[0]
}

// wantProperty checks a property of the only object of a type, as fmt prints it.
func (s *stack) wantProperty(typ, property, want string) {
	s.Helper()
	if got := fmt.Sprint(s.object(typ).Model[property]); got != want {
		s.Errorf("%s of the %s is %s, want %s", property, typ, got, want)
	}
}

// move sets a property of the only object of a type, as AWS or a stranger does.
func (s *stack) move(typ, property string, to any) {
	s.Helper()
	patch, err := json.Marshal([]any{map[string]any{"op": "add", "path": "/" + property, "value": to}})
	s.must(err)
	s.must(s.cloud.Do(awssim.Action{Op: "UpdateResource",
		Params: map[string]any{"TypeName": typ, "Identifier": s.object(typ).ID, "PatchDocument": string(patch)}}))
	time.Sleep(time.Hour)
}
