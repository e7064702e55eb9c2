package app

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/input/assembly"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/release"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A request is one stack's share of an invocation.
type request struct {
	command.Invocation
	target  string          // a template file or a stack in reclaim.yaml; "" means the only one there is
	cdk     *assembly.Stack // in place of target and Stack
	earlier plan.Earlier    // plans of the stacks that will be deployed first
	early   *earlyReading   // of the run of that app; may be nil
	others  []string        // the stacks that are deployed together with it
	inApp   bool            // it is one of several stacks, which were named together
}

func requestFor(target, stack string) request {
	r := request{target: target}
	r.Stack = stack
	return r
}

// deploys reports whether the plan is to run at once. Then a lock refuses it, and --only may name what an earlier run has removed,
// so that the same command works again (S63).
func deploys(inv command.Invocation) bool {
	return inv.Verb == command.Deploy || inv.Verb == command.Watch
}

// A Change is a plan, bound to the template and parameters it was made from. Other people's plans never affect it.
// &Change{Plan: saved} is valid too: its run then loads the template and checks that it is unchanged.
type Change struct {
	Plan        *plan.Plan
	OnlyOutputs bool // no resource changes, but an output or export does

	workspace *workspace
	target    *target           // nil without a template
	params    map[string]string // includes secrets, which the plan lacks
	takeOver  map[string]string
	impacts   []planner.Impact // on other stacks
	// storedOutputs are those that the stack had when it was planned. They are nil for a saved plan.
	storedOutputs []record.Output
	release       *record.Release // that of its selection

	// These serve the advice.
	asked         command.Invocation // it has no verb if only the plan is known
	rollout       *Rollout           // nil unless it is one of several stacks
	orphanArgs    []string           // repeat the removal of one orphan
	renamings     []renaming         // of the stack itself
	importerStays error              // its refusal, if an importer would not follow
	onlySaved     bool               // see target.deploysOnlySaved
	wasDeployed   bool               // see WasDeployed
	lacksBucket   bool               // for its assets
	// planWith plans a variation of the same, and saves nothing. It is nil for a saved plan.
	planWith func(context.Context, variation) (*plan.Plan, error)
}

// A variation is what a suggested command would plan otherwise than the one that was typed.
type variation struct {
	moves    []string          // all values of --move
	takeOver map[string]string // further take-overs
	earlier  plan.Earlier      // the new plans of the stacks that go first; nil keeps the imported values
}

// planDeploy plans the deploy of a template and saves the plan. If only saving fails, it returns both the change and the error.
func (a *App) planDeploy(ctx context.Context, r request) (*Change, error) {
	if r.AsOf != "" {
		return a.planAsOf(ctx, r)
	}
	t, err := a.resolveTarget(ctx, r)
	if err != nil {
		return nil, err
	}
	early := r.early.take(t.name)
	w, err := a.openTemplate(ctx, t)
	if err == nil && deploys(r.Invocation) {
		err = a.CheckUnlocked(ctx, w.stack)
	}
	if err != nil {
		return nil, err
	}
	if t.cdk == nil { // The run of a CDK app has warned already.
		a.warnOfStrayGuards(ctx, w.stack)
	}
	a.warnOfIdleTypes(w.stack.Name, w.graph)
	a.warnOfIdleSigning(t, w.graph)
	takeOver, err := takeOversByID(w.graph, r.TakeOver)
	if err != nil {
		return nil, err
	}
	if err := a.checkMayDeployUnsaved(t, r, a.invocationOfTarget(t, w, takeOver)); err != nil {
		return nil, err
	}
	if deploys(r.Invocation) {
		r.Only = a.withoutRemoved(ctx, w, r.Only)
	}
	t.params.GiveExported(w.graph.Conceals)
	c, err := a.planTemplate(ctx, w, t, r.Moves, planner.Options{
		Adopt:    takeOver,
		Template: plan.TemplateRef{Given: t.params.GivenArgs(w.graph.Parameters, fileutil.Absolute), Kept: t.params.Kept, Reset: r.Reset},
		Selected: r.Only,
		Early:    early,
		Others:   r.others,
	})
	if c != nil {
		c.asked = a.invocationOfRequest(c, r.Moves)
	}
	if err == nil && deploys(r.Invocation) {
		if err := a.checkMovesUnlocked(ctx, c.Plan); err != nil {
			return nil, err
		}
	}
	return c, err
}

