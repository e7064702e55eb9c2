package plan

import (
	"maps"
	"slices"

	"reclaim/engine/model/action"
)

// Selection is what a run would do with some of a plan's items approved.
type Selection struct {
	// Ready are the items that would be sent, in the plan's order.
	Ready []*Item
	// Waits has the approved items that would not.
	Waits map[*Item]Wait
	// LeftOut are the changes that are blocked or not approved, in the plan's order.
	LeftOut []*Item
}

// Wait says why an approved item would not be sent.
type Wait struct {
	For     string // the resource that it waits for directly
	LeftOut string // the one at the end of that chain, which is blocked or not approved
}

// Approve divides the approved items into those that are ready and those that need something that is left out. See HeldBack for chosen.
func (p *Plan) Approve(approved, chosen func(*Item) bool) Selection {
	s := p.divide(approved, chosen)
	// A removal that waits is not sent, and neither is the consent that its successor needs (S74).
	stalled := maps.Clone(s.Waits)
	maps.DeleteFunc(stalled, func(old *Item, _ Wait) bool {
		return !old.LeavesData || !slices.ContainsFunc(s.Ready, func(it *Item) bool { return slices.Contains(it.Succeeds, old.Ref()) })
	})
	if len(stalled) == 0 {
		return s
	}
	rest := p.Approve(func(it *Item) bool { return approved(it) && stalled[it].For == "" }, chosen)
	maps.Copy(rest.Waits, stalled)
	rest.LeftOut = s.LeftOut
	return rest
}

func (p *Plan) divide(approved, chosen func(*Item) bool) Selection {
	leftOut := p.leftOut(approved)
	s := Selection{Ready: make([]*Item, 0, len(p.Items)-len(leftOut)), Waits: map[*Item]Wait{}, LeftOut: leftOut}
	held := p.heldBackBy(leftOut, approved, chosen)
	missing := make(map[string]bool, len(leftOut))
	next := map[string]string{} // by ID: what a resource waits for
	for i := range p.Items {
		it := &p.Items[i]
		waitsFor := held[it]
		makesWay := it.Removal && it.Order == DeleteFirst // It does not wait for its dependents.
		if j := slices.IndexFunc(it.DependsOn, func(id string) bool { return missing[id] }); j >= 0 && waitsFor == "" && !makesWay {
			waitsFor = it.DependsOn[j]
		}
		switch {
		case len(leftOut) > 0 && leftOut[0] == it:
			leftOut = leftOut[1:]
			missing[it.ID] = true
		case it.Action == action.Noop: // A run counts it as done, so it passes no wait on to its dependents.
		case waitsFor != "":
			missing[it.ID] = true
			next[it.ID] = waitsFor
			s.Waits[it] = Wait{For: waitsFor}
		default:
			s.Ready = append(s.Ready, it)
		}
	}
	for it, wait := range s.Waits {
		s.Waits[it] = Wait{For: wait.For, LeftOut: chainEnd(next, wait.For)}
	}
	return s
}

// chainEnd follows next from an ID to the first one that it lacks. It shortens the chain on the way, so that long ones are walked once.
func chainEnd(next map[string]string, id string) string {
	further, ok := next[id]
	if !ok {
		return id
	}
	delete(next, id) // Two versions of one resource can make a circle.
	next[id] = chainEnd(next, further)
	return next[id]
}

// NeedsOnlyYes reports whether --yes alone approves the item.
func (i *Item) NeedsOnlyYes() bool {
	return i.CanRun() && !slices.ContainsFunc(i.Needs, func(g Grant) bool { return g != GrantChange })
}
