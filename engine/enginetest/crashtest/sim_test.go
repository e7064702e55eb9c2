//go:build crash

package crashtest

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/providers/awssim"
)

const (
	account = "123456789012" // moto's too
	region  = "eu-west-1"
	simID   = "crash"
	// cloudFile has the state of the simulated cloud.
	cloudFile = "cloud.json"
	// stranger is the name of someone else's objects.
	stranger = "someone-else"
	// simScale makes the services instant. Otherwise the number of polls, and so of crash points, would vary.
	simScale = 0.00001
	// pessimisticScale is the program's scale in slowSim, because an instant service would have no time to refuse a call.
	pessimisticScale = 0.03
)

// strangers are other people's objects, which must never change.
var strangers = []awssim.Action{
	{Op: "CreateRole", Params: map[string]any{"RoleName": stranger, "AssumeRolePolicyDocument": trustsEC2}},
	{Op: "CreateLogGroup", Region: region, Params: map[string]any{"logGroupName": "/someone/else"}},
	{Op: "CreateApi", Region: region, Params: map[string]any{"name": "orders-dev", "protocolType": "HTTP"}},
	{Op: "PutRule", Region: region, Params: map[string]any{"Name": stranger, "ScheduleExpression": "rate(1 day)"}},
}

// simCloud is the simulated cloud. Its state is a file of the world's folder, so that it is saved and restored with it.
type simCloud struct {
	sim    *awssim.Server
	at     string
	before []any // the strangers' objects as they were made
}

func (c *simCloud) url() string   { return c.at }
func (c *simCloud) scope() string { return account + "/" + region + "+sim-" + simID }

func (c *simCloud) whole() []string { return whole }

func (c *simCloud) objects(*testing.T) []object {
	s := c.sim.State()
	var out []object
	add := func(b awssim.Birth, kind string, physical ...string) {
		out = append(out, object{kind, strings.Join(physical, "|"), fmt.Sprint(b.CreatedAt.UnixNano(), " ", b.MadeBy)})
	}
	for _, r := range s.Roles {
		if r.Name == stranger {
			continue
		}
		add(r.Birth, "role", r.Name)
		for _, arn := range r.Attached {
			add(r.Birth, "attachment", r.Name, arn)
		}
	}
	for _, g := range s.LogGroups {
		if g.Name != "/someone/else" {
			add(g.Birth, "log group", g.Name)
		}
	}
	for _, a := range ourAPIs(s) {
		add(a.Birth, "api", a.ID)
		for _, i := range a.Integrations {
			add(i.Birth, "integration", a.ID, i.ID)
		}
		for _, u := range a.Authorizers {
			add(u.Birth, "authorizer", a.ID, u.ID)
		}
		for _, r := range a.Routes {
			add(r.Birth, "route", a.ID, r.ID)
		}
		for _, st := range a.Stages {
			add(st.Birth, "stage", a.ID, st.Name)
		}
	}
	for _, f := range s.Functions {
		add(f.Birth, "function", f.Name)
		for _, p := range f.Policy {
			add(p.Birth, "permission", f.Name, p.Sid)
		}
	}
	for _, r := range s.Rules {
		if r.Name != stranger {
			add(r.Birth, "rule", r.Bus, r.Name)
		}
	}
	for _, t := range s.Tables {
		add(t.Birth, "table", t.Name)
	}
	return out
}

// ourAPIs are those with tags: the stranger's has none.
func ourAPIs(s awssim.State) []*awssim.Api {
	return slices.DeleteFunc(slices.Clone(s.Apis), func(a *awssim.Api) bool { return len(a.Tags) == 0 })
}

func (c *simCloud) made(_ *testing.T, id string) []string {
	var out []string
	for _, a := range ourAPIs(c.sim.State()) {
		if a.Tags[resource.TagResource] == id {
			out = append(out, a.ID)
		}
		for _, i := range a.Integrations {
			if id == "OrdersIntegration" {
				out = append(out, i.ID)
			}
		}
	}
	return out
}

