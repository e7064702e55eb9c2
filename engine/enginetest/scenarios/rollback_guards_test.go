package scenarios

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const oldTopic = "\n  Old: {Type: AWS::SNS::Topic}"

func titled(title string) string {
	return "Resources:\n  News: {Type: AWS::SNS::Topic, Properties: {DisplayName: " + title + "}}"
}

// guard gives the stack web its keys in reclaim.yaml.
func (w rollbackWorld) guard(keys string) { w.WriteFile("reclaim.yaml", "stacks: {web: {"+keys+"}}") }

// watched deploys a first release, and returns the plan of a second one that updates a topic and deletes another.
func (w rollbackWorld) watched() *prepare.Change {
	w.Must(w.Cloud.Do(awssim.Action{Op: "PutMetricAlarm", Params: map[string]any{"AlarmName": "errors"}}))
	w.deploy(titled("a") + oldTopic)
	w.guard("alarms: [errors], alarm-time: 10m")
	return w.plan(titled("b"))
}

func (w rollbackWorld) fireAfter(d time.Duration) {
	time.AfterFunc(d, func() {
		w.Must(w.Cloud.Do(awssim.Action{Op: "SetAlarmState", Params: map[string]any{"AlarmName": "errors", "StateValue": "ALARM", "StateReason": "x"}}))
	})
}

func (w rollbackWorld) timesOf(operation string) []time.Time {
	requests := lists.Filter(w.Cloud.Log(), func(r awssim.Request) bool { return r.Operation == operation })
	return lists.Map(requests, func(r awssim.Request) time.Time { return r.At })
}

func TestAlarmsAreWatchedBeforeAndAfterTheDeletes(t *testing.T) { // S80
	inRollbackWorld(t, func(w rollbackWorld) {
		change := w.watched()
		w.Cloud.AddFault(awssim.Fault{Operation: "DescribeAlarms", Kind: awssim.Throttled, Skip: 3})
		w.apply(change, deploy.ExitDone)
		reads, update, removal := w.timesOf("DescribeAlarms"), w.timesOf("SetTopicAttributes")[0], w.timesOf("DeleteTopic")[0]
		last := reads[len(reads)-1]
		watchedTwice := removal.Sub(update) >= 10*time.Minute && last.Sub(removal) >= 10*time.Minute
		if reads[0].After(update) || !watchedTwice || len(reads) < 80 {
			w.Errorf("%d reads from %v to %v, the update at %v, the delete at %v", len(reads), reads[0], last, update, removal)
		}
	})
}

func TestAnAlarmDuringASlowChangeKeepsTheNextFromStarting(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		w.watched()
		change := w.plan(titled("b") + oldTopic + "\n  Later: {Type: AWS::SQS::Queue, DependsOn: News}")
		w.Cloud.AddFault(awssim.Fault{Operation: "SetTopicAttributes", Kind: awssim.AnsweredLate, Delay: 20 * time.Second})
		w.fireAfter(10 * time.Second)
		result := w.Apply(change, rig.Approved(change), deploy.ExitError)
		if result.Cause.ID != event.WatchID || len(w.timesOf("CreateQueue")) > 0 {
			w.Errorf("%+v", result.Items)
		}
	})
}

func TestALateAlarmHoldsTheReleaseUntilItsRollback(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		change := w.watched()
		w.fireAfter(9 * time.Minute)
		bad := w.apply(change, deploy.ExitError)
		if holds := w.plan(titled("b")).Plan.Holds; len(holds) != 1 || !holds[0].IsLive || len(w.timesOf("DeleteTopic")) > 0 {
			w.Fatalf("holds: %+v", holds)
		}
		w.rollBack(bad)
		if back := w.plan(titled("a") + oldTopic).Plan; !back.Unchanged() || back.Watch.Owed != "" {
			w.Errorf("%+v, owed: %q", back.Counts(), back.Watch.Owed)
		}
	})
}

