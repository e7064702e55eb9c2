package plan

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/command"
	"reclaim/engine/diff"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/schedule"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// Env is what making a plan needs from outside.
type Env struct {
	Store    record.Store
	Cloud    resource.Cloud
	Sealer   value.Sealer
	Now      func() time.Time
	Parallel int // looks at once; 0: 16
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
	// Expansions become TemplateRef's, and CDK becomes Basis's.
	Expansions map[string][]byte
	CDK        record.CDK

	survey *Survey // filled in instead of a plan

	importing bool            // CloudFormation still has the stack and its exports
	assumed   []record.Record // of an import, in place of the recorded ones
}

// maker makes one plan.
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

	inventory  resource.Inventory // nil where the cloud has none
	unsearched map[string]bool    // errors of inventory searches; guarded by mu

	prefetched map[string]*Prefetched // by ID

	mu      sync.Mutex
	items   map[string]*Item
	back    map[record.Ref]bool  // replaced generations that are current again; see Subject.goBack
	writes  map[string]bool      // see writers
	holder  map[string]bool      // see holders
	desired map[string]value.Map // by ID: the params of resources of these types, since items drop them
	users   map[string][]string  // see usersByID
	twins   []string             // IDs whose create may duplicate an existing object
	err     error
}

// nearest suggests a similar ID, for the end of an error.
func nearest(id string, g *template.Graph) string {
	var known []string
	for _, r := range g.Resources {
		known = append(known, r.ID)
	}
	if near := template.Nearest(id, known); near != "" {
		return ". Did you mean " + near + "?"
	}
	return ""
}

// Make plans a deploy. It reads every resource that the template or the stack's records name.
func Make(ctx context.Context, env Env, g *template.Graph, stack record.StackID, o Options) (*Plan, error) {
	if len(g.Unread) > 0 { // their resources would be planned as deletes (S52)
		return nil, words.TemplatePartial.With(strings.Join(g.Unread, ", "))
	}
	m, err := newMaker(ctx, env, stack)
	if err != nil {
		return nil, err
	}
	m.graph, m.opts = g, o
	if o.assumed != nil {
		m.state.Records = o.assumed
		m.index = m.state.Index()
	}
	if o.survey != nil {
		if err := m.beginSurvey(); err != nil {
			return nil, err
		}
	}
	if l, ok := env.Cloud.(resource.Lister); ok && len(m.state.Bad) == 0 { // an unusable record may claim what is found, and stops a deploy anyway
		m.inventory, m.unsearched = l.Inventory(ctx, m.state.Stores[0], stack.String()), map[string]bool{}
	}
	for id := range o.Adopt {
		if g.Resource(id) == nil {
			return nil, fmt.Errorf("--take-over %s: the template has no such resource%s", id, nearest(id, g))
		}
	}
	nodes := make([]schedule.Node, 0, len(g.Resources))
	m.items, m.writes = make(map[string]*Item, len(g.Resources)), make(map[string]bool, len(g.Resources))
	for _, r := range g.Resources {
		nodes = append(nodes, schedule.Node{Name: r.ID, After: slices.Concat(r.DependsOn, m.siblings(r.ID))})
	}
	m.holder, m.desired = m.holders(), map[string]value.Map{}
	m.prefetched = m.prefetch(ctx)
	schedule.Run(ctx, nodes, m.parallel(), func(ctx context.Context, id string) {
		m.keep(m.wanted(ctx, g.Resource(id)))
	})
	items := make([]Item, 0, len(g.Resources))
	for _, r := range g.Resources {
		if it := m.items[r.ID]; it != nil {
			items = append(items, *it)
		}
	}
	items = append(items, m.removals(ctx, m.unwanted())...)
	if m.err != nil {
		return nil, m.err
	}
	if o.survey != nil {
		return nil, cmp.Or(ctx.Err(), m.endSurvey())
	}
	if err := m.claimedTwice(ctx, items); err != nil {
		return nil, err
	}
	m.wantedElsewhere(items)
	m.membersTwice(items)
	blockDependents(items)
	outputs, err := g.ResolveOutputs(m.known.Facts)
	if err != nil {
		return nil, err
	}
	p := m.plan(VerbDeploy, items)
	p.Template = TemplateRef{Path: g.Path, SHA256: g.SHA256, Parameters: env.Sealer.SealMap(g.Parameters), Given: o.Given, Listed: o.Listed, Kept: o.Kept, Reset: o.Reset}
	p.Basis, p.Notes = basis(env, g), append(p.Notes, o.Notes...)
	p.Selected = o.Selected
	p.Template.Sources, p.Template.Expansions, p.Basis.CDK = g.Sources, o.Expansions, o.CDK
	if first := p.Awaits(); first != "" {
		p.Notes = append(p.Notes, words.PlanIsAPreview.With(first).String())
	}
	if err := m.sinceLast(ctx, p); err != nil {
		return nil, err
	}
	for _, o := range outputs {
		p.Outputs = append(p.Outputs, Output{Name: o.Name, Value: env.Sealer.Seal(o.Value), Description: o.Description, Export: o.Export})
	}
	if slices.Sort(m.twins); len(m.twins) > 0 {
		p.Notes = append(p.Notes, words.SecondOne.With(strings.Join(m.twins, ", ")).String())
	}
	if len(m.unsearched) > 0 {
		p.Notes = append(p.Notes, words.SearchFailed.With(strings.Join(slices.Sorted(maps.Keys(m.unsearched)), "; ")).String())
	}
	for _, n := range g.Notices {
		p.Notes = append(p.Notes, n.String())
	}
	if err := m.exports(ctx, p); err != nil {
		return nil, err
	}
	return finish(p)
}

