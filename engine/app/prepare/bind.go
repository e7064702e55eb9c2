package prepare

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/serverless"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/planner"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// LoadTemplate parses the target's template, and merges in its settings and parameters. It reports only syntax errors
// in the template; binding reports the other problems.
func (sl *Selector) LoadTemplate(t *Target) (err error) {
	if err := t.joinAssembly(); err != nil {
		return err
	}
	if err := sl.joinCDKSettings(t); err != nil {
		return err
	}
	t.File = serverless.StateIn(t.File)
	sl.readsTemplate(t)
	if err := cmp.Or(t.checkBuildExists(), t.checkPackageExists()); err != nil {
		return err
	}
	t.Template, err = template.ParseFile(fileutil.Absolute(t.File))
	if t.Template == nil {
		return err
	}
	if err := t.checkNotServiceConfig(err); err != nil {
		return err
	}
	sl.maskSecretsIn(t, t.Template)
	t.project, err = sl.Project()
	if err != nil {
		return err
	}
	if err := sl.joinPackage(t); err != nil {
		return err
	}
	t.listedTags = t.project.Tags(t.Name)
	t.listSAMParameters()
	variables, err := t.Params.Merge(t.Template.Parameters(), sl.Getenv)
	for _, name := range t.Params.FromEnvironment { // An error may quote a value before any plan has it.
		sl.Mask.Suspect(t.Params.Values[name])
	}
	if len(variables) > 0 {
		sl.TellOnce(words.UsingVariables.With(workspace.ShortList(variables)))
	}
	for _, warning := range t.Params.Warnings(t.Template.Parameters(), sl.Getenv) {
		sl.Tell(warning)
	}
	sl.recallParameters(t)
	return err
}

// Validate checks a template without calling AWS or requiring parameter values. It returns the file's name and its
// resource graph.
func (sl *Selector) Validate(ctx context.Context, m *Member) (file string, g *template.Graph, err error) {
	t, err := sl.ResolveTarget(ctx, m.Request)
	if err != nil {
		return "", nil, err
	}
	g, err = sl.BindOffline(t)
	if err == nil {
		sl.checkMovedTargets(t)
		sl.warnOfStrayGuardsOffline(ctx, t)
		sl.warnOfIdleTypes(t, g)
		sl.warnOfSettingsNearTemplate(t.Name, t.File)
		err = sl.checkListedPatterns(t)
	}
	problems, _ := errors.AsType[template.Problems](err)
	for _, typ := range sl.Types.Outdated(err) {
		if slices.ContainsFunc(problems, func(p template.Problem) bool { return p.Type == typ && p.Kind == template.UnsupportedType }) {
			sl.Tell(words.TypeNotOffline.With(typ))
		}
	}
	return t.File, g, t.Relabel(err)
}

// BindOffline loads a template and binds it without calling AWS. Parameters may lack values.
func (sl *Selector) BindOffline(t *Target) (*template.Graph, error) {
	if err := sl.LoadTemplate(t); err != nil {
		return nil, err
	}
	in := sl.OfflineBinding(t)
	in.MayLackParameters = true
	return t.Template.Bind(in)
}

// OpenTemplate loads a template, opens its stack, and binds the template to that stack. It checks the template first,
// so that a template which fails that check does not create a store.
func (sl *Selector) OpenTemplate(ctx context.Context, t *Target) (w *workspace.Stack, err error) {
	defer func() { err = sl.askable(t, t.Relabel(err)) }()
	var ahead sync.WaitGroup
	defer ahead.Wait()
	ahead.Go(func() { // no migration, because the template may still turn out to be invalid
		if st, err := sl.StoreWith(workspace.StoreOptions{AsItIs: true}); err == nil {
			optional.Step(st.ReadAhead(ctx, t.Name))
		}
	})
	if err := sl.LoadTemplate(t); err != nil {
		return nil, err
	}
	if t.storeErr != nil {
		return nil, t.storeErr
	}
	if err := sl.RouteTarget(ctx, t); err != nil {
		return nil, err
	}
	graph, err := sl.CheckTemplate(ctx, t)
	if err == nil && t.Basis == nil {
		_, err = sl.CreateStore(false)
	}
	if err != nil {
		return nil, err
	}
	w, err = sl.OpenNamed(ctx, t.Name, t.FallbackRegion(), sl.typesOf(t))
	if err != nil {
		return nil, err
	}
	w.Graph = graph
	w.Earlier = t.earlier
	if err := sl.bindToStack(ctx, w, t); err != nil {
		return w, sl.blameUndeployed(ctx, t, err)
	}
	sl.ShowToTracer(ctx, w)
	sl.readsContents(w.Graph)
	return w, nil
}

