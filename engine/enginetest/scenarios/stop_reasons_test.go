package scenarios

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func inStopWorld(t *testing.T, test func(*stopWorld)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) { test(newStopWorld(t)) })
}

var undoOnFailure = command.Run{OnFailure: "rollback"}

// stopBeforeNewCode stops a release when the function has its new handler name, and AWS throttles its new code.
func (w *stopWorld) stopBeforeNewCode(stop func(*stopWorld), others string) runner.Result {
	w.Helper()
	w.deploy(sampleResources("Function", 1))
	w.throttle("UpdateFunctionCode")
	return w.runAndStop(w.plan(sampleResources("Function", 2)+others, 2), "Function", stop, nil)
}

func (w *stopWorld) wantNewFunction(result runner.Result, why string) {
	w.Helper()
	w.want("why the run stopped", w.why, why)
	w.wantResult(result, "Function", event.Done)
	function := w.Cloud.State().Functions[0]
	w.want("the handler", function.Handler, "index.r2")
	w.wantText(strings.Join(w.executed(), " "), "UpdateFunctionCode")
}

func (w *stopWorld) wantNoRetryOf(operation string) {
	w.Helper()
	for _, request := range w.sent(operation) {
		if request.At.After(w.stoppedAt) {
			w.Errorf("%s was sent %s after the stop", operation, request.At.Sub(w.stoppedAt))
		}
	}
}

func TestAnotherFailureLetsAFunctionGetItsNewCode(t *testing.T) {
	inStopWorld(t, func(w *stopWorld) { w.wantNewFunction(w.stopBeforeNewCode(stopByFailure, ""), "a resource failed") })
}

func TestAnAlarmLetsAFunctionGetItsNewCode(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		w.outside("PutMetricAlarm", members{"AlarmName": "errors"})
		w.WriteFile("reclaim.yaml", "stacks: {shop: {alarms: [errors]}}")
		fire := func(w *stopWorld) {
			params := members{"AlarmName": "errors", "StateValue": "ALARM", "StateReason": "a test"}
			w.Must(w.Cloud.Do(awssim.Action{Op: "SetAlarmState", Params: params}))
		}
		w.stopBeforeNewCode(fire, "") // The verdict ends the wait for the new code, but not the calls that send it.
		w.want("why the run stopped", w.why, "the release is bad")
		w.wantText(strings.Join(w.executed(), " "), "UpdateFunctionCode")
	})
}

func TestABlockedChangeLetsAFunctionGetItsNewCode(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		const logs = "  Logs: {Type: AWS::Logs::LogGroup, DependsOn: Bystander, Properties: {LogGroupName: audit}}\n"
		w.flags = command.Run{OnFailure: "rollback", UndoUpdates: new(false)}
		takeName := func(w *stopWorld) {
			w.Must(w.Cloud.Do(awssim.Action{Op: "CreateLogGroup", Params: members{"logGroupName": "audit"}}))
		}
		w.wantNewFunction(w.stopBeforeNewCode(takeName, logs), "a resource is blocked")
	})
}

func TestATimeoutLetsAFunctionGetItsNewCode(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		const cluster = "  Cluster: {Type: AWS::ECS::Cluster, DependsOn: Bystander}\n"
		w.App.Timeouts = map[string]time.Duration{"AWS::ECS::Cluster": 10 * time.Second}
		w.deploy(sampleResources("Function", 1) + cluster)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.Slow, Delay: time.Hour})
		w.throttle("UpdateFunctionCode")
		tagged := strings.Replace(cluster, "}", ", Properties: {Tags: [{Key: team, Value: shop}]}}", 1)
		result := w.runAndStop(w.plan(sampleResources("Function", 2)+tagged, 2), "Function", func(*stopWorld) {}, nil)
		w.wantResult(result, "Cluster", event.Failed)
		w.wantNewFunction(result, "a resource failed")
	})
}

func TestAFunctionGetsItsNewCodeBeforeARollbackOfUpdates(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		w.flags = undoOnFailure
		result := w.stopBeforeNewCode(stopByFailure, "")
		w.wantResult(result, "Function", event.Done)
		w.wantLive(sampleResources("Function", 1))
	})
}

func TestAnInterruptFinishesAFunctionBecauseNoRollbackFollows(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		w.flags = undoOnFailure
		w.wantNewFunction(w.stopBeforeNewCode(stopByInterrupt, ""), "interrupted")
	})
}

