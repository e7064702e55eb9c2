package planner

import (
	"context"
	"slices"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

// Stored is what a plan of a stored source needs beside its graph.
type Stored struct {
	Run *record.Execution // whose source it is
	// MissingAsset returns the name of an upload of that run which one of the texts mentions and which is gone, or "".
	MissingAsset func(ctx context.Context, texts []string) (string, error)
}

// describe makes a plan say which run's source it uses, in place of what this checkout would say.
func (st *Stored) describe(p *plan.Plan) {
	was := st.Run.Basis
	p.Basis.AsOf = st.Run.ID
	p.Basis.Source = was.Source
	p.Basis.Template = was.Template
	p.Basis.Repository = was.Repository
	p.Basis.CDK = was.CDK
	p.Basis.CDK.Protected = false // Going back changes no guard.
	p.Basis.Git = was.Git
	p.Basis.Tags = was.Tags
}

// blockIfAssetGone blocks a change that would send an upload which no longer exists. No store keeps a copy of one (S51).
func (m *maker) blockIfAssetGone(ctx context.Context, it *plan.Item, s *decide.Subject) {
	if m.opts.Stored == nil || !it.CanRun() {
		return
	}
	sent := s.Desired
	if it.Action == action.Update && !s.IsCustom() {
		sent = value.Map{}
		for _, f := range slices.DeleteFunc(slices.Clone(it.Fields), func(f diff.Field) bool { return !f.Changes() }) {
			sent[f.Path.Top()] = s.Desired[f.Path.Top()]
		}
	}
	name, err := m.opts.Stored.MissingAsset(ctx, state.Scalars(value.OfMap(sent)))
	switch {
	case err != nil:
		it.Block(verdict.ReadFailed, words.AssetUnchecked.With(err))
	case name != "":
		it.Block(verdict.Unsupported, words.AssetGone.With(name))
	}
}
