package prepare

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/planner/crossstack"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// A command such as "reclaim deploy data api" is planned as one PlanSet, with a Step for each stack. A command for one
// template is a set of one step. Start at Planner.Plan, which picks the file for the command's verb:
//
//	a deploy       plan_set_plan.go
//	a destroy      plan_set_destroy.go
//	a rollback     plan_rollback.go
//	a saved plan   plan_set_saved.go
//
// The terminal UI calls Open and Replan, which select the stacks first.

// A PlanSet holds the changes of one or more stacks, which are planned together so that they can be reviewed together.
// Each stack still has its own plan, lock and history.
type PlanSet struct {
	Selection *Selection // the stacks that it was made for
	Steps     []*Step
	// Dropped has a warning for each stack that was removed from the app and is still deployed. It is set only for a new
	// plan of the whole app.
	Dropped []words.Message

	left sync.Map // stack ID → the *plan.Plan of the work that remains after its run

	// AwaitsAlarmFix is set once a stack has stopped because an alarm is missing or unreadable. The user must fix the
	// alarm before retrying.
	AwaitsAlarmFix atomic.Bool
	// LacksApproval is set once a stack was left out because none of its changes is approved.
	LacksApproval atomic.Bool
}

// A Step is one stack of a PlanSet.
type Step struct {
	*Member
	Change *Change // nil if it could not be planned
	Err    error
	// After lists the steps whose runs must finish first. Steps that do not wait for each other may run concurrently.
	After []*Step
	// Deferred is set if Err may go away once the steps in After are deployed. For example, a custom resource in one of
	// them may write an SSM parameter that this step reads.
	Deferred bool
	// OnlyPlanned marks a stack to destroy that was never deployed. Its plan is empty, and its run only removes its plans.
	OnlyPlanned bool

	peers       plan.Earlier // see sharePlansIfStillUsed
	postponedAt int          // the number of planned steps when this step was last postponed, or -1
}

// Plan builds, plans and saves the deploys, destroys or rollbacks of the selected stacks. Existing saved plans are only
// checked. If the stacks need exports of undeployed stacks in reclaim.yaml, Plan adds those stacks to s. It returns the
// plan set even with an *UnplannedError, because the other stacks may have plans.
func (pl *Planner) Plan(ctx context.Context, s *Selection) (*PlanSet, error) {
	ctx = s.Sharing(ctx)
	switch {
	case s.Asked.Verb == command.Destroy:
		return pl.planDestroys(ctx, s)
	case s.Asked.Verb == command.Rollback:
		return pl.planRollbacks(ctx, s)
	}
	r, err := pl.planOrReopen(ctx, s)
	if err != nil {
		return r, err
	}
	if err := pl.checkNoIndexLeftOut(ctx, r); err != nil {
		return nil, err
	}
	return r, nil
}

// planOrReopen plans the deploys of the selected stacks, or checks their saved plans.
func (pl *Planner) planOrReopen(ctx context.Context, s *Selection) (*PlanSet, error) {
	if s.IsSaved() {
		return pl.reopenAll(ctx, s)
	}
	var lock folderLock
	defer lock.release()
	return pl.buildAndPlan(ctx, s, &lock)
}

// buildAndPlan plans deploys of the user's files. A build takes the lock, so that its output stays until it is packed.
func (pl *Planner) buildAndPlan(ctx context.Context, s *Selection, lock *folderLock) (*PlanSet, error) {
	if err := pl.selector.buildSelection(ctx, s, lock); err != nil {
		return nil, err
	}
	r := pl.planDeploys(ctx, s)
	wider, err := pl.withExporters(ctx, r)
	if err != nil {
		return nil, err
	}
	if wider != nil {
		wider.release = s.release
		wider.from = s.from
		*s = *wider
		return pl.buildAndPlan(s.Sharing(ctx), s, lock)
	}
	if !s.use.OnlyPlan {
		pl.uploader.packBuiltCode(ctx, r)
	}
	if !s.IsSecondRound() && s.Asked.Finish == "" {
		pl.findDropped(ctx, r)
	}
	return r, r.Err()
}

// PlanOfFound returns the plan command for an app or template that the UI found in the current folder. A CDK app gets
// the context that the UI was started with, because without it the app might describe another environment.
func (pl *Planner) PlanOfFound(path, stack string) command.Invocation {
	inv := command.PlanOf(path, stack)
	if path == project.CDKFile {
		inv.Context = pl.Asked.Context
	}
	return inv
}

// A Command is what a UI can plan again and again: an invocation, or the result of CommandOfStack.
type Command struct {
	command.Invocation
	from *earlierPlan // nil if the user has typed the invocation
}

// Command returns the command that plans the same files again. It lacks the one-time flags, such as --move, because
// they belong to one plan. ok is false unless the plans were made from the user's templates or app.
func (r *PlanSet) Command() (c Command, ok bool) {
	c = Command{r.Selection.Asked, r.Selection.from}
	plansDeploy := c.Verb == command.Plan || c.Verb == command.Deploy
	c.Verb = command.Plan
	c.Once = command.Once{}
	usesFiles := c.AsOf == "" && c.Finish == ""
	return c, plansDeploy && usesFiles && !r.Selection.IsSaved()
}

