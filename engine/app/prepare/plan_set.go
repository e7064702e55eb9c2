package prepare

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// A PlanSet is the changes of some stacks, planned together so that they can be reviewed as one. A single stack is a set of one.
// Each stack still has its own plan, lock and history.
type PlanSet struct {
	Selection *Selection // the stacks that it was made for
	Steps     []*Step
	// Dropped names the stacks that have left the app and are still deployed. Only a new plan of the whole app has any.
	Dropped []words.Message

	left sync.Map // by stack: the *plan.Plan that its run has left to do

	// AwaitsMending is set once an alarm that is missing or cannot be read has stopped a stack. No command gets past that.
	AwaitsMending atomic.Bool
	// LacksApproval is set once a stack was left out because none of its changes is approved.
	LacksApproval atomic.Bool
}

// Plan plans the selected stacks as their verb says, and saves the plans. Saved plans are only checked.
// With an *UnplannedError it returns the plan set too, since the other stacks may have their plans.
// It adds to s the undeployed stacks of a reclaim.yaml whose exports the others need.
func (pl *Planner) Plan(ctx context.Context, s *Selection) (*PlanSet, error) {
	ctx = s.Sharing(ctx)
	switch {
	case s.Asked.Verb == command.Destroy:
		return pl.planDestroys(ctx, s)
	case s.Asked.Verb == command.Rollback:
		return pl.planRollbacks(ctx, s)
	case s.IsSaved():
		return pl.reopenAll(ctx, s)
	}
	r := pl.planDeploys(ctx, s)
	wider, err := pl.withExporters(ctx, r)
	if err != nil {
		return nil, err
	}
	if wider != nil {
		wider.release = s.release
		*s = *wider
		return pl.Plan(ctx, s)
	}
	pl.findDropped(ctx, r)
	return r, r.Err()
}

// PlanOfFound is the plan of an app or a template that a UI has found in the folder. A CDK app runs with the context that the UI was
// started with, or it might describe another environment.
func (pl *Planner) PlanOfFound(path, stack string) command.Invocation {
	inv := command.PlanOf(path, stack)
	if path == project.CDKFile {
		inv.Context = pl.Asked.Context
	}
	return inv
}

// Open is Select and Plan for a UI, which shows the plans before anything runs. With --stack, the arguments mean only that stack.
// Like the other ways in which a UI plans, it loads reclaim.yaml again.
func (pl *Planner) Open(ctx context.Context, inv command.Invocation) (*PlanSet, error) {
	return pl.open(ctx, inv, nil)
}

// open is Open with the assembly of a CDK app that has already run, or with nil.
func (pl *Planner) open(ctx context.Context, inv command.Invocation, synthesized *assembly.Assembly) (*PlanSet, error) {
	pl.ReloadProject()
	s, err := pl.selector.Select(ctx, inv, Use{OneTemplate: inv.Stack != "", synthesized: synthesized})
	if err != nil {
		return nil, err
	}
	return pl.Plan(ctx, s)
}

// Replan makes the plans of a plan set again, with more take-overs and moves. Without any, it is a refresh,
// which also runs their CDK app again.
func (pl *Planner) Replan(ctx context.Context, r *PlanSet, more command.Once) (*PlanSet, error) {
	inv := r.Selection.Asked
	if r.Selection.OfApp {
		inv.TakeOver = slices.Concat(inv.TakeOver, more.TakeOver)
		inv.Moves = slices.Concat(inv.Moves, more.Moves)
		changes := lists.Map(r.Planned(), func(s *Step) *Change { return s.Change })
		return pl.open(ctx, inv, pl.reusableAssembly(more, changes...))
	}
	pl.ReloadProject()
	c, err := pl.replan(ctx, r.Steps[0].Change, more)
	if err != nil {
		return nil, err
	}
	return Alone(c, inv), nil
}

// Alone makes a plan set of one change. Of the invocation, only the flags that approve and run it count.
func Alone(c *Change, inv command.Invocation) *PlanSet {
	s := newSelection(inv, c.Plan.MadeAt)
	s.selectRecorded(c.Plan.Stack)
	r := s.planSet()
	r.Steps[0].Change = c
	r.joinRelease()
	return r
}

