package decide_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

const (
	deletes       = "delete needs delete"
	replaces      = "replace needs replace"
	replacesFirst = "replace needs replace, delete-first"
	unsupported   = "blocked: unsupported"
)

// S20
func TestOnlyTheRecordedObjectIsDeleted(t *testing.T) {
	isRecorded := func(o outcome) any { return o.IsRecorded(o.Look.Obs) }
	inCloudFormation := tag(resource.TagCloudFormation, "live")
	s := given(t, removed)
	s.when("nothing has changed").plans(deletes).has(isRecorded, true).reads("orders")
	s.when("its ID proves an edited object", untaggable, live("Size: 9")).plans(deletes)
	s.when("its nonce proves an edited object", noUniqueID, live("Size: 9")).plans(deletes)
	s.when("another object has its name", recreatedOutside).plans("delete").sends().has(isRecorded, false)
	s.when("its tags cannot be read", noUniqueID, tagsUnreadable).plans(deletes)
	s.when("that object was edited", noUniqueID, tagsUnreadable, live("Size: 9")).
		plans("blocked: foreign").has(isRecorded, false)
	s.when("CloudFormation's tags have replaced ours", untagged, inCloudFormation).plans("retain")
	s.when("our nonce is beside those tags", tag(resource.TagStore, ""), inCloudFormation).plans(deletes)
	s.when("our store is beside those tags", tag(resource.TagNonce, ""), inCloudFormation).plans(deletes)
	s.when("it was imported with those tags", noNonce, untagged, inCloudFormation).plans(deletes)
	s.when("the record has no key", noKey).plans("blocked: read failed").says(words.IDMissing)
	s.when("an earlier delete has ended", status(record.Deleting), gone).plans("delete")
	s.when("an earlier delete has left it", status(record.Deleting), justWritten).plans(deletes)

	s = s.and(noUniqueID, untaggable)
	s.when("nothing identifies it", noParams).says(words.NothingToTellBy)
	s.when("an unfinished write identifies it", updating(""), noParams).plans(deletes)
	s.when("that write's value was changed", updating("Members: [a]"), live("Members: [b], Size: 9")).
		plans("blocked: foreign")
	s.when("an unfinished write was not applied", updating("Size: 4")).plans(deletes)
	s.when("it has the value of its echo", live("Size: 9"), echoed).plans(deletes)
	given(t, removed, noParams).when("only a nonce identifies it", noUniqueID).plans(deletes)
}

// S12
func TestMissingTagsAreAwaitedOnlyIfTheyMayStillAppear(t *testing.T) {
	s := given(t, justWritten, untagged)
	s.when("only tags identify the object", noUniqueID).plans("wait")
	s.when("its ID identifies the object").plans("noop")
	s.when("its ID shows another object", otherUniqueID).plans("blocked: foreign")
	s.when("we never tagged it", noUniqueID, noNonce).plans("noop")
	s.when("it has other tags", noUniqueID, live("Tags: {team: other}")).plans("blocked: foreign")
	given(t, untagged, noUniqueID).when("the write is old").plans("blocked: foreign")
}

func TestAnImportedObjectReportsItsTags(t *testing.T) {
	lacksTags := func(o outcome) any { return o.LacksAdoptionTags(o.Look.Obs) }
	stack := func(o outcome) any { return o.CloudFormationByTags(o.Look.Obs) }
	s := given(t, origin(record.ByAdopt), noNonce, untagged, tag(resource.TagCloudFormation, "live"))
	s.when("it has only CloudFormation's tags").has(lacksTags, true).has(stack, "live")
	s.when("it has our tags", tag(resource.TagStore, fakes.Store)).has(lacksTags, false).has(stack, "")
	s.when("its tags cannot be read", tagsUnreadable).has(lacksTags, false)
	s.when("the type has no tags", untaggable, untagged).has(lacksTags, false)
	s.when("we created it", origin(record.ByCreate)).has(lacksTags, false)
	s.when("it is gone", gone).has(lacksTags, false).has(stack, "")
	s.when("it has no record", unrecorded).has(lacksTags, false).has(stack, "")
}