func TestASecondInterruptEndsTheRetries(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		w.stopBeforeNewCode(func(w *stopWorld) { w.cancel() }, "")
		w.wantNoRetryOf("UpdateFunctionCode")
	})
}

func TestExpiredCredentialsEndTheRetries(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		expire := func(w *stopWorld) {
			w.Cloud.ClearFaults()
			w.Cloud.AddFault(awssim.Fault{Operation: "*", Kind: awssim.Expired, Times: -1})
		}
		w.wantText(w.wantResult(w.stopBeforeNewCode(expire, ""), "Function", event.Failed), "expired")
	})
}

// flakyStore fails a single write, so that only the run's own check can prevent further calls.
type flakyStore struct {
	workspace.Store
	next *atomic.Pointer[error]
}

func (s flakyStore) Write(ctx context.Context, fence record.Fence, write func(record.Tx) error) error {
	if err := s.next.Swap(nil); err != nil {
		return *err
	}
	return s.Store.Write(ctx, fence, write)
}

func TestALostStoreOrLockEndsTheRetries(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for exit, failure := range map[int]error{deploy.ExitStore: errors.New("disk full"), deploy.ExitLocked: record.ErrStale} {
		t.Run(failure.Error(), func(t *testing.T) {
			inStopWorld(t, func(w *stopWorld) {
				var next atomic.Pointer[error]
				open := w.App.Env.OpenStore
				w.App.Env.OpenStore = func(location string, o workspace.StoreOptions) (workspace.Store, error) {
					store, err := open(location, o)
					if err != nil {
						return nil, err
					}
					return flakyStore{store, &next}, nil
				}
				result := w.stopBeforeNewCode(func(*stopWorld) { next.Store(&failure) }, "")
				w.want("exit", result.Exit, fmt.Sprint(exit))
				w.wantNoRetryOf("UpdateFunctionCode")
			})
		})
	}
}

func TestAStopFinishesACreateThatWasFoundAfterALostResponse(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		w.deploy("")
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.ExecutedUnanswered})
		w.throttle("PutRolePolicy")
		result := w.runAndStop(w.plan(sampleResources("Role", 1), 2), "Role", stopByFailure, nil)
		w.wantResult(result, "Role", event.Done)
		w.wantLive(sampleResources("Role", 1))
	})
}

func TestAStopStillReportsARejectedFirstCallAsAFailure(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		w.deploy("")
		// A run that does not stop would retry this refusal (S14).
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateFunction", Kind: awssim.Refused,
			Code: "InvalidParameterValueException", Status: 400, Times: -1})
		result := w.runAndStop(w.plan(sampleResources("Function", 1), 2), "Function", stopByFailure, nil)
		w.wantResult(result, "Function", event.Failed)
		w.wantNoRetryOf("CreateFunction")
	})
}

// S40
func TestAnotherFailureEndsTheRetriesOfAFailedHandlerUnlessItIsThrottled(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const key = "  Key: {Type: AWS::KMS::Key, Properties: {Description: %s}}\n"
	for code, want := range map[string]struct {
		result      event.Result
		description string
	}{
		"InvalidRequest": {event.Failed, "before"},
		"Throttling":     {event.Done, "after"},
	} {
		t.Run(code, func(t *testing.T) {
			inStopWorld(t, func(w *stopWorld) {
				w.deploy(fmt.Sprintf(key, "before"))
				w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HandlerFails, Code: code,
					Message: "The principal is not valid", Times: -1})
				result := w.runAndStop(w.plan(fmt.Sprintf(key, "after"), 2), "Key", stopByFailure, nil)
				w.wantResult(result, "Key", want.result)
				w.wantIn(w.objects("AWS::KMS::Key"), want.description)
			})
		})
	}
}

func TestAStopSkipsACustomResourceWhoseHandlerIsThrottled(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		const seed = "  Seed: {Type: Custom::Seed, Properties: {ServiceToken: !GetAtt Function.Arn, Rows: %d}}\n"
		handler := sampleResources("Function", 1)
		w.deploy(handler + fmt.Sprintf(seed, 1))
		w.throttle("Invoke")
		change := w.plan(handler+fmt.Sprintf(seed, 2), 2)
		w.wantResult(w.runAndStop(change, "Seed", stopByFailure, nil), "Seed", event.Skipped)
		w.wantOnlyNotChanged(change, "Seed")
	})
}

