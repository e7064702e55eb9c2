package decide_test

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

func fromStore(w *world) { w.usesStoredSource = true }

func oneWay(p resource.OneWay) setup {
	return func(w *world) { w.schema.OneWay = []resource.OneWay{p} }
}

// S66
func TestARollbackSendsAManagedValueOnlyOverTheReleasesOwn(t *testing.T) {
	s := given(t, rollingBack, ignoring("Size"), had("Size: 4"))
	s.when("the release's value is live").sends("PutSize")
	s.when("the manager has moved it", live("Size: 40")).plans("update").sends()
	s.when("the value is gone", live("Size: null")).sends("PutSize")
	s.when("the release has dropped the value", recorded("Size: null")).sends()
	s.when("the object has no record", unrecorded, untagged, live("Size: 40")).plans("blocked: foreign").sends()
	s.when("an unfinished update has sent the live value", updating("Size: 5"), live("Size: 5")).sends("PutSize")
	s.when("that update has sent another value", updating("Size: 5"), live("Size: 40")).sends()
	s.when("the value is one-way", live("Size: 40"), oneWay(resource.OneWay{Path: "Size", IsLower: func(a, b string) bool { return false }})).
		sends("PutSize")
	s.when("the value names the code", live("Size: 40"), func(w *world) { w.schema.Witness.Name = "Size" }).sends("PutSize")
	given(t, ignoring("Size"), had("Size: 4"), live("Size: 40")).when("the command is a deploy").sends("PutSize")

	sizes := func(o outcome) any { return joined(o.ManagedSizes()) }
	s.when("one number is managed").has(sizes, "Size")
	s.when("a list is managed", ignoring("Steps"), deployed("Steps: [a, b]")).has(sizes, "")
}

// S24: the stored template has the size 3, and AWS cannot shrink the object.
func TestAStoredTemplateKeepsTheOneWayValueThatAWSHas(t *testing.T) {
	s := given(t, fromStore, oneWay(resource.OneWay{Path: "Size", IsLower: func(a, b string) bool { return a < b }}))
	s.when("the release has raised it", had("Size: 4")).has(desired("Size"), "4").sends().says(words.OneWayKept)
	s.when("it has grown since", recorded("Size: 4"), live("Size: 9")).has(desired("Size"), "9").sends()
	s.when("an unfinished update has raised it", recorded("Size: null"), updating("Size: 5"), live("Size: 5")).has(desired("Size"), "5")
	s.when("the release has lowered it", had("Size: 2")).has(desired("Size"), "3").sends("PutSize")
}

// S24, S32: the earlier secret is hunter2.
func TestARollbackTakesASecretFromAReadOnlyIfItHasSentIt(t *testing.T) {
	left := func(o outcome) any {
		return joined(lists.Map(o.LeftSecrets(), func(l decide.LeftSecret) value.Path { return l.Path }))
	}
	s := given(t, rollingBack, fromStore, declares("Note: {Ref: Password}, Label: a"))
	s.when("the secret has not changed", had("Note: hunter2")).has(desired("Note"), "hunter2").has(left, "")
	s.when("somebody has changed it", recorded("Note: hunter2"), live("Note: other")).says(words.SecretAgain)
	s.when("the release has changed it", had("Note: hunter22")).has(desired("Note"), "hunter22").has(left, "Note")
	s.when("somebody has changed it since", recorded("Note: hunter22"), live("Note: other")).says(words.SecretAgain).has(left, "")
	s.when("an unfinished update has changed it", recorded("Note: hunter2"), updating("Note: hunter22"), live("Note: hunter22")).
		has(desired("Note"), "hunter22").has(left, "Note")
	s.when("that update was not applied", had("Note: hunter2"), updating("Note: hunter22")).has(desired("Note"), "hunter2").has(left, "")
	s.when("an unfinished update has changed it again", recorded("Note: hunter22"), updating("Note: hunter23"), live("Note: hunter23")).
		has(desired("Note"), "hunter23").has(left, "Note")
	s.when("an unfinished rollback has restored it", recorded("Note: hunter22"), updating("Note: hunter2"), live("Note: hunter2")).
		has(desired("Note"), "hunter2").has(left, "")
	s.when("the object is gone", had("Note: hunter22"), gone).has(left, "")
	given(t, fromStore, declares("Note: {Ref: Password}"), had("Note: hunter22")).when("the command is a deploy").has(left, "")

	s = given(t, rollingBack, fromStore, declares("Code: {Ref: Password}"), resized, recorded("Code: hunter22"))
	s.when("no read shows the secret").sends("PutSize").has(left, "Code")
	s.when("the release has not changed it", recorded("Code: hunter2")).sends("PutSize").has(left, "")
	s.when("an unfinished update has left it", updating("Size: 5")).has(left, "Code")
	s.when("an unfinished update may have changed it", updating("Code: hunter23")).says(words.SecretAgain).has(left, "")
	s.when("the release's value is no secret", recorded("Code: plain")).says(words.SecretAgain).has(left, "")

	s = given(t, rollingBack, fromStore, had("Steps: [hunter22]"))
	s.when("a list has one item", declares("Steps: [{Ref: Password}]")).has(left, "Steps")
	s.when("its items have no names", declares("Steps: [a, {Ref: Password}]")).says(words.SecretAgain).has(left, "")
	s.when("the release has added an item", declares("Steps: [{Ref: Password}]"), had("Steps: [hunter22, hunter23]")).
		says(words.SecretAgain).has(left, "")

	s = given(t, rollingBack, fromStore, declares("Note: {Ref: Password}"), had("Note: hunter2@database"))
	s.when("the secret names an object that goes", with("Database"), used("Database", 2)).says(words.SecretAgain).has(left, "")
	s.when("the secret has that object's address", with("Cache", recordedOutput("Host: database")), used("Cache", 2)).
		says(words.SecretAgain)
	s.when("the secret names an object that stays", dependsOn("Database")).has(left, "Note")
	s.when("another object goes", with("Queue"), used("Queue", 2)).has(left, "Note")
}
