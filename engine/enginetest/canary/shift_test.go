//go:build long

package canary

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/action"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// S79
func TestAReleaseShiftsItsTraffic(t *testing.T) {
	withBothTools(t, func(w world) {
		w.wantDeployed(w.first, "1")
		change := w.plan(w.release(2))
		if it := w.wantThen(change, words.ThenShifts); !slices.Equal(it.Calls, []string{"CreateDeployment"}) || len(it.Unguarded) > 0 {
			w.Errorf("the calls are %v, without %v", it.Calls, it.Unguarded)
		}
		w.run(change, deploy.ExitDone)
		w.wantShifts("Succeeded")
		w.wantSent("UpdateResource", 0)
		w.wantDeployed(w.release(2), "2")
	})
}

func TestOtherEditsAreWrittenBeforeTheShift(t *testing.T) {
	with(t, "sam", func(w world) {
		const concurrency = "Name: live\n      ProvisionedConcurrencyConfig: {ProvisionedConcurrentExecutions: %d}"
		w.run(w.plan(w.release(1, "Name: live", fmt.Sprintf(concurrency, 1))), deploy.ExitDone)
		w.wantShifts()

		second := w.release(2, "Name: live", fmt.Sprintf(concurrency, 2))
		w.onStart(awssim.Fault{Kind: awssim.Denied})
		w.wantReason(w.run(w.plan(second), deploy.ExitError), words.WorkNotStarted)
		w.wantSent("UpdateResource", 2)
		w.wantTraffic("1")

		w.run(w.plan(second), deploy.ExitDone)
		w.wantSent("UpdateResource", 2)
		w.wantShifts("Succeeded")
		w.wantDeployed(second, "2")
	})
}

func TestARefusedStartLeavesNothingOwed(t *testing.T) {
	with(t, "cdk", func(w world) {
		w.onStart(awssim.Fault{Kind: awssim.Denied})
		w.run(w.plan(w.release(2)), deploy.ExitError)
		if it := w.plan(w.first).Plan.Item("Live7C2B85F1", 0); it.Action != action.Noop {
			w.Errorf("the plan says %s: %s", it.Action, it.Detail)
		}
	})
}

// S79
func TestAFailedShiftStaysOwed(t *testing.T) {
	withBothTools(t, func(w world) {
		w.onStart(awssim.Fault{Kind: awssim.NeverReady})
		failed := w.run(w.plan(w.release(2)), deploy.ExitError)
		w.wantReason(failed, words.WorkFailed, "HOOK_EXECUTION_FAILURE", "has rolled it back", "all traffic is on version 1")
		w.wantTraffic("1")
		if n := len(w.objects("AWS::Lambda::Version")); n != 2 {
			w.Errorf("%d versions are left, want both", n)
		}

		again := w.plan(w.release(2))
		w.wantThen(again, words.ThenShifts)
		w.run(again, deploy.ExitDone)
		w.wantShifts("Failed", "Succeeded")
		w.wantDeployed(w.release(2), "2")
	})
}

func TestAFailedShiftIsRolledBack(t *testing.T) {
	withBothTools(t, func(w world) {
		w.onStart(awssim.Fault{Kind: awssim.NeverReady})
		change := w.plan(w.release(2))
		consent := rig.Approved(change)
		consent.OnFailure = "rollback"
		result := w.runWith(w.Context(), change, consent, prepare.Control{}, deploy.ExitError)
		if result.Rollback == nil || result.Rollback.Exit != deploy.ExitDone {
			w.Fatalf("the rollback ended with %+v", result.Rollback)
		}
		w.wantShifts("Failed")
		w.wantDeployed(w.first, "1")
	})
}

// noAutomaticRollback is an edit of the CDK's template.
var noAutomaticRollback = []string{"{Enabled: true, Events: [DEPLOYMENT_FAILURE]}", "{Enabled: false}"}

