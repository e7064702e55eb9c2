package deploy

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

func permitResult(s *situation) event.Result { return s.permit(&s.decided).result }

// afterOutsideChange marks a decision whose read differs from the plan's.
func afterOutsideChange(it *plan.Item) { it.InputHash = "changed" }

func havingFinding(f recovery.Finding) itemOption { return func(it *plan.Item) { it.Finding = &f } }

// sizeField is the comparison of Size, whose deployed value is 3.
func sizeField(v diff.Verdict, desired, observed int) itemOption {
	return havingField(diff.Field{Path: "Size", Verdict: v, Desired: value.Of(desired), Observed: value.Of(observed),
		Recorded: value.Of(3)})
}

var (
	sizeUnchanged = sizeField(diff.Match, 3, 3)
	sizeEdited    = sizeField(diff.Differs, 4, 3)
	sizeDrifted   = sizeField(diff.Differs, 3, 9)

	ifDependencyReplaced = ifSoFar(func(s *situation) { s.follows = true })
	ifRefusedInPlace     = ifSoFar(func(s *situation) { s.refusedInPlace = []value.Path{"Size"} })
)

// S17
func TestARunTakesOnlyTheActionThatItsPlanShowed(t *testing.T) {
	when := safetyRule(t, permitResult, ifRecorded("Orders"))
	when("nothing has changed", goesOn, ifDecided(action.Update))
	when("the object has changed", event.Stale, ifDecided(action.Update, afterOutsideChange))
	when("the run itself has changed it", goesOn, ifDecided(action.Update, afterOutsideChange), ifActed)
	when("the object is gone", event.Stale, ifDecided(action.Create))
	when("an update has become a replacement", event.Stale, ifDecided(action.Replace))
	when("that happens after a call", event.Blocked, ifDecided(action.Replace), ifActed)
	when("AWS has refused the update", goesOn, ifDecided(action.Replace), ifActed, ifRefusedInPlace)
	when("the plan has foreseen a replacement", goesOn, ifPlanned(action.Update, possiblyReplacing),
		ifDecided(action.Replace))
	when("that object is gone", event.Stale, ifPlanned(action.Update, possiblyReplacing), ifDecided(action.Create))
	when("a reclaim has foreseen one", goesOn, ifPlanned(action.Reclaim, needing(plan.ApprovalReplace)),
		ifDecided(action.Replace), ifActed)
	when("a new dependency causes an update", goesOn, ifPlanned(action.Noop), ifDecided(action.Update),
		ifDependencyReplaced)
	when("it causes a replacement", goesOn, ifPlanned(action.Noop), ifDecided(action.Replace), ifDependencyReplaced)
	when("that dependent is gone", event.Stale, ifPlanned(action.Noop), ifDecided(action.Create), ifDependencyReplaced)
	when("an unchanged object needs an update", event.Stale, ifPlanned(action.Noop), ifDecided(action.Update))
	when("an object is taken over", goesOn, ifPlanned(action.Adopt), ifDecided(action.Adopt))
	when("a second object would be taken over", event.Stale, ifPlanned(action.Adopt), ifDecided(action.Adopt), ifActed)
	when("a wait ends in a create", goesOn, ifPlanned(action.Wait), ifDecided(action.Create))
	when("a wait ends in a replacement", event.Stale, ifPlanned(action.Wait), ifDecided(action.Replace), ifActed)
	when("an object to delete is gone", goesOn, ifPlanned(action.Delete),
		ifDecided(action.Delete, sendingNothing, afterOutsideChange))
	when("an object to delete has changed", event.Stale, ifPlanned(action.Delete),
		ifDecided(action.Delete, afterOutsideChange))
	when("an object to delete is not ours", event.Stale, ifPlanned(action.Delete), ifDecided(action.Retain))

	goesWithParent := ifPlanned(action.Delete, func(it *plan.Item) {
		it.PolicyDelete = record.PolicyRetain
		it.Marks.GoesWithParent = true
	})
	when("a version is left to its parent's delete", goesOn, goesWithParent, ifDecided(action.Retain))
	when("that version would be deleted itself", event.Stale, goesWithParent, ifDecided(action.Delete, afterOutsideChange))

	hasReplaced := ifSoFar(func(s *situation) { s.replaced = true })
	halfDeleted := func(it *plan.Item) { it.Status = record.Deleting }
	when = safetyRule(t, permitResult, ifRecorded("Orders"), ifPlanned(action.Replace))
	when("an update is enough", goesOn, ifDecided(action.Update))
	when("that update has an unshown field", event.Stale, ifDecided(action.Update, sizeDrifted))
	when("the new object is completed", goesOn, ifDecided(action.Update, sizeDrifted), ifActed)
	when("the new object would be replaced again", event.Failed, ifDecided(action.Replace), hasReplaced)
	when("the new object is updated", goesOn, ifDecided(action.Update), hasReplaced)
	when("the old object is gone", event.Stale, ifDecided(action.Create))
	when("our own delete has removed it", goesOn, ifPlanned(action.Replace, halfDeleted), ifDecided(action.Create))
	when("that object has changed", event.Stale, ifPlanned(action.Replace, halfDeleted),
		ifDecided(action.Replace, afterOutsideChange))
	when("the plan wanted that object back", event.Stale, ifPlanned(action.Update, halfDeleted), ifDecided(action.Create))

	wasRefused := havingFinding(recovery.Finding{NeverRan: true})
	when = safetyRule(t, permitResult, ifDecided(action.Create, afterOutsideChange))
	when("a refused create has a new key", goesOn, ifPlanned(action.Create, wasRefused))
	when("that create may have run", event.Stale, ifPlanned(action.Create, havingFinding(recovery.Finding{})))
	when("no create was sent", event.Stale, ifPlanned(action.Create))
	when("its finding has changed", event.Stale, ifPlanned(action.Create, wasRefused),
		ifDecided(action.Create, wasRefused, afterOutsideChange))
	when("an object is at the new key", event.Stale, ifPlanned(action.Create, wasRefused), ifDecided(action.Reclaim))
}

