package decide_test

import (
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

func returnsTo(o outcome) any { return o.item.ReturnsTo }

// S23
func TestARevertedTemplateReturnsOnlyToAnIntactPredecessor(t *testing.T) {
	s := given(t, generatedName, had("Shape: square"), func(w *world) { w.record.Intent.Name = "orders" })
	s.when("it is unchanged", predecessor()).plans(replaces).has(physical, "old").sends("delete")
	s.when("it needs an update", predecessor(), resized).has(returnsTo, 1).sends("PutSize", "delete")
	s.when("that update loses data", predecessor(), retention, declares("Size: 1")).
		plans("replace needs replace, data-loss")
	s.when("that update may replace it", predecessor(), resized, maybeMutable("Size")).has(returnsTo, 0)
	s.when("it needs a replacement too", predecessor(had("Shape: oval"))).has(returnsTo, 0).has(physical, "generated")
	s.when("it is gone", predecessor(gone)).has(returnsTo, 0)
	s.when("it is no longer ours", predecessor(recreatedOutside)).has(returnsTo, 0)
	s.when("it may be somebody else's", predecessor(noUniqueID, noNonce, live("Size: 9"))).has(returnsTo, 0)
	s.when("it is only probably ours", predecessor(origin(record.Presumed))).has(returnsTo, 0)
	s.when("it is half made", predecessor(halfMade, status(record.Retired))).has(returnsTo, 0).reads("orders")
	s.when("it is being deleted", predecessor(status(record.Deleting))).has(returnsTo, 0)
	s.when("the user deletes it", predecessor(selectedOrphan)).has(returnsTo, 0)
	s.when("a call on it got no response", predecessor(callInTransit)).has(returnsTo, 0)
	s.when("AWS has accepted its delete", predecessor(deleteAccepted)).has(returnsTo, 0)
	s.when("it has another type", predecessor(ofOtherType)).reads("orders")
	s.when("the template gives another name", predecessor(), renamed).has(returnsTo, 0)
	s.when("the run's plan has chosen it", predecessor(), running(decide.RunState{ReturnsTo: 1})).has(returnsTo, 1)
	s.when("the run's plan has not chosen it", predecessor(), inRun).has(returnsTo, 0)
	s.when("its successor is gone", predecessor(), gone).has(returnsTo, 1).says(words.SuccessorGone)
	s.when("its successor may still appear", predecessor(), gone, justWritten).plans("wait").reads("orders")
	s.when("its successor cannot be read", predecessor(), denied).reads("orders")
	s.when("its successor fits too", predecessor(), had("Shape: round")).plans("noop")
	s.when("its successor is no longer ours", predecessor(), recreatedOutside).plans("blocked: foreign")

	abandoned := all(unanswered, func(w *world) { w.record.RollBack() })
	s.when("a rollback left its create open", predecessor(abandoned)).has(returnsTo, 1)
	s.when("that create is unproven", predecessor(untaggable, abandoned)).has(returnsTo, 0)

	s = given(t, predecessor())
	s.when("the template drops the name that replaced it", generatedName).has(returnsTo, 1).has(desired("Name"), "old")
	s.when("the template keeps that name").plans("noop").reads("orders")
	s.when("the successor was imported", generatedName, noIntent).plans("noop")
}

func deleteAccepted(w *world) { w.record.InFlight = &record.InFlight{DeleteRequest: "request-1"} }

func callInTransit(w *world) { w.record.InFlight = &record.InFlight{Call: "PutSize", SentAt: hourAgo} }

// S23, S24
func TestARollbackIsSuggestedOnlyIfItCanRestoreThePredecessor(t *testing.T) {
	user := func(setups ...setup) setup {
		return with("User", used("Orders", 2), createdBy(lastRun), all(setups...))
	}
	s := given(t, predecessor(), unanswered, declares("Name: old"))
	s.when("the run has created the dependent", user()).says(words.OldResourceStillExists)
	s.when("the run has replaced the dependent", user(predecessor())).says(words.OldResourceStillExists)
	s.when("the dependent is older", user(createdBy(firstRun))).says(words.RollbackByForgetting)
	s.when("the dependent was imported", user(noIntent)).says(words.RollbackByForgetting)
	s.when("the dependent is retained", user(deletionPolicy("Retain"))).says(words.RollbackByForgetting)
	s.when("the dependent is unproven", user(origin(record.Presumed))).says(words.RollbackByForgetting)
	s.when("the dependent was replaced since", user(generation(3, "new"))).says(words.RollbackByForgetting)
	s.when("its predecessor is deleted", user(replacementOfLastRun)).says(words.RollbackByForgetting)
	s.when("its predecessor is being deleted", user(predecessor(status(record.Deleting)))).says(words.RollbackByForgetting)
}

// S22
func TestAReplacementDeletesFirstOnlyIfItMust(t *testing.T) {
	s := given(t, renamed)
	digest := s.when("the name differs").plans(replaces).SuccessorDigest()
	s = s.and(func(w *world) { w.record.ConflictsWith = digest })
	s.when("the service has refused both objects").plans(replacesFirst)
	s.when("the template has changed since", resized).plans(replaces)
	s.when("the template retains the old object", attributes("UpdateReplacePolicy: Retain")).plans(replaces)
	s.when("the record retains the old object", func(w *world) { w.record.UpdateReplacePolicy = "Retain" }).plans(replaces)
	given(t, assignedID, uniqueName, reshaped).when("a retained object has a unique name", replacePolicy("Retain")).
		plans(unsupported).says(words.OldOneMustStay)

	s = given(t, status(record.Deleting), justWritten, reshaped)
	s.when("a plan meets an earlier delete").plans(replacesFirst)
	s.when("a run meets an earlier delete", inRun).plans("wait")
	s = given(t, status(record.Deleting), deleteAccepted)
	s.when("an accepted delete may still run").plans("wait")
	s.when("that object is replaced anyway", reshaped).plans(replacesFirst)
}

func TestAChangeOfTypeNeverDeletesTheWantedObject(t *testing.T) {
	s := given(t, deployed("RoleName: admin"), func(w *world) { w.schema.Key = []string{"RoleName"} })
	s.when("both types have the same key", retyped).plans("blocked: foreign").says(words.OnlyTypeChanged)
	s.when("the key differs", retyped, declares("RoleName: other")).plans(replaces)
	s.when("a file becomes a folder", local, retyped).plans(replaces)
	s.when("the type stays", reshaped).plans(replacesFirst)
	s = given(t, retyped, func(w *world) { w.schema.SameAs = "Test::Shop::Orders" })
	s.when("the new type reads the object", stranger(live("Name: orders"))).says(words.OnlyTypeChanged)
	s.when("the new type reads nothing").plans(replacesFirst)
}

// S41
func TestAFailedObjectIsMadeAgainOnlyAsApproved(t *testing.T) {
	approved := running(decide.RunState{MayRemake: true, ShownAsFailed: true})
	s := given(t, generatedName)
	s.when("it has failed", inFailedState).plans("update").says(words.ServiceGaveUp)
	s.when("the user approves", inFailedState, approved).plans(replacesFirst)
	s.when("the plan did not show the failure", inFailedState, running(decide.RunState{MayRemake: true})).plans("update")
	s.when("it works again", approved).plans("noop")
	s.when("it is gone", gone, approved).plans("create")
	s.when("it has no record", brandNew, approved).plans("create")
	s.when("an edit replaces it", inFailedState, reshaped).plans(replaces).omits(words.HalfMade)
	s.when("it is half made", halfMade, inRun, inFailedState).plans("update").omits(words.ServiceGaveUp)
	s.when("the user approves that too", halfMade, approved).plans(replacesFirst)
	s.when("its edit is blocked", halfMade, declares("Note: refused")).plans(unsupported).omits(words.HalfMade)
}

// S73
func TestAnEarlierDeployReclaimsOnlyTheVeryObjectThatWasRetained(t *testing.T) {
	s := given(t, assignedID, retained, asOfFirstRun)
	s.when("it is unchanged").plans("reclaim").says(words.ReclaimsRetained).sends()
	s.when("it needs an update", resized).plans("reclaim").sends("PutSize")
	s.when("it needs a replacement", reshaped).plans("create")
	s.when("its update is refused", declares("Note: refused")).plans(unsupported).says(words.KeptButBlocked)
	s.when("it is gone", gone).plans("create").omits(words.DuplicateOfRetained).has(retainedID, "")
	s.when("it may still appear", gone, dropped(record.WhyRetained, time.Second)).says(words.OldOneNotVisible)
	s.when("it was retained a moment ago", dropped(record.WhyRetained, time.Second)).plans("reclaim")
	s.when("it has lost its tags", untagged).plans("blocked: foreign").says(words.KeptUnproven)
	s.when("another tool has tagged it", tag("aws:autoscaling:groupName", "web")).says(words.KeptUnproven)
	s.when("CloudFormation has it", tag(resource.TagCloudFormation, "live")).says(words.KeptUnproven)
	s.when("CloudFormation may have it", tag(resource.TagCloudFormation, "unreadable")).says(words.KeptUnproven)
	s.when("CloudFormation had it", tag(resource.TagCloudFormation, "deleted")).plans("reclaim")
	s.when("both tools have tagged it", tag(resource.TagCloudFormation, "deleted"), tag("aws:batch:name", "jobs")).
		says(words.KeptUnproven)
	s.when("its ID proves it", untaggable).plans("reclaim")
	s.when("its nonce proves it", noUniqueID, func(w *world) { w.schema.Tags = resource.NonceOnly }).plans("reclaim")
	s.when("nothing proves it", untaggable, noUniqueID).says(words.KeptUnproven)
	s.when("another resource has taken it over", sibling("Sales", recordedOutput("Id: id-orders"))).
		plans("blocked: claimed twice")
	s.when("the user asks for another object", stranger(), takingOver("id-stranger")).plans("adopt needs adopt")
	s.when("the user names no object", takingOver("")).plans("reclaim")
	s.when("it was another resource at that time", movedFrom("Sales")).plans("create")
	given(t, retained, asOfFirstRun).when("the user takes over what has the name", takingOver("")).
		plans("reclaim needs reclaim")
	given(t, assignedID, brandNew, asOfFirstRun).
		when("it was moved and then retained",
			sibling("Sales", removed, had("Name: orders"), movedFrom("Orders"), retained)).
		plans("reclaim").sends("Tag")

	s = given(t, assignedID, asOfFirstRun, generation(1, "old", retained))
	s.when("its successor fits").plans("noop")
	s.when("its successor is gone, and a predecessor is left", gone, declares("Name: old"),
		generation(0, "older", status(record.Retired))).
		omits(words.ReclaimsRetained)
	s.when("its successor does not fit", had("Shape: square")).plans(replaces).has(physical, "id-old")
	s.when("a rollback undoes its successor", createdBy(lastRun), rollingBack).plans(replaces).has(physical, "id-old")
	s.when("its successor is not ours", had("Shape: square"), recreatedOutside).plans("blocked: foreign").reads("id-orders")
	s.when("its successor cannot be deleted", had("Shape: square"), keyInTheWay).plans(unsupported)
	s.when("its successor is gone", gone).plans("reclaim").has(physical, "id-old")
	s.when("its successor may still appear", gone, justWritten).plans("wait")
	s.when("its successor cannot be read", denied).plans("blocked: access denied")
	s.when("its successor has no key", noKey).plans("blocked: read failed")

	s = given(t, asOfFirstRun, generatedName, generation(1, "old", retained))
	s.when("its successor was refused", refused).plans("reclaim").has(physical, "old")
	s.when("its successor may still be created", unanswered, gone).plans("create")
}

func retainedID(o outcome) any { return o.item.Retained }

func TestAPlanPointsToARetainedObject(t *testing.T) {
	differs := func(o outcome) any { return o.item.RetainedDiffers }
	unknown := func(param string) setup {
		return all(with("Role", brandNew, assignedID), declares(param+": {Ref: Role}"))
	}
	s := given(t, retained, generatedName)
	s.when("a new name would hide it").plans("create").has(retainedID, "orders").has(differs, false)
	s.when("it needs an update", resized).has(differs, false)
	s.when("it needs a replacement", reshaped).has(differs, true)
	s.when("its params are unknown", reshaped, noParams).has(differs, false)
	s.when("the new value is unknown", unknown("Shape")).has(differs, false)
	s.when("it has a param that no longer exists", recorded("Legacy: 1")).has(differs, false)
	s.when("the template gives another name", renamed).has(retainedID, "")
	s.when("its name awaits a new parent", unknown("Name")).has(retainedID, "orders").has(differs, false)
	s.when("its name is that of a second parent", with("Role", retained, generatedName), declares("Name: {Ref: Role}")).
		has(retainedID, "orders").has(differs, false)
	s.when("its parent is simply new", with("Role", brandNew), declares("Name: {Ref: Role}")).has(retainedID, "")
	s.when("its name is unrelated to that parent", with("Role", retained, generatedName), dependsOn("Role"), renamed).
		has(retainedID, "")

	s = given(t, retained, untagged)
	s.when("it has the name").plans("blocked: foreign").says(words.NameTakenByRetained)
	s.when("another object has the name", otherUniqueID).omits(words.NameTakenByRetained)
	s.when("it had another name", recorded("Name: old")).omits(words.NameTakenByRetained)
	s.when("another store has it", tag(resource.TagStore, "store-9")).omits(words.NameTakenByRetained)
	s.when("CloudFormation has it", tag(resource.TagCloudFormation, "live")).omits(words.NameTakenByRetained)

	s = given(t, assignedID, had("Shape: square"))
	s.when("a predecessor fits", generation(1, "old", retained)).plans(replaces).has(retainedID, "id-old")
	s.when("the user asks for it", generation(1, "old", retained), takingOver("id-old")).has(physical, "id-old")
	s.when("a read has shown that it is gone", generation(1, "old", retained, gone), asOfFirstRun).has(retainedID, "")
	s.when("its params are unknown", generation(1, "old", retained, noParams)).has(retainedID, "")
	s.when("it is the current object", generation(1, "orders", retained)).has(retainedID, "")
	s.when("it was another resource's", sibling("Sales", removed, retained)).has(retainedID, "")
}

// S31
func TestReclaimingARetainedObjectRemovesOnlyWhatWeHadSet(t *testing.T) {
	s := given(t, had("Note: ours"), retained)
	s.when("the template has dropped a value").plans("reclaim needs reclaim").sends("PutNote")
	s.when("the object has another nonce", tag(resource.TagNonce, "other")).sends()
	s.when("the object has another ID", otherUniqueID).sends()
	s.when("the tombstone has another key", recorded("Name: old")).sends()
	s.when("another store has had it", tag(resource.TagStore, "store-9"), takingOver("")).sends()
	s.when("a write-only value is unchanged", recorded("Code: v1"), declares("Code: v1")).sends("PutCode", "PutNote")
	s.when("a param no longer exists", recorded("Legacy: 1")).sends("PutNote")
	given(t, unrecorded, live("Note: ours")).
		when("another resource had set it", generation(1, "orders", had("Note: ours"), logicalID("Sales"), retained)).
		sends()
}

// unreleased makes the last run a deploy that has failed.
func unreleased(w *world) {
	w.runs = []record.Run{{ID: lastRun, Verb: record.VerbDeploy, Exit: 1, Ended: hourAgo, ChangesLeft: true}}
}

// S25
func TestOnlyASupersededRevisionIsDeletedWithoutDataLoss(t *testing.T) {
	const losesData = "delete needs delete, data-loss"
	next := func(setups ...setup) setup { return sibling("Next", deployed("RoleName: layer"), all(setups...)) }
	older := func(w *world) { w.record.AckedAt = hourAgo.Add(-time.Hour) }
	s := given(t, revision, containsData, deployed("RoleName: layer"), removed)
	s.when("it is the last revision").plans(losesData)
	s.when("a revision follows", next(brandNew)).plans(deletes).
		has(func(o outcome) any { return deleteRequest(o).Consent }, true)
	s.when("that revision exists", next()).plans(deletes)
	s.when("its create is open", assignedID, next(unanswered)).plans(deletes)
	s.when("our own create is open", next(), unanswered).plans(deletes)
	s.when("it is of something else", next(declares("RoleName: other"))).plans(losesData)
	s.when("neither says of what", had("RoleName: null"), next(declares("RoleName: null"))).plans(losesData)
	s.when("it has another type", next(ofOtherType)).plans(losesData)
	s.when("the stack is destroyed", next(), destroying).plans(losesData)
	s.when("only an older revision stays", next(older)).plans(losesData)
	s.when("its release was never finished", next(older), createdBy(lastRun), unreleased).plans(deletes)
	s.when("its release is rolled back", next(older), createdBy(lastRun), rollingBack).plans(deletes)
	s.when("it is replaced", declared, renamed).plans(replaces)
	given(t, containsData, renamed).when("the type is no revision").plans("replace needs replace, data-loss")
}

// publication makes the object a version that copies everything of Function but its Note.
func publication(w *world) {
	all(assignedID, revision, dependsOn("Function"), deployed("RoleName: 'arn:function'"))(w)
	w.schema.Captures = true
	w.schema.Copies = resource.Copies{Types: []string{"Test::Shop::Function"}, Original: "Test::Shop::Function", Except: []string{"Note"}}
}

// S23
func TestThePublicationOfAnUnfinishedReleaseFollowsItsSource(t *testing.T) {
	source := func(setups ...setup) setup { return with("Function", setups...) }
	s := given(t, publication, createdBy(lastRun))
	s.when("the release was finished", source(resized)).plans("noop").has(settled, true)
	s.when("the release is rolled back", source(resized), rollingBack, onRequest).plans("replace")
	s = s.and(unreleased)
	s.when("the source is unchanged").plans("noop").has(settled, false)
	s.when("the source changes", source(resized)).plans("replace").says(words.Publishes)
	s.when("the publication is edited too", source(resized), reshaped).says(words.Immutable)
	s.when("the source was written since", source(justWritten)).plans("replace")
	s.when("an uncopied value changes", source(declares("Note: a"))).plans("noop")
	s.when("another type changes", source(resized, ofOtherType)).plans("noop")
	s.when("another function changes", source(resized), deployed("RoleName: other")).plans("noop")
	s.when("another resource's attribute names the source", source(resized), declares("RoleName: {Fn::GetAtt: Lookup.Hash}"),
		with("Lookup", recordedOutput("Hash: 'arn:function'"), liveOutput("Hash: 'arn:function'"))).plans("replace")
	s.when("a recovery has no template", source(justWritten), noTemplate).plans("noop")
	s.when("its create got no response", source(resized), unanswered).plans("reclaim").says(words.Publishes)
	s.when("it has no record", source(resized), unrecorded).plans("reclaim needs reclaim")
	s.when("the run's plan shows no new publication", source(justWritten), inRun).plans("noop")

	s = s.and(running(decide.RunState{Publishes: true}))
	s.when("the run has not written the source").plans("noop")
	s.when("the run has written the source", source(writtenByThisRun(recorded("Size: 4")))).plans("replace")
	s.when("the source is half written", source(updating("Size: 4"))).plans("replace")
	s.when("the source's delete was refused", source(status(record.Deleting), func(w *world) { w.record.DeleteRefused = true })).
		plans("noop")
	s.when("the run remakes a half-made publication", source(writtenByThisRun(recorded("Size: 4"))), halfMade,
		running(decide.RunState{Publishes: true, MayRemake: true})).plans("replace needs replace, delete-first")
	s.when("the run finishes the create first", source(justWritten), unanswered).plans("reclaim")

	s = given(t, publication, had("Shape: square"), predecessor(had("RoleName: 'arn:function'")))
	s.when("a predecessor is up to date").has(returnsTo, 1)
	s.when("a predecessor is stale", source(justWritten)).has(returnsTo, 0)
	s.when("the run's plan has chosen it", source(justWritten), running(decide.RunState{ReturnsTo: 1})).has(returnsTo, 1)
}
