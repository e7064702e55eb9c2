package deploy_test

import (
	"bytes"
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/support/pace"
	"reclaim/providers"
	"reclaim/providers/awssim"
	"reclaim/store"
)

// world is a real store, real providers, and the simulated cloud. Its clock jumps instead of sleeping.
type world struct {
	t     tester
	sim   *awssim.Server
	store *store.Store
	cloud resource.Cloud
	clock *jumpClock
	stack record.StackID
	dir   string
	drift command.DriftMode // the setting

	mu     sync.Mutex
	events []event.Envelope
}

// tester is a *testing.T or a *rapid.T.
type tester interface {
	Helper()
	Fatal(...any)
	Errorf(string, ...any)
	Cleanup(func())
	Context() context.Context
}

// jumpClock moves only with sleeps and requests, so that no test depends on the machine's speed.
type jumpClock struct {
	mu   sync.Mutex
	base time.Time      // without the sleeps
	skew time.Duration  // the sum of the sleeps
	wake func()         // what happens during the next sleep; nil: nothing
	sim  *awssim.Server // its handlers finish before each jump
}

// Now never returns the same time twice.
func (c *jumpClock) Now() time.Time { return c.tick(time.Microsecond) }

func (c *jumpClock) tick(d time.Duration) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.base = c.base.Add(d)
	return c.base.Add(c.skew)
}

func (c *jumpClock) Sleep(ctx context.Context, d time.Duration) error {
	c.sim.AwaitHandlers()
	c.mu.Lock()
	if d > 0 {
		c.skew += d
	}
	wake := c.wake
	c.wake = nil
	c.mu.Unlock()
	if wake != nil {
		wake()
	}
	return ctx.Err()
}

func TestMain(m *testing.M) {
	flag.Set("rapid.checks", "60")
	flag.Set("rapid.nofailfile", "true")
	for name, value := range map[string]string{"AWS_ENDPOINT_URL": "http://127.0.0.1:0", "AWS_REGION": "eu-west-1", "AWS_PROFILE": "",
		"AWS_ACCESS_KEY_ID": "AKIDEXAMPLE", "AWS_SECRET_ACCESS_KEY": "secret",
		"AWS_CONFIG_FILE": os.DevNull, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull} {
		os.Setenv(name, value)
	}
	testtool.Run(m)
}

func newWorld(t tester, with ...func(*awssim.Config)) *world {
	t.Helper()
	if test, ok := t.(*testing.T); ok { // rapid would count a skip as an invalid case
		testtool.SkipUnlessConcurrent(test)
	}
	dir, err := os.MkdirTemp("", "world-")
	must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	// AWS reports whole seconds, so every test starts at the beginning of one.
	w := &world{t: t, clock: &jumpClock{base: time.Now().Truncate(time.Second)}, dir: dir}
	c := awssim.Config{Account: "123456789012", Region: "eu-west-1", ID: "test", Now: w.clock.Now}
	for _, f := range with {
		f(&c)
	}
	w.sim, err = awssim.New(c)
	must(t, err)
	w.clock.sim = w.sim
	t.Cleanup(func() { w.sim.Close() })
	w.store, err = store.Open(filepath.Join(w.dir, ".reclaim"), store.Options{Create: true})
	must(t, err)
	t.Cleanup(func() { w.store.Close() })
	w.cloud = w.connect(providers.Config{Machine: store.MachineID()})
	scope, err := w.cloud.Verify(t.Context())
	must(t, err)
	w.stack = record.StackID{Name: "orders", Scope: scope}
	return w
}

// connect opens the providers on the world's cloud and clock.
func (w *world) connect(c providers.Config) resource.Cloud {
	w.t.Helper()
	c.Transport = w
	c.Pace = pace.New(pace.DefaultParallel)
	// Providers would wait for the end of an outage on the real clock.
	c.Pace.OutageLimit = 0
	cloud, err := providers.Open(w.t.Context(), c, []string{"AWS::IAM::Role"}) // any AWS type opens the session
	must(w.t, err)
	return clockedCloud{cloud, w.clock}
}

var retryAfter = regexp.MustCompile(`"RetryAfter":[^,}]+`)