// CheckTemplate binds a template before its account and Region are known, to find errors early. It returns a nil graph
// and no error if the template binds only with the last deploy's parameters.
func (sl *Selector) CheckTemplate(ctx context.Context, t *Target) (*template.Graph, error) {
	bind := func(t *Target) (*template.Graph, error) {
		graph, err := t.Template.Bind(sl.OfflineBinding(t))
		if sl.fetchSchemas(ctx, t, sl.Types.Outdated(err)) {
			return t.Template.Bind(sl.OfflineBinding(t))
		}
		return graph, err
	}
	graph, err := bind(t)
	if err == nil {
		return graph, nil
	}
	// Migrate an older store only if the template may need parameter values from it.
	mayLack := slices.ContainsFunc(t.Template.Parameters(), func(p template.Parameter) bool { return t.Params.MayKeep(p) && !p.Default.IsSet() })
	_, storeErr := sl.StoreWith(workspace.StoreOptions{AsItIs: !mayLack})
	if mayLack && errors.Is(storeErr, record.ErrOlder) {
		return nil, storeErr
	}
	if storeErr != nil {
		return nil, err
	}
	// The account is not known yet, so try the stored parameters of each stack with this name.
	sameNamed, storeErr := sl.StacksNamed(ctx, t.Name)
	if storeErr != nil {
		return nil, storeErr
	}
	for _, id := range sameNamed {
		candidate := *t
		runs, storeErr := sl.Runs(ctx, id)
		if storeErr == nil {
			_, storeErr = sl.KeepParameters(ctx, id, runs, &candidate)
		}
		if record.SkipDamaged(storeErr) != nil {
			return nil, storeErr
		}
		if storeErr != nil || len(candidate.Params.Kept) == 0 {
			continue
		}
		_, err = bind(&candidate)
		if err == nil {
			break
		}
	}
	return nil, err
}

// OfflineBinding returns the inputs for binding a target's template without calling AWS. The account and Region stay
// unknown.
func (sl *Selector) OfflineBinding(t *Target) template.Binding {
	var scope resource.Scope
	if types := sl.typesOf(t); len(types) > 0 && sl.Types.AllLocal(types) {
		scope = sl.LocalScope()
	}
	return sl.Binding(t, scope)
}

// maskSecretsIn keeps the passwords and keys in one of a target's templates out of the errors in a CI log.
func (sl *Selector) maskSecretsIn(t *Target, parsed *template.Template) {
	sl.Mask.SuspectPasswordsIn(parsed)
	sl.Mask.SuspectResolvedIn(parsed)
	if t.CDK != nil {
		sl.Mask.SuspectKeysIn(parsed)
	}
}

// Binding returns the inputs, such as parameters, tags and schemas, for binding a target's template in an account and
// Region.
func (sl *Selector) Binding(t *Target, scope resource.Scope) template.Binding {
	in := template.Binding{
		Stack:      t.Name,
		Scope:      scope,
		Parameters: t.Params.Values,
		Tags:       t.Tags(),
		Schemas:    sl.Types.Lookup,
		Known:      sl.Types.Names,
		Refused:    sl.Types.Refused,
		OnNested:   func(nested *template.Template) { sl.maskSecretsIn(t, nested) },
	}
	if c := t.samGuards(); c != nil {
		in.CodeGuards = c.Code
	}
	if p := t.Package(); p != nil && p.Encrypts {
		in.CodeGuards.Encrypts = true
	}
	if t.CDK != nil {
		in.Assets = t.CDK.Assets
		in.MayBeEmpty = true
		in.Synthesized = true
	} else {
		in.Reading = sl.noteReading
	}
	return in
}