func deleteRequest(o outcome) resource.Delete { return o.DeleteOf(o.Look.Obs, false) }

// S20: the provider compares the object with the request just before it deletes.
func TestADeleteRequestDescribesOurObject(t *testing.T) {
	uniqueID := func(o outcome) any { return deleteRequest(o).Expect.UniqueID }
	s := given(t, removed)
	s.when("the read has another ID", otherUniqueID).has(uniqueID, "id-orders")
	s.when("only the read has an ID", noUniqueID, otherUniqueID).has(uniqueID, "id-other")
	s.when("only the record has an ID", func(w *world) { w.object.Identity = resource.Identity{} }).has(uniqueID, "")
	s.when("there is no read", gone).has(uniqueID, "id-orders")

	expects := func(o outcome, params string) {
		t.Helper()
		for name, want := range values(params) {
			o.equal(deleteRequest(o).Recorded[name], want)
		}
	}
	swapping := all(had("Members: [a]"), updating("Members: [b]"))
	expects(s.when("an update was swapping members", swapping, untaggable), "Members: [a, b]")
	expects(s.when("tags identify that object", swapping, noUniqueID), "Members: [a, b]")
	expects(s.when("the object is half made", swapping, halfMade), "Members: [a]")

	s = s.and(untaggable, noUniqueID)
	expects(s.when("an update was not applied", updating("Size: 4")), "Size: 3")
	expects(s.when("an update was applied", updating("Size: 4"), live("Size: 4")), "Size: 4")
	expects(s.when("no read shows the update", updating("Size: 4"), gone), "Size: 4")
	expects(s.when("only the update is recorded", updating("Size: 4"), noParams), "Size: 4")
	expects(s.when("a value was changed outside", live("Size: 9")), "Size: 3")
	expects(s.when("a member was added outside", had("Members: [a]"), live("Members: [a, b]"), echoed), "Members: [a]")
	expects(s.when("a document was changed outside", had("Config: {a: 1}"), live("Config: {a: 2}")), "Config: {a: 1}")
	expects(s.when("the service has normalized a value", live("Shape: ROUND"), echoed), "Shape: ROUND")
	expects(s.when("the service never shows a value", recorded("Note: a"), echoed), "Note: a")
	s.when("the service has filled in a value", live("Note: a")).
		has(func(o outcome) any { return deleteRequest(o).Recorded["Note"].IsSet() }, false)
}

// S25
func TestDataIsDeletedOnlyWithApprovalOrASnapshot(t *testing.T) {
	s := given(t, removed, containsData, func(w *world) { w.schema.Snapshots = true })
	o := s.when("no policy is set").plans("delete needs delete, data-loss").omits(words.SnapshotFirst, words.LosesAddress)
	o.equal(o.DeleteOf(o.Look.Obs, false).Consent, false).equal(o.DeleteOf(o.Look.Obs, true).Consent, true)
	s.when("the object may still appear", gone, justWritten).plans("wait needs delete, data-loss")
	s.when("DeletionPolicy asks for one", deletionPolicy("Snapshot")).says(words.SnapshotFirst)
	s.when("UpdateReplacePolicy asks for one", replacePolicy("Snapshot")).says(words.SnapshotFirst)
	s.when("the create got no response", deletionPolicy("Snapshot"), unanswered).plans("delete needs delete, data-loss")
	s = s.and(func(w *world) {
		w.schema.SnapshotByDefault = func(params value.Map) bool { return params.Text("Shape") == "round" }
	})
	s.when("the type takes one by default").says(words.SnapshotFirst)
	s.when("the default excludes the object", had("Shape: square")).omits(words.SnapshotFirst)
	s.when("the policy is Delete", deletionPolicy("Delete")).omits(words.SnapshotFirst)
	s.when("the object is half made", halfMade).omits(words.SnapshotFirst)
	s = s.and(func(w *world) { w.schema.RefusesSnapshot = func(o *resource.Observation) bool { return o.Failed } })
	s.when("the service takes none of a failed object", inFailedState).says(words.SnapshotImpossible).omits(words.SnapshotFirst)
	s.when("no read shows the object's state yet", gone, justWritten).says(words.SnapshotFirst)

	s = given(t, renamed, func(w *world) { w.schema.Address = "its URL" })
	s.when("a replacement changes the address").says(words.LosesAddress)
	s.when("the template retains the old object", attributes("UpdateReplacePolicy: Retain")).
		sends("create").omits(words.LosesAddress)
	s.when("the record asks for an impossible snapshot", func(w *world) { w.record.UpdateReplacePolicy = "Snapshot" }).
		plans(unsupported)
	s.when("the template asks for one", attributes("UpdateReplacePolicy: Snapshot")).plans(unsupported)
	s.when("a snapshot is possible", replacePolicy("Snapshot"), func(w *world) { w.schema.Snapshots = true }).
		plans(replaces)
	given(t, removed).when("the type has no address").omits(words.LosesAddress)
}

