package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

var fingerprintPrefix = lazy.Regexp(`^[0-9a-f]{4,}$`)

// LoadPlan reads a plan from a file, or from the store by the start of its fingerprint.
func (a *App) LoadPlan(ctx context.Context, name string) (*plan.Plan, error) {
	b, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) && fingerprintPrefix().MatchString(name) {
		return read(ctx, a, func(v record.View) (*plan.Plan, error) { return plan.Find(v, name) })
	}
	if err != nil {
		return nil, fmt.Errorf("read plan: %w", err)
	}
	p, err := plan.Decode(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return p, nil
}

// LastPlan returns the newest saved plan of the given stacks, or nil.
func (a *App) LastPlan(ctx context.Context, ids ...record.StackID) (*plan.Plan, error) {
	return read(ctx, a, func(v record.View) (newest *plan.Plan, _ error) {
		for _, id := range ids {
			p, err := plan.Last(v, id)
			if err != nil {
				return nil, err
			}
			if p != nil && (newest == nil || p.MadeAt.After(newest.MadeAt)) {
				newest = p
			}
		}
		return newest, nil
	})
}

// ChangeAsSaved returns a saved plan for reading, without checking that it still fits.
func (a *App) ChangeAsSaved(ctx context.Context, p *plan.Plan) *Change {
	a.warnIfImportedSince(ctx, p)
	runs, err := a.runs(ctx, p.Stack) // A copied file can be read without its store.
	return &Change{Plan: p, OnlyOutputs: err == nil && changesOnlyOutputs(p, runs), storedOutputs: record.LastOutputs(runs)}
}

// warnIfImportedSince corrects a plan of a trial, whose notes say that a destroy deletes nothing. The plan itself must stay as it was saved.
func (a *App) warnIfImportedSince(ctx context.Context, p *plan.Plan) {
	runs, _ := a.runs(ctx, p.Stack) // A plan file can be read without its store.
	if record.ImportedSince(runs, p.MadeAt) {
		a.notify(words.ImportFinishedSincePlan.With(p.Stack.Name))
	}
}

// reopen binds a saved deploy plan. It checks that template, parameters, store, account and region are still the plan's.
// r provides what a plan file cannot: secret Parameters, and the consent to TakeOver.
func (a *App) reopen(ctx context.Context, p *plan.Plan, r request) (*Change, error) {
	a.warnIfImportedSince(ctx, p)
	if p.Verb != plan.VerbDeploy {
		return nil, words.PlanOfOtherVerb.With(words.Short(p.Fingerprint), p.Verb, a.Command(a.invocationOf(p)))
	}
	if p.Basis.AsOf != "" {
		return a.reopenStored(ctx, p, r)
	}
	p, err := a.relocatedPlan(ctx, p)
	if err != nil {
		return nil, err
	}
	t, err := a.targetOfPlan(ctx, p, p.Template.Parameters)
	if err != nil {
		return nil, err
	}
	t.basis = &p.Basis
	t.region = "" // a plan file must not choose where calls go
	t.expansions = p.Template.Expansions
	t.earlier = r.earlier
	t.params.Values, err = params.Parse(r.Parameters)
	if err := cmp.Or(err, a.checkTemplateUnchanged(p)); err != nil {
		return nil, err
	}
	w, err := a.openTemplate(ctx, t)
	if err != nil {
		return nil, err
	}
	if was := p.Basis.CDK.Stack; was != "" && was != t.cdkBasis().Stack {
		return nil, blockedBy(words.AssemblyMoved.With(t.file, was))
	}
	if err := a.checkCanRun(ctx, p, w, t); err != nil {
		return nil, err
	}
	if p.AsksCloudFormation { // The app may have gained its pipeline since.
		if _, err := a.checkPipeline(ctx, w.stack, t.cdk); err != nil {
			return nil, err
		}
	}
	takeOver, err := takeOversByID(w.graph, r.TakeOver)
	if err != nil {
		return nil, err
	}
	changed, err := a.recheckSaved(ctx, w, p)
	for _, fact := range changed {
		a.notify(fact)
	}
	c := &Change{Plan: p, workspace: w, target: t, params: t.params.Values, takeOver: takeOver, onlySaved: t.deploysOnlySaved()}
	runs, _ := a.runs(ctx, p.Stack) // Without them all outputs count as new, and later stacks wait.
	c.storedOutputs = record.LastOutputs(runs)
	if err == nil {
		c.impacts, err = planner.Impacts(ctx, w.store, p)
	}
	return c, err
}

// withImportsSettled returns the change with the imports filled in that its plan waits for.
func (a *App) withImportsSettled(ctx context.Context, c *Change) (*Change, error) {
	w := *c.workspace
	settled := *c
	settled.workspace = &w
	var err error
	settled.Plan, w.graph, err = planner.Settle(ctx, a.planEnv(&w), c.target.template, a.bindingAgain(ctx, c), c.Plan)
	return &settled, c.target.relabel(err)
}

// targetOfPlan returns the template and the settings that a plan was made from. Omitted parameters get the inherited values.
func (a *App) targetOfPlan(ctx context.Context, p *plan.Plan, inherited value.Map) (*target, error) {
	inherited, err := a.decryptedParameters(ctx, p.Stack, inherited, p.Basis)
	if err != nil {
		return nil, err
	}
	t := &target{file: p.Template.Path, name: p.Stack.Name, region: p.Stack.Scope.Region, planned: p.SetParameters(),
		params: params.Set{Values: map[string]string{}, Inherited: params.Readable(inherited)}}
	t.plannedFor = p.Stack
	if ref := appOf(p); ref != nil {
		t.appDir = ref.Dir
		t.appTags = ref.Tags
	}
	listed, err := a.listed(t.name)
	if listed.Template == t.file {
		t.params.Listed = listed.Parameters // may have the secrets
	}
	return t, cmp.Or(err, t.giveTags(p.Template.Tags), a.rejoinSAMConfig(ctx, t, p.Template))
}

