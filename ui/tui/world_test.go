package tui

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app"
	"reclaim/engine/app/prepare"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/providers"
	"reclaim/providers/awssim"
	"reclaim/store"
	"reclaim/ui/program"
)

// world is the real application, store and providers with the simulated cloud. It runs on synctest's clock, so waits cost nothing.
type world struct {
	*testing.T
	dir     string
	cloud   *awssim.Server
	store   *store.Store // nil until it is used
	opening sync.Mutex
	alive   sync.Map                      // user → resource.Tri; the default is Yes
	expires time.Time                     // of the credentials; zero for never
	team    func(a *app.App, user string) // connects a user to a team store; nil for a local store
	job     string                        // the link of the user ci
}

// shownTypes keeps the pictures the same when the program learns a type.
var shownTypes = []string{"AWS::ApiGatewayV2::Api", "AWS::DynamoDB::Table", "AWS::IAM::Role", "AWS::Logs::LogGroup", "Std::FS::File"}

// root is the repository. Tests change the working folder.
var root, _ = filepath.Abs("../..")

// inWorld runs a story in a new world. -short skips the story, unless `make screens` needs its pictures.
func inWorld(t *testing.T, story func(*world)) {
	if os.Getenv("RECLAIM_GOLDEN") == "" {
		testtool.Long(t)
	}
	inShortWorld(t, story)
}

// inShortWorld also runs under -short. The quicker tests of the recovery screen use it.
func inShortWorld(t *testing.T, story func(*world)) {
	testtool.SkipUnlessConcurrent(t)
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	dir = filepath.Join(dir, "shop") // An app is named after its folder.
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	for name, v := range map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:9", "AWS_ACCESS_KEY_ID": "simulated", "AWS_PROFILE": "",
		"AWS_SECRET_ACCESS_KEY": "simulated", "AWS_REGION": "eu-west-1", "AWS_EC2_METADATA_DISABLED": "true", "HOME": dir} {
		t.Setenv(name, v)
	}
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2026, 3, 2, 18, 58, 0, 0, time.UTC)))
		w := &world{T: t, dir: dir}
		w.cloud, err = awssim.New(awssim.Config{ID: "sim-test"})
		w.must(err)
		t.Cleanup(func() {
			w.cloud.Close()
			w.closeStore()
			time.Sleep(2 * time.Hour) // every timer runs out
		})
		story(w)
	})
}

type utc struct{ deploy.Clock }

func (c utc) Now() time.Time { return c.Clock.Now().UTC() }

type expiring struct {
	*providers.Cloud
	at time.Time
}

func (e expiring) Expires(context.Context) (time.Time, bool) { return e.at, !e.at.IsZero() }

// as returns the application of one user.
func (w *world) as(user string) *app.App {
	env := program.Env(w.cloud)
	env.Getenv = func(name string) string { return map[string]string{"AWS_REGION": "eu-west-1"}[name] }
	env.Clock = utc{env.Clock}
	env.Discover = func(string) (string, bool) { return filepath.Join(w.dir, ".reclaim"), true }
	env.OpenStore = w.openStore
	env.Types.Names = func() []string { return shownTypes }
	env.Types.Native = env.Types.Names
	openCloud := env.OpenCloud
	env.OpenCloud = func(ctx context.Context, c workspace.CloudConfig, types []string) (workspace.Cloud, error) {
		cloud, err := openCloud(ctx, c, types)
		return expiring{cloud.(*providers.Cloud), w.expires}, err
	}
	env.MachineID = func() string { return "51ab70c2d9e84f16" }
	env.Owner = func() record.Owner {
		if user == "ci" {
			return record.Owner{User: user, Host: "runner-7", PID: 4821, Job: w.job}
		}
		return record.Owner{User: user, Host: "laptop", PID: 4821}
	}
	env.Alive = func(o record.Owner) resource.Tri {
		alive, _ := w.alive.LoadOrStore(o.User, resource.Yes)
		return alive.(resource.Tri)
	}
	a := app.New(&workspace.Workspace{Options: workspace.Options{StaysOpen: true}, Env: env})
	if w.team != nil {
		w.team(a, user)
	}
	return a
}

