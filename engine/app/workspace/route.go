package workspace

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// cdk.json may name a profile and a Region. But the app may have been deployed without them, by an older Reclaim version
// or by a pipeline that lacks the profile. There are therefore two routes to AWS: the settings in cdk.json, and those of
// the shell. Reclaim picks the route that reaches the account and Region where the app is known to belong.

// A Route is the profile and Region that a CDK app's settings add to the flags and the environment. The zero Route adds
// nothing.
type Route struct{ Profile, Region string }

func (r Route) String() string {
	var parts []string
	if r.Profile != "" {
		parts = append(parts, "profile "+r.Profile)
	}
	if r.Region != "" {
		parts = append(parts, "region "+r.Region)
	}
	return strings.Join(parts, " and ")
}

// A RouteChoice is the route chosen for a stack, with the messages that explain the choice.
type RouteChoice struct {
	Route
	Notes words.Messages
}

// RouteOf returns the route chosen for a stack of a CDK app. A stack with a profile in reclaim.yaml takes nothing from
// cdk.json.
func (ws *Workspace) RouteOf(stack string, listed project.Stack) (c RouteChoice) {
	if stored, ok := ws.cdkRoutes.Load(stack); ok && listed.Profile == "" {
		c = stored.(RouteChoice)
	}
	return c
}

// SetRoute remembers the route chosen for a stack of a CDK app.
func (ws *Workspace) SetRoute(stack string, chosen RouteChoice) { ws.cdkRoutes.Store(stack, chosen) }

// HasRoute reports whether a route was chosen for a stack, even if the choice was the zero Route.
func (ws *Workspace) HasRoute(stack string) bool {
	_, isChosen := ws.cdkRoutes.Load(stack)
	return isChosen
}

// A Destination is the account and Region that a route reaches, or the error from connecting.
type Destination struct {
	Route
	Cloud Cloud
	Scope resource.Scope
	Err   error
}

// DestinationOf connects by a route, to learn which account and region that reaches.
func (ws *Workspace) DestinationOf(ctx context.Context, r Route, role string) *Destination {
	d := &Destination{Route: r}
	d.Cloud, d.Err = ws.openCloud(ctx, project.Stack{Profile: r.Profile, Role: role}, r.Region, ws.Types.AnyCloudType())
	if d.Err == nil {
		d.Scope, d.Err = Verify(ctx, d.Cloud)
	}
	return d
}

func (d *Destination) String() string {
	if d.Err != nil {
		return fmt.Sprintf("no account (%v)", d.Err)
	}
	return d.Scope.Account + "/" + d.Scope.Region
}

// ProfileOfRecorded returns the profile in the CDK settings of a recorded stack's app, if that profile reaches the
// stack's account. Otherwise it returns "".
func (ws *Workspace) ProfileOfRecorded(ctx context.Context, id record.StackID, listed project.Stack) (string, error) {
	runs, err := ws.Runs(ctx, id)
	if err := record.SkipDamaged(err); err != nil { // A stack with a damaged run must still open for its repair.
		return "", err
	}
	for _, run := range slices.Backward(runs) {
		if run.Basis.CDK.Stack == "" || run.Template == "" {
			continue
		}
		s := optional.Value(ws.SettingsOf(run.Template)) // A mistake in cdk.json must not stop a destroy.
		if s == nil {                                    // The stack was deployed from another checkout.
			s = optional.Value(ws.SettingsOf(fileutil.WorkingDir()))
		}
		if s == nil || s.Profile == "" {
			return "", nil
		}
		if ws.DestinationOf(ctx, Route{s.Profile, id.Scope.Region}, listed.Role).Scope != id.Scope {
			return "", nil
		}
		return s.Profile, nil
	}
	return "", nil
}

// SettingsOf returns the settings of the CDK app at path, or in a folder above path. It returns nil if there is no such
// app. path must be absolute.
func (ws *Workspace) SettingsOf(path string) (*assembly.Settings, error) {
	dir := path
	if !assembly.IsApp(dir) {
		dir, _ = assembly.AppAbove(path)
	}
	if dir == "" {
		return nil, nil
	}
	return assembly.ReadSettings(dir, ws.Getenv("HOME"))
}
