//go:build long

package releases

import (
	"maps"
	"os"
	"slices"
	"testing"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
)

// eachUnderway runs a test on every release's stores with guards, a trial, two exports and the failed release of an app.
func eachUnderway(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "underway", "trial.plan", upgraded(test))
}

func TestAStoreWithWorkUnderWayOpensWhole(t *testing.T) {
	eachUnderway(t, (*pinned).wantAllUnderway)
}

func TestTheExportOfAStoreIsImported(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		must(p.T, p.app.Close())
		p.app = rig.NewApp(p.dir, p.cloud)
		p.app.StorePath = p.path("restored")
		p.exits(deploy.ExitDone, "state", "import", p.path("export.json"))
		p.wantAllUnderway()
	})
}

// wantAllUnderway checks that each stack stands where the release has left it, and that those at rest have no change.
func (p *pinned) wantAllUnderway() {
	p.wantWhole(7)
	if status := p.status("trial"); !status.HalfImported {
		p.Errorf("trial is not on trial: %+v", status)
	}
	if status := p.status("left"); !status.HandedOver {
		p.Errorf("left is not handed over: %+v", status)
	}
	if status := p.status("leaving"); !status.Exporting || status.Lock == nil {
		p.Errorf("leaving has no killed export: %+v", status)
	}
	if last := p.status("jobs").Last; last.Exit != deploy.ExitError {
		p.Errorf("the last run of jobs has not failed: %+v", last)
	}
	p.exits(deploy.ExitDone, "plan", p.path("trial.yaml"), "--stack", "trial", "--detailed-exitcode")
	p.exits(deploy.ExitDone, "drift", "trial", "--detailed-exitcode")
	p.enter("guarded")
	p.exits(deploy.ExitDone, "plan", "vault", "--detailed-exitcode")
	p.exits(deploy.ExitDone, "drift", "vault", "--detailed-exitcode")
}

func TestStoredGuardsHoldWithoutTheirFile(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		must(p.T, os.Remove(p.path("guarded/reclaim.yaml")))
		edit := []string{"deploy", p.path("guarded/vault.yaml"), "--stack", "vault", "--parameters"}
		p.approved(deploy.ExitBlocked, "destroy", "vault", "--allow-delete", "*", "--allow-data-loss", "Keys", "--allow-data-loss", "Motto")
		p.approved(deploy.ExitBlocked, append(edit, "Key=other", "--allow-replace", "Keys", "--allow-data-loss", "Keys")...)
		p.approved(deploy.ExitBlocked, append(edit, "Key=id", "Text=other")...)

		p.setAlarm("ALARM")
		harmless := append(edit, "Key=id", "Text=first", "Title=other")
		p.approved(deploy.ExitError, harmless...)
		p.wantSent()
		p.setAlarm("OK")
		p.approved(deploy.ExitDone, harmless...)
		p.wantSent("SetTopicAttributes")
	})
}

func TestTheSavedPlansOfAGuardedStackAndOfATrialAreDeployed(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		p.deploy(p.reopen("vault.plan", "guarded/vault.yaml"))
		p.deploy(p.reopen("trial.plan", "trial.yaml"))
		p.wantSent("SetTopicAttributes", "PutRetentionPolicy")
		if !p.status("vault").Last.WatchPassed {
			p.Error("the deploy has not watched the alarm")
		}
		p.wantSettled(p.plan("trial", "Days=30"))
		p.enter("guarded")
		p.exits(deploy.ExitDone, "plan", "vault", "--parameters", "Title=second", "--detailed-exitcode")
	})
}

func TestTheTrialOfAReleaseIsFinished(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		p.approved(deploy.ExitDone, "import", "--from-cloudformation", "trial")
		p.wantInCloudFormation("leaving", "left")
		p.wantSettled(p.plan("trial"))
		if p.status("trial").HalfImported {
			p.Error("the stack is still on trial")
		}
	})
}

func TestTheTrialOfAReleaseIsEnded(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		before := p.objects()
		p.approved(deploy.ExitDone, "destroy", "trial")
		if after := p.objects(); !maps.Equal(after, before) {
			p.Errorf("the cloud has %v, and had %v", after, before)
		}
		var list struct{ Orphans []struct{ ID string } }
		p.result(p.exits(deploy.ExitDone, "orphans", "--stack", "trial", "--json"), &list)
		if len(list.Orphans) != 1 || list.Orphans[0].ID != "Added" {
			p.Errorf("the orphans are %v, want what the trial has added", list.Orphans)
		}
	})
}

func TestAKilledExportIsFinished(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		p.takeLock("leaving")
		p.approved(deploy.ExitDone, "export", "leaving", "--to-cloudformation")
		p.wantInCloudFormation("leaving", "left", "trial")
		p.wantOnlyItsOwnPolicy()
		if status := p.status("leaving"); !status.HandedOver {
			p.Errorf("the stack is not handed over: %+v", status)
		}
	})
}