// RoundTrip hands a request to the simulated cloud.
// Providers pause between polls on the real clock. So a poll moves the world's clock, and its answer asks for the next one at once.
func (w *world) RoundTrip(r *http.Request) (*http.Response, error) {
	switch _, operation, _ := strings.Cut(r.Header.Get("X-Amz-Target"), "."); {
	case operation == "GetResourceRequestStatus", strings.Contains(r.URL.Path, "/change/"):
		w.clock.tick(5 * time.Second)
	case operation == "DescribeTable":
		w.clock.tick(500 * time.Millisecond)
	default:
		w.clock.tick(time.Millisecond)
	}
	resp, err := w.sim.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	body, err := io.ReadAll(resp.Body)
	body = retryAfter.ReplaceAll(body, fmt.Appendf(nil, `"RetryAfter":%.3f`, float64(time.Now().UnixMilli()+10)/1000))
	resp.Body, resp.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	return resp, err
}

// clockedCloud puts local types on the world's clock.
type clockedCloud struct {
	*providers.Cloud
	clock *jumpClock
}

func (c clockedCloud) Provider(typ string) (resource.Provider, bool) {
	if strings.HasPrefix(typ, "Std::") {
		return (&hookedCloud{Cloud: c.Cloud, now: c.clock.Now}).Provider(typ)
	}
	return c.Cloud.Provider(typ)
}

func must(t tester, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (w *world) env() deploy.Env {
	sealer, err := w.store.SealerOf(w.t.Context(), w.stack)
	must(w.t, err)
	return deploy.Env{Store: w.store, Cloud: w.cloud, Clock: w.clock, Sealer: sealer, Owner: store.Owner(), Alive: store.Alive,
		Sink: event.SinkFunc(func(e event.Envelope) {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.events = append(w.events, e)
		})}
}

// undoDrift makes later plans undo outside changes.
func (w *world) undoDrift() { w.drift = command.DriftUndo }

func (w *world) planEnv() decide.Env {
	e := w.env()
	return decide.Env{Store: e.Store, Cloud: e.Cloud, Sealer: e.Sealer, Now: w.clock.Now, Sleep: w.clock.Sleep, Drift: w.drift}
}

// graph binds template text.
func (w *world) graph(text string) *template.Graph {
	w.t.Helper()
	file := filepath.Join(w.dir, "stack.yaml")
	must(w.t, os.WriteFile(file, []byte(text), 0o644))
	t, err := template.ParseFile(file)
	must(w.t, err)
	g, err := t.Bind(template.Binding{Stack: w.stack.Name, Scope: w.stack.Scope, Base: w.dir, Schemas: providers.Lookup})
	must(w.t, err)
	return g
}

func (w *world) plan(g *template.Graph) *plan.Plan {
	w.t.Helper()
	p, err := planner.Make(w.t.Context(), w.planEnv(), g, w.stack, planner.Options{})
	must(w.t, err)
	return p
}

// approveAll gives every item the grants it needs.
func approveAll(p *plan.Plan) []plan.ApprovedItem {
	var out []plan.ApprovedItem
	for _, it := range p.Items {
		if it.CanRun() {
			out = append(out, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: it.Needs})
		}
	}
	return out
}

// approved is the serial request that runs all of a plan.
func approved(p *plan.Plan, g *template.Graph) deploy.Request {
	return deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Parallel: 1}
}

// request plans text and approves all of it.
func (w *world) request(text string) deploy.Request {
	w.t.Helper()
	g := w.graph(text)
	return approved(w.plan(g), g)
}

// yes gives what --yes gives.
func yes(p *plan.Plan) []plan.ApprovedItem {
	var out []plan.ApprovedItem
	for _, it := range p.Items {
		if slices.Equal(it.Needs, []plan.Approval{plan.ApprovalChange}) {
			out = append(out, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: it.Needs})
		}
	}
	return out
}

// deploy plans text and runs the plan with every approval it asks for.
func (w *world) deploy(text string) deploy.Outcome {
	w.t.Helper()
	return w.run(w.request(text))
}

