package e2e

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/dlclark/regexp2/v2"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// sweptSecret starts each secret of the sweep. It is in lower case, because some services accept or return nothing else.
const sweptSecret = "canarysecret"

// plantedText is what a trial adds to its property.
type plantedText struct {
	inTemplate string // in the syntax of Fn::Sub
	parameter  string // the value of the parameter Planted
}

var noSecret = plantedText{inTemplate: "literal"}

// A planting is a way to get a secret into a property, with two different secrets.
type planting struct {
	name          string
	first, second plantedText
}

var plantings = []planting{
	{
		name:   "reference",
		first:  plantedText{inTemplate: "{{resolve:secretsmanager:one}}"},
		second: plantedText{inTemplate: "{{resolve:secretsmanager:two}}"},
	},
	{
		name:   "NoEcho",
		first:  plantedText{inTemplate: "${Planted}", parameter: sweptSecret + "one"},
		second: plantedText{inTemplate: "${Planted}", parameter: sweptSecret + "two"},
	},
}

// secretTrial runs commands on a stack with one planted secret, and searches their output and their files.
type secretTrial struct {
	t        *testing.T
	cloud    *cloud
	property sampleProperty
	way      planting

	mustSucceed bool     // a command with an unexpected exit code fails the test
	mayLeak     bool     // the property is a known limit
	leaks       []string // where the secret was found
	lastOutput  string
}

// runSecretTrial plays a trial in this process, with its own folder, cloud and simulated clock.
func runSecretTrial(t *testing.T, p sampleProperty, way planting, play func(*secretTrial)) {
	testtool.SkipUnlessConcurrent(t)
	synctest.Test(t, func(t *testing.T) {
		defer regexp2.StopTimeoutClock() // Its goroutine must not outlive the simulated clock.
		cloud, err := newCloud("sim-sweep")
		must(t, err)
		defer cloud.stop()
		cloud.sim.HandleCustomResources(func(r *awssim.CustomRequest) { r.Answer(nil) })
		trial := &secretTrial{t: t, cloud: cloud, property: p, way: way}
		trial.enterNewFolder()
		for _, name := range []string{"one", "two"} {
			trial.act("CreateSecret", map[string]any{"Name": name, "SecretString": sweptSecret + name})
		}

		play(trial)
		switch {
		case len(trial.leaks) == 0:
		case trial.mayLeak:
			t.Log("the name is visible")
		default:
			t.Errorf("%d searches found the secret, first in %s", len(trial.leaks), trial.leaks[0])
		}
	})
}

// enterNewFolder replaces the working folder and the environment of this process until the trial ends.
func (s *secretTrial) enterNewFolder() {
	dir := s.t.TempDir()
	must(s.t, os.CopyFS(filepath.Join(dir, "src"), os.DirFS(sampleStacks+"/src")))
	must(s.t, copyMachineID(dir))
	env := append(cleanEnv(dir), "RECLAIM_TRACE=calls.ndjson", "RECLAIM_STORE="+filepath.Join(dir, "store"))
	s.cloud.export(func(name, value string) { env = append(env, name+"="+value) })

	previousDir, err := os.Getwd()
	must(s.t, err)
	previousEnv := os.Environ()
	s.t.Cleanup(func() { must(s.t, enterProcess(previousDir, previousEnv)) })
	must(s.t, enterProcess(dir, env))
}

func (s *secretTrial) stopTracing() { must(s.t, os.Unsetenv("RECLAIM_TRACE")) }

func (s *secretTrial) act(operation string, params map[string]any) {
	must(s.t, s.cloud.sim.Do(awssim.Action{Op: operation, Params: params}))
}

// create deploys the first secret, and reports whether the deploy succeeded.
func (s *secretTrial) create() bool {
	s.plant(s.way.first)
	return s.change(0, "deploy", "app.yaml")
}

// inspect checks for drift, plans from an empty store as a second checkout does, and plans without the property.
func (s *secretTrial) inspect() {
	s.expect(0, "drift", "app", "--all")
	s.expect(0, "drift", "app", "--json")
	s.run("plan", "app.yaml", "--all", "--out", "second.plan", "--store", "second")
	if _, err := os.Stat("second.plan"); err != nil {
		s.t.Errorf("the second checkout made no plan: %v", err)
	}
	for i, template := range s.property.without(s.t) {
		write(s.t, ".", "app.yaml", template)
		s.run("plan", "app.yaml", "--all", "--out", fmt.Sprint("without", i, ".plan")) // It fails for a required property.
	}
	s.searchFiles()
}