// Qualify names a resource of a step as the flags of the plan set's invocation do.
func (r *PlanSet) Qualify(s *Step, id string) string {
	if r.Selection.OfApp {
		return plan.Qualified(s.Path, id)
	}
	return id
}

// adopt completes the planned steps. The changes of several learn that they belong together, so that the advice after each run is for all.
func (r *PlanSet) adopt() {
	for _, s := range r.Planned() {
		s.Name = s.Change.Plan.Stack.Name
		s.Path = cmp.Or(s.Path, s.Name)
		if r.IsAdvisedTogether() {
			s.Change.PlanSet = r
		}
	}
	r.joinRelease()
}

// IsAdvisedTogether reports whether suggested commands repeat the whole command, because no single plan describes it.
func (r *PlanSet) IsAdvisedTogether() bool { return len(r.Steps) > 1 || r.Selection.Asked.Release }

// joinRelease makes the steps members of the selection's release.
func (r *PlanSet) joinRelease() {
	planned := r.Planned()
	if len(planned) == 0 {
		return
	}
	for _, s := range planned {
		s.Change.Release = r.Selection.release
	}
	for _, s := range r.Steps {
		r.Selection.release.Put(record.Member{Path: s.Path, Stack: s.stackBeside(planned[0])})
	}
}

// stackBeside returns the step's stack. A step without a plan is in the account and region that its app names, or else in those of
// a planned step.
func (s *Step) stackBeside(planned *Step) record.StackID {
	if s.Change != nil {
		return s.PlannedStack()
	}
	scope := planned.PlannedStack().Scope
	if declared := s.Request.CDK; declared != nil {
		scope.Account = cmp.Or(declared.Account, scope.Account)
		scope.Region = cmp.Or(declared.Region, scope.Region)
	}
	return record.StackID{Name: s.Name, Scope: scope}
}

// MarkPending notes in the release that the command means to run a step. Call it before any stack starts.
func (r *PlanSet) MarkPending(s *Step) {
	whole := r.Selection.release
	stack, isMember := whole.At(s.Path)
	if isMember && len(whole.Stacks) > 1 {
		whole.Put(record.Member{Path: s.Path, Stack: stack, Pending: true})
	}
}

// NoteLeft does nothing for a nil plan set.
func (r *PlanSet) NoteLeft(left *plan.Plan) {
	if r != nil {
		r.left.Store(left.Stack, left)
	}
}

// LeftOf returns what is still to do of a stack's plan.
func (r *PlanSet) LeftOf(p *plan.Plan) *plan.Plan {
	stored, _ := r.left.Load(p.Stack)
	left, _ := stored.(*plan.Plan)
	return cmp.Or(left, p)
}

// A Step is one stack of a PlanSet.
type Step struct {
	*Member
	Change *Change // nil if it could not be planned
	Err    error
	// After are the steps whose runs must have ended first. Steps without such a tie are independent.
	After []*Step
	// Deferred says that Err may pass once the steps in After are deployed, as when a custom resource in one of them writes
	// an SSM parameter that the step reads.
	Deferred bool
	// OnlyPlanned marks a stack to destroy that was never deployed. Its plan is empty, and its run only removes its plans.
	OnlyPlanned bool

	postponedAt int // how many steps were planned when it last let others go first; -1 if it never has
}

// UnplannedError lists the steps that could not be planned.
type UnplannedError struct{ Steps []*Step }

func (e *UnplannedError) Error() string {
	return strings.Join(lists.Map(e.Steps, func(s *Step) string { return words.Join(": ", s.Path, s.Err.Error()) }), "\n")
}

// Unwrap returns the error of each step.
func (e *UnplannedError) Unwrap() []error {
	return lists.Map(e.Steps, func(s *Step) error { return s.Err })
}

