package deploy_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/providers/awssim"
)

const secretive = `Resources:
  Api:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: orders, ProtocolType: HTTP, Description: "with {{resolve:secretsmanager:db:SecretString:password}}"}
`

// TestASecretGoesToTheServiceAndNowhereElse holds S32 for references: store, plans and events have the reference.
func TestASecretGoesToTheServiceAndNowhereElse(t *testing.T) {
	w := newWorld(t)
	must(t, w.sim.Do(awssim.Action{Op: "CreateSecret", Params: map[string]any{"Name": "db", "SecretString": `{"password": "swordfish"}`}}))
	wantDone(t, w.deploy(secretive))
	sent, read := "", 0
	count := func() {
		read = 0
		for _, r := range w.sim.Log() {
			switch r.Operation {
			case "CreateApi":
				sent = fmt.Sprint(r.Params)
			case "GetSecretValue":
				read++
			}
		}
	}
	count()
	if !strings.Contains(sent, "with swordfish") {
		t.Fatalf("the service was told %q", sent)
	}
	w.wantNoop(secretive)
	if count(); read != 1 { // so a new version of it changes nothing
		t.Errorf("the secret was read %d times, once for the create", read)
	}
	p := w.plan(w.graph(strings.Replace(secretive, "with ", "also ", 1)))
	if it := p.Item("Api", 0); it.Action != action.Update {
		t.Errorf("another text is planned as %s", it.Action)
	}
	wantDone(t, w.deploy(strings.Replace(secretive, "with ", "also ", 1)))
	w.wantNoop(strings.Replace(secretive, "with ", "also ", 1))
	shown, err := json.Marshal(map[string]any{"plan": p, "events": w.events})
	must(t, err)
	files, err := filepath.Glob(filepath.Join(w.dir, ".reclaim", "*"))
	must(t, err)
	for _, f := range files {
		b, err := os.ReadFile(f)
		must(t, err)
		shown = append(shown, b...)
	}
	if bytes.Contains(shown, []byte("swordfish")) {
		t.Error("the secret is in the store, a plan or an event")
	}
	if !bytes.Contains(shown, []byte("{{resolve:secretsmanager:db:SecretString:password}}")) {
		t.Error("the reference is nowhere to be seen")
	}
}
