package prepare

import (
	"cmp"
	"context"
	"slices"
)

// joinCDKSettings loads the cdk.json settings and tags for a CDK stack. A saved plan keeps its own tags, because it may
// be deployed without cdk.json.
func (bd *Binder) joinCDKSettings(t *Target) (err error) {
	if t.CDK == nil {
		return nil
	}
	t.CDKSettings, err = bd.SettingsOf(cmp.Or(t.CDK.Assembly.AppDir, t.appDir, t.CDK.Assembly.Dir))
	if t.CDKSettings != nil && t.Basis == nil {
		t.appTags = t.CDKSettings.Tags
	}
	return err
}

// RouteTarget chooses the profile and Region for a CDK stack, if running its app has not already done so. It adds plan
// notes about which CDK settings were used or ignored.
func (bd *Binder) RouteTarget(ctx context.Context, t *Target) error {
	if t.CDKSettings == nil {
		return nil
	}
	hasPlan := !t.plannedFor.IsZero() && t.CDK.Assembly.AppDir == ""
	if !bd.HasRoute(t.Name) || hasPlan {
		if err := bd.routeAssembly(ctx, t.CDKSettings, t.CDK.Assembly, Use{only: t.plannedFor}); err != nil {
			return err
		}
	}
	listed, err := bd.Listed(t.Name)
	t.notes = slices.Concat(t.notes, bd.RouteOf(t.Name, listed).Notes, t.CDKSettings.Unused)
	return err
}