func (w *world) deployWith(text string, r deploy.Request) deploy.Outcome {
	w.t.Helper()
	r.Graph = w.graph(text)
	r.Plan = w.plan(r.Graph)
	r.Approvals = approveAll(r.Plan)
	return w.run(r)
}

func (w *world) exits(code int, o deploy.Outcome) {
	w.t.Helper()
	if o.Exit != code {
		w.t.Fatal(fmt.Sprintf("exit %d, want %d: %+v", o.Exit, code, o.Items))
	}
}

// run is serial by default, because one resource's sleep moves the clock past another's deadline.
func (w *world) run(r deploy.Request) deploy.Outcome {
	w.t.Helper()
	r.Parallel = cmp.Or(r.Parallel, 1)
	o, err := deploy.Run(w.t.Context(), w.env(), r)
	must(w.t, err)
	return o
}

func (w *world) destroy() deploy.Outcome {
	w.t.Helper()
	return w.run(approved(w.planDestroy(), nil))
}

func (w *world) recover(r deploy.RecoverRequest) deploy.Outcome {
	w.t.Helper()
	r.Stack, r.Parallel = w.stack, cmp.Or(r.Parallel, 1)
	o, err := deploy.Recover(w.t.Context(), w.env(), r)
	must(w.t, err)
	return o
}

// findings returns what the recovery screen would show.
func (w *world) findings() map[string]recovery.Finding {
	w.t.Helper()
	e := w.env()
	g := recovery.Gatherer{Store: e.Store, Cloud: e.Cloud, Sealer: e.Sealer, Now: w.clock.Now}
	list, err := g.Survey(w.t.Context(), w.stack, true)
	must(w.t, err)
	out := map[string]recovery.Finding{}
	for _, f := range list {
		out[f.ID] = f
	}
	return out
}

func decision(f recovery.Finding, c action.Kind, physical string) record.Decision {
	return record.Decision{Stack: f.Stack, ID: f.ID, Gen: f.Gen, Rev: f.Rev, InputHash: f.InputHash,
		Verdict: f.Verdict, Choice: c, Physical: physical, Entered: f.Entered, Who: "ops"}
}

func (w *world) records() map[string]record.Record {
	w.t.Helper()
	out := map[string]record.Record{}
	for _, r := range w.state().Records() {
		out[r.ID] = r
	}
	return out
}

// executed counts the requests of an operation that the cloud carried out.
func (w *world) executed(op string) int {
	n := 0
	for _, r := range w.sim.Log() {
		if r.Operation == op && r.Executed {
			n++
		}
	}
	return n
}

// changing lists the changing operations that the cloud was sent since the log had n entries.
func (w *world) changing(since int) []string {
	var out []string
	for _, r := range w.sim.Log()[since:] {
		if r.Changing {
			out = append(out, r.Operation+" "+r.Target)
		}
	}
	return out
}

func (w *world) wantNoop(text string) {
	w.t.Helper()
	for _, it := range w.plan(w.graph(text)).Items {
		if it.Action != action.Noop {
			w.t.Errorf("the next plan wants to %s %s: %s %+v", it.Action, it.ID, it.Detail, it.Fields)
		}
	}
}

func result(o deploy.Outcome, id string) event.Result {
	for _, it := range o.Items {
		if it.ID == id {
			return it.Result
		}
	}
	return ""
}

func reason(o deploy.Outcome, id string) string {
	for _, it := range o.Items {
		if it.ID == id {
			return it.Reason
		}
	}
	return ""
}

// stack indents resources under Resources.
func stack(resources ...string) string { return "Resources:\n" + strings.Join(resources, "") }

const role = `  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]
      Policies:
        - PolicyName: table
          PolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "dynamodb:GetItem", Resource: "*"}]}
`

const api = `  Api:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: orders, ProtocolType: HTTP, Tags: {team: orders}}
`

const logs = `  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: /orders/app, RetentionInDays: 14}
`

const file = `  File:
    Type: Std::FS::File
    Properties:
      Path: ./out/where.env
      Content: !Sub "url=${Api.ApiEndpoint} role=${Role.Arn}"
`

// endOfTime lets tests see times as they are stored.
var endOfTime = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)
