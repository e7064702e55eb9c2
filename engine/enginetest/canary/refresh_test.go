//go:build long

package canary

import (
	"fmt"
	"testing"
	"testing/synctest"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/model/action"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const groupWithSignals = `Resources:
  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {ImageId: ami-11111111111111111}}}
  Web:
    Type: AWS::AutoScaling::AutoScalingGroup
    UpdatePolicy: {AutoScalingRollingUpdate: {WaitOnResourceSignals: true}}
    Properties:
      {PlacementGroup: %s, MinSize: "1", MaxSize: "2", AvailabilityZones: [eu-west-1a], LaunchTemplate: {LaunchTemplateId: !Ref Launch, Version: "1"}}
`

func (w world) planPlacement(name string) *prepare.Change {
	w.Helper()
	return w.plan(fmt.Sprintf(groupWithSignals, name))
}

// afterFailedRefresh takes a group from the placement "a" to "b" and back. It returns that last run, whose refresh has failed.
func afterFailedRefresh(t *testing.T) (world, runner.Result) {
	t.Helper()
	w := world{World: library.New(t)}
	w.run(w.planPlacement("a"), deploy.ExitDone)
	w.run(w.planPlacement("b"), deploy.ExitDone)
	w.onRefresh(awssim.NeverReady)
	return w, w.run(w.planPlacement("a"), deploy.ExitError)
}

// After a write back to the value before the last one, a read looks late. The row of that wait must not hide what follows it (S78).
func TestAWaitShowsTheRefreshThatFollowsIt(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w, failed := afterFailedRefresh(t)

		again := w.planPlacement("a")
		for _, p := range []*plan.Plan{w.planRollback(failed).Plan, again.Plan} {
			it := p.Item("Web", 0)
			if it.Action != action.Wait || !it.Then.Has(words.ThenRefreshes) || !it.Unguarded.Has(words.NoSignals) {
				t.Errorf("the plan of a %s says %s: %s %s", p.Verb, it.Action, it.Then, it.Unguarded)
			}
			if asks := it.Asks(plan.ApprovalUnguarded); asks != (p.Verb == plan.VerbDeploy) {
				t.Errorf("the plan of a %s asks for consent: %t", p.Verb, asks)
			}
		}
		w.run(again, deploy.ExitDone)
		w.wantSent("StartInstanceRefresh", 3)
	})
}
