package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// blockIfAssetGone blocks a change that refers to an uploaded asset which no longer exists, and a resource whose
// local files have changed since its template was stored. The store keeps no copies of either (S51).
func (m *maker) blockIfAssetGone(ctx context.Context, it *plan.Item, s *decide.Subject) {
	if path := m.Graph.ChangedStoredInput(it.ID); path != "" && it.Action != action.Blocked {
		it.Block(verdict.Unsupported, words.InputChanged.With(path))
	}
	if m.opts.MissingAsset == nil || !it.CanRun() {
		return
	}
	sent := s.Desired
	if it.Action == action.Update && !s.IsCustom() {
		sent = value.Map{}
		for _, f := range slices.DeleteFunc(slices.Clone(it.Fields), func(f diff.Field) bool { return !f.Changes() }) {
			sent[f.Path.Top()] = s.Desired[f.Path.Top()]
		}
	}
	name, err := m.opts.MissingAsset(ctx, state.Scalars(value.OfMap(sent)))
	switch {
	case err != nil:
		it.Block(verdict.ReadFailed, words.AssetUnchecked.With(err))
	case name != "":
		it.Block(verdict.Unsupported, words.AssetGone.With(name))
		it.Marks.LacksAsset = true
	}
}
