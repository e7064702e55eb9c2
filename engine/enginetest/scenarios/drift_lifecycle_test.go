package scenarios

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// uploadCode gives the function other code, and returns the hash of that code.
func (w *driftWorld) uploadCode(file string) string {
	w.Helper()
	var archive bytes.Buffer
	writer := zip.NewWriter(&archive)
	_, err := writer.Create(file)
	w.Must(err)
	w.Must(writer.Close())
	w.outside("UpdateFunctionCode", members{"FunctionName": "api", "ZipFile": base64.StdEncoding.EncodeToString(archive.Bytes())})
	return w.Cloud.State().Functions[0].CodeSha256
}

const (
	versionType = "AWS::Lambda::Version"
	aliasType   = "AWS::Lambda::Alias"
)

func TestAVersionCopiesKeptValuesAlsoInARollback(t *testing.T) {
	testtool.Long(t)
	inDriftWorld(t, keep, publishedAPI+jobsQueue, func(w *driftWorld) {
		w.patch(queueType, "/VisibilityTimeout", 120)
		w.configure("MemorySize", 512)
		w.configure("Timeout", 20)
		hash := w.uploadCode("hotfix.py")
		w.edit("BUILD: one", "BUILD: two", "VersionOne", "VersionTwo")
		w.wantWhy(w.plan().Plan, "VersionTwo", words.WouldPublishDrift)
		release := w.planWith(rig.Request{KeepDrift: []string{"Api"}})
		w.wantWhy(release.Plan, "VersionTwo", words.KeptIsPublished, "MemorySize", "Code", "Timeout")
		run := w.run(release, deploy.ExitDone).RunID
		w.wantIn(w.object(versionType), hash, ":512", `"BUILD":"two"`)

		back, err := rig.PlanRollback(w.Context(), w.App, run, true)
		w.Must(err)
		w.wantWhy(back.Plan, "VersionOne", words.KeptIsPublished, "MemorySize", "Code")
		w.want("it overwrites", back.Plan.Any(func(it *plan.Item) bool { return slices.Contains(it.Needs, plan.ApprovalOverwrite) }), "false")
		w.wantIn(w.runWith(back, rig.Approved(back), deploy.ExitDone).Notes, "Api.MemorySize", "Jobs.VisibilityTimeout")
		w.wantIn(w.object(versionType), hash, ":512", `"BUILD":"one"`)
	})
}

func TestAReplacementGetsTheTemplatesValues(t *testing.T) {
	inDriftWorld(t, keep, jobsQueue, func(w *driftWorld) {
		w.patch(queueType, "/VisibilityTimeout", 120)
		w.edit("QueueName: jobs", "QueueName: tasks")
		early := w.plan()
		w.patch(queueType, "/DelaySeconds", 9)
		w.run(early, deploy.ExitBlocked)
		w.wantWhy(w.deploy(), "Jobs", words.KeptIsLost, "VisibilityTimeout", "DelaySeconds")
		w.wantLive(queueType, "VisibilityTimeout", "30")
		w.wantKept("Jobs")
	})
}

func TestADeleteIsBlockedWhileAKeptValueRefersToItsObject(t *testing.T) {
	testtool.Long(t)
	for name, edit := range map[string][]string{"removal": {jobsQueue, ""}, "replacement": {"QueueName: jobs", "QueueName: tasks"}} {
		t.Run(name, func(t *testing.T) {
			inDriftWorld(t, keep, apiFunction+jobsQueue, func(w *driftWorld) {
				w.configure("Environment", members{"Variables": members{"MODE": w.object(queueType).ID, "BUILD": "one"}})
				w.edit(edit...)
				c := w.plan()
				w.wantWhy(c.Plan, "Jobs", words.KeptRefersToDeleted, "--undo-drift Api")
				w.run(c, deploy.ExitBlocked)
				w.run(w.planWith(undoing("Api")), deploy.ExitDone)
			})
		})
	}
}

func TestASupersededVersionStaysWhileAnAliasIsMovedBackToIt(t *testing.T) {
	testtool.Long(t)
	for name, publish := range map[string][]string{
		"under a new logical ID": {"VersionOne", "VersionTwo"},
		"as a replacement":       {"FunctionName: !Ref Api}}", "FunctionName: !Ref Api, Description: two}}"},
	} {
		t.Run(name, func(t *testing.T) {
			inDriftWorld(t, noSetting, publishedAPI+jobsQueue, func(w *driftWorld) {
				w.edit(append(publish, "BUILD: one", "BUILD: two")...)
				w.Cloud.AddFault(awssim.Fault{Operation: "DeleteResource", Kind: awssim.Denied})
				w.run(w.plan(), deploy.ExitError)
				w.patch(aliasType, "/FunctionVersion", "1")

				w.edit("DelaySeconds: 1", "DelaySeconds: 2")
				w.wantIn(w.run(w.plan(), deploy.ExitDone).Caveats, string(words.KeptStopsRevision), "--undo-drift Live")
				w.wantLive(queueType, "DelaySeconds", "2")
				w.wantLive(versionType, "Version", "1")
				w.wantKept("Live", "FunctionVersion")

				w.run(w.planWith(undoing("Live")), deploy.ExitDone)
				w.wantLive(aliasType, "FunctionVersion", "2")
				w.wantLive(versionType, "Version", "2")
			})
		})
	}
}

