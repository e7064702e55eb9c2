//go:build long

package values

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const (
	machineType = "AWS::StepFunctions::StateMachine"
	launchType  = "AWS::EC2::LaunchTemplate"
)

const workerRole = `
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: [lambda.amazonaws.com, states.amazonaws.com]}, Action: sts:AssumeRole}]`

// withCode returns a function with an archive in S3, and more properties.
func withCode(key, more string) string {
	return workerRole + fmt.Sprintf(`
  Fn:
    Type: AWS::Lambda::Function
    Properties: {FunctionName: api, Runtime: nodejs22.x, Handler: index.handler, Role: !GetAtt Role.Arn, Code: {S3Bucket: code, S3Key: %s}, %s}`, key, more)
}

func withDefinition(properties string) string {
	return workerRole + `
  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties: {RoleArn: !GetAtt Role.Arn, ` + properties + `}`
}

func definition(comment string) string {
	return `{"Comment": "` + comment + `", "StartAt": "S", "States": {"S": {"Type": "Succeed"}}}`
}

func (s *stack) hotfix(key string) {
	s.must(s.cloud.Do(awssim.Action{Op: "UpdateFunctionCode", Params: map[string]any{"FunctionName": "api", "S3Bucket": "code", "S3Key": key}}))
	time.Sleep(time.Hour)
}

func (s *stack) code() string { return s.cloud.State().Functions[0].CodeSha256 }

func (s *stack) wantCode(want string) {
	s.Helper()
	if got := s.code(); got != want {
		s.Errorf("the function runs %s, want %s", got, want)
	}
}

func (s *stack) wantDefinition(comment string) {
	s.Helper()
	if got := fmt.Sprint(s.object(machineType).Model["DefinitionString"]); !strings.Contains(got, `"`+comment+`"`) {
		s.Errorf("the machine has %s, want %s", got, comment)
	}
}

func (s *stack) wantFailure(resources string, fault awssim.Fault) runner.Result {
	s.Helper()
	s.cloud.AddFault(fault)
	result := s.run(s.plan(resources))
	s.cloud.ClearFaults()
	if result.Exit != deploy.ExitError {
		s.Fatalf("exit %d: %s", result.Exit, result.Summary)
	}
	return result
}

func (s *stack) rollBack(run runner.Result) {
	s.Helper()
	change, err := rig.PlanRollback(s.Context(), s.app, run.RunID, true)
	s.must(err)
	for _, it := range change.Plan.Items {
		if it.Action == action.Update && !it.NeedsOnlyYes() {
			s.Errorf("the rollback takes its own write to %s for somebody else's: %s", it.ID, it.Detail)
		}
	}
	if result := s.run(change); result.Exit != deploy.ExitDone {
		s.Fatalf("exit %d: %s", result.Exit, result.Summary)
	}
}

// S84
func TestAPlanSaysWhoseReleaseItTakesBack(t *testing.T) {
	withStack(t, func(s *stack) {
		s.undoDrift()
		const version = "\n  Live: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Fn}}"
		s.deploy(withCode("one", ""))
		ours := s.code()

		s.hotfix("fix")
		undoing := s.plan(withCode("one", ""))
		if it := s.wantAction(undoing, "Fn", action.Update); !testtool.Says(it.Detail, words.UndoesRelease.With("Fn", "Code")) {
			s.Errorf("the plan names no entry under ignore: %s", it.Detail)
		}
		s.apply(undoing)
		s.wantCode(ours)

		s.hotfix("fix")
		replacing := s.plan(withCode("two", ""))
		if it := s.wantAction(replacing, "Fn", action.Update); !it.Why.Has(words.OverwritesRelease) || it.Why.Has(words.UndoesRelease) {
			s.Errorf("no entry under ignore: would hold back an edit: %s", it.Detail)
		}
		s.apply(replacing)

		s.write("reclaim.yaml", "ignore: {Fn: Code}")
		s.hotfix("fix")
		s.deploy(withCode("two", "") + version)
		s.undoDrift()
		notes := strings.Join(s.plan(withCode("two", "")+version).Plan.Notes, " ")
		if !testtool.Says(notes, words.RevisionKeepsCode.With("Live", "Fn")) {
			s.Errorf("the plan does not say that the version keeps the hotfix: %s", notes)
		}
	})
}

