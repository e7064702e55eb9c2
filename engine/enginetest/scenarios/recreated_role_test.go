package scenarios

import (
	"fmt"
	"testing"
	"testing/synctest"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/testtool"
)

// roleOfLogs takes a log group's class and a role's path. The group keeps its name, so a new class deletes it first,
// and also the role that depends on it.
const roleOfLogs = `Resources:
  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: web, LogGroupClass: %s}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      Path: %s
      Description: !GetAtt Logs.Arn
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: lambda.amazonaws.com}}]
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.12, Handler: index.h, Role: !GetAtt Role.Arn, Code: {ZipFile: pass}, Environment: {Variables: {MODE: live}}}`

func TestAKilledReplacementOfAFunctionsRoleIsFinished(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const approvals = " --resume --allow-data-loss Logs --allow-replace Logs=delete-first --allow-replace Role=delete-first"
	release := fmt.Sprintf(roleOfLogs, "INFREQUENT_ACCESS", "/web/")
	wasKilled := true
	for occasion := int32(1); wasKilled && !t.Failed(); occasion++ {
		synctest.Test(t, func(t *testing.T) {
			w := world{library.New(t)}
			w.command(deploy.ExitDone, deployWeb, fmt.Sprintf(roleOfLogs, "STANDARD", "/"))
			wasKilled = w.killDeploy(release, occasion)
			w.command(deploy.ExitDone, deployWeb+approvals, release)
			w.wantIn(w.Cloud.State().Functions, ":role/web/")
		})
	}
}
