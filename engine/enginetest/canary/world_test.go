//go:build long

package canary

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestMain(m *testing.M) { rig.Main(m) }

const aliasType = "AWS::Lambda::Alias"

// world has a stack whose first release is deployed.
type world struct {
	*library.World
	first string // the template of that release
}

// withBothTools runs a test for the template of SAM and for that of the CDK.
func withBothTools(t *testing.T, test func(w world)) {
	t.Parallel()
	for _, tool := range []string{"sam", "cdk"} {
		t.Run(tool, func(t *testing.T) { with(t, tool, test) })
	}
}

// with runs a test for one tool's template, after edits of it.
func with(t *testing.T, tool string, test func(w world), edits ...string) {
	t.Parallel()
	text, err := os.ReadFile("../../../testdata/canary/" + tool + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		w := world{library.New(t), string(text)}
		w.first = w.release(1, edits...)
		w.run(w.plan(w.first), deploy.ExitDone)
		w.wantSent("CreateDeployment", 0)
		time.Sleep(time.Hour)
		test(w)
	})
}

func (w world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// release returns the template of the n-th release. edits are pairs of old and new text.
func (w world) release(n int, edits ...string) string {
	w.Helper()
	text := strings.ReplaceAll(w.first, "release1", fmt.Sprint("release", n))
	for pair := range slices.Chunk(edits, 2) {
		if !strings.Contains(text, pair[0]) {
			w.Fatalf("the template lacks %q", pair[0])
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return text
}

// withoutPolicy returns a template without the lines of its UpdatePolicy.
func withoutPolicy(template string) string {
	before, rest, _ := strings.Cut(template, "    UpdatePolicy:\n")
	for strings.HasPrefix(rest, "      ") {
		_, rest, _ = strings.Cut(rest, "\n")
	}
	return before + rest
}

func (w world) plan(template string, only ...string) *prepare.Change {
	w.Helper()
	path := filepath.Join(w.Dir, "shop.yaml")
	w.must(os.WriteFile(path, []byte(template), 0o600))
	change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: path, Only: only})
	w.must(err)
	return change
}

func (w world) planRollback(run runner.Result) *prepare.Change {
	w.Helper()
	change, err := rig.PlanRollback(w.Context(), w.App, run.RunID, true)
	w.must(err)
	return change
}

// run runs a plan with its own approvals, and wants an exit code.
func (w world) run(change *prepare.Change, exit int) runner.Result {
	w.Helper()
	return w.runWith(w.Context(), change, rig.Approved(change), prepare.Control{}, exit)
}

func (w world) runWith(ctx context.Context, change *prepare.Change, consent rig.Consent, ctl prepare.Control, exit int) runner.Result {
	w.Helper()
	result, err := rig.Apply(ctx, w.App, change, consent, ctl)
	w.must(err)
	if result.Exit != exit {
		w.Fatalf("exit %d, want %d: %s\n%+v\n%+v", result.Exit, exit, result.Summary, result.Items, result.Rollback)
	}
	return result
}

// interruptedShift deploys a template, and presses Ctrl-C once a tenth of the traffic has moved. The shift then stalls for an hour.
func (w world) interruptedShift(template string) runner.Result {
	w.Helper()
	w.onStart(awssim.Fault{Kind: awssim.Slow, Delay: time.Hour})
	ctx, interrupt := context.WithCancel(w.Context())
	defer interrupt()
	sink := event.SinkFunc(func(e event.Envelope) {
		if phase, ok := e.Event.(event.Phase); ok && strings.Contains(phase.Detail, "10% of the traffic") {
			interrupt()
		}
	})
	change := w.plan(template)
	result := w.runWith(w.Context(), change, rig.Approved(change), prepare.Control{Sink: sink, Stop: ctx.Done()}, deploy.ExitInterrupted)
	w.wantReason(result, words.WorkGoesOn)
	return result
}

// onStart arms a fault for the next start of a deployment.
func (w world) onStart(f awssim.Fault) {
	f.Operation = "CreateDeployment"
	w.Cloud.AddFault(f)
}

// wantThen checks what a plan says around the alias's write, and returns that item.
func (w world) wantThen(change *prepare.Change, codes ...words.Code) *plan.Item {
	w.Helper()
	it := &change.Plan.Items[slices.IndexFunc(change.Plan.Items, func(it plan.Item) bool { return it.Type == aliasType })]
	isMessage := func(f words.Message, code words.Code) bool { return f.Code == code }
	if it.Action != action.Update || !slices.EqualFunc(it.Then, codes, isMessage) {
		w.Fatalf("the plan says %s: %s %s\nwant an update with %v", it.Action, it.Detail, it.Then, codes)
	}
	return it
}

// wantReason checks why the alias's step has ended.
func (w world) wantReason(result runner.Result, code words.Code, texts ...string) {
	w.Helper()
	reason := result.Items[slices.IndexFunc(result.Items, func(it deploy.ItemResult) bool { return it.Type == aliasType })].Reason
	isMissing := func(text string) bool { return !strings.Contains(reason, text) }
	if !testtool.Says(reason, code.With()) || slices.ContainsFunc(texts, isMissing) {
		w.Errorf("the alias ended with %q, want %s and %q", reason, code, texts)
	}
}

func (w world) objects(typ string) []*awssim.Resource {
	return slices.DeleteFunc(w.Cloud.State().Resources, func(r *awssim.Resource) bool { return r.Type != typ })
}

// wantTraffic checks the alias's version. A "+" after it means that another version has a weight.
func (w world) wantTraffic(want string) {
	w.Helper()
	alias := w.objects(aliasType)[0].Model
	got := fmt.Sprint(alias["FunctionVersion"])
	if alias["RoutingConfig"] != nil {
		got += "+"
	}
	if got != want {
		w.Errorf("the traffic is on %s, want %s", got, want)
	}
}

// wantShifts checks the statuses of all deployments that are no rollback.
func (w world) wantShifts(statuses ...string) {
	w.Helper()
	var got []string
	for _, d := range w.Cloud.State().Shifts {
		if d.Undoes == "" {
			got = append(got, d.Status)
		}
	}
	if !slices.Equal(got, statuses) {
		w.Errorf("the deployments are %v, want %v", got, statuses)
	}
}

func (w world) wantSent(operation string, want int) {
	w.Helper()
	if got := len(slices.DeleteFunc(w.Cloud.Log(), func(r awssim.Request) bool { return r.Operation != operation })); got != want {
		w.Errorf("%s was sent %d times, want %d", operation, got, want)
	}
}

// wantDeployed checks that a template has nothing left to do, and where its traffic is.
func (w world) wantDeployed(template, traffic string) {
	w.Helper()
	w.wantTraffic(traffic)
	for _, it := range w.plan(template).Plan.Items {
		if it.Action != action.Noop {
			w.Errorf("the plan says %s %s: %s", it.Action, it.ID, it.Detail)
		}
	}
}