// rebuild makes a new store from the resources' tags, and examines the stack with that store's incomplete records.
func (s *secretTrial) rebuild() {
	s.plant(s.way.first)
	s.run("state", "rebuild", "app.yaml", "--allow-rebuild", "app", "--store", "rebuilt")
	s.run("plan", "app.yaml", "--all", "--store", "rebuilt")
	s.run("drift", "app", "--json", "--store", "rebuilt")
}

func (s *secretTrial) deploy(text plantedText) {
	s.plant(text)
	s.change(0, "deploy", "app.yaml", "--allow-replace", "*")
}

// failUpdate deploys a change that fails although Cloud Control has applied it, and then examines the stack. A
// subscription is replaced instead, and fails to delete its predecessor.
func (s *secretTrial) failUpdate(text plantedText) {
	s.cloud.sim.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.NotStabilized})
	s.cloud.sim.AddFault(awssim.Fault{Operation: "Unsubscribe", Kind: awssim.Denied, Times: -1})
	s.plant(text)
	s.change(1, "deploy", "app.yaml", "--allow-replace", "*")
	s.cloud.sim.ClearFaults()
	s.expect(0, "recover", "app")
	s.expect(0, "recover", "app", "--json")
	s.expect(0, "drift", "app", "--json")

	var runs []struct{ ID string }
	_, history := s.run("history", "app", "--json")
	result{stdout: history}.decode(s.t, &runs)
	s.expect(0, "history", "app", runs[0].ID, "--all")
	s.run("rollback", runs[0].ID, "--undo-updates", "--json") // Without --yes, it only prints its plan.
}

func (s *secretTrial) destroy() { s.change(0, "destroy", "app", "--allow-delete", "*") }

func (s *secretTrial) plant(text plantedText) {
	write(s.t, ".", "app.yaml", s.property.with(s.t, text.inTemplate))
	must(s.t, os.Setenv("RECLAIM_PARAM_Planted", text.parameter))
}

// change is expect for a command that changes the cloud. It also confirms new subscriptions, and searches the files.
func (s *secretTrial) change(exit int, args ...string) bool {
	ids := strings.Join(lists.SortedKeys(s.property.resources(s.t)), ",")
	ok := s.expect(exit, slices.Concat(args, consent, []string{"--allow-data-loss", ids})...)
	for _, r := range s.cloud.sim.State().Resources {
		if r.Type == "AWS::SNS::Subscription" {
			s.act("ConfirmSubscription", map[string]any{"TopicArn": r.Model["TopicArn"], "Token": r.Model["Endpoint"]})
		}
	}
	s.searchFiles()
	return ok
}

// expect runs a command, and reports whether the command ended with the exit code.
func (s *secretTrial) expect(exit int, args ...string) bool {
	code, printed := s.run(args...)
	if code != exit && s.mustSucceed {
		s.t.Errorf("%v: exit %d, want %d\n%s", args, code, exit, printed)
	}
	return code == exit
}

// run runs a command, searches its output, and lets the cloud come to rest.
func (s *secretTrial) run(args ...string) (exit int, printed string) {
	var out output
	app := newApp(&inProcess{cloud: s.cloud})
	app.Stdout = &out
	app.Stderr = &out
	exit = app.Run(s.t.Context(), args)
	time.Sleep(time.Hour)
	s.lastOutput = out.String()
	s.search(fmt.Sprint("the output of ", args), []byte(out.String()))
	return exit, out.String()
}

// searchFiles searches the stores, the plans and the trace.
func (s *secretTrial) searchFiles() {
	must(s.t, filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		s.search(path, content)
		return err
	}))
}

func (s *secretTrial) search(where string, content []byte) {
	for _, excerpt := range findSecrets(content, sweptSecret) {
		s.leaks = append(s.leaks, fmt.Sprintf("%s: %q", where, excerpt))
	}
}

// wasSent reports whether a request that changes the cloud has contained a secret.
func (s *secretTrial) wasSent() bool {
	changes := lists.Filter(s.cloud.sim.Log(), func(r awssim.Request) bool { return r.Changing })
	sent, err := json.Marshal(changes)
	must(s.t, err)
	return len(findSecrets(sent, sweptSecret)) > 0
}
