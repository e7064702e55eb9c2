package prepare

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/asset"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// An Uploader finds the files and images that a plan needs and AWS lacks, and publishes them.
type Uploader struct{ *workspace.Workspace }

// hasAssets reports whether the stack has assets that may need uploading. A template restored from an earlier run has
// only the assets' destinations, so it has nothing to upload.
func hasAssets(w *workspace.Stack) bool {
	return w.Graph != nil && len(w.Graph.Assets) > 0 && !w.Graph.Stored()
}

// publisher returns the stack's asset publisher, creating it on first use. A plan and its deploy share the publisher
// and its cache.
func (u Uploader) publisher(w *workspace.Stack) asset.Publisher {
	if w.Publisher == nil {
		w.Publisher = &cachingPublisher{Publisher: w.Cloud.Publisher(), now: u.Now}
	}
	return w.Publisher
}

// missingAssets returns what the deploy of a plan would upload.
func (u Uploader) missingAssets(ctx context.Context, w *workspace.Stack, p *plan.Plan) ([]asset.Asset, error) {
	if !hasAssets(w) {
		return nil, nil
	}
	return asset.Missing(ctx, u.publisher(w), assetsFor(w, p))
}

// planAssets returns the hashes of the assets that the deploy will upload, because the deploy may run on another
// machine. It also returns a plan note that announces the upload, or says why the assets could not be checked.
func (u Uploader) planAssets(ctx context.Context, c *Change, p *plan.Plan) (hashes map[string]string, notes []words.Message) {
	w := c.Stack
	missing, err := u.missingAssets(ctx, w, p)
	if err != nil {
		_, c.LacksBucket = errors.AsType[asset.NoBootstrapError](err)
		return asset.Hashes(assetsFor(w, p)), []words.Message{words.AssetsUnchecked.With(err)}
	}
	var stores []string
	for _, a := range missing {
		if !slices.Contains(stores, a.Store) {
			stores = append(stores, a.Store)
		}
		if !a.IsImage() {
			continue
		}
		if store := a.UnignoredStore(); store != "" {
			notes = append(notes, words.AssetStoreInImage.With(a.Name, store))
		}
	}
	if stores == nil {
		return nil, nil
	}
	return asset.Hashes(missing), append(notes, words.AssetsToUpload.With(words.Count(len(missing), "asset"), strings.Join(stores, ", ")))
}

// RestoresAssets reports whether a deploy without changes must upload assets that AWS reports missing because somebody
// has deleted them. part is the selected part of the plan of the bound change c. A check that fails proves nothing.
func (u Uploader) RestoresAssets(ctx context.Context, c *Change, part *plan.Plan) bool {
	return AnnouncesOnlyAssets(part) && len(optional.Value(u.missingAssets(ctx, c.Stack, c.Plan))) > 0
}

// AnnouncesOnlyAssets reports whether a plan changes no resource, but did not find all of its assets.
func AnnouncesOnlyAssets(p *plan.Plan) bool { return len(p.Template.Assets) > 0 && p.Unchanged() }

// packBuiltCode packs the code that the plans would upload from the output of a build, so that their runs no longer
// need that folder. It sets the error of a step whose code has changed since it was planned.
func (u Uploader) packBuiltCode(ctx context.Context, r *PlanSet) {
	for _, step := range r.Planned() {
		if step.Request.output == nil || step.Err != nil {
			continue
		}
		w := step.Change.Stack
		missing := optional.Value(u.missingAssets(ctx, w, step.Change.Plan)) // CheckAssets reports the error.
		step.Err = asset.PackAhead(ctx, w.Graph.Assets, missing)
		step.Change.isPacked = true
	}
}

// leftOutNotes returns plan notes about files that are excluded from code archives. The user is told because those
// files are recognized as Reclaim's own only by their format.
func leftOutNotes(w *workspace.Stack) (notes []words.Message) {
	for _, a := range w.Graph.Assets {
		if a.LeftOut != "" {
			notes = append(notes, words.AssetLeftOut.With(strconv.Quote(a.Name), a.LeftOut))
		}
	}
	slices.SortFunc(notes, func(a, b words.Message) int { return slices.Compare(a.Args, b.Args) })
	return slices.CompactFunc(notes, words.Message.Equal)
}

// assetListNotes announces the stack's asset list, if the plan's deploy will be the first to write one (S99).
func assetListNotes(w *workspace.Stack, runs []record.Run) []words.Message {
	writesList := !w.Project.SkipsAssetList && w.Cloud.AssetLists() != nil
	if !writesList || record.HasListedAssets(runs) || len(w.Graph.BootstrapKeys()) == 0 {
		return nil
	}
	return []words.Message{words.AssetListNew.With()}
}

// CheckInputs refuses to run a plan if a resource would read other local files than those that were planned (S51).
func (c *Change) CheckInputs() error {
	if c.Stack.Graph == nil {
		return nil
	}
	if path := c.Stack.Graph.ChangedInput(c.Plan.Template.Inputs); path != "" {
		return words.AssetStale.With(path).AsRefusal()
	}
	return nil
}

// PublishFiles uploads a stack's file assets. It runs before the stack is locked, so a kill leaves nothing to recover (S51).
func (u Uploader) PublishFiles(ctx context.Context, w *workspace.Stack, p *plan.Plan, approvals plan.Approvals, ctl Control) error {
	if !hasAssets(w) {
		return nil
	}
	ctx, cancel := ctl.cancelOnStop(ctx)
	defer cancel()
	files := slices.DeleteFunc(approvedAssets(w, p, approvals), asset.Asset.IsImage)
	return asset.Publish(ctx, u.publisher(w), files, u.ReportUpload)
}

// cancelOnStop returns a context that also ends on a graceful stop, for work that is safe to abandon.
func (c Control) cancelOnStop(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-c.Stop:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// approvedAssets returns the assets that the approved part of a plan may need. Each asset's Planned field is set to the
// hash that the plan recorded.
func approvedAssets(w *workspace.Stack, p *plan.Plan, approvals plan.Approvals) []asset.Asset {
	isApproved := func(id string) bool {
		it := p.Item(id, 0)
		return it != nil && it.Action != action.Noop && approvals.Covers(it)
	}
	assets := lists.Filter(assetsFor(w, p), func(code asset.Asset) bool { return w.Graph.MayUpload(code, isApproved) })
	for i := range assets {
		assets[i].Planned = p.Template.Assets[assets[i].Destination()]
	}
	return assets
}

func assetsOf(w *workspace.Stack) []asset.Asset {
	return lists.Map(w.Graph.Assets, func(a asset.Asset) asset.Asset { return a.In(w.ID.Scope) })
}
