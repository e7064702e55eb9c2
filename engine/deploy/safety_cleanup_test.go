package deploy

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/invariant"
)

// S60
func TestDeletesWaitForEveryChangeThatMayReplaceTheirObjects(t *testing.T) {
	unapproved := needing(plan.ApprovalChange)
	when := safetyRule(t, func(s *situation) bool { return s.deployment.deletesWaitFor() != "" },
		ifAlsoPlanned("Old", action.Delete))
	when("an update is done", false, ifEnded("Orders", event.Done))
	when("an update was needless", false, ifEnded("Orders", event.Unchanged))
	when("an update is stale", true, ifEnded("Orders", event.Stale))
	when("an update was skipped", false, ifEnded("Orders", event.Skipped))
	when("an update is not approved", false, ifPlanned(action.Update, unapproved))
	when("an update is blocked", false, ifPlanned(action.Blocked, func(it *plan.Item) { it.Status = record.Created }))
	when("a create is not approved", true, ifPlanned(action.Create, unapproved))
	when("the user has unticked a create", true, ifPlanned(action.Create, unapproved),
		func(s *situation) { s.request.Picked = true })
	when("--only leaves a create out", false, ifPlanned(action.Create, unapproved),
		func(s *situation) { s.request.Selected = []string{"Old"} })
}

// S60, S62
func TestADeleteWaitsForTheOtherStacks(t *testing.T) {
	behind := ifSoFar(func(s *situation) { s.deployment.others.behind = "web" })
	imported := ifSoFar(func(s *situation) { s.deployment.others.kept = map[record.Ref]state.Use{s.planned.Ref(): {}} })
	ofRelease := func(s *situation) { s.request.Release = &record.Command{Undoes: "run-1"} }
	when := safetyRule(t, func(s *situation) event.Result { return s.deployment.whyNotStart(s.task).result },
		ifPlanned(action.Delete), ifRecorded("Orders"))
	when("no stack uses the object", goesOn)
	when("another stack uses the object", event.Blocked, imported)
	when("another stack may roll back", event.Skipped, behind)
	when("the resource only moves", goesOn, behind,
		ifPlanned(action.Retain, func(it *plan.Item) { it.MovesTo.ID = "Sales" }))
	when("the app is destroyed", goesOn, behind, ifVerb(plan.VerbDestroy))
	when("a release is rolled back", goesOn, ifVerb(plan.VerbRollback), ofRelease)
	when("another stack of it is not", event.Skipped, behind, ifVerb(plan.VerbRollback), ofRelease)

	leaves := safetyRule(t, func(s *situation) int { return len(s.deployment.leaving()) }, ifRecorded("Orders"))
	leaves("an object is deleted", 1, ifPlanned(action.Delete))
	leaves("an object is updated", 0)
	leaves("the delete is not approved", 0, ifPlanned(action.Delete, needing(plan.ApprovalDelete)))
	leaves("the delete is blocked", 0, ifPlanned(action.Blocked, func(it *plan.Item) { it.Removal = true }))
	leaves("the resource moves", 0, ifPlanned(action.Retain, func(it *plan.Item) { it.MovesTo.ID = "Sales" }))
}

// S95. Orders reads a stream that another change is about to close.
func TestAReaderCountsAsSwitchingOnlyIfItsChangeWillRun(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		reader := &state.Reader{Ref: s.planned.Ref()}
		_, willRun := s.deployment.changeOfReader(state.Use{By: s.stack, Reader: reader})
		return willRun
	}, ifAlsoPlanned("Group", action.Create, needing(plan.ApprovalChange)))
	when("its update is approved", true)
	when("it is not approved", false, ifPlanned(action.Update, needing(plan.ApprovalChange)))
	when("it is blocked", false, ifPlanned(action.Blocked))
	when("it waits for a create that is not approved", false, ifPlanned(action.Update, runningAfter("Group")))
}

