//go:build cdkhandlers

package cdkhandlers

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
)

const (
	account    = "123456789012"
	homeRegion = "eu-west-1"
	edgeRegion = "us-east-1"
)

// assemblies is the folder of the synthesized apps.
var assemblies string

var buildProgram = sync.OnceValues(func() (string, error) { return testtool.Build() })

func TestMain(m *testing.M) { testtool.Run(m, synthesize) }

func synthesize() error {
	assemblies = filepath.Join(os.TempDir(), "assemblies")
	out, err := exec.Command("node", "testdata/apps.js", assemblies).CombinedOutput()
	if err != nil {
		return fmt.Errorf("synthesize the apps, whose packages make cdk-handlers installs: %w\n%s", err, out)
	}
	return nil
}

// environment returns the variables of a process that uses the simulated cloud, and none of the user's AWS settings.
func environment(endpoint, region string) []string {
	return testtool.Environ("AWS_ENDPOINT_URL="+endpoint, "AWS_REGION="+region, "AWS_DEFAULT_REGION="+region,
		"AWS_ACCESS_KEY_ID=simulated", "AWS_SECRET_ACCESS_KEY=simulated", "AWS_EC2_METADATA_DISABLED=true",
		"AWS_CONFIG_FILE="+os.DevNull, "AWS_SHARED_CREDENTIALS_FILE="+os.DevNull, "no_proxy=*")
}

// A world is one app with its own folder, store and simulated cloud.
type world struct {
	t        *testing.T
	app      app
	dir      string
	cloud    *awssim.Server
	endpoint string
	handlers map[string]handler // by resource type
	requests atomic.Int32
}

func newWorld(t *testing.T, a app) *world {
	w := newBareWorld(t, a)
	w.handlers = handlersOf(t, filepath.Join(assemblies, a.name, "Jobs-1"))
	w.cloud.HandleCustomResources(w.handle)
	return w
}

// newBareWorld returns a bootstrapped world that runs no handlers.
func newBareWorld(t *testing.T, a app) *world {
	instant := awssim.Config{Scale: 1e-9} // Replicas of an edge function would otherwise delay its delete for hours.
	w := &world{t: t, app: a, dir: t.TempDir(), cloud: must(awssim.New(instant))}
	t.Cleanup(func() { check(t, w.cloud.Close()) })
	w.endpoint = must(w.cloud.Listen("127.0.0.1:0"))
	for _, region := range a.regions() {
		w.bootstrap(region)
	}
	return w
}

func (w *world) bootstrap(region string) {
	bucket := map[string]any{"Bucket": "cdk-hnb659fds-assets-" + account + "-" + region}
	if region != edgeRegion {
		bucket["Body"] = "<CreateBucketConfiguration><LocationConstraint>" + region +
			"</LocationConstraint></CreateBucketConfiguration>"
	}
	version := map[string]any{"Name": "/cdk-bootstrap/hnb659fds/version", "Type": "String", "Value": "32"}
	check(w.t, w.cloud.Do(awssim.Action{Op: "CreateBucket", Region: region, Params: bucket}))
	check(w.t, w.cloud.Do(awssim.Action{Op: "PutParameter", Region: region, Params: version}))
}

func (w *world) handle(r *awssim.CustomRequest) {
	w.requests.Add(1)
	w.t.Logf("%s gets the request %s", r.LogicalID, r.RequestType)
	region := strings.Split(r.ServiceToken, ":")[3]
	log, err := w.handlers[r.ResourceType].invoke(w.endpoint, region, r)
	if err != nil {
		w.t.Errorf("the handler of %s crashed: %v\n%s", r.LogicalID, err, log)
		r.Answer(map[string]any{"Status": "FAILED", "Reason": "crashed"}) // Otherwise the deploy would wait for an hour.
	}
}

// reclaim runs the program with arguments in shell syntax, checks its exit code, and returns its output.
func (w *world) reclaim(args string, exits ...int) string {
	w.t.Helper()
	w.t.Log("reclaim", args)
	program, err := buildProgram()
	if err != nil {
		w.t.Fatal(err)
	}
	cmd := exec.CommandContext(w.t.Context(), "sh", "-c", `exec "$0" `+args, program)
	cmd.Dir = w.dir
	cmd.Env = append(environment(w.endpoint, homeRegion), "RECLAIM_STORE="+filepath.Join(w.dir, "store"))
	out, err := cmd.CombinedOutput()
	if !slices.Contains(exits, cmd.ProcessState.ExitCode()) {
		w.t.Fatalf("want an exit code in %v, got %v:\n%s", exits, err, out)
	}
	return string(out)
}

// next runs a command that may be blocked, and returns the arguments of the first command that it suggests.
func (w *world) next(args string) string {
	w.t.Helper()
	return w.find(nextCommand, w.reclaim(args, deploy.ExitDone, deploy.ExitBlocked))
}

// apply runs a changing command without a prompt. The command must succeed.
func (w *world) apply(args string) string {
	w.t.Helper()
	return w.reclaim(args+w.unattended(), deploy.ExitDone)
}

func (w *world) unattended() string {
	return " --yes --visibility-delay 10ms --scope " + account + "/" + strings.Join(w.app.regions(), ","+account+"/")
}

var (
	nextCommand = regexp.MustCompile(`(?m)^next: +reclaim ([^#\n]*)`)
	runID       = regexp.MustCompile(`\b(e-[0-9a-f]{8})\b`)
)

// find returns the first group of the pattern's first match.
func (w *world) find(pattern *regexp.Regexp, output string) string {
	w.t.Helper()
	match := pattern.FindStringSubmatch(output)
	if match == nil {
		w.t.Fatalf("nothing matches %s in:\n%s", pattern, output)
	}
	return match[1]
}

// deploy saves a plan of one of the app's variants, and follows the suggested commands. It returns the ID of a run.
func (w *world) deploy(variant string) string {
	w.t.Helper()
	assembly := filepath.Join(w.dir, "cdk.out")
	check(w.t, os.RemoveAll(assembly))
	check(w.t, os.CopyFS(assembly, os.DirFS(filepath.Join(assemblies, w.app.name, variant))))
	next := w.next("plan cdk.out --out app.plan")
	if strings.HasPrefix(next, "plan ") { // Moves need a new plan.
		next = w.next(next)
	}
	return w.find(runID, w.apply(next))
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
