package app

import (
	"cmp"
	"context"
	"path"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/support/lists"
)

// moveRequest joins the values of --move with the entries of reclaim.yaml.
func (a *App) moveRequest(flags []string) (move.Request, error) {
	file, err := a.Project()
	if err != nil {
		return move.Request{}, err
	}
	return move.ParseRequest(flags, file.Moved)
}

// addMoveOptions tells the planner what the user says about moves, and where else a resource may have gone.
func (a *App) addMoveOptions(o *planner.Options, w *workspace, t *target, flags []string) error {
	request, err := a.moveRequest(flags)
	o.Move = request
	o.Neighbours = func(ctx context.Context, also []string) (planner.Neighbours, error) {
		return a.neighbours(ctx, w, t, request.Pairs, also)
	}
	return err
}

// neighbours returns the other stacks of a CDK app, or of reclaim.yaml. The sources of pairs, and the stacks in also, count even if they
// have left it.
func (a *App) neighbours(ctx context.Context, w *workspace, own *target, pairs []move.Pair, also []string) (planner.Neighbours, error) {
	file, err := a.Project()
	stack, inApp := stackOfApp(own, file)
	if err != nil || !inApp {
		return planner.Neighbours{}, err
	}
	n := &neighbourhood{app: a, workspace: w}
	if own.cdk != nil {
		n.addAssembly(ctx, own.cdk)
	} else {
		n.addListed(ctx, file, own.name)
	}
	former := slices.Concat(stack.sourcesOf(pairs), also)
	slices.Sort(former)
	n.addFormer(ctx, stack, slices.Compact(former))
	return n.Neighbours, nil
}

// sourcesOf returns the stacks from which pairs move something into the app. An entry under moved: that leads elsewhere is for
// another environment, such as production as seen from a preview.
func (s appStack) sourcesOf(pairs []move.Pair) (stacks []string) {
	for _, p := range slices.Backward(pairs) { // A chain of entries ends with the app's stack.
		leadsHere := s.isListed(p.New.Stack) || slices.Contains(stacks, p.New.Stack)
		if p.Old.Stack != "" && (leadsHere || !p.Standing) {
			stacks = append(stacks, p.Old.Stack)
		}
	}
	return stacks
}

// assemblyTargets returns the stacks of a CDK app, with the parameters of their last deploys.
func assemblyTargets(all *assembly.Assembly) []*target {
	return lists.Map(all.Stacks, func(s *assembly.Stack) *target {
		return &target{file: s.Template, name: s.Name, cdk: s, params: params.Set{Values: map[string]string{}, KeepLast: true}}
	})
}

// listedTargets returns the stacks of a reclaim.yaml.
func listedTargets(file project.File) []*target {
	return lists.Map(file.Names(), func(name string) *target {
		listed := file.Stacks[name]
		return &target{file: listed.Template, name: name,
			params: params.Set{Values: map[string]string{}, Listed: listed.Parameters, KeepLast: len(listed.Parameters) == 0}}
	})
}

// neighbourhood collects the neighbours of the workspace's stack.
type neighbourhood struct {
	planner.Neighbours
	app       *App
	workspace *workspace
}

func (n *neighbourhood) addAssembly(ctx context.Context, own *assembly.Stack) {
	scope := n.workspace.stack.Scope
	for _, t := range assemblyTargets(own.Assembly) {
		n.add(ctx, t, move.Stack{Path: t.cdk.Path, Stage: path.Dir(t.cdk.Path)}, t.cdk.CheckScope(scope) == nil)
	}
}

// addFormer adds stacks that have left the app, and so want none of their resources. Only those count that a move names, asked for
// or made: an app that is run with another context has other stacks too, and those are other environments.
// A stack of another app is added as one that cannot be read.
func (n *neighbourhood) addFormer(ctx context.Context, own appStack, names []string) {
	for _, name := range names {
		s := move.Stack{ID: record.StackID{Name: name, Scope: n.workspace.stack.Scope}, Stage: n.Own.Stage}
		if own.isListed(name) {
			continue
		}
		runs, _ := n.app.runs(ctx, s.ID) // the plan reports an unreadable store
		if own.hasLeft(ctx, record.LastDeploy(runs)) {
			s.Left = true
			s.Graph = &template.Graph{}
		}
		if len(runs) > 0 {
			n.Stacks = append(n.Stacks, s)
		}
	}
}

func (n *neighbourhood) addListed(ctx context.Context, file project.File, own string) {
	for _, t := range listedTargets(file) {
		var stage string
		if t.name != own && t.file == file.Stacks[own].Template { // another environment
			stage = t.name
		}
		n.add(ctx, t, move.Stack{Stage: stage}, file.Stacks[t.name].CheckScope(n.workspace.stack.Scope) == nil)
	}
}

func (n *neighbourhood) add(ctx context.Context, t *target, s move.Stack, inScope bool) {
	s.ID = record.StackID{Name: t.name, Scope: n.workspace.stack.Scope}
	if inScope && s.ID == n.workspace.stack {
		n.Own = s
		return
	}
	if !inScope {
		n.Elsewhere = append(n.Elsewhere, t.name, cmp.Or(s.Path, t.name))
		return
	}
	s.Graph = n.app.bindNeighbour(ctx, n.workspace, t)
	n.Stacks = append(n.Stacks, s)
}

// bindNeighbour binds another stack's template as far as it can. It returns nil if that leaves open which resources it has.
// Problems are left for that stack's own plan: they must not stop this one.
func (a *App) bindNeighbour(ctx context.Context, w *workspace, t *target) *template.Graph {
	stack := record.StackID{Name: t.name, Scope: w.stack.Scope}
	if a.loadTemplate(t) != nil {
		return nil
	}
	if _, err := a.keepParameters(ctx, stack, t); err != nil {
		return nil
	}
	if _, err := a.keepTags(ctx, stack, t); err != nil {
		return nil
	}
	in := a.binding(t, stack.Scope)
	in.MayLackParameters = true
	g, err := planner.Bind(ctx, a.planEnv(w), t.template, in, stack, nil)
	if err != nil { // it may import what this stack is about to export
		g, err = t.template.Bind(in)
	}
	if err != nil || len(g.Unread) > 0 {
		return nil
	}
	return g
}

// checkMovesUnlocked returns a *LockedError if another stack that the plan's moves change is locked.
func (a *App) checkMovesUnlocked(ctx context.Context, p *plan.Plan) error {
	for _, stack := range move.Stacks(p.Stack.Scope, p.Moves) {
		if err := a.CheckUnlocked(ctx, stack); err != nil {
			return err
		}
	}
	return nil
}