// S23
func TestTheRightPolicyDecidesARemoval(t *testing.T) {
	successor := func(setups ...setup) setup {
		return generation(3, "sales", func(w *world) { w.record.Intent.Replaces = 2 }, all(setups...))
	}
	s := given(t, removed, deletionPolicy("Retain"))
	s.when("the generation is current").plans("retain")
	s.when("a later generation was let go", successor(letGo)).plans("retain")
	s.when("its create made nothing", refused).plans("delete")
	s.when("it is probably ours", untaggable, unanswered).plans("retain")
	s.when("its delete as a replaced generation has begun", status(record.Deleting), successor()).plans(deletes)
	s = s.and(status(record.Retired))
	s.when("it was replaced", successor()).plans(deletes).says(words.OldOneDeleted)
	s.when("the run has deleted its successor", successor(deletedByThisRun), inRun).plans(deletes)
	s.when("its successor was refused", successor(refused)).plans("retain")
	s.when("the template still wants that successor", successor(refused, declared)).plans(deletes)
	s.when("another generation's successor was refused", generation(4, "sales", refused)).plans(deletes)
	s.when("it was rolled back", generation(1, "old")).plans(deletes)
	s.when("a rollback has left it", generation(1, "old"), func(w *world) { w.record.RolledBack = true }).
		plans(deletes).says(words.OrphanRolledBack).omits(words.OldOneDeleted)
	s.when("the user deletes it as an orphan", successor(), selectedOrphan).plans(deletes).omits(words.OldOneDeleted)
}

func declared(w *world) { w.isDeclared = true }

var deletedByThisRun = afterStart(func(w *world) { w.records.Drop(w.record.Ref()) })

// deletedByEarlierStack makes the plan of the resource's stack, which runs first, delete the resource.
func deletedByEarlierStack(w *world) {
	item := plan.Item{ID: w.record.ID, Gen: w.record.Gen, Action: action.Delete}
	w.env.Earlier = plan.Earlier{{Stack: otherStack, Items: []plan.Item{item}}}
}

func obstacle(o resource.Obstacle) setup {
	o.Err = errors.New("something is in the way")
	return func(w *world) {
		w.schema.Obstacles = true
		w.object.Obstacles = []resource.Obstacle{o}
	}
}

var keyInTheWay = obstacle(resource.Obstacle{Type: "Test::Shop::Key", Name: "key"})

