package app

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/params"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A stored target has its template and parameters from an earlier run, instead of files and flags.
type stored struct {
	target
	run      *record.Execution
	source   *template.Source
	withheld value.Map // the hashes of its secret parameters, also of defaults
	notes    []string
	app      *plan.AppRef // nil unless the run's plan names a CDK app
}

// noSourceError says why a run's source cannot be used. It does not unwrap: nobody can mend an old template.
type noSourceError struct{ error }

// secrets are values that may be those of an earlier deploy.
type secrets struct {
	typed    map[string]string // a wrong one gets a note
	inMemory map[string]string
}

// loadStored reads a run's source and parameters.
func (a *App) loadStored(ctx context.Context, w *workspace, run *record.Execution) (*stored, error) {
	if run.Basis.Source == "" {
		return nil, noSourceError{words.SourceNone.With()}
	}
	s := &stored{run: run, target: target{file: run.Template, name: w.stack.Name, region: w.stack.Scope.Region}}
	var packed []byte
	err := w.store.Read(ctx, func(v record.View) (err error) {
		if p, _ := plan.Load(v, run.Plan); p != nil { // without it, the path stays that of the machine that deployed
			here := a.inThisCheckout(p).Template
			s.file = here.Path
			s.app = here.App
		}
		packed, err = v.Source(w.stack, run.Basis.Source)
		return err
	})
	switch {
	case errors.Is(err, record.ErrDamaged):
		return nil, noSourceError{err}
	case err != nil:
		return nil, err
	case packed == nil:
		return nil, noSourceError{words.SourcePruned.With(record.KeptDeploys)}
	}
	s.source, err = template.Unpack(packed, w.sealer)
	if err != nil {
		return nil, noSourceError{err}
	}
	s.template, err = s.source.Parse(s.file)
	if err != nil {
		return nil, noSourceError{err}
	}
	return s, a.useParameters(ctx, w, s, run.Basis)
}

// useParameters gives a stored target the parameters of a basis.
func (a *App) useParameters(ctx context.Context, w *workspace, s *stored, basis record.Basis) error {
	set, err := a.decryptedParameters(ctx, w.stack, basis.Parameters, basis)
	s.params.Values = params.Readable(set)
	s.withheld = value.Map{}
	for _, p := range s.template.Parameters() {
		if kind := cmp.Or(set[p.Name].Kind(), p.Default.Kind()); kind != value.Hash {
			continue
		}
		s.withheld[p.Name] = p.Default
		if set[p.Name].IsSet() {
			s.withheld[p.Name] = set[p.Name]
		}
	}
	return err
}

func (s *stored) withholds(name string) bool { return s.withheld[name].IsSet() }

// giveSecrets fills in the withheld parameters whose values are known. Only the value of that time counts, whatever its origin.
func (a *App) giveSecrets(w *workspace, s *stored, known secrets) {
	listed, _ := a.listed(s.name) // the workspace has read the file
	for _, p := range s.template.Parameters() {
		if !s.withholds(p.Name) {
			continue
		}
		supplied, _ := a.supplied.Load(a.parameterKey(&s.target, p.Name))
		answered, _ := supplied.(string)
		exported := a.Getenv(params.Variable(p.Name))
		candidates := []string{known.typed[p.Name], known.inMemory[p.Name], exported, listed.Parameters[p.Name], answered}
		i := slices.IndexFunc(candidates, func(text string) bool { return p.Hashes(text, s.withheld[p.Name], w.sealer) })
		if i >= 0 {
			s.params.Values[p.Name] = candidates[i]
		} else if known.typed[p.Name] != "" {
			s.notes = append(s.notes, words.SecretNotTheOld.With(p.Name, s.run.ID).String())
		}
	}
}