func TestAPlanSaysThatItTakesBackAServicesRevision(t *testing.T) {
	withStack(t, func(s *stack) {
		s.undoDrift()
		s.deploy(fmt.Sprintf(service, 1, 0))
		s.move(serviceType, "TaskDefinition", "web:2")
		it := s.wantAction(s.plan(fmt.Sprintf(service, 1, 0)), "Web", action.Update)
		if !testtool.Says(it.Detail, words.UndoesRelease.With("Prod/Api/Service/Resource", "TaskDefinition")) {
			s.Errorf("the plan names no entry under ignore: %s", it.Detail)
		}
	})
}

// S84
func TestIgnoringAWitnessOrItsSourceCoversBoth(t *testing.T) {
	inline := func(key, more string) string {
		return strings.Replace(withCode(key, more), "S3Bucket: code, S3Key", "ZipFile", 1)
	}
	for form, function := range map[string]func(key, more string) string{"in S3": withCode, "inline": inline} {
		for _, path := range []string{"Code", "CodeSha256"} {
			t.Run(form+"/"+path, func(t *testing.T) {
				withStack(t, func(s *stack) {
					s.write("reclaim.yaml", "ignore: {Fn: "+path+"}")
					s.deploy(function("two", ""))
					released := s.code()
					s.deploy(function("one", ""))
					s.hotfix("fix")
					theirs := s.code()
					s.deploy(function("one", "MemorySize: 256"))
					s.wantCode(theirs)
					s.deploy(function("two", "MemorySize: 256"))
					s.wantCode(released)
				})
			})
		}
	}
	for _, path := range []string{"Definition", "DefinitionString"} {
		t.Run(path, func(t *testing.T) {
			withStack(t, func(s *stack) {
				s.write("reclaim.yaml", "ignore: {Flow: "+path+"}")
				s.deploy(withDefinition("Definition: " + definition("one")))
				s.move(machineType, "DefinitionString", definition("fix"))
				s.deploy(withDefinition("TracingConfiguration: {Enabled: true}, Definition: " + definition("one")))
				s.wantDefinition("fix")
				s.deploy(withDefinition("Definition: " + definition("two")))
				s.wantDefinition("two")
			})
		})
	}
	t.Run("LatestVersionNumber", func(t *testing.T) {
		withStack(t, func(s *stack) {
			s.write("reclaim.yaml", "ignore: {Launch: LatestVersionNumber}")
			s.deploy("\n  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {InstanceType: t3.micro}}}")
			s.move(launchType, "LaunchTemplateData", map[string]any{"InstanceType": "t3.large"})
			s.wantSettled()
			s.write("reclaim.yaml", "ignore: {}")
			if !s.drift().Drifted() {
				s.Error("somebody's version is no drift")
			}
		})
	})
}

// S17, S84
func TestAHotfixAfterThePlanIsNotUndoneUnseen(t *testing.T) {
	const newTopic = "\n  News: {Type: AWS::SNS::Topic}"
	for name, c := range map[string]struct {
		release        string
		hadHotfixFirst bool
	}{
		"another setting":                 {release: withCode("one", "MemorySize: 256")},
		"new code":                        {release: withCode("two", "")},
		"new code and an unknown value":   {release: withCode("two", "Description: !Ref News") + newTopic},
		"new code over an earlier hotfix": {release: withCode("two", ""), hadHotfixFirst: true},
	} {
		t.Run(name, func(t *testing.T) {
			withStack(t, func(s *stack) {
				s.undoDrift()
				s.deploy(withCode("one", ""))
				if c.hadHotfixFirst {
					s.hotfix("first")
				}
				change := s.plan(c.release)
				s.hotfix("fix")
				theirs := s.code()
				s.wantResult(s.run(change), "Fn", event.Stale)
				s.wantCode(theirs)

				s.deploy(c.release)
				s.wantSettled()
			})
		})
	}
}

// S17, S69
func TestAHotfixAfterThePlanIsNotPublished(t *testing.T) {
	withStack(t, func(s *stack) {
		const version = "\n  Live: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Fn}}"
		s.deploy(withCode("one", ""))
		change := s.plan(withCode("one", "") + version)
		s.hotfix("fix")
		result := s.run(change)
		s.wantResult(result, "Fn", event.Stale)
		s.wantResult(result, "Live", event.Skipped)
	})
}

