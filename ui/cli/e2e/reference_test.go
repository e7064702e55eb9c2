package e2e

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"

	"reclaim/engine/enginetest/jsonref"
	"reclaim/providers/awssim"
)

var jsonReference = sync.OnceValues(func() (*jsonref.Page, error) {
	text, err := os.ReadFile(checkout + "/docs/reference/json.md")
	if err != nil {
		return nil, err
	}
	return jsonref.Parse(string(text))
})

// checkAgainstReference fails if the text is a reply of --json that docs/reference/json.md does not describe.
// The scripts and the worlds pass their commands' output through it, so every test that uses --json also tests that page.
func checkAgainstReference(stdout string) error {
	isReply := strings.HasPrefix(stdout, `{"schema":1,"command":`) && json.Valid([]byte(stdout))
	if !isReply {
		return nil
	}
	page, err := jsonReference()
	if err != nil {
		return err
	}
	if err := page.CheckReply([]byte(stdout)); err != nil {
		return fmt.Errorf("docs/reference/json.md does not describe this output: %w", err)
	}
	return nil
}

func TestEventsAreAsTheReferenceSays(t *testing.T) {
	t.Parallel()
	page, err := jsonReference()
	must(t, err)
	w := newWorld(t)
	w.file("api.yaml", "Resources:\n  Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: api, ProtocolType: HTTP}}\n")
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.ExecutedUnanswered})
	w.exits(0, "deploy", "api.yaml", "--yes", "--scope", scope, "--events", "events.ndjson")
	events, err := os.ReadFile(w.path("events.ndjson"))
	must(t, err)
	for line := range strings.Lines(string(events)) {
		if err := page.CheckEvent([]byte(line)); err != nil {
			t.Errorf("%s%v", line, err)
		}
	}
	for _, kind := range []string{"began", "phase", "called", "judged", "settled", "ended"} {
		if !strings.Contains(string(events), `"kind":"`+kind+`"`) {
			t.Errorf("the run has no %s event to check:\n%s", kind, events)
		}
	}
}
