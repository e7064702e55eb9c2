package repair

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/input/asset"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// If somebody deletes the image of an ECS service from the CDK's bootstrap repository, the task definition is still as
// recorded, but no new task can start. So a check for drift also looks for the assets that the records name.

// addMissingAssets adds an item to d for each such asset that is gone. A failed check is only a note, because a role for
// drift checks may lack access to the bootstrap bucket.
func (rp *Repair) addMissingAssets(ctx context.Context, w *workspace.Stack, d *plan.Drift) {
	var missing []asset.Asset
	used, userOf, err := rp.usedAssets(ctx, w)
	if err == nil && len(used) > 0 {
		missing, err = asset.Unpublished(ctx, w.Cloud.Publisher(), used)
	}
	if err != nil {
		d.Notes = append(d.Notes, words.AssetsNotChecked.With(err).String())
	}
	for _, a := range missing {
		it := plan.DriftItem{ID: a.Name, Type: "asset", Physical: a.Key}
		it.Set(verdict.DriftGone, words.AssetMissing.With(userOf[a.Key], a.Store))
		d.Items = append(d.Items, it)
	}
}

// usedAssets returns the assets of the stored templates that a current record names, and that record's logical ID by the
// asset's key. Other assets may never have been uploaded, as after a deploy with --only.
func (rp *Repair) usedAssets(ctx context.Context, w *workspace.Stack) (used []asset.Asset, userOf map[string]string, _ error) {
	sources, err := deploy.StoredSources(ctx, w.Store, w.Sealer, w.ID)
	if err != nil {
		return nil, nil, err
	}
	var assets []asset.Asset
	for _, source := range sources {
		assets = append(assets, lists.Map(source.BootstrapAssets(), func(a asset.Asset) asset.Asset { return a.In(w.ID.Scope) })...)
	}
	if len(assets) == 0 {
		return nil, nil, nil
	}
	recorded, err := rp.Records(ctx, w.ID)
	current := lists.Filter(recorded.Records, func(r record.Record) bool { return r.Status == record.Created })
	properties := lists.Map(current, func(r record.Record) string { return strings.Join(state.Scalars(value.OfMap(r.Params)), "\n") })
	userOf = map[string]string{}
	for _, alike := range lists.GroupBy(assets, asset.Asset.Destination) {
		a := alike[0]
		if at := slices.IndexFunc(properties, func(text string) bool { return strings.Contains(text, a.Key) }); at >= 0 {
			used = append(used, a)
			userOf[a.Key] = current[at].ID
		}
	}
	return used, userOf, err
}
