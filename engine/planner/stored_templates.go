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

// Stored holds the extra inputs for planning an earlier run's stored template.
type Stored struct {
	Run *record.Execution // the run that deployed the template
	// AsOf is the run whose result the plan restores. It differs from Run only if its own template is gone.
	AsOf string
	// Layers is copied into the plan's Basis.
	Layers map[string]string
	// Hotfixes has the later deploys whose resources a "deploy --as-of" may change only with an approval, by logical ID.
	Hotfixes map[string]*record.Execution
	// LostLayerOf returns the run whose template described a resource, if that template is gone, and otherwise nil.
	LostLayerOf func(id string) *record.Execution
}

// describe sets a plan's source metadata from the earlier run instead of the current checkout.
func (st *Stored) describe(p *plan.Plan) {
	was := st.Run.Basis
	p.Basis.AsOf = st.AsOf
	p.Basis.Layers = st.Layers
	p.Basis.Source = was.Source
	p.Basis.Template = was.Template
	p.Basis.Repository = was.Repository
	p.Basis.CDK = was.CDK
	p.Basis.CDK.Protected = false // Deploying a stored template changes no guard.
	p.Basis.Git = was.Git
	p.Basis.Tags = was.Tags
}

// blockIfAssetGone blocks a change that refers to an uploaded asset which no longer exists, and a resource whose
// local files have changed since its template was stored. The store keeps no copies of either (S51).
func (m *maker) blockIfAssetGone(ctx context.Context, it *plan.Item, s *decide.Subject) {
	if path := m.graph.ChangedStoredInput(it.ID); path != "" && it.Action != action.Blocked {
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
