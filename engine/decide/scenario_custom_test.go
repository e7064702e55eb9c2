package decide_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// handler empties its target if Note is "empties". The target is the Test::Shop::Bucket that Label names.
type handler struct {
	provider
	resource.Handler
}

var _ resource.Handler = handler{}

func (handler) Loss(context.Context, resource.CustomRequest) (string, error) { return "", nil }

func (handler) MayDeleteContent(properties value.Map) bool {
	return properties.Text("Note") == "empties"
}

func (handler) IgnoresDelete(physical string, _ value.Map) bool { return physical == "failed" }

func (handler) IsDefaultID(physical string) bool { return physical == "log-stream" }

func (handler) IDProperty() string { return "Name" }

func (handler) Target(properties value.Map) (resource.Target, bool) {
	target := resource.Target{Type: "Test::Shop::Bucket", Name: properties.Text("Label"), Region: properties.Text("Region")}
	return target, target.Name != ""
}

func (handler) GetSecrets(context.Context, string) ([]byte, error) {
	return nil, errors.New("the secrets were deleted")
}

func custom(w *world) {
	w.schema.Type = "Custom::" + w.record.ID
	w.schema.Params = append(w.schema.Params,
		resource.Field{Name: resource.ServiceToken, Type: resource.TString, Mode: resource.Mutable},
		resource.Field{Name: resource.ServiceTimeout, Type: resource.TInt, Mode: resource.Mutable})
	w.record.Custom = &record.Custom{}
	extended(func(p provider) resource.Provider { return handler{provider: p} })(w)
	deployed("ServiceToken: 'arn:aws:lambda:eu-west-1:123456789012:function:handler'")(w)
}

// S48
func TestAHandlerGetsOnlyTheRequestsThatItNeeds(t *testing.T) {
	old := func(o outcome) any { return o.Custom.Next.Old["Size"].Reveal() }
	s := given(t, custom)
	s.when("nothing has changed").plans("noop").reads().has(knownOutput("Arn"), true)
	s.when("the resource is new", brandNew).plans("create").sends("Create")
	s.when("a property has changed", resized).plans("update").sends("Update").has(knownOutput("Arn"), false)
	s.when("a failed update is reverted", updating("Size: 4")).sends("Update").has(old, "4")
	s.when("a failed update is repeated", updating("Size: 4"), resized).sends("Update").has(old, "3")
	s.when("the resource is removed", removed).plans(deletes).sends("Delete")
	s.when("the timeout has changed", declares("ServiceTimeout: 60")).plans("update").sends()
	s.when("a policy has changed", attributes("DeletionPolicy: Retain")).plans("update").sends()
	s.when("a dependency was dropped", used("Role", 2)).plans("update").sends()
	s.when("the record is unfinished", status(record.Updating)).plans("update").sends()
	s.when("the handler has changed", recorded("ServiceToken: other")).plans(unsupported)
	s.when("the handler is not known yet", with("Role", brandNew, assignedID), declares("ServiceToken: {Ref: Role}")).
		plans("update")
	s.when("the type is no longer custom", retyped, ofOtherType, declares("ServiceToken: null")).says(words.CustomFixed)
	s.when("the user takes it over", brandNew, takingOver("orders")).plans(unsupported)
	s.when("the user takes over what is recorded", takingOver("orders")).plans("noop")
	s.when("its secrets are lost", func(w *world) { w.record.Custom.Secrets = "secrets/1" }).
		plans("blocked: read failed").has(knownOutput("Arn"), false)
	s.when("its create has failed", halfMade).plans(replacesFirst).sends("Delete", "Create")
	s.when("the handler ignores that delete", had("Name: failed"), halfMade).plans("create")
	s.when("Reclaim is that handler", deployed("ServiceToken: null"), halfMade).plans("create")
}

// S32
func TestAPropertyThatWasOrBecomesASecretIsHidden(t *testing.T) {
	isHidden := func(o outcome) any { return o.item.Fields[0].Desired.HasHash() && o.item.Fields[0].Observed.HasHash() }
	s := given(t, custom, deployed("Note: plain"))
	s.when("it becomes a secret", declares("Note: {Ref: Password}")).has(isHidden, true)
	s.when("it was a secret", recorded("Note: hunter2")).has(isHidden, true)
}

// S48
func TestALeftoverWithADefaultIDGetsNoDelete(t *testing.T) {
	s := given(t, custom, removed, status(record.Retired), had("Name: log-stream"))
	stays := generation(3, "new", declared,
		declares("ServiceToken: 'arn:aws:lambda:eu-west-1:123456789012:function:handler'"))
	s.when("the resource stays", stays).plans("retain").says(words.CustomOldDefaultID)
	s.when("the handler ignores the Delete", stays, had("Name: failed")).plans("delete").sends()
	s.when("that generation is current", status(record.Created), had("Name: failed")).sends("Delete")
	s.when("the handler chose the ID", stays, had("Name: chosen")).plans(deletes)
	s.when("the response called it a default", stays, had("Name: chosen"),
		func(w *world) { w.record.Custom.DefaultID = true }).
		plans("retain")
	s.when("the resource is removed too", generation(3, "new")).plans(deletes)
	s.when("its delete has begun", stays, status(record.Deleting)).plans(deletes)
	isLeftover := func(o outcome) any { return o.IsLeftoverDefaultID() }
	s.when("a deploy finds it", stays).has(isLeftover, true)
	s.when("its policy retains it anyway", stays, replacePolicy("Retain")).has(isLeftover, false)
	s.when("a rollback removes it", stays, createdBy(lastRun), rollingBack).has(isLeftover, false)
}

// S23
func TestAReplacedCustomResourceIsRetainedAlthoughItsRequestIsOpen(t *testing.T) {
	openRequest := func(w *world) {
		w.record.Custom.Request = record.Request{ID: "q-1", Type: resource.UpdateRequest, Deadline: fakes.Now.Add(time.Hour)}
	}
	s := given(t, custom, removed, status(record.Retired), generation(3, "new"), openRequest)
	s.when("UpdateReplacePolicy retains it", replacePolicy("Retain")).plans("retain")
	s.when("only DeletionPolicy does", deletionPolicy("Retain")).plans(deletes)
}

// S25
func TestAHandlersTargetIsDisposableOnlyIfItBeganEmpty(t *testing.T) {
	disposable := func(o outcome) any { return o.Disposable() }
	s := given(t, custom, throwaway, removed)
	s.when("the handler has no target").has(disposable, true)
	s = s.and(had("Label: bucket"))
	s.when("the target existed before").has(disposable, false)
	s.when("the target was absent", func(w *world) { w.record.Custom.Absent = []string{":bucket"} }).has(disposable, true)
	s.when("the target is not throwaway", with("Bucket")).has(disposable, false)
	s = s.and(with("Bucket", throwaway))
	s.when("the target is throwaway").has(disposable, true)
	s.when("the target is retained", with("Bucket", deletionPolicy("Retain"))).has(disposable, false)
	s.when("the target is in another region", had("Region: us-east-1")).has(disposable, false)
	s.when("another name is throwaway", with("Bucket", had("Name: other"))).has(disposable, false)
	s.when("another type is throwaway", with("Bucket", ofOtherType)).has(disposable, false)

	retainedChild := with("Stage", had("Name: orders"), retained, func(w *world) { w.schema.Parent = []string{"Name"} })
	given(t, throwaway, removed).when("a retained child is inside", retainedChild).has(disposable, false)
	given(t, brandNew).when("nothing is recorded").has(disposable, false)
}