func TestAKilledExportIsCancelled(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		p.takeLock("leaving")
		p.approved(deploy.ExitDone, "export", "leaving", "--to-cloudformation", "--cancel")
		p.wantInCloudFormation("left", "trial")
		p.wantOnlyItsOwnPolicy()
		p.wantSettled(p.plan("leaving"))
	})
}

func TestAnExportedStackIsPlannedOnlyAfterAnImport(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		p.exits(deploy.ExitBlocked, "plan", p.path("left.yaml"))
		p.approved(deploy.ExitDone, "import", "--from-cloudformation", "left", "--out", p.path("imported"))
		p.wantInCloudFormation("leaving", "trial")
		p.wantSettled(p.plan("left"))
	})
}

func TestTheFailedReleaseOfAnAppIsFinished(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		p.enter("release")
		p.approved(deploy.ExitDone, "deploy", p.path("release/reclaim.yaml"), "--parameters", "Name=two",
			"--allow-delete", "Queue", "--allow-data-loss", "Queue")
		p.wantSent("SetTopicAttributes", "DeleteQueue")
		p.wantReleased("two")
		if jobs := p.status("jobs"); jobs.Interrupted != nil || jobs.Retry != nil {
			p.Errorf("the release is still open: %+v", jobs)
		}
	})
}

func TestTheFailedReleaseOfAnAppIsRolledBack(t *testing.T) {
	eachUnderway(t, func(p *pinned) {
		p.enter("release")
		p.approved(deploy.ExitDone, "rollback", p.status("data").Last.ID, "--undo-updates",
			"--allow-delete", "Queue", "--allow-data-loss", "Queue")
		p.wantSent("PutParameter", "DeleteQueue")
		p.wantReleased("one")
	})
}

// wantReleased checks that all stacks of the app use one queue, and that the other is gone.
func (p *pinned) wantReleased(queue string) {
	p.Helper()
	p.exits(deploy.ExitDone, "plan", p.path("release/reclaim.yaml"), "--parameters", "Name="+queue, "--detailed-exitcode")
	if queues := p.names("AWS::SQS::Queue", "QueueName"); !slices.Equal(queues, []string{queue}) {
		p.Errorf("the cloud has the queues %v, want %s", queues, queue)
	}
}

func (p *pinned) wantInCloudFormation(want ...string) {
	p.Helper()
	if stacks := p.names("AWS::CloudFormation::Stack", "StackName"); !slices.Equal(stacks, want) {
		p.Errorf("CloudFormation has %v, want %v", stacks, want)
	}
}

// wantOnlyItsOwnPolicy checks that the exported role has its policy again, and no longer the copy that stood in for it.
func (p *pinned) wantOnlyItsOwnPolicy() {
	p.Helper()
	if policies := slices.Sorted(maps.Keys(p.cloud.State().Roles[0].Inline)); !slices.Equal(policies, []string{"access"}) {
		p.Errorf("the role has the policies %v", policies)
	}
}

// names returns one property of all objects of a type, in order.
func (p *pinned) names(typ, property string) []string {
	var names []string
	for _, object := range p.cloud.State().Resources {
		if object.Type == typ && object.GoneAt.IsZero() {
			names = append(names, object.Model[property].(string))
		}
	}
	slices.Sort(names)
	return names
}

func (p *pinned) setAlarm(state string) {
	p.Helper()
	params := map[string]any{"AlarmName": "vault-errors", "StateValue": state, "StateReason": "a test"}
	must(p.T, p.cloud.Do(awssim.Action{Op: "SetAlarmState", Region: "eu-west-1", Params: params}))
}

func (p *pinned) takeLock(stack string) {
	p.Helper()
	p.approved(deploy.ExitDone, "recover", stack, "--take-lock", p.status(stack).Lock.RunID)
}

func (p *pinned) status(stack string) stackinfo.Status {
	p.Helper()
	status, err := p.app.StackInfo.Status(p.Context(), p.stack(stack))
	must(p.T, err)
	return status
}

// Only the killed deploy of jobs, and the failed release of the app that has jobs, are unfinished in these stores.
func TestNoFinishedReleaseIsOpen(t *testing.T) {
	wantOpen := func(want ...string) func(*pinned) {
		return func(p *pinned) {
			stacks, err := p.app.StackInfo.Stacks(p.Context())
			must(p.T, err)
			for _, s := range stacks {
				isOpen := len(s.Open) > 0 || s.NotReached
				if isOpen && !slices.Contains(want, s.ID.Name) {
					p.Errorf("%s has open work: %+v", s.ID.Name, s.Open)
				}
			}
		}
	}
	t.Run("stacks", func(t *testing.T) { eachPinned(t, wantOpen("jobs")) })
	t.Run("app", func(t *testing.T) { eachApp(t, wantOpen()) })
	t.Run("underway", func(t *testing.T) { eachUnderway(t, wantOpen("jobs")) })
}