// Open is OpenCommand for an invocation.
func (pl *Planner) Open(ctx context.Context, inv command.Invocation) (*PlanSet, error) {
	return pl.OpenCommand(ctx, Command{Invocation: inv})
}

// OpenCommand reloads reclaim.yaml, then selects and plans the command's stacks for display in a UI. With --stack, it
// plans only that stack.
func (pl *Planner) OpenCommand(ctx context.Context, c Command) (*PlanSet, error) {
	return pl.open(ctx, c, Use{OneTemplate: c.Stack != ""})
}

func (pl *Planner) open(ctx context.Context, c Command, use Use) (*PlanSet, error) {
	pl.ReloadProject()
	use.Build = true
	if c.from != nil {
		use.only = c.from.Stack
	}
	s, err := pl.selector.Select(ctx, c.Invocation, use)
	if err != nil {
		return nil, err
	}
	s.from = c.from
	r, err := pl.Plan(ctx, s)
	s.ReusesBuilds = use.built != nil && s.built == use.built
	return r, err
}

// Replan runs the command of a plan set again, as if that command also had the choices in more. So it reads every file
// again, and suggested commands repeat the choices. Without choices, it is a refresh, and also runs the CDK app or
// the builds again.
func (pl *Planner) Replan(ctx context.Context, r *PlanSet, more command.Once) (*PlanSet, error) {
	c := Command{r.Selection.Asked, r.Selection.from}
	changes := lists.Map(r.Planned(), func(s *Step) *Change { return s.Change })
	use := Use{OneTemplate: !r.Selection.OfApp, synthesized: pl.reusableAssembly(more, changes...)}
	if !isRefresh(more) {
		use.built = r.Selection.built
	}
	_, hasCommand := r.Command()
	switch {
	case hasCommand, r.Selection.OfApp, c.Verb == command.Deploy, c.Finish != "": // The same command can simply run again.
	case changes[0].Plan.DeploysFiles() && len(changes[0].Plan.Removes) == 0:
		// A saved plan of the user's files: rebuild its command from the plan.
		c = pl.commandOfPlan(changes[0])
		use.OneTemplate = c.Stack != ""
	default:
		pl.ReloadProject()
		again, err := pl.replanStored(ctx, changes[0], more)
		if err != nil {
			return nil, err
		}
		return Alone(again, c.Invocation), nil
	}
	c.TakeOver = slices.Concat(c.TakeOver, more.TakeOver)
	c.Moves = slices.Concat(c.Moves, more.Moves)
	switch {
	case !more.ChoosesDrift():
	case r.Selection.OfApp:
		c.DriftFlags = r.driftFlags().OverriddenBy(more.DriftFlags)
	default:
		c.DriftFlags = changes[0].Plan.Drift.OverriddenBy(more.DriftFlags)
	}
	again, err := pl.open(ctx, c, use)
	_, lacksTarget := errors.AsType[move.NoTargetError](err)
	if lacksTarget && isRefresh(more) { // An edit or a pull has outdated the user's answers, so the plan asks again.
		c.Moves = nil
		return pl.open(ctx, c, use)
	}
	return again, err
}

// Alone wraps one change in a plan set. Only the approval and run flags of inv are used.
func Alone(c *Change, inv command.Invocation) *PlanSet {
	s := newSelection(inv, c.Plan.MadeAt)
	s.selectRecorded(c.Plan.Stack)
	r := s.planSet()
	r.Steps[0].Change = c
	r.joinRelease()
	return r
}

// Qualify returns a resource's ID in the form that flags accept: STACK:ID for an app, and otherwise the plain ID.
func (r *PlanSet) Qualify(s *Step, id string) string {
	if r.Selection.OfApp {
		return plan.Qualified(s.Path, id)
	}
	return id
}

// completeSteps sets the name, path and release of each planned step. If the stacks share suggested commands, it also
// links each change to the plan set.
func (r *PlanSet) completeSteps() {
	for _, s := range r.Planned() {
		s.Name = s.Change.Plan.Stack.Name
		s.Path = cmp.Or(s.Path, s.Name)
		if r.IsAdvisedTogether() {
			s.Change.PlanSet = r
		}
	}
	r.joinRelease()
}

// IsAdvisedTogether reports whether suggested commands must cover the whole plan set, because no single plan describes
// the user's command. That is so for several stacks, and for the rollback of a release.
func (r *PlanSet) IsAdvisedTogether() bool { return len(r.Steps) > 1 || r.Selection.Asked.Release }

// NoteLeft records the part of a stack's plan that its run did not finish. It does nothing for a nil plan set.
func (r *PlanSet) NoteLeft(left *plan.Plan) {
	if r != nil {
		r.left.Store(left.Stack, left)
	}
}