// S93. The user lets go of Orders, which has data and uses Key.
func TestDataIsLetGoOnlyAfterWhatStaysWithIt(t *testing.T) {
	named := needing(plan.ApprovalLetGo)
	serving := func(id string) itemOption { return func(it *plan.Item) { it.Serves = id } }
	isUsed := func(it *plan.Item) { it.DependsOn = []string{"Orders"} } // A removal lists its dependents.
	withoutData := ifType(ordersType, func(s *resource.Schema) { s.DataBearing = false })
	when := safetyRule(t, func(s *situation) event.Result { return s.deployment.ownObstacle(s.task).result },
		ifPlanned(action.Retain, named), ifGranted(plan.ApprovalLetGo), ifRecorded("Orders"), ifRecorded("Key"),
		ifType(ordersType, func(s *resource.Schema) { s.DataBearing = true }))
	sharedKey := ifAlsoPlanned("Key", action.Retain, isUsed, serving("Sales"))
	when("the key stays with it", event.Skipped, ifAlsoPlanned("Key", action.Retain, serving("Orders")))
	when("the key stays with other data that shares it", event.Skipped, sharedKey)
	when("it shares that key, but has no data", goesOn, sharedKey, withoutData)
	when("it shares that key, but only stays with other data itself", goesOn, sharedKey,
		ifPlanned(action.Retain, serving("Sales")))
	when("only other data uses the key", goesOn, ifAlsoPlanned("Key", action.Retain, serving("Sales")))
	when("the user has named the key too", goesOn, ifAlsoPlanned("Key", action.Retain, isUsed, named))
	when("the key is deleted", goesOn, ifAlsoPlanned("Key", action.Delete, isUsed, serving("Sales")))
}

// Orders is a permission to call a function, and the rollback has not yet restored the caller.
func TestARollbackDelaysOnlyTheDeleteOfAPermissionThatItRestores(t *testing.T) {
	impliedByYes := func(it *plan.Item) { it.Marks.ImpliedByYes = true }
	when := safetyRule(t, func(s *situation) event.Result { return s.deployment.ownObstacle(s.task).result },
		ifVerb(plan.VerbRollback), ifRecorded("Orders"), ifPlanned(action.Delete, impliedByYes),
		ifAlsoPlanned("Caller", action.Update), ifType(ordersType, func(s *resource.Schema) { s.PermitsCaller = "Label" }))
	when("the release's permission is deleted", event.Skipped)
	when("the caller is restored", goesOn, ifEnded("Caller", event.Done))
	when("the earlier permission is created", goesOn, ifPlanned(action.Replace, impliedByYes))
	when("the delete has its own approval", goesOn, ifPlanned(action.Delete))
	when("the earlier template has no such permission", goesOn,
		func(s *situation) { s.template = "Resources: {Caller: {Type: " + otherType + "}}" })
	when("it is no permission", goesOn, ifType(ordersType, func(s *resource.Schema) { s.PermitsCaller = "" }))
	when("the run is a deploy", goesOn, ifVerb(plan.VerbDeploy))
}

// S22
func TestAReplacementDeletesOnlyTheObjectThatItsPlanNamed(t *testing.T) {
	old := func(name string) itemOption { return func(it *plan.Item) { it.Old = name } }
	when := safetyRule(t, func(s *situation) bool { return s.deployment.replacedBy(s.planned) != nil },
		ifRecorded("Orders", asReplaced), ifRecorded("Orders"))
	when("an earlier run of the plan has replaced it", true, ifPlanned(action.Replace, old("orders")))
	when("the replacement is not approved", false, ifPlanned(action.Replace, old("orders"), needing(plan.ApprovalReplace)))
	when("the replacement is blocked", false, ifPlanned(action.Blocked, old("orders")))
	when("the plan names another object", false, ifPlanned(action.Replace, old("other")))
	when("the object has its own item", false, ifPlanned(action.Replace, old("orders")),
		ifAlsoPlanned("Orders", action.Delete, func(it *plan.Item) { it.Gen = 1 }))

	removes := safetyRule(t, func(s *situation) event.Result {
		s.deployment.removeReplaced(s.ctx, s.planned, &s.stored[0])
		return s.deployment.items[0].Result
	}, ifRecorded("Orders", asReplaced))
	removes("the new object is unfinished", event.Skipped, ifRecorded("Orders", inStatus(record.Acknowledged)))

	deletesFirst := safetyRule(t, func(s *situation) bool { return s.deployment.deleteEarly(s.ctx, s.planned.Ref(), false) })
	first := ifPlanned(action.Replace, func(it *plan.Item) { it.Order = plan.DeleteFirst })
	deletesFirst("the plan creates first", false, ifPlanned(action.Replace), ifRecorded("Orders"))
	deletesFirst("the record is newer than the plan", false, first,
		ifRecorded("Orders", func(r *record.Record) { r.Rev = 9 }))
	deletesFirst("the record is gone", false, first)
}

