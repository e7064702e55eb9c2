package prepare

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/words"
)

// Validate checks a template without calling AWS or requiring parameter values. It returns the file's name and its
// resource graph.
func (sl *Selector) Validate(ctx context.Context, m *Member) (file string, g *template.Graph, err error) {
	t, err := sl.ResolveTarget(ctx, m.Request)
	if err != nil {
		return "", nil, err
	}
	g, err = sl.Binder.BindOffline(t)
	if err == nil {
		sl.WarnOfOldBuild(ctx, t)
		sl.checkMovedTargets(t)
		sl.warnOfStrayGuardsOffline(ctx, t)
		sl.warnOfIdleTypes(t, g)
		sl.Binder.warnOfSettingsNearTemplate(t.Name, t.File)
		err = sl.checkListedPatterns(t)
	}
	problems, _ := errors.AsType[template.Problems](err)
	for _, typ := range sl.Types.Outdated(err) {
		if slices.ContainsFunc(problems, func(p template.Problem) bool { return p.Type == typ && p.Kind == template.UnsupportedType }) {
			sl.Tell(words.TypeNotOffline.With(typ))
		}
	}
	err = t.Relabel(err)
	sl.newBuildCheck(t, nil).moveProblems(err)
	return t.File, g, err
}

// ValidateForImport runs the checks of Validate that can fail, without its warnings. It also refuses applications from
// the Serverless Application Repository: their import is unproven, and a nested stack cannot be exported again.
func (sl *Selector) ValidateForImport(ctx context.Context, m *Member) error {
	t, err := sl.ResolveTarget(ctx, m.Request)
	if err != nil {
		return err
	}
	g, err := sl.Binder.BindWithCurrentSchemas(ctx, t)
	if err == nil {
		err = g.CheckNoApplications()
	}
	if err != nil {
		return t.Relabel(err)
	}
	return sl.checkListedPatterns(t)
}
