// Package planner plans a whole stack: a deploy, a destroy or a rollback. It also finds drift, and prepares imports and
// rebuilds.
//
// Start at [Make]. It asks package decide about each resource in dependency order, and then makes the checks that
// compare items (deployItems). For example, the user removes one subnet and adds another with the same address range.
// decide plans a delete and a create. Only this package sees that the delete must run first.
//
// [MakeRollbackTo] does the same for a stored source. [MakeDestroy] and [MakeRollback] work from records alone.
//
// These words recur:
//   - An object is a resource in AWS, and a record is what the store knows about it. A replacement gives a logical ID a
//     new generation, with its own record.
//   - An item is one resource's entry in a plan. Its subject (decide.Subject) has the record, the template's values and
//     the result of the read (Look). A blocked item does not run.
//   - A revision is an immutable resource that each release publishes anew, such as a task definition. A publication is
//     one that copies other resources: a Lambda version or an API deployment.
//   - A basis has a run's inputs. Its Answers are the results of the template's lookups, such as imported values.
//   - env.Earlier has the plans of the stacks that the same command runs before this one.
//
// The package must never change a resource or a record, and must never plan a template that is only partly read,
// because what is missing would be planned as deleted.
package planner

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Options holds the caller's settings for planning a deploy.
type Options struct {
	Adopt map[string]string // --take-over: logical ID → physical ID, or "" for the object that the template names
	// Reclaim lists the logical IDs passed to --decide. For these resources, the user wants the stack to manage the
	// existing object, even if an earlier decision let go of that object.
	Reclaim []string
	// Template describes how the user specified the template and its parameters. The planner adds the resolved values
	// and the assets.
	Template plan.TemplateRef
	// Set lists the parameters that have explicit values instead of their defaults.
	Set []string
	// Source says where the template is kept.
	Source Source
	// Throwaway marks the stack as ephemeral. Only the stack's first deploy can do so.
	Throwaway bool
	// Notes are added to Plan.Notes.
	Notes []words.Message
	// Selected lists the resources passed to --only. Of the others, only the edited ones are read.
	Selected []string
	// NoRefresh skips reading unedited resources, and assumes that they match their records.
	NoRefresh bool
	// Drift overrides the stack's drift setting for some resources.
	Drift command.DriftFlags
	// ChangedRoutes is set in a second round; see plan.Plan.ChangedRoutes.
	ChangedRoutes map[string][]string
	// Early has reads that were made before the template was known. It may be nil.
	Early *EarlyReads
	// Uploads returns the asset hashes for TemplateRef.Assets, and plan notes about the assets. It is called with the
	// unfinished plan, once the items and the selection are set. It may be nil.
	Uploads func(*plan.Plan) (hashes map[string]string, notes []words.Message)
	// RenamedFrom returns Plan.RenamedFrom. It is called like Uploads, and may be nil.
	RenamedFrom func(*plan.Plan) []plan.FormerStack
	// CDK, AppStacks, Tags and Overridden are copied into the plan's Basis.
	CDK        record.CDK
	AppStacks  []string
	Tags       map[string]string
	Overridden map[string]string
	// Unbuilt returns the place in the user's own template for a line of a built one. It may be nil.
	Unbuilt func(file string, line int) (plan.Source, bool)
	// Stored is set if the graph is from an earlier run's source.
	Stored *Stored
	// Finishes is set if the graph is from the source of an unfinished deploy.
	Finishes *Unfinished
	// MissingAsset is set with Stored or Finishes. It returns the name of an asset of that source which one of the
	// strings refers to and which does not exist, or "".
	MissingAsset func(ctx context.Context, texts []string) (string, error)
	// InCloudFormation reports whether CloudFormation has deployed a stack. Nil skips that check.
	InCloudFormation func(ctx context.Context, stack string) (bool, error)
	// CloudFormation returns the client used to check whether the CloudFormation stack has changed during a trial. Nil
	// skips that check.
	CloudFormation func() cfn.Service
	// Others names the stacks that are deployed together with this one.
	Others []string
	// Lineage relates the plan's files to earlier runs. It is nil unless the plan is of the user's files.
	Lineage Lineage
	// HeldElsewhere has the holds of the command's other stages. Each holds back every change of this stack.
	HeldElsewhere []plan.Hold
	// Move holds the moves that the user requested.
	Move move.Request
	// Neighbours loads the other stacks of the app. It is nil for a stack that has none.
	Neighbours func(context.Context, NeighbourQuery) (Neighbours, error)

	// Exporting is set if the plan only verifies, for an export to CloudFormation, that nothing differs from the
	// template.
	Exporting bool

	// importing is set for an import or a state rebuild, during which CloudFormation may still have the stack and its
	// exports.
	importing bool
}

