package decide_test

import (
	"strings"
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// retention makes a smaller Size destroy data.
func retention(w *world) {
	w.schema.Losses = []resource.Loss{{Param: "Size", What: "old events", When: resource.Shorter}}
}

// S25
func TestAnUpdateThatDestroysDataNeedsApproval(t *testing.T) {
	const losesData = "update needs data-loss"
	s := given(t, retention)
	s.when("the retention shrinks", declares("Size: 1")).plans(losesData)
	s.when("the retention grows", resized).plans("update")
	s.when("it was raised outside", undoingDrift, live("Size: 9")).plans(losesData)
	s.when("the raised value stays", live("Size: 9"), ignoring("Size"), declares("Note: a")).plans("update")
	s.when("the object is reclaimed", live("Size: 9"), unrecorded).plans("reclaim needs reclaim, data-loss")
	s.when("the object was imported", undoingDrift, live("Size: 9"), noIntent).plans(losesData)
	s.when("a value that the create lacked returns to a smaller default", declares("Size: null"),
		func(w *world) { w.schema.Param("Size").Default = value.Of(1) }).plans(losesData)
	s = s.and(acknowledged, had("Size: null"))
	s.when("the call completes a create").plans("update")
	s.when("the create asked for more", declares("Size: 1")).plans(losesData)
	s.when("the call completes a take-over", origin(record.ByAdopt)).plans(losesData)

	o := s.when("a forecast asks")
	losses := func(param string, from, to int) int {
		return len(decide.UpdateLosses(o.world.schema, param, value.Of(from), value.Of(to)))
	}
	o.equal(losses("Size", 3, 1), 1).equal(losses("Size", 1, 3), 0).equal(losses("Note", 3, 1), 0)
}

// S25: Code is a password that no read returns.
func TestATakeOverNeedsApprovalToOverwriteSomebodyElsesPassword(t *testing.T) {
	s := given(t, declares("Code: {Ref: Password}"), unrecorded, untagged, takingOver("orders"))
	s.when("the value is no secret", declares("Code: v1")).plans("adopt needs adopt")
	s = s.and(func(w *world) { w.schema.Param("Code").Sensitive = true })
	s.when("the object is somebody else's").plans("adopt needs adopt, data-loss")
	s.when("this stack has retained the object", retained).plans("adopt needs adopt")
	s.when("it has retained another object", sibling("Sales", removed, retained)).plans("adopt needs adopt, data-loss")
}

// S30, S85
func TestAnEditThatNoCallSendsIsBlocked(t *testing.T) {
	s := given(t)
	s.when("a readable value has no call", declares("Note: ignored")).plans(unsupported).says(words.NoCallForEdit)
	s.when("a write-only value has no call", declares("Code: ignored")).plans(unsupported)
	s.when("the value needs no call", declares("Note: ignored"), needsNoCall("Note")).plans("update")
	s.when("the value has only drifted", deployed("Note: ignored"), live("Note: a")).plans("noop")
	s.when("the object has the value in another case", declares("Note: ignored"), had("Note: IGNORED"),
		func(w *world) { w.schema.Param("Note").Equal = resource.FoldCase }).plans("update")
	s.when("a create is finished first", unanswered, declares("Note: ignored")).plans("reclaim")
	s.when("the edited value is unreadable", resized, paramDenied("Size")).plans("blocked: access denied")
	s.when("that object's create is finished first", unanswered, resized, paramDenied("Size")).plans("reclaim")
	s.when("only the run can judge a refusal", declares("Note: refused, Label: {Ref: Role}"),
		with("Role", brandNew, assignedID)).
		plans("update")
}

func needsNoCall(param string) setup {
	return func(w *world) { w.schema.Param(param).NeedsNoCall = true }
}

// S27, S28
func TestOnlyACompleteRecordShowsAnEditOfAnUnreadableValue(t *testing.T) {
	s := given(t, declares("Seed: a"))
	s.when("a deploy has finished", noIntent).plans(replacesFirst)
	s.when("our object is being updated", status(record.Updating)).plans(replacesFirst)
	s.when("a rebuild has found the object", noIntent, status(record.Updating)).plans("update")
	s.when("a deploy has compared that object", noIntent, status(record.Updating), echoed).plans(replacesFirst)
	s.when("no params are recorded", noParams).plans("update")
	s.when("a take-over is unfinished", acknowledged, origin(record.ByAdopt)).plans("update")
}

// S28, S31
func TestAHalfMadeObjectIsReplacedIfAnImmutableValueIsDropped(t *testing.T) {
	s := given(t)
	s.when("our create set the value", had("RoleName: a"), halfMade).plans(replacesFirst)
	s.when("the value was only found on the object", halfMade, had("RoleName: a")).plans("update")
	s.when("the template still has the value", deployed("RoleName: a"), halfMade).plans("update")
}

// S29
func TestAPlanWaitsOutAStaleReadThatMayHideDrift(t *testing.T) {
	var notices int
	conclude := func(o outcome) any {
		notices = 0
		subject, err := decide.ObserveConclusively(t.Context(), o.input)
		must(t, err)
		return decide.Decide(subject).Action
	}
	s := given(t, undoingDrift, staleRead("Size: 4"))
	s.when("the old value stays").plans("noop").has(conclude, action.Update)
	s.when("another value is edited", declares("Note: a")).has(conclude, action.Wait)
	s.when("the read has caught up", live("Size: 4")).has(conclude, action.Noop)
	s.when("the object is not visible", gone).has(conclude, action.Wait)
	s.when("the object has no record", unrecorded).has(conclude, action.Reclaim)
	o := s.when("the user watches", func(w *world) { w.env.Tell = func(words.Message) { notices++ } }).
		has(conclude, action.Update)
	o.equal(notices, 1)
}

func settled(o outcome) any { return o.input.Settled() }

// S69
func TestNoRefreshSkipsOnlyFinishedAndUneditedResources(t *testing.T) {
	s := given(t, notRefreshed)
	s.when("the last deploy has finished").has(settled, true).plans("noop")
	s.when("the record has an echo", echoed).has(settled, true)
	s.when("its release has failed elsewhere", createdBy(lastRun), unreleased).has(settled, true)
	s.when("its create is unfinished", acknowledged).has(settled, false)
	s.when("values are pending", updating("Size: 4"), status(record.Created)).has(settled, false)
	s.when("a call got no response", callInTransit).has(settled, false)
	s.when("its create still runs", func(w *world) { w.record.Running = "request-1" }).has(settled, false)
	s.when("a write was ignored", echoed, func(w *world) { w.record.Echo.NotApplied = []string{"Size"} }).
		has(settled, false)
	s.when("it needs new tags", tagsBehind).has(settled, false)
	s.when("it was to be deleted", selectedOrphan).has(settled, false)
	s.when("a replaced object is left", predecessor()).has(settled, false)

	s.when("a value is edited", resized).plans("update")
	s.when("a policy is edited", attributes("DeletionPolicy: Retain")).plans("update")
	s.when("a dependency is dropped", used("Role", 2)).plans("update")
	s.when("the type is edited", retyped).plans("update")
	s.when("the user takes an object over", takingOver("")).plans("update")
	s.when("the resource is new", brandNew).has(func(o outcome) any { return o.input.Edited() }, true)
}

// S69
func TestNoRefreshStillChecksWhatAChangeBuildsOn(t *testing.T) {
	s := given(t, with("Role", notRefreshed, recreatedOutside))
	s.when("an update adds the dependency", attributes("DependsOn: Role")).says(words.UsesForeign)
	s = s.and(dependsOn("Role"))
	s.when("a resource is created", brandNew).plans("blocked: foreign").says(words.UsesForeign)
	s.when("a resource is replaced", renamed).says(words.UsesForeign)
	s.when("an untagged resource is updated", resized, untaggable).says(words.UsesForeign)
	s.when("a tagged resource is updated", resized).plans("update")
	s.when("nothing changes").plans("noop")
	s.when("the dependency has no record", brandNew, with("Role", unrecorded)).plans("create")
}

// S69
func TestAnOnDemandParamIsReadIfItMatters(t *testing.T) {
	isRead := func(o outcome) any { return o.Look.Obs.Params["Note"].IsSet() }
	loose := func(w *world) { w.schema.Param("Note").Loose = true }
	s := given(t, live("Note: a"), func(w *world) { w.schema.Param("Note").OnDemand = true })
	s.when("nothing mentions it").has(isRead, false).has(func(o outcome) any { return o.Asks()("Label") }, true)
	s.when("the echo lacks it", live("Note: null"), echoed, live("Note: a")).has(isRead, false)
	s.when("the template has it", declares("Note: b")).has(isRead, true)
	s.when("the record has it", recorded("Note: a")).sends("PutNote")
	s.when("an unfinished update has it", updating("Note: a")).sends("PutNote")
	s.when("the echo has it", echoed).has(isRead, true)
	s.when("the plan reads everything", func(w *world) { w.env.ReadsAllParams = true }).has(isRead, true)
	s.when("a removal needs no echo", echoed, removed).has(isRead, false)
	s = s.and(inRun)
	s.when("a run takes the first echo", loose, acknowledged).has(isRead, true)
	s.when("its default is known", acknowledged).has(isRead, false)
	s.when("a run has an echo", loose, acknowledged, echoed).has(isRead, false)
	s.when("the create has finished", loose).has(isRead, false)
	s.when("a run deletes the object", loose, acknowledged, removed).has(isRead, false)
}

func TestAPrefetchedReadIsUsedOnlyIfItIsTheRightOne(t *testing.T) {
	observe := func(o outcome, name string) outcome {
		w := o.world
		ahead := decide.Prefetch(t.Context(), w.env, o.Provider, fakes.Stack.Scope, resource.Key{"Name": name}, o.Record)
		w.reads = nil
		w.decide(w.fixture,
			w.shared.NewInput(decide.Request{ID: o.ID, Provider: o.Provider, Goal: &w.goal, Prefetched: ahead}))
		return o
	}
	s := given(t, func(w *world) { w.schema.Param("Note").OnDemand = true })
	observe(s.when("it has the same key"), "orders").reads()
	observe(s.when("it has another key"), "sales").reads("orders")
	observe(s.when("it has an on-demand param", deployed("Note: a")), "orders").reads()
	observe(s.when("it lacks an on-demand param", declares("Note: a")), "orders").reads("orders")
}

// S17
func TestASavedPlanIsStaleOnlyIfWhatItOverwritesHasChanged(t *testing.T) {
	s := given(t, ignoring("Size"))
	before := s.when("the plan is made").item.InputHash
	s.when("an ignored value changes", live("Size: 9")).has(func(o outcome) any { return o.item.InputHash }, before)

	seesHotfix := func(o outcome) any { return o.item.Seen[plan.SeenHotfix] != "" }
	s = given(t, witnessed, echoed)
	s.when("code was released outside", undoingDrift, liveOutput("Hash: h2")).has(seesHotfix, true)
	s.when("code is only edited", declares("Code: v2")).has(seesHotfix, false)
	s.when("another value has drifted", live("Size: 9")).has(seesHotfix, false)
	s.when("the store has no key", undoingDrift, liveOutput("Hash: h2"), noSealerKey).has(seesHotfix, false)
}

func noSealerKey(w *world) { w.env.Sealer = value.Sealer{} }

func TestAPlanWarnsBeforeItOverwritesAnOutsideRelease(t *testing.T) {
	released := func(param string) setup { return func(w *world) { w.schema.Released = param } }
	s := given(t, undoingDrift, witnessed, deployed("Label: v1"), echoed)
	s.when("the type has no releases", liveOutput("Hash: h2")).omits(words.UndoesRelease)
	s = s.and(released("Label"))
	s.when("the image has changed", live("Label: v9")).says(words.UndoesRelease)
	s.when("the code has changed", liveOutput("Hash: h2")).says(words.UndoesRelease)
	s.when("the template has a new image", live("Label: v9"), declares("Label: v2")).says(words.OverwritesRelease)
	s.when("that image is not known yet", live("Label: v9"), with("Role", brandNew, assignedID),
		declares("Label: {Ref: Role}")).
		says(words.OverwritesRelease)
	s.when("that image may stay the same, so that the release is kept", driftFlag(command.DriftKeep), live("Label: v9"),
		with("Role", resized), used("Role", 2), recorded("Label: h1"), declares("Label: {Fn::GetAtt: Role.Hash}")).
		plans("update").omits(words.OverwritesRelease, words.UndoesRelease)
	s.when("another value has changed", live("Size: 9")).omits(words.UndoesRelease)
	s.when("the object is replaced", live("Label: v9"), renamed).omits(words.UndoesRelease)
	s.when("a rollback asks separately", liveOutput("Hash: h2"), rollingBack).omits(words.UndoesRelease)
}

func TestAPlanWarnsBeforeALinkIsTakenApart(t *testing.T) {
	link := func(w *world) {
		w.schema.Reconnects = []string{"Size"}
		w.schema.Ends = []string{"Size"}
	}
	s := given(t, link)
	s.when("an end changes", resized).says(words.CutsTraffic)
	s.when("another value changes", declares("Note: a")).omits(words.CutsTraffic)
	s.when("the link is new", brandNew).omits(words.CutsTraffic)
	s.when("the link is replaced", resized, renamed).omits(words.CutsTraffic)
	s.when("the update is blocked", resized, declares("Note: refused")).omits(words.CutsTraffic)
	s.when("our update has removed it", gone, updating("Size: 4")).says(words.LeftApart)
	s.when("no update was sent", undoingDrift, gone, status(record.Updating)).says(words.DeletedOutside)
	given(t, gone, updating("Size: 4")).when("the type is no link", undoingDrift).says(words.DeletedOutside)
}

func TestAMovedObjectGetsItsNewTags(t *testing.T) {
	oldTags := tag(resource.TagResource, "Sales")
	s := given(t, movedFrom("Sales"))
	s.when("it has just moved", tagsBehind).plans("update").sends("Tag").says(words.MovedHere).omits(words.ChangesSettings)
	s.when("it is edited too", tagsBehind, resized).says(words.MovedHere, words.ChangesSettings)
	s.when("it has its new tags").plans("noop")
	s.when("it has moved back", movedFrom("Orders")).plans("noop")
	s.when("the new tags were lost", oldTags).sends("Tag")
	s.when("the new tags may still appear", oldTags, justWritten).plans("noop")
	s.when("somebody else has changed the tag", tag(resource.TagResource, "Other")).plans("noop")
	s.when("its create is open", unanswered, resized).plans("reclaim")
	s = s.and(tagsBehind)
	s.when("its tags cannot be read", tagsUnreadable).plans("update").sends()
	s.when("the type has no tags", untaggable, untagged).sends()
	s.when("tags are create-only", func(w *world) { w.schema.Param("Tags").Mode = resource.Immutable }).sends()
	s.when("the type has only our tags", func(w *world) { w.schema.TagParam = "" }).sends("Tag")
}

// S6
func TestTheRecordFollowsChangesThatNeedNoCall(t *testing.T) {
	unstable := func(w *world) { w.schema.Output("Hash").Unstable = true }
	s := given(t)
	s.when("an output has changed", liveOutput("Hash: h2")).plans("update").sends()
	s.when("that output changes by itself", liveOutput("Hash: h2"), unstable).plans("noop")
	s.when("the template uses that output", liveOutput("Hash: h2"), unstable,
		with("User", declares("Note: {Fn::GetAtt: Orders.Hash}"))).plans("update")
	s.when("other resources fill that output", liveOutput("Hash: h2"),
		func(w *world) { w.schema.Output("Hash").FilledBy = []string{"Test::Shop::Key"} }).plans("noop")
	s.when("that output shows kept drift", liveOutput("Hash: h2"), live("Size: 9")).plans("noop")
	s.when("an unused output is new", recordedOutput("Hash: null")).plans("noop")
	s.when("an unused output is missing", liveOutput("Hash: null")).plans("noop")
	s.when("values are still pending", updating(""), status(record.Created)).plans("update")
	s.when("an earlier release recorded an empty name", recorded("RoleName: ''")).plans("noop")
	s.when("an empty value is dropped", recorded("Note: ''")).plans("update")
	s.when("a create-only value is now declared", live("RoleName: a"), declares("RoleName: a")).plans("update")
	s.when("a param no longer exists", recorded("Legacy: 1")).plans("update")
	s.when("only the read has the generated name", generatedName, recorded("Name: null"),
		func(w *world) { w.schema.Key = []string{"Id"} }).has(desired("Name"), "orders")

	s = s.and(resized)
	s.when("no policy is set").omits(words.RetainEnds)
	s.when("Retain stays", deletionPolicy("Retain")).omits(words.RetainEnds)
	s.when("Retain ends", replacePolicy("Retain"), attributes("UpdateReplacePolicy: null")).says(words.RetainEnds)
}

func knownOutput(name string) func(outcome) any {
	return func(o outcome) any { return decide.PlannedOutput(&o.item, o.Subject)[name].IsSet() }
}

func TestDependentsArePlannedOnlyWithOutputsThatStay(t *testing.T) {
	arn := knownOutput("Arn")
	s := given(t, assignedID)
	s.when("the object is updated", resized).has(arn, true).has(knownOutput("Hash"), false)
	s.when("the object is replaced", reshaped).has(arn, false)
	s.when("an open create has an object", unanswered).has(arn, true)
	s.when("an open create is unreadable", unanswered, denied).has(arn, false)
	s.when("tags find the object", unrecorded).has(arn, true)
	s = s.and(unrecorded, tag(resource.TagStore, "store-9"))
	s.when("another store has the object").has(arn, false)
	s.when("the user takes that object over", takingOver("")).has(arn, true)
}

// S28
func TestAnUnknownValueReplacesOnlyIfItIsCertainToChange(t *testing.T) {
	source := func(setups ...setup) setup { return with("Role", setups...) }
	renewed := func(w *world) { w.schema.Output("Hash").IsRenewed = true }
	s := given(t, generatedName, dependsOn("Role"), declares("Shape: {Fn::GetAtt: Role.Hash}"), had("Shape: h1"))
	s.when("the source is unchanged").plans("noop")
	s.when("an update may change the value", source(resized)).plans("update").says(words.MayFollowAnew)
	s.when("an update renews the value", source(resized, renewed)).plans(replaces)
	s.when("that update may not happen", with("Key", resized),
		source(renewed, declares("Size: {Fn::GetAtt: Key.Hash}, Note: a"))).plans("update")
	s.when("the source gets another name", source(renamed)).plans(replaces)
	s.when("the source is created under the same name", undoingDrift, source(gone)).plans("update")
	s.when("the source is new", source(brandNew)).plans(replaces)
	s.when("the source gets another type", source(retyped)).plans(replaces)
	s.when("the source gets another ID", undoingDrift, source(assignedID, gone)).plans(replaces)
	s.when("the source keeps its ID", source(assignedID, resized)).plans("update")
	s.when("the source is created under the same natural key", undoingDrift, source(naturalKey, gone)).plans("update")
	s.when("the source gets another natural key", source(naturalKey, renamed)).plans(replaces)

	s = given(t, dependsOn("Role"), source(resized), had("Config: {hash: h1, ports: [80, 443]}"))
	config := func(rest string) setup { return declares("Config: {hash: {Fn::GetAtt: Role.Hash}, " + rest + "}") }
	s.when("the known parts are equal", config("ports: [443, '80']")).says(words.MayFollow).omits(words.ChangesSettings)
	s.when("an item has changed", config("ports: [80, 8080]")).plans("update").omits(words.MayFollow)
	s.when("an item is dropped", config("ports: [80]")).omits(words.MayFollow)
	s = s.and(config("ports: [80, 443]"))
	s.when("the document was a string", had("Config: '{}'")).says(words.MayFollow)
	s.when("the list was a string", had("Config: {hash: h1, ports: all}")).says(words.MayFollow)
	s.when("the unknown part was a list", had("Config: {hash: [h1], ports: [80, 443]}")).says(words.MayFollow)
	s.when("the unknown part was an object", had("Config: {hash: {a: 1}, ports: [80, 443]}")).says(words.MayFollow)
	s.when("another value is edited", resized).omits(words.MayFollow)
	s.when("an earlier request still runs", func(w *world) { w.record.Running = "request-1" }).omits(words.MayFollow)
	s.when("the object is reclaimed", unrecorded).omits(words.MayFollow)
}

func TestAnUpdateOmitsOnlyWhatTheTemplateDoesNotNeed(t *testing.T) {
	omitted := func(o outcome) any { return len(o.item.SideEffects) > 0 }
	omitting := func(path value.Path) setup {
		return func(w *world) {
			w.env.Omitted = func(string, string, *resource.Schema) []value.Path { return []value.Path{path} }
		}
	}
	newRole := with("Role", brandNew, assignedID)
	s := given(t, resized, omitting("Note"))
	s.when("only the read has the value", live("Note: a")).has(omitted, true).omits(words.OutsideNotKept)
	s.when("it was set outside", live("Note: a"), echoed, live("Note: b")).says(words.OutsideNotKept)
	s.when("another value was set outside", live("Note: a, Steps: [a]")).omits(words.OutsideNotKept)
	s.when("nothing has the value").has(omitted, false)
	s.when("the template has the value", deployed("Note: a")).has(omitted, false)
	s.when("the template may have the value", live("Note: a"), newRole, declares("Note: {Ref: Role}")).has(omitted, true)
	s.when("the calls complete a create", live("Note: a"), createdBy(thisRun), inRun).has(omitted, false)
	s.when("a run updates an older object", live("Note: a"), inRun).has(omitted, true)
	s.when("a run updates an imported object", live("Note: a"), inRun, noIntent).has(omitted, true)

	s = given(t, resized, omitting("Code"))
	s.when("no write-only value is set").has(omitted, false)
	s.when("a write-only value is unedited", recorded("Code: v1"), declares("Code: v1")).has(omitted, true)
	s.when("a write-only value is edited", recorded("Code: v1"), declares("Code: v2")).has(omitted, false)
	s.when("its witness has changed", witnessed, liveOutput("Hash: h2")).has(omitted, false)

	s = given(t, omitting("Login.Key"), func(w *world) {
		w.schema.Params = append(w.schema.Params,
			resource.Field{Name: "Login", Type: resource.TObject, Mode: resource.Mutable,
				Fields: []resource.Field{{Name: "User", Type: resource.TString},
					{Name: "Key", Type: resource.TString, WriteOnly: true}}})
	}, recorded("Login: {User: a, Key: k1}"), live("Login: {User: a}"), declares("Login: {User: b, Key: k1}"))
	s.when("its neighbour is edited").has(omitted, true)
	s.when("a nested value is edited", declares("Login: {User: b, Key: k2}")).has(omitted, false)
	s.when("a nested value may be edited", newRole, declares("Login: {User: b, Key: {Ref: Role}}")).has(omitted, true)
	s.when("an unfinished update edited it", updating("Login: {User: a, Key: k2}")).has(omitted, false)
	s.when("an unfinished update left it", updating("Size: 4")).has(omitted, true)
	s.when("no record shows it", unrecorded).has(omitted, false)
}

func TestOnlyOurOwnScalingTargetManagesAValue(t *testing.T) {
	s := given(t, undoingDrift, live("Size: 9"), func(w *world) {
		w.schema.ManagedProperties = []resource.ManagedProperties{{Through: "Test::Shop::Scaler", To: "auto scaling",
			Paths: func(_, _ value.Map) []value.Path { return []value.Path{"Size"} }}}
	})
	s.when("there is no target").sends("PutSize")
	s.when("a target depends on the resource", with("Scaler", dependsOn("Orders"))).plans("noop")
	s.when("a target depends on another type", with("Scaler", dependsOn("Role"))).plans("noop")
	s.when("a target depends on a new resource", with("Scaler", dependsOn("Role")), with("Role", brandNew)).plans("noop")
	s.when("a target depends on a sibling", sibling("Sales"), with("Scaler", dependsOn("Sales"))).sends("PutSize")
	s.when("the run's plan has found no target", with("Scaler"), inRun).sends("PutSize")
	s = s.and(noTemplate, inRun)
	s.when("a recovery finds no target").sends("PutSize")
	s.when("a recovery finds a target", with("Scaler")).plans("noop")
	s.when("that target was replaced", with("Scaler", status(record.Retired))).sends("PutSize")
}

func TestAnImportedFileHashIsNoEdit(t *testing.T) {
	s := given(t, recorded("Code: v1"), declares("Code: v1, Note: hash"), origin(record.ByAdopt), noTemplate,
		func(w *world) { w.schema.Derived = map[string][]string{"Note": {"Code"}} })
	s.when("the import could not record the hash").plans("noop")
	s.when("its source is edited", declares("Code: v2")).sends("PutCode", "PutNote")
	s.when("a deploy has recorded a hash", had("Note: old")).has(desired("Note"), "hash")
	s.when("a deploy was sending a hash", updating("Note: old")).has(desired("Note"), "hash")
	s.when("we created the object", origin(record.ByCreate)).sends("PutNote")
}

func TestDriftNamesTheNewTargetOfALink(t *testing.T) {
	namesTarget := func(o outcome) any {
		var item plan.DriftItem
		o.world.shared.Drift(t.Context(), o.Record, o.Provider, &item)
		return strings.Contains(item.Detail, "gateway")
	}
	s := given(t, deployed("Label: old-gateway"), func(w *world) { w.schema.Ends = []string{"Label", "RoleName", "Note"} })
	s.when("the link has another end", live("Label: null, Note: gateway")).has(namesTarget, true)
	s.when("the link has no end", live("Label: null")).has(namesTarget, false)
	s.when("the end has another value", live("Label: other, Note: gateway")).has(namesTarget, false)
	s.when("another value is missing", live("Size: null, Note: gateway")).has(namesTarget, false)
	s.when("the end may be a secret", recorded("Code: hunter2"), live("Label: null, Note: gateway")).has(namesTarget, false)
}

// S32
func TestTheRecordOfAHalfMadeObjectHasNoSecret(t *testing.T) {
	sent := stored("Note: hunter2, Label: '{{resolve:secretsmanager:db}}'")
	read := &resource.Observation{Params: values("Note: hunter2, Label: hunter2")}
	for name, v := range decide.AsFound(&record.Intent{Params: sent}, read) {
		if v.Reveal() == password {
			t.Errorf("%s has the secret", name)
		}
	}
}

// S30
func TestAPartialReadIsWaitedOutOnlyIfItMatters(t *testing.T) {
	partial := func(w *world) {
		w.object.Ready = false
		w.object.Partial = true
	}
	s := given(t, partial, tagsUnreadable)
	s.when("there is nothing to write").plans("noop")
	s.when("there is something to write", resized).plans("wait").says(words.ReadIsPartial).sends()
	s.when("the write destroys data", retention, declares("Size: 1")).plans("wait needs data-loss")
	s.when("only the hidden tags could identify it", noUniqueID).plans("wait")
	given(t, partial, noUniqueID).when("it shows our nonce").plans("noop")
}

// S25
func TestOnlyAnUneditedValueThatNoReadReturnsIsSentAgain(t *testing.T) {
	calls := []resource.Call{{WriteOnly: []value.Path{"Code", "Note"}}}
	repeated := func(o outcome) any { return joined(o.RepeatedBy(calls, o.item.Fields)) }
	s := given(t, declares("Code: one"), recorded("Code: one"), resized)
	s.when("the code is unedited").has(repeated, "Code")
	s.when("the code is edited", declares("Code: two")).has(repeated, "")
	s.when("a readable value comes from a secret", deployed("Note: '{{resolve:secretsmanager:db}}'")).has(repeated, "Code")
}
