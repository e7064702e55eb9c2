package app

import (
	"context"
	"path/filepath"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// Only the current folder chooses the reclaim.yaml, since that also chooses stores and accounts. But another one that is nearer to a
// template may have guards for its stack, and no command may go without those just because of where it was typed.

// unusedEntry returns what such a file says about a stack, without the guards that the file in use has too.
func (a *App) unusedEntry(stack, templateFile string) (entry project.Stack, path string) {
	if templateFile == "" {
		return entry, ""
	}
	used, _ := a.Project() // The plan reports its problems.
	nearest, err := project.Find(filepath.Dir(absolute(templateFile)))
	if nearest.Path == "" || nearest.Path == used.Path {
		return entry, ""
	}
	path = relative(nearest.Path)
	if err != nil {
		a.notify(words.GuardFileUnreadable.With(path, stack))
		return entry, ""
	}
	entry = nearest.Entry(stack)
	entry.Guards.Guards = entry.Guards.Guards.Without(used.Entry(stack).Guards.Guards)
	return entry, path
}

// warnOfUnusedGuards is for a check without the store, which cannot tell whether the guards hold already.
func (a *App) warnOfUnusedGuards(t *target) {
	if entry, path := a.unusedEntry(t.name, t.file); len(entry.Guards.Guards) > 0 {
		a.notify(words.GuardFileUnused.With(path, t.name))
	}
}

// checkNoGuardUnused refuses a command if only such a file has a guard under one of the keys, and the store does not.
func (a *App) checkNoGuardUnused(ctx context.Context, id record.StackID, templateFile string, keys ...record.GuardKey) error {
	entry, path := a.unusedEntry(id.Name, templateFile)
	guards := entry.Guards.Guards.Under(keys...)
	isSameStack := entry.CheckScope(id.Scope) == nil
	if len(guards) == 0 || !isSameStack {
		return nil
	}
	runs, err := a.runs(ctx, id)
	if err != nil {
		return err
	}
	if len(guards.Without(record.StoredGuards(runs))) > 0 {
		return words.GuardFilePassedOver.With(path, id.Name).AsRefusal()
	}
	return nil
}
