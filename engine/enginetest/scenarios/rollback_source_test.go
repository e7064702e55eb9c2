package scenarios

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// withSecret is a function that has a NoEcho value beside a plain one in its environment.
func withSecret(level, code string) string {
	return "Parameters: {Key: {Type: String, NoEcho: true}}\n" +
		function("Code: {ZipFile: "+code+"}, Environment: {Variables: {KEY: !Ref Key, LEVEL: "+level+"}}")
}

func (w rollbackWorld) wantInCloud(texts ...string) {
	w.Helper()
	state, err := json.Marshal(w.Cloud.State().Functions)
	w.Must(err)
	for _, text := range texts {
		if !bytes.Contains(state, []byte(text)) {
			w.Errorf("the cloud lacks %s: %s", text, state)
		}
	}
}

func TestASecretIsNotNeededUnlessACallSendsIt(t *testing.T) { // S32
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(withSecret("one", "old"), "Key=swordfish")
		w.rollBack(w.fail(withSecret("one", "new")+failsAfter("Fn"), "Key=swordfish"))
		w.wantInCloud(`"KEY":"swordfish"`)
		w.wantNothingToDo(w.plan(withSecret("one", "old"), "Key=swordfish"))
	})
}

func TestOnlyTheEarlierValueOfASecretServes(t *testing.T) { // S32
	inRollbackWorld(t, func(w rollbackWorld) {
		good := w.deploy(withSecret("one", "old"), "Key=swordfish")
		change := w.plan(withSecret("one", "old")+failsAfter("Fn"), "Key=rotated-key")
		r := rig.Approved(change)
		r.OnFailure = command.Rollback
		run := w.Apply(change, r, deploy.ExitBlocked).RunID
		w.wantInCloud(`"KEY":"rotated-key"`)

		wrong := w.planRollback(run, "Key=rotated-key")
		if !says(wrong.Plan.Notes, words.SecretNotTheOld.With("Key", good)) || !says(wrong.Plan.Notes, words.RollbackSecretStays.With("Fn")) {
			w.Errorf("the notes are %q", wrong.Plan.Notes)
		}
		w.rollBack(run, "Key=swordfish")
		w.wantInCloud(`"KEY":"swordfish"`)
	})
}

func TestARollbackAfterAFailureHasTheRunsSecrets(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(withSecret("one", "old"), "Key=swordfish")
		change := w.plan(withSecret("two", "old")+failsAfter("Fn"), "Key=swordfish")
		r := rig.Approved(change)
		r.OnFailure = command.Rollback
		w.Apply(change, r, deploy.ExitError)
		w.wantInCloud(`"KEY":"swordfish"`, `"LEVEL":"one"`)
	})
}

func TestAPasswordInTheTemplateStaysOnlyIfTheReleaseHasChangedIt(t *testing.T) { // S32
	inRollbackWorld(t, func(w rollbackWorld) {
		const secret = "Resources:\n  Secret: {Type: AWS::SecretsManager::Secret, Properties: {SecretString: %s}}" +
			"\n  Queue: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}"
		good := fmt.Sprintf(secret, "swordfish", 1)
		w.deploy(good)
		w.rollBack(w.fail(fmt.Sprintf(secret, "swordfish", 2) + failsAfter("Queue")))
		w.wantNothingToDo(w.plan(good))

		run := w.fail(fmt.Sprintf(secret, "another", 1) + failsAfter("Secret"))
		back := w.planRollback(run)
		if !says(back.Plan.Notes, words.RollbackTextSecretStays.With("Secret", "SecretString")) {
			w.Errorf("the notes are %q", back.Plan.Notes)
		}
		w.apply(back, deploy.ExitBlocked)
	})
}

func TestOldCodeGoesBackWhileItsUploadExists(t *testing.T) { // S51
	inRollbackWorld(t, func(w rollbackWorld) {
		template := function("Code: index.py")
		w.WriteFile("index.py", "old")
		first := w.plan(template)
		w.apply(first, deploy.ExitDone)
		w.WriteFile("index.py", "new")
		run := w.fail(template + failsAfter("Fn"))
		w.Must(os.Remove(filepath.Join(w.Dir, "index.py")))
		w.wantItem(w.planRollback(run), "Fn", action.Update)

		code := first.Plan.Item("Fn", 0).Desired["Code"].Fields()
		w.Must(w.Cloud.Do(awssim.Action{Op: "DeleteObject", Params: map[string]any{"Bucket": code.Text("S3Bucket"), "Key": code.Text("S3Key")}}))
		w.wantItem(w.planRollback(run), "Fn", action.Blocked, words.AssetGone)
	})
}

func TestAnAppGoesBackWithoutItsAssembly(t *testing.T) {
	testtool.Long(t)
	inRollbackWorld(t, func(w rollbackWorld) {
		w.Deploy(library.First, library.Stack)
		run := w.apply(w.Plan(library.NewCode, library.Stack), deploy.ExitDone)
		w.Must(os.RemoveAll(filepath.Join(w.Dir, library.Assembly)))
		w.rollBack(run)
		w.wantNothingToDo(w.Plan(library.First, library.Stack))
	})
}

func TestWithoutItsSourceARollbackOnlyRemoves(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		oldest := w.deploy(queue(0, 10))
		run := w.deploy(queue(1, 10))
		for delay := range record.KeptDeploys {
			w.deploy(queue(2+delay, 10))
		}
		pruned := words.SourcePruned.With(record.KeptDeploys)
		if p := w.planRollback(run).Plan; p.HasTemplate() || !says(p.Notes, words.RollbackNoSource.With(oldest, pruned, run)) {
			w.Errorf("%+v, with the notes %q", p.Items, p.Notes)
		}
		if _, err := rig.Plan(w.Context(), w.App, rig.Request{AsOf: oldest}); err == nil || !says([]string{err.Error()}, pruned) {
			w.Errorf("got %v", err)
		}
	})
}
