package prepare

import (
	"cmp"
	"context"
	"path"
	"slices"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/app/workspace"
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

// This file lets the planner see an app's other stacks ("neighbours"), so that it can recognize a resource that has
// moved between stacks (S68).
//
// For example, the user moves the queue Jobs from the stack Api to the stack Data. Seen alone, Api's plan would delete
// the queue, and Data's plan would create an empty one. With each other's templates, both plans suggest --move
// Api:Jobs=Data:Jobs instead. Start at neighbours, which binds those templates when the planner asks for them.

// neighbours returns the other stacks of the CDK app or reclaim.yaml. It includes the source stacks of pairs, and the
// stacks in q.Also, even if the app no longer has them.
func (pl *Planner) neighbours(ctx context.Context, w *workspace.Stack, own *Target, pairs []move.Pair,
	q planner.NeighbourQuery) (planner.Neighbours, error) {
	file := w.Project
	stack, mayHaveOthers := stackWithFormerNames(own, file)
	if !mayHaveOthers {
		return planner.Neighbours{}, nil
	}
	n := &neighbourhood{planner: pl, opened: w, expands: q.Expand}
	switch _, inApp := StackOfApp(own, file); {
	case own.CDK != nil:
		n.addAssembly(ctx, own.CDK)
	case inApp:
		n.addListed(ctx, file, own.Name)
	}
	if n.storeErr != nil {
		return planner.Neighbours{}, n.storeErr
	}
	former := slices.Concat(stack.SourcesOf(pairs), q.Also)
	slices.Sort(former)
	err := n.addFormer(ctx, stack, slices.Compact(former))
	return n.Neighbours, err
}

// MoveRequest joins the values of --move with the entries of reclaim.yaml.
func (pl *Planner) MoveRequest(flags []string) (move.Request, error) {
	file, err := pl.Project()
	if err != nil {
		return move.Request{}, err
	}
	return move.ParseRequest(flags, file.Moved)
}

// addMoveOptions passes the requested moves to the planner, along with a function that finds the other stacks that a
// resource may have moved to or from.
func (pl *Planner) addMoveOptions(o *planner.Options, w *workspace.Stack, t *Target, flags []string) error {
	request, err := pl.MoveRequest(flags)
	if o.Finishes != nil { // This folder's app and reclaim.yaml may be of another commit.
		o.Move, err = move.ParseRequest(flags, nil)
		return err
	}
	request.Pairs = move.InStageOf(t.CDK.StagePath(), request.Pairs)
	o.Move = request
	o.Neighbours = func(ctx context.Context, q planner.NeighbourQuery) (planner.Neighbours, error) {
		return pl.neighbours(ctx, w, t, request.Pairs, q)
	}
	return err
}

// assemblyTargets returns a target for each stack of a CDK app. Each target is set to keep the parameter values of its
// last deploy, which KeepParameters loads.
func assemblyTargets(all *assembly.Assembly) []*Target {
	return lists.Map(all.Stacks, func(s *assembly.Stack) *Target {
		return &Target{File: s.Template, Name: s.Name, CDK: s, Params: params.Set{Values: map[string]string{}, KeepLast: true}}
	})
}

// listedTargets returns the stacks of a reclaim.yaml.
func listedTargets(file project.File) []*Target {
	return lists.Map(file.Names(), func(name string) *Target {
		listed := file.Stacks[name]
		return &Target{File: listed.Template, Name: name,
			Params: params.Set{Values: map[string]string{}, Listed: listed.Parameters, KeepLast: len(listed.Parameters) == 0}}
	})
}

// neighbourhood collects the other stacks of one stack's app, for detecting moves between stacks.
type neighbourhood struct {
	planner.Neighbours
	planner *Planner
	opened  *workspace.Stack
	expands bool // see planner.NeighbourQuery
	// storeErr is the first failure of the store, apart from damaged entries. It fails the plan, because a neighbour
	// that is missing could make a moved resource look like a delete and a create.
	storeErr error
}

func (n *neighbourhood) addAssembly(ctx context.Context, own *assembly.Stack) {
	scope := n.opened.ID.Scope
	for _, t := range assemblyTargets(own.Assembly) {
		n.add(ctx, t, move.Stack{Path: t.CDK.Path, Stage: path.Dir(t.CDK.Path)}, t.CDK.CheckScope(scope) == nil)
	}
}

// addFormer adds the named stacks that are not in the app. A stack that was removed from the app gets an empty graph,
// and a stack of another app gets no graph. Only stacks that a requested or past move refers to are passed in, because
// other stacks may be separate environments of the same app.
func (n *neighbourhood) addFormer(ctx context.Context, own stackinfo.AppStack, names []string) error {
	for _, name := range names {
		s := move.Stack{ID: record.StackID{Name: name, Scope: n.opened.ID.Scope}, Stage: n.Own.Stage}
		if own.IsListed(name) {
			continue
		}
		runs, err := n.planner.Runs(ctx, s.ID)
		if err != nil {
			return err
		}
		if own.HasLeft(ctx, record.LastDeploy(runs)) {
			s.Left = true
			s.Graph = &template.Graph{}
		}
		if len(runs) > 0 {
			n.Stacks = append(n.Stacks, s)
		}
	}
	return nil
}

func (n *neighbourhood) addListed(ctx context.Context, file project.File, own string) {
	for _, t := range listedTargets(file) {
		var stage string
		if t.Name != own && t.File == file.Stacks[own].Template {
			// A stack with the same template is another environment.
			stage = t.Name
		}
		n.add(ctx, t, move.Stack{Stage: stage}, file.Stacks[t.Name].CheckScope(n.opened.ID.Scope) == nil)
	}
}

func (n *neighbourhood) add(ctx context.Context, t *Target, s move.Stack, inScope bool) {
	s.ID = record.StackID{Name: t.Name, Scope: n.opened.ID.Scope}
	if inScope && s.ID == n.opened.ID {
		n.Own = s
		return
	}
	if !inScope {
		n.OtherStacks = append(n.OtherStacks, t.Name, cmp.Or(s.Path, t.Name))
		return
	}
	s.Graph = n.bind(ctx, t)
	n.Stacks = append(n.Stacks, s)
}

// bind binds another stack's template as far as possible, and returns nil if its resources cannot be determined.
// Template errors are ignored here, and are reported by that stack's own plan.
func (n *neighbourhood) bind(ctx context.Context, t *Target) *template.Graph {
	pl, w := n.planner, n.opened
	stack := record.StackID{Name: t.Name, Scope: w.ID.Scope}
	if pl.selector.Binder.LoadTemplate(t) != nil {
		return nil
	}
	var err error
	t.runs, err = pl.Runs(ctx, stack)
	if err == nil {
		_, err = pl.selector.Binder.KeepParameters(ctx, stack, t.runs, t)
	}
	if err != nil {
		n.storeErr = cmp.Or(n.storeErr, record.SkipDamaged(err))
		return nil
	}
	t.keepTags()
	in := pl.selector.Binder.Binding(t, stack.Scope)
	in.MayLackParameters = true
	if n.expands {
		sealer, err := w.Store.SealerOf(ctx, stack) // Use that stack's key, so that its own plan can reuse the expansion.
		if err != nil {
			n.storeErr = cmp.Or(n.storeErr, record.SkipDamaged(err))
			return nil
		}
		in.Expand = pl.selector.Binder.expand(ctx, &workspace.Stack{ID: stack, Store: w.Store, Cloud: w.Cloud, Sealer: sealer}, t)
	}
	g, err := planner.Bind(ctx, pl.PlanEnv(w), t.Template, in, stack, t.runs, nil)
	if err != nil { // Retry without lookups: the other stack may import an export that is not deployed yet.
		g, err = t.Template.Bind(in)
	}
	if err != nil || len(g.Unread) > 0 {
		return nil
	}
	return g
}

// checkMovesUnlocked returns a *workspace.LockedError if the source or destination stack of any of the plan's moves is
// locked. That includes the plan's own stack.
func (pl *Planner) checkMovesUnlocked(ctx context.Context, p *plan.Plan) error {
	for _, stack := range move.Stacks(p.Stack.Scope, p.Moves) {
		if err := pl.CheckUnlocked(ctx, stack); err != nil {
			return err
		}
	}
	return nil
}