func TestADeletedResourceIsBlockedUntilTheUserChooses(t *testing.T) {
	for name, resolve := range map[string]func(*driftWorld){
		"create it again": func(w *driftWorld) {
			w.run(w.planWith(undoing("Jobs")), deploy.ExitDone)
			w.wantKept("Jobs")
		},
		"drop it": func(w *driftWorld) { w.deploy(jobsQueue, "") },
	} {
		t.Run(name, func(t *testing.T) {
			inDriftWorld(t, keep, role+jobsQueue, func(w *driftWorld) {
				w.outside("DeleteQueue", members{"QueueUrl": w.object(queueType).ID})
				c := w.plan()
				w.wantWhy(c.Plan, "Jobs", words.CreateAgainWith, "--undo-drift Jobs")
				w.run(c, deploy.ExitBlocked)
				resolve(w)
			})
		})
	}
}

func TestADeletedRevisionIsCreatedAgain(t *testing.T) {
	inDriftWorld(t, keep, apiFunction+`
  Version: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Api}}`, func(w *driftWorld) {
		w.outside("DeleteResource", members{"TypeName": versionType, "Identifier": w.object(versionType).ID})
		w.want("the action", w.deploy().Item("Version", 0).Action, "create")
	})
}

func TestASavedPlanDependsOnlyOnWhatItWritesOrPublishes(t *testing.T) {
	testtool.Long(t)
	moreMemory := func(w *driftWorld) { w.configure("MemorySize", 1024) }
	otherHandler := func(w *driftWorld) { w.configure("Handler", "other.handler") }
	otherBuild := func(w *driftWorld) {
		w.configure("Environment", members{"Variables": members{"MODE": "live", "BUILD": "mine"}})
	}
	for _, c := range []struct {
		name, resources string
		afterPlan       func(*driftWorld)
		exit            int
		stays           string
	}{
		{"a kept value changes again", apiFunction, moreMemory, deploy.ExitDone, ":1024"},
		{"another value changes", apiFunction, otherHandler, deploy.ExitDone, "other.handler"},
		{"the edited value changes", apiFunction, otherBuild, deploy.ExitBlocked, "mine"},
		{"a version would copy a changed value", publishedAPI, moreMemory, deploy.ExitBlocked, ":1024"},
		{"a version would copy new code", publishedAPI, func(w *driftWorld) { w.uploadCode("late.py") }, deploy.ExitBlocked, `"BUILD":"one"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			inDriftWorld(t, keep, c.resources, func(w *driftWorld) {
				w.configure("MemorySize", 512)
				w.edit("BUILD: one", "BUILD: two", "VersionOne", "VersionTwo")
				saved := w.plan()
				c.afterPlan(w)
				w.WriteFile("reclaim.yaml", undo) // The plan's choices hold.
				w.run(saved, c.exit)
				w.wantIn(w.Cloud.State().Functions, c.stays)
			})
		})
	}
}

func TestARollbackRestoresAVariableBesideOneThatWasSetOutside(t *testing.T) {
	testtool.Long(t)
	for _, setting := range []string{keep, undo} {
		t.Run(setting, func(t *testing.T) {
			inDriftWorld(t, setting, apiFunction, func(w *driftWorld) {
				w.configure("Environment", members{"Variables": members{"MODE": "live", "BUILD": "one", "KEY": "theirs"}})
				w.edit("Environment: {Variables: {MODE: live, BUILD: one}}", "")
				run := w.run(w.plan(), deploy.ExitDone).RunID

				w.configure("Environment", members{"Variables": members{"MODE": "fixed", "KEY": "theirs"}})
				back, err := rig.PlanRollback(w.Context(), w.App, run, true)
				w.Must(err)
				w.wantWhy(back.Plan, "Api", words.RollbackThirdValue, "MODE")

				w.configure("Environment", members{"Variables": members{"KEY": "theirs"}})
				back, err = rig.PlanRollback(w.Context(), w.App, run, true)
				w.Must(err)
				w.want("it overwrites", slices.Contains(back.Plan.Item("Api", 0).Needs, plan.ApprovalOverwrite), "false")
				w.runWith(back, rig.Approved(back), deploy.ExitDone)
				w.wantIn(w.Cloud.State().Functions, `"MODE":"live"`, `"KEY":"theirs"`)
			})
		})
	}
}

func TestUndoingDriftPublishesOnlyIfTheVersionCopiedIt(t *testing.T) { // S66
	testtool.Long(t)
	const first, second = "Version0123456789", "Versionabcdef0123"
	inDriftWorld(t, keep, strings.ReplaceAll(publishedAPI, "VersionOne", first), func(w *driftWorld) {
		publishes := func(flags rig.Request) bool {
			return w.planWith(flags).Plan.Any(func(it *plan.Item) bool { return it.Marks.Publishes })
		}
		w.configure("MemorySize", 512)
		w.want("a version from before the drift is published", publishes(undoing("Api")), "false")

		w.deploy("BUILD: one", "BUILD: two", first, second)
		w.want("it is published while the drift stays", publishes(rig.Request{}), "false")
		w.want("it is published without the drift", publishes(undoing("Api")), "true")
	})
}