// withoutRemoved drops the names of what a stack once had, and neither it nor its template has now.
func (a *App) withoutRemoved(ctx context.Context, w *workspace, only []string) []string {
	return lists.Filter(only, func(name string) bool {
		return w.graph.Resource(name) != nil || knows(plan.TemplateNames(w.graph), name) || !knows(a.RemovedNames(ctx, w.stack), name)
	})
}

// planTemplate plans a bound template, and saves the plan. It completes o with all that the target and the workspace know.
func (a *App) planTemplate(ctx context.Context, w *workspace, t *target, moves []string, o planner.Options) (*Change, error) {
	request, err := a.moveRequest(moves)
	if err != nil {
		return nil, err
	}
	ofPipeline, err := a.checkPipeline(ctx, w.stack, t.cdk)
	if err != nil {
		return nil, err
	}
	c := &Change{workspace: w, target: t, params: t.params.Values, takeOver: o.Adopt}
	outdated, err := missingRuns(ctx, w.store, w.stack)
	if err != nil {
		return nil, err
	}
	if outdated != nil {
		o.Notes = []string{outdated.String()}
	}
	if _, err := a.waits(); err != nil { // so that a typo shows before the approval
		return nil, err
	}
	unmatched, err := w.ignores.Check(w.graph)
	if err != nil {
		return nil, err
	}
	o.Notes = append(o.Notes, unmatched...)
	a.addThrowawayOptions(&o, w.stack)
	if !o.Throwaway {
		c.renamings = a.findRenamings(ctx, w, t, request.Pairs)
	}
	renamed := lists.Map(c.renamings, renaming.note)
	o.Notes = append(o.Notes, renamed...)
	if len(o.Selected) > 0 {
		o.Notes = append(o.Notes, words.PlanOnlySome.With(ShortList(o.Selected)).String())
	}
	o.Set = slices.Collect(maps.Keys(t.params.Values))
	o.Template.Listed = append(o.Template.Listed, t.params.ListedArgs(w.graph.Parameters)...)
	o.Notes = append(o.Notes, leftOutNotes(w)...)
	o.Uploads = func(p *plan.Plan) (map[string]string, []string) { return a.planAssets(ctx, c, p) }
	o.NoRefresh = a.Asked.NoRefresh
	o.Template.Expansions = t.expansions
	o.CDK = t.cdkBasis()
	w.guards = t.cdkGuards()
	o.AppStacks = a.appStacks(t)
	o.Template.App = t.appRef(w.graph)
	o.Source = a.sourceOf(ctx, w, w.graph.Path)
	o.Source.Accepted = a.acceptsSource(w.stack, o.Template.App)
	o.Template.Origins = t.origins()
	o.Template.ConfigEnv = t.configEnv()
	o.Template.Tags = t.tagArgs
	o.Tags = t.storedTags()
	o.CDK.HasAssets = t.hasBootstrapAssets()
	for _, note := range slices.Concat(t.notes, a.warnOfBuild(w, t), ofPipeline, t.cdkAnnotations(), a.warnOfCleanUp(ctx, w.stack, o.CDK)) {
		o.Notes = append(o.Notes, note.String())
	}
	a.addCloudFormationOptions(&o, w)
	if err := a.makePlan(ctx, c, t, moves, o); err != nil {
		for _, note := range renamed { // The former stack may be why, as when it has the exports.
			a.passOn(note)
		}
		return nil, err
	}
	return c, a.save(ctx, c)
}

// addCloudFormationOptions lets a plan ask what CloudFormation has, so that it creates no second copy (S5).
func (a *App) addCloudFormationOptions(o *planner.Options, w *workspace) {
	if !a.Asked.IgnoreCloudFormation {
		o.InCloudFormation = w.cloud.InCloudFormation
		o.CloudFormation = w.cloud.CloudFormation
	}
}