// S22: a service may respond to a create with the old object.
func TestAnOldGenerationIsNotDeletedIfItIsTheNewObject(t *testing.T) {
	has := func(claim string, identity resource.Identity) recordOption {
		return func(r *record.Record) {
			r.Claim = claim
			r.Identity = identity
		}
	}
	id := resource.Identity{UniqueID: "U1"}
	second := resource.Identity{CreatedAt: fakes.Now}
	var none resource.Identity
	for name, c := range map[string]struct {
		old, next recordOption
		shared    bool
	}{
		"two names have one ID":       {has("a", id), has("b", id), true},
		"two names are equally old":   {has("a", second), has("b", second), false},
		"one name is equally old":     {has("a", second), has("a", second), true},
		"only the old name is known":  {has("a", second), has("", second), true},
		"only the new name is known":  {has("", second), has("a", second), true},
		"only the name is the same":   {has("a", none), has("a", none), true},
		"nothing is known of the old": {has("", none), has("a", none), false},
		"nothing is known of either":  {has("", none), has("", none), false},
	} {
		when := safetyRule(t, func(s *situation) bool { return s.sharesObject(&s.stored[0]) })
		when(name, c.shared, ifRecorded("Orders", asReplaced, c.old), ifRecorded("Orders", c.next))
	}
}

// S22
func TestARefusedReplacementBlamesOnlyItsPredecessor(t *testing.T) {
	successor := func(in record.Intent) premise {
		in.Params = fakes.Params()
		return ifRecorded("Orders", func(r *record.Record) { r.Intent = &in })
	}
	when := safetyRule(t, func(s *situation) bool {
		return s.conflictingOld(s.record(), &resource.Error{Kind: resource.AlreadyExists}) != nil
	})
	replaces := successor(record.Intent{Replaces: 1})
	when("both have one name", true, replaces, ifRecorded("Orders", asReplaced))
	when("the names differ", false, replaces,
		ifRecorded("Orders", asReplaced, func(r *record.Record) { r.Params["Name"] = value.Of("old") }))
	when("the types differ", false, replaces,
		ifRecorded("Orders", asReplaced, func(r *record.Record) { r.Type = otherType }))
	when("the old object is being deleted", false, replaces, ifRecorded("Orders", asReplaced, inStatus(record.Deleting)))
	when("the old object is deleted", false, replaces)
	when("the run deletes first", false, successor(record.Intent{Replaces: 1, DeleteFirst: true}),
		ifRecorded("Orders", asReplaced))
	when("a recovery has no template", false, replaces, ifRecorded("Orders", asReplaced), ifRecovering)
}

// S48
func TestAnOldDefaultIDIsDeletedOnlyThroughItsOwnHandler(t *testing.T) {
	handler := value.Map{resource.ServiceToken: value.Of("handler")}
	tombstone := &record.Tombstone{ID: "Orders", Type: ordersType, Gen: 1,
		Key: resource.Key{resource.PhysicalID: "old"}, Params: handler}
	custom := func(r *record.Record) {
		r.Custom = &record.Custom{}
		r.Params = handler
	}
	when := safetyRule(t, func(s *situation) event.Result {
		_, end := s.restoreDefaultID(tombstone)
		return end.result
	})
	when("the resource has a new ID", goesOn, ifRecorded("Orders", custom))
	when("the resource is gone", event.Blocked)
	when("it has the old ID again", event.Blocked,
		ifRecorded("Orders", custom, func(r *record.Record) { r.Physical = "old" }))
	when("it has another handler", event.Blocked, ifRecorded("Orders", custom, func(r *record.Record) { r.Params = nil }))
	when("it has another type", event.Blocked, ifRecorded("Orders", custom, func(r *record.Record) { r.Type = otherType }))
	when("it is no successor", event.Blocked, ifRecorded("Orders", custom, func(r *record.Record) { r.Gen = 1 }))
}

// S60
func TestOnlyALiveReleaseIsReportedAsLackingJustItsCleanUp(t *testing.T) {
	after := func(other event.Result) func(string, bool, ...premise) {
		items := []ItemResult{{ID: "Orders", Result: event.Failed}, {ID: "Other", Result: other}}
		return safetyRule(t, func(s *situation) bool { return len(s.leftToDelete(items)) > 0 })
	}
	after(event.Done)("only a delete has failed", true, ifLive)
	after(event.Done)("an update has failed", false)
	after(event.Done)("the user has stopped the run", false, ifLive, ifDraining(whyInterrupted))
	after(event.Kept)("another resource is retained", true, ifLive)
	after(event.Blocked)("another delete is not approved", false, ifLive)
}

