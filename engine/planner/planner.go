// Package planner plans a whole stack: a deploy, a destroy or a rollback. It also finds drift, and prepares imports and
// rebuilds.
//
// Start at [Make]. It asks package decide about each resource in dependency order, and then runs the passes that compare
// items. For example, the user removes one subnet and adds another with the same address range. decide plans a delete
// and a create. Only a pass sees that the delete must run first. passes.go lists every pass of every verb.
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
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/custody"
	"reclaim/engine/planner/pass"
	"reclaim/engine/planner/past"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Options holds the caller's settings for planning a deploy. Only the decisions about single resources see those that
// are not in Request.
type Options struct {
	pass.Request

	Adopt map[string]string // --take-over: logical ID → physical ID, or "" for the object that the template names
	// Reclaim lists the logical IDs passed to --decide. For these resources, the user wants the stack to manage the
	// existing object, even if an earlier decision let go of that object.
	Reclaim []string
	// Drift overrides the stack's drift setting for some resources.
	Drift command.DriftFlags
	// Early has reads that were made before the template was known. It may be nil.
	Early *EarlyReads
	// MissingAsset is set with Stored or Finishes. It returns the name of an asset of that source which one of the
	// strings refers to and which does not exist, or "".
	MissingAsset func(ctx context.Context, texts []string) (string, error)
	// Neighbours loads the other stacks of the app. It is nil for a stack that has none.
	Neighbours func(context.Context, NeighbourQuery) (Neighbours, error)
}