// S42
func TestADeleteIsBlockedByWhatStaysInItsWay(t *testing.T) {
	awaiting := func(awaits bool) setup {
		return afterStart(func(w *world) {
			w.shared.AwaitUsers(func(record.StackID, *record.Record) bool { return awaits })
		})
	}
	s := given(t, removed, keyInTheWay)
	s.when("no record has the obstacle").plans(unsupported)
	s.when("the stack is throwaway", throwaway).plans(unsupported)
	s.when("the stack deletes the obstacle", with("Key", removed)).plans(deletes)
	s.when("the stack deletes another name", with("Key", removed, had("Name: other"))).plans(unsupported)
	s.when("the stack deletes another type", with("Key", removed, ofOtherType)).plans(unsupported)
	s.when("the stack retains the obstacle", with("Key", deletionPolicy("Retain"))).plans(unsupported)
	s.when("the user deletes it anyway", with("Key", deletionPolicy("Retain"), selectedOrphan)).plans(deletes)
	s.when("it moves to a successor", with("Key", deletionPolicy("Retain")), status(record.Retired),
		generation(3, "sales")).
		plans(deletes)
	s.when("an earlier stack deletes something else", with("Role", inOtherStack, deletedByEarlierStack)).plans(unsupported)
	s = s.and(with("Key", inOtherStack))
	s.when("another stack has the obstacle").plans(unsupported)
	s.when("that stack deletes it first", with("Key", deletedByEarlierStack)).plans(deletes)
	s.when("the delete waits for that stack", awaiting(true)).plans(deletes)
	s.when("the delete does not wait", awaiting(false)).plans(unsupported)
	s.when("a run does not rely on that plan", with("Key", deletedByEarlierStack), inRun, declared, reshaped).
		plans(unsupported)
	s.when("a run checks only before the call", inRun).plans(deletes)

	s = given(t, keyInTheWay)
	s.when("an update needs no delete", resized).plans("update").reads("orders")
	s.when("the object is gone", undoingDrift, gone).plans("create")
	s.when("a replacement meets the obstacle", renamed).plans(unsupported)
	s.when("a change of type meets the obstacle", retyped).plans(unsupported)
	s.when("the obstacle moves to the replacement", renamed, with("Key", deletionPolicy("Retain"))).plans(replaces)
	s.when("the delete cannot wait", reshaped, with("Key", inOtherStack), awaiting(true)).plans(unsupported)
	given(t, reshaped).when("the type has no obstacles").reads("orders")
}

// S42, S60
func TestARunDeletesOnlyOnceAnotherStackHasGivenWay(t *testing.T) {
	maySend := func(o outcome) any {
		_, err := o.CallsBeforeDelete(t.Context(), deleteRequest(o), o.Look.Obs)
		return err == nil
	}
	s := given(t, removed, inRun, keyInTheWay, with("Key", inOtherStack))
	s.when("the other stack still has its record").has(maySend, false)
	s.when("the other stack has retained its object", with("Key", afterStart(retained))).has(maySend, false)
	s = s.and(with("Key", afterStart(unrecorded)))
	s.when("the other stack has deleted its object").has(maySend, true)
	s.when("it has retained another name", with("Key", sibling("Spare", inOtherStack, retained))).has(maySend, true)
	s.when("it has retained another type", with("Role", had("Name: key"), inOtherStack, retained)).has(maySend, true)
	s.when("it has damaged records", func(w *world) { w.hasBadRecords = true }).has(maySend, false)
	s.when("the store cannot be read", afterStart(func(w *world) { w.storeErr = record.ErrDamaged })).has(maySend, false)
}

func throwaway(w *world) { w.record.Throwaway = true }

// S25, S42
func TestContentBlocksADeleteUnlessSomethingEmptiesIt(t *testing.T) {
	emptier := func(setups ...setup) setup {
		return with("Emptier", custom, had("Note: empties"), recordedOutput("Hash: null"), all(setups...))
	}
	removedByDelete := func(is bool) setup {
		return obstacle(resource.Obstacle{RemovedBy: func(resource.Delete) bool { return is }})
	}
	s := given(t, destroying, obstacle(resource.Obstacle{}))
	s.when("nothing empties it").plans(unsupported)
	s.when("the stack is throwaway", throwaway).plans(deletes)
	s.when("the delete removes the content", removedByDelete(true)).plans(deletes)
	s.when("the delete leaves the content", removedByDelete(false)).plans(unsupported)
	s.when("a handler names it", emptier(had("Label: orders"))).plans(deletes)
	s.when("a handler depends on it", emptier(used("Orders", 2))).plans(deletes)
	s.when("the handler is unrelated", emptier()).plans(unsupported)
	s.when("the handler empties nothing", emptier(used("Orders", 2), had("Note: null"))).plans(unsupported)
	s.when("the handler depends on its own stack's Orders",
		emptier(used("Orders", 2), inOtherStack, deletedByEarlierStack)).
		plans(unsupported)
}