// maker holds the state needed to build one plan.
type maker struct {
	env       decide.Env
	stack     record.StackID
	opts      Options
	state     *state.Stack
	decisions *decide.Shared
	known     *plan.Known
	search    *search // nil without a template
	graph     *template.Graph
	undo      *rollback        // set only for a rollback
	back      *rollbackPlanner // set only for a rollback to an earlier deploy's template

	since   []string             // the runs after the deploy that a rollback or --as-of restores
	history *state.History       // see readHistory
	stuck   map[string]stuckMove // by target ID: the reverse moves that are impossible

	wayBack func() wayBack // nil unless the plan deploys a template
	staying sync.Map       // by ID: see decide.Subject.ValuesThatStay

	moves      move.Choice
	confirmed  []record.Move               // tentative moves that were confirmed, which requires planning again
	implied    []record.Move               // these also require planning again; see movecheck.Input.ImpliedMoves
	orphans    map[string]move.OrphanMatch // by logical ID
	departures []plan.Item                 // the items of resources that move to other stacks
	unmoved    record.Store                // the real store; env.Store shows the moves as done

	guards     *stackGuards
	driftFlags driftFlags

	reading    *reading                      // nil if every resource is read
	changing   sync.Map                      // IDs of the planned items that change, or depend on one that does
	prefetched map[string]*decide.Prefetched // by ID
	items      map[string]*plan.Item         // by ID; each is complete before its dependents are planned
	runs       []record.Execution            // of the stack; only a deploy reads them
	referenced map[string]bool               // IDs that another resource or an output refers to
	byText     func() map[string][]*record.Record

	importAliases func() exposure.Aliases     // see replacedImports
	withSecrets   func() []*template.Resource // see resourcesWithSecrets

	mu          sync.Mutex
	restored    map[record.Ref]bool            // replaced generations that are current again; see decide.Observed.RefusedCreate
	subjects    map[record.Ref]*decide.Subject // the subjects of the items that change a recorded resource
	writes      map[string]bool                // see writers
	memberTypes map[string]bool                // see findMemberTypes
	desired     map[string]value.Map           // by ID: params for memberTypes, since trim drops them from items
	users       map[string][]string            // see usersByID
	err         error
}

func idsOf(g *template.Graph) (ids []string) {
	for _, r := range g.Resources {
		ids = append(ids, r.ID)
	}
	return ids
}

// Make plans a deploy. It reads every resource that the template or the stack's records name, unless the options limit that.
func Make(ctx context.Context, env decide.Env, g *template.Graph, stack record.StackID, o Options) (*plan.Plan, error) {
	narrow := newReading(g, o)
	p, err := makeReading(ctx, env, g, stack, o, narrow)
	if err != nil || narrow == nil {
		return p, err
	}
	needsAll, err := endsSomething(ctx, env, p)
	switch {
	case err != nil:
		return nil, err
	case needsAll:
		return makeReading(ctx, env, g, stack, o, nil)
	}
	return p, nil
}

// makeReading makes one plan, in which r chooses the objects to read. If that plan finds further moves of Lambda
// versions (suspected_moves.go), it plans again with those moves.
func makeReading(ctx context.Context, env decide.Env, g *template.Graph, stack record.StackID, o Options, r *reading) (*plan.Plan, error) {
	m, err := newTemplateMaker(ctx, env, g, stack, o)
	if err != nil {
		return nil, err
	}
	m.reading = r
	if err := m.chooseMoves(ctx); err != nil {
		return nil, err
	}
	if m.mayHaveNameConflict(m.state) {
		return m.planFirstDeploy(ctx)
	}
	p, err := m.planDeploy(ctx)
	if err != nil || len(m.confirmed)+len(m.implied) == 0 {
		return p, err
	}
	o.Move.Confirmed = slices.Concat(o.Move.Confirmed, m.confirmed)
	o.Move.Implied = slices.Concat(o.Move.Implied, m.implied)
	return makeReading(ctx, env, g, stack, o, r)
}

