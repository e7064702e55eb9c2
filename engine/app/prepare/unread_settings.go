package prepare

import (
	"path/filepath"
	"slices"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// Reclaim chooses reclaim.yaml by the current folder alone, and applies no other settings, because they could switch the
// store or the account. But a user may rely on settings in a reclaim.yaml closer to the template, in a second YAML
// document or in a reclaim.yml. This file warns about such settings, and refuses a command that would bypass their guards
// or parameters.

// unreadSettings returns all settings that may be meant for a stack, but are not applied. templateFile may be "".
func (sl *Selector) unreadSettings(stack, templateFile string) []project.Unread {
	return slices.Concat(sl.UnreadSettings(), sl.Binder.settingsNearTemplate(stack, templateFile))
}

// settingsNearTemplate returns the reclaim.yaml closest to the template, unless that is the file in use or has errors.
func (bd *Binder) settingsNearTemplate(stack, templateFile string) []project.Unread {
	if templateFile == "" {
		return nil
	}
	used := optional.Value(bd.Project())
	nearest, err := bd.OtherProject(filepath.Dir(fileutil.Absolute(templateFile)), used)
	if nearest.Path == "" {
		return nil
	}
	path := fileutil.Relative(nearest.Path)
	if err != nil {
		bd.TellOnce(words.GuardFileUnreadable.With(path, stack))
		return nil
	}
	return []project.Unread{{File: nearest, Remedy: words.SettingsInOtherFolder.With(filepath.Dir(path))}}
}

// unusedGuards returns a stack's guards in unread settings, without those that the file in use also has.
func (bd *Binder) unusedGuards(unread project.Unread, stack string) record.Guards {
	used := optional.Value(bd.Project()) // If this file has errors, all guards of the other file are reported.
	return unread.Entry(stack).Guards.Guards.Without(used.Entry(stack).Guards.Guards)
}

// warnOfUnreadSettings warns about the unread settings that do not depend on a template. They may explain why the
// command fails before it finds a template, as when only a reclaim.yml lists the stack.
func (sl *Selector) warnOfUnreadSettings() {
	for _, unread := range sl.UnreadSettings() {
		sl.TellOnce(words.SettingsUnread.With(fileutil.Relative(unread.Path), unread.Remedy))
	}
}

// warnOfSettingsNearTemplate warns about an unused reclaim.yaml near a template. A guard in that file is not an error
// here, because the store may already have the guard.
func (bd *Binder) warnOfSettingsNearTemplate(stack, templateFile string) {
	for _, unread := range bd.settingsNearTemplate(stack, templateFile) {
		path := fileutil.Relative(unread.Path)
		if len(bd.unusedGuards(unread, stack)) > 0 {
			bd.TellOnce(words.GuardFileUnused.With(path, stack, unread.Remedy))
		} else {
			bd.TellOnce(words.SettingsUnread.With(path, unread.Remedy))
		}
	}
}

// checkPlanLacksNoGuard rejects a deploy if unread settings have a guard that the stack would lack afterwards.
// Checking the currently stored guards is not enough, because a CDK app's own setting can remove termination
// protection. A rollback removes no guards, and is not checked.
func (sl *Selector) checkPlanLacksNoGuard(p *plan.Plan) error {
	if p.Verb != plan.VerbDeploy {
		return nil
	}
	return sl.checkNoGuardUnused(p.Stack, p.Template.Path, p.Basis.Wanted(), record.GuardKeys()...)
}

// checkNoParameterUnused refuses a deploy if unread settings have another value for a parameter that gets its default, or
// the last deploy's value.
func (sl *Selector) checkNoParameterUnused(p *plan.Plan) error {
	for _, unread := range sl.unreadSettings(p.Stack.Name, p.Template.Path) {
		entry := unread.Entry(p.Stack.Name)
		missed := lists.Filter(lists.SortedKeys(entry.Parameters), func(name string) bool {
			origin := p.Template.Origins[name]
			planned, isPlain := p.Template.Parameters[name].Str()
			wasNotGiven := origin == plan.FromDefault || origin == plan.FromLastDeploy
			return wasNotGiven && isPlain && planned != entry.Parameters[name]
		})
		if len(missed) > 0 && entry.CheckScope(p.Stack.Scope) == nil {
			return words.ParametersUnread.With(fileutil.Relative(unread.Path), workspace.ShortList(missed), p.Stack.Name, unread.Remedy).AsRefusal()
		}
	}
	return nil
}

// checkNoGuardUnused returns an error if unread settings have a guard that the stack lacks.
// holding has the guards that apply to the stack. Only the kinds of guard in keys are compared.
func (sl *Selector) checkNoGuardUnused(id record.StackID, templateFile string, holding record.Guards, keys ...record.GuardKey) error {
	for _, unread := range sl.unreadSettings(id.Name, templateFile) {
		lacking := sl.Binder.unusedGuards(unread, id.Name).Under(keys...).Without(holding)
		isSameStack := unread.Entry(id.Name).CheckScope(id.Scope) == nil
		if isSameStack && len(lacking) > 0 {
			return words.GuardFilePassedOver.With(fileutil.Relative(unread.Path), id.Name, unread.Remedy).AsRefusal()
		}
	}
	return nil
}
