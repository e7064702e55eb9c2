package repair

import (
	"slices"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
)

// layeredPlans returns the plans that describe a stack's listed steps, and sets each step's Layer and ItemGen. It
// returns nil if the store has none of the runs' plans.
func layeredPlans(steps []*listedStep, histories []*stackHistory) []*plan.Plan {
	planned := lists.Filter(histories, func(h *stackHistory) bool { return h.plan != nil })
	if len(planned) == 0 {
		return nil
	}
	if len(histories) == 1 {
		return []*plan.Plan{planned[0].plan}
	}
	layers := [][]*plan.Item{nil}
	nextLayer := map[record.Ref]int{}
	isAside := unsentBesideFinished(steps)
	for _, ofItem := range lists.GroupBy(steps, func(s *listedStep) *plan.Item { return s.shown }) {
		it := ofItem[0].shown
		layer := 0
		gen := 0
		if it != nil {
			gen = it.Gen
			layer = nextLayer[it.Ref()]
			if isAside[it] {
				layer = max(layer, 1)
			}
			nextLayer[it.Ref()] = layer + 1
			if layer == len(layers) {
				layers = append(layers, nil)
			}
			layers[layer] = append(layers[layer], it)
		}
		for _, s := range ofItem {
			s.Layer = layer
			s.ItemGen = gen
		}
	}
	deploys := lists.Filter(planned, func(h *stackHistory) bool { return h.plan.Verb == plan.VerbDeploy })
	newest := last(lists.Or(deploys, planned)).plan
	return lists.Map(layers, func(items []*plan.Item) *plan.Plan { return withChanges(newest, items) })
}

// unsentBesideFinished returns the items that must not share a row with a finished write: a later unfinished write of
// the same resource, and the unstarted steps that such a write causes.
func unsentBesideFinished(steps []*listedStep) map[*plan.Item]bool {
	writes := lists.Filter(steps, func(s *listedStep) bool { return s.shown != nil && !s.Action.IsRemoval() })
	hasFinished := map[string]bool{}
	hasItemAside := map[string]bool{}
	isAside := map[*plan.Item]bool{}
	for _, s := range slices.SortedStableFunc(slices.Values(writes), byTurn) {
		followsAside := hasCause(s.shown) && !s.hasStarted() &&
			slices.ContainsFunc(s.shown.DependsOn, func(id string) bool { return hasItemAside[id] })
		if s.isDone() {
			hasFinished[s.ID] = true
		} else if hasFinished[s.ID] || followsAside {
			hasItemAside[s.ID] = true
			isAside[s.shown] = true
		}
	}
	return isAside
}

func byTurn(x, y *listedStep) int { return x.turn - y.turn }

// withChanges returns a copy of a plan whose only changes are some items, and its moves to other stacks. The other
// resources stay as unchanged items, because the names and the folds of the rows depend on them.
func withChanges(p *plan.Plan, changes []*plan.Item) *plan.Plan {
	isChanged := map[string]bool{}
	for _, it := range changes {
		isChanged[it.ID] = true
	}
	joined := p.Filter(func(it *plan.Item) bool { return !isChanged[it.ID] })
	for _, it := range lists.Where(joined.Items, func(it *plan.Item) bool { return it.MovesTo.ID == "" }) {
		it.Action = action.Noop
	}
	for _, it := range changes {
		joined.Items = append(joined.Items, *it)
	}
	joined.Fingerprint = "" // No store accepts a plan without one.
	return joined
}
