package app

import (
	"context"
	"slices"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A stack seems renamed if it has left its app, and a stack without records has its resources, as after a move into a CDK Stage.
// That is only mentioned, and nothing waits for it, because a name that comes from a context value looks the same (S67).

// successor is a stack of an app that may be another one under a new name.
type successor struct {
	name     string
	file     string
	context  []string
	isOfApp  func(template string) bool // see neighbourhood.addFormer
	isListed func(stack string) bool
}

func successorInAssembly(s *assembly.Stack) successor {
	all := s.Assembly
	return successor{name: s.Name, file: s.Template, context: printableContext(all.Context, func(string) bool { return false }),
		isOfApp: inAssembly(all), isListed: all.Has}
}

// succeeds reports whether a stack seems to be this one under its former name. What cannot be read speaks against that.
func (s successor) succeeds(v record.View, old record.StackID) bool {
	if s.isListed(old.Name) {
		return false
	}
	runs, _ := v.Executions(old)
	last := record.LastDeploy(runs)
	if last == nil || last.Basis.Throwaway || !s.isOfApp(last.Template) {
		return false
	}
	if p, _ := plan.Load(v, last.Plan); p != nil && p.Template.App != nil && !slices.Equal(p.Template.App.Context, s.context) {
		return false
	}
	own, _, err := v.Records(record.StackID{Name: s.name, Scope: old.Scope})
	if err != nil || len(own) > 0 {
		return false
	}
	records, _, _ := v.Records(old)
	declared, _ := template.ParseFile(s.file)
	// The CDK puts the stack's path into a few logical IDs, such as those of a function's permissions.
	return declared != nil && lists.Most(records, func(r *record.Record) bool { return declared.Line(r.ID) > 0 })
}

// seemsRenamed reports whether a stack that has left an assembly is still there under another name.
func seemsRenamed(v record.View, old record.StackID, all *assembly.Assembly) bool {
	return all != nil && slices.ContainsFunc(all.Stacks, func(s *assembly.Stack) bool { return successorInAssembly(s).succeeds(v, old) })
}

// renamedNotes mentions the move that would keep the resources of a stack's former name.
func (pl stackPlanner) renamedNotes(ctx context.Context, w *workspace, t *target, pairs []move.Pair) (notes []string) {
	file, _ := pl.app.Project() // the plan reports its problems
	var s successor
	switch {
	case t.cdk != nil:
		s = successorInAssembly(t.cdk)
	case file.Stacks[t.name].Template == absolute(t.file):
		s = successor{name: t.name, file: t.file, isOfApp: inProject(file), isListed: func(name string) bool { return file.Stacks[name].Template != "" }}
	default:
		return nil
	}
	_ = w.store.Read(ctx, func(v record.View) error { // the plan reports an unreadable store
		ids, err := v.Stacks()
		for _, old := range ids {
			named := slices.ContainsFunc(pairs, func(p move.Pair) bool { return p.Old.Stack == old.Name })
			if old.Scope == w.stack.Scope && !named && s.succeeds(v, old) {
				flag := command.Shell("--move", move.WholeStack(old.Name, s.name).String())
				notes = append(notes, words.StackRenamed.With(old.Name, s.name, flag).String())
			}
		}
		return err
	})
	return notes
}
