package app

import (
	"context"
	"errors"
	"slices"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/template"
	"reclaim/engine/words"
)

// loadTemplate is the only place that loads a template for use. Binding it reports all problems except broken syntax.
func (a *App) loadTemplate(t *target) (*template.Template, error) {
	if err := a.joinAssembly(t); err != nil {
		return nil, err
	}
	tmpl, err := template.ParseFile(absolute(t.file))
	if tmpl == nil {
		return nil, err
	}
	a.mergeParameters(t, tmpl.Parameters())
	return tmpl, nil
}

// Validate checks a template offline. It returns the file's name and its resources.
func (a *App) Validate(ctx context.Context, r PlanRequest) (file string, g *template.Graph, err error) {
	t, err := a.resolveTarget(ctx, r)
	if err != nil {
		return "", nil, err
	}
	tmpl, err := a.loadTemplate(t)
	if err == nil {
		g, err = a.bindOffline(tmpl, t)
	}
	for _, typ := range a.Types.outdated(err) {
		if _, known := a.Types.Lookup(typ); !known {
			a.notify("%s is not known offline; plan asks AWS for it", typ)
		}
	}
	return t.file, g, t.relabel(err)
}

// openTemplate loads a template and binds it to its stack. It finds the template's problems before it creates a store.
func (a *App) openTemplate(ctx context.Context, t *target) (w *workspace, err error) {
	defer func() { err = a.askable(t, t.relabel(err)) }()
	defer a.prefetch(ctx, t.name)()
	tmpl, err := a.loadTemplate(t)
	if err != nil {
		return nil, err
	}
	graph, err := a.checkTemplate(ctx, tmpl, t)
	if err != nil {
		return nil, err
	}
	if t.basis == nil {
		a.warnInCI()
		if _, err := a.openStore(StoreOptions{Create: true}); err != nil {
			return nil, err
		}
	}
	if w, err = a.newWorkspace(ctx, record.StackID{Name: t.name}); err != nil {
		return nil, err
	}
	w.graph, w.earlier = graph, t.earlier
	return w, a.bindToStack(ctx, w, tmpl, t)
}

// checkTemplate binds a template before its scope is known. The graph is nil if it needs the last deploy's parameters.
func (a *App) checkTemplate(ctx context.Context, tmpl *template.Template, t *target) (*template.Graph, error) {
	if err := t.checkReset(tmpl.Parameters()); err != nil {
		return nil, err
	}
	bind := func(t *target) (*template.Graph, error) {
		graph, err := a.bindOffline(tmpl, t)
		if a.fetchSchemas(ctx, t, a.Types.outdated(err)) {
			return a.bindOffline(tmpl, t)
		}
		return graph, err
	}
	graph, err := bind(t)
	if err == nil {
		return graph, nil
	}
	for _, candidate := range a.withLastParameters(ctx, t, tmpl) {
		if _, err = bind(&candidate); err == nil {
			break
		}
	}
	return nil, err
}

// bindOffline leaves account and region unknown.
func (a *App) bindOffline(tmpl *template.Template, t *target) (*template.Graph, error) {
	var scope resource.Scope
	if a.Types.allLocal(a.typesOf(tmpl, t)) {
		scope = a.localScope()
	}
	return tmpl.Bind(a.binding(t, scope))
}

func (a *App) binding(t *target, scope resource.Scope) template.Binding {
	in := template.Binding{Stack: t.name, Scope: scope, Parameters: t.params,
		Schemas: a.Types.Lookup, Known: a.Types.Names, Refused: a.Types.Refused}
	if t.cdk != nil {
		in.Tags, in.Assets, in.MayBeEmpty = t.cdk.Tags, t.cdk.Assets, true
	}
	return in
}

// typesOf decides whether a stack needs AWS. One of a CDK app does, even if it is empty.
func (a *App) typesOf(tmpl *template.Template, t *target) []string {
	if t.cdk != nil {
		return append(tmpl.Types(), a.Types.anyCloudType()...)
	}
	return tmpl.Types()
}

// bindToStack finds the stack's scope. It binds again if the scope, lookups or kept parameters change the graph.
func (a *App) bindToStack(ctx context.Context, w *workspace, tmpl *template.Template, t *target) (err error) {
	if err := a.locate(ctx, w, t.region, a.typesOf(tmpl, t)); err != nil {
		return err
	}
	if err := a.checkCDKStack(ctx, w, t); err != nil {
		return err
	}
	if err := a.warnOfNamesake(ctx, w.stack); err != nil {
		return err
	}
	if err := a.keepParameters(ctx, w, t, tmpl); err != nil {
		return err
	}
	if w.graph != nil && w.graph.Scope == w.stack.Scope && len(w.graph.Lookups)+len(t.kept) == 0 {
		return nil
	}
	in := a.binding(t, w.stack.Scope)
	in.Expand = a.expand(ctx, w, t)
	w.graph, err = plan.Bind(ctx, a.planEnv(w), tmpl, in, w.stack, t.basis)
	if err != nil && len(t.kept) > 0 {
		a.notify("%s", words.ParametersKept.With(ShortList(t.kept)))
	}
	return err
}

// warnOfNamesake warns if a new stack has the name of one deployed elsewhere: the region or profile may be a mistake.
func (a *App) warnOfNamesake(ctx context.Context, stack record.StackID) error {
	namesake, err := read(ctx, a, func(v record.View) (string, error) {
		if runs, err := v.Executions(stack); err != nil || len(runs) > 0 {
			return "", err
		}
		ids, err := v.Stacks()
		for _, id := range ids {
			if id.Name != stack.Name || id == stack {
				continue
			}
			if records, bad, err := v.Records(id); err != nil || len(records)+len(bad) > 0 {
				return id.String(), err
			}
		}
		return "", err
	})
	if err == nil && namesake != "" {
		a.notify("%s is a new stack; if you mean %s, choose it with --region or --profile", stack, namesake)
	}
	return err
}

// relabel makes a template's problems name the file as the user typed it.
func (t *target) relabel(err error) error {
	problems, ok := errors.AsType[template.Problems](err)
	if !ok {
		return err
	}
	problems, path := slices.Clone(problems), absolute(t.file)
	for i := range problems {
		if problems[i].File == path {
			problems[i].File = t.file
		}
	}
	return problems
}