// LeftOf returns the unfinished part of p that NoteLeft recorded, or else p itself.
func (r *PlanSet) LeftOf(p *plan.Plan) *plan.Plan {
	stored, _ := r.left.Load(p.Stack)
	left, _ := stored.(*plan.Plan)
	return cmp.Or(left, p)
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

// Err returns an *UnplannedError for the steps that could not be planned, or nil. It ignores deferred steps. It also
// ignores steps that an importing stack blocks, whose plans are still worth showing; Proposal.Check reports those.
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

// Entry returns a bundle entry with the step's path and dependencies, for p, which is the step's plan or a part of it.
func (s *Step) Entry(p *plan.Plan) plan.Entry {
	after := append([]string{}, Paths(membersOf(s.After))...) // Nil would mean all preceding stacks.
	return plan.Entry{Path: s.Path, Plan: p, After: after}
}

// Rest returns a selection of only the given steps' stacks, to plan them again after the other stacks are deployed.
func (r *PlanSet) Rest(steps []*Step) *Selection {
	rest := *r.Selection
	rest.Members = membersOf(steps)
	rest.isRest = true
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
	r.joinRounds()
	return r
}

func plansOf(steps []*Step) (plans plan.Earlier) {
	for _, s := range steps {
		if s.Change != nil {
			plans = append(plans, s.Change.Plan)
		}
	}
	return plans
}

// CheckAssets checks all stacks for a missing asset bucket or a missing docker, before any stack is changed (S51).
func (pl *Planner) CheckAssets(ctx context.Context, steps []*Step) error {
	errs := make([]error, len(steps))
	schedule.Each(ctx, len(steps), pl.StacksAtOnce(), func(i int) {
		if w := steps[i].Change.Stack; w != nil {
			_, errs[i] = pl.uploader.missingAssets(ctx, w, steps[i].Change.Plan)
		}
	})
	return cmp.Or(errs...)
}

// NeedsNewPlan reports whether a step must be planned again before it runs. That is so if the step was deferred, or if
// earlier steps changed an import or lookup that the step uses. For a saved plan, whose values were reviewed, such a
// change is an error.
func (pl *Planner) NeedsNewPlan(ctx context.Context, s *Step) (bool, error) {
	if s.Change == nil {
		return true, nil
	}
	if s.Change.Plan.Verb != plan.VerbDeploy || !s.FollowsChanges() {
		return false, nil
	}
	env := pl.PlanEnv(s.Change.Stack)
	env.Earlier = nil // The earlier plans have run, so use their actual results.
	err := crossstack.CheckImportedValues(ctx, env, s.Change.Plan)
	if _, changed := errors.AsType[crossstack.StaleImportError](err); changed && s.Saved == nil {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	moved, err := crossstack.ChangedLookups(ctx, env, s.Change.Plan)
	// An earlier stack cannot have changed an application, so the reviewed template stays valid.
	moved = slices.DeleteFunc(moved, func(a resource.Answered) bool { return a.Kind == resource.LookupApplication })
	if err != nil || s.Saved == nil {
		return len(moved) > 0, err
	}
	return false, s.checkNoneMovedByDeploy(moved)
}

// FollowsChanges reports whether any direct or indirect predecessor of the step makes a change.
func (s *Step) FollowsChanges() bool {
	return slices.ContainsFunc(s.predecessors(), (*Step).changes)
}

func (s *Step) changes() bool {
	return s.Change != nil && (s.Change.Plan.HasChanges() || s.Change.OnlyOutputs || s.Change.Plan.ChangesGuards())
}

// LacksValue reports whether planning failed because an external value, such as an export or SSM parameter, is missing.
func LacksValue(err error) bool {
	problems, _ := errors.AsType[template.Problems](err)
	_, partial := errors.AsType[planner.PartialError](err)
	_, hasNoValue := errors.AsType[crossstack.NoValueError](err)
	isMissing := func(p template.Problem) bool { return p.Kind == template.MissingOutsideValue }
	return partial || hasNoValue || slices.ContainsFunc(problems, isMissing)
}

// Selected is like Bundle, but limits each plan to the resources that --only selects.
func (r *PlanSet) Selected() plan.Bundle {
	bundle := r.Bundle()
	for i, s := range r.Planned() {
		if part, err := s.Change.Plan.Select(s.Request.Only); err == nil { // whoever uses the plan reports an unknown ID
			bundle[i].Plan = part
		}
	}
	return bundle
}

// Undoes reports whether the plan set rolls back the given run. r may be nil.
func (r *PlanSet) Undoes(run record.Run) bool {
	return r != nil && slices.ContainsFunc(r.Planned(), func(s *Step) bool { return release.IsUndoneBy(s.Change.Plan, run) })
}

// RunsWith reports whether another stack is in a change's plan set.
func (c *Change) RunsWith(other record.StackID) bool {
	isIt := func(s *Step) bool { return s.Name == other.Name }
	return other != c.Plan.Stack && c.PlanSet != nil && slices.ContainsFunc(c.PlanSet.Steps, isIt)
}
