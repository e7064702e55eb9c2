package app

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/params"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A stack that has left its app may still have what the app needs. It seems renamed if a stack without records has its resources, as
// after a move into a CDK Stage. Unless the app uses its data or needs its names, nothing waits for that, because a name that comes
// from a context value looks the same (S67).

// appStack is a stack of a CDK app or a reclaim.yaml, with what it takes to tell the app's former stacks.
type appStack struct {
	name, file string
	context    []string
	isListed   func(stack string) bool
	isInside   func(template string) bool // a template at this path would be of the app
}

func stackOfAssembly(s *assembly.Stack) appStack {
	all := s.Assembly
	return appStack{
		name:     s.Name,
		file:     s.Template,
		context:  printableContext(all.Context, func(string) bool { return false }),
		isListed: all.Has,
		isInside: func(template string) bool { return assembly.Root(template) == all.Dir },
	}
}

// stackOfApp returns false for a template that is in no app.
func stackOfApp(t *target, file project.File) (appStack, bool) {
	if t.cdk != nil {
		return stackOfAssembly(t.cdk), true
	}
	s := stackOfProject(file, t.name, t.file)
	return s, file.Stacks[t.name].Template == s.file
}

// stackOfProject takes a template for a stack of a reclaim.yaml, whether or not that lists it.
func stackOfProject(file project.File, name, template string) appStack {
	return appStack{
		name:     name,
		file:     fileutil.Absolute(template),
		isListed: func(stack string) bool { return file.Stacks[stack].Template != "" },
		isInside: func(other string) bool { return fileutil.IsInside(filepath.Dir(file.Path), other) },
	}
}

// hasLeft reports whether a deploy was of a stack that this one's app had, and no longer has. It may have run in another checkout.
func (s appStack) hasLeft(ctx context.Context, last *record.Execution) bool {
	if last == nil || s.isListed(last.Stack.Name) {
		return false
	}
	if s.isInside(last.Template) {
		return true
	}
	was := last.Basis.Repository
	if was.Name == "" {
		return false
	}
	checkout := project.CheckoutOf(ctx, s.file)
	top, found := strings.CutSuffix(s.file, filepath.FromSlash(checkout.Path))
	return found && slices.Contains(checkout.Names, was.Name) && s.isInside(filepath.Join(top, was.Path))
}

// succeeds reports whether another stack seems to be this one under its former name. What cannot be read speaks against that.
func (s appStack) succeeds(ctx context.Context, v record.View, old record.StackID) bool {
	if s.isListed(old.Name) {
		return false
	}
	runs, _ := v.Executions(old)
	last := record.LastDeploy(runs)
	if !s.hasLeft(ctx, last) || last.Basis.Throwaway {
		return false
	}
	if s.hasOtherContext(v, last) {
		return false
	}
	own, _, err := v.Records(record.StackID{Name: s.name, Scope: old.Scope})
	if err != nil || len(own) > 0 {
		return false
	}
	records, _, _ := v.Records(old)
	declared, _ := template.ParseFile(s.file)
	isDeclared := func(r *record.Record) bool { return declared != nil && declared.Line(r.ID) > 0 }
	// The CDK puts the stack's path into a few logical IDs, such as those of a function's permissions.
	return lists.Most(records, isDeclared) || (len(lists.Where(records, isDeclared)) > 0 && s.uses(v, old))
}

// hasOtherContext reports whether a deploy ran the app with other context values than this one.
func (s appStack) hasOtherContext(v record.View, deploy *record.Execution) bool {
	p, _ := plan.Load(v, deploy.Plan)
	return p != nil && p.Template.App != nil && !slices.Equal(p.Template.App.Context, s.context)
}

// isOtherEnvironment reports whether another stack seems to belong to another environment of the app, as production does for a preview.
// It was then deployed with none of the app's present stacks, and with another context or without being throwaway as they are.
func (s appStack) isOtherEnvironment(v record.View, other record.StackID) bool {
	runs, _ := v.Executions(other)
	theirs := record.LastDeploy(runs)
	if theirs == nil || slices.ContainsFunc(theirs.Basis.AppStacks, s.isListed) {
		return false
	}
	runs, _ = v.Executions(record.StackID{Name: s.name, Scope: other.Scope})
	ours := record.LastDeploy(runs)
	return s.hasOtherContext(v, theirs) || (ours != nil && ours.Basis.Throwaway != theirs.Basis.Throwaway)
}

// wantsBack reports whether another stack has a resource that moved there from this one, and that this one's template has again.
func (s appStack) wantsBack(v record.View, old record.StackID) bool {
	theirs, _, _ := v.Records(old)
	for i := range theirs {
		for _, was := range lists.Filter(theirs[i].MovedFrom, func(d record.Departure) bool { return d.From.Stack == s.name }) {
			own, _, _ := v.Records(record.StackID{Name: s.name, Scope: old.Scope})
			recorded := slices.ContainsFunc(own, func(r record.Record) bool { return r.ID == was.From.ID })
			if declared, _ := template.ParseFile(s.file); !recorded && declared != nil && declared.Line(was.From.ID) > 0 {
				return true
			}
		}
	}
	return false
}

