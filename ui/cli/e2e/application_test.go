package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sync/errgroup"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/input/project"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

const pageTemplate = `Parameters:
  Text: {Type: String, Default: hello}
  Key: {Type: String, Default: none, NoEcho: true}
Resources:
  Page: {Type: Std::FS::File, Properties: {Path: ./page, Content: !Ref Text}}
  Other: {Type: Std::FS::File, Properties: {Path: ./other, Content: !Ref Key}}
`

// appIn returns the application as a UI in that folder would have it.
func appIn(t *testing.T, dir string) *app.App {
	commands, _, _ := inDir(dir)
	a := app.New(&workspace.Workspace{Env: commands.Env})
	t.Cleanup(func() { a.Close() })
	return a
}

// deployedPage deploys pageTemplate in another process.
func deployedPage(t *testing.T, flags ...string) (*world, *app.App, record.StackID) {
	t.Parallel()
	w := newWorld(t)
	w.file("page.yaml", pageTemplate)
	w.exits(0, append([]string{"deploy", "page.yaml", "--yes"}, flags...)...)
	a := appIn(t, w.dir)
	id, err := a.FindStack(t.Context(), "page")
	must(t, err)
	return w, a, id
}

func planPage(w *world, a *app.App, parameters ...string) *prepare.Change {
	w.t.Helper()
	c, err := rig.Plan(w.t.Context(), a, rig.Request{Target: w.path("page.yaml"), Parameters: parameters})
	must(w.t, err)
	return c
}

func approveOrdinary(c *prepare.Change) []plan.ApprovedItem {
	given := plan.Approvals{}
	given.GiveAll(c.Plan, plan.ApprovalChange)
	return given.Items(c.Plan)
}

func TestAStackIsPlannedAsItWasDeployed(t *testing.T) {
	w, a, id := deployedPage(t, "--parameters", "Text=bye")
	for code, theirs := range map[int][]string{4: {"destroy", "page", "--yes"}, 0: {"plan", "page.yaml", "--parameters", "Text=theirs"}} {
		w.exits(code, theirs...)
		if r, err := a.Planner.PlanStack(t.Context(), id); err != nil || r.Steps[0].Change.Plan.Counts()[action.Noop] != 2 {
			t.Errorf("after %v: %+v, %v", theirs, r, err)
		}
	}
}

func TestAChangeStaysWithItsTemplateAndParameters(t *testing.T) {
	w, a, _ := deployedPage(t, "--parameters", "Text=mine")
	mine := planPage(w, a, "Key=swordfish")
	w.file("theirs.yaml", pageTemplate)
	w.exits(0, "deploy", "theirs.yaml", "--stack", "page", "--parameters", "Text=theirs", "--yes")

	since, err := a.StackInfo.ChangedSince(t.Context(), mine.Plan)
	if err != nil || since.Edited || len(since.Changed) != 1 || since.Changed[0].ID != "Page" || since.Changed[0].Run.ID != w.status().Last.ID {
		t.Errorf("since the plan: %+v, %v", since, err)
	}
	again, err := a.Planner.Replan(t.Context(), prepare.Alone(mine, command.Invocation{}), command.Once{})
	if err != nil {
		t.Fatal(err)
	}
	fresh := again.Steps[0].Change
	if fresh.Plan.Template.Path != mine.Plan.Template.Path {
		t.Fatalf("replanned %s", fresh.Plan.Template.Path)
	}
	w.file("page.yaml", strings.ReplaceAll(pageTemplate, "!Ref Text", "edited"))
	if since, err := a.StackInfo.ChangedSince(t.Context(), fresh.Plan); err != nil || !since.Edited || len(since.Changed) > 0 {
		t.Errorf("since the new plan: %+v, %v", since, err)
	}
	if r, err := rig.Apply(t.Context(), a, fresh, rig.Consent{Approvals: approveOrdinary(fresh)}, prepare.Control{}); err != nil || r.Exit != 0 {
		t.Fatalf("%+v, %v", r, err)
	}
	for name, want := range map[string]string{"page": "mine", "other": "swordfish"} {
		if got, _ := os.ReadFile(w.path(name)); string(got) != want {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
	}
}

func TestAReplanDoesNotResetASecret(t *testing.T) {
	_, a, id := deployedPage(t, "--parameters", "Key=swordfish")
	_, err := a.Planner.PlanStack(t.Context(), id)
	wants(t, "the error", fmt.Sprint(err), "NoEcho", "Key=…")
}

func TestCountsKnowWhatIsMissingAndPlanned(t *testing.T) {
	w, a, id := deployedPage(t, "--only", "Page")
	for changes := range 2 {
		if c, err := a.Repair.Counts(t.Context(), id); err != nil || c.Missing != 1 || c.Changes != changes {
			t.Errorf("got %+v, %v; want 1 missing and %d changes", c, err, changes)
		}
		planPage(w, a)
	}
}

func TestADecisionThatCameTooLateIsStale(t *testing.T) {
	_, a, id := deployedPage(t)
	late := record.Decision{Stack: id, ID: "Page", Gen: 1, Choice: action.Abandon}
	r, err := a.Repair.Recover(t.Context(), deploy.RecoverRequest{Stack: id, Decide: []record.Decision{late}}, prepare.Control{})
	if err != nil || r.Exit != deploy.ExitBlocked || len(r.Items) != 1 || r.Items[0].Result != event.Stale {
		t.Errorf("got %+v, %v", r, err)
	}
}

func TestTicksOfEarlierVersionsAreRead(t *testing.T) {
	w, a, _ := deployedPage(t)
	p := planPage(w, a, "Text=new").Plan
	must(t, a.Runner.SaveTicks(p, []string{"Page"}))
	files, err := filepath.Glob(w.path(".reclaim/ticks/*.json"))
	must(t, err)
	saved, err := os.ReadFile(files[0])
	must(t, err)
	current := strings.Trim(string(saved), "[]")
	if !strings.HasPrefix(current, `"Page@`) || strings.Contains(current, ",") {
		t.Fatalf("want one entry with a revision, got %s", saved)
	}
	for text, want := range map[string][]string{
		`["Page"]`:                 {"Page"},
		`["Page",` + current + `]`: {"Page"},
		`["Page","Page@1.99"]`:     nil,
	} {
		must(t, os.WriteFile(files[0], []byte(text), 0o600))
		if got, err := a.Runner.Ticks(p); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s gives %v, %v; want %v", text, got, err, want)
		}
	}
}

