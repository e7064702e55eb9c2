//go:build long

package operator

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
)

// A world is a simulated cloud, a store, and the folders of the apps that share them.
type world struct {
	dir     string
	cloud   *awssim.Server
	team    bool
	machine int // whose copy of a team store the commands use
	log     strings.Builder
	latest  reply // of the last command in the log, unless the source or the cloud was changed since

	follower  *logFollower      // nil until the app is deployed, and outside stories
	queueKeys map[string]string // by queue: the key that it had when it first had its Deny policy

	settings  tree     // the reclaim.yaml of shop
	redeploys []string // the rolled-back releases, whose holds that file ends
}

// A folder has the source of one app.
type folder string

const (
	shop     folder = "shop" // the operator's app
	blog     folder = "blog" // the second app
	previews folder = "previews"
	probe    folder = "probe" // has only a function whose logs are followed
)

const (
	region = "eu-west-1"
	scope  = "123456789012/" + region
)

// rest is longer than every delay of the cloud.
const rest = time.Hour

func newWorld(team bool) *world {
	w := &world{dir: must(os.MkdirTemp("", "operator-")), cloud: must(awssim.New(awssim.Config{ID: "sim-operator"})), team: team}
	w.queueKeys = map[string]string{}
	if team {
		check(rig.InitTeamStore(w.dir))
	}
	return w
}

func (w *world) close() {
	if w.follower != nil {
		check(w.follower.app.Close())
	}
	check(errors.Join(w.cloud.Close(), os.RemoveAll(w.dir)))
}

// path is absolute, because stories run side by side and so cannot have a current folder. The log shows it as relative.
func (w *world) path(in folder, name string) string { return filepath.Join(w.dir, string(in), name) }

func (w *world) write(in folder, files map[string]tree) {
	w.latest = reply{}
	if settings := files["reclaim.yaml"]; settings != nil && in == shop {
		w.settings = settings
		if len(w.redeploys) > 0 {
			settings["allow"].(tree)["redeploy"] = w.redeploys
		}
	}
	for name, content := range files {
		path := w.path(in, name)
		check(os.MkdirAll(filepath.Dir(path), 0o700))
		check(os.WriteFile(path, []byte(encode(content)), 0o600))
	}
}

func (w *world) note(format string, args ...any) {
	short := strings.NewReplacer(w.path(shop, "")+"/", "", w.dir+"/", "../", scope, "$SCOPE")
	fmt.Fprintln(&w.log, short.Replace(fmt.Sprintf(format, args...)))
}

// ask runs a command that only reads the store, and is not worth a line in the log.
func (w *world) ask(args ...string) reply { return w.execute(shop, args, mishap{}) }

// reclaim runs a command, and notes it.
func (w *world) reclaim(in folder, args []string, m mishap) reply {
	w.note("  $ reclaim %s", strings.Join(args, " "))
	r := w.execute(in, args, m)
	for _, problem := range r.problems() {
		w.note("      ! %s", problem.Message)
	}
	for _, text := range r.advice().Next {
		w.note("      > %s %s", text, r.advice().Loses[text])
	}
	w.latest = r
	return r
}

// execute runs a command with --json.
func (w *world) execute(in folder, args line, m mishap) reply {
	out := w.print(in, args.with("--json"), m)
	r := reply{command: args, killed: out == "" && m.kind == killed}
	if !r.killed {
		check(json.Unmarshal([]byte(out), &r))
	}
	if bytes.HasPrefix(r.Result, []byte("{")) {
		r.stacks = resultOf[struct{ Stacks []reply }](r).Stacks
	}
	return r
}

// print runs a command as a process of its own would, and returns what it prints on stdout. That is nothing if it is killed.
func (w *world) print(in folder, args []string, m mishap) string {
	p := &process{cloud: w.cloud, mishap: m}
	life, ctx := rig.NewLife(func() bool { return p.due(killed) })
	p.life = life
	defer life.End()

	a := rig.NewApp(w.dir, p)
	if w.team {
		rig.JoinTeam(a, w.dir, w.machine)
	}
	life.Bind(&a.Env)
	variables := map[string]string{"RECLAIM_STORE": a.StorePath, "RECLAIM_PARAM_Password": password, "AWS_REGION": region}
	a.Getenv = func(name string) string { return variables[name] }
	a.Getwd = func() (string, error) { return w.path(in, ""), nil }

	var out strings.Builder
	program := cli.App{Env: a.Env, Stdin: strings.NewReader(""), Stdout: &out, Stderr: io.Discard, Signals: noSignals}
	program.Run(ctx, args)
	if ctx.Err() != nil {
		return ""
	}
	if strings.Contains(out.String(), password) {
		fail("a command printed a secret", "reclaim %s", strings.Join(args, " "))
	}
	return out.String()
}

func noSignals() (<-chan os.Signal, func()) { return nil, func() {} }

// A process stands between one command and the cloud, to let a mishap happen.
type process struct {
	life      *rig.Life
	cloud     *awssim.Server
	mishap    mishap
	occasions atomic.Int64
}

// due counts one occasion for a kind of mishap, and reports whether it strikes now.
func (p *process) due(kind mishapKind) bool {
	return p.mishap.kind == kind && p.occasions.Add(1) == int64(p.mishap.after)+1
}

// RoundTrip hands a request to the cloud.
func (p *process) RoundTrip(r *http.Request) (*http.Response, error) {
	if p.mishap == (mishap{}) || !rig.Changes(r) {
		return p.cloud.RoundTrip(r)
	}
	if p.due(refused) {
		p.cloud.AddFault(awssim.Fault{Operation: "*", Kind: awssim.Denied})
		defer p.cloud.ClearFaults()
	}
	if p.mishap.kind == undeletable {
		p.cloud.AddFault(awssim.Fault{Operation: "DeleteTable", Kind: awssim.Denied})
		p.cloud.AddFault(awssim.Fault{Operation: "DeleteTopic", Kind: awssim.Denied})
		defer p.cloud.ClearFaults()
	}
	if p.mishap.kind == noUploads {
		p.cloud.AddFault(awssim.Fault{Operation: "PutObject", Kind: awssim.Denied})
		defer p.cloud.ClearFaults()
	}
	return p.life.Change(r, p.cloud.RoundTrip)
}

// A failure ends a story. It travels as a panic, since a story is also run to shrink it, when no test may fail.
type failure struct {
	check  string // what was wrong, without names; shrinking keeps it
	detail string
}

func fail(check, format string, args ...any) { panic(failure{check, fmt.Sprintf(format, args...)}) }

func check(err error) {
	if err != nil {
		fail("the test cannot go on", "%v", err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
