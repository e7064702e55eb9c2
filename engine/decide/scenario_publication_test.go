package decide_test

import (
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// ofAPI makes a resource belong to the original of a publication.
var ofAPI = deployed("RoleName: 'arn:function'")

// apiDeployment makes the object a deployment of the API Function, which the API's only stage serves.
// A stage has its name in Label, and a route has its path in Note.
func apiDeployment(w *world) {
	publication(w)
	copies := &w.schema.Copies
	copies.Types = append(copies.Types, "Test::Shop::Route", "Test::Shop::Path")
	copies.Except = nil
	copies.Route = "Test::Shop::Route"
	copies.Path = resource.RoutePath{Type: "Test::Shop::Path", OfRoute: "Note"}
	copies.Stage = resource.ServingStage{Type: "Test::Shop::Stage", Name: "Label", Serves: "Id"}
	deployed("Label: null")(w)
	with("Stage", ofAPI, deployed("Label: live"), declares("Note: {Ref: Orders}"), func(w *world) {
		w.schema.Key = []string{"RoleName", "Label"}
	})(w)
}

// contentsBeforeEdit returns the Contents that the publication's record gets before a run edits its original.
func (w *world) contentsBeforeEdit() *record.Contents {
	return w.shared.ContentsBeforeRun(w.records.Peek("Orders"), w.schema, []*plan.Item{{ID: "Function"}}, true)
}

// S89
func TestAPublicationWithoutContentsGetsThemIfItsPartsAreKnown(t *testing.T) {
	getsContents := func(o outcome) any { return o.world.contentsBeforeEdit() != nil }
	uncompared := all(status(record.Updating), noParams, func(w *world) { w.record.TouchedAt = time.Time{} })
	s := given(t, publication)
	s.when("the source is recorded").has(getsContents, true)
	s.when("the source's record has no params yet", with("Function", uncompared)).has(getsContents, false)
}

// S89: version 0.6 has published a version, and has not recorded its contents. The function was edited later.
func TestOnlyTheEditOfAnUnfinishedReleaseCountsAsUnpublished(t *testing.T) {
	isInDoubt := func(o outcome) any { return o.world.contentsBeforeEdit().Parts[0].Digest == "" }
	completed := func(id string, at time.Time) setup {
		return func(w *world) { w.runs = append(w.runs, record.Run{ID: id, Verb: record.VerbDeploy, Ended: at}) }
	}
	s := given(t, publication, inRun, completed(firstRun, hourAgo), with("Function", justWritten))
	s.when("no complete run has followed the edit").has(isInDoubt, true)
	s.when("a complete run has made the edit", completed(lastRun, fakes.Now)).has(isInDoubt, false)
	s.when("that run was damaged after the plan", func(w *world) { w.runsErr = record.ErrDamaged }).has(isInDoubt, false)
}

// S89: Orders is a route of an API whose deployment is in another stack.
func TestARouteIsUnpublishedOnlyIfAnotherStacksDeploymentMayLackIt(t *testing.T) {
	s := given(t, ofAPI, with("Deployment", publication, deployed("Label: live"), func(w *world) {
		route := w.find("Orders").schema.Type
		w.schema.Copies.Types = []string{route}
		w.schema.Copies.Route = route
		w.schema.Copies.Stage.Name = "Label"
	}))
	w := s.when("the deployment is in the same stack").world
	published := w.shared.ContentsBeforeRun(w.records.Peek("Deployment"), w.find("Deployment").schema, []*plan.Item{{ID: "Orders"}}, true)
	copied := func(digest string) setup {
		return with("Deployment", inOtherStack, func(w *world) {
			route := record.Part{Stack: fakes.Stack.Name, ID: "Orders", Digest: digest, IsRoute: true}
			w.record.Contents = &record.Contents{Follows: true, Parts: []record.Part{route}}
		})
	}
	isUnpublished := func(o outcome) any { return len(o.world.shared.UnpublishedRoutes()) > 0 }
	s.when("the deployment has the route", copied(published.Parts[0].Digest)).has(isUnpublished, false)
	s.when("the route was edited since", copied(published.Parts[0].Digest), deployed("Size: 4")).has(isUnpublished, true)
	s.when("the route was being written at the time", copied("")).has(isUnpublished, true)
}

// S89
func TestOnlyALostRouteOfAnotherStackPublishesADeployment(t *testing.T) {
	copied := func(part record.Part) setup {
		return afterStart(func(w *world) {
			contents := w.contentsBeforeEdit()
			contents.Parts = append(contents.Parts, part)
			w.records.Peek("Orders").Contents = contents
		})
	}
	s := given(t, apiDeployment)
	s.when("a route is gone", copied(record.Part{Stack: otherStack.Name, ID: "Pay", Digest: "1", IsRoute: true})).
		plans("replace").says(words.Publishes)
	s.when("a model is gone", copied(record.Part{Stack: otherStack.Name, ID: "Model", Digest: "1"})).plans("noop")
}

// S89
func TestARouteWhosePathIsNotKnownYetPublishesADeployment(t *testing.T) {
	s := given(t, apiDeployment, with("Path", ofAPI), with("Route", ofAPI, had("Note: path")), dependsOn("Route"))
	s.when("the route keeps its path", with("Route", declares("Note: {Ref: Path}"))).omits(words.Publishes)
	s.when("another type with the params of that path gives it", with("Route", declares("Note: {Fn::GetAtt: Lookup.Hash}")),
		with("Lookup", ofAPI, deployed("Name: path"), resized)).plans("replace").says(words.Publishes)
}

// S89
func TestADeploymentHasCallersOnlyWhileItsStageServesOneOfOurs(t *testing.T) {
	hasCallers := func(o outcome) any {
		return o.world.shared.HasCallers(t.Context(), "Orders", []string{"Function"}, func(string) bool { return false })
	}
	s := given(t, apiDeployment)
	s.when("the stage serves it", with("Stage", live("Id: id-orders"))).has(hasCallers, true)
	s.when("the stage serves somebody else's", with("Stage", live("Id: by-hand"))).has(hasCallers, false)
	s.when("the stage serves none").has(hasCallers, false)
	s.when("the stage cannot be read", with("Stage", denied)).has(hasCallers, true)
}

// S89
func TestOnlyAPinnedVersionInAnOutputNeedsANewLogicalID(t *testing.T) {
	advises := func(advice words.Code) func(outcome) any {
		return func(o outcome) any {
			return testtool.Says(o.world.shared.NotLiveMessage("Orders", []string{"Function"}).String(), advice.With())
		}
	}
	s := given(t, publication, func(w *world) { w.outputs = values("Version: {Value: {Ref: Orders}}") })
	s.when("it is pinned").has(advises(words.PublicationExported), true)
	s.when("it follows its source", deployed("Note: state"), func(w *world) { w.schema.Copies.State = "Note" }).
		has(advises(words.PublishedWithNextEdit), true)
}

// S89
func TestARunThatHasReclaimedARetainedPublicationPublishesNoOther(t *testing.T) {
	hasReclaimed := running(decide.RunState{ReplacesOutdated: true, RetainedToReclaim: resource.Key{"Id": "id-orders"}})
	given(t, publication).when("the record has the retained key", hasReclaimed).plans("noop")
}

// S89
func TestARevisionWithItsOwnStageIsReplacedByAnyEdit(t *testing.T) {
	mayNameStage := func(w *world) { w.schema.Stage = &resource.Stage{Type: otherSchema.Type, Param: "Note", Serves: "Id"} }
	isReplaced := func(o outcome) any { return o.item.Action == action.Replace }
	s := given(t, assignedID, revision, mayNameStage)
	s.when("it names no stage", resized).has(isReplaced, false)
	s.when("it gets a stage", declares("Note: prod")).has(isReplaced, true)
	s.when("it loses its stage", had("Note: prod")).has(isReplaced, true)
}