// makePlan gives a change its plan.
func (a *App) makePlan(ctx context.Context, c *Change, t *target, moves []string, o planner.Options) error {
	w := c.workspace
	c.onlySaved = t.deploysOnlySaved()
	c.planWith = func(ctx context.Context, v variation) (*plan.Plan, error) {
		o := o
		if len(v.takeOver) > 0 {
			o.Adopt = maps.Clone(v.takeOver)
			maps.Copy(o.Adopt, c.takeOver)
		}
		w, err := a.workspaceAfter(ctx, c, v.earlier)
		if err != nil {
			return nil, err
		}
		if err := a.addMoveOptions(&o, w, t, v.moves); err != nil {
			return nil, err
		}
		p, err := planner.Make(ctx, a.planEnv(w), w.graph, w.stack, o)
		if err != nil {
			return nil, fmt.Errorf("plan %s: %w", w.stack, err)
		}
		return p, nil
	}
	var err error
	c.Plan, err = c.planWith(ctx, variation{moves: moves})
	o.Uploads = nil // Further plans only serve the advice, and may be made while other stacks run.
	o.Early = nil
	if err == nil {
		_, err = c.Plan.Select(nil)
	}
	if err == nil {
		err = a.checkPlanLacksNoGuard(c.Plan)
	}
	if err == nil {
		c.impacts, err = planner.Impacts(ctx, w.store, c.Plan)
	}
	if err != nil {
		return err
	}
	runs, err := a.runs(ctx, c.Plan.Stack)
	c.storedOutputs = record.LastOutputs(runs)
	c.OnlyOutputs = changesOnlyOutputs(c.Plan, runs)
	return err
}

// workspaceAfter returns a change's workspace with the imports that some other plans would leave.
func (a *App) workspaceAfter(ctx context.Context, c *Change, earlier plan.Earlier) (_ *workspace, err error) {
	if len(earlier) == 0 || !slices.ContainsFunc(c.Plan.Basis.Answers, resource.Answered.IsFromStack) {
		return c.workspace, nil
	}
	w := *c.workspace
	w.earlier = earlier
	w.graph, err = planner.Bind(ctx, a.planEnv(&w), c.target.template, a.bindingAgain(ctx, c), w.stack, nil)
	return &w, err
}

// bindingAgain is for another graph of a planned change. No macro runs again.
func (a *App) bindingAgain(ctx context.Context, c *Change) template.Binding {
	t := *c.target
	t.basis = &c.Plan.Basis
	in := a.binding(&t, c.workspace.stack.Scope)
	in.Expand = a.expand(ctx, c.workspace, &t)
	return in
}

func (a *App) save(ctx context.Context, c *Change) error {
	if a.storeAwaitsUpgrade() {
		return nil
	}
	if err := plan.Save(ctx, c.workspace.store, c.Plan); err != nil {
		return fmt.Errorf("save the plan: %w", err)
	}
	return nil
}

// replan makes a change again, from its own template file and parameters. A deploy also gets more take-overs and moves.
func (a *App) replan(ctx context.Context, c *Change, more command.Once) (*Change, error) {
	switch p := c.Plan; {
	case len(p.Removes) > 0:
		return a.planRemoval(ctx, p.Stack, p.Removes...)
	case p.Verb == plan.VerbDestroy:
		return a.planDestroy(ctx, p.Stack, nil)
	case p.Verb == plan.VerbRollback:
		var r request
		r.Targets = []string{p.RolledBackRun}
		r.UndoUpdates = p.HasTemplate()
		return a.planRollbackOf(ctx, p.Stack, r)
	case p.Basis.AsOf != "":
		return a.replanAsOf(ctx, c, more)
	}
	return a.replanDeploy(ctx, c, more)
}

// replanDeploy makes a deploy's plan again, with more take-overs and moves.
func (a *App) replanDeploy(ctx context.Context, c *Change, more command.Once) (*Change, error) {
	p := c.Plan
	set := p.SetParameters()
	early := a.newEarlyReading([]string{p.Stack.Name}, true, p.Selected)
	if appOf(p) != nil && sharedCloudsOf(ctx) == nil { // The app, the early reads and the plan need only one connection.
		ctx = newSharedClouds().attach(ctx)
	}
	t, err := a.targetOfPlan(ctx, p, set)
	if err == nil {
		err = a.rerunApp(ctx, t, c, early)
	}
	if err != nil {
		return nil, err
	}
	maps.Copy(t.params.Inherited, c.params)
	t.lastOrigins = p.Template.Origins
	ref := t.relist(p.Template)
	w, err := a.openTemplate(ctx, t)
	if err != nil {
		return nil, err
	}
	if w.stack != p.Stack {
		return nil, wrongScope(p.Stack, w.stack.Scope)
	}
	for _, name := range t.planned.Keys() {
		if now := w.graph.Parameters[name]; set[name].HasSensitive() && now.IsSet() && !value.Equal(set[name], w.sealer.Seal(now)) {
			a.forgetParameter(t, name)
			return nil, words.LastPlanSecretDiffers.With(name, a.planCommand(p))
		}
	}
	takeOver, err := Assignments("--take-over", append(takeOverValues(p.TakeOvers()), more.TakeOver...))
	if err != nil {
		return nil, err
	}
	return a.planTemplate(ctx, w, t, append(p.MoveValues(), more.Moves...), planner.Options{
		Adopt:     takeOver,
		Template:  plan.TemplateRef{Given: ref.Given, Listed: ref.Listed, Kept: ref.Kept, Reset: ref.Reset},
		Selected:  p.Selected,
		Throwaway: p.Basis.Throwaway,
		Early:     early.take(p.Stack.Name),
	})
}

