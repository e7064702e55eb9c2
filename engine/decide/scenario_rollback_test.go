package decide_test

import (
	"errors"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

const notRolledBack = "blocked: not rolled back"

// onRequest makes a rollback one that the user has asked for, and not an automatic one.
var onRequest = afterStart(func(w *world) { w.shared.SetRequested() })

// S24
func TestARollbackCreatesOnlyWhatItsRunsDeleted(t *testing.T) {
	s := given(t, rollingBack, onRequest)
	s.when("nothing has changed").plans("noop").omits(words.RollbackKeepsNewOne)
	s.when("a value has changed", resized).plans("update").omits(words.RollbackReadsSecrets)
	s.when("the object is gone", gone).plans(notRolledBack).says(words.RollbackGone)
	s.when("the record is gone", brandNew).plans(notRolledBack).says(words.RollbackNoRecord)
	s.when("a retained object is gone", retained, gone).says(words.RollbackGone)
	s.when("a retained object no longer fits", assignedID, retained, reshaped).says(words.RollbackStillExists)
	s.when("the object must be replaced", renamed).plans(notRolledBack).says(words.RollbackWouldReplace)
	s.when("no edit causes the replacement", halfMade, running(decide.RunState{MayRemake: true})).
		plans(notRolledBack).omits(words.RollbackWouldReplace)
	s.when("the old object is deleted", renamed, replacementOfLastRun).plans(replaces).says(words.RollbackCreatesAgain)
	s.when("the old object is left", declares("Name: old"), predecessor()).plans(replaces).omits(words.RollbackKeepsNewOne)
	s.when("the old object is being deleted", predecessor(status(record.Deleting))).says(words.RollbackKeepsNewOne)
	s.when("an older leftover is being deleted", predecessor(status(record.Deleting)), createdBy(firstRun)).plans("noop")
	s.when("the new object fits", replacementOfLastRun).plans("noop").says(words.RollbackKeepsNewOne)
	s.when("the new object cannot be read", replacementOfLastRun, denied).omits(words.RollbackKeepsNewOne)
	s.when("the new object replaced nothing", createdBy(lastRun)).omits(words.RollbackKeepsNewOne)
	s.when("the object was imported", noIntent).plans("noop")

	secret := deployed("Note: '{{resolve:secretsmanager:db}}'")
	s.when("an update resolves a secret", secret, resized).says(words.RollbackReadsSecrets)
	s.when("nothing resolves the secret", secret).omits(words.RollbackReadsSecrets)

	s = s.and(revision, assignedID)
	s.when("a revision is gone", brandNew).plans("create").says(words.RollbackRecreates)
	s.when("a revision has moved", brandNew, sibling("Sales", removed, movedFrom("Orders"))).says(words.RollbackMovedOn)
	s.when("a revision has moved to a stack that CloudFormation now manages", brandNew,
		sibling("Sales", inOtherStack, movedFrom("Orders"), dropped(record.WhyHandedOver, time.Minute))).
		plans(notRolledBack)
	s.when("a retained revision is unproven", retained, untagged).plans("create")
	s.when("another resource has that revision", retained, sibling("Sales", recordedOutput("Id: id-orders"))).
		plans("blocked: claimed twice")
	s.when("the undone run made the revision", reshaped, createdBy(lastRun)).plans(replaces)
	s.when("an earlier run made the revision", reshaped).plans(notRolledBack)
	s.when("the undone run made another type", createdBy(lastRun), retyped).plans(notRolledBack)
	s.when("the old revision is left", had("Shape: square"), predecessor()).plans(replaces).omits(words.RollbackRecreates)
}

// S24
func TestARollbackDeletesOnlyWhatTheUndoneRunCreated(t *testing.T) {
	s := given(t, removed, createdBy(lastRun), rollingBack)
	s.when("the object has the run's nonce").plans(deletes).says(words.CreatedByRun)
	s.when("another run created it", createdBy(firstRun)).plans(notRolledBack)
	s.when("another object has its name", recreatedOutside).plans("delete").sends()
	s.when("its tags may still appear", untagged, justWritten).plans("wait needs delete")
	s.when("a policy retains that object", untagged, justWritten, deletionPolicy("Retain")).plans(notRolledBack)
	s.when("its tags have appeared", justWritten).plans(deletes)
	s.when("neither has a nonce", untagged, func(w *world) { w.record.Intent.Nonce = "" }).plans(notRolledBack)
	s.when("its create got no response", unanswered).plans(deletes).says(words.ReclaimedThenDeleted)
	s = s.and(replacementOfLastRun, status(record.Retired))
	s.when("the old object is current again", generation(1, "old", declared)).plans(deletes).
		omits(words.RollbackKeepsNewOne)
	s.when("the old object is gone", generation(1, "old", declared, gone)).plans(notRolledBack)
	s.when("the old object was just written", generation(1, "old", declared, justWritten)).plans(deletes)
	s.when("the old object has no record", generation(1, "old", declared, brandNew)).plans(notRolledBack)
	s.when("the target has neither object", generation(1, "old", gone)).plans(deletes).reads("orders")

	s = s.and(generation(1, "old", declared, unanswered, gone), onRequest)
	s.when("the plan finishes the create of the old revision", revision).plans(deletes)
	s.when("the run has not finished that create", revision, running(decide.RunState{Publishes: true})).
		plans(notRolledBack)
	s.when("the unfinished create is not of a revision").plans(deletes)

	s = given(t, destroying, createdBy(lastRun), func(w *world) { w.undo = &decide.Rollback{RunID: lastRun} })
	restores := func(o outcome) any { return o.item.OldFate != "" }
	s.when("a first deploy is undone").plans(deletes).has(restores, false)
	s.when("the object was imported", noIntent).plans(notRolledBack)
	s.when("a replacement is undone", predecessor()).plans(deletes).has(restores, true)
	s.when("that replacement cannot be read", predecessor(), denied).has(restores, false)
	s.when("the replaced object is deleted", replacementOfLastRun).plans(notRolledBack)
	s.when("it was deleted first", func(w *world) { w.record.Intent.DeleteFirst = true }).plans(notRolledBack)
	s.when("an unrelated generation is left", generation(1, "old", status(record.Retired))).has(restores, false)
}

// S24
func TestARollbackLeavesUnrelatedDrift(t *testing.T) {
	s := given(t, undoingDrift, rollingBack, live("Size: 9"))
	s.when("the undone run did not edit the value").plans("noop")
	s.when("the undone run edited the value", recorded("Size: 4")).sends("PutSize")
	s.when("the undone run was editing the value", updating("Size: 4")).sends("PutSize")
	s.when("our delete may have changed it", status(record.Deleting)).sends("PutSize")
	s.when("our update may have dropped every value", assignedID, status(record.Updating)).sends("PutSize")
	s.when("no update can drop the name", status(record.Updating)).sends()
	s.when("no update can drop a required value", assignedID, status(record.Updating),
		func(w *world) { w.schema.Param("Size").Required = true }).sends()
	s.when("our update has other values", assignedID, updating("")).sends()
	s.when("no update is unfinished", assignedID).plans("noop")
	given(t, rollingBack, live("Size: 9")).when("drift is kept").plans("noop")
	given(t, rollingBack, witnessed, echoed).when("an outside version is kept", liveOutput("Hash: h2")).plans("noop")
	given(t, undoingDrift, live("Size: 9")).when("the command is a deploy").sends("PutSize")

	recreating := func(copies resource.Copies) setup {
		return afterStart(func(w *world) { w.shared.SetRecreating(nil, map[string]resource.Copies{"Orders": copies}) })
	}
	s.when("a recreated version would publish the value", recreating(resource.Copies{})).sends("PutSize")
	s.when("that version does not copy the value", recreating(resource.Copies{Except: []string{"Size"}})).plans("noop")

	unsent := func(path value.Path) setup {
		return afterStart(func(w *world) {
			w.shared.LeaveUnsent(func(_ *record.Record, edited value.Path) bool { return edited == path })
		})
	}
	s = given(t, rollingBack)
	s.when("the undone run only recorded an edit", had("Size: 4"), unsent("Size")).plans("update").sends()
	s.when("it only recorded an addition", had("Note: a"), unsent("Note")).sends()
	s.when("it sent the edit", had("Size: 4"), unsent("Note")).sends("PutSize")
	s.when("no read shows the edit", recorded("Code: v2"), declares("Code: v1"), unsent("Code")).sends("PutCode")
	s.when("the edit is create-only", had("Shape: square"), unsent("Shape")).plans(notRolledBack)
}

// S24
func TestARollbackNamesTheOutsideValuesThatItOverwrites(t *testing.T) {
	overwrites := func(o outcome) any {
		return joined(lists.Map(o.ChangedSince(&o.item), func(f diff.Field) value.Path { return f.Path }))
	}
	s := given(t, rollingBack)
	s.when("the object has the deployed value", had("Size: 4")).has(overwrites, "")
	s.when("the object has a third value", recorded("Size: 4"), live("Size: 9")).has(overwrites, "Size")
	s.when("that value stays", live("Size: 9")).has(overwrites, "")
	s.when("that value is create-only", recorded("Shape: square"), live("Shape: oval")).has(overwrites, "")
	s.when("an unfinished update was applied", updating("Size: 4"), live("Size: 4")).has(overwrites, "")
	s.when("an unfinished update was not applied", had("Size: 4"), updating("Size: 5")).has(overwrites, "")
	s.when("neither value is live", updating("Size: 4"), live("Size: 9")).has(overwrites, "Size")
	s.when("a list is half written", deployed("Steps: [a]"), updating("Steps: [b]"), live("Steps: [a, b]")).
		has(overwrites, "")
	s.when("a list has lost an item", recorded("Steps: [a, b]"), live("Steps: [b]"), declares("Steps: [a]")).
		has(overwrites, "Steps")
	s.when("code was released outside", witnessed, recorded("Code: v2"), liveOutput("Hash: h2")).has(overwrites, "Code")
	s.when("unedited code was released outside", witnessed, had("Size: 4"), liveOutput("Hash: h2")).has(overwrites, "Code")
	s.when("the object is gone", gone).has(overwrites, "")
	s.when("the object has no record", unrecorded, resized).has(overwrites, "")
	s.when("a handler has the values", custom, resized).has(overwrites, "")

	s = s.and(declares("Note: earlier"), live("Note: default"), echoed)
	s.when("the service filled in a dropped value").has(overwrites, "")
	s.when("somebody has set a dropped value", live("Note: theirs")).has(overwrites, "Note")
}

// S24: a release has failed in a function with a hotfix. The function's hash is evidence only once its update has ended.
func TestARollbackLeavesAHotfixOnlyIfTheReleasesCodeWasNeverSent(t *testing.T) {
	function := func(w *world) {
		w.schema.Settles = true
		w.schema.Witness.Name = "Note"
	}
	hotfixed := all(live("Note: hotfix"), func(w *world) { w.goal.WasLive = values("Note: hotfix") })
	s := given(t, rollingBack, witnessed, function, live("Note: deployed"), echoed, hotfixed, updating("Code: v2"))
	s.when("the function still has the hotfix").sends()
	s.when("it has other code", live("Note: other")).sends("PutCode")
	s.when("its update has not ended", func(w *world) { w.object.Ready = false }).sends("PutCode")
	s.when("its update has failed", inFailedState).sends("PutCode")
}

// resendingProvider sends every param with each change, so it refuses a param that has only a secret's hash.
type resendingProvider struct{ provider }

func (resendingProvider) Sync(resource.Change) ([]resource.Call, error) {
	return nil, errors.New("a secret is not available")
}

// S32
func TestAStoredSourceAsksForASecretOnlyIfACallNeedsIt(t *testing.T) {
	s := given(t, fromStore, declares("Note: {Ref: Password}"), had("Note: hunter2"))
	s.when("nothing has changed").plans("noop")
	s.when("no call carries the secret", resized).plans("update").sends("PutSize")
	s.when("that update waits for a read", staleRead("Size: 4"), declares("Steps: [a]")).plans("wait")
	s.when("a call carries the secret", declares("Label: a")).plans(unsupported).says(words.SecretAgain)
	s.when("the secret has changed since", had("Note: hunter22")).says(words.SecretAgain)
	s.when("the secret has drifted", undoingDrift, live("Note: other")).says(words.SecretAgain)
	s.when("the object is new", brandNew).says(words.SecretAgain)
	s.when("the object is replaced", renamed).says(words.SecretAgain)
	s.when("the calls are not known yet", resized, with("Role", resized), declares("Code: {Fn::GetAtt: Role.Hash}")).
		says(words.SecretAgain)
	s.when("the provider refuses the update", declares("Code: refused")).says(words.SecretAgain)
	s.when("the provider refuses the tags of a rename", movedFrom("Sales"), tagsBehind, tag(resource.TagResource, "Sales"),
		extended(func(p provider) resource.Provider { return resendingProvider{p} })).says(words.SecretAgain)
	s.when("the update is denied", resized, deployed("Label: a"), declares("Label: b"), paramDenied("Label")).
		plans("blocked: access denied")
	s.when("the replacement is blocked", reshaped, replacePolicy("Retain")).omits(words.SecretAgain)
	s.when("a handler gets every property", custom, resized).says(words.SecretAgain)

	s = given(t, fromStore, declares("Steps: [a, {Ref: Password}]"))
	s.when("a list has the secret", had("Steps: [a, hunter2]")).plans("noop")
	s.when("the list has lost the secret", had("Steps: [a]")).says(words.SecretAgain)

	s = given(t, fromStore, declares("Steps: [{Fn::GetAtt: Role.Hash}, {Ref: Password}]"), had("Steps: [h1, hunter2]"))
	s.when("an unknown value beside the secret may stay", with("Role", resized)).plans("update")
	s.when("that value comes from a new object", with("Role", brandNew)).says(words.SecretAgain)
}

// S38
func TestADeployReclaimsWhatARollbackRetainedWithoutAsking(t *testing.T) {
	const asks = "reclaim needs reclaim"
	ran := func(id, verb string) setup {
		return func(w *world) { w.runs = []record.Run{{ID: id, Verb: verb}} }
	}
	s := given(t, retained, ran(lastRun, record.VerbRollback))
	s.when("the object is unchanged").plans("reclaim")
	s.when("it needs an update", resized).plans("reclaim").sends("PutSize")
	s.when("that update is refused", declares("Note: refused")).plans(unsupported)
	s.when("a deploy has retained it", ran(lastRun, record.VerbDeploy)).plans(asks)
	s.when("another run was a rollback", ran(firstRun, record.VerbRollback)).plans(asks)
	s.when("it needs a replacement", reshaped).plans(asks)
	s.when("it may need a replacement", with("Role", resized), declares("Shape: {Fn::GetAtt: Role.Hash}")).plans(asks)
	s.when("it may need an update", with("Role", resized), declares("Note: {Fn::GetAtt: Role.Hash}")).plans("reclaim")
	s.when("CloudFormation has tagged it", tag(resource.TagCloudFormation, "live")).plans(asks)
	s.when("it was once let go", generation(1, "orders", letGo)).plans(asks)
	s = s.and(dependsOn("Role"), with("Role", brandNew, assignedID))
	s.when("its dependency was deleted").plans("reclaim")
	s.when("a value awaits that dependency", declares("Note: {Ref: Role}")).says(words.ParentMissing)
}

// S24: the failed run has made a deployment that its policy retains. RoleName names the API, and Note the stage.
func TestARollbackNoticesARetainedRevisionThatStaysInService(t *testing.T) {
	staysInService := func(o outcome) any { return o.RetainsServed(&o.item) }
	ofStage := deployed("RoleName: api, Note: prod")
	deployment := func(w *world) {
		all(assignedID, revision, ofStage)(w)
		w.schema.Stage = &resource.Stage{Type: "Test::Shop::Stage", Param: "Note", Serves: "Id"}
	}
	stage := with("Stage", unrecorded, ofStage, live("Id: id-orders"), func(w *world) { w.schema.Key = []string{"RoleName", "Note"} })
	s := given(t, deployment, stage, destroying, createdBy(lastRun), deletionPolicy("Retain"))
	s.when("the command is a destroy").plans("retain").has(staysInService, false)
	s = s.and(func(w *world) { w.undo = &decide.Rollback{RunID: lastRun} })
	s.when("the stage serves it").plans("retain").has(staysInService, true)
	s.when("the stage serves another", with("Stage", live("Id: other"))).plans("retain").has(staysInService, false)
	s.when("the rollback restores its predecessor", predecessor()).plans("retain").has(staysInService, false)
	s.when("no policy retains it", deletionPolicy("Delete")).has(staysInService, false)
}
