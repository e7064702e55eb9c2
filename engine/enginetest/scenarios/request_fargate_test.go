package scenarios

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// deployLibrary deploys the CDK app with another version of its service's image. edits are pairs of old and new text.
func (w *requestWorld) deployLibrary(version string, exit int, edits ...string) report {
	w.Helper()
	assembly := library.Checkout(w, w.Dir, library.First)
	name := filepath.Join(library.Assembly, library.Stack+".template.json")
	template, err := os.ReadFile(filepath.Join(w.Dir, name))
	w.Must(err)
	w.WriteFile(name, strings.NewReplacer(append(edits, "search:2.7.0", "search:"+version)...).Replace(string(template)))
	return w.run(command.PlanOf(assembly, library.Stack).As(command.Deploy), exit)
}

func TestTheLifeOfAFargateService(t *testing.T) {
	testtool.Long(t)
	inRequestWorld(t, func(w *requestWorld) {
		w.Log("The first deploy fails, and so does its rerun until the cause is gone.")
		w.failNext("CreateResource", time.Minute)
		w.wantText(w.deployLibrary("v1", deploy.ExitError).reasons(), breaker)
		w.failNext("UpdateResource", time.Minute)
		w.wantSays(w.deployLibrary("v1", deploy.ExitError).planned(), words.HalfMade, words.ForcesDeployment)
		w.deployLibrary("v1", deploy.ExitDone)
		w.wantServes("search:v1")

		w.Log("A release fails.")
		w.failNext("UpdateResource", time.Minute)
		w.wantText(w.deployLibrary("v2", deploy.ExitError).reasons(), breaker)
		w.wantObjects(taskType, 2)

		w.Log("The next job is cancelled. Its rerun waits for that deployment, and tries once more.")
		w.failNext("UpdateResource", 20*time.Minute)
		w.killAfter = "GetResourceRequestStatus"
		w.deployLibrary("v2", killed)
		w.failNext("UpdateResource", time.Minute)
		rerun := w.deployLibrary("v2", deploy.ExitError)
		w.wantSays(rerun.planned(), words.UpdateFailed, words.AwaitsUpdate, words.MayForceDeployment)
		w.wantSays(rerun.warnings, words.HowToCancel, words.UpdateFailed)
		w.wantObjects(taskType, 2)

		w.Log("A fix in the task's role makes the same release work.")
		fix := []string{`"s3:List*"`, `"s3:List*", "s3:PutObject"`}
		policies := len(w.sent("PutRolePolicy"))
		w.deployLibrary("v2", deploy.ExitDone, fix...)
		if len(w.sent("PutRolePolicy")) == policies {
			w.Error("the fix was not sent")
		}
		w.wantServes("search:v2")

		w.Log("A failed release is reverted.")
		w.failNext("UpdateResource", time.Minute)
		w.deployLibrary("v3", deploy.ExitError, fix...)
		w.deployLibrary("v2", deploy.ExitDone, fix...)
		w.wantServes("search:v2")

		w.Log("Another failed release is rolled back.")
		w.failNext("UpdateResource", time.Minute)
		w.rollBack(w.deployLibrary("v4", deploy.ExitError, fix...).RunID, deploy.ExitDone)
		w.wantServes("search:v2")
		if last := w.deployLibrary("v2", deploy.ExitDone, fix...); last.plan.HasChanges() {
			w.Errorf("the last plan has changes: %s", last.planned())
		}
		w.wantSent("CancelResourceRequest", 0)
	})
}