// S25
func TestAnApprovalOfAnotherLossAsksForANewPlanIfThatPlanWouldShowTheLoss(t *testing.T) {
	losing := func(data string) itemOption {
		return func(it *plan.Item) {
			it.Needs = []plan.Approval{plan.ApprovalDataLoss}
			it.Lose(words.LosesByUpdate.With(data))
		}
	}
	when := safetyRule(t, func(s *situation) event.Result { return s.permitEffect(&s.decided).result },
		ifPlanned(action.Update, losing("old events")), ifGranted(plan.ApprovalDataLoss))
	when("the loss is the planned one", goesOn, ifDecided(action.Update, losing("old events")))
	when("a replacement loses other data", event.Stale, ifDecided(action.Replace, losing("backups")))
	when("a refused update causes it", event.Blocked, ifDecided(action.Replace, losing("backups")), ifRefusedInPlace)
	when("an update follows that refusal", event.Stale, ifDecided(action.Update, losing("backups")), ifRefusedInPlace)
}

// S17, S88
func TestASavedPlanMayFinishItsOwnUpdate(t *testing.T) {
	stillRuns := ifRecorded("Orders", func(r *record.Record) { r.InFlight = &record.InFlight{Request: "request-1"} })
	when := safetyRule(t, permitResult, ifDecided(action.Update, afterOutsideChange))
	when("its request still runs", goesOn, stillRuns)
	when("its request has ended", goesOn, ifRecorded("Orders"),
		ifSoFar(func(s *situation) { s.earlierRequest.resolved = true }))
	when("a value must be sent", event.Stale, stillRuns, ifPlanned(action.Update, sizeEdited),
		ifDecided(action.Update, sizeDrifted, afterOutsideChange))
	when("the plan had no update", event.Stale, stillRuns, ifPlanned(action.Noop))
	when("the plan is of another generation", event.Stale, stillRuns,
		ifPlanned(action.Update, func(it *plan.Item) { it.Gen = 1 }))
	when("the object is gone", event.Stale, stillRuns, ifDecided(action.Create))
}

