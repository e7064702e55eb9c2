package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

func TestSettingsAndFlagsChooseBetweenKeepAndUndo(t *testing.T) {
	inDriftWorld(t, noSetting, jobsQueue, func(w *driftWorld) {
		w.patch(queueType, "/VisibilityTimeout", 120)
		for _, c := range []struct {
			setting, keepFlag, undoFlag string
			action                      string
			refusal                     words.Code
		}{
			{setting: noSetting, action: "update"},
			{setting: keep, action: "noop"},
			{setting: keep + "\nstacks: {shop: {template: shop.yaml, drift: undo}}", action: "update"},
			{setting: "stacks: {shop: {drift: keep}}", action: "noop"},
			{setting: undo, keepFlag: "AWS::SQS::*", action: "noop"},
			{setting: keep, undoFlag: "J*", action: "update"},
			{setting: keep, undoFlag: "Other*", action: "noop"},
			{setting: undo, keepFlag: "Jobs", undoFlag: "*", action: "noop"},
			{setting: "ignore: {Jobs: VisibilityTimeout}", undoFlag: "Jobs", action: "noop"},
			{setting: keep, keepFlag: "Jobs", undoFlag: "Jobs", refusal: words.DriftFlagsOverlap},
			{setting: keep, undoFlag: "Job", refusal: words.DriftFlagUnknown},
		} {
			w.WriteFile("reclaim.yaml", c.setting)
			change, err := w.tryPlan(rig.Request{KeepDrift: strings.Fields(c.keepFlag), UndoDrift: strings.Fields(c.undoFlag)})
			if c.refusal != "" {
				w.want(fmt.Sprint(c, err), testtool.Says(fmt.Sprint(err), c.refusal.With()), "true")
				continue
			}
			w.Must(err)
			w.want(fmt.Sprint(c), change.Plan.Item("Jobs", 0).Action, c.action)
		}
	})
}

func TestASavedPlanThatUndoesDriftIsStaleOnceTheSettingIsKeep(t *testing.T) {
	inDriftWorld(t, noSetting, jobsQueue, func(w *driftWorld) {
		w.edit("DelaySeconds: 1", "DelaySeconds: 2")
		harmless := w.plan()
		w.patch(queueType, "/VisibilityTimeout", 120)
		undoes := w.plan()
		w.WriteFile("reclaim.yaml", keep)
		_, err := w.reopen(harmless)
		w.Must(err)
		_, err = w.reopen(undoes)
		w.want(fmt.Sprint(err), testtool.Says(fmt.Sprint(err), words.DriftNowKept.With("Jobs")), "true")
	})
}

func TestWhatACustomResourceMayHaveWrittenIsKeptWithoutASetting(t *testing.T) {
	testtool.Long(t)
	custom := func(typ, properties string) string {
		return "\n  Setup: {Type: " + typ + ", DependsOn: Jobs, Properties: {ServiceToken: !GetAtt Api.Arn, " + properties + "}}"
	}
	sdkCall := func(action string) string {
		return custom("Custom::AWS", `Create: !Sub '{"service":"SQS","action":"`+action+`","parameters":{"QueueUrl":"${Jobs}"}}'`)
	}
	writer := custom("Custom::Setup", "Queue: !Ref Jobs")
	inDriftWorld(t, noSetting, apiFunction+jobsQueue, func(w *driftWorld) {
		w.patch(queueType, "/VisibilityTimeout", 120)
		w.configure("MemorySize", 512)
		for _, c := range []struct {
			setting, custom, undoFlag string
			kept                      bool
		}{
			{noSetting, writer, "", true},
			{noSetting, sdkCall("setQueueAttributes"), "", true},
			{noSetting, sdkCall("GetQueueAttributes"), "", false},
			{noSetting, custom("Custom::Setup", "Only: order"), "", false},
			{noSetting, custom("Custom::S3BucketNotifications", "Queue: !GetAtt Jobs.Arn"), "", false},
			{undo, writer, "", false},
			{noSetting, writer, "Jobs", false},
		} {
			w.WriteFile("reclaim.yaml", c.setting)
			w.resources = apiFunction + jobsQueue + c.custom
			p := w.planWith(undoing(strings.Fields(c.undoFlag)...)).Plan
			w.want(fmt.Sprint(c), strings.Contains(w.json(p.Item("Jobs", 0).KeptDrift()), "custom resource Setup"), fmt.Sprint(c.kept))
			w.want("the handler's own drift is undone", p.Item("Api", 0).UndoesDrift(), "true")
		}
		w.outside("DeleteQueue", members{"QueueUrl": w.object(queueType).ID})
		w.want("a deleted resource", w.plan().Plan.Item("Jobs", 0).Action, "create")
	})
}
