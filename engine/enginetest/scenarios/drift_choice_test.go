package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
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
			{setting: noSetting, action: "noop"},
			{setting: undo, action: "update"},
			{setting: noSetting, undoFlag: "Jobs", action: "update"},
			{setting: keep, action: "noop"},
			{setting: keep + "\nstacks: {shop: {template: shop.yaml, drift: undo}}", action: "update"},
			{setting: undo + "\nstacks: {shop: {drift: keep}}", action: "noop"},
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
	inDriftWorld(t, undo, jobsQueue, func(w *driftWorld) {
		w.edit("DelaySeconds: 1", "DelaySeconds: 2")
		harmless := w.plan()
		w.patch(queueType, "/VisibilityTimeout", 120)
		undoes := w.plan()
		for _, c := range []struct {
			planned command.DriftMode // "" is what version 0.6 saved without a setting
			now     string
			isStale bool
		}{
			{command.DriftUndo, undo, false},
			{command.DriftUndo, noSetting, false},
			{command.DriftUndo, keep, true},
			{"", undo, false},
			{"", noSetting, true},
			{"", keep, true},
		} {
			w.WriteFile("reclaim.yaml", c.now)
			harmless.Plan.Drift.Setting = c.planned
			undoes.Plan.Drift.Setting = c.planned
			_, err := w.reopen(harmless)
			w.Must(err)
			_, err = w.reopen(undoes)
			w.want(fmt.Sprint(c, err), err != nil, fmt.Sprint(c.isStale))
			w.want(fmt.Sprint(c, err), testtool.Says(fmt.Sprint(err), words.DriftNowKept.With("Jobs")), fmt.Sprint(c.isStale))
		}

		w.WriteFile("reclaim.yaml", noSetting)
		w.run(w.planWith(undoing("Jobs")), deploy.ExitDone)
		w.wantLive(queueType, "VisibilityTimeout", "30")
	})
}
