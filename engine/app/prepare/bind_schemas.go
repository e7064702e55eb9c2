package prepare

import (
	"context"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/template"
	"reclaim/engine/words"
)

// BindWithCurrentSchemas is BindOffline, except that it asks AWS for newer schemas if the built-in schemas reject the
// template, as a plan does.
func (bd *Binder) BindWithCurrentSchemas(ctx context.Context, t *Target) (*template.Graph, error) {
	g, err := bd.BindOffline(t)
	fetched := bd.fetchSchemas(ctx, t, bd.Types.Outdated(err))
	if fetched {
		return bd.BindOffline(t)
	}
	return g, err
}

// FetchUnknownTypes asks AWS, in the target's Region, for the schemas of those types that have none yet.
func (bd *Binder) FetchUnknownTypes(ctx context.Context, t *Target, types []string) {
	bd.fetchSchemas(ctx, t, bd.Types.Unknown(types))
}

// fetchSchemas asks AWS for current schemas, and reports whether any was new.
func (bd *Binder) fetchSchemas(ctx context.Context, t *Target, types []string) (updated bool) {
	if len(types) == 0 {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, workspace.SchemaTimeout)
	defer cancel()
	var cloud workspace.Cloud
	listed, err := bd.Listed(t.Name)
	if err == nil {
		cloud, err = bd.OpenCloudOf(ctx, t.Name, listed, t.region, types)
	}
	for i := 0; err == nil && i < len(types); i++ {
		var learned bool
		learned, err = cloud.Learn(ctx, types[i])
		updated = updated || learned
	}
	if err != nil {
		bd.Tell(words.TypeSchemasUnread.With(strings.Join(types, ", "), err))
	}
	return updated
}
