package workspace

import (
	"context"
	"testing"
	"time"

	"reclaim/engine/input/project"
	"reclaim/engine/support/pace"
)

// S12
func TestTheVisibilityDelayReachesTheCloudAndPrintedCommands(t *testing.T) {
	var got CloudConfig
	ws := &Workspace{Options: Options{VisibilityDelay: 2 * time.Minute}, Env: Env{MachineID: func() string { return "m1" },
		Getwd: func() (string, error) { return t.TempDir(), nil },
		OpenCloud: func(_ context.Context, c CloudConfig, _ []string) (Cloud, error) {
			got = c
			return nil, nil
		}}}
	if _, err := ws.openCloud(t.Context(), project.Stack{}, "eu-west-1", nil); err != nil || got.MinWindow != 2*time.Minute {
		t.Errorf("got %+v, %v", got, err)
	}
	if line := ws.Line("status"); line != "reclaim status --visibility-delay 2m0s" {
		t.Error(line)
	}
}

func TestAllCloudsShareTheLimitOnCalls(t *testing.T) {
	var paces []*pace.Control
	ws := &Workspace{Env: Env{MachineID: func() string { return "m1" }}}
	ws.OpenCloud = func(_ context.Context, c CloudConfig, _ []string) (Cloud, error) {
		paces = append(paces, c.Pace)
		return nil, nil
	}
	for _, profile := range []string{"test", "production"} {
		if _, err := ws.openCloud(t.Context(), project.Stack{Profile: profile}, "eu-west-1", nil); err != nil {
			t.Fatal(err)
		}
	}
	if paces[0] == nil || paces[0] != paces[1] {
		t.Errorf("the clouds got %p and %p", paces[0], paces[1])
	}
}

func TestFlagsComeBeforeReclaimYAMLAndThatBeforeCDKJSON(t *testing.T) {
	cdkJSON := Route{Profile: "cdk", Region: "cdk-region"}
	listed := project.Stack{Profile: "listed", Region: "listed-region"}
	for why, c := range map[string]struct {
		flags  Options
		listed project.Stack
		want   Route
	}{
		"only cdk.json names any":   {want: cdkJSON},
		"reclaim.yaml names both":   {listed: listed, want: Route{Profile: "listed", Region: "listed-region"}},
		"it names only the region":  {listed: project.Stack{Region: "listed-region"}, want: Route{Profile: "cdk", Region: "listed-region"}},
		"it names only the profile": {listed: project.Stack{Profile: "listed"}, want: Route{Profile: "listed"}}, // That has its own region.
		"the flags name both": {flags: Options{Profile: "flag", Region: "flag-region"}, listed: listed,
			want: Route{Profile: "flag", Region: "flag-region"}},
	} {
		var got Route
		ws := &Workspace{Options: c.flags, Env: Env{MachineID: func() string { return "m1" }}}
		ws.OpenCloud = func(_ context.Context, config CloudConfig, _ []string) (Cloud, error) {
			got = Route{Profile: config.Profile, Region: config.Region}
			return nil, nil
		}
		ws.SetRoute("shop", RouteChoice{Route: cdkJSON})
		if _, err := ws.OpenCloudOf(t.Context(), "shop", c.listed, "", nil); got != c.want || err != nil {
			t.Errorf("%s: got %q, %v; want %q", why, got, err, c.want)
		}
	}
}
