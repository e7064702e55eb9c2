package scenarios

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

type rollbackWorld struct{ world }

func inRollbackWorld(t *testing.T, test func(w rollbackWorld)) {
	inWorld(t, func(w world) { test(rollbackWorld{w}) })
}

// failsAfter is a resource that AWS refuses once the others have changed.
func failsAfter(ids string) string {
	return "\n  Bad: {Type: AWS::Logs::LogGroup, DependsOn: [" + ids + "], Properties: {KmsKeyId: nonsense}}"
}

func (w rollbackWorld) plan(template string, parameters ...string) *prepare.Change {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: w.WriteFile("web.yaml", template), Parameters: parameters})
	w.Must(err)
	return change
}

// apply runs a plan with its own approvals, and returns the run.
func (w rollbackWorld) apply(change *prepare.Change, exit int) string {
	w.Helper()
	return w.Apply(change, rig.Approved(change), exit).RunID
}

func (w rollbackWorld) deploy(template string, parameters ...string) string {
	w.Helper()
	return w.apply(w.plan(template, parameters...), deploy.ExitDone)
}

func (w rollbackWorld) fail(template string, parameters ...string) string {
	w.Helper()
	return w.apply(w.plan(template, parameters...), deploy.ExitError)
}

func (w rollbackWorld) tryRollback(run string, secrets ...string) (*prepare.Change, error) {
	w.Helper()
	return rig.PlanRollback(w.Context(), w.App, run, true, secrets...)
}

func (w rollbackWorld) planRollback(run string, secrets ...string) *prepare.Change {
	w.Helper()
	change, err := w.tryRollback(run, secrets...)
	w.Must(err)
	return change
}

func (w rollbackWorld) rollBack(run string, secrets ...string) {
	w.Helper()
	w.apply(w.planRollback(run, secrets...), deploy.ExitDone)
}

// wantNothingToDo checks that a plan changes neither a resource nor an output.
func (w rollbackWorld) wantNothingToDo(change *prepare.Change) {
	w.Helper()
	for _, it := range change.Plan.Items {
		if it.Action != action.Noop {
			w.Errorf("the plan says %s %s: %s", it.Action, it.ID, it.Detail)
		}
	}
	if change.OnlyOutputs {
		w.Error("the plan changes outputs")
	}
}

// wantItem returns the item of a resource that stays in the stack. It must have the action, and each code among its reasons.
func (w rollbackWorld) wantItem(change *prepare.Change, id string, want action.Kind, why ...words.Code) *plan.Item {
	w.Helper()
	i := slices.IndexFunc(change.Plan.Items, func(it plan.Item) bool { return it.ID == id })
	if i < 0 {
		w.Fatalf("the plan has no %s", id)
	}
	it := &change.Plan.Items[i]
	if it.Action != want || slices.ContainsFunc(why, func(code words.Code) bool { return !it.Why.Has(code) }) {
		w.Fatalf("the plan says %s %s, want %s %v: %s", it.Action, id, want, why, it.Detail)
	}
	return it
}

// setOutside changes a property of the last object of a type, as a stranger does. The first SSM parameter belongs to
// the CDK's bootstrap stack.
func (w rollbackWorld) setOutside(typ, property string, to any) {
	w.Helper()
	patch, err := json.Marshal([]any{map[string]any{"op": "add", "path": "/" + property, "value": to}})
	w.Must(err)
	objects := w.objects(typ)
	w.Must(w.Cloud.Do(awssim.Action{Op: "UpdateResource",
		Params: map[string]any{"TypeName": typ, "Identifier": objects[len(objects)-1].ID, "PatchDocument": string(patch)}}))
	time.Sleep(time.Hour)
}
