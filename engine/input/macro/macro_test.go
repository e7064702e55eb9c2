package macro_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/engine/input/macro"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/cloudformation"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

type world struct {
	*macro.Expander
	t     *testing.T
	sim   *awssim.Server
	alive resource.Tri
}

func newWorld(t *testing.T) *world {
	b := providertest.Sim(t)
	scope, err := b.Session.Verify(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, sim: b.Sim, alive: resource.Perhaps}
	w.Expander = &macro.Expander{Service: func() macro.Service { return cloudformation.Open(b.Session) }, Scope: scope, Dir: t.TempDir(),
		Owner: func() record.Owner { return record.Owner{} }, Alive: func(record.Owner) resource.Tri { return w.alive },
		Now: time.Now, Notify: func(words.Message) {}, Consent: func(string) error { return nil }}
	b.Sim.AddMacro("Echo", func(_ string, parameters map[string]string) (string, error) {
		if reason, fails := strings.CutPrefix(parameters["P"], "fail "); fails {
			return "", errors.New(reason + " in " + parameters["P"])
		}
		return parameters["P"] + " in " + filepath.Base(w.files("reclaim-*")[0]), nil // the name is on disk before the stack exists
	})
	return w
}

func (w *world) files(pattern string) []string {
	found, _ := filepath.Glob(filepath.Join(w.Dir, pattern))
	return found
}

func request(p string, repeatable bool) template.Expansion {
	return template.Expansion{Body: []byte(`{"Transform": "Echo"}`), Parameters: value.Map{"P": value.Of(p).AsSensitive()},
		Stack: "shop", Repeatable: repeatable}
}

// plan expands as a new plan would.
func (w *world) plan(x template.Expansion) (string, error) {
	w.Results = map[string][]byte{}
	text, err := w.Expand(w.t.Context(), x)
	return string(text), err
}

func (w *world) want(operation string, times int) {
	w.t.Helper()
	for _, r := range w.sim.Log() {
		if r.Operation == operation && r.Executed {
			times--
		}
	}
	if times != 0 {
		w.t.Errorf("%s: %+d calls more than expected", operation, -times)
	}
}

// S32, S53
func TestAnExpansionIsCachedEncryptedAndLeavesNothing(t *testing.T) {
	w := newWorld(t)
	for _, p := range []string{"swordfish", "swordfish", "marlin"} {
		if got, err := w.plan(request(p, true)); got != p+" in shop" {
			t.Errorf("got %q, %v", got, err)
		}
	}
	w.want("CreateChangeSet", 2)
	w.want("DeleteStack", 2)
	for _, file := range w.files("cache/*") {
		if text, _ := os.ReadFile(file); bytes.Contains(text, []byte("swordfish")) {
			t.Error("the cache shows a secret")
		}
	}
	if len(w.files("cache/*")) != 2 || len(w.files("reclaim-*"))+len(w.sim.State().Resources) > 0 {
		t.Errorf("left: %v, %v", w.files("*"), w.sim.State().Resources)
	}
}

func TestAUsersMacroRunsForEachPlanButNotForItsDeploy(t *testing.T) {
	w := newWorld(t)
	if _, err := w.plan(request("a", false)); err != nil {
		t.Fatal(err)
	}
	if _, err := w.plan(request("a", false)); err != nil {
		t.Fatal(err)
	}
	w.Frozen = true
	if got, err := w.Expand(t.Context(), request("a", false)); string(got) != "a in shop" {
		t.Errorf("got %q, %v", got, err)
	}
	if _, err := w.Expand(t.Context(), request("b", false)); err == nil {
		t.Error("a saved plan took other parameters")
	}
	w.want("CreateChangeSet", 2)
}

func TestALargeTemplateGoesThroughS3(t *testing.T) {
	w, x := newWorld(t), request("a", true)
	x.Body = append(x.Body, bytes.Repeat([]byte(" "), 60_000)...)
	w.sim.RequireEncryption()
	if _, err := w.plan(x); err != nil {
		t.Fatal(err)
	}
	w.want("DeleteObject", 1)
}

func TestAFailedExpansionIsExplainedAndCleanedUp(t *testing.T) {
	for reason, attempts := range map[string]int{"bad property": 1, "AWS::EarlyValidation::ResourceExistenceCheck": 3} {
		w := newWorld(t)
		if _, err := w.plan(request("fail "+reason, true)); err == nil || strings.Count(err.Error(), reason) != 1 {
			t.Errorf("want the reason without the secret, got %v", err)
		}
		w.want("DeleteStack", attempts)
	}
}

// S32
func TestASecretThatContainsAnotherIsHiddenWhole(t *testing.T) {
	w := newWorld(t)
	w.sim.AddMacro("Echo", func(string, map[string]string) (string, error) { return "", errors.New("bad: admin-hunter2") })
	x := request("", false)
	x.Parameters = value.Of(map[string]string{"A": "admin", "B": "admin-hunter2", "C": "admin"}).AsSensitive().Fields()
	for range 20 { // Maps have no order.
		_, err := w.plan(x)
		if err == nil || !strings.Contains(err.Error(), "bad: (sensitive)") || strings.Contains(err.Error(), "hunter2") {
			t.Fatalf("want the macro's error without the secret, got %v", err)
		}
	}
}

// S53
func TestOnlyTheStacksOfDeadPlansAreCleanedUp(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "DeleteStack", Kind: awssim.Denied})
	if _, err := w.plan(request("a", true)); err != nil {
		t.Fatal(err)
	}
	w.CleanUp(t.Context())
	w.want("DeleteStack", 0)

	name := w.files("reclaim-*")[0]
	live := map[string]any{"StackName": filepath.Base(name) + "x", "TemplateBody": "{}"}
	if err := errors.Join(os.Link(name, name+"x"), w.sim.Do(awssim.Action{Op: "CreateStack", Params: live})); err != nil {
		t.Fatal(err)
	}
	w.alive = resource.No
	w.CleanUp(t.Context())
	if left := w.sim.State().Resources; len(left) != 1 || left[0].Model["StackName"] != live["StackName"] {
		t.Errorf("want only the stack that was executed, got %v", left)
	}
}
