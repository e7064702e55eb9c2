package decide_test

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

func keepingDrift(w *world) { w.env.Drift = command.DriftKeep }

func driftFlag(mode command.DriftMode) func(*world) {
	return func(w *world) { w.goal.Drift = map[string]command.DriftMode{w.record.ID: mode} }
}

func createStillRunning(w *world) { w.record.Running = "request-1" }

func keptPaths(o outcome) any { return joined(o.item.KeptPaths()) }

// writer adds a custom resource with some properties.
func writer(properties string) setup { return with("Tuner", custom, declares(properties)) }

// S66
func TestOnlyAnOutsideChangeOfAnUneditedValueIsKept(t *testing.T) {
	s := given(t, live("Size: 9"))
	s.when("nobody has asked to keep drift").sends("PutSize")
	s.when("a custom resource may have made the change", writer("Label: {Ref: Orders}")).plans("noop")
	s.when("the resource is only that one's handler", writer("ServiceToken: {Ref: Orders}")).sends("PutSize")
	s.when("an ordinary resource refers to it", with("Role", declares("Label: {Ref: Orders}"))).sends("PutSize")

	s = s.and(keepingDrift)
	s.when("the template is unchanged").plans("noop").has(keptPaths, "Size")
	s.when("the value is edited", resized).sends("PutSize")
	s.when("the object is a local file", local).sends("PutSize")
	s.when("our create has not finished", createStillRunning).has(keptPaths, "")
	s.when("our delete may have made the change", status(record.Deleting)).has(keptPaths, "")

	s = given(t, keepingDrift, with("Role"), declares("Label: {Ref: Role}"), recorded("Label: role"), live("Label: other"))
	s.when("it refers to the same object", used("Role", 2)).has(keptPaths, "Label")
	s.when("that object was created again", used("Role", 1)).has(keptPaths, "")
	s.when("another dependency was", used("Role", 2), dependsOn("Queue"), used("Queue", 1)).has(keptPaths, "Label")
	s.when("that object is replaced now", used("Role", 2), with("Role", assignedID, reshaped)).
		has(keptPaths, "")
}

// S66
func TestOnlyAnOutsideDeleteIsKept(t *testing.T) {
	const kept = "blocked: gone"
	connects := func(w *world) { w.schema.Ends = []string{"Size"} }
	s := given(t, gone)
	s.when("--keep-drift is given", driftFlag(command.DriftKeep)).plans(kept)
	s.when("drift is kept only for a custom resource", writer("Label: {Ref: Orders}")).plans("create")

	s = s.and(keepingDrift)
	s.when("somebody has deleted the object").plans(kept)
	s.when("the approved plan creates it", running(decide.RunState{Creates: true,
		Managed: []resource.Managed{{Path: resource.AnyDrift, By: "drift: keep"}}})).plans("create")
	s.when("a rollback needs it", rollingBack).omits(words.DeleteIsKept)
	s.when("it is a revision", revision).plans("create")
	s.when("our create was refused", refused).plans("create")
	s.when("our create has failed", halfMade).plans("create")
	s.when("our create was not awaited", createStillRunning).omits(words.DeleteIsKept)
	s.when("our delete has begun", status(record.Deleting)).plans("create")
	s.when("our update is unfinished", updating("Size: 4")).plans(kept)
	s.when("it is an attachment", connects).plans(kept)
	s.when("our update has detached it", connects, updating("Size: 4")).plans("create")
	s.when("its dependency has a new object", with("Role"), used("Role", 1)).plans(kept)

	part := s.and(untaggable, dependsOn("Role"))
	part.when("its parent still exists").plans(kept)
	part.when("its parent has a new object", used("Role", 1)).plans("create")
	part.when("our delete of its parent has begun", with("Role", status(record.Deleting))).plans("create")
	part.when("its parent is created again", with("Role", gone, driftFlag(command.DriftUndo))).
		plans("create")
	part.when("it has dropped another dependency", with("Queue"), used("Queue", 2)).plans(kept)
}

func TestAPlanWarnsThatAnUpdateResolvesSecretsDespiteKeptDrift(t *testing.T) {
	const secret = "'{{resolve:secretsmanager:db}}'"
	s := given(t, keepingDrift, deployed("Note: "+secret))
	s.when("another value is edited", resized).says(words.SecretNotKept)
	s.when("only the record is updated", attributes("DeletionPolicy: Retain")).omits(words.SecretNotKept)
	s.when("the object is replaced", resized, renamed).omits(words.SecretNotKept)
	s.when("no update can send the secret", resized, deployed("Note: null, Shape: "+secret)).omits(words.SecretNotKept)
	given(t, deployed("Note: "+secret)).when("drift is undone", resized).omits(words.SecretNotKept)
}