func TestTicksOutliveTheProcessAndBelongToOneUser(t *testing.T) {
	w, a, _ := deployedPage(t)
	p := planPage(w, a, "Text=new").Plan
	must(t, a.Runner.SaveTicks(p, []string{"Page"}))
	later := appIn(t, w.dir)
	if got, err := later.Runner.Ticks(p); err != nil || !slices.Equal(got, []string{"Page"}) {
		t.Errorf("got %v, %v", got, err)
	}
	later.Owner = func() record.Owner { return record.Owner{User: "another"} }
	if got, err := later.Runner.Ticks(p); err != nil || len(got) > 0 {
		t.Errorf("another user gets %v, %v", got, err)
	}
	w.exits(0, "state", "check")
}

func TestThePrintedCommandAppliesTheSameItems(t *testing.T) {
	w, a, _ := deployedPage(t, "--only", "Page")
	c := planPage(w, a, "Text=new")
	page := slices.DeleteFunc(approveOrdinary(c), func(one plan.ApprovedItem) bool { return one.ID != "Page" })
	r := w.startAs("sh", "-c", a.Repair.ApplyCommand(c, page)).result()
	if got, _ := os.ReadFile(w.path("page")); r.code != 0 || string(got) != "new" || exists(w.path("other")) {
		t.Errorf("the page has %q after %+v", got, r)
	}
}

func TestTheStoreCanBeReadDuringARun(t *testing.T) {
	w, a, id := deployedPage(t)
	c := planPage(w, a, "Text=new")
	began, proceed := make(chan struct{}), make(chan struct{})
	pause := sync.OnceFunc(func() { close(began); <-proceed })
	var run errgroup.Group
	run.Go(func() error {
		ctl := prepare.Control{Sink: event.SinkFunc(func(event.Envelope) { pause() })}
		_, err := rig.Apply(t.Context(), a, c, rig.Consent{Approvals: approveOrdinary(c)}, ctl)
		return err
	})
	<-began
	h, err := a.StackInfo.History(t.Context(), id)
	close(proceed)
	if err := errors.Join(err, run.Wait()); err != nil || len(h.Runs) != 2 {
		t.Errorf("%d runs, %v", len(h.Runs), err)
	}
}

func TestAFolderWithoutAStoreOffersItsTemplates(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	write(t, dir, "page.yaml", pageTemplate)
	write(t, dir, "notes.json", `{"Resources": "none"}`)
	got, err := appIn(t, dir).Selector.Templates(t.Context())
	if want := []project.Template{{Path: "page.yaml", Resources: 2, Local: true}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %+v, %v", got, err)
	}
	if code, out := byLines(t, dir, "q"); code != 0 || exists(".reclaim") {
		t.Errorf("exit %d, or a store was created\n%s", code, out)
	}
	if _, out := byLines(t, dir, "1", "3", "no", "q"); !strings.Contains(out, "type yes") || exists("page") {
		t.Errorf("the template's plan was not offered, or was deployed after a no\n%s", out)
	}
	if _, out, _ := person(t, dir, []string{"3", "yes", "q"}, "page.yaml", "--plain"); !exists("other") {
		t.Errorf("reclaim FILE did not open its plan\n%s", out)
	}
}

func TestIdentityNamesTheCaller(t *testing.T) {
	dir := uncertain(t).dir
	a := appIn(t, dir)
	ids, err := a.StackIDs(t.Context())
	must(t, err)
	wants(t, "the identity", a.Identity(t.Context(), ids[0]), "arn:aws:", "123456789012")
}

func TestDeployAsksBeforeItTakesADeadRunsLock(t *testing.T) {
	w, a, id := deployedPage(t, "--only", "Page")
	dead := a.Owner()
	dead.StartTick = "1"
	st, err := a.Store()
	if err == nil {
		_, err = st.Acquire(t.Context(), record.Lock{Stack: id, RunID: "e-dead", Verb: "deploy", Owner: dead, Since: a.Now()})
	}
	must(t, errors.Join(err, a.Close()))
	if code, _, asked := person(t, w.dir, []string{"no"}, "deploy", w.path("page.yaml")); code != 5 || w.status().Lock == nil {
		t.Errorf("after no: exit %d\n%s", code, asked)
	}
	if code, _, asked := person(t, w.dir, []string{"yes", "yes"}, "deploy", w.path("page.yaml")); code != 0 || !exists(w.path("other")) {
		t.Errorf("after yes: exit %d\n%s", code, asked)
	}
}