func TestTheWeightsOfAFailedShiftAreRemoved(t *testing.T) {
	for name, next := range map[string]func(w world, failed runner.Result){
		"by a rollback": func(w world, failed runner.Result) {
			back := w.planRollback(failed)
			if it := w.wantThen(back); slices.Contains(it.Needs, plan.ApprovalOverwrite) {
				w.Error("the weights count as somebody else's")
			}
			w.run(back, deploy.ExitDone)
			w.wantDeployed(w.first, "1")
		},
		"by the old template": func(w world, _ runner.Result) {
			w.run(w.plan(w.first), deploy.ExitDone)
			w.wantShifts("Failed")
			w.wantDeployed(w.first, "1")
		},
		"by a template without the policy": func(w world, _ runner.Result) {
			w.run(w.plan(withoutPolicy(w.release(2))), deploy.ExitDone)
			w.wantShifts("Failed")
			w.wantDeployed(withoutPolicy(w.release(2)), "2")
		},
		"by another try": func(w world, _ runner.Result) {
			w.run(w.plan(w.release(2)), deploy.ExitDone)
			w.wantShifts("Failed", "Succeeded")
			w.wantDeployed(w.release(2), "2")
		},
	} {
		t.Run(name, func(t *testing.T) {
			with(t, "cdk", func(w world) {
				w.onStart(awssim.Fault{Kind: awssim.NeverReady})
				failed := w.run(w.plan(w.release(2)), deploy.ExitError)
				w.wantReason(failed, words.WorkFailed, "10% of the traffic is on version 2")
				w.wantTraffic("1+")
				drift, _, err := w.App.Repair.Drift(w.Context(), w.plan(w.first).Plan.Stack)
				w.must(err)
				if !drift.OwesWork() {
					w.Errorf("a check for drift finds all as recorded: %+v", drift.Items)
				}
				next(w, failed)
			}, noAutomaticRollback...)
		})
	}
}

func TestAShiftThatFailedAtItsEndDoesNotCountAsPassed(t *testing.T) {
	with(t, "cdk", func(w world) {
		w.onStart(awssim.Fault{Kind: awssim.NeverReady})
		failed := w.run(w.plan(w.release(2)), deploy.ExitError)
		w.wantReason(failed, words.WorkFailed, "all traffic is on version 2")
		if it := w.wantThen(w.plan(w.release(2))); !it.Unguarded.Has(words.NoShiftLeft) || !slices.Contains(it.Needs, plan.ApprovalUnguarded) {
			w.Errorf("the plan needs %v, and goes without %v", it.Needs, it.Unguarded)
		}

		back := w.planRollback(failed)
		if it := w.wantThen(back, words.RollbackAtOnce); !slices.Equal(it.Needs, []plan.Approval{plan.ApprovalChange}) {
			w.Errorf("the rollback needs %v", it.Needs)
		}
		w.run(back, deploy.ExitDone)
		w.wantDeployed(w.first, "1")
	}, append(noAutomaticRollback, "Linear10PercentEvery1Minute", "AllAtOnce")...)
}

func TestARollbackOfAReleaseGoesBackAtOnce(t *testing.T) {
	with(t, "sam", func(w world) {
		back := w.planRollback(w.run(w.plan(w.release(2)), deploy.ExitDone))
		w.wantThen(back, words.RollbackAtOnce)
		w.run(back, deploy.ExitDone)
		w.wantShifts("Succeeded")
		w.wantDeployed(w.first, "1")
	})
}

// S24: the CDK deletes the previous version, so the rollback publishes it again.
func TestARollbackShiftsToTheRecreatedVersion(t *testing.T) {
	with(t, "cdk", func(w world) {
		w.run(w.planRollback(w.run(w.plan(w.release(2)), deploy.ExitDone)), deploy.ExitDone)
		w.wantDeployed(w.first, "3")
	})
}

// S23: the fix keeps the version's logical ID, and the shift that is still owed must not go to the failed version.
func TestAFixAfterAFailedShiftGetsANewVersion(t *testing.T) {
	withBothTools(t, func(w world) {
		w.onStart(awssim.Fault{Kind: awssim.NeverReady})
		w.run(w.plan(w.release(2)), deploy.ExitError)
		fixed := w.release(2, "index.handler", "index.fixed")
		w.run(w.plan(fixed), deploy.ExitDone)
		w.wantDeployed(fixed, "3")
	})
}

