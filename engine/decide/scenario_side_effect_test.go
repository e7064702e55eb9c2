package decide_test

import (
	"context"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
)

type sideEffecter struct {
	provider
	effect resource.SideEffect
}

func (p sideEffecter) SideEffects(context.Context, resource.Work) []resource.SideEffect {
	return []resource.SideEffect{p.effect}
}

func sideEffect(effect resource.SideEffect) setup {
	return extended(func(p provider) resource.Provider { return sideEffecter{p, effect} })
}

const noEffect plan.SideEffectKind = ""

// shownEffect returns the kind of the side effect that the plan shows.
func shownEffect(o outcome) any {
	if len(o.item.SideEffects) == 0 {
		return noEffect
	}
	return o.item.SideEffects[0].Kind
}

func groupNamed(name string) resource.Object {
	return resource.Object{Type: "Test::Shop::Group", Key: resource.Key{"Name": name}}
}

func TestASideEffectChangesOnlyWhatIsOursAndUndeclared(t *testing.T) {
	spares := func(o outcome) any { return o.Spares(resource.WithCreate) }
	takenAway := func(o outcome) any { return len(o.TakenAway(&o.item)) }
	group := func(setups ...setup) setup { return with("Group", setups...) }
	s := given(t, brandNew,
		sideEffect(resource.SideEffect{On: &resource.Host{Object: groupNamed("group"), Unless: "Steps"}}))
	o := s.when("the host is ours", group()).has(shownEffect, plan.Sent).has(spares, false).has(takenAway, 1)
	o.equal(o.Spares(resource.WithDelete), true)
	s.when("the host is not ours", group(unrecorded)).has(shownEffect, plan.NotSent).has(spares, true).has(takenAway, 0)
	s.when("a run finds that host", group(unrecorded), inRun).has(spares, true)
	s.when("the plan reclaims the host", group(unrecorded), dependsOn("Group")).has(shownEffect, plan.Sent)
	s.when("a dependency has another name", group(deployed("Name: other")), dependsOn("Group")).has(spares, true)
	s.when("a dependency has another type", group(ofOtherType), dependsOn("Group")).has(spares, true)
	s.when("the run has created the host", group(createdBy(thisRun)), inRun).has(shownEffect, plan.SentAsRoutine)
	s.when("the host declares the value", group(declares("Steps: [a]"))).has(shownEffect, noEffect).has(spares, true)
	s.when("the host declares an empty list", group(declares("Steps: []"))).has(spares, false)
	s.when("the host has left the template", group(removed)).has(spares, false)
	s.when("the host has recorded the value", group(inOtherStack, had("Steps: [a]"))).has(spares, true)
	s.when("that value is a secret", group(inOtherStack, had("Steps: hunter2"))).has(spares, true)
	s.when("the host is getting the value", group(inOtherStack, updating("Steps: [a]"))).has(spares, true)
	s.when("only our own Group declares it",
		group(deployed("Name: ours, Steps: [a]"), generation(2, "group", inOtherStack))).
		has(spares, false)

	s = given(t, brandNew, sideEffect(resource.SideEffect{Removes: []resource.Object{groupNamed("group")}}))
	s.when("it removes an undeclared object", group(unrecorded)).has(spares, false)
	s.when("it removes a resource", group()).has(spares, true)
	given(t, brandNew).when("the type has no side effects").has(spares, false)
}

func TestAPlanShowsASideEffectWithTheCallThatCausesIt(t *testing.T) {
	s := given(t, sideEffect(resource.SideEffect{With: resource.WithCreate}))
	s.when("an object is created", brandNew).has(shownEffect, plan.Sent)
	s.when("an open create is repeated", unanswered, gone).has(shownEffect, plan.Sent)
	s.when("the run repeats its own create", createdBy(thisRun), inRun, gone).has(shownEffect, plan.Sent)
	s.when("an object is replaced", renamed).has(shownEffect, plan.Sent)
	s.when("a create may follow a wait", gone, justWritten).has(shownEffect, plan.Sent)
	s.when("a delete may follow a wait", gone, justWritten, removed).has(shownEffect, noEffect)
	s.when("nothing is created", resized).has(shownEffect, noEffect).
		has(func(o outcome) any { return len(o.TakenAway(&o.item)) }, 0)

	s = given(t, sideEffect(resource.SideEffect{With: resource.WithUpdate, Param: "Size"}))
	s.when("the param is written", resized).has(shownEffect, plan.Sent)
	s.when("another param is written", declares("Note: a")).has(shownEffect, noEffect)
	s.when("a reclaim writes it", resized, unrecorded).has(shownEffect, plan.Sent)
	s.when("a take-over writes it", resized, unrecorded, untagged, takingOver("")).has(shownEffect, plan.Sent)
	s.when("a replacement gets it", resized, renamed).has(shownEffect, noEffect)
	s.when("the write completes a create", resized, createdBy(thisRun), inRun).has(shownEffect, noEffect)

	s = given(t, sideEffect(resource.SideEffect{With: resource.WithUpdate, Routine: true}))
	s.when("any param is written", resized).has(shownEffect, plan.SentAsRoutine)
	s.when("only the record changes", used("Role", 2)).has(shownEffect, noEffect)

	s = given(t, sideEffect(resource.SideEffect{With: resource.WithDelete}))
	s.when("an object is deleted", removed).has(shownEffect, plan.Sent)
	s.when("the run deletes its own object", removed, createdBy(thisRun), inRun).has(shownEffect, plan.Sent)
	s.when("a replaced object is deleted", renamed).has(shownEffect, plan.Sent)
	s.when("the object is gone", removed, gone).has(shownEffect, noEffect)
}

func TestARollbackReportsTheSideEffectsThatItCannotUndo(t *testing.T) {
	storedRun := func(o outcome) any {
		var r record.Record
		o.NoteLasting(&r, resource.WithCreate)
		return r.Lasting.Run
	}
	const stays = "the default rule stays revoked"
	onGroup := sideEffect(resource.SideEffect{Stays: stays, On: &resource.Host{Object: groupNamed("group")}})
	s := given(t, brandNew, inRun)
	s.when("an older object is changed", onGroup, with("Group")).has(storedRun, thisRun)
	s.when("a new object is changed", onGroup, with("Group", createdBy(thisRun))).has(storedRun, "")
	s.when("the effect is routine", sideEffect(resource.SideEffect{Stays: stays, Routine: true})).has(storedRun, thisRun)
	s.when("a rollback undoes the effect", sideEffect(resource.SideEffect{})).has(storedRun, "")
	s.when("another call has the effect", sideEffect(resource.SideEffect{Stays: stays, With: resource.WithDelete})).
		has(storedRun, "")

	lastsSince := func(run string) setup {
		return func(w *world) { w.record.Lasting = record.Lasting{Run: run, Text: stays} }
	}
	s = given(t, rollingBack)
	s.when("the undone run had the effect", lastsSince(lastRun)).has(shownEffect, plan.NotUndone)
	s.when("an earlier run had the effect", lastsSince(firstRun)).has(shownEffect, noEffect)
	s.when("the resource is removed", lastsSince(firstRun), removed, createdBy(lastRun)).has(shownEffect, plan.NotUndone)
	s.when("there was no effect", removed, createdBy(lastRun)).has(shownEffect, noEffect)
}