// MakeDestroy plans the destruction of a stack, from records alone.
func MakeDestroy(ctx context.Context, env Env, stack record.StackID) (*Plan, error) {
	return makeRemovals(ctx, env, stack, nil)
}

// MakeRemoval plans the removal of one or more generations, from records alone. Its run is limited to them too.
func MakeRemoval(ctx context.Context, env Env, stack record.StackID, refs ...record.Ref) (*Plan, error) {
	return makeRemovals(ctx, env, stack, refs)
}

// makeRemovals plans the removal of the given generations, or of all if none is given.
func makeRemovals(ctx context.Context, env Env, stack record.StackID, only []record.Ref) (*Plan, error) {
	m, err := newMaker(ctx, env, stack)
	if err != nil {
		return nil, err
	}
	var some []*record.Record
	for i := range m.state.Records {
		if r := &m.state.Records[i]; len(only) == 0 || slices.Contains(only, r.Ref()) {
			some = append(some, r)
		}
	}
	items := m.removals(ctx, some)
	if m.err != nil {
		return nil, m.err
	}
	blockDependents(items)
	p := m.plan(VerbDestroy, items)
	if p.Only = only; len(only) == 0 {
		if err := m.exports(ctx, p); err != nil {
			return nil, err
		}
	}
	return finish(p)
}

func newMaker(ctx context.Context, env Env, stack record.StackID) (*maker, error) {
	state, err := ReadState(ctx, env.Store, stack)
	if err != nil {
		return nil, err
	}
	state.ClampTimes(env.Now().UTC())
	return &maker{env: env, stack: stack, state: state, index: state.Index(), nests: NewNests(env.Cloud.Provider, &state), known: NewKnown(), items: map[string]*Item{}, back: map[record.Ref]bool{}}, nil
}

func (m *maker) parallel() int { return cmp.Or(m.env.Parallel, DefaultParallel) }

func (m *maker) keep(it *Item, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err != nil && m.err == nil {
		m.err = err
	}
	if it != nil {
		m.items[it.ID] = it
		s, _ := m.env.Cloud.Provider(it.Type)
		m.writes[it.ID] = s != nil && s.Schema().Local && it.Action != Noop || slices.ContainsFunc(it.DependsOn, func(id string) bool { return m.writes[id] })
	}
}

func (m *maker) item(id string) *Item {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.items[id]
}