func newTemplateMaker(ctx context.Context, env decide.Env, g *template.Graph, stack record.StackID, o Options) (*maker, error) {
	if len(g.Unread) > 0 { // Their resources would be planned as deletes (S52).
		return nil, PartialError{words.TemplatePartial.With(strings.Join(g.Unread, ", "))}
	}
	m, err := newMaker(ctx, env, stack, g)
	if err != nil {
		return nil, err
	}
	if err := CheckNotExporting(env.Flags, m.state); err != nil && !o.Exporting {
		return nil, err
	}
	m.opts = o
	m.decisions.SetChangedRoutes(o.ChangedRoutes)
	m.search = newSearch(ctx, env.Cloud, m.state)
	if o.Throwaway && !m.state.MayBeThrowaway() { // Nobody has agreed to lose the stack's existing data (S25).
		return nil, words.ThrowawayTooLate.With(stack.Name)
	}
	for id := range o.Adopt {
		if g.Resource(id) == nil {
			known := append(plan.TemplateNames(g).All(), idsOf(g)...)
			return nil, fmt.Errorf("--take-over %s: the template has no such resource%s", id, template.DidYouMean(id, known))
		}
	}
	m.driftFlags, err = matchDriftFlags(g, o.Drift)
	return m, err
}

func (m *maker) planDeploy(ctx context.Context) (*plan.Plan, error) {
	if err := m.checkTrialRecords(ctx); err != nil {
		return nil, err
	}
	items, err := m.deployItems(ctx)
	if err != nil {
		return nil, err
	}
	if err := m.checkGainedOnTrial(ctx, idsOf(m.graph), items); err != nil {
		return nil, err
	}
	return m.assemble(ctx, append(items, m.departures...))
}

// deployItems plans each resource individually, and then runs the checks that compare items. The order of the checks
// matters.
func (m *maker) deployItems(ctx context.Context) ([]plan.Item, error) {
	m.decisions.AwaitUsers(m.awaitedUsers(ctx))
	if err := m.readHistory(ctx); err != nil {
		return nil, err
	}
	if err := m.matchOrphans(ctx); err != nil {
		return nil, err
	}
	m.offerRolledBack()
	m.wayBack = sync.OnceValue(func() wayBack { return m.findWayBack(ctx) })
	groups := m.declaredGroups()
	m.expectMembers(groups)
	items := m.templateItems(ctx, m.planResource)
	items = append(items, m.removals(ctx, m.unwanted())...)
	if m.err != nil {
		return nil, m.err
	}
	m.attributeEdited(m.comparisonsOf(items))
	// These steps order or block items. Each step sees what the earlier steps have blocked.
	m.blockNamesOfOtherStacks(items)
	m.blockNamedEarlier(items)
	m.markIgnoredUses(items)
	m.blockDeletesOfKeptTargets(items)
	m.blockUnpublishedDrift(ctx, items)
	m.hideKeptVariables(items)
	m.keepForPinned(items)
	m.blockRecreatedRoles(items)
	m.planEarlyDeletes(items)
	if err := m.blockClaimed(ctx, items); err != nil {
		return nil, err
	}
	if err := m.keepForOthers(ctx, items); err != nil {
		return nil, err
	}
	if err := m.keepInUse(ctx, items); err != nil {
		return nil, err
	}
	m.blockRenamed(items)
	m.blockDoubleMembers(items)
	if err := m.markSuspectedMoves(ctx, items); err != nil {
		return nil, err
	}
	m.obeyNever(items)
	if err := m.obeyGuardsOfMoves(ctx, items); err != nil {
		return nil, err
	}
	m.noteForbiddenMoves(items)
	if m.back != nil {
		undone := slices.Concat(record.PartlyUndone(m.back.Runs, m.back.Target.ID), m.since)
		if err := m.keepOutboundRules(ctx, items, undone); err != nil {
			return nil, err
		}
		m.putAliasesFirst(items)
	}
	blockDependents(items)
	if m.back != nil {
		m.keepWhole(items, m.since...)
		m.fitRecreated(items)
		m.adviseTakeOverByDeploy(items)
	}
	m.markImpliedByYes(items)

	// These steps only group, order and annotate the items.
	m.groupChanges(items)
	m.relateAccess(items)
	m.traceCauses(ctx, items)
	m.guardHotfixes(items)
	m.markSupportingResources(items)
	holdMembers(items, groups)
	m.holdSourcesOfGuarded(items)
	m.orderGroupRules(items)
	m.orderDeployments(items) // It comes after the groups, which would tie a deployment to all that its routes used.
	m.groupWithUsers(items)
	m.awaitPermissions(items)
	m.markKeptAccess(items)
	return items, nil
}