// bindStored gives the workspace its graph. basis has the answers to its lookups, so that no latest image or zone moves.
func (a *App) bindStored(ctx context.Context, w *workspace, s *stored, basis record.Basis) (err error) {
	in := a.binding(&s.target, w.stack.Scope)
	in.Source = s.source
	in.Withheld = s.withheld
	w.graph, err = planner.Bind(ctx, a.planEnv(w), s.template, in, w.stack, &basis)
	if a.fetchSchemas(ctx, &s.target, a.Types.outdated(err)) { // this machine has never seen one of the types
		w.graph, err = planner.Bind(ctx, a.planEnv(w), s.template, in, w.stack, &basis)
	}
	if err == nil {
		a.showToTracer(ctx, w)
		return nil
	}
	needed, ok := errors.AsType[template.SecretDecidesError](err)
	for _, p := range s.template.Parameters() {
		if ok && needed.Parameter == p.Name {
			return ParameterError{err, p, a.parameterKey(&s.target, p.Name)}
		}
	}
	return err
}

// options are those of a plan of the stored target.
func (s *stored) options(w *workspace) planner.Options {
	set := slices.Concat(slices.Collect(maps.Keys(s.params.Values)), s.run.Basis.Parameters.Keys())
	return planner.Options{
		Template: plan.TemplateRef{App: s.app, Given: s.params.GivenArgs(w.graph.Parameters, fileutil.Absolute)},
		Set:      set,
		Notes:    s.notes,
		Stored:   &planner.Stored{Run: s.run, MissingAsset: missingUpload(w)},
	}
}

// missingUpload returns planner.Stored.MissingAsset for a stack.
func missingUpload(w *workspace) func(context.Context, []string) (string, error) {
	return func(ctx context.Context, texts []string) (string, error) {
		for _, upload := range assetsOf(w) {
			if !slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, upload.Key) }) {
				continue
			}
			if published, err := w.cloud.Publisher().Published(ctx, upload); err != nil || !published {
				return upload.Store + "/" + upload.Key, err
			}
		}
		return "", nil
	}
}

// planAsOf is makeAsOf, and saves the plan. If only saving fails, it returns both the change and the error.
func (a *App) planAsOf(ctx context.Context, r request) (*Change, error) {
	c, err := a.makeAsOf(ctx, r)
	if err != nil {
		return nil, err
	}
	return c, a.save(ctx, c)
}

// makeAsOf plans an ordinary deploy of an earlier run's source, with that run's parameters unless the request has others.
func (a *App) makeAsOf(ctx context.Context, r request) (*Change, error) {
	given, err := params.Parse(r.Parameters)
	if err != nil {
		return nil, err
	}
	w, s, err := a.openAsOf(ctx, r.AsOf)
	if err != nil {
		return nil, err
	}
	if named := cmp.Or(r.target, r.Stack); named != "" && !w.stack.Matches(named) {
		return nil, words.AsOfTemplate.With(r.AsOf, w.stack.Name, named)
	}
	if len(r.Reset) > 0 {
		return nil, words.AsOfParameters.With()
	}
	if len(r.Tags) > 0 || r.ConfigEnv != "" {
		return nil, words.AsOfSettings.With()
	}
	if deploys(r.Invocation) {
		if err := a.CheckUnlocked(ctx, w.stack); err != nil {
			return nil, err
		}
	}
	a.giveSecrets(w, s, secrets{})
	maps.Copy(s.params.Values, given)
	s.params.Given = r.Parameters
	basis, err := a.basisAsOf(ctx, s.run)
	if err == nil {
		err = a.bindStored(ctx, w, s, basis)
	}
	if err != nil {
		return nil, err
	}
	takeOver, err := takeOversByID(w.graph, r.TakeOver)
	if err != nil {
		return nil, err
	}
	asked := a.invocationOfTarget(&s.target, w, takeOver)
	asked.AsOf = r.AsOf
	a.findOwnEnvs(ctx, &s.target)
	if err := a.checkMayDeployUnsaved(&s.target, r, asked); err != nil {
		return nil, err
	}
	_, inApp, _ := assembly.Owning(s.file) // A stored source does without its assembly.
	ofPipeline, err := a.checkPipeline(ctx, w.stack, inApp)
	if err != nil {
		return nil, err
	}
	o := s.options(w)
	o.Notes = append(o.Notes, lists.Map(ofPipeline, words.Fact.String)...)
	o.Adopt = takeOver
	if deploys(r.Invocation) {
		r.Only = a.withoutRemoved(ctx, w, r.Only)
	}
	o.Selected = r.Only
	o.NoRefresh = a.Asked.NoRefresh
	a.addCloudFormationOptions(&o, w)
	a.addThrowawayOptions(&o, w.stack)
	c := &Change{workspace: w, params: s.params.Values, takeOver: takeOver}
	if err := a.makePlan(ctx, c, &s.target, r.Moves, o); err != nil {
		return nil, a.withWayBack(ctx, w.stack, err)
	}
	c.asked = asked
	c.asked.Only = r.Only
	c.asked.Moves = r.Moves
	return c, nil
}