func detaches(w *world) { w.schema.Detaches = []string{"Members"} }

// S32, S42
func TestAMemberOfOthersBlocksADelete(t *testing.T) {
	showsMember := func(o outcome) any { return strings.Contains(o.item.Detail, "theirs") }
	s := given(t, removed, detaches, had("Members: [ours]"))
	s.when("all members are ours").plans(deletes)
	s.when("a member was added outside", live("Members: [ours, theirs]")).plans(unsupported).has(showsMember, true)
	s.when("our member is a secret", had("Members: [hunter2]")).plans(deletes)
	s.when("the member may be that secret", recorded("Members: [hunter2]"), live("Members: [theirs]")).
		has(showsMember, false)
	s.when("the whole list is a secret", recorded("Members: hunter2"), live("Members: [theirs]")).has(showsMember, false)
}

func TestADeleteWarnsOfARetainedDependent(t *testing.T) {
	freedLate := func(w *world) { w.schema.FreedLate = true }
	s := given(t, with("Server", used("Orders", 2), had("Label: 'arn:orders'"), deletionPolicy("Retain"), removed))
	s.when("the type is never held", removed).omits(words.UsedByRetained)
	s.when("nothing is deleted", freedLate, resized).omits(words.UsedByRetained)
	s = s.and(removed, freedLate)
	s.when("the dependent is retained").plans(deletes).says(words.UsedByRetained)
	s.when("the object is gone", gone).omits(words.UsedByRetained)
	s.when("the dependent is deleted", with("Server", deletionPolicy("Delete"))).omits(words.UsedByRetained)
	s.when("the user deletes the dependent", with("Server", selectedOrphan)).omits(words.UsedByRetained)
	s.when("the dependent is updated", with("Server", declared)).omits(words.UsedByRetained)
	s.when("the dependent does not use it", with("Server", had("Label: null"))).omits(words.UsedByRetained)
}

// childOf makes the object a part of the object with an ARN, as an inline policy is of its role.
func childOf(name string) setup {
	return all(untaggable, deployed("RoleName: 'arn:"+name+"'"), func(w *world) { w.schema.Parent = []string{"RoleName"} })
}

// S20
func TestTheChildOfSomebodyElsesParentIsLeftAlone(t *testing.T) {
	s := given(t, childOf("role"), with("Role"))
	s.when("the parent is ours", removed).plans(deletes).reads("orders", "role")
	s.when("the parent is gone", removed, with("Role", gone)).plans(deletes)
	s.when("the parent's tags may still appear", removed, with("Role", noUniqueID, untagged, justWritten)).plans(deletes)
	s.when("the parent cannot be read", removed, with("Role", denied)).plans("blocked: access denied")
	s.when("the parent may be an ancestor store's", removed,
		with("Role", noUniqueID, tag(resource.TagStore, fakes.Ancestor), tag(resource.TagNonce, "other"))).
		plans("blocked: foreign")
	s.when("an ancestor store has replaced the parent", removed,
		with("Role", otherUniqueID, tag(resource.TagStore, fakes.Ancestor))).plans("retain")
	s.when("the plan has read the parent", resized, dependsOn("Role")).plans("update").reads("orders")
	s.when("the child is gone", gone).reads("orders")
	s.when("the child's delete has ended", removed, gone, status(record.Deleting)).reads("orders")
	s.when("the parent has no key", removed, with("Role", noKey)).reads("orders")

	s = s.and(with("Role", recreatedOutside))
	s.when("the child is unchanged").plans("noop")
	s.when("the child is updated", resized).plans("blocked: foreign").says(words.ParentLost)
	s.when("the child is deleted first", reshaped).plans("blocked: foreign")
	s.when("a new child is created first", renamed).plans(replaces)
	s.when("the child is removed", removed).plans("retain").sends()
	s.when("an edited child is removed", removed, noUniqueID, live("Size: 9")).plans("retain")
	s.when("an unanswered child is removed", removed, unanswered).plans("retain")
	s.when("a policy retains the child", removed, deletionPolicy("Retain")).omits(words.ParentLost)
	s.when("another child has its name", otherUniqueID).plans("blocked: foreign")
	s.when("that child is removed", removed, otherUniqueID).plans("delete")
	s.when("the child is on other parents too", removed, onMembers, had("Members: [a, b]")).says(words.RemoveFromOthers)
	s.when("the child has tags", removed, func(w *world) { w.schema.Tags = resource.TagMap }).plans(deletes)
	s.when("the child is a file", removed, local).plans(deletes)
	s.when("the parent is being taken over", resized, with("Role", status(record.Adopting))).plans("update")
	s.when("the plan has read only the parent's successor", resized, dependsOn("Role"),
		with("Role", status(record.Retired), generation(3, "new"))).plans("blocked: foreign")

	s = s.and(resized, inRun)
	s.when("the run has not touched the parent").plans("blocked: foreign")
	s.when("the run has created the child", createdBy(thisRun)).plans("update")
	s.when("the run has taken the parent over", with("Role", writtenByThisRun())).plans("update")
	s.when("the run has given the parent another key",
		with("Role", writtenByThisRun(func(w *world) { w.record.Claim = "other" }))).
		plans("blocked: foreign")
	s.when("the run has dropped the parent", with("Role", deletedByThisRun)).plans("blocked: foreign")
}

