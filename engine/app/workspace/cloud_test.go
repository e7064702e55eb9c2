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