// assigned counts what was sent, executed or not.
func (c *simCloud) assigned(*testing.T) int {
	n := 0
	for _, r := range c.sim.Log() {
		if r.Changing && (r.Operation == "CreateApi" || r.Operation == "CreateIntegration") {
			n++
		}
	}
	return n
}

// touched checks that strangers' objects are unchanged and that no call named one.
func (c *simCloud) touched(*testing.T) string {
	if diff := cmp.Diff(c.before, strangersIn(c.sim.State())); diff != "" {
		return diff
	}
	for _, r := range c.sim.Log() {
		if r.Changing && (r.Target == stranger || r.Target == "/someone/else") {
			return fmt.Sprintf("a changing call went there: %+v", r)
		}
	}
	return ""
}

func strangersIn(s awssim.State) []any {
	var out []any
	for _, r := range s.Roles {
		if r.Name == stranger {
			out = append(out, *r)
		}
	}
	for _, g := range s.LogGroups {
		if g.Name == "/someone/else" {
			out = append(out, *g)
		}
	}
	for _, a := range s.Apis {
		if len(a.Tags) == 0 {
			out = append(out, *a)
		}
	}
	for _, r := range s.Rules {
		if r.Name == stranger {
			out = append(out, *r)
		}
	}
	return out
}

// simWorld is a simulated world that can be saved and restored.
type simWorld struct {
	*world
	sim    *awssim.Server
	before []any // the strangers' objects as they were made

	isPessimistic bool

	// These are for killAnew.
	otherWaysOn   int // how many more ways to go on from a kill the test takes in turn
	lastAftermath string
	repeats       int // of that aftermath
}

func newSimWorld(t *testing.T) *simWorld {
	t.Helper()
	w := &simWorld{world: newWorld(t, "0.02", "1")} // one at a time, so that the order of points is that of the recorded run
	w.openCloud()
	t.Cleanup(func() { w.sim.Close() })
	for _, a := range strangers {
		must(t, w.sim.Do(a))
	}
	w.before = strangersIn(w.sim.State())
	if len(w.before) != len(strangers) {
		t.Fatalf("the cloud holds %d objects of strangers, want %d", len(w.before), len(strangers))
	}
	w.cloud.(*simCloud).before = w.before
	return w
}

func (w *simWorld) openCloud() {
	w.t.Helper()
	config := awssim.Config{Account: account, Region: region, ID: simID, StateFile: w.path(cloudFile), Scale: simScale}
	if w.isPessimistic {
		config.Pessimistic = true
		config.Scale = pessimisticScale
	}
	sim, err := awssim.New(config)
	must(w.t, err)
	url, err := sim.Listen("127.0.0.1:0")
	must(w.t, err)
	w.sim, w.cloud = sim, &simCloud{sim: sim, at: url, before: w.before}
}

// save and restore keep the whole world, cloud included, at the same paths: local keys are absolute.
func (w *simWorld) save(to string) {
	w.t.Helper()
	must(w.t, w.sim.Close())
	w.copy(w.dir, to)
	w.openCloud()
}

func (w *simWorld) restore(from string) {
	w.t.Helper()
	must(w.t, w.sim.Close())
	must(w.t, os.RemoveAll(w.dir))
	w.copy(from, w.dir)
	w.openCloud()
}

// copy keeps file modes, because they are properties.
func (w *simWorld) copy(from, to string) {
	w.t.Helper()
	must(w.t, os.MkdirAll(to, 0o755))
	if out, err := exec.Command("cp", "-a", from+"/.", to).CombinedOutput(); err != nil {
		w.t.Fatalf("cp: %v: %s", err, out)
	}
}

func (w *simWorld) do(op string, params map[string]any) {
	w.t.Helper()
	must(w.t, w.sim.Do(awssim.Action{Op: op, Params: params}))
}

func (w *simWorld) sent(op string) []awssim.Request {
	return slices.DeleteFunc(w.sim.Log(), func(r awssim.Request) bool { return r.Operation != op })
}

const trustsEC2 = `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}]}`