// typesOf returns the resource types that determine whether the stack needs an AWS connection. It adds an AWS type for
// a CDK stack, which needs a connection even if it is empty.
func (sl *Selector) typesOf(t *Target) []string {
	if t.CDK != nil {
		return append(t.Template.Types(), sl.Types.AnyCloudType()...)
	}
	return t.Template.Types()
}

// bindToStack loads the stack's runs, and its previous parameters and tags. It then binds the template again if those
// values, the scope or any lookups can change the graph.
func (sl *Selector) bindToStack(ctx context.Context, w *workspace.Stack, t *Target) error {
	if t.recorded.Name != "" && t.recorded != w.ID { // Do not duplicate a recorded stack in another account or Region.
		return workspace.WrongScope(t.recorded, w.ID.Scope)
	}
	var err error
	t.runs, err = sl.Runs(ctx, w.ID)
	if err != nil {
		return err
	}
	if err := t.checkCDKStack(w.ID); err != nil {
		return err
	}
	t.reminders = nil
	if len(t.runs) == 0 {
		sl.warnOfSameName(ctx, w.ID, t)
	}
	sl.warnOfSettingsNearTemplate(w.ID.Name, t.File)
	sl.warnOfSameFile(ctx, w.ID, t)
	last, err := sl.KeepParameters(ctx, w.ID, t.runs, t)
	if err := cmp.Or(err, t.Params.CheckSecrets(t.Template.Parameters(), last, w.Sealer)); err != nil {
		return err
	}
	keepsTags := t.keepTags()
	boundToScope := w.Graph != nil && w.Graph.Scope == w.ID.Scope
	keepsValues := keepsTags || len(t.Params.Kept) > 0
	if boundToScope && !keepsValues && len(w.Graph.Lookups) == 0 {
		return nil
	}
	in := sl.Binding(t, w.ID.Scope)
	in.Expand = sl.expand(ctx, w, t)
	w.Graph, err = sl.BindOnline(ctx, w, t, in, t.runs)
	if err != nil && len(t.Params.Kept) > 0 {
		sl.Tell(words.ParametersKept.With(workspace.ShortList(t.Params.Kept)))
	}
	return err
}

// BindOnline binds a template with the values that it looks up. It fetches the schemas that the offline check did not
// ask for, such as that of a resource whose condition depends on the Region.
func (sl *Selector) BindOnline(ctx context.Context, w *workspace.Stack, t *Target, in template.Binding,
	runs []record.Execution) (*template.Graph, error) {
	graph, err := planner.Bind(ctx, sl.PlanEnv(w), t.Template, in, w.ID, runs, t.Basis)
	fetched := sl.fetchSchemas(ctx, t, sl.Types.Outdated(err))
	if fetched {
		return planner.Bind(ctx, sl.PlanEnv(w), t.Template, in, w.ID, runs, t.Basis)
	}
	return graph, err
}

// Relabel makes a template's problems name the file as the user typed it.
func (t *Target) Relabel(err error) error {
	problems, ok := errors.AsType[template.Problems](err)
	if !ok {
		return err
	}
	problems = slices.Clone(problems)
	path := fileutil.Absolute(t.File)
	for i := range problems {
		if problems[i].File == path {
			problems[i].File = t.File
		}
	}
	return problems
}

// fetchSchemas asks AWS for current schemas, and reports whether any was new.
func (sl *Selector) fetchSchemas(ctx context.Context, t *Target, types []string) (updated bool) {
	if len(types) == 0 {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, workspace.SchemaTimeout)
	defer cancel()
	var cloud workspace.Cloud
	listed, err := sl.Listed(t.Name)
	if err == nil {
		cloud, err = sl.OpenCloudOf(ctx, t.Name, listed, t.region, types)
	}
	for i := 0; err == nil && i < len(types); i++ {
		var learned bool
		learned, err = cloud.Learn(ctx, types[i])
		updated = updated || learned
	}
	if err != nil {
		sl.Tell(words.TypeSchemasUnread.With(strings.Join(types, ", "), err))
	}
	return updated
}
