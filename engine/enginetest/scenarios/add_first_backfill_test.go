package scenarios

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// These tests are about an index that DynamoDB fills for longer than a run waits (S98).

// briefWaits ends a run's wait for a table after two minutes.
var briefWaits = []string{"--timeout", plainTableType + "=2m", "--timeout", globalTableType + "=2m"}

func slowBackfill(delay time.Duration) awssim.Fault {
	return awssim.Fault{Operation: "UpdateTable", Kind: awssim.Slow, Delay: delay}
}

// tableWorld deploys an app with one type of table.
type tableWorld struct {
	world
	tableType string
}

func withEachTable(t *testing.T, test func(tableWorld)) {
	testtool.Long(t)
	t.Parallel()
	for name, typ := range map[string]string{"a table": plainTableType, "a global table": globalTableType} {
		t.Run(name, func(t *testing.T) { inWorld(t, func(w world) { test(tableWorld{w, typ}) }) })
	}
}

func (w tableWorld) template(code int, indexes ...string) string {
	return withIndexes(code, indexes...).with(func(a *featureApp) { a.tableType = w.tableType }).template()
}

func (w tableWorld) deploy(template string, wantExit int, flags ...string) (out string) {
	w.Helper()
	_, out = w.deployShop(template, wantExit, append(flags, briefWaits...)...)
	return out
}

func (w tableWorld) rollBack(outOfRelease string, wantExit int) (out string) {
	w.Helper()
	_, out = w.writesOf(wantExit, append([]string{"rollback", startedRun.FindStringSubmatch(outOfRelease)[1]}, briefWaits...)...)
	return out
}

func TestCodeWaitsForItsIndexOverSeveralRuns(t *testing.T) {
	withEachTable(t, func(w tableWorld) {
		w.deploy(w.template(1, "byUser"), deploy.ExitDone)
		w.Cloud.AddFault(slowBackfill(100 * time.Minute))
		renamed := w.template(2, "byDay")
		var out string
		for range 2 { // An hour passes after each command.
			out = w.deploy(renamed, deploy.ExitError, "--on-failure", "rollback", "--undo-updates")
			w.wantSays(out, words.NoWaitPassesIndex, words.RunGoesOnInAWS)
			w.want("indexes", w.liveApp().indexes, "[byDay byUser]")
			w.wantSent(putCode, 0)
		}
		_, out = w.writesOf(deploy.ExitDone, "deploy", "--finish", startedRun.FindStringSubmatch(out)[1])
		w.want("the result has a doubt", testtool.Says(out, words.OutcomeUnknown.With()), "false")
		w.want("indexes", w.liveApp().indexes, "[byDay]")
		w.wantSent(putCode, 1)
		w.wantNothingLeft()
	})
}

func TestAnUrgentFixPassesOnlyAnEarlierBackfill(t *testing.T) {
	withEachTable(t, func(w tableWorld) {
		w.deploy(w.template(1), deploy.ExitDone)
		w.Cloud.AddFault(slowBackfill(24 * time.Hour))
		w.deploy(w.template(2, "byDay"), deploy.ExitError, "--no-wait")
		w.wantSent(putCode, 0)
		w.wantSays(w.deploy(w.template(3, "byDay"), deploy.ExitDone, "--no-wait"), words.StillBackfilling)
		w.wantSent(putCode, 1)
		w.deploy(w.template(4, "byDay"), deploy.ExitError)
		w.wantSent(putCode, 1)
	})
}

func TestARollbackDeletesAFillingIndexAndWaitsForOneThatItRebuilds(t *testing.T) {
	withEachTable(t, func(w tableWorld) {
		w.deploy(w.template(1, "byUser"), deploy.ExitDone)
		w.Cloud.AddFault(slowBackfill(24 * time.Hour))
		added := w.deploy(w.template(2, "byUser", "byDay"), deploy.ExitError)
		w.rollBack(added, deploy.ExitDone)
		w.want("indexes", w.liveApp().indexes, "[byUser]")

		dropped := w.deploy(w.template(3), deploy.ExitDone, "--end-hold", startedRun.FindStringSubmatch(added)[1])
		w.Cloud.AddFault(slowBackfill(time.Hour))
		out := w.rollBack(dropped, deploy.ExitError)
		w.wantSays(out, words.IndexIsFilling)
		w.wantText(out, "NOT live")
		w.wantSent(putCode, 1)
		w.rollBack(dropped, deploy.ExitDone)
		w.wantSent(putCode, 2)
	})
}

