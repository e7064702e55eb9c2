package decide_test

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// The runs of a scenario.
const (
	firstRun = "run-1" // has created every resource, unless a setup says otherwise
	lastRun  = "run-2" // is the run that a rollback undoes
	thisRun  = "run-3"
)

// password is the value of the template's NoEcho parameter Password.
const password = "hunter2"

var hourAgo = fakes.Now.Add(-time.Hour)

// A fixture is one generation of a resource: what the template declares, the store has recorded, and the cloud has.
type fixture struct {
	schema   *resource.Schema
	template value.Map // the resource's properties
	policies value.Map // the resource's other attributes, such as DeletionPolicy
	record   record.Record
	object   resource.Observation

	isDeclared, isRecorded, exists bool
	isUnread                       bool              // the plan has --no-refresh
	tombstone                      *record.Tombstone // or nil
	readErr                        error
	goal                           decide.Goal
}

// A world is the state that a scenario's setups build.
type world struct {
	*fixture // the fixture that setups change; see with
	t        *testing.T
	fixtures []*fixture
	outputs  value.Map // the template's Outputs
	runs     []record.Run
	env      decide.Env
	run      *decide.RunState // nil in a plan
	undo     *decide.Rollback
	undone   []string // the runs after the deploy whose template is used
	// extensions adds optional interfaces to the providers of some types.
	extensions map[*resource.Schema]func(provider) resource.Provider
	// afterStart has the setups that apply once the plan or run has loaded the store.
	afterStart []setup

	hasNoTemplate, usesStoredSource, hasBadRecords bool
	storeErr, runsErr                              error

	graph            *template.Graph
	records, atStart *state.Stack
	shared           *decide.Shared
	known            *plan.Known
	planned          map[string]*plan.Item

	mu    sync.Mutex // guards reads
	reads []string
}

var otherSchema = newSchema("Test::Other::Resource")

// newSchema returns a taggable type whose key is its Name. Shape cannot be updated.
func newSchema(typ string) *resource.Schema {
	s := fakes.Class(typ, resource.Named, resource.TagMap, "Name")
	s.TagParam = "Tags"
	s.Param("Shape").Enum = nil
	s.Params = append(s.Params,
		resource.Field{Name: "RoleName", Type: resource.TString, Mode: resource.Immutable},
		resource.Field{Name: "Code", Type: resource.TString, Mode: resource.Mutable, WriteOnly: true},
		resource.Field{Name: "Members", Type: resource.TList, Mode: resource.Mutable, Shared: true},
		resource.Field{Name: "Steps", Type: resource.TList, Mode: resource.Mutable},
		resource.Field{Name: "Config", Type: resource.TJSON, Mode: resource.Mutable},
		resource.Field{Name: "Tags", Type: resource.TMap, Mode: resource.Mutable, Shared: true})
	return s
}

// newFixture returns generation 2 of a resource that was deployed an hour ago, and has not changed since.
func newFixture(id, name string, schema *resource.Schema) *fixture {
	nonce := "nonce-" + name
	identity := resource.Identity{UniqueID: "id-" + name}
	params := fakes.Params().With("Name", value.Of(name))
	output := values("Id: id-" + name + ", Arn: 'arn:" + name + "', Hash: h1")
	return &fixture{
		schema: schema, template: params, isDeclared: true, isRecorded: true, exists: true,
		record: record.Record{
			Stack: fakes.Stack, ID: id, Gen: 2, Rev: 1, Status: record.Created, Origin: record.ByCreate,
			Identity: identity, Nonce: nonce, Params: params, Output: output,
			Intent: intentOf(firstRun, nonce), CreatedBy: firstRun, AckedAt: hourAgo, TouchedAt: hourAgo,
		},
		object: resource.Observation{
			Params: params, Output: output, Identity: identity, Ready: true, ServedAt: fakes.Now,
			Owner: resource.Tags{
				resource.TagStore: fakes.Store, resource.TagStack: fakes.Stack.String(),
				resource.TagResource: id, resource.TagNonce: nonce,
			},
		},
	}
}

// setKeys derives the keys of the record and the object from their params and outputs.
func (f *fixture) setKeys() {
	keyOf := func(params, output value.Map) resource.Key {
		key, _ := f.schema.KeyOf(merged(params, output), fakes.Cloud{}.Machine())
		return key
	}
	f.object.Key = keyOf(f.object.Params, f.object.Output)
	f.record.Type = f.schema.Type
	key := f.record.Key
	if key == nil {
		key = keyOf(state.SentParams(&f.record), f.record.Output)
	}
	if len(key) > 0 {
		f.record.SetKey(f.schema, key)
	}
}

func newWorld(t *testing.T, setups []setup) *world {
	t.Helper()
	w := &world{t: t, known: plan.NewKnown(), planned: map[string]*plan.Item{}}
	w.extensions = map[*resource.Schema]func(provider) resource.Provider{}
	w.fixture = newFixture("Orders", "orders", newSchema("Test::Shop::Orders"))
	w.fixtures = []*fixture{w.fixture}
	now := fakes.Now
	w.env = decide.Env{Store: store{w: w}, Cloud: cloud{w: w}, Sealer: fakes.Sealer()}
	w.env.Now = func() time.Time { return now }
	w.env.Sleep = func(_ context.Context, d time.Duration) error {
		now = now.Add(d)
		return nil
	}
	all(setups...)(w)
	for _, f := range w.fixtures {
		f.setKeys()
	}
	if !w.hasNoTemplate {
		w.bindTemplate()
	}
	w.start()
	all(w.afterStart...)(w)
	return w
}

