package prepare

import (
	"context"

	"reclaim/engine/input/template"
)

// ValidateForImport runs the checks of Validate that can fail, without its warnings. It also refuses applications from
// the Serverless Application Repository: their import is unproven, and a nested stack cannot be exported again.
func (sl *Selector) ValidateForImport(ctx context.Context, m *Member) error {
	t, err := sl.ResolveTarget(ctx, m.Request)
	if err != nil {
		return err
	}
	g, err := sl.BindWithCurrentSchemas(ctx, t)
	if err == nil {
		err = g.CheckNoApplications()
	}
	if err != nil {
		return t.Relabel(err)
	}
	return sl.checkListedPatterns(t)
}

// BindWithCurrentSchemas is BindOffline, except that it asks AWS for newer schemas if the built-in schemas reject the
// template, as a plan does.
func (sl *Selector) BindWithCurrentSchemas(ctx context.Context, t *Target) (*template.Graph, error) {
	g, err := sl.BindOffline(t)
	fetched := sl.fetchSchemas(ctx, t, sl.Types.Outdated(err))
	if fetched {
		return sl.BindOffline(t)
	}
	return g, err
}

// FetchUnknownTypes asks AWS, in the target's Region, for the schemas of those types that have none yet.
func (sl *Selector) FetchUnknownTypes(ctx context.Context, t *Target, types []string) {
	sl.fetchSchemas(ctx, t, sl.Types.Unknown(types))
}
