package e2e

import (
	"testing"
	"time"

	"reclaim/providers/awssim"
)

// S21
func TestOrphansAndTheNextRunConfirmDeletes(t *testing.T) {
	t.Parallel()
	const scope = "123456789012/eu-west-1+sim-e2e"
	w := newSlowWorld(t)
	w.file("logs.yaml", `Resources:
  Gone: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: gone}}
  Back: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: back}}
`)
	var got struct {
		Orphans                []struct{ ID string }
		Confirmed, Unconfirmed int
	}
	want := func(orphans, confirmed, unconfirmed int, flags ...string) {
		t.Helper()
		w.exits(0, append([]string{"orphans", "--json"}, flags...)...).decode(t, &got)
		if len(got.Orphans) != orphans || got.Confirmed != confirmed || got.Unconfirmed != unconfirmed {
			t.Fatalf("orphans %v: %+v", flags, got)
		}
	}
	w.exits(0, "deploy", "logs.yaml", "--yes", "--scope", scope)
	w.exits(0, "destroy", "logs", "--yes", "--scope", scope, "--allow-delete", "*", "--allow-data-loss", "Gone,Back", "--visibility-delay", "10m")
	want(0, 0, 2)
	want(0, 0, 2, "--check", "--visibility-delay", "10m")

	must(t, w.sim.Do(awssim.Action{Op: "CreateLogGroup", Region: "eu-west-1", Params: map[string]any{"logGroupName": "back"}}))
	time.Sleep(10 * time.Second) // a log group's visibility delay
	want(1, 1, 0, "--check")
	w.exits(0, "destroy", "logs", "--yes", "--scope", scope)
	want(1, 0, 0)
}
