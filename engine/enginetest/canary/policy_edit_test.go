//go:build long

package canary

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	noPolicy         = ""
	rolls            = "AutoScalingRollingUpdate: {MaxBatchSize: 1}"
	rollsWithSignals = "AutoScalingRollingUpdate: {WaitOnResourceSignals: true}"
	swaps            = "AutoScalingReplacingUpdate: {WillReplace: true}"
)

const groupWithPolicy = `Resources:
  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {ImageId: ami-%017d}}}
  Web:
    Type: AWS::AutoScaling::AutoScalingGroup
    UpdatePolicy: {%s}
    Properties:
      MinSize: "2"
      MaxSize: "3"
      AvailabilityZones: [eu-west-1a]
      LaunchTemplate: {LaunchTemplateId: !Ref Launch, Version: !GetAtt Launch.LatestVersionNumber}
`

// withGroup runs a test on a group that has its first image.
func withGroup(t *testing.T, policy string, test func(w world)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := world{World: library.New(t)}
		w.run(w.planImage(1, policy), deploy.ExitDone)
		test(w)
	})
}

func (w world) planImage(n int, policy string) *prepare.Change {
	w.Helper()
	time.Sleep(time.Hour)
	return w.plan(fmt.Sprintf(groupWithPolicy, n, policy))
}

func (w world) onRefresh(kind awssim.FaultKind) {
	w.Cloud.AddFault(awssim.Fault{Operation: "StartInstanceRefresh", Kind: kind})
}

// S79
func TestARollbackRefreshesWhatTheUndoneReleaseHasRolledOut(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		before, after string
		fault         awssim.FaultKind
		refreshes     bool
		starts        int
	}{
		"a new rolling update":     {noPolicy, rolls, "", true, 2},
		"one that has failed":      {noPolicy, rolls, awssim.NeverReady, true, 2},
		"one that could not start": {noPolicy, rolls, awssim.Denied, false, 1},
		"one in place of a swap":   {swaps, rolls, awssim.NeverReady, true, 2},
		"a new swap":               {noPolicy, swaps, "", true, 1},
	} {
		t.Run(name, func(t *testing.T) {
			withGroup(t, c.before, func(w world) {
				exit := deploy.ExitDone
				if c.fault != "" {
					w.onRefresh(c.fault)
					exit = deploy.ExitError
				}
				release := w.run(w.planImage(2, c.after), exit)
				back := w.planRollback(release)
				if it := back.Plan.Item("Web", 0); it.Then.Has(words.ThenRefreshes) != c.refreshes {
					w.Errorf("the plan says %s: %s", it.Action, it.Then)
				}
				w.run(back, deploy.ExitDone)
				w.wantSent("StartInstanceRefresh", c.starts)
				if w.planImage(1, c.before).Plan.HasChanges() {
					w.Error("the earlier template has changes")
				}
			})
		})
	}
}

func TestARollbackIgnoresTheRolloutOfAnOlderRelease(t *testing.T) {
	withGroup(t, rolls, func(w world) {
		w.run(w.planImage(2, rolls), deploy.ExitDone)
		w.run(w.planImage(3, noPolicy), deploy.ExitDone)
		release := w.run(w.planImage(4, noPolicy), deploy.ExitDone)
		w.run(w.planRollback(release), deploy.ExitDone)
		w.wantSent("StartInstanceRefresh", 1)
	})
}

// S79
func TestAnotherKindOfPolicyKeepsAnOwedRefresh(t *testing.T) {
	withGroup(t, rollsWithSignals, func(w world) {
		w.onRefresh(awssim.NeverReady)
		w.run(w.planImage(2, rollsWithSignals), deploy.ExitError)
		again := w.planImage(2, swaps)
		if it := again.Plan.Item("Web", 0); !it.Then.Has(words.ThenRefreshes) || !it.Asks(plan.ApprovalUnguarded) {
			w.Errorf("the plan says %q, and needs %v", it.Then, it.Needs)
		}
		w.run(again, deploy.ExitDone)
		w.wantSent("StartInstanceRefresh", 2)
	})
}

// S79
func TestAnotherKindOfPolicyKeepsTheOldGroupUntilTheNewOneIsHealthy(t *testing.T) {
	withGroup(t, swaps, func(w world) {
		w.Cloud.AddFault(awssim.Fault{Operation: "DescribeAutoScalingGroups", Kind: awssim.NeverReady, Times: -1})
		for _, policy := range []string{swaps, rolls, rolls} {
			w.run(w.planImage(2, policy), deploy.ExitError)
		}
		w.wantSent("DeleteResource", 0)

		dropped := w.planImage(2, noPolicy)
		if !dropped.Plan.Any(func(it *plan.Item) bool { return it.Then.Has(words.DropsWork) }) {
			w.Error("the plan does not say that it gives up the wait")
		}
		w.run(dropped, deploy.ExitDone)
		w.wantSent("DeleteResource", 1)
	})
}

// S24
func TestARollbackOfASwapSwapsAgain(t *testing.T) {
	withGroup(t, swaps, func(w world) {
		release := w.run(w.planImage(2, swaps), deploy.ExitDone)
		back := w.planRollback(release)
		if it := back.Plan.Item("Web", 0); !it.MayCreateAgain() || !it.MayUse(plan.ApprovalReplace) {
			w.Errorf("the plan says %s: %s", it.Action, it.Detail)
		}
		w.run(back, deploy.ExitDone)
		w.wantSent("DeleteResource", 2)
		if changed := w.planImage(1, swaps).Plan.Item("Web", 0); changed.Action != action.Noop {
			w.Errorf("the earlier template plans %s: %s", changed.Action, changed.Detail)
		}
	})
}
