package deploy

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
)

// A situation is one moment of the task of the resource Orders. Tests use it for the checks that a whole run reaches
// only in a race, such as a change between the plan and the run. Commits change only the run's own records.
type situation struct {
	*task
	ctx      context.Context
	schemas  map[string]*resource.Schema
	items    []plan.Item // the plan; the first item is the task's
	stored   []record.Record
	request  Request
	decided  plan.Item // what the task has decided after its own read
	template string
	reads    []reading // the results of the next reads; the last one repeats
	alarms   []resource.Alarm
	clock    *steppingClock
	started  []func(*situation)

	service   func(fakes.Provider) resource.Provider // gives the providers more abilities
	sent      []string                               // the changing calls that such a service has received
	warnings  []string
	history   []record.Run
	interrupt chan struct{}
}

type reading struct {
	object *resource.Observation
	fails  resource.Kind
}

// A premise is a part of a situation.
type premise func(*situation)

// Every type is like fakes.Named, unless a premise changes it.
const (
	ordersType = "Test::Shop::Orders"
	otherType  = "Test::Shop::Other"
	currentRun = "run-2"
)

// safetyRule returns a function that checks the answer to one question in situations with some common premises.
func safetyRule[T comparable](t *testing.T, ask func(*situation) T, common ...premise) func(string, T, ...premise) {
	return func(name string, want T, premises ...premise) {
		t.Helper()
		if got := ask(newSituation(t, slices.Concat(common, premises))); got != want {
			t.Errorf("when %s: got %#v, want %#v", name, got, want)
		}
	}
}

func newSituation(t *testing.T, premises []premise) *situation {
	s := &situation{ctx: t.Context(), schemas: map[string]*resource.Schema{}, clock: &steppingClock{fakes.Now}}
	for _, typ := range []string{ordersType, otherType} {
		s.schemas[typ] = fakes.Class(typ, resource.Named, resource.TagList, "Name")
		s.schemas[typ].Deadlines = resource.Deadlines{Call: time.Minute, Settle: time.Minute, Delete: time.Minute}
	}
	s.items = []plan.Item{itemOf("Orders", action.Update)}
	s.request.Plan = &plan.Plan{Verb: plan.VerbDeploy, Stack: fakes.Stack}
	for _, apply := range premises {
		apply(s)
	}
	s.request.Plan.Items = s.items
	s.request.Graph = s.bind()
	env := Env{Store: situationStore{}, Cloud: situationCloud{s: s}, Clock: s.clock, Sealer: fakes.Sealer(),
		Sink: event.SinkFunc(s.keepWarning), Drain: s.interrupt}
	records := state.New(s.stored, nil)
	records.Stores = []string{fakes.Store, fakes.Ancestor}
	run := newActiveRun(env, record.Lock{Stack: fakes.Stack, RunID: currentRun, Since: fakes.Now}, records, 1)
	run.decisions = decide.NewShared(env.forPlan(), run.records, run.atStart, s.request.Graph)
	run.plan = s.request.Plan
	run.names = run.plan.Names()
	d := newDeployment(run, s.request)
	s.task = invariant.Must(d.newTask(&d.part.Items[0]))
	for _, apply := range s.started {
		apply(s)
	}
	return s
}

func (s *situation) keepWarning(e event.Envelope) {
	if warning, ok := e.Event.(event.Warning); ok {
		s.warnings = append(s.warnings, warning.Text)
	}
}

// bind returns the template of the situation. By default, it declares each item without properties.
func (s *situation) bind() *template.Graph {
	resources := lists.Map(s.items, func(it plan.Item) string { return it.ID + ": {Type: " + it.Type + "}" })
	text := cmp.Or(s.template, "Resources: {"+strings.Join(lists.Unique(resources), ", ")+"}")
	schemas := func(typ string) (*resource.Schema, bool) { return s.schemas[typ], s.schemas[typ] != nil }
	parsed := invariant.Must(template.Parse("orders.yaml", []byte(text)))
	return invariant.Must(parsed.Bind(template.Binding{Stack: fakes.Stack.Name, Scope: fakes.Stack.Scope,
		Schemas: schemas}))
}

type steppingClock struct{ now time.Time }

func (c *steppingClock) Now() time.Time { return c.now }

func (c *steppingClock) Sleep(ctx context.Context, d time.Duration) error {
	c.now = c.now.Add(d)
	return ctx.Err()
}

type situationCloud struct {
	fakes.Cloud
	s *situation
}

func (c situationCloud) Provider(typ string) (resource.Provider, bool) {
	schema, ok := c.s.schemas[typ]
	if !ok {
		return nil, false
	}
	provider := fakes.Provider{Type: schema, OnRead: c.s.nextRead}
	if c.s.service != nil {
		return c.s.service(provider), true
	}
	return provider, true
}

func (c situationCloud) Alarms(context.Context, []string) ([]resource.Alarm, error) {
	_, err := c.s.nextRead(nil)
	return c.s.alarms, err
}

func (s *situation) nextRead(resource.Key) (*resource.Observation, error) {
	if len(s.reads) == 0 {
		return fakes.Observation(), nil
	}
	next := nextOf(&s.reads)
	if next.fails != "" {
		return nil, &resource.Error{Kind: next.fails}
	}
	return next.object, nil
}