func TestAKilledOrSavedReleaseStillWaitsForItsIndex(t *testing.T) {
	withEachTable(t, func(w tableWorld) {
		w.deploy(w.template(1), deploy.ExitDone)
		saved := filepath.Join(w.Dir, "index.plan")
		w.try(0, "plan", w.WriteFile("shop.yaml", w.template(2, "byDay")), "--out", saved)
		w.Cloud.AddFault(slowBackfill(100 * time.Minute))
		exit, _ := w.tryUntil(func() bool { return len(w.liveApp().indexes) > 0 }, append([]string{"deploy", saved}, unattended...)...)
		w.want("exit", exit, "-1")

		w.wantSays(w.deploy(w.template(2, "byDay"), deploy.ExitError, "--resume"), words.IndexIsFilling)
		w.wantSent(putCode, 0)
		w.try(0, "plan", filepath.Join(w.Dir, "shop.yaml"), "--out", saved)
		w.writesOf(deploy.ExitDone, "deploy", saved)
		w.wantSent(putCode, 1)
	})
}

func TestTwoNewIndexesAreFilledInTurn(t *testing.T) {
	withEachTable(t, func(w tableWorld) {
		w.deploy(w.template(1), deploy.ExitDone)
		w.Cloud.AddFault(slowBackfill(time.Hour))
		w.wantSays(w.deploy(w.template(2, "byDay", "byUser"), deploy.ExitError, "--on-failure", "rollback"), words.RunGoesOnInAWS)
		w.want("indexes", w.liveApp().indexes, "[byDay]")
		w.deploy(w.template(2, "byDay", "byUser"), deploy.ExitDone)
		w.want("indexes", w.liveApp().indexes, "[byDay byUser]")
	})
}

func TestCodeThatOnlySpellsItsTableWaitsForTheIndex(t *testing.T) {
	withEachTable(t, func(w tableWorld) {
		spelled := strings.NewReplacer("[Policy, Table]", "Policy", "BillingMode:", "TableName: orders, BillingMode:", "Variables: {", "Variables: {TABLE: orders").Replace
		w.deploy(spelled(w.template(1)), deploy.ExitDone)
		w.Cloud.AddFault(slowBackfill(time.Hour))
		w.deploy(spelled(w.template(2, "byDay")), deploy.ExitError, "--only", "Api")
		w.want("indexes", w.liveApp().indexes, "[byDay]")
		w.wantSent(putCode, 0)
	})
}

func TestAGlobalTablesHandlerMayWaitForTheIndexItself(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(plain world) {
		w := tableWorld{plain, globalTableType}
		w.deploy(w.template(1, "byUser"), deploy.ExitDone)
		w.deploy(w.template(2, "byUser"), deploy.ExitDone)
		w.wantSent("DescribeTable", 0)

		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.Slow, Delay: 100 * time.Minute})
		w.Cloud.AddFault(slowBackfill(100 * time.Minute))
		w.wantSays(w.deploy(w.template(3, "byUser", "byDay"), deploy.ExitError, "--on-failure", "rollback"), words.RunGoesOnInAWS)
		w.wantSent(putCode, 1)
		w.wantSays(w.deploy(w.template(4, "byUser", "byDay"), deploy.ExitDone, "--no-wait"), words.StillBackfilling)
		w.wantSent(putCode, 2)
		w.deploy(w.template(4, "byUser", "byDay"), deploy.ExitDone)
		w.wantSent("UpdateResource", 1)
		w.wantNothingLeft()
	})
}

func TestTheRenameOfAnIndexAloneIsRolledBack(t *testing.T) {
	withEachTable(t, func(w tableWorld) {
		w.deploy(w.template(1, "byUser"), deploy.ExitDone)
		w.rollBack(w.deploy(w.template(1, "byDay"), deploy.ExitDone), deploy.ExitDone)
		w.want("indexes", w.liveApp().indexes, "[byUser]")
	})
}

func TestALostAnswerToANewIndexIsReadAgain(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		w.deployShop(withIndexes(1).template(), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateTable", Kind: awssim.ExecutedUnanswered})
		w.deployShop(withIndexes(2, "byDay").template(), deploy.ExitDone)
		w.want("indexes", w.liveApp().indexes, "[byDay]")
		w.wantNothingLeft()
	})
}

func TestAnIndexGoesAfterTheAlarmWatch(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w world) {
		project := w.WriteFile("reclaim.yaml", "stacks: {shop: {template: shop.yaml, alarms: [Errors], alarm-time: 10m}}")
		for _, app := range []featureApp{withIndexes(1, "byUser"), withIndexes(2)} {
			app.extra = errorAlarm
			w.WriteFile("shop.yaml", app.template())
			w.writesOf(deploy.ExitDone, "deploy", project)
		}
		w.want("the index outlasts the watch", w.sent("UpdateTable")[0].At.Sub(w.sent(putCode)[0].At) >= 10*time.Minute, "true")
	})
}