// wanted decides about one resource of the template.
func (m *maker) wanted(ctx context.Context, r *template.Resource) (*Item, error) {
	p, ok := m.env.Cloud.Provider(r.Type)
	if !ok {
		return nil, fmt.Errorf("%s (line %d): type %s is not supported", r.ID, r.Line, r.Type)
	}
	rec := m.index.Current(r.ID)
	res, err := Resolve(ctx, p, r, m.known.Facts, m.stack.Name, PinnedName(rec, r.Schema), m.writers(r.DependsOn))
	if err != nil {
		return nil, err
	}
	s := Subject{
		ID: r.ID, Provider: p, Stores: m.state.Stores, Sealer: m.env.Sealer, Now: m.env.Now(), Stack: m.stack, Flags: m.env.Flags,
		Wanted: true, Desired: res.Desired, Generated: res.Generated, Name: res.Name, DependsOn: r.DependsOn,
		Policies: [2]string{r.DeletionPolicy, r.UpdateReplacePolicy}, InPlace: r.KeptInPlace(), Record: rec, LastGen: m.index.Last(r.ID), Retired: m.index.retired[r.ID],
		Refs: m.refs(r.DependsOn), AbsentDeps: m.absent(r.DependsOn), Prefetched: m.prefetched[r.ID], Template: m.graph.Path,
	}
	if res.Generated {
		s.NewName = NewName(m.stack.Name, r.ID, r.Schema.Name.For(res.Desired))
	}
	if physical, ok := m.opts.Adopt[r.ID]; ok {
		s.Adopt = &physical
	}
	s.Inside, s.State = m.kept(s.Record), &m.state
	if err := Observe(ctx, m.env, &s); err != nil {
		return nil, err
	}
	if s.Void != nil && s.Record != nil {
		s.Inside = m.kept(s.Record)
		m.mu.Lock()
		m.back[s.Record.Ref()] = true
		m.mu.Unlock()
	}
	it, err := m.decide(ctx, &s)
	if err == nil && m.opts.survey != nil {
		err = m.survey(&s)
	}
	if err != nil {
		return nil, err
	}
	m.explain(s.Record, p.Schema(), it.Fields)
	m.after(&it, p.Schema())
	m.dependOn(&it)
	m.publish(&it, s)
	if it.Action == Create && len(s.Beside) > 0 {
		m.mu.Lock()
		m.twins = append(m.twins, it.ID)
		m.mu.Unlock()
	}
	return &it, nil
}

// writers returns the dependencies that may still write local files, directly or through their own dependencies.
func (m *maker) writers(ids []string) []string {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []string
	for _, id := range ids {
		if m.writes[id] {
			out = append(out, id)
		}
	}
	return out
}

// refs returns dependencies with the generation that they will have.
func (m *maker) refs(ids []string) []record.Ref {
	var out []record.Ref
	for _, id := range ids {
		if it := m.item(id); it != nil {
			out = append(out, record.Ref{ID: id, Gen: it.Gen})
		}
	}
	return out
}

// absent returns the dependencies that are not there and were never recorded.
func (m *maker) absent(ids []string) []string {
	var out []string
	for _, id := range ids {
		if it := m.item(id); it != nil && it.Action == Create && m.index.Current(id) == nil {
			out = append(out, id)
		}
	}
	return out
}

// dependOn blocks what would change while something it depends on is blocked.
func (m *maker) dependOn(it *Item) {
	if it.Action == Noop || it.Action == Blocked {
		return
	}
	for _, id := range it.DependsOn {
		if d := m.item(id); d != nil && d.Action == Blocked {
			it.block(DependencyBlocked, words.WaitsForBlocked.With(id))
			return
		}
	}
}

// blockDependents passes late blocks on to dependents; items are in dependency order. It also keeps an old generation whose successor must
// itself be replaced, until a plan shows that.
func blockDependents(items []Item) {
	blocked, again := map[string]bool{}, map[string]bool{}
	for i := range items {
		it := &items[i]
		if it.Removal && again[it.ID] && it.CanRun() {
			it.block(DependencyBlocked, words.WaitsForReplacement.With(it.ID))
		}
		again[it.ID] = again[it.ID] || len(it.Cause) > 0 && (it.Action == Reclaim || it.Action == Adopt)
		if j := slices.IndexFunc(it.DependsOn, func(id string) bool { return blocked[id] }); j >= 0 && it.CanRun() {
			it.block(DependencyBlocked, words.WaitsForBlocked.With(it.DependsOn[j]))
		}
		if it.Action == Blocked {
			blocked[it.ID] = true
		}
	}
}

