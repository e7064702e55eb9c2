package decide_test

import (
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/words"
)

// S5
func TestAnUnrecordedObjectIsOursOnlyWithAllOurTags(t *testing.T) {
	otherStore := func(o outcome) any { return o.item.OtherStore }
	ofOtherStore := tag(resource.TagStore, "store-9")
	ofOtherStack := tag(resource.TagStack, otherStack.String())
	s := given(t, unrecorded)
	s.when("it has our tags").plans("reclaim needs reclaim").says(words.YoursByTags).has(otherStore, "").reads("orders")
	s.when("another stack has tagged it", ofOtherStack).plans("blocked: foreign").omits(words.RebuildAdvised)
	s.when("it has no store tag", tag(resource.TagStore, "")).plans("blocked: foreign").omits(words.RebuildAdvised)
	s.when("another store has it", ofOtherStore).says(words.RebuildAdvised).has(otherStore, "store-9")
	s.when("our store has the rest of the stack", ofOtherStore, with("Role")).omits(words.RebuildAdvised)
	s.when("another store has it in another stack", ofOtherStore, ofOtherStack).has(otherStore, "")
	s.when("it was let go", letGo).plans("reclaim needs reclaim").says(words.LetGoHasName)
	s.when("the user reclaims it again", letGo, reclaiming).says(words.YoursByTags)
	s.when("the user takes it over again", letGo, takingOver("")).says(words.YoursByTags)
	s.when("its name was generated", generatedName, takingOver("orders")).has(desired("Name"), "orders")
	s.when("the template has another name", renamed, takingOver("orders")).has(desired("Name"), "sales")
}

func reclaiming(w *world) { w.goal.Reclaims = true }

// S38
func TestAnObjectIsNotTakenOverWithoutItsParent(t *testing.T) {
	s := given(t, unrecorded, untagged, with("Role", brandNew, assignedID), declares("Label: {Ref: Role}"))
	s.when("the parent is missing", takingOver("")).says(words.ParentMissing)
	s = s.and(with("Role", revision))
	s.when("only a version is missing", takingOver("")).plans("adopt needs adopt")
	s.when("nobody asks for the object").says(words.ParentMissing)
	s.when("no update can switch the version", takingOver(""), declares("Shape: {Ref: Role}")).says(words.ParentMissing)
	given(t, unrecorded, dependsOn("Role")).when("the parent is recorded", with("Role", gone)).omits(words.ParentMissing)
	given(t, unrecorded, dependsOn("Role")).when("the parent is found", with("Role", unrecorded)).omits(words.ParentMissing)
}

// S5
func TestARunReadsEveryKeyBeforeItsCreate(t *testing.T) {
	readCount := func(o outcome) any { return len(o.world.reads) }
	s := given(t, brandNew)
	s.when("the template gives the name").plans("create").reads("orders")
	s.when("a plan generates the name", generatedName).plans("create").reads()
	s.when("a run generates the name", generatedName, inRun).has(readCount, 1)
	s = s.and(declares("Name: {Ref: Role}"))
	s.when("the name contains a generated name", with("Role", brandNew, generatedName)).reads()
	s.when("the name contains a given name", with("Role", brandNew)).reads("role")
	given(t, brandNew, dependsOn("Role")).when("the name is unrelated", with("Role", brandNew, generatedName)).
		reads("orders")

	o := given(t, generatedName, stranger()).when("a replacement tries a name")
	probe, err := decide.Observe(t.Context(), o.AsNamed("Name", "stranger"))
	must(t, err)
	o.equal(decide.Decide(probe).Reason, verdict.Foreign)
}

// S3
func TestANameIsFreeOnlyIfItsHolderMayBeDeletedFirst(t *testing.T) {
	holder := func(setups ...setup) setup { return sibling("Holder", had("Name: orders"), all(setups...)) }
	const taken = "blocked: claimed twice"
	s := given(t, brandNew)
	s.when("the holder has left the template", holder(removed)).plans("create")
	s.when("the holder stays", holder()).plans(taken)
	s.when("the holder is retained", holder(removed, deletionPolicy("Retain"))).plans(taken)
	s.when("the holder has data", holder(removed, containsData)).plans(taken)
	s.when("the holder is a file", holder(removed, local)).plans(taken)
	s.when("the type has no delete", holder(removed), func(w *world) { w.schema.Undeletable = true }).plans(taken)
	s.when("the holder may not be ours", holder(removed, unanswered)).plans(taken)
	s.when("the holder is no longer ours", holder(removed, recreatedOutside)).plans(taken)
	s.when("another stack has the holder", holder(inOtherStack)).plans(taken)
	s.when("the user asks for the holder", holder(removed), takingOver("")).plans(taken)
	s.when("a recovery has no template", holder(removed), noTemplate).plans(taken)
	s.when("the holder was replaced", sibling("Holder", predecessor(had("Name: orders")))).plans("create")
	s.when("the run's plan keeps the holder", holder(removed), inRun).plans(taken)
	s.when("the run's plan deletes the holder", holder(removed), deletingFirst("Holder")).plans("create")
}