// onMembers makes Members a part of the key, as the roles of an IAM policy are.
func onMembers(w *world) {
	w.schema.Key = []string{"Name", "Members"}
	w.schema.Param("Members").Mode = resource.MemberParam
}

// writtenByThisRun commits a change of the record during the run.
func writtenByThisRun(changes ...setup) setup {
	return afterStart(func(w *world) {
		all(changes...)(w)
		w.record.Seq++
		w.records.Put(w.record.Clone())
	})
}

// S20
func TestAParentInAnotherStackIsJudgedByItsAge(t *testing.T) {
	createdAgo := func(age time.Duration) setup { return func(w *world) { w.object.CreatedAt = fakes.Now.Add(-age) } }
	s := given(t, removed, childOf("role"))
	parent := func(setups ...setup) setup { return with("Role", inOtherStack, all(setups...)) }
	s.when("we may not read it", parent(denied)).plans(deletes)
	s.when("its read fails", parent(readFails(resource.Busy))).plans("blocked: read failed")
	s.when("it only has other tags", parent(tag(resource.TagStore, "store-9"))).plans(deletes)
	s.when("it is older than the child", parent(recreatedOutside, createdAgo(2*time.Hour))).plans(deletes)
	s.when("it is newer than the child", parent(recreatedOutside, createdAgo(time.Minute))).plans("retain")
	s.when("its age is unknown", parent(recreatedOutside)).plans("retain")
	s.when("it is in our stack", with("Role", tag(resource.TagStore, "store-9"))).plans("retain")
	given(t, resized, childOf("theirs"), dependsOn("Role")).
		when("our stack has the same logical ID", with("Role", generation(2, "theirs", inOtherStack, recreatedOutside))).
		plans("blocked: foreign")
}