func TestAnEarlierPlanMayOverwriteTheHotfixThatItShows(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(withCode("one", ""))
		s.hotfix("fix")
		change := s.plan(withCode("two", ""))
		delete(change.Plan.Item("Fn", 0).Seen, plan.SeenHotfix)
		s.wantResult(s.run(change), "Fn", event.Done)
	})
}

// S84, S86
func TestARollbackTakesBackWhatAFailedWriteHasLeft(t *testing.T) {
	t.Run("code", func(t *testing.T) {
		withStack(t, func(s *stack) {
			s.deploy(withCode("one", ""))
			good := s.code()
			s.rollBack(s.wantFailure(withCode("two", "ReservedConcurrentExecutions: 5"), awssim.Fault{Operation: "PutFunctionConcurrency", Kind: awssim.Denied}))
			s.wantCode(good)
		})
	})
	t.Run("substitutions", func(t *testing.T) {
		withStack(t, func(s *stack) {
			machine := func(comment string) string {
				return withDefinition("DefinitionSubstitutions: {What: " + comment + "}, DefinitionString: '" + definition("${What}") + "'")
			}
			halfMade := awssim.Fault{Operation: "UpdateResource", Kind: awssim.HalfMade, Code: "InvalidRequest", Times: -1}
			s.deploy(machine("one"))
			s.rollBack(s.wantFailure(machine("two"), halfMade))
			s.wantDefinition("one")
			s.wantFailure(machine("three"), halfMade)
			s.deploy(machine("three"))
			s.wantDefinition("three")
		})
	})
}

// S24, S84
func TestARollbackLeavesAHotfixThatTheFailedDeployHasNotTouched(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(withCode("one", ""))
		s.hotfix("fix")
		theirs := s.code()
		s.rollBack(s.wantFailure(withCode("two", "MemorySize: 256"), awssim.Fault{Operation: "UpdateFunctionConfiguration", Kind: awssim.Denied, Times: -1}))
		s.wantCode(theirs)
	})
}

// S86
func TestNothingWaitsForAnUpdateThatHasFailed(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(withDefinition("Definition: " + definition("one")))
		s.cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.HalfMade, Code: "NotStabilized"})
		change := s.plan(withDefinition("Definition: " + definition("two")))
		result, err := rig.Apply(s.Context(), s.app, change, rig.Approved(change), prepare.Control{})
		s.must(err)
		s.wantResult(result, "Flow", event.Failed)
		state, err := s.app.Records(s.Context(), change.Plan.Stack)
		s.must(err)
		if flow := state.Records[0]; flow.InFlight != nil || flow.Pending == nil {
			s.Errorf("%s has the call %+v in flight, and %v pending", flow.ID, flow.InFlight, flow.Pending)
		}
	})
}

// S86
func TestAnUpdateThatLambdaHasGivenUpOnIsSentAgain(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy(withCode("one", ""))
		s.wantFailure(withCode("one", "MemorySize: 256"), awssim.Fault{Operation: "UpdateFunctionConfiguration", Kind: awssim.NeverReady})
		s.deploy(withCode("one", "MemorySize: 256"))
	})
}

// losesCode answers the next UpdateFunctionCode with a new hash, and does not pass it on.
type losesCode struct {
	cloud http.RoundTripper
	armed bool
}

func (l *losesCode) RoundTrip(r *http.Request) (*http.Response, error) {
	if !strings.HasSuffix(r.URL.Path, "/code") || !l.armed {
		return l.cloud.RoundTrip(r)
	}
	l.armed = false
	return &http.Response{StatusCode: http.StatusOK, Request: r, Body: io.NopCloser(strings.NewReader(`{"CodeSha256": "promised"}`))}, nil
}

