package prepare

import (
	"path/filepath"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Only the current folder chooses the reclaim.yaml, since that also chooses stores and accounts. But another one that is nearer to a
// template may have guards for its stack, and no command may go without those just because of where it was typed.

// unusedEntry returns what such a file says about a stack, without the guards that the file in use has too.
func (sl *Selector) unusedEntry(stack, templateFile string) (entry project.Stack, path string) {
	if templateFile == "" {
		return entry, ""
	}
	used := optional.Value(sl.Project()) // A file with errors has no guards, so all those of the other file count.
	nearest, err := sl.OtherProject(filepath.Dir(fileutil.Absolute(templateFile)), used)
	if nearest.Path == "" {
		return entry, ""
	}
	path = fileutil.Relative(nearest.Path)
	if err != nil {
		sl.Tell(words.GuardFileUnreadable.With(path, stack))
		return entry, ""
	}
	entry = nearest.Entry(stack)
	entry.Guards.Guards = entry.Guards.Guards.Without(used.Entry(stack).Guards.Guards)
	return entry, path
}

// warnOfUnusedGuards is for a check without the store, which cannot tell whether the guards hold already.
func (sl *Selector) warnOfUnusedGuards(t *Target) {
	if entry, path := sl.unusedEntry(t.Name, t.File); len(entry.Guards.Guards) > 0 {
		sl.Tell(words.GuardFileUnused.With(path, t.Name))
	}
}

// checkPlanLacksNoGuard goes by the guards that a deploy would leave stored. That one is stored now is not enough, since a CDK app's own
// setting would lift the protection. A rollback lifts nothing, and must not be held up.
func (sl *Selector) checkPlanLacksNoGuard(p *plan.Plan) error {
	if p.Verb != plan.VerbDeploy {
		return nil
	}
	return sl.checkNoGuardUnused(p.Stack, p.Template.Path, p.Basis.Wanted(), record.GuardKeys()...)
}

// checkNoGuardUnused refuses a command if such a file has a guard under one of the keys that is not among those that hold anyway.
func (sl *Selector) checkNoGuardUnused(id record.StackID, templateFile string, holding record.Guards, keys ...record.GuardKey) error {
	entry, path := sl.unusedEntry(id.Name, templateFile)
	lacking := entry.Guards.Guards.Under(keys...).Without(holding)
	isSameStack := entry.CheckScope(id.Scope) == nil
	if isSameStack && len(lacking) > 0 {
		return words.GuardFilePassedOver.With(path, id.Name).AsRefusal()
	}
	return nil
}
