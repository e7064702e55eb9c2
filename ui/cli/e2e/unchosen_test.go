package e2e

import (
	"os"
	"strings"
	"testing"

	"reclaim/providers/awssim"
)

func TestCandidatesThatWereNotChosenAreOrphans(t *testing.T) {
	s := newStage(t)
	s.at("Feb 26 10:00:00")
	run := func(code int, words ...string) string { return s.run("ops@ci", code, strings.Join(words, " ")) }
	if err := os.WriteFile("api.yaml", []byte("Resources:\n  Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	run(3, "deploy", "api.yaml", "--yes", "--scope", scope, "--strict")
	ours := s.cloud.State().Apis[0]
	for range 2 {
		s.stranger(awssim.Action{Op: "CreateApi", Tags: ours.Tags, Params: map[string]any{"name": "shop", "protocolType": "HTTP"}})
	}
	all := s.cloud.State().Apis
	run(0, "recover", "api", "--scope", scope, "--decide", "Api=reclaim:"+ours.ID)
	wants(t, "orphans", run(0, "orphans", "--look"), "not chosen", all[1].ID, all[2].ID)
	run(0, "plan", "api.yaml", "--detailed-exitcode")

	remove := func(code int, gen string) {
		run(code, "orphans", "resolve", "api", "Api", "delete", "--gen", gen, "--yes", "--scope", scope, "--allow-delete", "Api")
	}
	remove(0, "2")
	s.cloud.AddFault(awssim.Fault{Operation: "DeleteApi", Kind: awssim.Denied})
	remove(1, "3")
	// The copy has the higher generation. Its unfinished delete must not make it the current one.
	run(0, "deploy", "api.yaml", "--yes", "--scope", scope, "--allow-delete", "Api")
	if left := s.cloud.State().Apis; len(left) != 1 || left[0].ID != ours.ID {
		t.Errorf("%d APIs are left, want only %s", len(left), ours.ID)
	}
}
