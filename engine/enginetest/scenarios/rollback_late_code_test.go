package scenarios

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
)

const publishedCode = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  Fn:
    Type: AWS::Lambda::Function
    Properties: {Runtime: python3.13, Handler: index.main, Role: !GetAtt Role.Arn, Code: {ZipFile: "release = %[1]d"}}
  Version%[1]d: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Fn}}
  Live:
    Type: AWS::Lambda::Alias
    Properties: {FunctionName: !Ref Fn, Name: live, FunctionVersion: !GetAtt Version%[1]d.Version}`

// S84, S85: shortly after a release, the code that a rollback has restored looks like a late read from before that release.
func TestAResumedRollbackWaitsForALateReadOfCode(t *testing.T) {
	inRollbackWorld(t, func(w rollbackWorld) {
		served := func() any { return w.Cloud.State().ServedBy(w.objects("AWS::Lambda::Alias")[0]).Frozen["codeSha256"] }
		w.deploy(fmt.Sprintf(publishedCode, 1))
		good := served()
		change := w.plan(fmt.Sprintf(publishedCode, 2))
		bad, err := rig.Apply(w.Context(), w.App, change, rig.Approved(change), prepare.Control{})
		w.Must(err)

		back := w.planRollback(bad.RunID)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateFunctionCode", Kind: awssim.AnsweredLate, Delay: time.Minute})
		sent := len(w.Cloud.LogAfter(0))
		ctx, cancel := context.WithTimeout(w.Context(), 3*time.Second)
		defer cancel()
		stopped, err := rig.Apply(ctx, w.App, back, rig.Approved(back), prepare.Control{})
		w.Must(err)
		if stopped.Exit == deploy.ExitDone || !slices.Contains(w.sentSince(sent), "UpdateFunctionCode") {
			w.Fatalf("the rollback did not stop after sending the code: %s", stopped.Summary)
		}

		w.rollBack(bad.RunID)
		if served() != good {
			w.Errorf("the alias serves the code %v, want %v", served(), good)
		}
	})
}