// S85
func TestARunChecksThatCodeHasArrived(t *testing.T) {
	withStack(t, func(s *stack) {
		s.must(s.app.Close())
		cloud := &losesCode{cloud: s.cloud}
		s.app = rig.NewApp(s.dir, cloud)
		s.must(s.cloud.Do(awssim.Action{Op: "CreateBucket", Params: map[string]any{"Bucket": "code",
			"Body": "<CreateBucketConfiguration><LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>"}}))
		for key, archive := range map[string]string{"one": "first", "copy": "first", "two": "second"} {
			s.must(s.cloud.Do(awssim.Action{Op: "PutObject", Params: map[string]any{"Bucket": "code", "Key": key, "Body": emptyZip + archive}}))
		}
		wasLost := func(result runner.Result) bool {
			return slices.ContainsFunc(result.Items, func(it deploy.ItemResult) bool { return testtool.Says(it.Reason, words.NotApplied.With("Code")) })
		}
		s.deploy(withCode("one", ""))
		first := s.code()
		if wasLost(s.deploy(withCode("copy", ""))) {
			s.Error("the same code under a new key counts as a lost write")
		}
		cloud.armed = true
		if !wasLost(s.run(s.plan(withCode("two", "")))) {
			s.Error("the result does not name the code that is missing")
		}
		s.deploy(withCode("two", ""))
		if s.code() == first {
			s.Error("the next deploy has not sent the code again")
		}
	})
}

// emptyZip is an archive without files. Readers pass over what follows it.
const emptyZip = "PK\x05\x06\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"

// S85
func TestAnEditThatNoCallCarriesIsBlocked(t *testing.T) {
	withStack(t, func(s *stack) {
		const group = "\n  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupClass: DELIVERY, %s}}"
		s.deploy(fmt.Sprintf(group, ""))
		it := s.wantAction(s.plan(fmt.Sprintf(group, "RetentionInDays: 30")), "Logs", action.Blocked)
		if !it.Why.Has(words.NoCallForEdit) {
			s.Errorf("it is blocked for another reason: %s", it.Detail)
		}
	})
}

func TestASettingThatAWriteEndsLeavesTheRecordWithIt(t *testing.T) {
	withStack(t, func(s *stack) {
		s.deploy("\n  Clicks: {Type: AWS::Kinesis::Stream, Properties: {ShardCount: 1, StreamModeDetails: {StreamMode: PROVISIONED}}}")
		s.deploy("\n  Clicks: {Type: AWS::Kinesis::Stream, Properties: {StreamModeDetails: {StreamMode: ON_DEMAND}}}")
	})
}

// withVersion is withCode with a version of that very code, as the CDK and SAM write it.
func withVersion(key string) string {
	return withCode(key, "") + "\n  Of" + key + ": {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Fn}}"
}

// S19, S69
func TestAVersionHasTheCodeOfItsRelease(t *testing.T) {
	const versionType = "AWS::Lambda::Version"
	// stopAtVersion leaves the release "one" with its code sent, and its version not made.
	stopAtVersion := func(s *stack, kind awssim.FaultKind) (code string, id record.StackID) {
		s.deploy(withCode("zero", ""))
		s.cloud.AddFault(awssim.Fault{Operation: "CreateResource", Kind: kind, Times: -1})
		change := s.plan(withVersion("one"))
		s.run(change)
		s.cloud.ClearFaults()
		return s.code(), change.Plan.Stack
	}
	meanwhile := map[string]func(*stack){
		"nothing":  func(*stack) {},
		"a hotfix": func(s *stack) { s.hotfix("fix") },
		"a revert": func(s *stack) { s.run(s.plan(withCode("zero", ""))) },
	}
	for name, happen := range meanwhile {
		t.Run("a recovery after "+name, func(t *testing.T) {
			withStack(t, func(s *stack) {
				s.undoDrift()
				released, id := stopAtVersion(s, awssim.NotExecutedUnanswered)
				happen(s)
				result, err := s.app.Repair.Recover(s.Context(), deploy.RecoverRequest{Stack: id, Auto: true}, prepare.Control{})
				s.must(err)
				if isDone := result.Exit == deploy.ExitDone; isDone != (name == "nothing") {
					s.Errorf("the recovery exits %d: %+v", result.Exit, result.Items)
				}
				s.deploy(withVersion("one"))
				s.wantProperty(versionType, "CodeSha256", released)
			})
		})
	}
	t.Run("a deploy that reads less", func(t *testing.T) {
		withStack(t, func(s *stack) {
			s.undoDrift()
			released, _ := stopAtVersion(s, awssim.Denied)
			s.hotfix("fix")
			s.app.Asked.NoRefresh = true
			s.deploy(withVersion("one"))
			s.wantProperty(versionType, "CodeSha256", released)
		})
	})
}