// publish makes the item's values available to its dependents.
func (m *maker) publish(it *Item, s Subject) {
	desired := s.Desired
	if it.Name != s.Name && it.Name != "" {
		desired = desired.With(s.Provider.Schema().Name.Param, value.Of(it.Name))
	}
	m.known.Set(it.ID, s.Provider.Schema(), desired, PlannedOutput(it, s))
	if m.holder[it.Type] {
		m.mu.Lock()
		m.desired[it.ID] = desired
		m.mu.Unlock()
	}
	trim(it)
}

// PlannedOutput is the output that stays valid while the item is carried out; nil where a new object is made.
func PlannedOutput(it *Item, s Subject) value.Map {
	var out value.Map
	switch {
	case s.isCustom():
		return s.customOutput()
	case it.Action == Create || it.Action == Replace:
		return nil
	case it.Action == Update && slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Immutable && f.Verdict == diff.Unknown }):
		return nil // it may be replaced once that field is known
	case len(s.Look.Ours) == 1 && (it.Action == Adopt || s.ownTags(s.Look.Ours[0].Owner)): // so that its children are looked for in this plan
		out = s.Look.Ours[0].Output
	case s.Look.Obs != nil:
		out = s.Look.Obs.Output
	case s.Finding != nil:
		if c := s.Finding.Target(); c != nil && c.Observation != nil {
			out = c.Observation.Output
		}
	case s.Record != nil:
		out = Readable(s.Record.Output)
	}
	for _, o := range s.Provider.Schema().Outputs {
		if slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return Moves(o, f) }) {
			out = out.Without(o.Name)
		}
	}
	return out
}

// Moves reports whether a changed or unknown field may change an output.
func Moves(o resource.Output, f diff.Field) bool {
	switch f.Verdict {
	case diff.Differs, diff.Changed, diff.Removed, diff.Unknown:
		return slices.ContainsFunc(o.Follows, func(p value.Path) bool { return f.Path.Within(p) || p.Within(f.Path) })
	}
	return false
}

// Readable returns the recorded outputs without those that are stored only as hashes.
func Readable(recorded value.Map) value.Map {
	out := recorded
	for k, v := range recorded {
		if v.HasHash() {
			out = out.Without(k)
		}
	}
	return out
}

// trim keeps plans small. A create keeps Desired, other items keep Fields, and unchanged items only the notable ones.
func trim(it *Item) {
	if it.Action == Create {
		it.Fields = nil
		return
	}
	it.Desired = nil
	if it.Action != Noop {
		return
	}
	it.Seen = nil // nothing is approved of it
	var worth []diff.Field
	for _, f := range it.Fields {
		if f.Verdict != diff.Match && !f.Folded {
			worth = append(worth, f)
		}
	}
	it.Fields = worth
}

// unwanted returns the records of removed resources and replaced generations.
func (m *maker) unwanted() []*record.Record {
	var out []*record.Record
	for i := range m.state.Records {
		r := &m.state.Records[i]
		if m.graph.Resource(r.ID) == nil || m.index.Current(r.ID) != r && !m.back[r.Ref()] {
			out = append(out, r)
		}
	}
	return out
}

// removals decides about records to remove, dependents first.
func (m *maker) removals(ctx context.Context, records []*record.Record) []Item {
	m.users = m.usersByID()
	items := make([]*Item, len(records))
	schedule.Each(len(records), m.parallel(), func(i int) {
		it, err := m.remove(ctx, records[i])
		m.keep(nil, err)
		items[i] = it
	})
	keepParts(records, items)
	var out []Item
	for _, it := range items {
		if it != nil {
			out = append(out, *it)
		}
	}
	return afterDependents(out, m.uses())
}

func (m *maker) remove(ctx context.Context, r *record.Record) (*Item, error) {
	it := Item{ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Status: r.Status, Physical: r.Physical, Removal: true, DependsOn: m.dependents(r)}
	p, ok := m.env.Cloud.Provider(r.Type)
	if !ok {
		it.block(Unsupported, words.TypeUnknown.With(r.Type))
		return &it, nil
	}
	s := Subject{ID: r.ID, Provider: p, Stores: m.state.Stores, Sealer: m.env.Sealer, Now: m.env.Now(), Stack: m.stack, Flags: m.env.Flags,
		Record: r, Current: m.index.Current(r.ID) == r, LastGen: m.index.Last(r.ID), DependsOn: it.DependsOn}
	s.Inside, s.State = m.kept(s.Record), &m.state
	if m.undo != nil {
		s.Undo = m.undo.of(&m.state, r)
		s.DependsOn = m.undo.inside(&m.state, r)
	}
	if err := Observe(ctx, m.env, &s); err != nil {
		return nil, err
	}
	it = Decide(s)
	return &it, nil
}

