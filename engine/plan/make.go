package plan

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// Env is what making a plan needs from outside.
type Env struct {
	Store    record.Store
	Cloud    resource.Cloud
	Sealer   value.Sealer
	Now      func() time.Time
	Parallel int // concurrent reads; 0 means DefaultParallel
	// Flags are added to commands in messages.
	Flags   command.Flags
	Earlier Earlier
}

// DefaultParallel is the default number of resources to work on at once.
const DefaultParallel = schedule.DefaultParallel

// Options of a plan.
type Options struct {
	Adopt map[string]string // ID → physical ID, or "" for what is at the key
	// Given, Listed, Kept and Reset become TemplateRef's.
	Given, Listed, Kept, Reset []string
	// Set names the parameters that are not left to their defaults.
	Set []string
	// NamedByFile says that the stack's name is only the stem of the template's file.
	NamedByFile bool
	// StoreDir is the store's folder, by which a template is recognized in another checkout.
	StoreDir string
	// Notes are added to Plan.Notes.
	Notes []string
	// Selected is copied into the plan.
	Selected []string
	// Expansions and Assets become TemplateRef's, and CDK becomes Basis's.
	Expansions map[string][]byte
	Assets     map[string]string
	CDK        record.CDK
	// InCloudFormation reports whether CloudFormation has deployed a stack. Nil skips that check.
	InCloudFormation func(ctx context.Context, stack string) (bool, error)
}

// maker is the state of making one plan.
type maker struct {
	env   Env
	stack record.StackID
	opts  Options
	state State
	index Index
	nests *Nests
	known *Known
	graph *template.Graph
	undo  *rollback // of a rollback; nil otherwise

	importing    bool // CloudFormation still has the stack and its exports
	ownStoreOnly bool // searches by tags ignore the objects of other stores

	inventory  resource.Inventory // nil where the cloud has none
	unsearched map[string]bool    // errors of inventory searches; guarded by mu

	prefetched map[string]*Prefetched // by ID
	items      map[string]*Item       // by ID; each is complete before its dependents are planned
	referenced map[string]bool        // see referenced
	byText     func() map[string][]*record.Record

	mu       sync.Mutex
	restored map[record.Ref]bool  // replaced generations that are current again; see Subject.dropRefusedCreate
	writes   map[string]bool      // see writers
	holder   map[string]bool      // see holders
	desired  map[string]value.Map // by ID: the params of resources of these types, since items drop them
	users    map[string][]string  // see usersByID
	twins    []string             // IDs whose create may duplicate an existing object
	err      error
}

func idsOf(g *template.Graph) (ids []string) {
	for _, r := range g.Resources {
		ids = append(ids, r.ID)
	}
	return ids
}

// Make plans a deploy. It reads every resource that the template or the stack's records name.
func Make(ctx context.Context, env Env, g *template.Graph, stack record.StackID, o Options) (*Plan, error) {
	m, err := newTemplateMaker(ctx, env, g, stack, o)
	if err != nil {
		return nil, err
	}
	if o.InCloudFormation != nil && !stack.Scope.IsLocal() && len(m.state.Records)+len(m.state.Bad) == 0 {
		return m.planFirstDeploy(ctx)
	}
	return m.planDeploy(ctx)
}

func newTemplateMaker(ctx context.Context, env Env, g *template.Graph, stack record.StackID, o Options) (*maker, error) {
	if len(g.Unread) > 0 { // their resources would be planned as deletes (S52)
		return nil, words.TemplatePartial.With(strings.Join(g.Unread, ", "))
	}
	m, err := newMaker(ctx, env, stack)
	if err != nil {
		return nil, err
	}
	m.graph, m.opts = g, o
	// An unusable record may claim what a search finds, and stops a deploy anyway.
	if l, ok := env.Cloud.(resource.Lister); ok && len(m.state.Bad) == 0 {
		m.inventory, m.unsearched = l.Inventory(ctx, stack.String()), map[string]bool{}
	}
	for id := range o.Adopt {
		if g.Resource(id) == nil {
			return nil, fmt.Errorf("--take-over %s: the template has no such resource%s", id, template.DidYouMean(id, idsOf(g)))
		}
	}
	return m, nil
}

func (m *maker) planDeploy(ctx context.Context) (*Plan, error) {
	items, err := m.deployItems(ctx)
	if err != nil {
		return nil, err
	}
	return m.assemble(ctx, items)
}

