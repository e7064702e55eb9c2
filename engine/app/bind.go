package app

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/planner"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// loadTemplate is the only place that loads a template for use. Binding it reports all problems except broken syntax.
func (a *App) loadTemplate(t *target) (err error) {
	if err := t.joinAssembly(); err != nil {
		return err
	}
	if err := a.joinCDKSettings(t); err != nil {
		return err
	}
	a.readsTemplate(t)
	if err := t.checkBuildExists(); err != nil {
		return err
	}
	t.template, err = template.ParseFile(fileutil.Absolute(t.file))
	if t.template == nil {
		return err
	}
	file, err := a.Project()
	if err != nil {
		return err
	}
	t.listedTags = file.Tags(t.name)
	t.listSAMParameters()
	variables, err := t.params.Merge(t.template.Parameters(), a.Getenv)
	if len(variables) > 0 {
		a.notifyOnce(words.UsingVariables.With(ShortList(variables)))
	}
	for _, doubt := range t.params.Doubts(t.template.Parameters(), a.Getenv) {
		a.notify(doubt)
	}
	a.recallParameters(t)
	return err
}

// Validate checks a template offline, also without values for its parameters. It returns the file's name and its resources.
func (a *App) Validate(ctx context.Context, m *Member) (file string, g *template.Graph, err error) {
	t, err := a.resolveTarget(ctx, m.request)
	if err != nil {
		return "", nil, err
	}
	g, err = a.bindOffline(t)
	if err == nil {
		a.checkMovedTargets(t)
		a.warnOfStrayGuardsOffline(ctx, t)
		a.warnOfIdleTypes(t.name, g)
		a.warnOfUnusedGuards(t)
		err = a.checkListedPatterns(t.name)
	}
	problems, _ := errors.AsType[template.Problems](err)
	for _, typ := range a.Types.outdated(err) {
		if slices.ContainsFunc(problems, func(p template.Problem) bool { return p.Type == typ && p.Kind == template.UnsupportedType }) {
			a.notify(words.TypeNotOffline.With(typ))
		}
	}
	return t.file, g, t.relabel(err)
}

// bindOffline loads a template and binds it as far as that works without an account and without values for its parameters.
func (a *App) bindOffline(t *target) (*template.Graph, error) {
	if err := a.loadTemplate(t); err != nil {
		return nil, err
	}
	in := a.offlineBinding(t)
	in.MayLackParameters = true
	return t.template.Bind(in)
}

// openTemplate loads a template and binds it to its stack. It finds the template's problems before it creates a store.
func (a *App) openTemplate(ctx context.Context, t *target) (w *workspace, err error) {
	defer func() { err = a.askable(t, t.relabel(err)) }()
	var ahead sync.WaitGroup
	defer ahead.Wait()
	ahead.Go(func() { // no migration, because the template may still turn out to be invalid
		if st, err := a.openStore(StoreOptions{AsItIs: true}); err == nil {
			_ = st.ReadAhead(ctx, t.name) // errors come up again on first use
		}
	})
	if err := a.loadTemplate(t); err != nil {
		return nil, err
	}
	if err := a.routeTarget(ctx, t); err != nil {
		return nil, err
	}
	graph, err := a.checkTemplate(ctx, t)
	if err == nil && t.basis == nil {
		_, err = a.createStore(false)
	}
	if err != nil {
		return nil, err
	}
	w, err = a.openNamed(ctx, t.name, t.fallbackRegion(), a.typesOf(t))
	if err != nil {
		return nil, err
	}
	w.graph = graph
	w.earlier = t.earlier
	if err := a.bindToStack(ctx, w, t); err != nil {
		return w, a.blameUndeployed(ctx, t, err)
	}
	a.showToTracer(ctx, w)
	a.readsContents(w.graph)
	return w, nil
}

// checkTemplate binds a template before its scope is known. The graph is nil if it needs the last deploy's parameters.
func (a *App) checkTemplate(ctx context.Context, t *target) (*template.Graph, error) {
	bind := func(t *target) (*template.Graph, error) {
		graph, err := t.template.Bind(a.offlineBinding(t))
		if a.fetchSchemas(ctx, t, a.Types.outdated(err)) {
			return t.template.Bind(a.offlineBinding(t))
		}
		return graph, err
	}
	graph, err := bind(t)
	if err == nil {
		return graph, nil
	}
	// An older store is migrated only if its parameters may be all that the template lacks.
	mayLack := slices.ContainsFunc(t.template.Parameters(), func(p template.Parameter) bool { return t.params.MayKeep(p) && !p.Default.IsSet() })
	_, storeErr := a.openStore(StoreOptions{AsItIs: !mayLack})
	if mayLack && errors.Is(storeErr, record.ErrOlder) {
		return nil, storeErr
	}
	if storeErr != nil {
		return nil, err
	}
	// Only AWS can tell which stack of this name is meant, so the parameters of any of them will do for now.
	for _, id := range a.named(ctx, t.name) {
		candidate := *t
		if _, lastErr := a.keepParameters(ctx, id, &candidate); lastErr != nil || len(candidate.params.Kept) == 0 {
			continue
		}
		_, err = bind(&candidate)
		if err == nil {
			break
		}
	}
	return nil, err
}