func TestAReplicatedRevisionMayStayOnlyIfItsSuccessorDoesNotNeedItsPlace(t *testing.T) {
	revision := ifType(ordersType, func(s *resource.Schema) { s.Revision = true })
	mayStay := safetyRule(t, func(s *situation) bool {
		return s.mayLeaveRevision(invariant.Must(s.observe(s.ctx)))
	}, ifRecorded("Orders"), ifPlanned(action.Delete))
	mayStay("a new revision is live", true, revision)
	mayStay("the new revision waits for the delete", false, revision,
		ifSoFar(func(s *situation) { s.deletesFirst = true }))
	mayStay("the object is no revision", false)
}

// S24
func TestOnlyAFailedReleaseRollsItselfBack(t *testing.T) {
	undoesUpdates := func(s *situation) { s.request.OnFailure.UndoUpdates = true }
	created := ifRecorded("Orders", func(r *record.Record) { r.Intent.RunID = currentRun })
	hasTarget := ifSoFar(func(s *situation) { s.canGoBack = true })
	after := func(result event.Result) func(*situation) bool {
		return func(s *situation) bool {
			s.deployment.addResult(s.planned, ItemResult{Result: result})
			return s.deployment.needsRollback(s.ctx, &Outcome{Items: s.deployment.items})
		}
	}
	onFailure := func(s *situation) { s.request.OnFailure = &OnFailure{} }
	when := safetyRule(t, after(event.Failed), onFailure)
	when("the run has created something", true, created)
	when("the run has updated something", true, ifWritten, hasTarget, undoesUpdates)
	when("updates are to stay", false, ifWritten, hasTarget)
	when("there is no earlier deploy", false, ifWritten, undoesUpdates)
	when("the run has written nothing", false, hasTarget, undoesUpdates)
	when("an earlier attempt has", true, undoesUpdates,
		ifSoFar(func(s *situation) { s.earlier.Updated = []string{"Orders"} }))
	when("only the clean-up has failed", false, created, ifLive)
	when("the user has interrupted the run", false, created, ifDraining(whyInterrupted))
	when("the user has stopped it", false, created, ifCancelled)
	when("the lock is lost after the failure", false, created, ifDraining(whyFailed), ifLockLost)

	when = safetyRule(t, after(event.Blocked), onFailure, created)
	when("the run has blocked an approved change", true)
	when("the change was not approved", false, ifPlanned(action.Update, needing(plan.ApprovalChange)))
	when("the plan has blocked it", false, ifPlanned(action.Blocked))
	when("the run has blocked a delete", false, ifPlanned(action.Delete))
	safetyRule(t, after(event.Done), onFailure, created)("nothing has failed", false)
}

// S69
func TestAnUnchangedResourceIsReadAgainBeforeItIsPublished(t *testing.T) {
	hasCode := ifType(ordersType, func(s *resource.Schema) { s.Witness.Name = "Hash" })
	copiesCode := ifType(otherType, func(s *resource.Schema) { s.Captures = true })
	version := func(kind action.Kind) premise { return ifAlsoPlanned("Version", kind, runningAfter("Orders")) }
	when := safetyRule(t, func(s *situation) bool { return s.deployment.isAboutToBePublished(s.planned) })
	when("a version is created", true, hasCode, copiesCode, version(action.Create))
	when("a version is replaced", true, hasCode, copiesCode, version(action.Replace))
	when("the version stays", false, hasCode, copiesCode, version(action.Noop))
	when("the version is of something else", false, hasCode, copiesCode, ifAlsoPlanned("Version", action.Create))
	when("the dependent is no version", false, hasCode, version(action.Create))
	when("no read shows the code", false, copiesCode, version(action.Create))
}

// S8, S9, S45
func TestOnlyAConclusiveResponseSavesTheReadAfterACreate(t *testing.T) {
	attempts := func(token string, count int) premise {
		return ifRecorded("Orders", func(r *record.Record) {
			r.Intent = &record.Intent{Token: token, Attempts: make([]record.Attempt, count)}
		})
	}
	when := safetyRule(t, func(s *situation) bool { return conclusive(s.provider.Schema(), s.record()) })
	when("the first attempt succeeds", true, attempts("token", 1))
	when("a retry succeeds", true, attempts("", 2))
	when("a token repeats an old response", false, attempts("token", 2))
	when("the object is half made", false, ifRecorded("Orders", func(r *record.Record) { r.Incomplete = "failed" }))
	when("the create may overwrite", false, attempts("", 1),
		ifType(ordersType, func(s *resource.Schema) { s.Identity = resource.Upsert }))
	when("the service keeps working", false, attempts("", 1),
		ifType(ordersType, func(s *resource.Schema) { s.Settles = true }))

	when = safetyRule(t, func(s *situation) bool { return s.attachHalfMade(s.ctx, s.record()) }, ifRecorded("Orders"))
	when("a read shows the half-made object", true)
	when("a read shows another object", false, ifReads(showing(otherUniqueIDShown)))
	when("a read shows nothing", false, ifReads(reading{fails: resource.NotFound}))
}