func (m *maker) deployItems(ctx context.Context) ([]Item, error) {
	items := m.templateItems(ctx, m.planResource)
	items = append(items, m.removals(ctx, m.unwanted())...)
	if m.err != nil {
		return nil, m.err
	}
	if err := m.blockClaimed(ctx, items); err != nil {
		return nil, err
	}
	m.blockRenamed(items)
	m.blockDoubleMembers(items)
	blockDependents(items)
	return items, nil
}

// assemble adds the template's inputs, outputs and notes to the items.
func (m *maker) assemble(ctx context.Context, items []Item) (*Plan, error) {
	env, g, o := m.env, m.graph, m.opts
	outputs, err := g.ResolveOutputs(m.known.Facts)
	if err != nil {
		return nil, err
	}
	p := m.newPlan(VerbDeploy, items)
	p.Template = TemplateRef{Path: g.Path, SHA256: g.SHA256, Parameters: env.Sealer.SealMap(g.Parameters),
		Given: o.Given, Listed: o.Listed, Kept: o.Kept, Reset: o.Reset}
	p.Basis, p.Notes = basis(env, g), append(p.Notes, o.Notes...)
	p.Selected, p.Template.Assets = o.Selected, o.Assets
	p.Template.Sources, p.Template.Expansions, p.Basis.CDK = g.Sources, o.Expansions, o.CDK
	if first := p.Awaits(); first != "" {
		p.note(words.PlanIsAPreview.With(first))
	}
	if err := m.compareWithLastDeploy(ctx, p); err != nil {
		return nil, err
	}
	p.Outputs = AppendOutputs(nil, outputs, env.Sealer)
	m.noteSearches(p)
	m.noteLost(p)
	for _, n := range g.Notices {
		p.Notes = append(p.Notes, n.String())
	}
	if err := m.checkExports(ctx, p); err != nil {
		return nil, err
	}
	return finish(p)
}

// noteSearches warns of creates that may duplicate an existing object.
func (m *maker) noteSearches(p *Plan) {
	if slices.Sort(m.twins); len(m.twins) > 0 {
		p.note(words.SecondOne.With(strings.Join(m.twins, ", ")))
	}
	if len(m.unsearched) > 0 {
		p.note(words.SearchFailed.With(strings.Join(slices.Sorted(maps.Keys(m.unsearched)), "; ")))
	}
}

func newMaker(ctx context.Context, env Env, stack record.StackID) (*maker, error) {
	state, err := ReadState(ctx, env.Store, stack)
	if err != nil {
		return nil, err
	}
	state.ClampTimes(env.Now().UTC())
	m := &maker{env: env, stack: stack, state: state, index: state.Index(), known: NewKnown(), restored: map[record.Ref]bool{}}
	m.nests, m.byText = NewNests(env.Cloud.Provider, &m.state), sync.OnceValue(m.state.byText)
	return m, nil
}

func (m *maker) parallel() int { return cmp.Or(m.env.Parallel, DefaultParallel) }

// fail keeps the first error.
func (m *maker) fail(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.err == nil {
		m.err = err
	}
}

// keptChildren names the children of a record's object that should stay.
func (m *maker) keptChildren(r *record.Record) []string {
	return m.nests.Kept(r, func() []record.Record { return m.state.Records }, func() []record.Tombstone { return m.state.Tombs }, m.inTemplate)
}

// inTemplate reports whether the template names a resource.
func (m *maker) inTemplate(id string) bool { return m.graph != nil && m.graph.Resource(id) != nil }

func (m *maker) newPlan(v Verb, items []Item) *Plan {
	p := &Plan{Schema: FormatVersion, Stack: m.stack, StoreID: m.state.Stores[0], Verb: v, MadeAt: m.env.Now().UTC(), Items: items}
	for _, b := range m.state.Bad {
		p.note(words.BadRecord.With(b.Key, b.Reason))
	}
	if h := m.state.Lock; h != nil {
		p.Locked = true
		p.note(words.PlanLocked.With(h.Execution, h.Verb, h.Owner.User, h.Owner.Host, h.Owner.PID))
	}
	return p
}

func finish(p *Plan) (*Plan, error) {
	var err error
	p.Fingerprint, err = fingerprint(p)
	return p, err
}