// S17, S84
func TestARunWritesOnlyTheFieldsThatItsPlanShowed(t *testing.T) {
	writes := func(planned, decided itemOption) premise {
		return func(s *situation) {
			ifPlanned(action.Update, planned)(s)
			ifDecided(action.Update, decided)(s)
		}
	}
	when := safetyRule(t, permitResult, ifActed)
	when("the plan showed the field", goesOn, writes(sizeEdited, sizeEdited))
	when("the field has drifted since", event.Stale, writes(sizeUnchanged, sizeDrifted))
	when("a dependency has given it a new value", goesOn, writes(sizeUnchanged, sizeEdited))
	when("that value is write-only", goesOn, writes(sizeUnchanged, sizeField(diff.Changed, 4, 3)))
	when("it would be removed", event.Stale, writes(sizeUnchanged, sizeField(diff.Removed, 0, 3)))
	when("the plan could not compare it", goesOn, writes(sizeField(diff.Unverified, 3, 3), sizeDrifted))
	when("the plan lacks it", event.Stale,
		ifDecided(action.Update, havingField(diff.Field{Path: "Note", Verdict: diff.Differs})))
	when("it has both changed and drifted", event.Stale, writes(sizeUnchanged, sizeField(diff.Differs, 4, 9)))
	when("it follows a replaced dependency", goesOn, ifDecided(action.Update, sizeEdited), ifDependencyReplaced)
	when("it has drifted beside that dependency", event.Stale, ifDecided(action.Update, sizeDrifted), ifDependencyReplaced)

	code := func(f diff.Field) itemOption {
		f.Path = "Code"
		return havingField(f)
	}
	unread := code(diff.Field{Verdict: diff.Unverified})
	hotfixed := code(diff.Field{Verdict: diff.Differs, Overwrites: true})
	when = safetyRule(t, permitResult, ifActed,
		ifType(ordersType,
			func(s *resource.Schema) { s.Witness = resource.Witness{Name: "Hash", Sources: []string{"Code"}} }))
	when("a hotfix came after the plan", event.Stale, writes(unread, hotfixed))
	when("the plan showed the hotfix", goesOn, writes(hotfixed, hotfixed))
	when("a dependency has changed the code", goesOn, writes(unread, code(diff.Field{Verdict: diff.Changed})))

	when = safetyRule(t, permitResult, ifPlanned(action.Wait, func(it *plan.Item) { it.Status = record.Created }))
	when("a wait shows an edit", goesOn, ifDecided(action.Update, sizeEdited))
	when("a wait shows a match", goesOn, ifDecided(action.Update, sizeUnchanged))
	when("a wait shows drift", event.Stale, ifDecided(action.Update, sizeDrifted))
	when("a wait shows no object", goesOn,
		ifDecided(action.Create, havingField(diff.Field{Path: "Size", Verdict: diff.Differs})))
	when("our own edit is written again", goesOn, ifDecided(action.Update, sizeDrifted),
		ifSoFar(func(s *situation) { s.editedParams = []string{"Size"} }))
}

// S25
func TestAnApprovalCoversOnlyTheOrdinaryStepsAfterIt(t *testing.T) {
	dropsRecord := ifDecided(action.Delete, sendingNothing, needing(plan.ApprovalChange))
	when := safetyRule(t, permitResult, ifPlanned(action.Delete, needing(plan.ApprovalDelete)))
	when("the delete is approved", goesOn, ifGranted(plan.ApprovalDelete), ifDecided(action.Delete, needing(plan.ApprovalDelete)))
	when("only the record is left", goesOn, ifGranted(plan.ApprovalDelete), dropsRecord)
	when("nothing is approved", event.Blocked, dropsRecord)
	when("the task has begun", goesOn, dropsRecord, ifActed)
	when("the object has become doubtful", event.Blocked, ifGranted(plan.ApprovalDelete),
		ifDecided(action.Delete, needing(plan.ApprovalDelete, plan.ApprovalPresumed)))

	unguarded := needing(plan.ApprovalUnguarded)
	when("an approval would pass an unshown guard", event.Stale, ifPlanned(action.Replace), ifGranted(plan.ApprovalUnguarded),
		ifDecided(action.Replace, unguarded))
}

// S19, S79
func TestARecoveryDoesOnlyWhatNeedsNoPlan(t *testing.T) {
	const leavesIt = event.Done
	retries := ifDecided(action.Create, havingFinding(recovery.Finding{}))
	guarded := ifSoFar(func(s *situation) { s.noWrite = true })
	hasRollouts := ifSoFar(func(s *situation) {
		s.provider = struct {
			resource.Provider
			resource.RolloutProvider
		}{Provider: s.provider}
	})
	when := safetyRule(t, permitResult, ifRecovering)
	when("a create is retried", goesOn, retries)
	when("that create is being rolled back", leavesIt, retries, ifSoFar(func(s *situation) { s.noRetry = true }))
	when("a new create would be sent", leavesIt, ifDecided(action.Create))
	when("a create is completed", goesOn, ifDecided(action.Update, sizeEdited))
	when("the update loses data", leavesIt, ifDecided(action.Update, func(it *plan.Item) { it.Loss = "old events" }))
	when("the object may not be ours", leavesIt, ifDecided(action.Update, needing(plan.ApprovalPresumed)))
	when("a guard forbids the update", leavesIt, ifDecided(action.Update, sizeEdited), guarded)
	when("the update may need a rollout", leavesIt, ifDecided(action.Update, sizeEdited), hasRollouts)
	when("only the record changes", goesOn, ifDecided(action.Update), guarded, hasRollouts)
}