// kept names the children of a record's object that should stay.
func (m *maker) kept(r *record.Record) []string {
	return m.nests.Kept(r, func() []record.Record { return m.state.Records }, func() []record.Tombstone { return m.state.Tombs }, m.wants)
}

// wants reports whether the template names a resource.
func (m *maker) wants(id string) bool { return m.graph != nil && m.graph.Resource(id) != nil }

// dependents returns the IDs that must be deleted or updated before r can go.
func (m *maker) dependents(r *record.Record) []string {
	out := slices.DeleteFunc(slices.Clone(m.users[r.ID]), func(id string) bool { return id == r.ID })
	if m.wants(r.ID) {
		out = append(out, r.ID) // the generation that replaced it
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// usersByID maps each ID to its dependents in records and template, possibly with repeats.
func (m *maker) usersByID() map[string][]string {
	out := map[string][]string{}
	for i := range m.state.Records {
		for _, d := range m.state.Records[i].DependsOn {
			out[d.ID] = append(out[d.ID], m.state.Records[i].ID)
		}
	}
	if m.graph != nil {
		for _, g := range m.graph.Resources {
			for _, id := range g.DependsOn {
				out[id] = append(out[id], g.ID)
			}
		}
	}
	return out
}

// uses returns State.Uses for items. It compares generations, because older ones may depend the other way round. Generations of one
// resource count as using each other.
func (m *maker) uses() func(user, used *Item) bool {
	records := make(map[record.Ref]*record.Record, len(m.state.Records))
	for i := range m.state.Records {
		records[m.state.Records[i].Ref()] = &m.state.Records[i]
	}
	return func(user, used *Item) bool {
		return user.ID == used.ID || slices.ContainsFunc(records[record.Ref{ID: user.ID, Gen: user.Gen}].DependsOn, func(d record.Ref) bool {
			return d.ID == used.ID && (d.Gen == used.Gen || records[d] == nil)
		})
	}
}

// afterDependents sorts removals so that each comes after the ones that it waits for and that use it; ties keep the newest first.
func afterDependents(items []Item, uses func(user, used *Item) bool) []Item {
	byID := map[string][]int{}
	for i, it := range items {
		byID[it.ID] = append(byID[it.ID], i)
	}
	var out []Item
	seen := make([]bool, len(items))
	var visit func(int)
	visit = func(i int) {
		if seen[i] {
			return
		}
		seen[i] = true
		for _, d := range items[i].DependsOn {
			for _, j := range byID[d] {
				if uses(&items[j], &items[i]) {
					visit(j)
				}
			}
		}
		out = append(out, items[i])
	}
	for i := len(items) - 1; i >= 0; i-- {
		visit(i)
	}
	return out
}

func (m *maker) plan(v Verb, items []Item) *Plan {
	p := &Plan{Schema: FormatVersion, Stack: m.stack, StoreID: m.state.Stores[0], Verb: v, MadeAt: m.env.Now().UTC(), Items: items}
	for _, b := range m.state.Bad {
		p.Notes = append(p.Notes, words.BadRecord.With(b.Key, b.Reason).String())
	}
	if h := m.state.Hold; h != nil {
		p.Notes = append(p.Notes, words.PlanLocked.With(h.Execution, h.Verb, h.Owner.User, h.Owner.Host, h.Owner.PID).String())
	}
	return p
}

func finish(p *Plan) (*Plan, error) {
	var err error
	p.Fingerprint, err = fingerprint(p)
	return p, err
}

// ErrBadRecords refuses a changing verb while records cannot be used (S1).
var ErrBadRecords = errors.New("records that cannot be used")

// Save keeps a plan in the store.
func Save(ctx context.Context, st record.Store, p *Plan) error {
	b, err := Encode(p)
	if err != nil {
		return err
	}
	return st.SavePlan(ctx, p.Stack, p.Fingerprint, b)
}
