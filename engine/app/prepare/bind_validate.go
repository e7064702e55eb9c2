package prepare

import "context"

// ValidateQuietly runs the checks of Validate that can fail, without its warnings. Like a plan, it asks AWS for the schemas of
// types that are not known offline.
func (sl *Selector) ValidateQuietly(ctx context.Context, m *Member) error {
	t, err := sl.ResolveTarget(ctx, m.Request)
	if err != nil {
		return err
	}
	_, err = sl.BindOffline(t)
	if sl.fetchSchemas(ctx, t, sl.Types.Outdated(err)) {
		_, err = sl.BindOffline(t)
	}
	if err != nil {
		return t.Relabel(err)
	}
	return sl.checkListedPatterns(t)
}