// S22
func TestAParentIsNotDeletedFirstWhileItsChildrenStay(t *testing.T) {
	const inUse = "blocked: still used"
	s := given(t, with("Policy", childOf("orders")))
	s.when("a plan can delete the child first", reshaped).plans(replacesFirst)
	s.when("another stack has the child", reshaped, with("Policy", inOtherStack)).plans(inUse).says(words.OrRename)
	s.when("the new parent is created first", renamed, with("Policy", inOtherStack)).plans(replaces)
	s = s.and(reshaped, inRun)
	s.when("the run keeps the child").plans(inUse)
	s.when("the type always deletes first", func(w *world) { w.schema.DeleteFirst = true }).omits(words.OrRename)
	s.when("the run deletes the child", deletingFirst("Policy")).plans(replacesFirst)
	s.when("the run has deleted the child", with("Policy", deletedByThisRun)).plans(replacesFirst)
	s.when("the child is gone", running(decide.RunState{FoundGone: []record.Ref{{ID: "Policy", Gen: 2}}})).
		plans(replacesFirst)
	s.when("the parent is a folder", local).plans(replacesFirst)
	s.when("the child has another parent", with("Role"), with("Policy", childOf("role"))).plans(replacesFirst)
	s.when("its parent is another stack's Orders", generation(2, "theirs", inOtherStack),
		with("Policy", childOf("theirs"))).
		plans(replacesFirst)

	heldByKeys := func(w *world) { w.schema.BlockingUsers = []string{"Test::Shop::Key"} }
	s = given(t, reshaped, inRun, with("Key", used("Orders", 2)))
	s.when("a dependent does not hold it").plans(replacesFirst)
	s.when("a dependent holds it", heldByKeys).plans(inUse)
	s.when("the run deletes that dependent", heldByKeys, deletingFirst("Key")).plans(replacesFirst)
	s.when("a dependent is an obstacle", keyInTheWay).plans(inUse)
	s.when("the run deletes that obstacle", keyInTheWay, deletingFirst("Key")).plans(replacesFirst)
	s.when("a dependent is a member", detaches, deployed("Members: [key]")).plans(inUse)
	s.when("a member is no dependent", detaches, deployed("Members: [role]"), with("Role")).plans(replacesFirst)
	s.when("a handler empties it", obstacle(resource.Obstacle{}), with("Key", custom, had("Note: empties"))).
		plans(replacesFirst)
}

// S50
func TestATrialLeavesCloudFormationsObjectsInPlace(t *testing.T) {
	s := given(t, func(w *world) { w.runs = []record.Run{{ID: firstRun, Verb: record.VerbImport}} })
	s.when("an object is updated", resized).plans("update")
	s.when("a recovery updates it", resized, noTemplate).plans("update")
	s.when("its members change", onMembers, had("Members: [a]"), declares("Members: [a, b]")).
		says(words.OtherMembersOnTrial)
	s.when("it is gone, and its members change", undoingDrift, onMembers, had("Members: [a]"), declares("Members: [b]"), gone).
		plans("create")
	s.when("it is replaced", renamed).says(words.StillInCloudFormation)
	s.when("it is no longer ours", recreatedOutside).plans("blocked: foreign")
	s.when("the trial ends", destroying).plans("retain").says(words.StaysInCloudFormation)
	s.when("one orphan is deleted", destroying, selectedOrphan).says(words.StillInCloudFormation)
	s.when("a create of the trial is rolled back", destroying, createdBy(lastRun), rollingBack).plans(deletes)
	s = s.and(removed)
	s.when("it is removed").plans(unsupported).says(words.StillInCloudFormation)
	s.when("it is gone already", gone).plans("delete")
	s.when("it cannot be read", denied).plans("blocked: access denied")
	s.when("its delete would fail", keyInTheWay).says(words.StillInCloudFormation)
	s.when("it was edited outside", untaggable, noUniqueID, live("Size: 9")).says(words.StillInCloudFormation)
}

func TestOnlyADestroyExplainsHowToEndDeletionProtection(t *testing.T) {
	explains := func(o outcome) any { return strings.Contains(o.item.Detail, "DeletionProtection") }
	protection := resource.ProtectedError{Property: "DeletionProtection", Err: errors.New("the object is protected")}
	s := given(t, removed, func(w *world) { w.object.Obstacles = []resource.Obstacle{{Err: protection}} })
	s.when("the stack is destroyed", destroying).plans(unsupported).has(explains, true)
	s.when("the resource is removed").plans(unsupported).has(explains, false)
	s.when("an orphan is deleted", destroying, selectedOrphan).has(explains, false)
	s.when("a create is rolled back", destroying, createdBy(lastRun), rollingBack).has(explains, false)
}
