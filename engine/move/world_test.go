package move_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestMain(m *testing.M) { rig.Main(m) }

// world has the stacks api and data of one reclaim.yaml, in a simulated cloud.
type world struct {
	*testing.T
	app   *app.App
	cloud *awssim.Server
	dir   string
}

const project = "stacks:\n  api: {template: api.yaml}\n  data: {template: data.yaml}\n"

func inWorld(t *testing.T, test func(w *world)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t, dir: t.TempDir()}
		var err error
		w.cloud, err = awssim.New(awssim.Config{})
		w.must(err)
		w.app = rig.NewApp(w.dir, w.cloud)
		t.Cleanup(func() { w.must(errors.Join(w.app.Close(), w.cloud.Close())) })
		w.writeFile("reclaim.yaml", project)
		test(w)
	})
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func (w *world) writeFile(name, text string) {
	w.Helper()
	w.must(os.WriteFile(filepath.Join(w.dir, name), []byte(text), 0o600))
	w.app.ReloadProject() // One App stands for many commands.
}

// write writes a stack's template. Each resource is one line.
func (w *world) write(stack string, resources ...string) {
	w.Helper()
	w.writeFile(stack+".yaml", "Resources:\n  "+strings.Join(resources, "\n  ")+"\n")
}

func (w *world) tryPlan(stack string, moves ...string) (*prepare.Change, error) {
	return rig.Plan(w.Context(), w.app, rig.Request{Target: stack, Moves: moves})
}

func (w *world) plan(stack string, moves ...string) *prepare.Change {
	w.Helper()
	change, err := w.tryPlan(stack, moves...)
	w.must(err)
	return change
}

func (w *world) run(change *prepare.Change) (runner.Result, error) {
	defer time.Sleep(time.Hour)
	return rig.Apply(w.Context(), w.app, change, rig.Approved(change), prepare.Control{})
}

func (w *world) succeed(change *prepare.Change) {
	w.Helper()
	result, err := w.run(change)
	w.must(err)
	if result.Exit != deploy.ExitDone {
		w.Fatalf("exit %d: %s\n%+v", result.Exit, result.Summary, result.Items)
	}
}

// deploy must succeed. The same command must then have nothing to do.
func (w *world) deploy(stack string, moves ...string) {
	w.Helper()
	w.succeed(w.plan(stack, moves...))
	if next := w.plan(stack, moves...).Plan; !next.Unchanged() {
		w.Fatalf("the next plan has changes: %v", next.Counts())
	}
}

// wantSuggested checks the moves that a plan suggests. An uncertain one ends in "?".
func (w *world) wantSuggested(change *prepare.Change, want ...string) {
	w.Helper()
	var got []string
	for _, s := range change.Plan.Suggestions() {
		if s.Certain {
			got = append(got, s.String())
		} else {
			got = append(got, s.String()+"?")
		}
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		w.Errorf("the plan suggests %q, want %q", got, want)
	}
	for _, line := range w.app.Adviser.OnPlan(w.Context(), change, "").Next {
		if strings.Contains(line, "--move none") && slices.ContainsFunc(got, func(s string) bool { return strings.HasSuffix(s, "?") }) {
			continue // Where several fit, that is the only command that a plan can name.
		}
		_, approvals, _ := strings.Cut(line, "--allow-")
		approved := strings.Fields(strings.ReplaceAll(approvals, ",", " "))
		for _, s := range change.Plan.Suggestions() {
			if slices.Contains(approved, s.Typed.From.ID) || strings.Contains(line, "--allow-data-loss") {
				w.Errorf("the next command could delete what looks moved: %s", line)
			}
		}
	}
}

func (w *world) wantRefused(err error, want words.Code) {
	w.Helper()
	if message, _ := errors.AsType[words.Message](err); message.Code != want {
		w.Errorf("the error is %v, want %s", err, want)
	}
}

func (w *world) records(stack string) []record.Record {
	w.Helper()
	id, err := w.app.FindStack(w.Context(), stack)
	w.must(err)
	state, err := w.app.Records(w.Context(), id)
	w.must(err)
	return state.Records
}

func (w *world) record(stack, id string) *record.Record {
	w.Helper()
	found := lists.Where(w.records(stack), func(r *record.Record) bool { return r.ID == id })
	if len(found) != 1 {
		w.Fatalf("%s has %d records of %s", stack, len(found), id)
	}
	return found[0]
}

// onlyTagging returns a check that no call since has changed anything but tags.
func (w *world) onlyTagging() (check func()) {
	since := len(w.cloud.Log())
	return func() {
		w.Helper()
		for _, r := range w.cloud.Log()[since:] {
			if r.Changing && !strings.HasPrefix(r.Operation, "Tag") {
				w.Errorf("%s was sent for %s", r.Operation, r.Target)
			}
		}
	}
}

func logs(id string) string { return id + ": {Type: AWS::Logs::LogGroup}" }

func role(id string) string {
	return id + ": {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: " +
		"{Statement: [{Effect: Allow, Action: 'sts:AssumeRole', Principal: {Service: lambda.amazonaws.com}}]}}}"
}

func policy(id, name, role string) string {
	return id + ": {Type: AWS::IAM::Policy, Properties: {PolicyName: " + name + ", Roles: [!Ref " + role + "], " +
		"PolicyDocument: {Statement: [{Effect: Allow, Action: 's3:GetObject', Resource: '*'}]}}}"
}

func function(id, role string) string {
	return id + ": {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: index.main, Code: {ZipFile: pass}, " +
		"Role: !GetAtt " + role + ".Arn}}"
}

func parameter(id, value string) string {
	return id + ": {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: " + value + "}}"
}
