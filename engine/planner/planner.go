// Package planner plans a whole stack: a deploy, a destroy or a rollback. It also finds drift, and prepares imports and
// rebuilds.
//
// Start at [Make]. It asks package decide about each resource in dependency order, and then makes the checks that
// compare items (passes.go). For example, the user removes one subnet and adds another with the same address range.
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
	"errors"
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
	// MarkOverwrites is set with Lineage. It gives a plan its Basis.Checkout, and marks the items that would overwrite a
	// run which that checkout lacks. It returns a note if git fails.
	MarkOverwrites func(context.Context, *plan.Plan) (words.Messages, error)
	// Revisions says whether --yes may remove superseded revisions. It is nil if the user has not chosen.
	Revisions *bool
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
	verb      verbs
	plan      *plan.Plan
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

	returning     []declaredGroup
	searchNotes   words.Messages
	outputs       []template.ResolvedOutput
	awaitNamesake func() (bool, error)        // see planFirstDeploy
	checkIsFinal  func(context.Context) error // see stopIfNotFinal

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
	p, err := makeReading(ctx, env, g, stack, o, newReading(g, o))
	if errors.Is(err, errMustReadAll) {
		return makeReading(ctx, env, g, stack, o, nil)
	}
	return p, err
}

// These errors discard a plan which shows that it must be made again with other inputs.
var (
	errPlanAgain   = errors.New("the plan has found more to do")
	errMustReadAll = errors.New("the plan ends an object")
)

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
		m.checkIsFinal = m.checkHasReadEnough
		return m.planFirstDeploy(ctx)
	}
	m.checkIsFinal = func(ctx context.Context) error {
		if len(m.confirmed)+len(m.implied) > 0 {
			return errPlanAgain
		}
		return m.checkHasReadEnough(ctx)
	}
	p, err := m.planDeploy(ctx)
	if !errors.Is(err, errPlanAgain) {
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
	m.verb = verbDeploy
	m.plan.Verb = plan.VerbDeploy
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
	return m.planTemplate(ctx)
}

// planTemplate decides about each resource of the template and each unwanted record, and then runs the passes.
func (m *maker) planTemplate(ctx context.Context) (*plan.Plan, error) {
	m.decisions.AwaitUsers(m.awaitedUsers(ctx))
	if err := m.readHistory(ctx); err != nil {
		return nil, err
	}
	if err := m.matchOrphans(ctx); err != nil {
		return nil, err
	}
	m.offerRolledBack()
	m.wayBack = sync.OnceValue(func() wayBack { return m.findWayBack(ctx) })
	m.returning = m.declaredGroups()
	m.expectMembers(m.returning)
	items := m.templateItems(ctx, m.planResource)
	items = append(items, m.removals(ctx, m.unwanted())...)
	if m.err != nil {
		return nil, m.err
	}
	m.attributeEdited(m.comparisonsOf(items))
	m.searchNotes = m.search.notes()
	return m.finish(ctx, items)
}

// finish runs the passes of the plan's verb over the decided items, and gives the plan its fingerprint.
func (m *maker) finish(ctx context.Context, items []plan.Item) (*plan.Plan, error) {
	if m.err != nil {
		return nil, m.err
	}
	m.plan.Items = items
	passErr := m.runPasses(ctx)
	err := cmp.Or(m.err, passErr) // A pass may ask for a decision again.
	if err != nil {
		return nil, err
	}
	m.plan.Fingerprint, err = plan.Fingerprint(m.plan)
	return m.plan, err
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
	m.plan = &plan.Plan{Schema: plan.FormatVersion, Stack: stack}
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

func (m *maker) throwaway() bool { return m.opts.Throwaway || m.state.Throwaway() }

// PartialError means that some nested templates could not be read.
type PartialError struct{ words.Message }

// Unwrap returns the underlying message.
func (e PartialError) Unwrap() error { return e.Message }

// stopIfNotFinal ends the passes if the plan shows that it must be made again. The remaining passes might refuse such a
// plan for nothing, or ask git in vain.
func (m *maker) stopIfNotFinal(ctx context.Context) error {
	if m.checkIsFinal == nil {
		return nil
	}
	return m.checkIsFinal(ctx)
}
