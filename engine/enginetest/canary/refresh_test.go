package canary

import (
	"fmt"
	"testing"
	"testing/synctest"

	"reclaim/engine/app"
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

// After a write back to the value before the last one, a read looks late. The row of that wait must not hide what follows it (S78).
func TestAWaitShowsTheRefreshThatFollowsIt(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := world{World: library.New(t)}
		in := func(placement string) *app.Change { return w.plan(fmt.Sprintf(groupWithSignals, placement)) }
		w.run(in("a"), deploy.ExitDone)
		w.run(in("b"), deploy.ExitDone)
		w.Cloud.AddFault(awssim.Fault{Operation: "StartInstanceRefresh", Kind: awssim.NeverReady})
		failed := w.run(in("a"), deploy.ExitError)

		again := in("a")
		for _, p := range []*plan.Plan{w.planRollback(failed).Plan, again.Plan} {
			it := p.Item("Web", 0)
			if it.Action != action.Wait || !it.Then.Has(words.ThenRefreshes) || !it.Unguarded.Has(words.NoSignals) {
				t.Errorf("the plan of a %s says %s: %s %s", p.Verb, it.Action, it.Then, it.Unguarded)
			}
			if asks := it.Asks(plan.GrantUnguarded); asks != (p.Verb == plan.VerbDeploy) {
				t.Errorf("the plan of a %s asks for consent: %t", p.Verb, asks)
			}
		}
		w.run(again, deploy.ExitDone)
		w.wantSent("StartInstanceRefresh", 3)
	})
}
