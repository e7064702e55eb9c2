package move

import (
	"context"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// Outline lists a template's resources as items with only ID, type and key, without reading AWS. It includes removed
// resources that appear to have moved. It fails if a new resource's name cannot be resolved and could be the name of a
// removed resource.
func Outline(ctx context.Context, env Env, s Stack) ([]plan.Item, error) {
	d := newDetector(env, []Stack{s})
	var items []plan.Item
	for _, m := range d.detect(ctx) {
		for _, at := range m.Old {
			items = append(items, plan.Item{ID: at.ID, Type: d.current[at].Type})
		}
	}
	for _, r := range s.Graph.Resources {
		if rec := d.current[s.address(r.ID)]; rec != nil {
			items = append(items, plan.Item{ID: r.ID, Type: r.Type, Key: rec.Key})
		}
	}
	for r, params := range d.unrecorded(ctx, &s) {
		unknown := slices.ContainsFunc(slices.Concat(r.Schema.Key, r.Schema.Natural), func(name string) bool { return params[name].HasUnknown() })
		i := slices.IndexFunc(d.removed, func(old side) bool { return d.current[old.at].Type == r.Type })
		if unknown && i >= 0 {
			return nil, words.OrphanMaybeRenamed.With(r.ID, d.removed[i].at.ID)
		}
		key, _ := r.Schema.KeyOf(params, env.Cloud.Machine())
		items = append(items, plan.Item{ID: r.ID, Type: r.Type, Key: key})
	}
	return items, nil
}
