// Package library gives tests the CDK app in testdata/library: a stack of the size and with the names that real ones have.
package library

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
)

// The app's stacks. Reports is small, and imports a topic from Library.
const (
	Stack   = "Library"
	Reports = "Reports"
)

// A Release is one version of the app. Each is an edit of First, and changes only the stack Library.
type Release string

const (
	First Release = "first"
	// Mixed has six edits: ChargeFine's policy is wider, CatalogFirewall opens a port, Search/Task has a new image, the database Catalog
	// is replaced by an encrypted one, the table Waitlist is renamed to Reservations, and the state machine Overdue waits longer.
	Mixed    Release = "mixed"
	NewImage Release = "new-image" // of Search/Task
	NewRoute Release = "new-route" // POST /renewals, and so a new Api/Deployment
	NewLayer Release = "new-layer" // new content of LendingRules, which three functions use
	NewCode  Release = "new-code"  // of the function Lend
	NewKey   Release = "new-key"   // of the table Loans, which replaces it
)

// Assembly is the folder to which Checkout writes.
const Assembly = "cdk.out"

// releases is found before any test changes the working folder.
var releases = findReleases()

func findReleases() string {
	dir, _ := os.Getwd()
	for dir != filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			break
		}
		dir = filepath.Dir(dir)
	}
	return filepath.Join(dir, "testdata", "library", "out")
}

// Checkout writes a release to dir/cdk.out in place of the one before, as running the app would. It returns that folder.
func Checkout(t testing.TB, dir string, r Release) string {
	t.Helper()
	out := filepath.Join(dir, Assembly)
	must(t, os.RemoveAll(out))
	must(t, os.CopyFS(out, os.DirFS(filepath.Join(releases, string(r)))))
	return out
}

// Bootstrap does what the app needs of `cdk bootstrap`, in a simulated cloud with the default account and region.
func Bootstrap(t testing.TB, cloud *awssim.Server) {
	t.Helper()
	must(t, cloud.Do(awssim.Action{
		Op: "CreateResource",
		Params: map[string]any{
			"TypeName":     "AWS::S3::Bucket",
			"DesiredState": `{"BucketName": "cdk-hnb659fds-assets-123456789012-eu-west-1"}`,
		},
	}))
	must(t, cloud.Do(awssim.Action{
		Op: "PutParameter",
		Params: map[string]any{
			"Name":  "/cdk-bootstrap/hnb659fds/version",
			"Type":  "String",
			"Value": "30",
		},
	}))
	time.Sleep(time.Minute)
}

// World is the application with a bootstrapped cloud. It needs rig.Main and the clock of testing/synctest.
type World struct {
	*testing.T
	App   *app.App
	Cloud *awssim.Server
	Dir   string
}

// New returns a world in which nothing is deployed.
func New(t *testing.T) *World {
	t.Helper()
	return NewWith(t, awssim.Config{})
}

// NewWith is New for another kind of cloud.
func NewWith(t *testing.T, config awssim.Config) *World {
	t.Helper()
	cloud, err := awssim.New(config)
	must(t, err)
	w := &World{T: t, Cloud: cloud, Dir: t.TempDir()}
	w.App = rig.NewApp(w.Dir, cloud)
	t.Cleanup(func() {
		must(t, w.App.Close())
		must(t, cloud.Close())
	})
	Bootstrap(t, cloud)
	return w
}

// In runs a parallel test in a new world, on the clock of testing/synctest.
func In(t *testing.T, test func(*World)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) { test(New(t)) })
}

// Plan checks out a release and plans one of its stacks.
func (w *World) Plan(r Release, stack string) *prepare.Change {
	w.Helper()
	change, err := rig.Plan(w.Context(), w.App, rig.Request{Target: Checkout(w, w.Dir, r), Stack: stack})
	must(w, err)
	return change
}

// Deploy deploys one stack of a release with all approvals, and lets the cloud come to rest. It returns the plan that ran.
func (w *World) Deploy(r Release, stack string) *prepare.Change {
	w.Helper()
	change := w.Plan(r, stack)
	w.Apply(change, rig.Approved(change), deploy.ExitDone)
	return change
}

// Apply runs a plan, wants an exit code, and lets the cloud come to rest.
func (w *World) Apply(change *prepare.Change, consent rig.Consent, exit int) runner.Result {
	w.Helper()
	result, err := rig.Apply(w.Context(), w.App, change, consent, prepare.Control{})
	w.Must(err)
	if result.Exit != exit {
		w.Fatalf("exit %d, want %d: %s\n%+v", result.Exit, exit, result.Summary, result.Items)
	}
	time.Sleep(time.Hour)
	return result
}

// WriteFile puts a file into the world's folder, and returns its path.
func (w *World) WriteFile(name, text string) string {
	w.Helper()
	path := filepath.Join(w.Dir, name)
	w.Must(os.WriteFile(path, []byte(text), 0o600))
	w.App.ReloadProject() // One App stands for many commands.
	return path
}

// Must ends the test at an error.
func (w *World) Must(err error) {
	w.Helper()
	must(w, err)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
