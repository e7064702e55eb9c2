//go:build cdkhandlers

package cdkhandlers

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestLookupsEqualThoseOfTheCDKCLI(t *testing.T) {
	t.Parallel()
	const lookupsInApp = 10
	w := &world{t: t, dir: t.TempDir(), endpoint: testtool.Moto(t, "MOTO_EC2_LOAD_DEFAULT_AMIS=false")}
	w.run("python3", must(filepath.Abs("testdata/lookups_account.py")))
	w.useApp("testdata/lookups.js")

	w.run("cdk", "list", "--no-notices", "--no-ec2creds")
	want := w.takeContext()
	if len(want) != lookupsInApp {
		t.Fatalf("want %d results from the CDK CLI, got %q", lookupsInApp, lists.SortedKeys(want))
	}
	w.reclaim("plan .", deploy.ExitDone)
	if difference := cmp.Diff(want, w.takeContext()); difference != "" {
		t.Errorf("-cdk +reclaim:\n%s", difference)
	}
}

func TestAnAppWithLookupsAndRotationDeploysFromAFreshClone(t *testing.T) {
	t.Parallel()
	w := newBareWorld(t, app{})
	zone := map[string]any{"Name": "example.org", "CallerReference": "first"}
	check(t, w.cloud.Do(awssim.Action{Op: "CreateHostedZone", Params: zone}))
	w.useApp("testdata/database.js")

	w.apply("deploy . --transform")
	functions := lists.Filter(w.cloud.Log(), func(r awssim.Request) bool { return r.Operation == "CreateFunction" && r.Executed })
	if len(functions) != 1 || functions[0].Params["VpcConfig"] == nil {
		t.Errorf("want one rotation function in the VPC, got %+v", functions)
	}
	isSchedule := func(r awssim.Request) bool {
		return r.Operation == "CreateResource" && r.Params["TypeName"] == "AWS::SecretsManager::RotationSchedule"
	}
	if !slices.ContainsFunc(w.cloud.Log(), isSchedule) {
		t.Error("the secret has no rotation schedule")
	}
	if saved := w.takeContext(); len(saved) != 2 {
		t.Errorf("want the VPC and the zone in cdk.context.json, got %v", saved)
	}
	w.reclaim("plan . --transform --detailed-exitcode", deploy.ExitDone)
}

func TestAnAppDeploysInANewAccountWithoutADummyValue(t *testing.T) { // S52
	t.Parallel()
	w := newBareWorld(t, app{})
	w.useApp("testdata/new_account.js")

	w.reclaim("plan . Beta/Shared --out shared.plan", deploy.ExitDone)
	for _, stack := range []string{"Beta/Borrower", "Beta/Reader", "Beta/Reader/Inner", "Beta/Branch", "Prod/Shared"} {
		refusal := w.reclaim("plan cdk.out "+stack, deploy.ExitError)
		if !testtool.Says(refusal, words.AssemblyMissing.With()) || testtool.Says(refusal, words.AssemblyError.With()) {
			t.Errorf("want only missing lookups for %s, got:\n%s", stack, refusal)
		}
	}
	w.apply("deploy shared.plan")
	w.apply("deploy . 'Beta/**'")

	written := map[any]any{}
	for _, request := range w.cloud.Log() {
		if request.Operation == "PutParameter" {
			written[request.Params["Name"]] = request.Params["Value"]
		}
	}
	for name, want := range map[string]string{"allowed": `["a"]`, "alarms": "on", "backups": "on"} {
		if written[name] != want {
			t.Errorf("the parameter %s is %v, want %s", name, written[name], want)
		}
	}
}

// run runs a program in the app's folder. Its environment keeps the CDK CLI from contacting anything but the endpoint.
func (w *world) run(program string, args ...string) {
	w.t.Helper()
	cmd := exec.CommandContext(w.t.Context(), program, args...)
	cmd.Dir = w.dir
	cmd.Env = append(environment(w.endpoint, homeRegion), "CDK_HOME="+w.t.TempDir(),
		"CDK_DISABLE_CLI_TELEMETRY=true", "CDK_DISABLE_VERSION_CHECK=true")
	out, err := cmd.CombinedOutput()
	if err != nil {
		w.t.Fatalf("%s: %v\n%s", program, err, out)
	}
}

// takeContext returns the saved results of lookups, and deletes their file.
func (w *world) takeContext() (results map[string]any) {
	file := filepath.Join(w.dir, "cdk.context.json")
	check(w.t, json.Unmarshal(must(os.ReadFile(file)), &results))
	check(w.t, os.Remove(file))
	return results
}