// maker decides about the single resources of one plan, and so fills in the draft that the passes complete.
type maker struct {
	*pass.Draft

	opts        Options      // Draft.Request is the copy of its Request that counts
	search      *search      // nil without a template
	restoration *restoration // set only for a rollback to an earlier deploy's template

	since   []string            // the runs after the deploy that a rollback or --as-of restores
	wayBack func() past.WayBack // nil unless the plan deploys a template

	reading     *reading                      // nil if every resource is read
	changing    sync.Map                      // IDs of the planned items that change, or depend on one that does
	prefetched  map[string]*decide.Prefetched // by ID
	byText      func() map[string][]*record.Record
	withSecrets func() []*template.Resource // see resourcesWithSecrets

	mu       sync.Mutex          // also guards Draft.Subjects and Draft.Desired
	restored map[record.Ref]bool // replaced generations that are current again; see decide.Observed.RefusedCreate
	writes   map[string]bool     // see writers
	users    map[string][]string // see usersByID
	err      error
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
// versions (guard/suspected_moves.go), it plans again with those moves.
func makeReading(ctx context.Context, env decide.Env, g *template.Graph, stack record.StackID, o Options, r *reading) (*plan.Plan, error) {
	m, err := newTemplateMaker(ctx, env, g, stack, o)
	if err != nil {
		return nil, err
	}
	m.reading = r
	m.SkipsReads = r != nil
	if err := m.chooseMoves(ctx); err != nil {
		return nil, err
	}
	if custody.MayHaveNameConflict(m.Draft, m.State) {
		m.CheckIsFinal = m.checkHasReadEnough
		return m.planFirstDeploy(ctx)
	}
	m.CheckIsFinal = func(ctx context.Context) error {
		if len(m.Confirmed)+len(m.Implied) > 0 {
			return errPlanAgain
		}
		return m.checkHasReadEnough(ctx)
	}
	p, err := m.planDeploy(ctx)
	if !errors.Is(err, errPlanAgain) {
		return p, err
	}
	o.Move.Confirmed = slices.Concat(o.Move.Confirmed, m.Confirmed)
	o.Move.Implied = slices.Concat(o.Move.Implied, m.Implied)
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
	if err := CheckNotExporting(env.Flags, m.State); err != nil && !o.Exporting {
		return nil, err
	}
	m.opts = o
	m.Request = o.Request
	m.Verb = pass.Deploy
	m.Plan.Verb = plan.VerbDeploy
	m.Decisions.SetChangedRoutes(o.ChangedRoutes)
	m.Decisions.SetFinishing(o.Finishes != nil)
	m.search = newSearch(ctx, env.Cloud, m.State)
	if o.Throwaway && !m.State.MayBeThrowaway() { // Nobody has agreed to lose the stack's existing data (S25).
		return nil, words.ThrowawayTooLate.With(stack.Name)
	}
	for id := range o.Adopt {
		if g.Resource(id) == nil {
			known := append(plan.TemplateNames(g).All(), pass.IDsOf(g)...)
			return nil, fmt.Errorf("--take-over %s: the template has no such resource%s", id, template.DidYouMean(id, known))
		}
	}
	m.DriftFlags, err = matchDriftFlags(g, o.Drift)
	return m, err
}

func (m *maker) planDeploy(ctx context.Context) (*plan.Plan, error) {
	if err := custody.CheckTrialRecords(ctx, m.Draft); err != nil {
		return nil, err
	}
	return m.planTemplate(ctx)
}

// planTemplate decides about each resource of the template and each unwanted record, and then runs the passes.
func (m *maker) planTemplate(ctx context.Context) (*plan.Plan, error) {
	m.Decisions.AwaitUsers(m.awaitedUsers(ctx))
	if err := m.readHistory(ctx); err != nil {
		return nil, err
	}
	if err := m.matchOrphans(ctx); err != nil {
		return nil, err
	}
	m.offerRolledBack()
	m.wayBack = sync.OnceValue(func() past.WayBack { return m.findWayBack(ctx) })
	m.Returning = m.declaredGroups()
	m.expectMembers(m.Returning)
	items := m.templateItems(ctx, m.planResource)
	items = append(items, m.removals(ctx, m.unwanted())...)
	if m.err != nil {
		return nil, m.err
	}
	m.attributeEdited(m.comparisonsOf(items))
	m.SearchNotes = m.search.notes()
	return m.finish(ctx, items)
}

// finish runs the passes of the plan's verb over the decided items, and gives the plan its fingerprint.
func (m *maker) finish(ctx context.Context, items []plan.Item) (*plan.Plan, error) {
	if m.err != nil {
		return nil, m.err
	}
	m.Plan.Items = items
	passErr := passes.Run(ctx, m.Draft)
	err := cmp.Or(m.err, passErr) // A pass may ask for a decision again.
	if err != nil {
		return nil, err
	}
	m.Plan.Fingerprint, err = plan.Fingerprint(m.Plan)
	return m.Plan, err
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
	d := &pass.Draft{Env: env, Unmoved: env.Store, Stack: stack, Graph: g, Known: plan.NewKnown()}
	d.Plan = &plan.Plan{Schema: plan.FormatVersion, Stack: stack}
	m := &maker{Draft: d, restored: map[record.Ref]bool{}}
	m.use(records)
	m.Guards, err = m.ReadGuards(records)
	return m, err
}

// use sets the records on which the plan is based, and rebuilds the state derived from them.
func (m *maker) use(records *state.Stack) {
	records.NormalizeRecords(m.Env.Cloud.Provider)
	m.State = records
	m.Decisions = decide.NewShared(m.Env, records, records, m.Graph)
	m.Decisions.SetChangedRoutes(m.Request.ChangedRoutes)
	m.Decisions.SetFinishing(m.Request.Finishes != nil)
	if m.restoration != nil {
		m.Decisions.SetRollback(m.restoration.Target.ID, pass.RunIDs(m.restoration.Undone), len(m.Request.Others) > 0)
		m.Decisions.LeaveUnsent(m.restoration.started.OnlyRecorded)
		m.Decisions.SetRecreating(m.restoration.deleted, m.restoration.published)
	}
	if m.restoration != nil && m.restoration.Requested {
		m.Decisions.SetRequested()
	}
	m.byText = sync.OnceValue(records.ByText)
	m.ImportAliases = sync.OnceValue(m.replacedImports)
	m.withSecrets = sync.OnceValue(m.resourcesWithSecrets)
}

// readHistory loads the history of moved, retained and deleted objects. Call it after choosing the moves, which it
// treats as done.
func (m *maker) readHistory(ctx context.Context) (err error) {
	m.History, err = state.ReadHistory(ctx, m.Env.Store, m.State, m.since)
	m.Decisions.UseHistory(m.History)
	return err
}

func (m *maker) parallel() int { return cmp.Or(m.Env.Parallel, plan.DefaultParallel) }

// fail keeps the first error.
func (m *maker) fail(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.err == nil {
		m.err = err
	}
}

// PartialError means that some nested templates could not be read.
type PartialError struct{ words.Message }

// Unwrap returns the underlying message.
func (e PartialError) Unwrap() error { return e.Message }
