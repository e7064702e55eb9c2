package prepare

import (
	"context"
	"path/filepath"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// This file keeps one project from deploying over another project's stack. For example, the repositories shop and blog
// share a store, and both have an api.yaml. shop has deployed the stack api. The same command in blog would overwrite
// it, so CheckSource refuses unless the user passes --stack api.

// SourceOf identifies a template by its repository and path, so that the planner can tell whether the stack was
// deployed from the same source.
func SourceOf(ctx context.Context, ws *workspace.Workspace, w *workspace.Stack, template string) pass.Source {
	checkout := project.CheckoutOf(ctx, template)
	isLocal := ws.TeamStore() == nil
	top := project.Root(filepath.Dir(template)) // where the project's local store would be
	if isLocal {
		top = filepath.Dir(fileutil.Absolute(w.Store.Dir()))
	}
	besideStore := optional.Value(filepath.Rel(top, template)) // empty if the paths are on different volumes
	source := pass.Source{Names: checkout.Names, Path: checkout.Path, BesideStore: filepath.ToSlash(besideStore)}
	source.IsCopyOf = func(run *record.Run) bool {
		movedWithStore := isLocal && run.Basis.Template == source.BesideStore
		return movedWithStore || checkout.HasCommit(ctx, run.Basis.Git.Commit)
	}
	return source
}

// acceptsSource reports whether --stack names the stack, by name or CDK path, which approves deploying it from a
// different source. ref may be nil.
func (sl *Selector) acceptsSource(stack record.StackID, ref *plan.AppRef) bool {
	named := sl.Asked.Stack
	return named != "" && (stack.Matches(named) || (ref != nil && ref.Stack == named))
}

// CheckSource returns an error if the stack was deployed from a different template or app, unless the user named the
// stack with --stack.
func (sl *Selector) CheckSource(p *plan.Plan) error {
	if p.Template.Displaces == "" || sl.acceptsSource(p.Stack, p.Template.App) {
		return nil
	}
	return workspace.BlockedBy(words.NameNeeded.With(p.Stack.Name, p.Template.Displaces, fileutil.Relative(p.Template.Path), sl.acceptCommand(p)))
}

// acceptCommand returns the command that plans the stack again with --stack, which approves its new source.
func (sl *Selector) acceptCommand(p *plan.Plan) string {
	inv := sl.stackInfo.InvocationOf(p).As(command.Plan)
	nameByFlag(&inv, p)
	return sl.Command(inv)
}
