package app

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/asset"
	"reclaim/engine/words"
)

// publisher returns nil if the stack has no assets.
func (w *workspace) publisher() asset.Publisher {
	if cloud, ok := w.cloud.(interface{ Publisher() asset.Publisher }); ok && w.graph != nil && len(w.graph.Assets) > 0 {
		return cloud.Publisher()
	}
	return nil
}

// assetNotes tell a plan's reader what the deploy will upload, or why it cannot. Another machine may run that deploy.
func (w *workspace) assetNotes(ctx context.Context) []string {
	p := w.publisher()
	if p == nil {
		return nil
	}
	missing, err := asset.Missing(ctx, p, w.assets())
	if err != nil {
		return []string{err.Error()}
	}
	var stores []string
	for _, a := range missing {
		if !slices.Contains(stores, a.Store) {
			stores = append(stores, a.Store)
		}
	}
	if stores == nil {
		return nil
	}
	return []string{words.AssetsToUpload.With(words.Count(len(missing), "asset"), strings.Join(stores, ", ")).String()}
}

// leftOutNotes name the files that local code goes without, since only their form says that they are Reclaim's.
func (w *workspace) leftOutNotes() (notes []string) {
	for _, a := range w.graph.Assets {
		if a.LeftOut != "" {
			notes = append(notes, words.AssetLeftOut.With(strconv.Quote(a.Name), a.LeftOut).String())
		}
	}
	slices.Sort(notes)
	return slices.Compact(notes)
}

// publishAssets runs before the stack is locked, so a kill leaves nothing to recover (S51).
func (a *App) publishAssets(ctx context.Context, w *workspace, ctl Control) error {
	p := w.publisher()
	if p == nil {
		return nil
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-ctl.Stop:
			cancel()
		case <-ctx.Done():
		}
	}()
	return asset.Publish(ctx, p, w.assets(), a.notifyFact)
}

func (w *workspace) assets() []asset.Asset {
	var out []asset.Asset
	for _, a := range w.graph.Assets {
		out = append(out, a.In(w.stack.Scope))
	}
	return out
}