// assemble builds the finished plan from the items, and adds the template's inputs, outputs and notes.
func (m *maker) assemble(ctx context.Context, items []plan.Item) (*plan.Plan, error) {
	env := m.env
	g := m.graph
	o := m.opts
	outputs, err := m.resolveOutputs()
	if err != nil {
		return nil, err
	}
	p := m.newPlan(plan.VerbDeploy, items)
	p.Template = m.templateRef()
	p.Note(o.Notes...)
	p.Selected = o.Selected
	p.ChangedRoutes = o.ChangedRoutes
	p.Basis = basis(env, g)
	p.Basis.CDK = o.CDK
	p.Basis.Throwaway = m.throwaway()
	p.Basis.Tags = o.Tags
	p.Basis.Overridden = o.Overridden
	p.NoRefresh = o.NoRefresh
	p.AsksCloudFormation = o.InCloudFormation != nil && !m.stack.Scope.IsLocal()
	if o.NoRefresh && m.reading != nil {
		p.Note(words.NoRefresh.With())
	}
	noteCodeThatStays(p)
	m.noteDrift(p)
	if o.Uploads != nil {
		hashes, notes := o.Uploads(p)
		p.Template.Assets = hashes
		p.Note(notes...)
	}
	if o.RenamedFrom != nil && !o.Move.None {
		p.RenamedFrom = o.RenamedFrom(p)
	}
	if first := p.Awaits(); first != "" {
		p.Note(words.PlanAwaits.With(first))
	}
	if err := m.compareWithLastDeploy(ctx, p); err != nil {
		return nil, err
	}
	m.markMovedItems(p)
	if err := m.holdRolledBack(ctx, p); err != nil {
		return nil, err
	}
	if err := m.noteLeftByRollback(ctx, p); err != nil {
		return nil, err
	}
	if err := m.markRevert(ctx, p); err != nil {
		return nil, err
	}
	m.annotate(p)
	if o.Stored != nil {
		o.Stored.describe(p)
	}
	if o.Finishes != nil {
		o.Finishes.describe(p)
	}
	p.Outputs = plan.AppendOutputs(nil, outputs, env.Sealer)
	m.noteMoves(p)
	m.noteGuards(p)
	m.noteMissingAlarms(ctx, p)
	m.search.addNotes(p)
	m.noteLost(p)
	m.noteNotLive(ctx, p)
	m.noteRecreatedRoles(p)
	noteGroups(p)
	noteInit(p, g)
	for _, notice := range g.Notices {
		p.Note(notice.Message)
	}
	if err := m.reviewExports(ctx, p); err != nil {
		return nil, err
	}
	return m.finish(ctx, p)
}

// resolveOutputs returns the outputs that the stack will have after the deploy. An output that cannot be resolved is an
// error, except in an earlier deploy's template: nobody can correct a stored template, and a rollback must still be
// able to restore it.
func (m *maker) resolveOutputs() ([]template.ResolvedOutput, error) {
	if m.opts.Stored == nil {
		return m.graph.ResolveOutputs(m.attributesFor(nil))
	}
	outputs, _ := m.graph.ResolveEachOutput(m.attributesFor(nil)) // The run reports each failure.
	return outputs, nil
}

// templateRef says which template and inputs the plan is made from.
func (m *maker) templateRef() plan.TemplateRef {
	ref := m.opts.Template
	ref.Path = m.graph.Path
	ref.SHA256 = m.graph.SHA256
	ref.Sources = m.graph.Sources
	ref.Parameters = m.env.Sealer.SealMap(m.graph.Parameters)
	return ref
}

// newMaker reads a stack's records and runs. g is nil where there is no template.
func newMaker(ctx context.Context, env decide.Env, stack record.StackID, g *template.Graph) (*maker, error) {
	records, err := state.Read(ctx, env.Store, stack, env.Now())
	if err != nil {
		return nil, err
	}
	if len(records.Moving) > 0 {
		return nil, words.MoveInterrupted.With(records.Moving[0], env.Flags.Line("recover", stack.String())).AsRefusal()
	}
	_, err = records.Runs() // A repair can do without damaged runs, but a plan cannot.
	if err != nil {
		return nil, fmt.Errorf("read the runs of %s: %w", stack, err)
	}
	m := &maker{env: env, stack: stack, graph: g, known: plan.NewKnown(), restored: map[record.Ref]bool{}, unmoved: env.Store}
	m.use(records)
	m.guards, err = m.readGuards(records)
	return m, err
}

