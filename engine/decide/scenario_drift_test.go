package decide_test

import (
	"testing"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

func undoingDrift(w *world) { w.env.Drift = command.DriftUndo }

func driftFlag(mode command.DriftMode) func(*world) {
	return func(w *world) { w.goal.Drift = map[string]command.DriftMode{w.record.ID: mode} }
}

func createStillRunning(w *world) { w.record.Running = "request-1" }

func keptPaths(o outcome) any { return joined(o.item.KeptPaths()) }

// S66
func TestOnlyAnOutsideChangeOfAnUneditedValueIsKept(t *testing.T) {
	s := given(t, live("Size: 9"))
	s.when("the setting is undo", undoingDrift).sends("PutSize")
	s.when("--undo-drift is given", driftFlag(command.DriftUndo)).sends("PutSize")
	s.when("--keep-drift overrides the setting", undoingDrift, driftFlag(command.DriftKeep)).plans("noop")
	s.when("the template is unchanged").plans("noop").has(keptPaths, "Size")
	s.when("the value is edited", resized).sends("PutSize")
	s.when("the object is a local file", local).sends("PutSize")
	s.when("our create has not finished", createStillRunning).has(keptPaths, "")
	s.when("our delete may have made the change", status(record.Deleting)).has(keptPaths, "")

	s = given(t, with("Role"), declares("Label: {Ref: Role}"), recorded("Label: role"), live("Label: other"))
	s.when("it refers to the same object", used("Role", 2)).has(keptPaths, "Label")
	s.when("that object was created again", used("Role", 1)).has(keptPaths, "")
	s.when("another dependency was", used("Role", 2), dependsOn("Queue"), used("Queue", 1)).has(keptPaths, "Label")
	s.when("that object is replaced now", used("Role", 2), with("Role", assignedID, reshaped)).
		has(keptPaths, "")
}

// S66: a job has added a version to a launch template, and a group refers to the latest version.
func TestADependentGetsAnOutsideVersionOnlyIfThatValueIsIgnored(t *testing.T) {
	s := given(t, with("Template", witnessed, echoed, liveOutput("Hash: h2")), declares("Label: {Fn::GetAtt: Template.Hash}"),
		had("Label: h1"), used("Template", 2))
	s.when("the version is kept as drift").plans("noop")
	s.when("its source is ignored", ignoring("Code")).sends("PutLabel").has(desired("Label"), "h2")
}

// S66
func TestOnlyAnOutsideDeleteIsKept(t *testing.T) {
	const kept = "blocked: gone"
	connects := func(w *world) { w.schema.Ends = []string{"Size"} }
	s := given(t, gone)
	s.when("the setting is undo", undoingDrift).plans("create")
	s.when("--keep-drift overrides the setting", undoingDrift, driftFlag(command.DriftKeep)).plans(kept)
	s.when("somebody has deleted the object").plans(kept)
	s.when("the approved plan creates it", running(decide.RunState{Creates: true,
		Managed: []resource.Managed{{Path: resource.AnyDrift, By: "drift: keep"}}})).plans("create")
	s.when("a rollback needs it", rollingBack).omits(words.DeleteIsKept)
	s.when("it is a revision", revision).plans("create")
	s.when("it holds only logs", func(w *world) { w.schema.ContainsLogs = true }).plans("create")
	s.when("a throwaway stack has created it", func(w *world) { w.record.Throwaway = true }).plans("create")
	s.when("another value is edited", resized).plans(kept)
	s.when("it needs a replacement anyway", reshaped).plans("create")
	s.when("it needs a replacement, but had data", reshaped, func(w *world) { w.schema.DataBearing = true }).plans(kept)
	s.when("our create was refused", refused).plans("create")
	s.when("no read has ever shown our create", status(record.Acknowledged)).plans("create")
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
	s := given(t, deployed("Note: "+secret))
	s.when("nothing suggests an outside change", resized).omits(words.SecretNotKept)
	s.when("--keep-drift is given", resized, driftFlag(command.DriftKeep)).says(words.SecretNotKept)
	s = s.and(deployed("Label: ours"), live("Label: theirs"))
	s.when("another value is edited", resized).says(words.SecretNotKept)
	s.when("only the record is updated", attributes("DeletionPolicy: Retain")).omits(words.SecretNotKept)
	s.when("the object is replaced", resized, renamed).omits(words.SecretNotKept)
	s.when("no update can send the secret", resized, deployed("Note: null, Shape: "+secret)).omits(words.SecretNotKept)
	s.when("drift is undone", undoingDrift, resized).omits(words.SecretNotKept)
}

// S66: another tool has pointed the service Orders to its own task definition, and has deleted ours.
func TestAChangeIsBlockedOnlyIfItWouldSendADeletedRevision(t *testing.T) {
	const blocked = "blocked: dependency absent"
	hasRelease := func(w *world) {
		members := []resource.Field{{Name: "Task", Type: resource.TString}, {Name: "Count", Type: resource.TString}}
		release := resource.Field{Name: "Release", Type: resource.TObject, Mode: resource.Mutable, Fields: members}
		w.schema.Params = append(w.schema.Params, release)
	}
	s := given(t, hasRelease, with("Task", assignedID, revision, gone), used("Task", 2),
		declares("Release: {Task: {Ref: Task}, Count: one}"),
		recorded("Release: {Task: id-task, Count: one}"), live("Release: {Task: theirs, Count: one}"))
	s.when("nothing is edited").plans("noop")
	s.when("another property is edited", resized).sends("PutSize")
	s.when("another member of that property is edited", declares("Release: {Task: {Ref: Task}, Count: two}")).sends("PutRelease")
	s.when("an edit sends its ID", declares("Note: {Ref: Task}")).plans(blocked).says(words.NeedsDeletedRevision)
	s.when("the service is replaced", renamed).plans(blocked).says(words.NeedsDeletedRevision)
}
