package decide_test

import (
	"context"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// slotProvider finds the object with some name in every slot.
type slotProvider struct {
	provider
	occupant string
}

func (p slotProvider) Occupant(context.Context, value.Map) (resource.Key, error) {
	return resource.Key{"Name": p.occupant}, nil
}

// S5
func TestACreateDisplacesNobodyElsesObjectFromASlot(t *testing.T) {
	const foreign = "blocked: foreign"
	slotHas := func(name string) setup {
		return extended(func(p provider) resource.Provider { return slotProvider{p, name} })
	}
	s := given(t, undoingDrift, func(w *world) { w.schema.Slot = &resource.Slot{} }, stranger(), slotHas("stranger"))
	s.when("the resource is new", brandNew).plans(foreign).omits(words.SlotTaken).has(physical, "stranger")
	s.when("no association can be taken over", brandNew, func(w *world) { w.schema.Slot.IsAssociation = true }).
		plans(foreign).says(words.SlotTaken)
	s.when("our object is gone", gone).plans(foreign).says(words.SlotTaken)
	s.when("our object is replaced", renamed).plans(foreign).says(words.SlotTaken)
	s.when("the slot has the replaced object", renamed, slotHas("orders")).plans(replaces)
	s.when("our object is updated", resized).plans("update")
}

// S5: Label is the value of the Region.
func TestASettingOfTheRegionIsOverwrittenOnlyIfWeHaveSetIt(t *testing.T) {
	ofRegion := func(w *world) {
		w.schema.Setting = &resource.Setting{Value: "Label", Target: func(string) resource.Object { return resource.Object{} }}
	}
	s := given(t, ofRegion, had("Label: ours"), declares("Label: next"))
	s.when("it has the deployed value").sends("PutLabel")
	s.when("somebody else has set it", live("Label: theirs")).sends().says(words.LogRoleLeft)
	s.when("our unfinished update has set it", updating("Label: tried"), live("Label: tried")).sends("PutLabel")
	s.when("that update was not applied", updating("Label: tried")).sends("PutLabel")
	s.when("a dropped resource has set it", sibling("Old", removed, had("Label: old")), live("Label: old")).sends("PutLabel")
	s.when("another resource has set it", sibling("Twin", deployed("Label: twin")), live("Label: twin")).sends()
}
