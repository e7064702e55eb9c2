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

// Reclaim chooses reclaim.yaml by the current folder alone, because that file also selects stores and accounts. But
// another reclaim.yaml closer to a template may have guards for its stack. This file keeps a command from bypassing
// those guards by being run from a different folder.

// unusedEntry returns the stack's entry in the reclaim.yaml closest to the template, if that is not the file in use. It
// omits the guards that the file in use also has.
func (sl *Selector) unusedEntry(stack, templateFile string) (entry project.Stack, path string) {
	if templateFile == "" {
		return entry, ""
	}
	used := optional.Value(sl.Project()) // If this file has errors, all guards of the other file are reported.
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

// warnOfUnusedGuards warns if an unused reclaim.yaml has guards for the stack. It is not an error, because offline
// validation cannot tell whether the store already has those guards.
func (sl *Selector) warnOfUnusedGuards(t *Target) {
	if entry, path := sl.unusedEntry(t.Name, t.File); len(entry.Guards.Guards) > 0 {
		sl.Tell(words.GuardFileUnused.With(path, t.Name))
	}
}

// checkPlanLacksNoGuard rejects a deploy if an unused reclaim.yaml has a guard that the stack would lack afterwards.
// Checking the currently stored guards is not enough, because a CDK app's own setting can remove termination
// protection. A rollback removes no guards, and is not checked.
func (sl *Selector) checkPlanLacksNoGuard(p *plan.Plan) error {
	if p.Verb != plan.VerbDeploy {
		return nil
	}
	return sl.checkNoGuardUnused(p.Stack, p.Template.Path, p.Basis.Wanted(), record.GuardKeys()...)
}

// checkNoGuardUnused returns an error if an unused reclaim.yaml near the template has a guard that the stack lacks.
// holding has the guards that apply to the stack. Only the kinds of guard in keys are compared.
func (sl *Selector) checkNoGuardUnused(id record.StackID, templateFile string, holding record.Guards, keys ...record.GuardKey) error {
	entry, path := sl.unusedEntry(id.Name, templateFile)
	lacking := entry.Guards.Guards.Under(keys...).Without(holding)
	isSameStack := entry.CheckScope(id.Scope) == nil
	if isSameStack && len(lacking) > 0 {
		return words.GuardFilePassedOver.With(path, id.Name).AsRefusal()
	}
	return nil
}
