package inspect_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/inspect"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestMain(m *testing.M) { rig.Main(m) }

// world is the real application and a simulated cloud, on synctest's clock.
type world struct {
	*testing.T
	cloud *awssim.Server
	app   *app.App
}

func inWorld(t *testing.T, story func(*world)) { inSlowWorld(t, 0, story) }

func inSlowWorld(t *testing.T, latency time.Duration, story func(*world)) {
	synctest.Test(t, func(t *testing.T) {
		cloud, err := awssim.New(awssim.Config{Latency: latency})
		w := &world{T: t, cloud: cloud}
		w.must(err)
		w.app = rig.NewApp(t.TempDir(), cloud)
		defer cloud.Close()
		defer w.app.Close()
		story(w)
	})
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) do(op string, params ...any) {
	w.Helper()
	members := map[string]any{}
	for pair := range slices.Chunk(params, 2) {
		members[pair[0].(string)] = pair[1]
	}
	w.must(w.cloud.Do(awssim.Action{Op: op, Params: members}))
}

func resources(declarations ...string) string {
	return `{"Resources": {` + strings.Join(declarations, ",") + `}}`
}

// group declares a log group, named /ID, that waits for others.
func group(id string, after ...string) string {
	needs, _ := json.Marshal(append([]string{}, after...))
	return fmt.Sprintf(`%q: {"Type": "AWS::Logs::LogGroup", "DependsOn": %s, "Properties": {"LogGroupName": "/%[1]s", "RetentionInDays": 7}}`, id, needs)
}

func nested(id string, n int) string {
	return fmt.Sprintf(`%q: {"Type": "AWS::CloudFormation::Stack", "Properties": {"TemplateURL": %q}}`, id, awssim.NestedURL(n))
}

func (w *world) build(templates ...string) {
	w.Helper()
	w.must(w.cloud.BuildStack("shop", nil, templates...))
}

// happens adds events to the stack shop. A line is "ID STATUS" or "ID STATUS REASON", where "." is the stack itself.
func (w *world) happens(lines ...string) {
	w.Helper()
	for _, line := range lines {
		id, rest, _ := strings.Cut(line, " ")
		status, reason, _ := strings.Cut(rest, " ")
		w.event(awssim.StackEvent{ID: strings.TrimSuffix(id, "."), Status: status, Reason: reason})
	}
}

func (w *world) event(e awssim.StackEvent) {
	w.Helper()
	w.must(w.cloud.Narrate("shop", e))
}

func (w *world) env() inspect.Env {
	env, err := w.app.Inspector(w.Context())
	w.must(err)
	return env
}

func (w *world) diagnose(stack string) *inspect.Inspection {
	w.Helper()
	in, err := inspect.Diagnose(w.Context(), w.env(), stack)
	w.must(err)
	return in
}

// inspect reads the stack shop whole. Every test thereby shows that the cloud gets only reads.
func (w *world) inspect() (*inspect.Inspection, *inspect.Findings) {
	w.Helper()
	earlier := len(w.cloud.Log())
	in := w.diagnose("shop")
	found, err := in.Check(w.Context())
	w.must(err)
	for _, r := range w.cloud.LogAfter(earlier) {
		if r.Changing {
			w.Errorf("inspect sent %s", r.Operation)
		}
	}
	return in, found
}

func (w *world) equal(what string, got []string, want ...string) {
	w.Helper()
	if !slices.Equal(got, want) {
		w.Errorf("%s:\n got %q\nwant %q", what, got, want)
	}
}

func (w *world) causes(in *inspect.Inspection, want ...string) {
	w.Helper()
	w.equal("causes", lists.Map(in.Causes, func(c inspect.Cause) string { return fmt.Sprint(c.Kind, " ", c.ID) }), want...)
}

// commands compares the steps' commands without their common beginning and their region.
func (w *world) commands(in *inspect.Inspection, want ...string) {
	w.Helper()
	short := strings.NewReplacer("aws cloudformation ", "", " --region eu-west-1", "", in.ID, "SHOP-ID")
	w.equal("commands", lists.Map(in.Steps, func(s inspect.Step) string { return short.Replace(s.Command) }), want...)
}

func (w *world) states(found *inspect.Findings, want ...string) {
	w.Helper()
	w.equal("states", lists.Map(found.Resources, func(r inspect.Resource) string { return fmt.Sprint(r.ID, " ", r.State) }), want...)
}

func (w *world) resource(found *inspect.Findings, id string) inspect.Resource {
	w.Helper()
	i := slices.IndexFunc(found.Resources, func(r inspect.Resource) bool { return r.ID == id })
	if i < 0 {
		w.Fatalf("no resource %s in %+v", id, found.Resources)
	}
	return found.Resources[i]
}

func (w *world) says(remarks []inspect.Remark, code words.Code) inspect.Remark {
	w.Helper()
	i := slices.IndexFunc(remarks, func(r inspect.Remark) bool { return r.Code == code })
	if i < 0 {
		w.Fatalf("no remark %s in %+v", code, remarks)
	}
	return remarks[i]
}

func fields(r inspect.Resource) []string {
	return lists.Map(r.Fields, func(f inspect.Field) string { return fmt.Sprint(f.Path, " ", f.Before, " ", f.Tried, " ", f.Now) })
}