// S79
func TestAnInterruptedShift(t *testing.T) {
	for name, next := range map[string]func(w world, interrupted runner.Result){
		"is awaited by the next deploy": func(w world, _ runner.Result) {
			change := w.plan(w.release(2))
			w.wantThen(change, words.ResumesWork)
			w.run(change, deploy.ExitDone)
			w.wantShifts("Succeeded")
			w.wantDeployed(w.release(2), "2")
		},
		"may end between a plan and its deploy": func(w world, _ runner.Result) {
			change := w.plan(w.release(2))
			time.Sleep(2 * time.Hour)
			w.run(change, deploy.ExitDone)
			w.wantShifts("Succeeded")
			w.wantDeployed(w.release(2), "2")
		},
		"ends before another edit is written": func(w world, _ runner.Result) {
			edited := w.release(2, "Name: live", "Name: live\n      ProvisionedConcurrencyConfig: {ProvisionedConcurrentExecutions: 1}")
			w.run(w.plan(edited), deploy.ExitDone)
			w.wantShifts("Succeeded")
			w.wantDeployed(edited, "2")
		},
		"is stopped by the next release": func(w world, _ runner.Result) {
			change := w.plan(w.release(3))
			w.wantThen(change, words.StopsWork, words.ThenShifts)
			w.run(change, deploy.ExitDone)
			w.wantShifts("Stopped", "Succeeded")
			w.wantDeployed(w.release(3), "3")
		},
		"has succeeded before the next release": func(w world, _ runner.Result) {
			time.Sleep(2 * time.Hour)
			w.run(w.plan(w.release(3)), deploy.ExitDone)
			w.wantSent("StopDeployment", 0)
			w.wantShifts("Succeeded", "Succeeded")
			w.wantDeployed(w.release(3), "3")
		},
		"is no drift": func(w world, _ runner.Result) {
			time.Sleep(2 * time.Hour)
			drift, _, err := w.App.Repair.Drift(w.Context(), w.plan(w.first).Plan.Stack)
			w.must(err)
			for _, it := range drift.Items {
				if it.State == verdict.DriftDiffers || it.State == verdict.DriftOutside {
					w.Errorf("%s has drifted: %+v", it.ID, it.Fields)
				}
			}
		},
		"is stopped by a rollback": func(w world, interrupted runner.Result) {
			back := w.planRollback(interrupted)
			w.wantThen(back, words.StopsWork)
			w.run(back, deploy.ExitDone)
			w.wantShifts("Stopped")
			w.wantDeployed(w.first, "1")
		},
		"has succeeded before a rollback": func(w world, interrupted runner.Result) {
			time.Sleep(2 * time.Hour)
			w.run(w.planRollback(interrupted), deploy.ExitDone)
			w.wantShifts("Succeeded")
			w.wantDeployed(w.first, "1")
		},
		"goes on if it cannot be stopped": func(w world, interrupted runner.Result) {
			w.Cloud.AddFault(awssim.Fault{Operation: "StopDeployment", Kind: awssim.Denied})
			w.wantReason(w.run(w.planRollback(interrupted), deploy.ExitError), words.WorkNotStopped)
			w.wantTraffic("1+")
		},
		"fails the next deploy if somebody stops it": func(w world, _ runner.Result) {
			w.must(w.Cloud.Do(awssim.Action{Op: "StopDeployment", Params: map[string]any{"deploymentId": w.Cloud.State().Shifts[0].ID}}))
			w.wantReason(w.run(w.plan(w.release(2)), deploy.ExitError), words.WorkFailed, "it was stopped", "10% of the traffic")
			w.wantShifts("Stopped")
		},
		"does not keep the stack from being destroyed": func(w world, _ runner.Result) {
			time.Sleep(2 * time.Hour) // The alias now differs from its record.
			change, err := rig.PlanDestroy(w.Context(), w.App, w.plan(w.first).Plan.Stack)
			w.must(err)
			w.run(change, deploy.ExitDone)
			if left := w.objects(aliasType); len(left) > 0 {
				w.Errorf("%s is left", left[0].ID)
			}
		},
	} {
		for _, tool := range []string{"sam", "cdk"} {
			t.Run(name+"/"+tool, func(t *testing.T) {
				with(t, tool, func(w world) { next(w, w.interruptedShift(w.release(2))) })
			})
		}
	}
}

