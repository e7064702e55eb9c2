//go:build crash

package crashtest

import (
	"os"
	"strings"
	"testing"
	"time"

	"reclaim/providers/aws/cloudformation"
	"reclaim/providers/providertest"
)

// emulated is a cloud that others wrote, for tests that need none of the checks of the orders stack.
type emulated struct {
	cloud
	*providertest.Backend
	at string
}

func (e emulated) url() string   { return e.URL }
func (e emulated) scope() string { return e.at }

const pythonHandler = `"import json, urllib.request\ndef handler(e, c):\n` +
	`  a = dict(Status='SUCCESS', RequestId=e['RequestId'], PhysicalResourceId='p', Data=dict(Last=e['RequestType']))\n` +
	`  urllib.request.urlopen(urllib.request.Request(e['ResponseURL'], json.dumps(a).encode(), {'Content-Type': ''}, method='PUT'))\n"`

// ministack is a second opinion that runs functions and CloudFormation stacks. Only the program looks into it.
func TestOnMinistack(t *testing.T) {
	b := providertest.Ministack(t)
	scope, err := b.Session.Verify(t.Context())
	must(t, err)
	open := func(t *testing.T) *simWorld {
		w := &simWorld{world: newWorld(t, "0.2", "4")}
		w.cloud = emulated{Backend: b, at: scope.String()}
		return w
	}
	t.Run("a real handler answers a killed run", func(t *testing.T) {
		w := open(t)
		text := strings.NewReplacer("pass", pythonHandler, "{ServiceToken", "{ServiceTimeout: 200, ServiceToken").Replace(handlerStack) +
			"Outputs: {Last: {Condition: Wanted, Value: !GetAtt Thing.Last}}"
		must(t, os.WriteFile(w.path("stack/"+stack+".yaml"), []byte(text), 0o644))
		w.exits(0, w.deployThing("small")...)
		if a := w.reclaim([]string{"RECLAIM_CRASH_AT=after-commit@Thing#2"}, w.deployThing("large")...); !a.killed || len(w.findings()) != 1 {
			t.Fatal(a.text)
		}
		w.exits(0, append(w.deployThing("large"), "--resume")...)
		if a := w.exits(0, "output", stack, "Last"); !strings.Contains(a.text, "Update") {
			t.Error(a.text)
		}
		w.exits(0, append([]string{"destroy", stack, "--allow-delete", "*", "--allow-data-loss", "Thing"}, w.consent()...)...)
	})
	t.Run("import", func(t *testing.T) {
		w, service := open(t), cloudformation.Open(b.Session)
		template, err := os.ReadFile("../../../testdata/import/shop.json")
		must(t, err)
		_, err = service.Call(t.Context(), "CreateStack", map[string]any{"StackName": stack, "TemplateBody": string(template),
			"Capabilities": []string{"CAPABILITY_IAM"}, "Parameters": []any{map[string]any{"ParameterKey": "Stage", "ParameterValue": "prod"}}})
		must(t, err)
		for busy := true; busy; time.Sleep(50 * time.Millisecond) {
			s, err := service.Describe(t.Context(), stack)
			must(t, err)
			busy = s.Busy()
		}
		w.exits(0, w.importArgs()...)
		if s, err := service.Describe(t.Context(), stack); s != nil || err != nil {
			t.Errorf("the stack is still there: %+v, %v", s, err)
		}
		w.exits(0, "plan", stack+".json", "--detailed-exitcode")
	})
	t.Run("an app comes in and goes out", func(t *testing.T) {
		tr := newTrip(open(t))
		tr.exits(0, tr.exportArgs()...)
		tr.wantHandedOver()
	})
}