// namedFirewall takes a description. A new description deletes both rules and then the group, before all three are
// created again.
const namedFirewall = `  Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
  Firewall: {Type: AWS::EC2::SecurityGroup, Properties: {GroupName: shop, GroupDescription: %s, VpcId: !Ref Vpc}}
  Egress:
    Type: AWS::EC2::SecurityGroupEgress
    Properties: {` + httpsRule + `GroupId: !Ref Firewall, CidrIp: 10.1.0.0/16}
  Ingress:
    Type: AWS::EC2::SecurityGroupIngress
    DependsOn: Egress
    Properties: {` + httpsRule + `GroupId: !Ref Firewall, CidrIp: 10.2.0.0/16}
`

func TestAStopFinishesAReplacementThatHasDeletedAnything(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	calls := []struct{ id, operation, live string }{
		{"Ingress", "RevokeSecurityGroupIngress", "before"},
		{"Egress", "RevokeSecurityGroupEgress", "after"},
		{"Firewall", "DeleteSecurityGroup", "after"},
		{"Firewall", "CreateSecurityGroup", "after"},
		{"Egress", "AuthorizeSecurityGroupEgress", "after"},
		{"Ingress", "AuthorizeSecurityGroupIngress", "after"},
	}
	stops := map[string]struct {
		stop  func(*stopWorld)
		flags command.Run
		live  string // if set, the group that is live whichever call was refused
	}{
		"interrupt": {stop: stopByInterrupt},
		"failure":   {stop: stopByFailure},
		"rollback":  {stopByFailure, undoOnFailure, "before"},
	}
	for _, call := range calls {
		for name, c := range stops {
			t.Run(name+" at "+call.operation, func(t *testing.T) {
				inStopWorld(t, func(w *stopWorld) {
					w.deploy(fmt.Sprintf(namedFirewall, "before"))
					w.flags = c.flags
					w.throttle(call.operation)
					w.runAndStop(w.plan(fmt.Sprintf(namedFirewall, "after"), 2), call.id, c.stop, nil)
					w.wantIn(w.objects("AWS::EC2::SecurityGroup"), cmp.Or(c.live, call.live))
					w.wantIn(w.objects("AWS::EC2::SecurityGroupEgress"), "10.1.0.0/16")
					w.wantIn(w.objects("AWS::EC2::SecurityGroupIngress"), "10.2.0.0/16")
				})
			})
		}
	}
}

func TestAStopEndsTheWaitForAWSToReleaseAResource(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		w.deploy(fmt.Sprintf(namedFirewall, "before"))
		w.Cloud.AddFault(awssim.Fault{Operation: "DeleteSecurityGroup", Kind: awssim.Refused, Code: "DependencyViolation",
			Status: 400, Times: -1})
		result := w.runAndStop(w.plan(fmt.Sprintf(namedFirewall, "after"), 2), "Firewall", stopByInterrupt, nil)
		w.want("executed changes", w.executed(), "[RevokeSecurityGroupIngress RevokeSecurityGroupEgress]")
		w.wantResult(result, "Firewall", event.Failed)
		w.wantNoRetryOf("DeleteSecurityGroup")
	})
}

func TestAStopDoesNotRetryTheStartOfARollout(t *testing.T) {
	testtool.Long(t)
	inStopWorld(t, func(w *stopWorld) {
		const fleet = `  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {ImageId: ami-1111111%[1]d}}}
  Fleet:
    Type: AWS::AutoScaling::AutoScalingGroup
    UpdatePolicy: {AutoScalingRollingUpdate: {MaxBatchSize: 1}}
    Properties:
      LaunchTemplate: {LaunchTemplateId: !Ref Launch, Version: !GetAtt Launch.LatestVersionNumber}
      AvailabilityZones: [eu-west-1a]
      MinSize: "1"
      MaxSize: "%[1]d"
`
		w.deploy(fmt.Sprintf(fleet, 2))
		w.throttle("StartInstanceRefresh")
		result := w.runAndStop(w.plan(fmt.Sprintf(fleet, 3), 2), "Fleet", stopByFailure, nil)
		w.wantSays(w.wantResult(result, "Fleet", event.Failed), words.WorkNotStarted)
		w.wantNoRetryOf("StartInstanceRefresh")
	})
}