func TestAlarmsThatStayUnreadableFailTheDeploy(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		change := w.watched()
		w.Cloud.AddFault(awssim.Fault{Operation: "DescribeAlarms", Kind: awssim.Refused, Skip: 2, Times: -1})
		result := w.Apply(change, rig.Approved(change), deploy.ExitError)
		if result.Cause.ID != event.WatchID || len(w.timesOf("DeleteTopic")) > 0 {
			w.Errorf("%+v", result.Items)
		}
	})
}

func TestAWatchThatIsCutShortIsOwed(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		change := w.watched()
		ctx, cancel := context.WithTimeout(w.Context(), 5*time.Minute)
		defer cancel()
		result, err := rig.Apply(ctx, w.App, change, rig.Approved(change), prepare.Control{})
		w.Must(err)
		again := w.plan(titled("b") + oldTopic)
		if result.Exit != deploy.ExitInterrupted || !again.Plan.Unchanged() || again.Plan.Watch.Owed != result.RunID {
			w.Fatalf("exit %d, then %+v, owed: %q", result.Exit, again.Plan.Counts(), again.Plan.Watch.Owed)
		}
		w.fireAfter(9 * time.Minute)
		w.apply(again, deploy.ExitError)
	})
}

func TestAnUpdateThatTurnsIntoAReplacementMeetsItsGuard(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		secret := func(n int) string {
			return fmt.Sprintf("Resources:\n  Key: {Type: AWS::SecretsManager::Secret, Properties: {Description: d%d}}", n)
		}
		w.guard("never: {replace: [Key]}")
		w.deploy(secret(1))
		change := w.plan(secret(2))
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HandlerFails, Code: "NotUpdatable"})
		consent := rig.Approved(change)
		consent.Approvals[0].Approvals = append(consent.Approvals[0].Approvals, "replace", "delete-first", "data-loss", "unguarded")
		result := w.Apply(change, consent, deploy.ExitBlocked)
		forbidden := func(it deploy.ItemResult) bool {
			return it.Result == event.Blocked && testtool.Says(it.Reason, words.Forbidden.With("never.replace", "Key"))
		}
		if !slices.ContainsFunc(result.Items, forbidden) || len(w.timesOf("CreateResource")) != 1 {
			w.Errorf("%+v", result.Items)
		}
	})
}

func TestAPlanInHandDoesNotPassAGuardThatAnotherRunHasStored(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		w.deploy(titled("a"))
		early := w.plan(titled("b"))
		w.guard("never: {update: [News]}")
		w.deploy(titled("a"))
		_, err := rig.Apply(w.Context(), w.App, early, rig.Approved(early), prepare.Control{})
		if !words.IsRefusal(err) || len(w.timesOf("SetTopicAttributes")) > 0 {
			w.Errorf("it ran: %v", err)
		}
	})
}

func TestRepairsObeyNeverUntilTheFileLiftsIt(t *testing.T) { // S80
	inRollbackWorld(t, func(w rollbackWorld) {
		w.guard("never: {delete: [News]}")
		w.deploy(titled("a"))
		stack := w.plan(titled("a")).Plan.Stack
		deleteOlder := record.Decision{Stack: stack, ID: "News", Gen: 1, Verdict: verdict.OtherAttempt, Choice: action.Delete}
		for keys, isRefused := range map[string]bool{"never: {delete: [News]}": true, "protect: false": true, "never: {delete: []}": false} {
			w.guard(keys)
			_, forgetErr := w.App.Repair.PrepareForget(w.Context(), repair.ForgetRequest{Stack: stack, ID: "News"})
			_, recoverErr := w.App.Repair.Recover(w.Context(), deploy.RecoverRequest{Stack: stack, Decide: []record.Decision{deleteOlder}}, prepare.Control{})
			if words.IsRefusal(forgetErr) != isRefused || words.IsRefusal(recoverErr) != isRefused {
				w.Errorf("with %s, forget says %v, and recover says %v", keys, forgetErr, recoverErr)
			}
		}
	})
}
