package prepare

import (
	"cmp"
	"context"
	"slices"
)

// joinCDKSettings gives a stack of a CDK app what cdk.json says about it. A saved plan has its own tags, since it may travel without the file.
func (sl *Selector) joinCDKSettings(t *Target) (err error) {
	if t.CDK == nil {
		return nil
	}
	t.CDKSettings, err = sl.SettingsOf(cmp.Or(t.CDK.Assembly.AppDir, t.appDir, t.CDK.Assembly.Dir))
	if t.CDKSettings != nil && t.Basis == nil {
		t.appTags = t.CDKSettings.Tags
	}
	return err
}

// RouteTarget chooses the route of a stack whose app has not run for it, and notes what became of the app's settings.
func (sl *Selector) RouteTarget(ctx context.Context, t *Target) error {
	if t.CDKSettings == nil {
		return nil
	}
	hasPlan := !t.plannedFor.IsZero() && t.CDK.Assembly.AppDir == ""
	if !sl.HasRoute(t.Name) || hasPlan {
		if err := sl.routeAssembly(ctx, t.CDKSettings, t.CDK.Assembly, Use{only: t.plannedFor}); err != nil {
			return err
		}
	}
	listed, err := sl.Listed(t.Name)
	t.notes = slices.Concat(t.notes, sl.RouteOf(t.Name, listed).Notes, t.CDKSettings.Unused)
	return err
}