// useTeamStore gives the user dev one machine, and all others a second one. Each machine has one handle; see openStore.
func (w *world) useTeamStore() {
	dir := w.TempDir()
	w.must(rig.InitTeamStore(dir))
	var handles [2]workspace.Store
	w.team = func(a *app.App, user string) {
		machine := 1
		if user == "dev" {
			machine = 0
		}
		rig.JoinTeam(a, dir, machine)
		if handles[machine] == nil {
			handle, err := a.OpenStore("", workspace.StoreOptions{})
			w.must(err)
			handles[machine] = handle
			w.Cleanup(func() { w.must(handle.Close()) })
		}
		handle := handles[machine]
		a.OpenStore = func(string, workspace.StoreOptions) (workspace.Store, error) { return handle, nil }
	}
}

// openStore gives all users one handle: waiting for another's file lock would stop synctest's clock. ui/cli/e2e has real processes.
func (w *world) openStore(dir string, o workspace.StoreOptions) (_ workspace.Store, err error) {
	w.opening.Lock()
	defer w.opening.Unlock()
	if w.store == nil {
		w.store, err = store.Open(dir, store.Options{Create: o.Create})
	}
	return w.store, err
}

func (w *world) closeStore() {
	if w.store != nil {
		w.must(w.store.Close())
		w.store = nil
	}
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// write writes a template.
func (w *world) write(file string, resources ...string) {
	w.must(os.MkdirAll(filepath.Dir(file), 0o700))
	w.must(os.WriteFile(file, []byte("Resources:\n  "+strings.Join(resources, "\n  ")+"\n"), 0o600))
}

func (w *world) plan(a *app.App, file string) *prepare.Change {
	w.Helper()
	time.Sleep(time.Second)
	c, err := rig.Plan(w.Context(), a, rig.Request{Target: file, Stack: strings.TrimSuffix(filepath.Base(file), ".yaml")})
	w.must(err)
	return c
}

// begin starts a colleague's deploy, with everything approved. The function that it returns waits for the end.
func (w *world) begin(ctx context.Context, user, file string) (wait func()) {
	w.Helper()
	a := w.as(user)
	return w.apply(ctx, a, w.plan(a, file))
}

func (w *world) apply(ctx context.Context, a *app.App, c *prepare.Change) (wait func()) {
	r := rig.Consent{Run: command.Run{Strict: true}}
	for _, it := range c.Plan.Items {
		r.Approvals = append(r.Approvals, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: it.Needs})
	}
	var running sync.WaitGroup
	running.Go(func() {
		if _, err := rig.Apply(ctx, a, c, r, prepare.Control{}); err != nil && ctx.Err() == nil {
			w.Errorf("%s %s: %v", c.Plan.Verb, c.Plan.Stack, err)
		}
	})
	w.Cleanup(running.Wait)
	return running.Wait
}

// deploy lets a colleague deploy a template. It takes ten minutes, so that no picture depends on how fast it was.
func (w *world) deploy(file string, resources ...string) {
	w.Helper()
	w.write(file, resources...)
	over := time.After(10 * time.Minute)
	w.begin(w.Context(), "ops", file)()
	<-over
}

// kill deploys until these operations are executed but not answered, and leaves the store as SIGKILL would at that moment.
func (w *world) kill(file string, operations ...string) {
	w.killRun(func(ctx context.Context) func() { return w.begin(ctx, "ci", file) }, operations...)
}

func (w *world) killRun(begin func(context.Context) (wait func()), operations ...string) {
	w.slow(time.Hour, operations...)
	ctx, cancel := context.WithCancel(w.Context())
	wait := begin(ctx)
	time.Sleep(2 * time.Second)
	synctest.Wait()
	w.must(os.CopyFS("killed", os.DirFS(".reclaim")))
	cancel()
	wait()
	w.closeStore()
	w.must(cmp.Or(os.RemoveAll(".reclaim"), os.Rename("killed", ".reclaim"), os.Chmod(".reclaim/hash.key", 0o600)))
	w.alive.Store("ci", resource.No)
}

// slow delays the next answer of each operation.
func (w *world) slow(delay time.Duration, operations ...string) {
	for _, op := range operations {
		w.cloud.AddFault(awssim.Fault{Operation: op, Kind: awssim.AnsweredLate, Delay: delay})
	}
}

func (w *world) fault(kind awssim.FaultKind, operation string, times int) {
	w.cloud.AddFault(awssim.Fault{Operation: operation, Kind: kind, Times: times})
}

// byHand changes the cloud behind Reclaim's back.
func (w *world) byHand(operation string, params map[string]any, tags map[string]string) {
	w.Helper()
	w.must(w.cloud.Do(awssim.Action{Op: operation, Params: params, Tags: tags}))
}

func TestMain(m *testing.M) { testtool.RunOnAllCores(m) }