// Err is an *UnplannedError if a step has failed that is not deferred. A plan that is refused for the sake of an importer is still
// worth reading, so that is left to Proposal.Check.
func (r *PlanSet) Err() error {
	failed := lists.Filter(r.Steps, func(s *Step) bool { return s.Err != nil && !s.Deferred && !s.LacksImporter() })
	if failed != nil {
		return &UnplannedError{failed}
	}
	return nil
}

// Planned returns the steps that have a plan.
func (r *PlanSet) Planned() []*Step {
	return lists.Filter(r.Steps, func(s *Step) bool { return s.Change != nil })
}

// Bundle returns the plans of the steps that have one.
func (r *PlanSet) Bundle() plan.Bundle {
	return lists.Map(r.Planned(), func(s *Step) plan.Entry { return s.Entry(s.Change.Plan) })
}

// Entry puts the step's plan, or a part of it, in the step's place.
func (s *Step) Entry(p *plan.Plan) plan.Entry {
	after := append([]string{}, Paths(membersOf(s.After))...) // never nil, which would mean all
	return plan.Entry{Path: s.Path, Plan: p, After: after}
}

// Rest selects the stacks of some steps, to plan them again now that the others are deployed.
func (r *PlanSet) Rest(steps []*Step) *Selection {
	rest := *r.Selection
	rest.Members = membersOf(steps)
	return &rest
}

func membersOf(steps []*Step) []*Member {
	return lists.Map(steps, func(s *Step) *Member { return s.Member })
}

func (s *Selection) planSet() *PlanSet {
	r := &PlanSet{Selection: s, Steps: lists.Map(s.Members, func(m *Member) *Step { return &Step{Member: m} })}
	for i, step := range r.Steps {
		step.After = lists.Filter(r.Steps[:i], func(earlier *Step) bool { return slices.Contains(step.Needs, earlier.Path) })
	}
	return r
}

// AsSaved returns the plans of a plan file for reading, without checking that they still fit.
func (pl *Planner) AsSaved(ctx context.Context, s *Selection) *PlanSet {
	r := s.planSet()
	for _, step := range r.Steps {
		step.Change = pl.ChangeAsSaved(ctx, step.Saved)
	}
	return r
}

// reopenAll binds every saved plan, so that a stale one is found before any runs.
func (pl *Planner) reopenAll(ctx context.Context, s *Selection) (*PlanSet, error) {
	r := s.planSet()
	err := pl.inOrder(r.Steps, func(step *Step) (err error) {
		request := step.Request
		request.earlier = r.savedBefore(step)
		step.Change, err = pl.reopen(ctx, step.Saved, request)
		if err == nil {
			step.Change.wasDeployed = wasDeployed(step.Saved, step.Change.runs)
		}
		return err
	})
	if err != nil {
		return nil, pl.explainStale(ctx, r, err)
	}
	r.adopt()
	r.checkImporters()
	pl.warnOfLateWriters(r.Steps)
	return r, nil
}

// replanSavedCommand makes the saved plans of a plan set again, and writes them to the same file.
func (pl *Planner) replanSavedCommand(ctx context.Context, r *PlanSet) string {
	inv := pl.stackInfo.InvocationOfDeploy(r.Steps[0].Saved)
	if r.Selection.OfApp {
		inv = pl.InvocationOfPlanSet(pl.AsSaved(ctx, r.Selection))
	}
	inv.Out = r.Selection.PlanFile()
	return pl.Command(inv.As(command.Plan))
}

// explainStale names all stacks and their file in the refusal of a stale plan. If the plans of an app have run in part, that run is
// what no longer fits.
func (pl *Planner) explainStale(ctx context.Context, r *PlanSet, refusal error) error {
	again := pl.replanSavedCommand(ctx, r)
	if stale, ok := errors.AsType[stackinfo.StalePlanError](refusal); ok {
		return workspace.BlockedBy(words.SavedPlanStale.With(stale.Why, again))
	}
	if !r.Selection.OfApp || !words.IsRefusal(refusal) {
		return refusal
	}
	for _, s := range r.Steps {
		runs := optional.Value(pl.Runs(ctx, s.Saved.Stack)) // the refusal stands if the store cannot say more
		ranIt := func(e record.Execution) bool { return stackinfo.IsRunOf(&e, s.Saved) && !e.Refused }
		if i := slices.IndexFunc(runs, ranIt); i >= 0 {
			return workspace.BlockedBy(words.SavedPlanStale.With(words.PlanHasRun.With(runs[i].ID), again))
		}
	}
	return refusal
}