// S79
func TestALostAnswerStartsOneShift(t *testing.T) {
	for name, c := range map[string]struct {
		faults []awssim.Fault
		sent   int
	}{
		"executed":           {[]awssim.Fault{{Kind: awssim.ExecutedUnanswered}}, 1},
		"executed late":      {[]awssim.Fault{{Kind: awssim.ExecutedLate, Delay: 20 * time.Second}}, 1},
		"visible late":       {[]awssim.Fault{{Kind: awssim.Lag, Delay: 20 * time.Second}, {Kind: awssim.ExecutedUnanswered}}, 1},
		"an internal error":  {[]awssim.Fault{{Kind: awssim.ErrorAfterExecute}}, 1},
		"an answer in vain":  {[]awssim.Fault{{Kind: awssim.Malformed}}, 1},
		"not executed":       {[]awssim.Fault{{Kind: awssim.NotExecutedUnanswered}}, 2},
		"throttled at first": {[]awssim.Fault{{Kind: awssim.Throttled}}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			with(t, "sam", func(w world) {
				for _, f := range c.faults {
					w.onStart(f)
				}
				w.run(w.plan(w.release(2)), deploy.ExitDone)
				answered := slices.DeleteFunc(w.Cloud.Log(), func(r awssim.Request) bool { return r.Operation != "CreateDeployment" })
				if sent := len(slices.CompactFunc(answered, func(a, b awssim.Request) bool { return a.N == b.N })); sent != c.sent {
					w.Errorf("%d starts were sent, want %d", sent, c.sent)
				}
				w.wantShifts("Succeeded")
				w.wantDeployed(w.release(2), "2")
			})
		})
	}
}

func TestStartsThatNeverArriveAreGivenUp(t *testing.T) {
	with(t, "cdk", func(w world) {
		w.onStart(awssim.Fault{Kind: awssim.NotExecutedUnanswered, Times: -1})
		w.wantReason(w.run(w.plan(w.release(2)), deploy.ExitError), words.WorkNotStarted)
		w.wantSent("CreateDeployment", 3)
	})
}

func TestFailedPollsDoNotEndTheShift(t *testing.T) {
	with(t, "cdk", func(w world) {
		w.Cloud.AddFault(awssim.Fault{Operation: "GetDeployment", Kind: awssim.Refused, Times: 12})
		w.Cloud.AddFault(awssim.Fault{Operation: "GetDeployment", Kind: awssim.Denied})
		w.wantReason(w.run(w.plan(w.release(2)), deploy.ExitError), words.WorkGoesOn, "access denied")
		w.run(w.plan(w.release(2)), deploy.ExitDone)
		w.wantShifts("Succeeded")
	})
}

// S79
func TestAStrangersDeploymentIsAwaited(t *testing.T) {
	with(t, "cdk", func(w world) {
		second := w.release(2, "Name: live", "Name: live\n      Description: edited")
		function := w.Cloud.State().Functions[0].Name
		group := w.objects("AWS::CodeDeploy::DeploymentGroup")[0].Model
		properties := map[string]string{"Name": function, "Alias": "live", "CurrentVersion": "1", "TargetVersion": "7"}
		spec, err := json.Marshal(map[string]any{"version": json.Number("0.0"), "Resources": []any{map[string]any{"f": map[string]any{"Properties": properties}}}})
		w.must(err)
		w.must(w.Cloud.Do(awssim.Action{Service: "codedeploy", Op: "CreateDeployment", Params: map[string]any{
			"applicationName": group["ApplicationName"], "deploymentGroupName": group["DeploymentGroupName"],
			"revision": map[string]any{"revisionType": "AppSpecContent", "appSpecContent": map[string]any{"content": string(spec)}},
		}}))

		w.run(w.plan(second), deploy.ExitBlocked) // The plan has not shown the version that the stranger has left.
		w.wantShifts("Succeeded")
		w.wantSent("UpdateResource", 0)
		w.run(w.plan(second), deploy.ExitDone)
		w.wantSent("StopDeployment", 0)
		w.wantDeployed(second, "2")
	})
}