// S24. The plan is the automatic rollback of run-1.
func TestAnAutomaticRollbackUndoesOnlyTheFailedRun(t *testing.T) {
	failedRunOf := func(s *situation, changedEarlier ...string) *failedRun {
		s.plan.RolledBackRun = "run-1"
		f := &failedRun{back: s.plan, records: s.records, changedEarlier: map[string]bool{}}
		for _, id := range changedEarlier {
			f.changedEarlier[id] = true
		}
		return f
	}
	madeBy := func(run string) premise {
		return ifRecorded("Orders", func(r *record.Record) { r.Intent.RunID = run })
	}
	deletes := func(changedEarlier ...string) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool { return !failedRunOf(s, changedEarlier...).skips().has("Orders") },
			ifPlanned(action.Delete))
	}
	movedBack := func(s *situation) {
		s.request.Plan.Moves = []record.Move{{From: record.Address{ID: "Sales"}, To: record.Address{ID: "Orders"}}}
		s.stored[0].ID = "Sales"
	}
	when := deletes()
	when("the run has created the object", true, madeBy("run-1"))
	when("an earlier run has", false, madeBy("run-0"))
	when("the object was taken over", false, ifRecorded("Orders", func(r *record.Record) { r.Origin = record.ByAdopt }))
	when("its record is gone", false)
	when("the run's plan showed no new object", false, madeBy("run-1"), ifPlanned(action.Delete, needing(plan.ApprovalDelete)))

	afterEarlierChange := deletes("Orders")
	afterEarlierChange("the object has replaced nothing", true, madeBy("run-1"))
	afterEarlierChange("its predecessor stays replaced", false, madeBy("run-1"), ifRecorded("Orders", asReplaced))
	afterEarlierChange("it stays renamed", false, madeBy("run-1"), movedBack)

	dependentsRun := safetyRule(t, func(s *situation) bool { return failedRunOf(s, "Orders").skips().inPlace["Orders"] },
		madeBy("run-0"))
	dependentsRun("an update is skipped", true)
	dependentsRun("a replacement is skipped", false, ifPlanned(action.Replace))
	dependentsRun("the return to an old object is skipped", false,
		ifPlanned(action.Update, func(it *plan.Item) { it.Restores = 1 }))
	dependentsRun("a rename is skipped", false, movedBack)
	inGroup := func(it *plan.Item) { it.Group = "api" }
	dependentsRun("a part of a group is skipped", false, ifPlanned(action.Update, inGroup), ifAlsoPlanned("Policy", action.Update, inGroup))
	dependentsRun("the rest of its group only publishes", true, ifPlanned(action.Update, inGroup),
		ifAlsoPlanned("Live", action.Update, inGroup, func(it *plan.Item) { it.Marks.Carries = true }))
}

// S23
func TestARollbackIgnoresOnlyASuccessorThatWasNeverCreated(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool { return s.deployment.createdNothing(&s.stored[0]) },
		ifPlanned(action.Delete, sendingNothing), ifRecorded("Orders", inStatus(record.Creating), func(r *record.Record) {
			r.Intent.Attempts = []record.Attempt{{Outcome: verdict.Rejected}}
		}))
	when("its create was refused", true)
	when("its create got no answer", false, func(s *situation) { s.stored[0].Intent.Attempts[0].Outcome = verdict.Sent })
	when("the plan has found an object", false, ifPlanned(action.Delete))
	when("the plan retains an object", false, ifPlanned(action.Retain))
	when("its record has changed since the plan", false, func(s *situation) { s.stored[0].Rev++ })
	when("the plan lacks it", false, func(s *situation) { s.stored[0].ID = "Sales" })
}

func TestAnObjectThatGoesWithItsParentLeavesNoTombstone(t *testing.T) {
	when := safetyRule(t, func(s *situation) int {
		subject := &decide.Subject{}
		subject.Record = &s.stored[0]
		subject.Look.Obs = fakes.Observation()
		end := s.delete(s.ctx, subject, s.planned)
		if end.result != event.Done {
			t.Errorf("the delete ended as %s: %v", end.result, end.why)
		}
		return len(s.records.Tombstones())
	}, ifRecorded("Orders"), ifPlanned(action.Delete, sendingNothing))
	when("the object is no longer ours", 1)
	when("its type has no delete", 0, ifType(ordersType, func(schema *resource.Schema) { schema.Undeletable = true }))
}