// stalePlan refuses a saved plan, and names the command that makes it again.
func (a *App) stalePlan(p *plan.Plan, why words.Fact) error {
	return blockedBy(stalePlanError{words.SavedPlanStale.With(why, a.planCommand(p)), why})
}

// stalePlanError keeps the reason apart, so that a rollout can name another command.
type stalePlanError struct {
	words.Fact
	why words.Fact
}

func (e stalePlanError) Unwrap() error { return e.Fact }

func (a *App) checkTemplateUnchanged(p *plan.Plan) error {
	b, err := os.ReadFile(p.Template.Path)
	if err != nil {
		return blockedBy(words.PlanNeedsTemplate.With(err, a.Line("plan", "FILE", "--stack", p.Stack.Name)))
	}
	if fileutil.Digest(b) != p.Template.SHA256 {
		return a.stalePlan(p, words.TemplateChanged.With(p.Template.Path))
	}
	return nil
}

// checkCanRun returns the first reason why a saved plan, bound again to w and t, must not run.
func (a *App) checkCanRun(ctx context.Context, p *plan.Plan, w *workspace, t *target) error {
	return cmp.Or(a.checkPlanFits(p, w, t), a.checkIgnored(p, w), a.checkDeclared(p), a.CheckUnlocked(ctx, w.stack),
		a.checkGuardsKnown(ctx, p, w), a.checkParametersKept(ctx, p), a.checkPolicyOrder(p, w.graph))
}

// checkPlanFits refuses a saved plan unless store, stack, parameters and nested sources are still those that it was made with.
func (a *App) checkPlanFits(p *plan.Plan, w *workspace, t *target) error {
	if p.StoreID != w.store.ID() {
		return blockedBy(words.PlanOfOtherStore.With(p.StoreID, w.store.Dir(), w.store.ID()))
	}
	if p.Stack != w.stack {
		return blockedBy(words.PlanOfOtherScope.With(p.Stack, w.stack.Scope, project.ScopeHint))
	}
	now := w.sealer.SealMap(w.graph.Parameters)
	for _, name := range now.Keys() {
		switch planned := p.Template.Parameters[name]; {
		case value.Equal(now[name], planned):
		case value.Equal(w.graph.Parameters[name], planned): // an earlier release took only NoEcho parameters for secrets
		case now[name].HasSensitive():
			a.forgetParameter(t, name)
			return blockedBy(words.PlanSecretDiffers.With(name, command.Secret(name)))
		default:
			return a.stalePlan(p, words.ParameterChanged.With(name, planned, now[name]))
		}
	}
	if w.graph.Sources != p.Template.Sources {
		return a.stalePlan(p, words.SourcesChanged.With())
	}
	return nil
}

// checkParametersKept refuses a saved plan of a whole stack if a later deploy has set a parameter to another value. The run would store
// the plan's value, and leave the other one on the resources that the plan found unchanged.
func (a *App) checkParametersKept(ctx context.Context, p *plan.Plan) error {
	last, err := a.lastDeploy(ctx, p.Stack)
	if err != nil || !last.Began.After(p.MadeAt) || len(p.Selected) > 0 {
		return err
	}
	for _, name := range last.Basis.Parameters.Keys() {
		planned, isDeclared := p.Template.Parameters[name]
		if isDeclared && !value.Equal(planned, last.Basis.Parameters[name]) {
			return a.stalePlan(p, words.ParameterSetSince.With(last.ID, name, p.Stack.Name))
		}
	}
	return nil
}

// checkIgnored refuses a saved plan that would write a path which reclaim.yaml has come to ignore since.
// Other edits of the file do not matter, because the plan names the paths that it leaves alone.
func (a *App) checkIgnored(p *plan.Plan, w *workspace) error {
	for i := range p.Items {
		it := &p.Items[i]
		r := w.graph.Resource(it.ID)
		if r == nil || it.Removal || !it.CanRun() {
			continue
		}
		for _, ignored := range w.ignores.For(r.ID, r.Construct(), r.Schema) {
			writes := func(f diff.Field) bool { return f.Changes() && f.Path.Overlaps(ignored.Path) }
			if !it.Manages(ignored.Path) && slices.ContainsFunc(it.Fields, writes) {
				return a.stalePlan(p, words.NowIgnored.With(ignored.Path, it.ID))
			}
		}
	}
	return nil
}

// checkDeclared refuses a declaration that comes after the review of a saved plan.
func (a *App) checkDeclared(p *plan.Plan) error {
	if a.declaresThrowaway(p.Stack) && !p.Basis.Throwaway {
		inv := a.invocationOf(p).As(command.Plan)
		inv.Throwaway = a.Asked.Throwaway
		return words.ThrowawaySaved.With(a.Command(inv))
	}
	return nil
}

// recheckSaved refuses a plan that no longer fits the store or CloudFormation. It lists the lookups whose answers have changed.
func (a *App) recheckSaved(ctx context.Context, w *workspace, p *plan.Plan) ([]words.Fact, error) {
	changed, err := planner.Overtaken(ctx, a.planEnv(w), p)
	if err != nil {
		return changed, err
	}
	var o planner.Options
	a.addCloudFormationOptions(&o, w)
	notes, err := planner.RecheckCloudFormation(ctx, a.planEnv(w), w.graph, p, o)
	for _, note := range notes {
		a.passOn(note)
	}
	return changed, err
}
