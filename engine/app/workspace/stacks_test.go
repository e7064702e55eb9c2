package workspace

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

func TestAShellOnAWSMeansNoSimulatedStack(t *testing.T) {
	ws := &Workspace{Env: Env{Getenv: func(name string) string { return map[string]string{"RECLAIM_SIM": "sim-1"}[name] }}}
	for endpoint, want := range map[string]bool{"": true, "sim-1": false} {
		if got := ws.InThisCloud(record.StackID{Name: "app", Scope: resource.Scope{Endpoint: endpoint}}); got != want {
			t.Errorf("endpoint %q is in this cloud: %t", endpoint, got)
		}
	}
}