// stillNeeded reports whether a stack that is not in an assembly seems to be in use all the same. No destroy is suggested then.
func stillNeeded(ctx context.Context, v record.View, old record.StackID, all *assembly.Assembly) bool {
	return all != nil && slices.ContainsFunc(all.Stacks, func(s *assembly.Stack) bool {
		own := stackOfAssembly(s)
		return own.isOtherEnvironment(v, old) || own.succeeds(ctx, v, old) || own.wantsBack(v, old)
	})
}

// uses reports whether a stack that is still in the app has a value of another. That one is then of the same environment.
func (s appStack) uses(v record.View, old record.StackID) bool {
	uses, _ := state.UsesOf(v, old) // the plan reports an unreadable store
	return slices.ContainsFunc(uses, func(u state.Use) bool { return u.Of == old && s.isListed(u.By.Name) })
}

// A renaming is a stack that seems to have another name now.
type renaming struct {
	from, to string
	isUsed   bool // see appStack.uses
	hasData  bool
	ids      []string // of the former stack's records
	// parameters are those that the former stack was deployed with, apart from defaults and secrets.
	parameters map[string]string
}

// move is the value of --move that keeps its resources.
func (r renaming) move() string { return move.WholeStack(r.from, r.to).String() }

func (r renaming) note() string {
	return words.StackRenamed.With(r.from, r.to, command.Shell("--move", r.move())).String()
}

// blocks reports whether one of the former stack's resources cannot be created again, because its name is taken.
func (r renaming) blocks(p *plan.Plan) bool {
	return p.Any(func(it *plan.Item) bool { return it.Reason == verdict.ClaimedTwice && slices.Contains(r.ids, it.ID) })
}

// likelyRenamings are those in which the new stack cannot be a second environment beside the former one.
func (c *Change) likelyRenamings() []renaming {
	return lists.Filter(c.renamings, func(r renaming) bool { return r.isUsed || r.blocks(c.Plan) })
}

// findRenamings returns a stack's former names, apart from those that a pair names.
func (a *App) findRenamings(ctx context.Context, w *workspace, t *target, pairs []move.Pair) (found []renaming) {
	file, _ := a.Project() // the plan reports its problems
	s, inApp := stackOfApp(t, file)
	if !inApp {
		return nil
	}
	_ = w.store.Read(ctx, func(v record.View) error { // the plan reports an unreadable store
		if runs, err := v.Executions(w.stack); record.LastWholeDeploy(runs) != nil || err != nil {
			return err
		}
		ids, err := v.Stacks()
		for _, old := range ids {
			named := slices.ContainsFunc(pairs, func(p move.Pair) bool { return p.Old.Stack == old.Name })
			if old.Scope == w.stack.Scope && !named && s.succeeds(ctx, v, old) {
				deployed, _ := plan.LastParameters(v, old) // the plan shows what changes without them
				records, _, _ := v.Records(old)            // succeeds has read them
				found = append(found, renaming{from: old.Name, to: s.name, isUsed: s.uses(v, old), hasData: a.hasAppData(records),
					ids: lists.Map(records, func(r record.Record) string { return r.ID }), parameters: params.Readable(deployed)})
			}
		}
		return err
	})
	return found
}

func (a *App) hasAppData(records []record.Record) bool {
	return slices.ContainsFunc(records, func(r record.Record) bool {
		schema, isKnown := a.Types.Lookup(r.Type)
		return isKnown && move.HoldsAppData(schema)
	})
}

// RenameRefusal refuses to start a stack empty that was likely renamed and had data. It would be too late for the move then (S74).
func (r *Rollout) RenameRefusal(c *Change) error {
	if slices.Contains(r.Selection.asked.Moves, plan.MoveNone) {
		return nil
	}
	for _, renamed := range c.likelyRenamings() {
		if !renamed.hasData {
			continue
		}
		why := words.RenamedStackHasNames
		if renamed.isUsed {
			why = words.RenamedStackInUse
		}
		return blockedBy(why.With(renamed.from, renamed.to, command.Shell("--move", renamed.move())))
	}
	return nil
}

func (p *Proposal) checkNoneRenamed() error {
	for _, part := range p.Parts {
		if err := p.Rollout.RenameRefusal(part.Change); err != nil {
			return err
		}
	}
	return nil
}

// findDropped sets r.Dropped. The user has heard of a CDK app's stacks already, when the others were selected.
func (a *App) findDropped(ctx context.Context, r *Rollout) {
	r.Dropped = a.unlistedStacks(ctx, r)
	for _, note := range r.Dropped {
		a.notify(note)
	}
	if len(r.Steps) == 0 {
		return
	}
	if s := r.Steps[0].request.cdk; s != nil && len(r.Steps) == len(s.Assembly.Stacks) {
		r.Dropped = append(r.Dropped, a.removedStacks(ctx, s.Assembly)...)
	}
}