// relist drops the parameters that an earlier plan took from reclaim.yaml or samconfig.toml, which may have been edited since.
func (t *target) relist(ref plan.TemplateRef) plan.TemplateRef {
	if len(t.params.Listed) == 0 && t.sam == nil { // then omitted parameters keep their values
		return ref
	}
	for _, arg := range ref.Listed {
		name, _, _ := strings.Cut(arg, "=")
		delete(t.params.Inherited, name)
		t.planned = t.planned.Without(name)
	}
	ref.Listed = nil
	return ref
}

// PlanStack plans a stack with the template and parameters of its last deploy, or of its last plan if it was never deployed.
func (a *App) PlanStack(ctx context.Context, id record.StackID) (*Change, error) {
	status, err := a.Status(ctx, id)
	if err != nil {
		return nil, err
	}
	last, err := read(ctx, a, func(v record.View) (*plan.Plan, error) {
		if status.Template == "" {
			return plan.Last(v, id)
		}
		if p, err := plan.Load(v, status.fingerprint); p != nil || err != nil {
			if p != nil && p.Basis.AsOf != "" {
				p.Template.Given = release.GivenAtDeploy(v, id)
			}
			return asItRan(p, status.Template), err
		}
		basis, err := plan.LastBasis(v, id)
		set := basis.Parameters
		return &plan.Plan{Stack: id, Verb: plan.VerbDeploy, Basis: basis,
			Template: plan.TemplateRef{Path: status.Template, Parameters: set, Kept: set.Keys()}}, err
	})
	if err != nil {
		return nil, err
	}
	if last == nil || !last.HasTemplate() {
		return nil, words.NoKnownTemplate.With(a.Line("plan", "FILE", "--stack", id.Name))
	}
	last.Selected = nil
	last.UseFiles()
	last.Moves = nil
	return a.replan(ctx, &Change{Plan: a.inThisCheckout(last)}, command.Once{})
}

// planDestroy plans to delete a stack's resources, and saves the plan.
// It assumes that the earlier plans have run, so that their stacks import nothing any more.
func (a *App) planDestroy(ctx context.Context, id record.StackID, earlier plan.Earlier) (*Change, error) {
	if err := a.checkUnprotected(ctx, id); err != nil {
		return nil, err
	}
	present, err := a.stacksOfTrial(ctx, id)
	if err != nil {
		return nil, err
	}
	c, err := a.planRecords(ctx, id, func(env decide.Env) (*plan.Plan, error) {
		env.Earlier = earlier
		env.IgnoreProtection = a.Asked.IgnoreProtection
		return planner.MakeDestroy(ctx, env, id, present...)
	})
	if err != nil {
		return nil, err
	}
	return c, a.save(ctx, c)
}

// planRemoval plans to delete the given resources and nothing else. It does not save the plan.
func (a *App) planRemoval(ctx context.Context, id record.StackID, refs ...record.Ref) (*Change, error) {
	return a.planRecords(ctx, id, func(env decide.Env) (*plan.Plan, error) {
		return planner.MakeRemoval(ctx, env, id, refs...)
	})
}

func (a *App) planRecords(ctx context.Context, id record.StackID, build func(decide.Env) (*plan.Plan, error)) (*Change, error) {
	w, err := a.connect(ctx, id)
	if err != nil {
		return nil, err
	}
	a.cleanUpMacros(ctx, w)
	p, err := build(a.planEnv(w))
	if err != nil {
		return nil, fmt.Errorf("plan %s: %w", id, err)
	}
	return &Change{Plan: p, workspace: w}, nil
}