func (r *PlanSet) savedBefore(step *Step) plan.Earlier {
	return lists.Map(r.Steps[:slices.Index(r.Steps, step)], func(s *Step) *plan.Plan { return s.Saved })
}

func plansOf(steps []*Step) (plans plan.Earlier) {
	for _, s := range steps {
		if s.Change != nil {
			plans = append(plans, s.Change.Plan)
		}
	}
	return plans
}

// CheckAssets finds a missing bucket for assets, or a missing docker, in any stack before the first is changed (S51).
func (pl *Planner) CheckAssets(ctx context.Context, steps []*Step) error {
	errs := make([]error, len(steps))
	schedule.Each(ctx, len(steps), pl.StacksAtOnce(), func(i int) {
		if w := steps[i].Change.Stack; w != nil {
			_, errs[i] = pl.missingAssets(ctx, w, steps[i].Change.Plan)
		}
	})
	return cmp.Or(errs...)
}

// NeedsNewPlan reports whether a step that is next to run should be planned again first: it is deferred, or the steps before it have
// changed an outside value that it read. A saved plan keeps the values that were reviewed, so such a change refuses it.
func (pl *Planner) NeedsNewPlan(ctx context.Context, s *Step) (bool, error) {
	if s.Change == nil {
		return true, nil
	}
	if s.Change.Plan.Verb != plan.VerbDeploy || !s.FollowsChanges() {
		return false, nil
	}
	env := pl.PlanEnv(s.Change.Stack)
	env.Earlier = nil // Those plans have run, and what they left counts.
	err := planner.CheckImportedValues(ctx, env, s.Change.Plan)
	if _, changed := errors.AsType[planner.StaleImportError](err); changed && s.Saved == nil {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	moved, err := planner.MovedAnswers(ctx, env, s.Change.Plan)
	if err != nil || s.Saved == nil {
		return len(moved) > 0, err
	}
	return false, s.checkNoneMovedByDeploy(moved)
}

// FollowsChanges reports whether a step that it depends on, however indirectly, changes something.
func (s *Step) FollowsChanges() bool {
	return slices.ContainsFunc(s.predecessors(), (*Step).changes)
}

func (s *Step) changes() bool {
	return s.Change != nil && (s.Change.Plan.HasChanges() || s.Change.OnlyOutputs || s.Change.Plan.ChangesGuards())
}

// LacksValue reports whether planning failed for want of an outside value.
func LacksValue(err error) bool {
	problems, _ := errors.AsType[template.Problems](err)
	_, partial := errors.AsType[planner.PartialError](err)
	return partial || slices.ContainsFunc(problems, func(p template.Problem) bool { return p.Kind == template.MissingOutsideValue })
}

// Selected is Bundle with only the part of each plan that was asked for.
func (r *PlanSet) Selected() plan.Bundle {
	bundle := r.Bundle()
	for i, s := range r.Planned() {
		if part, err := s.Change.Plan.Select(s.Request.Only); err == nil { // whoever uses the plan reports an unknown ID
			bundle[i].Plan = part
		}
	}
	return bundle
}

// Undoes reports whether a plan set, which may be nil, takes a run back.
func (r *PlanSet) Undoes(run record.Execution) bool {
	return r != nil && slices.ContainsFunc(r.Planned(), func(s *Step) bool { return release.IsUndoneBy(s.Change.Plan, run) })
}

// RunsWith reports whether another stack is in a change's plan set.
func (c *Change) RunsWith(other record.StackID) bool {
	isIt := func(s *Step) bool { return s.Name == other.Name }
	return other != c.Plan.Stack && c.PlanSet != nil && slices.ContainsFunc(c.PlanSet.Steps, isIt)
}