// S17
func TestADecisionAppliesOnlyToWhatTheUserSaw(t *testing.T) {
	offered := []recovery.Option{{Choice: action.Retry}}
	finding := recovery.Finding{Rev: 4, InputHash: "seen", Verdict: verdict.Uncertain, Offered: offered}
	deciding := func(change func(*record.Decision)) premise {
		return ifSoFar(func(s *situation) {
			s.decision = &record.Decision{Choice: action.Retry, Rev: 4, InputHash: "seen", Verdict: verdict.Uncertain}
			change(s.decision)
		})
	}
	subject := &decide.Subject{Observed: decide.Observed{Finding: &finding}}
	ofObject := safetyRule(t, func(s *situation) event.Result { return s.applyVerdict(s.ctx, subject, &s.decided).result })
	ofHandler := safetyRule(t, func(s *situation) event.Result {
		_, end := (&customStep{task: s.task, s: subject}).choose()
		return end.result
	})
	for _, when := range []func(string, event.Result, ...premise){ofObject, ofHandler} {
		when("nothing has changed", goesOn, deciding(func(*record.Decision) {}))
		when("the record has changed", event.Stale, deciding(func(d *record.Decision) { d.Rev = 3 }))
		when("the evidence has changed", event.Stale, deciding(func(d *record.Decision) { d.InputHash = "older" }))
		when("nobody has decided", event.Uncertain)
	}
	ofObject("the verdict has changed", event.Stale, deciding(func(d *record.Decision) { d.Verdict = verdict.NotCreated }))
	ofHandler("the choice is not offered", event.Stale, deciding(func(d *record.Decision) { d.Choice = action.Delete }))

	finding.Auto = true
	strict := func(s *situation) { s.request.Strict = true }
	ofHandler("the choice is beyond doubt", goesOn)
	ofHandler("the run is strict", event.Uncertain, strict)
	ofObject("the run is strict", event.Uncertain, strict)
}

func TestADecisionAppliesOnlyToItsRecord(t *testing.T) {
	for name, c := range map[string]struct {
		request            RecoverRequest
		decided, postponed bool
	}{
		"this generation":    {RecoverRequest{Decide: []record.Decision{{ID: "Orders", Gen: 2}}}, true, false},
		"any generation":     {RecoverRequest{Decide: []record.Decision{{ID: "Orders"}}}, true, false},
		"another generation": {RecoverRequest{Decide: []record.Decision{{ID: "Orders", Gen: 1}}}, false, true},
		"another resource":   {RecoverRequest{Decide: []record.Decision{{ID: "Sales"}}, Auto: true}, false, false},
		"no decision":        {RecoverRequest{}, false, false},
		"later":              {RecoverRequest{Later: []string{"Orders"}, Auto: true}, false, true},
	} {
		run := recoveryRun{req: c.request}
		rec := &record.Record{ID: "Orders", Gen: 2}
		decided := run.decision(rec) != nil
		postponed := run.isPostponed(rec)
		if decided != c.decided || postponed != c.postponed {
			t.Errorf("%s: decided: %v, postponed: %v", name, decided, postponed)
		}
	}
}

// S80
func TestAGuardAlsoStopsAStepThatNoPlanForesaw(t *testing.T) {
	guards := record.Guards{{Key: record.NeverUpdate, Value: "*"}, {Key: record.NeverDelete, Value: "*"}}
	lifted := ifPlanned(action.Wait, func(it *plan.Item) { it.Lifted = guards })
	when := safetyRule(t, func(s *situation) event.Result { return s.permitByGuards(&s.decided).result },
		ifPlanned(action.Wait, func(it *plan.Item) { it.Never = guards }), ifDecided(action.Update, sizeEdited))
	recordedNow := ifSoFar(func(s *situation) { s.records.Put(&record.Record{ID: "Orders", Gen: 3}) })
	when("an object is updated", event.Blocked, ifRecorded("Orders"))
	when("only its record changes", goesOn, ifRecorded("Orders"), ifDecided(action.Update))
	when("a new object is completed", goesOn, recordedNow)
	when("a successor is completed", goesOn, ifRecorded("Orders"), recordedNow)
	when("an open create is completed", goesOn, ifRecorded("Orders", inStatus(record.Creating)))
	when("an acknowledged create is completed", goesOn, ifRecorded("Orders", inStatus(record.Acknowledged)))
	when("an object is deleted", event.Blocked, ifDecided(action.Delete))
	when("only its record is dropped", goesOn, ifDecided(action.Delete, sendingNothing))
	when("the guard was just removed", event.Blocked, lifted, ifRecorded("Orders"))
	when("the user passes that guard", goesOn, lifted, ifRecorded("Orders"), ifGranted(plan.ApprovalUnguarded))
}

