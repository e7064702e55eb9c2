package app

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

const canaryWithHook = function + `  V1: {Type: AWS::Lambda::Version, DeletionPolicy: Retain, Properties: {FunctionName: !Ref Fn}}
  Hook:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.handler, Code: {ZipFile: hook}, Description: !Ref V1}
  App: {Type: AWS::CodeDeploy::Application, Properties: {ComputePlatform: Lambda}}
  Group: {Type: AWS::CodeDeploy::DeploymentGroup, Properties: {ApplicationName: !Ref App, ServiceRoleArn: !GetAtt Role.Arn}}
  Live:
    Type: AWS::Lambda::Alias
    UpdatePolicy: {CodeDeployLambdaAliasUpdate: {ApplicationName: !Ref App, DeploymentGroupName: !Ref Group, BeforeAllowTrafficHook: !Ref Hook}}
    Properties: {Name: live, FunctionName: !Ref Fn, FunctionVersion: !GetAtt V1.Version}
`

func TestAnEarlierPlanMustOrderWhatAPolicyNames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.apply(deploy.ExitDone, w.plan(canaryWithHook))
		edited := strings.NewReplacer("V1", "V2", "ZipFile: pass", "ZipFile: edited").Replace(canaryWithHook)
		reopenEarlier := func(template string) error {
			p := w.plan(template).Plan.Filter(func(*plan.Item) bool { return true })
			p.Schema = 3 // the last format without rollouts
			p.Item("Live", 0).After = nil
			_, err := w.Planner.Bind(w.ctx, &prepare.Change{Plan: p})
			return err
		}
		stale, _ := errors.AsType[stackinfo.StalePlanError](reopenEarlier(edited))
		if stale.Why.Code != words.PlanLacksPolicyOrder {
			t.Errorf("a plan whose hook changes: got %v", stale)
		}
		w.check(reopenEarlier(strings.Replace(canaryWithHook, "Name: live,", "Name: live, Description: edited,", 1)))
	})
}