// use sets the records on which the plan is based, and rebuilds the state derived from them.
func (m *maker) use(records *state.Stack) {
	records.NormalizeRecords(m.env.Cloud.Provider)
	m.state = records
	m.decisions = decide.NewShared(m.env, records, records, m.graph)
	m.decisions.SetChangedRoutes(m.opts.ChangedRoutes)
	if m.back != nil {
		m.decisions.SetRollback(m.back.Target.ID, runIDs(m.back.Undone), len(m.opts.Others) > 0)
		m.decisions.LeaveUnsent(m.back.started.onlyRecorded)
		m.decisions.SetRecreating(m.back.deleted, m.back.published)
	}
	if m.back != nil && m.back.Requested {
		m.decisions.SetRequested()
	}
	m.byText = sync.OnceValue(records.ByText)
	m.importAliases = sync.OnceValue(m.replacedImports)
	m.withSecrets = sync.OnceValue(m.resourcesWithSecrets)
}

// readHistory loads the history of moved, retained and deleted objects. Call it after choosing the moves, which it
// treats as done.
func (m *maker) readHistory(ctx context.Context) (err error) {
	m.history, err = state.ReadHistory(ctx, m.env.Store, m.state, m.since)
	m.decisions.UseHistory(m.history)
	return err
}

func (m *maker) parallel() int { return cmp.Or(m.env.Parallel, plan.DefaultParallel) }

// fail keeps the first error.
func (m *maker) fail(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.err == nil {
		m.err = err
	}
}

// inTemplate reports whether the template names a resource.
func (m *maker) inTemplate(id string) bool { return m.graph != nil && m.graph.Resource(id) != nil }

func (m *maker) address(id string) record.Address { return record.Address{Stack: m.stack.Name, ID: id} }

// schemaOf returns a type's schema. The type must be supported, as that of a decided item always is.
func (m *maker) schemaOf(typ string) *resource.Schema {
	p, _ := m.env.Cloud.Provider(typ)
	return p.Schema()
}

// newPlan returns a plan of the items, with the notes that every kind of plan has.
func (m *maker) newPlan(v plan.Verb, items []plan.Item) *plan.Plan {
	for i := range items {
		it := &items[i]
		m.label(it)
		if s := m.subjects[it.Ref()]; s != nil {
			s.SpareRemovals(it, m.itemsByStack(items))
		}
	}
	p := &plan.Plan{Schema: plan.FormatVersion, Stack: m.stack, StoreID: m.state.Stores[0], Verb: v, MadeAt: m.env.Now().UTC(), Items: items}
	if m.throwaway() {
		p.Note(words.IsThrowaway.With(m.stack.Name))
		p.IsThrowaway = true
	}
	for _, b := range m.state.Bad {
		p.Note(words.BadRecord.With(b.Key, b.Reason))
	}
	if h := m.state.Lock; h != nil {
		p.Locked = true
		p.Note(words.PlanLocked.With(h.Execution, h.Verb, h.Owner.User, h.Owner.Host, h.Owner.PID))
	}
	m.noteReboots(p)
	noteKeptOneWayValues(p)
	return p
}

// label sets an item's Construct and HandsOver from the template, or else from its record. A run stores them even if
// the resource is unchanged.
func (m *maker) label(it *plan.Item) {
	if m.inTemplate(it.ID) {
		r := m.graph.Resource(it.ID)
		it.Construct = r.Construct()
		it.HandsOver = r.HandedOver()
	} else if r := m.state.Generation(it.Ref()); r != nil {
		it.Construct = r.Construct
		it.HandsOver = r.HandsOver
	}
}

func (m *maker) throwaway() bool { return m.opts.Throwaway || m.state.Throwaway() }

// finish completes a plan whose items are final, and gives the plan its fingerprint.
func (m *maker) finish(ctx context.Context, p *plan.Plan) (*plan.Plan, error) {
	m.showVersionsOfDeleted(p)
	p.Disclosure = m.disclosure(ctx, p)
	var err error
	p.Fingerprint, err = plan.Fingerprint(p)
	return p, err
}

// PartialError means that some nested templates could not be read.
type PartialError struct{ words.Message }

// Unwrap returns the underlying message.
func (e PartialError) Unwrap() error { return e.Message }