func deletingFirst(id string) setup {
	return running(decide.RunState{DeletesFirst: []record.Ref{{ID: id, Gen: 2}}})
}

// S44
func TestAStaleReadOfADeletedObjectIsIgnored(t *testing.T) {
	lags := func(o outcome) any { return o.DeleteLags }
	justDeleted := dropped(record.WhyUnconfirmed, time.Second)
	s := given(t, justDeleted)
	s.when("the read shows the deleted object").plans("create").has(lags, true)
	s.when("only its nonce identifies it", noUniqueID).plans("create")
	s.when("nothing identifies it", noUniqueID, untagged).plans("create")
	s.when("the read shows another object", recreatedOutside).plans("blocked: foreign").has(lags, false)
	s.when("the read shows another nonce", noUniqueID, tag(resource.TagNonce, "other")).plans("reclaim needs reclaim")
	s.when("the delete is old", dropped(record.WhyUnconfirmed, time.Hour)).plans("reclaim needs reclaim")
	s.when("another name was deleted", recorded("Name: old")).plans("reclaim needs reclaim")
	s.when("another name without an ID was deleted", recorded("Name: old"), noUniqueID).plans("reclaim needs reclaim")
	s.when("a search also finds a live object", assignedID, generation(3, "new", unrecorded)).has(lags, true)
	given(t, unrecorded).when("another type was deleted", generation(1, "orders", ofOtherType, justDeleted)).
		plans("reclaim needs reclaim")
}

func TestASearchByTagsSkipsObjectsThatWereGivenUp(t *testing.T) {
	s := given(t, assignedID, unrecorded)
	s.when("nothing explains the object").plans("reclaim needs reclaim")
	s.when("it was retained", retained).plans("create").says(words.DuplicateOfRetained)
	s.when("a revision was retained", revision, retained).plans("create").omits(words.DuplicateOfRetained)
	s.when("it was let go", letGo).plans("create").says(words.DuplicateOfLetGo)
	s.when("the user reclaims it", letGo, reclaiming).plans("reclaim needs reclaim")
	s.when("it has a name that must be unique", retained, uniqueName).plans("reclaim needs reclaim")
	s.when("another type was retained", generation(1, "orders", ofOtherType, assignedID, retained)).
		plans("reclaim needs reclaim")
	s.when("another object has moved away", sibling("Sales", movedFrom("Orders"))).plans("reclaim needs reclaim")
	s = s.and(gone, sibling("Sales", tag(resource.TagResource, "Orders")))
	s.when("it has moved, and has its old tags", with("Sales", movedFrom("Orders"))).plans("create")
}

func TestACreateWarnsOfALookalike(t *testing.T) {
	s := given(t, assignedID, unrecorded, untagged)
	s.when("an object has the same name", live("Size: 9")).plans("create").says(words.DuplicateByName)
	s.when("the object has an owner", tag(resource.TagStore, "store-9")).omits(words.DuplicateByName)
	s.when("the type is a revision", revision).omits(words.DuplicateByName)
	s.when("the plan has shown it", inRun).omits(words.DuplicateByName)
	s.when("the service keeps names unique", naturalKey, live("Name: other")).omits(words.DuplicateByName)
	openCreate := sibling("Twin", had("Name: orders"), unanswered, gone)
	s.when("tags rule out an open create", openCreate).says(words.DuplicateByName)

	nonceOnly := all(func(w *world) { w.schema.Tags = resource.NonceOnly }, tag(resource.TagNonce, "other"))
	s.when("the object has only a nonce", nonceOnly).says(words.DuplicateByProperties)
	s.when("that object differs", nonceOnly, live("Size: 9")).omits(words.DuplicateByProperties)

	s = s.and(untaggable)
	s.when("an object has the same params").says(words.DuplicateByProperties)
	s.when("an object has other params", live("Size: 9")).omits(words.DuplicateByProperties)
	empty := deployed("Name: null, Shape: null, Size: null")
	s.when("neither has params", empty).says(words.DuplicateByProperties)
	s.when("no read shows the params", empty, declares("Code: v1")).omits(words.DuplicateByProperties)
	s.when("an open create may have made it", openCreate).omits(words.DuplicateByProperties)
	s.when("that create differs", sibling("Twin", unanswered, gone)).says(words.DuplicateByProperties)
	s.when("that create was refused", sibling("Twin", had("Name: orders"), refused)).says(words.DuplicateByProperties)
	s.when("that create has an object", sibling("Twin", had("Name: orders"), acknowledged)).
		says(words.DuplicateByProperties)
	s.when("that create has another type", openCreate, with("Twin", ofOtherType)).says(words.DuplicateByProperties)
	s.when("that create is damaged", openCreate, with("Twin", noIntent)).says(words.DuplicateByProperties)
}

