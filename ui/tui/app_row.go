package tui

import (
	"cmp"
	"path/filepath"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// The first screen has a row for the folder's CDK app or reclaim.yaml, above the stacks. That row reports on the
// release as a whole (newsOf), and its keys act on all of the app's stacks:
//
//	>! reclaim.yaml                               deploy of fb7d2406 died 4m ago
//	 ? api           8dca6335  mixed   ci  7      fb7d2406 is partly live
//	 ~ web           8dca6335  2d ago  ci  2      fb7d2406 not started

// appRow is the data of an app's row.
type appRow struct {
	project.App
	stacks []*stack // as far as the store has them, the most urgent first
}

func (s *stacksScreen) apps() []*appRow {
	return lists.Map(project.Apps(s.templates), func(app project.App) *appRow {
		stacks := lists.Filter(s.stacks, func(st *stack) bool {
			return slices.ContainsFunc(s.templates, func(t project.Template) bool { return t.App() == app && s.declares(t, st) })
		})
		slices.SortStableFunc(stacks, compareByNeed)
		return &appRow{App: app, stacks: stacks}
	})
}

// declares reports whether a stack comes from a template of an app in this folder. A CDK app that has not run here, as
// in a fresh clone, names no stacks, so the source in the store decides.
func (s *stacksScreen) declares(t project.Template, st *stack) bool {
	if !t.IsApp() {
		return t.Stack == st.ID.Name
	}
	isPlannedFromFolder := st.Replan != nil && slices.Contains(st.Replan.Targets, s.folder)
	return isPlannedFromFolder || fileutil.IsInside(filepath.Join(s.folder, project.CDKOutput), st.Template)
}

func (s *stacksScreen) rowOfApp(a *appRow) widget.Row {
	row := widget.Row{Key: "app " + a.Path, Mark: "*", Name: a.Path, Text: "plan all its stacks as one", Data: a}
	if saved := s.savedForApp(a); saved != "" {
		row.Mark = stateStyles[planned].sign
		row.Text = s.saveRemark(saved)
	}
	if news := s.newsOf(a); news != "" {
		row.Mark = "!"
		row.Role = theme.Warn
		row.Wraps = true
		row.Text = news
	}
	return row
}

func (s *stacksScreen) savedForApp(a *appRow) string {
	return cmp.Or(lists.Map(a.stacks, func(st *stack) string { return s.savedFor(st.ID) })...)
}

func (a *appRow) in(state state) []*stack {
	return lists.Filter(a.stacks, func(st *stack) bool { return st.state() == state })
}

func stackName(st *stack) string { return st.ID.Name }

// toRecover returns the most urgent stack that is uncertain or has an interrupted release, or nil.
func (a *appRow) toRecover() *stack {
	if len(a.in(running)) > 0 && len(a.in(uncertain)) == 0 { // Somebody is continuing the release.
		return nil
	}
	return cmp.Or(lists.Filter(a.stacks, func(st *stack) bool {
		return st.state() == uncertain || (st.Interrupted != nil && !st.Emptied)
	})...)
}

// unfinishedDeploy returns a run of the release that the row reports as unfinished, or nil.
func (a *appRow) unfinishedDeploy() *record.Execution {
	run := cmp.Or(a.toRecover(), &stack{}).Interrupted
	if run == nil || run.Verb != record.VerbDeploy {
		return nil
	}
	return run
}

// newsOf says how the app's last release stands, unless there is nothing to do about it.
func (s *stacksScreen) newsOf(a *appRow) string {
	names := func(stacks []*stack) string {
		return some(lists.Map(stacks, stackName))
	}
	ahead := lists.Filter(a.stacks, (*stack).KeepsUndoneRelease)
	rollingBack := lists.Filter(a.in(running), func(st *stack) bool { return st.Lock.Verb == string(plan.VerbRollback) })
	switch st := a.toRecover(); {
	case st != nil && st.Interrupted != nil:
		var cause string
		if stopped := s.lookup(st.Interrupted.Stack); stopped.IsOpen(st.Interrupted) {
			cause = labelled(": "+stopped.ID.Name+":", briefCause(stopped.cause()))
		}
		return s.howItStopped(st.Interrupted, describe.Commit(st.Interrupted).Row) + cause
	case st != nil:
		return st.ID.Name + ": " + s.summary(st)
	case len(rollingBack) > 0:
		return "rolling back " + names(rollingBack)
	case len(ahead) > 0:
		return "rolled back in part: the release is still in " + names(ahead)
	case len(a.in(failed)) > 0:
		return "failed in " + names(a.in(failed))
	}
	return ""
}

// subject is the stack that R (recover) and w (watch) act on: the most urgent one, if any is locked, needs the user or
// has an unfinished release.
func (a *appRow) subject() record.StackID {
	if len(a.stacks) == 0 || a.stacks[0].state() > running {
		return cmp.Or(a.toRecover(), &stack{}).ID
	}
	return a.stacks[0].ID
}

func (s *stacksScreen) appKeys(a *appRow) widget.Keys {
	var undeployed string
	if len(a.stacks) == 0 {
		undeployed = "No stack of this app has been planned yet. Press enter to plan them."
	}
	destroy := s.app.Planner.PlanOfFound(a.Path, "").As(command.Destroy)
	if a.Path != project.FileName { // A destroy of a CDK app wants its stacks named.
		destroy.Targets = append(destroy.Targets, "*")
	}
	var ofOneStack string
	if len(a.stacks) != 1 {
		ofOneStack = "Select one of the app's stacks first."
	}
	locked := cmp.Or(lists.Map(a.stacks, (*stack).whyLocked)...)
	return widget.Keys{
		{Names: "h", Word: "history", Help: "its releases", Off: undeployed, Do: func() { s.openReleases(a.Path, lists.Map(a.stacks, stackID)) }},
		s.rollbackKey(undeployed, a.unfinishedDeploy(), lists.Map(a.stacks, stackID)...),
		{Names: "X", Help: "destroy all: shows the plan", Effect: widget.Acts, Off: cmp.Or(undeployed, locked),
			Do: func() { s.openNamed(record.StackID{}, destroy) }},
		{Names: "i", Help: "what is deployed", Off: ofOneStack, Do: func() { s.openDeployed(a.stacks[0].ID, false) }},
		{Names: "d", Help: "check for drift", Off: cmp.Or(ofOneStack, s.waiting()), Do: func() { s.openDeployed(a.stacks[0].ID, true) }},
	}
}

// commandOfEnter returns what enter plans on the app's row, which is under the cursor. After the user has saved a
// source file, that is the last plan command again, as with P.
func (s *stacksScreen) commandOfEnter(a *appRow) *planCommand {
	if s.savedForApp(a) != "" {
		return s.nextCommand()
	}
	return s.commandOfRow(s.list.Current())
}

func (s *stacksScreen) enterApp(a *appRow) {
	if st := a.toRecover(); st != nil {
		s.openRecovery(st.ID, "")
		return
	}
	s.startCommand(s.commandOfEnter(a))
}
