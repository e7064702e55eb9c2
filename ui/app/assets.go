package app

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/asset"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/words"
	"reclaim/ui/text"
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
	return []string{words.AssetsToUpload.With(text.Plural(len(missing), "asset", "assets"), strings.Join(stores, ", ")).String()}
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

// Preflight finds what would stop the deploy of a CDK stack before any stack is changed: problems of its template, the wrong account,
// a missing bootstrap or docker. It returns the stack's scope.
func (a *App) Preflight(ctx context.Context, r PlanRequest) (resource.Scope, error) {
	t, err := a.resolveTarget(ctx, r)
	if err != nil {
		return resource.Scope{}, err
	}
	tmpl, err := a.loadTemplate(t)
	w := &workspace{stack: record.StackID{Name: t.name}}
	if err == nil {
		w.graph, err = a.checkTemplate(ctx, tmpl, t)
	}
	if err == nil {
		err = a.locateCDK(ctx, w, *t.cdk)
	}
	if err != nil || w.publisher() == nil {
		return w.stack.Scope, t.relabel(err)
	}
	_, err = asset.Missing(ctx, w.publisher(), w.assets())
	return w.stack.Scope, err
}

func (w *workspace) assets() []asset.Asset {
	var out []asset.Asset
	for _, a := range w.graph.Assets {
		out = append(out, a.In(w.stack.Scope))
	}
	return out
}

func (a *App) notifyFact(f words.Fact) { a.notify("%s", f) }