// S5
func TestAMissingObjectIsNotCreatedBesideAnUnexplainedSuccessor(t *testing.T) {
	successor := func(setups ...setup) setup { return generation(3, "sales", unrecorded, all(setups...)) }
	otherNonce := tag(resource.TagNonce, "other")
	s := given(t, undoingDrift, assignedID, gone)
	s.when("nothing has our tags").plans("create").reads("id-orders", "search")
	s.when("the type has no tags", untaggable).plans("create").reads("id-orders")
	s.when("another object has our tags", successor()).plans("reclaim needs reclaim").says(words.RecordedOneGone)
	s.when("the search fails", successor(denied)).plans("blocked: read failed")
	s.when("our object may still appear", successor(), justWritten).plans("wait")
	s.when("the resource is removed", successor(), removed).plans("delete").reads("id-orders")
	s.when("the other object is a copy", successor(tag(resource.TagNonce, "nonce-orders"))).plans("create")
	s.when("the other object was replaced", predecessor(had("Shape: square"))).plans("create")
	s.when("a tombstone has its key", successor(retained, otherNonce)).plans("create")
	s.when("a tombstone has its nonce", successor(retained, logicalID("Sales"))).plans("create")
	s.when("another stack has retained it", successor(retained, func(w *world) { w.record.Stack = otherStack })).
		plans("create")
	s.when("only another resource had its key", successor(retained, logicalID("Sales"), otherNonce)).
		says(words.RecordedOneGone)
	s.when("a tombstone is of a third object", successor(), generation(1, "old", retained)).says(words.RecordedOneGone)
	s.when("its record was lost", successor(dropped(record.WhyAfterRestore, time.Hour))).says(words.RecordedOneGone)

	s = given(t, renamed, successor())
	s.when("our tags are at the new name", gone).plans("reclaim needs reclaim").reads("orders", "sales")
	s.when("our object still exists").plans("blocked: foreign")
	s.when("our object cannot be read", denied).plans("blocked: access denied")
	given(t, gone, renamed).when("another resource has the new name", sibling("Sales")).plans("blocked: claimed twice")
}

func TestAReplacementChecksItsNewKey(t *testing.T) {
	s := given(t, naturalKey)
	s.when("the natural key stays", resized).plans("update").reads("id-orders")
	s.when("no params are recorded", noParams).reads("id-orders")
	s.when("the natural key is free", renamed).plans("replace needs replace")
	s.when("the natural key is taken", renamed, stranger(live("Name: sales"))).plans("blocked: foreign")
	s.when("a missing object's key is taken", untaggable, gone, stranger(live("Name: orders"))).plans("blocked: foreign")
	s.when("the key is taken in the new type", retyped, stranger(live("Name: orders"))).plans("blocked: foreign")
	given(t, retyped).when("the name is taken in the new type", stranger(live("Name: orders"))).says(words.NameTaken)
	given(t, assignedID).when("the object exists").plans("noop").reads("id-orders")

	s = given(t, assignedID, uniqueName, generation(1, "sales", retained))
	s.when("a retained object has the name", reshaped, renamed).plans("blocked: foreign")
	s.when("no retained object has the name", reshaped, declares("Name: other")).plans("replace needs replace")
	s.when("nothing is replaced", resized).reads("id-orders")
	s.when("the object is gone", undoingDrift, gone).plans("create")
	given(t, assignedID, uniqueName, reshaped, renamed).
		when("the retained object is gone", generation(1, "sales", retained, gone)).plans("replace needs replace")
}