func TestAFailureThatIsRolledBackStopsTheShift(t *testing.T) {
	with(t, "sam", func(w world) {
		w.onStart(awssim.Fault{Kind: awssim.Slow, Delay: time.Hour})
		w.Cloud.AddFault(awssim.Fault{Operation: "CreateResource", Target: "AWS::Athena::WorkGroup", Kind: awssim.HandlerFails,
			Code: "InvalidRequest", Delay: 5 * time.Minute})
		change := w.plan(w.release(2) + "  Bad: {Type: AWS::Athena::WorkGroup, Properties: {Name: bad}}\n")
		consent := rig.Approved(change)
		consent.OnFailure = "rollback"
		w.wantReason(w.runWith(w.Context(), change, consent, prepare.Control{}, deploy.ExitError), words.WorkCancelled)
		w.wantShifts("Stopped")
		w.wantDeployed(w.first, "1")
	})
}

func TestTheShiftWaitsForWhatItsPolicyNames(t *testing.T) {
	for name, only := range map[string][]string{"in a whole deploy": nil, "with --only": {"ShopAliaslive"}} {
		t.Run(name, func(t *testing.T) {
			with(t, "sam", func(w world) {
				renamed := strings.NewReplacer("ShopDeploymentGroup", "NewGroup", "PostTraffic", "NewHook", "Hook_after", "Hook_new")
				w.Cloud.AddFault(awssim.Fault{Operation: "CreateResource", Target: "AWS::CodeDeploy::DeploymentGroup", Kind: awssim.Slow, Delay: time.Minute})
				w.Cloud.AddFault(awssim.Fault{Operation: "CreateFunction", Kind: awssim.AnsweredLate, Delay: 20 * time.Second})
				template := renamed.Replace(w.release(2))
				change := w.plan(template, only...)
				consent := rig.Approved(change)
				consent.Only = only
				w.runWith(w.Context(), change, consent, prepare.Control{}, deploy.ExitDone)
				w.wantShifts("Succeeded")
				if hooks := w.Cloud.State().Shifts[0].Hooks; !slices.Equal(hooks, []string{"CodeDeployHook_before", "CodeDeployHook_new"}) {
					w.Errorf("the hooks are %v", hooks)
				}
			})
		})
	}
}

// A release without this feature recorded what a template without the policy does.
func TestAPolicyAddsNothingToARecord(t *testing.T) {
	withBothTools(t, func(w world) {
		w.run(w.plan(withoutPolicy(w.release(2))), deploy.ExitDone)
		w.wantShifts()
		w.wantDeployed(w.release(2), "2")
	})
}

// S78
func TestWhatCannotBeShiftedNeedsConsent(t *testing.T) {
	const version = "!GetAtt ShopVersionrelease2.Version"
	const weights = "\n      RoutingConfig: {AdditionalVersionWeights: [{FunctionVersion: '1', FunctionWeight: 0.5}]}"
	for name, c := range map[string]struct {
		old, edited, traffic string
		why                  words.Code
	}{
		"$LATEST":         {version, "$LATEST", "$LATEST", words.NoShiftOfLatest},
		"weights":         {version, version + weights, "2+", words.NoShiftWithWeights},
		"a misspelt hook": {"BeforeAllowTrafficHook", "BeforeAllowTraficHook", "2", words.NoShiftSetting},
		"no group":        {"!Ref ShopDeploymentGroup", "!Ref AWS::NoValue", "2", words.NoShiftSetting},
		"a circle":        {`!Sub "${Shop}:live"`, "!Ref ShopAliaslive", "2", words.PolicyInCircle},
	} {
		t.Run(name, func(t *testing.T) {
			with(t, "sam", func(w world) {
				template := w.release(2, c.old, c.edited)
				change := w.plan(template)
				if it := w.wantThen(change); !it.Unguarded.Has(c.why) || !slices.Contains(it.Needs, plan.ApprovalUnguarded) {
					w.Fatalf("the plan needs %v, and goes without %v", it.Needs, it.Unguarded)
				}
				w.run(change, deploy.ExitDone)
				w.wantShifts()
				w.wantDeployed(template, c.traffic)
			})
		})
	}
}
