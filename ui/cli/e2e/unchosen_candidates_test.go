package e2e

import (
	"testing"

	"reclaim/providers/awssim"
)

func TestCandidatesThatWereNotChosenAreOrphans(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	run := func(code int, words ...string) string { return w.exits(code, words...).stdout }
	w.file("api.yaml", "Resources:\n  Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}\n")
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	run(3, "deploy", "api.yaml", "--yes", "--scope", scope, "--strict")
	ours := w.sim.State().Apis[0]
	for range 2 {
		must(t, w.sim.Do(awssim.Action{Op: "CreateApi", Tags: ours.Tags, Params: map[string]any{"name": "shop", "protocolType": "HTTP"}}))
	}
	all := w.sim.State().Apis
	run(0, "recover", "api", "--scope", scope, "--decide", "Api=reclaim:"+ours.ID)
	wants(t, "orphans", run(0, "orphans", "--check"), "not chosen", all[1].ID, all[2].ID)
	run(0, "plan", "api.yaml", "--detailed-exitcode")

	remove := func(code int, gen string) {
		run(code, "orphans", "resolve", "api", "Api", "delete", "--gen", gen, "--yes", "--scope", scope, "--allow-delete", "Api")
	}
	remove(0, "2")
	w.sim.AddFault(awssim.Fault{Operation: "DeleteApi", Kind: awssim.Denied})
	remove(1, "3")
	// The copy has the higher generation. Its unfinished delete must not make it the current one.
	run(0, "deploy", "api.yaml", "--yes", "--scope", scope, "--allow-delete", "Api")
	if left := w.sim.State().Apis; len(left) != 1 || left[0].ID != ours.ID {
		t.Errorf("%d APIs are left, want only %s", len(left), ours.ID)
	}
}