func TestABlockedReplacementSaysWhoHasTheName(t *testing.T) {
	s := given(t, renamed)
	s.when("a stranger has it", stranger(live("Name: sales"))).says(words.NameTaken)
	s.when("a resource has it", sibling("Sales")).plans("blocked: claimed twice").omits(words.MayBeRenamed)
	s.when("a retained object fits", generation(1, "sales", retained)).says(words.NameOfEarlierOne)
	s.when("a retained object differs", generation(1, "sales", retained), reshaped).says(words.LetGoBefore)
	s.when("a retained object has lost its tags", generation(1, "sales", retained, untagged)).says(words.KeptUnproven)
	s.when("another store has tagged it", generation(1, "sales", retained, tag(resource.TagStore, "store-9"))).
		says(words.NameTaken)
	s.when("it was created again", generation(1, "sales", retained, recreatedOutside)).says(words.NameTaken)
	s.when("another name was retained", generation(1, "old", retained, noUniqueID), stranger(live("Name: sales"))).
		says(words.NameTaken)
	s.when("another name was replaced", predecessor(noUniqueID), stranger(live("Name: sales"))).says(words.NameTaken)

	s = s.and(untaggable)
	s.when("no record has it", stranger(live("Name: sales")), with("Role")).says(words.NameTaken)
	s.when("a record has it", sibling("Sales", untaggable)).plans("blocked: claimed twice").says(words.MayBeRenamed)
	s.when("another stack has it", generation(2, "sales", untaggable, inOtherStack)).
		plans("blocked: claimed twice").omits(words.MayBeRenamed)
}

// S59
func TestNothingIsCreatedTwiceAfterAStoreIsLost(t *testing.T) {
	lost := dropped(record.WhyAfterRestore, time.Hour)
	s := given(t, gone, lost)
	s.when("a read can find the name").plans("create")
	s.when("a search can find the natural key", naturalKey).plans("create")
	s.when("the name is generated", generatedName).plans("blocked: foreign").says(words.RestoreLater)
	s.when("the ID is assigned", assignedID).plans("blocked: foreign")
	s.when("a handler creates it", custom).plans("blocked: foreign")
	s.when("the user names the handler's resource", custom, takingOver("orders")).plans("adopt needs adopt")
	s.when("the user names nothing", custom, takingOver("")).plans("blocked: foreign")

	s = given(t, generation(3, "sales", gone, lost))
	s.when("an older record is replaced", assignedID, reshaped).plans("blocked: unsupported")
	s.when("an older record is updated", assignedID, resized).plans("update")
	s.when("a handler may replace it", custom, resized).plans("blocked: unsupported")
	s.when("the handler gets no request", custom).plans("noop")
	given(t, assignedID, reshaped).when("the record is newer", generation(1, "old", gone, lost)).
		plans("replace needs replace")
}

// S7
func TestAnUnansweredCreateIsResolvedBeforeAnEdit(t *testing.T) {
	s := given(t, unanswered)
	s.when("its object is found").plans("reclaim").sends()
	s.when("it made nothing", gone).plans("create")
	s.when("the name has changed", gone, renamed).plans("blocked: uncertain").says(words.UncertainRenamed)
	s.when("a value was changed since", live("Size: 9")).sends("PutSize")
	s.when("it replaces an object", predecessor()).plans("reclaim")
	s.when("it replaces another type", predecessor(ofOtherType, had("Name: orders"))).plans("reclaim")
	s.when("the template returns to the old name", predecessor(), declares("Name: old")).
		plans("blocked: claimed twice").says(words.OldResourceStillExists)

	s = given(t, acknowledged, live("Size: 9"))
	s.when("an earlier run's object differs").sends("PutSize")
	s.when("this run's object differs", createdBy(thisRun), inRun).sends()
}