func TestAnItemStartsOnlyWithItsOwnApproval(t *testing.T) {
	lifted := func(it *plan.Item) { it.Lifted = record.Guards{{Key: record.NeverUpdate, Value: "*"}} }
	both := needing(plan.ApprovalChange, plan.ApprovalUnguarded)
	approval := func(gen int) premise {
		return func(s *situation) {
			s.request.Approvals = []plan.ApprovedItem{{ID: "Orders", Gen: gen, Approvals: []plan.Approval{plan.ApprovalChange}}}
		}
	}
	when := safetyRule(t, func(s *situation) event.Result { return s.deployment.whyNotStart(s.task).result })
	when("it needs none", goesOn)
	when("its generation is approved", goesOn, ifPlanned(action.Update, both), approval(2))
	when("another generation is approved", event.Blocked, ifPlanned(action.Update, both), approval(1))
	when("only a guard is passed", event.Blocked, ifPlanned(action.Update, both), ifGranted(plan.ApprovalUnguarded))
	when("a removed guard is not passed", event.Blocked, ifPlanned(action.Update, both, lifted),
		ifGranted(plan.ApprovalChange))
	when("a removed guard is passed", goesOn, ifPlanned(action.Update, both, lifted),
		ifGranted(plan.ApprovalChange, plan.ApprovalUnguarded))

	deletes := ifPlanned(action.Delete, needing(plan.ApprovalDelete))
	when("a delete is not approved", event.Blocked, deletes, ifRecorded("Orders"))
	when("an earlier run has deleted it", event.Unchanged, deletes)
	user := ifRecorded("User", func(r *record.Record) { r.DependsOn = []record.Ref{{ID: "Orders", Gen: 2}} })
	when("a dependent still uses it", event.Skipped, ifPlanned(action.Delete), ifRecorded("Orders"), user)
	when("that object is only updated", goesOn, ifRecorded("Orders"), user)

	uncertain := func(it *plan.Item) { it.Reason = verdict.Uncertain }
	when("its create is uncertain", event.Uncertain,
		ifPlanned(action.Blocked, uncertain, havingFinding(recovery.Finding{})))
	when("several objects have its tags", event.Blocked, ifPlanned(action.Blocked, uncertain))
	when("its open create is blocked otherwise", event.Blocked,
		ifPlanned(action.Blocked, havingFinding(recovery.Finding{})))

	after := ifPlanned(action.Update, runningAfter("Role"))
	when("its dependency is not selected", goesOn, after)
	when("its dependency is done", goesOn, after, ifEnded("Role", event.Done))
	when("its dependency has failed", event.Skipped, after, ifEnded("Role", event.Failed))
	when("a rollback leaves its dependency in place", goesOn, after, ifEnded("Role", event.Skipped),
		func(s *situation) { s.request.skips.inPlace = map[string]bool{"Role": true} })
}

func TestARunRefusesApprovalsAndTemplatesOfAnotherPlan(t *testing.T) {
	approving := func(id string, gen int) premise {
		return func(s *situation) { s.request.Approvals = []plan.ApprovedItem{{ID: id, Gen: gen}} }
	}
	refuses := safetyRule(t, func(s *situation) bool { return checkRequest(s.env, s.request) != nil },
		func(s *situation) { s.request.Plan.StoreID = fakes.Store })
	refuses("the approval names the planned generation", false, approving("Orders", 2))
	refuses("it names no generation", false, approving("Orders", 0))
	refuses("it names another generation", true, approving("Orders", 1))
	refuses("it names another resource", true, approving("Sales", 0))
	refuses("the template is missing", true, ifSoFar(func(s *situation) { s.request.Graph = nil }))
	refuses("the template lacks a resource", true, ifSoFar(func(s *situation) { s.planned.ID = "Sales" }))
}