// openAsOf opens the stack of a run, and loads that run's source.
func (a *App) openAsOf(ctx context.Context, id string) (*workspace, *stored, error) {
	stack, err := a.FindRun(ctx, id)
	if err != nil {
		return nil, nil, err
	}
	w, err := a.connect(ctx, stack)
	if err != nil {
		return nil, nil, err
	}
	runs, err := a.runs(ctx, stack)
	if err != nil {
		return nil, nil, err
	}
	at := slices.IndexFunc(runs, func(e record.Execution) bool { return e.ID == id })
	if err := planner.CheckNotHandedOver(runs[at:]); err != nil {
		return nil, nil, err
	}
	s, err := a.loadStored(ctx, w, &runs[at])
	if lacking, ok := errors.AsType[noSourceError](err); ok {
		err = words.SourceUnusable.With(id, lacking, a.Line("history", a.ShortName(ctx, stack)))
	}
	return w, s, err
}

// basisAsOf returns a run's basis for a new deploy. What other stacks export is asked again, since their old values may name nothing.
func (a *App) basisAsOf(ctx context.Context, run *record.Execution) (record.Basis, error) {
	runs, err := a.runs(ctx, run.Stack)
	basis := run.Basis
	basis.StackID = cmp.Or(record.StackIDOf(runs), basis.StackID)
	basis.Answers = slices.DeleteFunc(slices.Clone(basis.Answers), func(a resource.Answered) bool {
		return a.Kind == resource.LookupExport || a.Kind == resource.LookupOutput
	})
	return basis, err
}

// reopenStored binds a saved plan of a stored source.
func (a *App) reopenStored(ctx context.Context, p *plan.Plan, r request) (*Change, error) {
	given, err := params.Parse(r.Parameters)
	if err != nil {
		return nil, err
	}
	w, s, err := a.openAsOf(ctx, p.Basis.AsOf)
	if err == nil {
		err = a.useParameters(ctx, w, s, p.Basis)
	}
	if err != nil {
		return nil, err
	}
	a.giveSecrets(w, s, secrets{})
	maps.Copy(s.params.Values, given)
	if err := a.bindStored(ctx, w, s, p.Basis); err != nil {
		return nil, err
	}
	if err := a.checkCanRun(ctx, p, w, &s.target); err != nil {
		return nil, err
	}
	takeOver, err := takeOversByID(w.graph, r.TakeOver)
	if err != nil {
		return nil, err
	}
	_, err = a.recheckSaved(ctx, w, p) // the answers are meant to be old
	a.findOwnEnvs(ctx, &s.target)
	return &Change{Plan: p, workspace: w, params: s.params.Values, takeOver: takeOver, onlySaved: s.deploysOnlySaved()}, err
}

// replanAsOf makes a deploy of a stored source again.
func (a *App) replanAsOf(ctx context.Context, c *Change, more command.Once) (*Change, error) {
	var r request
	r.AsOf = c.Plan.Basis.AsOf
	r.TakeOver = append(takeOverValues(c.Plan.TakeOvers()), more.TakeOver...)
	r.Only = c.Plan.Selected
	r.Moves = append(c.Plan.MoveValues(), more.Moves...)
	for _, arg := range c.Plan.Template.Given {
		name, _, _ := strings.Cut(arg, "=")
		if text, known := c.params[name]; known {
			r.Parameters = append(r.Parameters, name+"="+text)
		} else if !command.IsSecret(arg) {
			r.Parameters = append(r.Parameters, arg)
		}
	}
	return a.planAsOf(ctx, r)
}