// nextOf takes the first of some answers. The last one repeats.
func nextOf[T any](answers *[]T) T {
	next := (*answers)[0]
	if len(*answers) > 1 {
		*answers = (*answers)[1:]
	}
	return next
}

// refusedAs returns the error of a call that the service has not executed, or nil if kind is empty.
func refusedAs(kind resource.Kind) error {
	if kind == "" {
		return nil
	}
	return &resource.Error{Kind: kind, Executed: resource.No}
}

// situationStore accepts every write.
type situationStore struct {
	record.Store
}

func (situationStore) ID() string { return fakes.Store }

func (situationStore) Write(context.Context, record.Fence, func(record.Tx) error) error { return nil }

// story returns the calls that were sent, followed by the task's result.
func (s *situation) story(end ending) string {
	result := string(end.result)
	switch end {
	case proceed:
		result = "goes on"
	case replan:
		result = "decides again"
	}
	return strings.Join(append(s.sent, result), ", ")
}

func ifInterrupted(s *situation) {
	s.interrupt = make(chan struct{})
	close(s.interrupt)
}

func ifReads(results ...reading) premise { return func(s *situation) { s.reads = results } }

// showing returns a read of our object after some changes.
func showing(changes ...func(*resource.Observation)) reading {
	object := fakes.Observation()
	for _, apply := range changes {
		apply(object)
	}
	return reading{object: object}
}

type itemOption = func(*plan.Item)

func typeOfID(id string) string {
	if id == "Orders" {
		return ordersType
	}
	return otherType
}

// itemOf returns an item that needs no approval.
func itemOf(id string, kind action.Kind, options ...itemOption) plan.Item {
	it := plan.Item{ID: id, Type: typeOfID(id), Gen: 2, Action: kind,
		Removal: kind == action.Delete || kind == action.Retain}
	if kind == action.Delete {
		it.Calls = []string{"Delete"}
	}
	for _, apply := range options {
		apply(&it)
	}
	return it
}

func ifPlanned(kind action.Kind, options ...itemOption) premise {
	return func(s *situation) { s.items[0] = itemOf("Orders", kind, options...) }
}

func ifDecided(kind action.Kind, options ...itemOption) premise {
	return func(s *situation) { s.decided = itemOf("Orders", kind, options...) }
}

func ifAlsoPlanned(id string, kind action.Kind, options ...itemOption) premise {
	return func(s *situation) { s.items = append(s.items, itemOf(id, kind, options...)) }
}

func needing(approvals ...plan.Approval) itemOption {
	return func(it *plan.Item) { it.Needs = approvals }
}

func runningAfter(id string) itemOption { return func(it *plan.Item) { it.DependsOn = []string{id} } }

func havingField(f diff.Field) itemOption {
	return func(it *plan.Item) { it.Fields = append(it.Fields, f) }
}

func sendingNothing(it *plan.Item) { it.Calls = nil }

func possiblyReplacing(it *plan.Item) { it.MaybeReplace = []value.Path{"Size"} }

func ifGranted(approvals ...plan.Approval) premise {
	return func(s *situation) { s.request.Approvals = []plan.ApprovedItem{{ID: "Orders", Approvals: approvals}} }
}

type recordOption = func(*record.Record)

// ifRecorded adds generation 2 of a resource, which was deployed an hour ago.
func ifRecorded(id string, options ...recordOption) premise {
	return func(s *situation) {
		object := fakes.Observation()
		r := record.Record{Stack: fakes.Stack, ID: id, Type: typeOfID(id), Gen: 2, Status: record.Created, Key: object.Key,
			Physical: strings.ToLower(id), Identity: object.Identity, Nonce: fakes.Nonce, Params: object.Params,
			Intent: &record.Intent{}, TouchedAt: fakes.Now.Add(-time.Hour)}
		for _, apply := range options {
			apply(&r)
		}
		s.stored = append(s.stored, r)
	}
}

func inStatus(status record.Status) recordOption { return func(r *record.Record) { r.Status = status } }

func asReplaced(r *record.Record) {
	r.Gen = 1
	r.Status = record.Retired
}

func justTouched(r *record.Record) { r.TouchedAt = fakes.Now }

func ifType(typ string, change func(*resource.Schema)) premise {
	return func(s *situation) { change(s.schemas[typ]) }
}

// ifSoFar sets what the run or its task has done so far.
func ifSoFar(apply func(*situation)) premise {
	return func(s *situation) { s.started = append(s.started, apply) }
}

func ifEnded(id string, result event.Result) premise {
	return ifSoFar(func(s *situation) { s.deployment.results[id] = result })
}

func ifDraining(why string) premise { return ifSoFar(func(s *situation) { s.halt.drain(why) }) }

func ifVerb(verb plan.Verb) premise { return func(s *situation) { s.request.Plan.Verb = verb } }

func ifCancelled(s *situation) {
	ctx, cancel := context.WithCancel(s.ctx)
	cancel()
	s.ctx = ctx
}

var (
	ifActed      = ifSoFar(func(s *situation) { s.acted = true })
	ifWritten    = ifSoFar(func(s *situation) { s.journal.wrote.Store(true) })
	ifLive       = ifSoFar(func(s *situation) { s.live = true })
	ifRecovering = ifSoFar(func(s *situation) { s.mode = recovering })
	ifLockLost   = ifSoFar(func(s *situation) { s.halt.onWrite(record.ErrStale) })
)

// goesOn is the result of a check that lets the task continue.
const goesOn event.Result = ""