// S16
func TestAReclaimedObjectWithAnotherCreateOnlyValueIsReplaced(t *testing.T) {
	reclaimed := func(w *world) {
		nonce := w.record.Nonce
		unanswered(w)
		w.record.Key = w.record.Intent.Key
		w.record.Nonce = nonce
		w.record.Pending = w.record.Intent.Params
		w.record.Status = record.Acknowledged
	}
	accepted := func(w *world) { w.record.Intent.Attempts[0].Request = "request-1" }
	ignoresCase := func(w *world) { w.schema.Param("Shape").Equal = resource.FoldCase }
	fromRegistry := func(w *world) { w.schema.Param("Shape").Loose = true }

	given(t, unanswered, live("Shape: square")).when("it is still to be reclaimed").plans("reclaim").says(words.ReplacedNext)
	s := given(t, reclaimed, live("Shape: square"))
	s.when("an earlier run got no response").plans("replace needs replace, delete-first")
	s.when("the template is changed to match", declares("Shape: square")).plans("update").sends()
	s.when("AWS has accepted the create", accepted).plans("update").sends()
	s.when("this run has sent the create", createdBy(thisRun), inRun).plans("update").sends()

	s = given(t, reclaimed, live("Shape: ROUND"))
	s.when("the schema knows AWS's spelling", ignoresCase).plans("update").sends()
	s.when("the spelling is a usual one", fromRegistry).plans("update").sends()
}

func TestARefusedCreateIsForgottenIfTheTemplateChanges(t *testing.T) {
	s := given(t, refused)
	s.when("nothing has changed").plans("create").omits(words.EarlierCreateRefused)
	s.when("a value has changed", resized).plans("create").omits(words.EarlierCreateRefused)
	s.when("the name has changed", renamed).plans("create").says(words.EarlierCreateRefused)
	s.when("the new name is taken", renamed, stranger(live("Name: sales"))).omits(words.EarlierCreateRefused)
	s.when("the resource is removed", removed, predecessor()).plans("delete").says(words.NeverCreated)

	s = given(t, generatedName, had("Shape: square"), refused)
	s.when("the edit is undone", predecessor()).plans("update").says(words.ReplacementDropped).has(physical, "old")
	s.when("another edit needs a replacement", predecessor(), declares("Shape: oval")).plans("create")
	s.when("the old object cannot be read", predecessor(denied)).plans("blocked: access denied")
	s.when("the edit stays", predecessor(denied), reshaped).plans("create")
	s.when("the old object is being deleted", predecessor(status(record.Deleting))).plans("create")
	s.when("the create replaces nothing", generation(1, "old", status(record.Retired))).plans("create")
	s.when("an edit may need a replacement", predecessor(), resized, maybeMutable("Size")).plans("create")
	s.when("the template gives a third name", predecessor(), renamed).plans("replace needs replace").has(physical, "sales")
}

func maybeMutable(param string) setup {
	return func(w *world) { w.schema.Param(param).Mode = resource.MaybeMutable }
}

// S58
func TestAFileOfAnotherCheckoutIsLeftThere(t *testing.T) {
	deployedFrom := func(template string) setup {
		return func(w *world) { w.runs = []record.Run{{ID: firstRun, Template: template}} }
	}
	file := func(w *world) {
		w.schema.Key = []string{"Machine", "Name"}
		all(local, untaggable, had("Name: /tmp/env"), declares("Name: /srv/env"))(w)
	}
	s := given(t, file, deployedFrom("/tmp/orders.json"))
	s.when("this checkout lacks the file").plans("create")
	s.when("the template has moved the file", deployedFrom("/srv/orders.json")).plans("replace needs replace")
	s.when("the other machine has the same path", func(w *world) {
		w.record.Key = resource.Key{"Machine": "m2", "Name": "/srv/env"}
	}).plans("create")
	s.when("the type has changed too", retyped).plans("replace needs replace")
	s.when("the file is new", brandNew).plans("create")

	copyHere := func(setups ...setup) setup {
		return generation(1, "copy", had("Name: /srv/env"), untaggable, all(setups...))
	}
	left := dropped(record.WhyOtherCheckout, time.Hour)
	s.when("this checkout has other bytes", copyHere(unrecorded)).plans("blocked: foreign")
	s.when("this checkout has the same bytes", copyHere(unrecorded, liveOutput("Id: id-orders, Arn: 'arn:orders'"))).
		plans("reclaim")
	s.when("we wrote this copy earlier", copyHere(left)).plans("reclaim")
	s.when("that copy was edited", copyHere(left, liveOutput("Hash: h2"))).plans("blocked: foreign")
	s.when("another resource wrote it", copyHere(left, logicalID("Sales"))).plans("blocked: foreign")
	s.when("we wrote those bytes elsewhere", copyHere(left, recorded("Name: /opt/env"))).plans("blocked: foreign")
}