// offlineBinding leaves account and region unknown.
func (a *App) offlineBinding(t *target) template.Binding {
	var scope resource.Scope
	if types := a.typesOf(t); len(types) > 0 && a.Types.allLocal(types) {
		scope = a.localScope()
	}
	return a.binding(t, scope)
}

func (a *App) binding(t *target, scope resource.Scope) template.Binding {
	in := template.Binding{
		Stack:      t.name,
		Scope:      scope,
		Parameters: t.params.Values,
		Tags:       t.tags(),
		Schemas:    a.Types.Lookup,
		Known:      a.Types.Names,
		Refused:    a.Types.Refused,
	}
	if c := t.samGuards(); c != nil {
		in.CodeGuards = c.Code
	}
	if t.cdk != nil {
		in.Assets = t.cdk.Assets
		in.MayBeEmpty = true
	} else {
		in.Reading = a.reads
	}
	return in
}

// typesOf decides whether a stack needs AWS. One of a CDK app does, even if it is empty.
func (a *App) typesOf(t *target) []string {
	if t.cdk != nil {
		return append(t.template.Types(), a.Types.anyCloudType()...)
	}
	return t.template.Types()
}

// bindToStack binds again if the stack's scope, lookups or kept parameters change the graph.
func (a *App) bindToStack(ctx context.Context, w *workspace, t *target) error {
	if t.recorded.Name != "" && t.recorded != w.stack { // a stack's name alone must not create a second one elsewhere
		return wrongScope(t.recorded, w.stack.Scope)
	}
	if err := a.checkCDKStack(ctx, w, t); err != nil {
		return err
	}
	a.warnOfNamesake(ctx, w.stack)
	a.warnOfSameFile(ctx, w.stack, t)
	last, err := a.keepParameters(ctx, w.stack, t)
	if err := cmp.Or(err, t.params.CheckSecrets(t.template.Parameters(), last, w.sealer)); err != nil {
		return err
	}
	keepsTags, err := a.keepTags(ctx, w.stack, t)
	if err != nil {
		return err
	}
	boundToScope := w.graph != nil && w.graph.Scope == w.stack.Scope
	keepsValues := keepsTags || len(t.params.Kept) > 0
	if boundToScope && !keepsValues && len(w.graph.Lookups) == 0 {
		return nil
	}
	in := a.binding(t, w.stack.Scope)
	in.Expand = a.expand(ctx, w, t)
	w.graph, err = planner.Bind(ctx, a.planEnv(w), t.template, in, w.stack, t.basis)
	if err != nil && len(t.params.Kept) > 0 {
		a.notify(words.ParametersKept.With(ShortList(t.params.Kept)))
	}
	return err
}

// relabel makes a template's problems name the file as the user typed it.
func (t *target) relabel(err error) error {
	problems, ok := errors.AsType[template.Problems](err)
	if !ok {
		return err
	}
	problems = slices.Clone(problems)
	path := fileutil.Absolute(t.file)
	for i := range problems {
		if problems[i].File == path {
			problems[i].File = t.file
		}
	}
	return problems
}

// fetchSchemas asks AWS for current schemas, and reports whether any was new.
func (a *App) fetchSchemas(ctx context.Context, t *target, types []string) (updated bool) {
	if len(types) == 0 {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, schemaTimeout)
	defer cancel()
	listed, err := a.listed(t.name)
	if err != nil {
		return false // locate reports it
	}
	cloud, err := a.openCloudOf(ctx, t.name, listed, t.region, types)
	for i := 0; err == nil && i < len(types); i++ {
		var learned bool
		learned, err = cloud.Learn(ctx, types[i])
		updated = updated || learned
	}
	if err != nil {
		a.notify(words.TypeSchemasUnread.With(strings.Join(types, ", "), err))
	}
	return updated
}