func (w *world) bindTemplate() {
	w.t.Helper()
	resources := values("Other: {Type: " + otherSchema.Type + "}") // A template cannot be empty.
	for _, f := range w.fixtures {
		if f.isDeclared {
			resources[f.record.ID] = value.OfMap(merged(f.policies,
				value.Map{"Type": value.Of(f.schema.Type), "Properties": value.OfMap(f.template)}))
		}
	}
	parameters := values("Parameters: {Password: {Type: String, NoEcho: true, Default: " + password + "}}")
	sections := parameters.With("Resources", value.OfMap(resources))
	if w.outputs != nil {
		sections = sections.With("Outputs", value.OfMap(w.outputs))
	}
	text, err := json.Marshal(value.OfMap(sections).Plain())
	must(w.t, err)
	const path = "/srv/orders.json"
	parsed, err := template.Parse(path, text)
	must(w.t, err)
	binding := template.Binding{Stack: fakes.Stack.Name, Scope: fakes.Stack.Scope, Schemas: w.schemaOf}
	w.graph, err = parsed.Bind(binding)
	must(w.t, err)
	if w.usesStoredSource {
		binding.Source = w.graph.Source(w.env.Sealer)
		parsed, err = binding.Source.Parse(path)
		must(w.t, err)
		w.graph, err = parsed.Bind(binding)
		must(w.t, err)
	}
}

func (w *world) schemaOf(typ string) (*resource.Schema, bool) {
	i := slices.IndexFunc(w.fixtures, func(f *fixture) bool { return f.schema.Type == typ })
	if i < 0 {
		return otherSchema, typ == otherSchema.Type
	}
	return w.fixtures[i].schema, true
}

// start loads the store, as a plan or a run does.
func (w *world) start() {
	var err error
	w.records, err = state.Read(w.t.Context(), w.env.Store, fakes.Stack, fakes.Now)
	must(w.t, err)
	w.atStart = w.records
	if w.run != nil {
		w.atStart = w.records.Snapshot()
	}
	w.shared = decide.NewShared(w.env, w.records, w.atStart, w.graph)
	if w.run == nil {
		history, err := state.ReadHistory(w.t.Context(), w.env.Store, w.records, w.undone)
		must(w.t, err)
		w.shared.UseHistory(history)
	}
}

// input decides about a resource's dependencies, and returns the input for the resource's own decision.
func (w *world) input(f *fixture) decide.Input {
	w.t.Helper()
	id := f.record.ID
	request := decide.Request{ID: id, Run: w.run}
	request.Provider, _ = w.env.Cloud.Provider(f.schema.Type)
	if !f.isDeclared {
		request.Gen = f.record.Gen
		request.Rollback = w.undo
		return w.shared.NewInput(request)
	}
	request.Goal = &f.goal
	if w.graph == nil {
		f.goal.Desired = f.template
		return w.shared.NewInput(request)
	}
	declared := w.graph.Resource(id)
	for _, dependency := range declared.DependsOn {
		w.planDependency(w.find(dependency))
	}
	name := decide.PinnedName(w.records.Peek(id), f.schema)
	resolved, err := decide.Resolve(w.t.Context(), request.Provider, declared, w.known.Attribute, "shop", name, nil)
	must(w.t, err)
	f.goal.Resolved = w.shared.KeepDeployed(declared, resolved, w.known.Attribute)
	f.goal.NewName = "generated"
	if w.run == nil {
		f.goal.Planned = func(id string) *plan.Item { return w.planned[id] }
	}
	return w.shared.NewInput(request)
}

func (w *world) planDependency(f *fixture) {
	w.t.Helper()
	item, subject := w.decide(f, w.input(f))
	w.planned[item.ID] = &item
	if w.run == nil {
		w.shared.Expect(&item, subject)
	}
	w.known.Set(item.ID, f.schema, subject.Desired, decide.PlannedOutput(&item, subject))
}

func (w *world) decide(f *fixture, in decide.Input) (plan.Item, *decide.Subject) {
	w.t.Helper()
	if f.isUnread {
		return in.Unread()
	}
	subject, err := decide.Observe(w.t.Context(), in)
	must(w.t, err)
	if w.run != nil {
		return decide.Decide(subject), subject
	}
	subject.TakeFoundName()
	item := decide.Decide(subject)
	if w.graph != nil {
		subject.CheckUnreadDependencies(w.t.Context(), &item)
	}
	return item, subject
}

// find returns the first fixture with a logical ID, or nil.
func (w *world) find(id string) *fixture {
	for _, f := range w.fixtures {
		if f.record.ID == id {
			return f
		}
	}
	return nil
}

// merged returns params with some changes. A null removes a param.
func merged(params, changes value.Map) value.Map {
	out := value.Map{}
	maps.Copy(out, params)
	maps.Copy(out, changes)
	maps.DeleteFunc(out, func(_ string, v value.Value) bool { return v.IsNil() })
	return out
}
