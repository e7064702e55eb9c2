package app

import (
	"context"
	"path/filepath"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// sourceOf says where a workspace's template is kept.
func (a *App) sourceOf(ctx context.Context, w *workspace, template string) planner.Source {
	checkout := project.CheckoutOf(ctx, template)
	isLocal := a.teamStore() == nil
	top := project.Root(filepath.Dir(template)) // where the project's local store would be
	if isLocal {
		top = filepath.Dir(fileutil.Absolute(w.store.Dir()))
	}
	besideStore, _ := filepath.Rel(top, template) // it is empty on another volume
	source := planner.Source{Names: checkout.Names, Path: checkout.Path, BesideStore: filepath.ToSlash(besideStore)}
	source.IsCopyOf = func(run *record.Execution) bool {
		movedWithStore := isLocal && run.Basis.Template == source.BesideStore
		return movedWithStore || checkout.HasCommit(ctx, run.Basis.Git.Commit)
	}
	return source
}

// acceptsSource reports whether --stack names a stack, by its name or its path in a CDK app. ref may be nil.
func (a *App) acceptsSource(stack record.StackID, ref *plan.AppRef) bool {
	named := a.Asked.Stack
	return named != "" && (stack.Matches(named) || (ref != nil && ref.Stack == named))
}

// CheckSource refuses a plan of a stack that belongs to another source, unless --stack names it.
func (a *App) CheckSource(p *plan.Plan) error {
	if p.Template.Displaces == "" || a.acceptsSource(p.Stack, p.Template.App) {
		return nil
	}
	return blockedBy(words.NameNeeded.With(p.Stack.Name, p.Template.Displaces, fileutil.Relative(p.Template.Path), a.acceptCommand(p)))
}

// acceptCommand plans a stack again, by the flag that accepts its source.
func (a *App) acceptCommand(p *plan.Plan) string {
	inv := a.invocationOf(p).As(command.Plan)
	nameByFlag(&inv, p)
	return a.Command(inv)
}
