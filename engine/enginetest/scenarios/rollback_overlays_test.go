package scenarios

import (
	"fmt"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
)

// twoSettings returns a template in which the parameters Left and Right have these values.
func twoSettings(left, right any) string {
	return fmt.Sprintf(`Resources:
  Left: {Type: AWS::SSM::Parameter, Properties: {Name: left, Type: String, Value: "%v"}}
  Right: {Type: AWS::SSM::Parameter, Properties: {Name: right, Type: String, Value: "%v"}}`, left, right)
}

func (w world) settingValues() map[string]string {
	values := map[string]string{}
	for _, parameter := range w.objects("AWS::SSM::Parameter") {
		values[fmt.Sprint(parameter.Model["Name"])] = fmt.Sprint(parameter.Model["Value"])
	}
	return values
}

func (w world) wantSettings(left, right string) {
	w.Helper()
	if got := w.settingValues(); got["left"] != left || got["right"] != right {
		w.Errorf("the parameters are %v, want %s and %s", got, left, right)
	}
}

func (w rollbackWorld) hotfix(template, id string) string {
	w.Helper()
	return w.apply(w.planOf(rig.Request{Target: w.WriteFile("web.yaml", template), Only: []string{id}}), deploy.ExitDone)
}

// S24
func TestTheLayersOfATargetOutliveNewerTemplates(t *testing.T) {
	testtool.Long(t)
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(twoSettings("first", "first"))
		w.hotfix(twoSettings("fixed", "draft"), "Left")
		for i := range 8 {
			w.hotfix(twoSettings("draft", i), "Right")
		}
		for i := range 7 {
			w.rollBack(w.deploy(twoSettings(fmt.Sprint("bad", i), "bad")))
			w.wantSettings("fixed", "7")
		}
	})
}

// S24
func TestAsOfAPartialDeployRestoresTheStackAsThatLeftIt(t *testing.T) {
	testtool.Long(t)
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(twoSettings("first", "first"))
		fix := w.hotfix(twoSettings("fixed", "draft"), "Left")
		w.deploy(twoSettings("next", "next"))
		saved := w.planOf(rig.Request{AsOf: fix}).Plan
		reopened, err := rig.Reopen(w.Context(), w.App, saved)
		w.Must(err)
		w.apply(reopened, deploy.ExitDone)
		w.wantSettings("fixed", "first")

		w.rollBack(w.deploy(twoSettings("bad", "bad")))
		w.wantSettings("fixed", "first")
	})
}

// S24
func TestAKilledRollbackToAHotfixIsFinished(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	forEachKillPoint(t, func(w world, n int32) (wasKilled bool) {
		w.command(deploy.ExitDone, "deploy --stack web", twoSettings("first", "first"))
		w.command(deploy.ExitDone, "deploy --stack web --only Left", twoSettings("fixed", "draft"))
		w.command(deploy.ExitDone, "deploy --stack web", twoSettings("bad", "bad"))
		bad := w.lastRun().ID
		wasKilled = w.killRollback(bad, n)
		if wasKilled {
			w.command(deploy.ExitDone, "rollback "+bad+" --take-lock "+w.lastRun().ID, "")
		}
		w.wantSettings("fixed", "first")
		return wasKilled
	})
}

// S24: the killed deploy has stored no summary, so only its journal shows whether it has written Right.
func TestAHotfixAfterAKilledDeployIsATarget(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	forEachKillPoint(t, func(w world, n int32) (wasKilled bool) {
		w.command(deploy.ExitDone, "deploy --stack web", twoSettings("first", "first"))
		wasKilled = w.killDeploy(twoSettings("killed", "killed"), n)
		if !wasKilled {
			return false
		}
		w.command(deploy.ExitDone, "deploy --stack web --only Left --take-lock "+w.lastRun().ID, twoSettings("fixed", "draft"))
		before := w.settingValues()
		w.command(deploy.ExitDone, "deploy --stack web", twoSettings("bad", "bad"))
		w.command(deploy.ExitDone, "rollback "+w.lastRun().ID, "")
		// If the kill came before AWS's response, the rollback returns to the last value that is known to have been live.
		if w.settingValues()["right"] == "first" {
			w.wantSettings("fixed", "first")
		} else {
			w.wantSettings("fixed", before["right"])
		}
		return wasKilled
	})
}
